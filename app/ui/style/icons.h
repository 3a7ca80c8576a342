// The line icons of the window. Each is drawn in the colour of the text beside it, so that it suits every theme, scale
// and state.
#pragma once

#include <QIcon>
#include <QPainter>

namespace qs::app {

enum class Icon {
    Znodes,
    Client,
    Fault,
    Messages,
    TransactionLog,
    Events,
    Charts,
    Invariants,
    Lock,
    ServerLogs,
    Write,
    Partition,
    Heal,
    Pause,
    Resume,
    StepMessage,
    StepEvent,
    RunUntil,
    Record,
    Back,
    Forward,
    Cause,
    Effect,
    DropDown,  ///< a small arrow that points down: a menu opens here
    Close,
    Checkmark,
    SeparateWindow,
    Freeze,
    Slow,
    Disk,
    Clock,
    Search,
    Watch,
    Question,    ///< a lesson that was not begun
    InProgress,  ///< a lesson that was begun, and not ended
    Compare,
    Caption,  ///< a stop at each sentence
    Simulator,
    Servers,
    Folder,
    File,
    Settings,
    Warning,
    Key,
    Add,
};

/// Paints the icon into the square `box`.
void paintIcon(QPainter& painter, Icon icon, const QRectF& box, const QColor& color);
/// The icon for buttons and menus, in the text colours of the application's palette.
QIcon lineIcon(Icon icon);

}  // namespace qs::app
