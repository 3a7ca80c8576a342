// A compact topology view that shows the nodes, the leader, partitions, and the names of each node's clients. Clicking
// selects a node or client. A node's context menu lists its faults.
#pragma once

#include <QWidget>
#include <map>
#include <vector>

#include "app/model/run/view_context.h"
#include "app/views/topology/topology_scene.h"

namespace qs::app {

class EnsembleOverview : public QWidget {
    Q_OBJECT
public:
    explicit EnsembleOverview(const ViewContext& context, QWidget* parent = nullptr);

    void refresh();

    QSize minimumSizeHint() const override { return {200, 120}; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    bool event(QEvent* event) override;

private:
    /// The label for one client, or for the number of clients that do not fit.
    struct ClientLabel {
        std::string clientName;  ///< The client's name in commands, or empty for the overflow label.
        QString text;
        QRectF box;
    };

    void relayout();
    void layoutClientLabels(NodeId node, const std::vector<std::string>& clients);
    const ClientLabel* clientLabelAt(QPointF point) const;

    const ViewContext m_context;
    TopologyScene m_scene;
    TopologyLayout m_layout;
    std::map<NodeId, std::vector<std::string>> m_clients;
    std::vector<ClientLabel> m_names;
};

}  // namespace qs::app
