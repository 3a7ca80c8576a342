// The buttons on the stage. One object at a time has its main action and a menu: in the header of a card or a site, or
// on the scissors of a link or a partition. A zoomed stage also has Reset zoom.
#pragma once

#include <QObject>

#include "app/gui/views/topology/topology_commands.h"
#include "app/gui/views/topology/topology_view.h"

class QPushButton;

namespace qs::views {

/// All coordinates are widget coordinates of the view.
class TopologyControls : public QObject {
    Q_OBJECT
public:
    /// Creates the buttons as hidden children of `view`.
    TopologyControls(TopologyView& view, const TopologyCommands& commands, model::CommandSink& sink);

    /// Moves the buttons to `item`, or hides them if the stage does not show it.
    void showFor(const StageItem& item);
    /// Returns the object that has the buttons, if any.
    const StageItem& item() const { return m_item; }
    /// Returns true if any button is visible.
    bool isVisible() const;
    /// Returns the box of the object's buttons, or a null box.
    QRectF box() const { return m_box; }

signals:
    void menuRequested(const qs::views::StageItem& item, QPoint globalPosition);

private:
    QPushButton* addButton(const QString& name, const QString& text);
    /// Returns the place for buttons of the given size, or a null box if the stage does not show the item.
    QRectF boxFor(const StageItem& item, QSizeF size) const;
    void place(QPushButton* button, const QRectF& box, bool isVisible);

    TopologyView& m_view;
    const TopologyCommands& m_commands;
    model::CommandSink& m_sink;
    StageItem m_item;
    QRectF m_box;

    // In tab order.
    QPushButton* m_action;
    QPushButton* m_menu;
    QPushButton* m_resetZoom;
};

}  // namespace qs::views
