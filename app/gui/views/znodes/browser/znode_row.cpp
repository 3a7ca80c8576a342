#include "app/gui/views/znodes/browser/znode_row.h"

#include <QAbstractScrollArea>
#include <QPainter>
#include <algorithm>

#include "app/gui/ui/style/distinct_text.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/theme.h"

namespace qs::views {

namespace {

// Unscaled pixels.
constexpr int BadgeHeight = 18;
constexpr int BadgePadding = 5;
constexpr int BadgeGap = 4;
constexpr int BadgeIconSize = 13;
constexpr int RightMargin = 10;
constexpr int MinValueWidth = 48;     ///< A shorter part of a value would say nothing.
constexpr int WidthBesideName = 100;  ///< For two levels of indentation and a short badge.

int iconWidthOf(const ZnodeBadge& badge) {
    return badge.kind == ZnodeBadge::Kind::Watch ? ui::scaled(BadgeIconSize + BadgeGap) : 0;
}

int badgeWidth(const ZnodeBadge& badge) {
    return QFontMetrics(ui::uiFont(ui::FontSize::Small)).horizontalAdvance(badge.text) + iconWidthOf(badge) +
           2 * ui::scaled(BadgePadding);
}

int totalWidth(const QList<ZnodeBadge>& badges) {
    int width = 0;
    for (const ZnodeBadge& badge : badges)
        width += badgeWidth(badge) + ui::scaled(BadgeGap);
    return width;
}

/// Returns the colors of the text and of the background.
std::pair<QColor, QColor> badgeColors(ZnodeBadge::Kind kind, const Theme& theme) {
    if (kind == ZnodeBadge::Kind::Watch) return {theme.request, theme.clientTint};
    if (kind == ZnodeBadge::Kind::Plain) return {theme.followerNode, theme.followerTint};
    return {theme.statusWarning, theme.warningTint};
}

void paintBadge(QPainter& painter, const ZnodeBadge& badge, QRectF box, const Theme& theme) {
    constexpr qreal Radius = 4;
    const auto [color, background] = badgeColors(badge.kind, theme);
    painter.setPen(Qt::NoPen);
    painter.setBrush(background);
    painter.drawRoundedRect(box, Radius, Radius);

    box.adjust(ui::scaled(BadgePadding), 0, 0, 0);
    const qreal icon = ui::scaled(BadgeIconSize);
    if (iconWidthOf(badge) > 0)
        ui::paintIcon(painter, ui::Icon::Watch, {box.left(), box.center().y() - icon / 2, icon, icon}, color);

    painter.setPen(color);
    painter.setFont(ui::uiFont(ui::FontSize::Small));
    ui::drawTextLine(painter, box.adjusted(iconWidthOf(badge), 0, 0, 0), badge.text, Qt::ElideNone);
}

}  // namespace

QList<ZnodeBadge> fitBadges(QList<ZnodeBadge> badges, int width) {
    for (ZnodeBadge& badge : badges) {
        if (totalWidth(badges) <= width) return badges;
        badge.text = badge.shortText;
    }

    while (!badges.isEmpty() && totalWidth(badges) > width)
        badges.removeFirst();
    return badges;
}

void ZnodeRowDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    QStyledItemDelegate::initStyleOption(option, index);
    option->font = ui::monospaceFont(ui::uiFont(ui::FontSize::Small));
    option->fontMetrics = QFontMetrics(option->font);

    // The end of a name often has the sequence number, which tells siblings apart.
    const int maxWidth = option->widget->width() - ui::scaled(WidthBesideName);
    option->text = ui::elideInColumn(option->text, *option, option->font, maxWidth, Qt::ElideMiddle);
}

QSize ZnodeRowDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    constexpr int RowHeight = 28;
    return {QStyledItemDelegate::sizeHint(option, index).width() + 2, ui::scaled(RowHeight)};
}

void ZnodeRowDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const auto row = index.data(ZnodeRow::Role).value<ZnodeRow>();
    const Theme theme = ui::themeOf(option.palette);
    QStyledItemDelegate::paint(painter, option, index);

    // A deeply nested row can make the column wider than the view.
    const int viewWidth = static_cast<const QAbstractScrollArea*>(option.widget)->viewport()->width();
    QRect free = option.rect.adjusted(sizeHint(option, index).width() - ui::scaled(BadgeGap), 0, 0, 0);
    free.setRight(viewWidth - ui::scaled(RightMargin));

    QFont font = ui::monospaceFont(ui::uiFont(ui::FontSize::Small));
    font.setBold(row.isChanged);
    const int valueWidth = std::min(QFontMetrics(font).horizontalAdvance(row.value) + 1, ui::scaled(MinValueWidth));
    QList<ZnodeBadge> badges = fitBadges(row.badges, free.width() - valueWidth);
    if (badges.size() < row.badges.size()) badges = fitBadges(row.badges, free.width());
    free.setWidth(free.width() - totalWidth(badges));

    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setFont(font);
    painter->setPen(row.isChanged ? theme.statusOk : theme.mutedText);
    ui::drawTextLine(*painter, free, ui::elideCell(row.value, font, free.width(), Qt::ElideRight), Qt::ElideNone);

    int left = free.right() + ui::scaled(BadgeGap);
    const int top = free.top() + (free.height() - ui::scaled(BadgeHeight)) / 2;
    for (const ZnodeBadge& badge : badges) {
        const QRect box(left, top, badgeWidth(badge), ui::scaled(BadgeHeight));
        paintBadge(*painter, badge, box, theme);
        left += box.width() + ui::scaled(BadgeGap);
    }
    painter->restore();
}

}  // namespace qs::views
