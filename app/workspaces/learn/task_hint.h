// The hint of a task, over the picture: a ring around the node to act on, and beside it the entry of the node's menu.
// The mouse goes through it.
#pragma once

#include <QWidget>
#include <string>
#include <vector>

#include "engine/trace/command/command.h"
#include "engine/trace/record/tables.h"

namespace qs::app {

class TopologyCanvas;

/// The node and the entry of its menu with which a task can be done.
struct Hint {
    NodeId node;   ///< none: no single node's menu does it
    QString text;  ///< like "Right-click, then Crash"
};
/// `task`: the commands that do the task, with nodes by number.
Hint hintFor(const std::vector<std::string>& task, const trace::Tables& tables);

class TaskHint : public QWidget {
    Q_OBJECT
public:
    /// Covers `picture`, which becomes its parent.
    explicit TaskHint(TopologyCanvas& topologyView);

    void setHint(const Hint& hint);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    qreal ringRadius() const;
    QRect labelRect() const;

    TopologyCanvas& m_topologyView;
    Hint m_hint;
    QPointF m_paintedCenter;   ///< place of the ring in the last painting
    QRect m_paintedLabelRect;  ///< place of the words in the last painting
};

}  // namespace qs::app
