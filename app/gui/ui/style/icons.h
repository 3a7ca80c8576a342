// The application's line icons. They are drawn in the color of the adjacent text, so they work with every theme, scale
// and state.
#pragma once

#include <QIcon>
#include <QPainter>

namespace qs::ui {

enum class Icon {
    Menu,
    Client,
    Fault,
    TransactionLog,
    Events,
    Panels,
    Invariants,
    Lock,
    Write,
    Partition,
    Heal,
    Pause,
    Resume,
    StepMessage,
    StepEvent,
    Back,
    Forward,
    Skip,
    Cause,
    DropDown,  ///< A small downward arrow that indicates a menu.
    Close,
    Checkmark,
    SeparateWindow,
    Freeze,
    Slow,
    Disk,
    Clock,
    Search,
    Watch,
    Question,
    Book,
    Plug,
    Compare,
    More,  ///< Three dots, for a menu of rare options.
    Simulator,
    Servers,
    Folder,
    File,
    Warning,
    Key,
    Topology,
    Add,
    Branch,
    Copy,
    Stop,
};

/// Paints the icon into the square `box`.
void paintIcon(QPainter& painter, Icon icon, const QRectF& box, const QColor& color);
/// Returns an icon for buttons and menus that follows the text colors of the application palette.
QIcon lineIcon(Icon icon);

}  // namespace qs::ui
