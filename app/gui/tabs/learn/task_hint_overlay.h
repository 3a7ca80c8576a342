// An overlay on the topology view that highlights the node or site to act on and names the button or menu item to use.
// It is transparent to mouse events.
#pragma once

#include <QWidget>
#include <string>
#include <vector>

#include "app/gui/views/topology/geometry.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/tables.h"

namespace qs::views {
class TopologyCanvas;
}

namespace qs::tabs {

/// The object and the button or menu item that complete a task.
struct TaskHintContent {
    views::StageItem target;  ///< A node or a site. Empty if no single object has a button for the task.
    QString text;             ///< For example, "Click Crash".
};
/// Returns the hint for a lesson task. `task` lists the commands that complete the task, with nodes identified by
/// number.
TaskHintContent hintForTask(const std::vector<std::string>& task, const trace::Tables& tables, const Sites& sites = {});

class TaskHintOverlay : public QWidget {
    Q_OBJECT
public:
    /// Creates the overlay as a child of `topologyView` that covers the whole view.
    explicit TaskHintOverlay(views::TopologyCanvas& topologyView);

    void setHint(const TaskHintContent& hint);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    /// Returns the frame around the card or the title of the site. It is null if the stage does not show them.
    QRectF ringRect() const;
    QRect labelRect() const;

    views::TopologyCanvas& m_topologyView;
    TaskHintContent m_hint;
    QRectF m_paintedRing;
};

}  // namespace qs::tabs
