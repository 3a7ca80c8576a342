#include "app/gui/ui/widgets/enter_key_filter.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QComboBox>
#include <QDialog>
#include <QKeyEvent>
#include <QMenu>
#include <QPlainTextEdit>
#include <QToolButton>

namespace qs::ui {

namespace {

void press(QAbstractButton& button) {
    auto* tool = qobject_cast<QToolButton*>(&button);
    if (tool && tool->menu()) return emit tool->pressed();  // See openMenuOnPress().
    button.click();
}

}  // namespace

EnterKeyFilter::EnterKeyFilter(QObject* parent) : QObject(parent) {
    qApp->installEventFilter(this);
}

bool EnterKeyFilter::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride &&
        (qobject_cast<QAbstractItemView*>(watched) || qobject_cast<QPlainTextEdit*>(watched))) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_PageUp || key == Qt::Key_PageDown) event->accept();
    }

    const bool isPress = event->type() == QEvent::KeyPress;
    if (!isPress && event->type() != QEvent::KeyRelease) return false;

    // Only the buttons and the read-only combo boxes outside dialogs are affected.
    auto* button = qobject_cast<QAbstractButton*>(watched);
    auto* box = qobject_cast<QComboBox*>(watched);
    if (!button && (!box || box->isEditable())) return false;
    if (qobject_cast<QDialog*>(static_cast<QWidget*>(watched)->window())) return false;

    const auto* key = static_cast<QKeyEvent*>(event);
    if (key->key() == Qt::Key_Space) return true;
    if (key->key() != Qt::Key_Return && key->key() != Qt::Key_Enter) return false;
    if (!isPress || key->isAutoRepeat()) return true;

    if (button) {
        press(*button);
    } else {
        box->showPopup();
    }
    return true;
}

}  // namespace qs::ui

#include "moc_enter_key_filter.cpp"
