// An overlay on the topology view that highlights the node or site to act on and names the button or menu item to use.
// It is transparent to mouse events.
#pragma once

#include <QWidget>
#include <string>
#include <vector>

#include "engine/trace/command/command.h"
#include "engine/trace/record/tables.h"

namespace qs::views {
class TopologyCanvas;
}

namespace qs::tabs {

/// The node and context menu item that complete a task.
struct TaskHintContent {
    NodeId node;                           ///< Null if the task cannot be done from a single node's menu.
    QString text;                          ///< For example, "Click the node, then Crash".
    QString textWhenSelected = {};         ///< Replaces `text` beside the node's buttons. For example, "Click Crash".
    std::optional<std::size_t> site = {};  ///< If set, the hint points at this site instead of at `node`.
    QString siteButton = {};  ///< The text of the site's button. The hint moves next to that button when it appears.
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
    /// Returns true if the hint points at a site, and the view draws that site.
    bool pointsAtSite() const;
    QRectF ringRect() const;
    /// Returns the box next to which the label is placed.
    QRectF labelAnchor() const;
    QString labelText() const;
    QRect labelRect() const;

    views::TopologyCanvas& m_topologyView;
    TaskHintContent m_hint;
    QPointF m_paintedCenter;   ///< Center of the highlight ring when it was last painted.
    QRect m_paintedLabelRect;  ///< Label rectangle when last painted.
};

}  // namespace qs::tabs
