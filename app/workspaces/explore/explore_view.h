// The main view of the Explore tab and of lessons. A switch selects either the topology, with the transaction log below
// it, or the sequence diagram.
#pragma once

#include <QWidget>

#include "app/model/run/view_context.h"
#include "app/ui/widgets/segmented_control.h"

class QToolButton;

namespace qs::app {

class BranchPanes;
class TopologyCanvas;

class ExploreView : public QWidget {
    Q_OBJECT
public:
    explicit ExploreView(const ViewContext& context, QWidget* parent = nullptr);

    /// Returns the topology view of the current branch.
    TopologyCanvas& topology() const;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* createToolBar();
    void fillZnodeMenu();
    void showMode();
    void showZnode();

    const TraceIndex& m_index;
    ViewState& m_state;
    SegmentedControl* m_modes = nullptr;
    QToolButton* m_znodeButton = nullptr;
    QWidget* m_pings = nullptr;
    BranchPanes* m_panes;
};

}  // namespace qs::app
