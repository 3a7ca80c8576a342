// Functions that create common widgets and box layouts in one expression.
#pragma once

#include <QAbstractItemView>
#include <QAbstractScrollArea>
#include <QBoxLayout>
#include <functional>
#include <initializer_list>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/label.h"

class QDialog;
class QDialogButtonBox;
class QLineEdit;
class QMenu;
class QMessageBox;
class QPushButton;
class QSplitter;
class QTableView;
class QToolButton;

namespace qs::ui {

/// Sets the object name, which tests use to find the object. Returns `object`.
template <class T>
T* named(T* object, const QString& name) {
    object->setObjectName(name);
    return object;
}

/// Gives `label` the color of secondary text. Returns `label`.
template <class T>
T* muted(T* label) {
    label->setForegroundRole(QPalette::PlaceholderText);
    return label;
}

/// Gives `widget` a font that follows the application's font size. Returns `widget`.
template <class T>
T* withFont(T* widget, FontSize size, QFont::Weight weight = QFont::Normal) {
    followFont(widget, [=] { widget->setFont(uiFont(size, weight == QFont::Bold)); });
    return widget;
}

/// Gives `widget` the background of a page, instead of that of the bars around it. Returns `widget`.
template <class T>
T* onSurface(T* widget) {
    widget->setBackgroundRole(QPalette::Base);
    widget->setAutoFillBackground(true);
    return widget;
}

/// Disables a widget or an action if there is a reason, which then replaces its tooltip.
template <class Control>
void setAvailability(Control& control, const QString& disabledReason, const QString& tip = {}) {
    control.setEnabled(disabledReason.isEmpty());
    control.setToolTip(disabledReason.isEmpty() ? tip : disabledReason);
}

/// Creates a label with word wrap enabled.
Label* wrappingLabel(const QString& text, QWidget* parent);
Label* wrappingLabel(QWidget* parent);
QToolButton* makeToolButton(const QString& name, const QString& text, const QString& toolTip, QWidget* parent);
/// Makes the button open its menu when it is pressed, without the nested event loop that QToolButton would run.
void openMenuOnPress(QToolButton& button);
/// Gives the button a menu that shows the tooltips of its actions. Returns the menu.
QMenu* addMenuTo(QToolButton& button);
QAction* addCheckableAction(QMenu& menu, const QString& text, bool isChecked, const std::function<void()>& onTriggered);
/// Shows the widget's actions as its context menu, without the nested event loop of Qt::ActionsContextMenu.
void showActionsInContextMenu(QAbstractScrollArea& view);

/// Creates a button box with a Cancel button, connected to the accept() and reject() slots of `dialog`.
QDialogButtonBox* makeDialogButtons(QDialog* dialog);
/// Opens `dialog` and returns. The dialog calls `onAccepted` if the user accepts it, and deletes itself when it closes.
/// QDialog::exec() is not an alternative, because a browser cannot run a nested event loop.
void openDialog(QDialog* dialog, const std::function<void()>& onAccepted = {});
/// These two functions open a message box with plain text, and return at once.
void showWarning(QWidget* parent, const QString& title, const QString& text);
void showInformation(QWidget* parent, const QString& title, const QString& text);
/// Opens `box` with Cancel as the default button. The box deletes itself when it closes.
void openConfirmation(QMessageBox* box);
/// Asks whether to go on with a destructive action. `text` is plain. Returns the button that confirms the action.
QPushButton* askToConfirm(QWidget* parent, const QString& name, const QString& title, const QString& text,
                          const QString& buttonText);
/// Adds a search icon, a clear button and a placeholder. The accessible name defaults to the placeholder.
void setUpFilterField(QLineEdit& field, const QString& placeholder, const QString& accessibleName = {});
/// Applies the style of all tables. The Tab key leaves the table instead of moving to the next cell.
void setUpPlainTable(QTableView& table, QAbstractItemView::SelectionMode selectionMode);
/// Gives the cells of a list or tree the spacing of the other tables.
void padCells(QAbstractItemView& view);
/// Styles the short table that summarizes a page. It has lines between its rows, and scrolls after five of them.
/// Requires: `table` has its model.
void setUpSummaryTable(QTableView& table);

/// Draws a separator line along the left, top or bottom edge of `widget`, over an optional background.
void addEdgeLine(QWidget* widget, Qt::Edge edge, QPalette::ColorRole background = QPalette::NoRole);
/// Keeps the other widgets of the layout in place while `widget` is hidden.
void keepSpaceWhenHidden(QWidget& widget);

/// Empty space in a box layout, as added by QBoxLayout::addStretch(). It has no size of its own.
struct Stretch {
    int factor = 0;  ///< Its share of the spare room, relative to the other items.
};

/// A widget, nested layout or spacer in a box layout, with its stretch factor.
struct BoxItem {
    BoxItem(QWidget* item, int factor = 0, Qt::Alignment align = {})
        : widget(item), stretch(factor), alignment(align) {}
    BoxItem(QLayout* item, int factor = 0) : layout(item), stretch(factor) {}
    BoxItem(Stretch space) : stretch(space.factor), isSpacer(true) {}

    QWidget* widget = nullptr;
    QLayout* layout = nullptr;
    int stretch = 0;
    Qt::Alignment alignment;
    bool isSpacer = false;
};

inline constexpr QMargins NoMargins;
inline constexpr QMargins PageMargins{24, 16, 24, 8};

/// Creates a layout for nesting in another layout.
QHBoxLayout* hbox(std::initializer_list<BoxItem> items);
/// Creates the top-level layout of `owner`.
QHBoxLayout* hbox(QWidget* owner, QMargins margins, std::initializer_list<BoxItem> items);
QVBoxLayout* vbox(QWidget* owner, QMargins margins, std::initializer_list<BoxItem> items);
/// Uses the default margins of the style. With a null `owner`, creates a layout for nesting.
QVBoxLayout* vbox(QWidget* owner, std::initializer_list<BoxItem> items);
/// Adds widgets to `splitter` as panes that cannot be collapsed.
void addPanes(QSplitter& splitter, std::initializer_list<BoxItem> panes);

}  // namespace qs::ui
