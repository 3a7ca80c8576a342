// The collapsible list of watches under the znode tree. Its height does not depend on the watches, so that the tree
// never moves. Activating a row selects the record that set or fired the watch.
#pragma once

#include <QWidget>
#include <string>

#include "app/gui/views/znodes/browser/watch_model.h"
#include "app/model/store/view_state.h"

class QMenu;
class QTableView;
class QToolButton;

namespace qs::views {

class WatchView : public QWidget {
    Q_OBJECT
public:
    /// The Add button opens `addMenu`.
    WatchView(WatchModel& watches, model::ViewState& state, QMenu& addMenu, QWidget* parent);

    /// Chooses the number of visible rows for a panel of this size.
    void fitTo(QSize panel);

signals:
    void znodeClicked(const std::string& path);

private:
    void fitClientColumn();
    void updateHeading();

    const WatchModel& m_watches;
    QToolButton* m_heading;
    QToolButton* m_add;
    QTableView* m_list;
    int m_visibleRows = 1;
    int m_maxClientWidth = 0;
};

}  // namespace qs::views
