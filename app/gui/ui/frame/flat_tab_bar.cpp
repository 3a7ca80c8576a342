#include "app/gui/ui/frame/flat_tab_bar.h"

#include <algorithm>

#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int UnderlineHeight = 3;
constexpr int MinTabPadding = 5;
constexpr int BadgeSize = 15;
constexpr int MaxBadgeNumber = 9;

void paintBadge(QPainter& p, const QRect& tab, int number, const Theme& theme) {
    const QString text = number > MaxBadgeNumber ? u"%1+"_s.arg(MaxBadgeNumber) : QString::number(number);
    const QFont font = boldFont(FontSize::Small);
    const int height = scaled(BadgeSize);
    const int width = std::max(height, QFontMetrics(font).horizontalAdvance(text) + height / 3);
    const QRect box(tab.right() - width, tab.top() + 1, width, height);

    p.setRenderHint(QPainter::Antialiasing);
    drawRoundedRect(p, Qt::NoPen, theme.statusError, box, height / 2.0);
    drawText(p, font, theme.surface, box, Qt::AlignCenter, text);
}

}  // namespace

FlatTabBar::FlatTabBar(FontSize fontSize, int padding, QWidget* parent)
    : QTabBar(parent), m_fontSize(fontSize), m_padding(padding) {
    setDrawBase(false);
    setExpanding(false);
    setUsesScrollButtons(false);
    setFocusPolicy(Qt::TabFocus);
}

void FlatTabBar::setBadge(int index, int number) {
    if (badge(index) == number) return;

    setTabData(index, number);
    setAccessibleTabName(index, number == 0 ? QString() : u"%1 (%2)"_s.arg(tabText(index)).arg(number));
    update();
}

/// Measures the bold title, so that tabs do not shift when selected.
int FlatTabBar::titleWidth(int index, FontSize size) const {
    return QFontMetrics(boldFont(size)).horizontalAdvance(tabText(index));
}

QSize FlatTabBar::tabSizeHint(int index) const {
    return {titleWidth(index, m_fontSize) + 2 * scaled(m_padding), scaled(Height)};
}

QSize FlatTabBar::minimumTabSizeHint(int index) const {
    return {titleWidth(index, FontSize::Small) + 2 * scaled(MinTabPadding), scaled(Height)};
}

FontSize FlatTabBar::fittingFontSize() const {
    for (int i = 0; i < count(); ++i) {
        const bool fits = titleWidth(i, m_fontSize) + scaled(MinTabPadding) <= tabRect(i).width();
        if (isTabVisible(i) && !fits) return FontSize::Small;
    }
    return m_fontSize;
}

void FlatTabBar::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = themeOf(palette());
    const FontSize fontSize = fittingFontSize();
    for (int i = 0; i < count(); ++i) {
        if (!isTabVisible(i)) continue;

        const QRect tab = tabRect(i);
        const bool isCurrent = i == currentIndex();
        drawText(p, uiFont(fontSize, isCurrent), isCurrent ? theme.text : theme.mutedText, tab, Qt::AlignCenter,
                 tabText(i));
        if (badge(i) > 0) paintBadge(p, tab, badge(i), theme);
        if (!isCurrent) continue;

        const int line = scaled(UnderlineHeight);
        p.fillRect(tab.left(), tab.bottom() + 1 - line, tab.width(), line, theme.accent);
        if (hasFocus()) drawRoundedRect(p, QPen(theme.accent, 2), Qt::NoBrush, QRectF(tab).adjusted(2, 7, -2, -8), 4);
    }
}

}  // namespace qs::ui
