// The input controller of the topology canvas. It turns mouse and keyboard events into selection, focus, camera
// movements, cuts, tooltips and context menus.
#pragma once

#include <QDeadlineTimer>
#include <QTimer>
#include <optional>

#include "app/gui/views/topology/topology_commands.h"

class QContextMenuEvent;
class QKeyEvent;
class QMouseEvent;

namespace qs::views {

class TopologyCanvas;

class TopologyInputHandler : public QObject {
    Q_OBJECT
public:
    /// Installs the controller as an event filter on the canvas.
    TopologyInputHandler(TopologyCanvas& canvas, const model::TraceIndex& index, model::ViewState& state,
                         const TopologyCommands& commands);

    /// Returns the link on which keyboard commands act. If its second node ID is null, they act on the first node.
    DirectedLink focusedItem() const { return m_focused; }
    /// Returns the focus if the stage shows it: always for a link, but for a node only after the keyboard was used.
    StageItem visibleFocus() const;
    const StageItem& hoveredItem() const { return m_hovered; }
    /// Returns the line that the user is dragging across links, in widget coordinates, or a null line.
    QLineF cuttingStroke() const { return m_stroke; }
    /// Returns the links that are cut if the drag ends now.
    std::vector<DirectedLink> crossedLinks() const;
    /// Returns the site to which a node moves if the drag ends now, or nullopt if there is none.
    std::optional<std::size_t> dropSite() const { return m_dropSite; }
    void openItemMenu(const StageItem& item, QPoint globalPosition);

signals:
    /// Emitted when the focus, the hovered item, the cutting stroke or the selection changes.
    void changed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Drag {
        QPointF origin;  ///< The mouse position when the button was pressed.
        QPointF shift;   ///< The offset of the zoom when the button was pressed.
        bool moved = false;
        NodeId node = {};  ///< The node that is being dragged to another site, if any.
    };
    /// The tooltip that the Enter key opens.
    struct KeyboardTip {
        QString text;
        QDeadlineTimer deadline;
    };

    void mousePress(const QMouseEvent& event);
    void mouseMove(QPointF position);
    void dragNodeTo(QPointF position);
    void mouseRelease();
    void endDrag();
    /// Returns whether the key was handled.
    bool keyPress(const QKeyEvent& event);
    QMenu& createMenu();
    void openContextMenu(const QContextMenuEvent& event);
    StageItem focus() const;
    QPoint focusPosition() const;
    void setFocused(DirectedLink item);
    void setHovered(const StageItem& item);
    void clearSelection();
    /// Moves the focus among the nodes if `direction` is horizontal, otherwise among the links of the focused node.
    void moveFocus(QPoint direction);
    void showTip(QPoint position, const QString& text, const QRect& area, int durationMs);
    void showKeyboardTip();

    TopologyCanvas& m_canvas;
    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    const TopologyCommands& m_commands;
    DirectedLink m_focused;
    StageItem m_hovered;
    bool m_isFocusVisible = false;
    std::optional<Drag> m_drag;
    std::optional<std::size_t> m_dropSite;
    QLineF m_stroke;
    KeyboardTip m_tip;
    QTimer m_tipTimer;  ///< Runs while the tooltip opened with the Enter key is visible.
};

}  // namespace qs::views
