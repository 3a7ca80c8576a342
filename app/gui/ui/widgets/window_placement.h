// Helpers for sizing and positioning windows on a screen.
#pragma once

#include <QScreen>
#include <QStyle>
#include <QWidget>
#include <algorithm>

namespace qs::ui {

/// Returns the largest size at which `window`, including its title bar, fits on its screen.
inline QSize maxSizeOnScreen(const QWidget& window) {
    const int titleBar = window.style()->pixelMetric(QStyle::PM_TitleBarHeight, nullptr, &window);
    return window.screen()->availableSize() - QSize(0, titleBar);
}

/// Maximum width of the border that a window manager draws on the sides and the bottom of a window.
inline constexpr int WindowBorder = 5;

/// Returns the position for a window frame of the given size. The frame goes to the right or left of `other` if it fits
/// on `screen`, and otherwise overlaps the right part of `other`. It is fully visible unless it is larger than the
/// screen.
inline QPoint positionBeside(const QSize& size, const QRect& other, const QRect& screen) {
    const QPoint last(screen.right() + 1 - size.width(), screen.bottom() + 1 - size.height());
    int x = other.right() + 1;
    if (x > last.x()) x = other.left() - size.width();
    if (x < screen.left()) x = std::min(last.x(), other.right() + 1 - size.width());
    return {std::max(screen.left(), x), std::clamp(other.top(), screen.top(), std::max(screen.top(), last.y()))};
}

/// Shrinks and moves the window to fit its screen if more than its border is off screen. Uses the geometry of the
/// client area, because the window manager may not have reported the frame size yet.
inline void ensureOnScreen(QWidget& window) {
    if (window.isMaximized() || window.isFullScreen()) return;

    const QRect screen = window.screen()->availableGeometry();
    const QSize available = maxSizeOnScreen(window);
    const int titleBar = screen.height() - available.height();
    const QRect current = window.geometry();
    const QRect allowed = screen.adjusted(-WindowBorder, titleBar - WindowBorder, WindowBorder, WindowBorder);
    if (allowed.contains(current)) return;

    const QSize size = current.size().boundedTo(available);
    const int x = std::clamp(current.left(), screen.left(), screen.right() + 1 - size.width());
    const int y = std::clamp(current.top(), screen.top() + titleBar, screen.bottom() + 1 - size.height());
    window.setGeometry({QPoint(x, y), size});
}

}  // namespace qs::ui
