// The dialog that places the nodes in sites, and sets the round-trip times between the sites.
#pragma once

#include <QDialog>
#include <map>
#include <vector>

#include "app/model/state/cluster_state.h"
#include "app/model/store/command_sink.h"

class QButtonGroup;
class QComboBox;
class QDoubleSpinBox;
class QFormLayout;

namespace qs::views {

class SitesDialog : public QDialog {
    Q_OBJECT
public:
    /// Shows `current`. If there are no sites yet, proposes to split `members` between two.
    SitesDialog(const Sites& current, NodeSet members, QWidget* parent);

    /// Returns the sites that the dialog shows.
    Sites sites() const;

private:
    QWidget* makePlacement(const Sites& shown, NodeSet members);
    void addRoundTrips(const Sites& shown);
    std::size_t siteCount() const;
    void showSiteCount();

    std::vector<Site> m_sites;  ///< Sites::MaxCount sites without nodes. The first siteCount() are in use.
    QFormLayout* m_form;
    QComboBox* m_count;
    QWidget* m_placement = nullptr;
    std::map<NodeId, QButtonGroup*> m_choices;                         ///< The ID of each button is a site.
    std::array<std::vector<QWidget*>, Sites::MaxCount> m_siteWidgets;  ///< The row of each site in m_placement.
    std::array<QDoubleSpinBox*, std::tuple_size_v<Sites::RoundTrips>> m_roundTrips{};
};

/// Opens the dialog, and submits the sites if the user accepts them. `sink` must outlive `parent`.
void editSites(const model::ClusterState& state, model::CommandSink& sink, QWidget* parent);

}  // namespace qs::views
