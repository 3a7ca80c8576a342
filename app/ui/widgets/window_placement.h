// The room that a screen has for a window, and the place of a window on it.
#pragma once

#include <QScreen>
#include <QStyle>
#include <QWidget>
#include <algorithm>

namespace qs::app {

/// The greatest size at which `window` fits on its screen together with its title bar.
inline QSize maxSizeOnScreen(const QWidget& window) {
    const int titleBar = window.style()->pixelMetric(QStyle::PM_TitleBarHeight, nullptr, &window);
    return window.screen()->availableSize() - QSize(0, titleBar);
}

/// Width of the border that a window manager draws at the sides and below a window, at most.
inline constexpr int WindowBorder = 5;

/// The place for the frame of a window of the size `size`: beside `other`, to the right or to the left, if `screen` has
/// room there; else over the right part of `other`. The frame is wholly on the screen if it is not larger than that.
inline QPoint positionBeside(const QSize& size, const QRect& other, const QRect& screen) {
    const QPoint last(screen.right() + 1 - size.width(), screen.bottom() + 1 - size.height());
    int x = other.right() + 1;
    if (x > last.x()) x = other.left() - size.width();
    if (x < screen.left()) x = std::min(last.x(), other.right() + 1 - size.width());
    return {std::max(screen.left(), x), std::clamp(other.top(), screen.top(), std::max(screen.top(), last.y()))};
}

/// Makes the window small enough for its screen and moves it there, if more than its border is outside. The position is
/// that of the area below the title bar, because a window manager tells the size of its frame only later.
inline void ensureOnScreen(QWidget& window) {
    if (window.isMaximized() || window.isFullScreen()) return;
    const QRect screen = window.screen()->availableGeometry();
    const QSize available = maxSizeOnScreen(window);
    const int titleBar = screen.height() - available.height();
    const QRect now = window.geometry();
    if (screen.adjusted(-WindowBorder, -WindowBorder, WindowBorder, WindowBorder)
            .contains(now.adjusted(0, -titleBar, 0, 0)))
        return;
    const QSize size = now.size().boundedTo(available);
    window.setGeometry(
        QRect(QPoint(std::clamp(now.left(), screen.left(), screen.right() + 1 - size.width()),
                     std::clamp(now.top(), screen.top() + titleBar, screen.bottom() + 1 - size.height())),
              size));
}

}  // namespace qs::app
