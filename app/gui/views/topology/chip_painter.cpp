// Fits the client chips of a node into its slot, and paints them.
#include <QFontMetricsF>
#include <algorithm>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/topology/scene_painter.h"
#include "app/model/clients/gui_client.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr qreal ChipHeight = 18;
constexpr qreal ChipGap = 3;
constexpr qreal ChipPadding = 6;
constexpr qreal ChipIconWidth = 15;  ///< Includes the gap before the text.
constexpr qreal MaxClientNameWidth = 110;

struct ChipStyle {
    ui::Icon icon;
    QColor ink;
    QColor fill;
};

ChipStyle styleOf(const ClientChip& chip, const Theme& theme) {
    switch (chip.state) {
        case ClientChip::State::Idle:
            break;
        case ClientChip::State::Watching:
            return {ui::Icon::Watch, theme.request, theme.clientTint};
        case ClientChip::State::Pending:
            return {ui::Icon::Clock, theme.request, theme.clientTint};
        case ClientChip::State::Succeeded:
            return {ui::Icon::Checkmark, theme.request, theme.clientTint};
        case ClientChip::State::Failed:
            return {ui::Icon::Close, theme.statusError, theme.errorTint};
        case ClientChip::State::Uncertain:
            return {ui::Icon::Question, theme.statusWarning, theme.warningTint};
        case ClientChip::State::Notified:
            return {ui::Icon::Watch, theme.surface, theme.request};
        case ClientChip::State::Frozen:
            return {ui::Icon::Freeze, theme.frozenNode, theme.followerTint};
    }
    return {model::isGuiClient(chip.client) ? ui::Icon::Write : ui::Icon::Client, theme.request, theme.clientTint};
}

/// Returns the longest text of the chip that fits into `width`, or an empty string.
QString fittingText(const ClientChip& chip, qreal width) {
    const QFont font = stageFont();
    const QString name = ui::elideCell(chip.name, font, std::min(width, MaxClientNameWidth), Qt::ElideMiddle);
    for (const QString& event : chip.event) {
        const QString text = u"%1: %2"_s.arg(name, event);
        if (QFontMetricsF(font).horizontalAdvance(text) <= width) return text;
    }

    // Qt never elides a single letter, and an elided name may be a pixel too wide.
    const bool fits = QFontMetricsF(font).horizontalAdvance(name) <= width + 1;
    return fits && name != u"…" ? name : QString();
}

}  // namespace

std::vector<PlacedChip> placeChips(const NodeClients& clients, const NodePlace& place) {
    if (clients.chips.empty() || place.chips.isEmpty()) return {};

    const QFontMetricsF metrics(stageFont());
    const auto sizeOf = [&metrics](const QString& text, qreal iconWidth) {
        return QSizeF(metrics.horizontalAdvance(text) + iconWidth + 2 * ChipPadding, ChipHeight);
    };
    const auto countText = [](int count) { return u"+%1"_s.arg(count); };

    std::vector<PlacedChip> out;
    int remainingCount = static_cast<int>(clients.chips.size()) + clients.otherCount;
    qreal usedWidth = 0;
    for (const ClientChip& chip : clients.chips) {
        const qreal countWidth = remainingCount > 1 ? sizeOf(countText(remainingCount - 1), 0).width() + ChipGap : 0;
        const qreal width = place.chips.width() - usedWidth - countWidth - ChipIconWidth - 2 * ChipPadding;
        const QString text = fittingText(chip, width);
        if (text.isEmpty()) break;

        out.push_back({&chip, text, QRectF({}, sizeOf(text, ChipIconWidth))});
        usedWidth += out.back().box.width() + ChipGap;
        --remainingCount;
    }

    std::ranges::sort(out, {}, [](const PlacedChip& each) { return each.chip->name; });
    if (remainingCount > 0) {
        out.push_back({nullptr, countText(remainingCount), QRectF({}, sizeOf(countText(remainingCount), 0))});
        usedWidth += out.back().box.width() + ChipGap;
    }

    // The row starts above or below the card's left edge, unless it is too long for that.
    const bool isAbove = place.chips.top() < place.card.top();
    QPointF corner(std::min(place.card.left(), place.chips.right() + ChipGap - usedWidth),
                   isAbove ? place.chips.top() : place.chips.bottom() - ChipHeight);
    for (PlacedChip& each : out) {
        each.box.moveTopLeft(corner);
        corner.rx() += each.box.width() + ChipGap;
    }
    return out;
}

/// The chip of a client without a connection is hollow and dashed.
void paintChips(QPainter& p, const std::vector<PlacedChip>& chips, const Theme& theme) {
    for (const auto& [chip, text, box] : chips) {
        ChipStyle style = styleOf(chip ? *chip : ClientChip(), theme);
        QPen outline = Qt::NoPen;
        if (chip && !chip->isConnected && chip->state != ClientChip::State::Notified) {
            outline = QPen(style.ink, 1, Qt::DashLine);
            style.fill = theme.surface;
        }
        if (chip && chip->isSelected) outline = QPen(theme.accent, 1.5);
        ui::drawRoundedRect(p, outline, style.fill, box, ChipHeight / 2);

        QRectF line = box.adjusted(ChipPadding, 0, -ChipPadding, 0);
        if (chip) {
            ui::paintIcon(p, style.icon, {line.left(), line.center().y() - 6, 12, 12}, style.ink);
            line.setLeft(line.left() + ChipIconWidth);
        }

        p.setFont(stageFont());
        p.setPen(style.ink);
        ui::drawTextLine(p, line, text, Qt::ElideNone);
    }
}

}  // namespace qs::views
