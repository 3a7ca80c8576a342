#include "app/gui/window/presenter_mode.h"

#include <QApplication>
#include <QKeyEvent>
#include <QScreen>
#include <algorithm>

#include "app/gui/ui/frame/window_frame.h"

namespace qs::window {

namespace {

constexpr qreal ReferenceHeight = 720;  ///< The screen height that corresponds to a font scale of 1.
constexpr qreal MinScale = 1.25;

}  // namespace

PresenterMode::PresenterMode(QMainWindow& window, ui::WindowFrame& frame)
    : QObject(&window), m_window(window), m_frame(frame) {
    connect(&m_frame, &ui::WindowFrame::exitPresenterModeRequested, this, [this] { setPresenting(false); });
}

void PresenterMode::setPresenting(bool on) {
    if (on == m_isPresenting) return;

    m_isPresenting = on;
    if (on) {
        enter();
    } else {
        leave();
    }
    emit toggled(on);
}

bool PresenterMode::isShortcutActive(const Shortcut& key) const {
    const ui::Tab& tab = m_frame.currentTab();
    if (!key.requiredTab.isEmpty()) return key.requiredTab == tab.name;
    return tab.hasTimeBar || !key.requiresRunTab;
}

void PresenterMode::enter() {
    m_savedState = m_window.windowState();
    m_focus = m_window.focusWidget();
    m_pointer = QCursor::pos();

    m_largeFont =
        std::make_unique<ui::ScopedFontScale>(std::max(MinScale, m_window.screen()->size().height() / ReferenceHeight));

    // The Rules panel explains the steps to the audience, so it is the only panel that stays open.
    const QString rules = QStringLiteral("rules");
    const bool showsRules = m_frame.panelColumn().openPanel() == rules;
    m_frame.setPresenterMode(true);
    if (showsRules) m_frame.panelColumn().open(rules);

    m_window.showFullScreen();
    qApp->installEventFilter(this);
}

void PresenterMode::leave() {
    qApp->removeEventFilter(this);
    m_window.setWindowState(m_savedState);
    m_largeFont.reset();
    m_frame.setPresenterMode(false);
    if (m_focus && m_focus->isVisible()) m_focus->setFocus(Qt::OtherFocusReason);
}

/// Handles the single-key shortcuts while the mode is on. Key events for dialogs and other windows are left alone.
bool PresenterMode::eventFilter(QObject* watched, QEvent* event) {
    // The window system also reports a move when the window under the pointer changes.
    if (event->type() == QEvent::MouseMove && watched->isWindowType()) {
        const QPoint position = static_cast<QMouseEvent*>(event)->globalPosition().toPoint();
        if (std::exchange(m_pointer, position) != position) m_frame.trackPointer(m_frame.mapFromGlobal(position));
    }
    // The pointer rests on the caption after it has reached the bottom edge. A tooltip would cover the caption.
    if (event->type() == QEvent::ToolTip && qobject_cast<ui::CaptionBar*>(watched)) return true;

    const bool isPress = event->type() == QEvent::KeyPress;
    if (!isPress && event->type() != QEvent::ShortcutOverride) return false;

    auto* key = static_cast<QKeyEvent*>(event);
    const auto* widget = qobject_cast<QWidget*>(watched);
    const bool isForThisWindow = widget && widget->window() == &m_window && !QApplication::activeModalWidget();
    // Shift is allowed, because some keyboard layouts need it to type a character such as "?".
    const auto modifiers = key->modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier);
    if (!isForThisWindow || modifiers != Qt::NoModifier) return false;

    for (const Shortcut& each : m_keys) {
        if (each.key != key->key() || !isShortcutActive(each)) continue;
        event->accept();
        if (isPress && !key->isAutoRepeat()) each.action();
        return true;
    }
    return false;
}

}  // namespace qs::window

#include "moc_presenter_mode.cpp"
