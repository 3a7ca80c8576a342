// The buttons on the topology canvas: the faults of the selected node or site, Cut link, Heal link, Heal and Reset
// zoom.
#pragma once

#include <QObject>
#include <functional>

#include "app/gui/ui/style/icons.h"
#include "app/gui/views/topology/topology_view.h"
#include "app/model/store/command_sink.h"

class QPushButton;

namespace qs::views {

/// All coordinates are widget coordinates of the view.
class TopologyControls : public QObject {
    Q_OBJECT
public:
    /// Creates the buttons as hidden children of `view`.
    TopologyControls(TopologyView& view, const model::TraceIndex& index, model::CommandSink& sink);

    /// Shows the buttons of `node`, `link` and `site`, of the cut links and of a partition, and hides all others. The
    /// first three may be null. Buttons avoid `content` and, less strictly, `obstacles` when they appear. They then
    /// stay in place until their node or link moves, or until content appears under the buttons of a node.
    void showFor(NodeId node, DirectedLink link, std::optional<std::size_t> site, const std::vector<QRectF>& content,
                 std::vector<QRectF> obstacles);
    /// Returns the boxes of the visible buttons.
    const std::vector<QRectF>& boxes() const { return m_boxes; }
    /// Returns the box of the buttons of the link that was passed to showFor(), or a null box.
    QRectF linkButtonsBox() const { return m_linkRow.box; }

    std::function<void(NodeId)> watchCallback;  ///< Sets a watch at a node. If it is unset, there is no Watch button.

signals:
    /// `item` is a link, or a node if its second node ID is null.
    void menuRequested(qs::views::DirectedLink item, QPoint globalPosition);
    void moveMenuRequested(qs::NodeId node, QPoint globalPosition);

private:
    /// The place of the buttons of a node, link or site.
    struct Row {
        DirectedLink item;
        QRectF anchor;  ///< Where the item was when `box` was chosen.
        QRectF box;
    };

    QPushButton* addButton(const QString& name, const QIcon& icon, const QString& text);
    QPushButton* addMenuButton(const QString& name, const QIcon& icon, const QString& description, const Row& row);
    /// Returns a button of `pool` that is not placed yet. Adds a copy of the first one if necessary.
    QPushButton* unusedButton(QList<QPushButton*>& pool);
    /// Makes the button submit `command`, or disables it with the reason.
    void setCommand(QPushButton* button, const command::Command& command);
    void place(QPushButton* button, const QRectF& box);
    void placeNodeButtons(NodeId node, const std::vector<QRectF>& content, const std::vector<QRectF>& obstacles);
    void placeRow(const QList<QPushButton*>& buttons, QPointF corner);
    void placeSiteButtons(std::optional<std::size_t> site, const std::vector<QRectF>& content);
    void placeLinkButtons(DirectedLink link, const std::vector<QRectF>& obstacles);
    void placeOtherHealButtons();
    void placePartitionButtons();
    QRectF boxOnCutMark(DirectedLink link) const;
    void hideUnplacedButtons();

    TopologyView& m_view;
    const model::TraceIndex& m_index;
    model::CommandSink& m_sink;
    Row m_nodeRow;
    Row m_linkRow;
    Row m_siteRow;
    QList<QPushButton*> m_buttons;
    QList<QPushButton*> m_placed;  ///< The buttons that the last call of showFor() has shown.
    std::vector<QRectF> m_boxes;
    std::map<const QPushButton*, command::Command> m_commands;

    // In tab order.
    QPushButton* m_crash;
    QPushButton* m_restart;
    QPushButton* m_isolate;
    QPushButton* m_reconnect;
    QPushButton* m_watch;
    QPushButton* m_move;
    QPushButton* m_nodeMenu;
    QPushButton* m_failSite;
    QPushButton* m_restartSite;
    QPushButton* m_cutOffSite;
    QPushButton* m_reconnectSite;
    QPushButton* m_editSites;
    QPushButton* m_cut;
    QList<QPushButton*> m_heals;  ///< Grows with the number of cut links.
    QPushButton* m_linkMenu;
    QList<QPushButton*> m_partitionHeals;  ///< Grows with the number of gaps between partition sides.
    QPushButton* m_resetZoom;
};

}  // namespace qs::views
