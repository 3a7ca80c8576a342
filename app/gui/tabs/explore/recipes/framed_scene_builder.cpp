#include "app/gui/tabs/explore/recipes/framed_scene_builder.h"

#include <algorithm>

#include "app/common/strings/to_qstring.h"

namespace qs::tabs {

FramedSceneBuilder::FramedSceneBuilder(const std::string& path, const QString& subtitle, QSizeF viewSize, qreal scale)
    : m_size(viewSize / scale),
      m_scale(scale),
      m_isCompact(m_size.height() < CompactHeight),
      m_margin(m_size.width() < 900 ? 24 : 32) {
    m_out.path = toQString(path);
    m_out.subtitle = subtitle;
}

std::vector<QRectF> FramedSceneBuilder::gridIn(const QRectF& area, QSizeF card) {
    const auto fitting = [](qreal available, qreal each) {
        return std::max(1, static_cast<int>((available + CardGap) / (each + CardGap)));
    };
    const int columns = fitting(area.width(), card.width());
    const int rows = fitting(area.height(), card.height());

    std::vector<QRectF> out;
    for (int i = 0; i < rows * columns; ++i) {
        const int row = i / columns;
        const QPointF steps(i % columns * (card.width() + CardGap), row * (card.height() + CardGap));
        out.emplace_back(area.topLeft() + steps, card);
    }
    return out;
}

RecipeScene FramedSceneBuilder::placeholderScene(const std::string& path, const QString& text) {
    RecipeScene out;
    out.path = toQString(path);
    out.placeholderText = text;
    return out;
}

std::vector<QRectF> FramedSceneBuilder::addFrame(const QString& title, const CardSize& card, std::size_t count,
                                                 CardFillMode fill) {
    const QSizeF size = sizeOf(card);
    const qreal height = fill == CardFillMode::NewestInGrid ? m_size.height() - FrameTop - BottomMargin
                                                            : TitleHeight + size.height() + FrameInset;
    const QRectF frame(m_margin, FrameTop, m_size.width() - 2 * m_margin, height);
    m_out.frames.push_back({frame, title});

    const QRectF inside = frame.adjusted(FrameInset, TitleHeight, -FrameInset, -FrameInset);
    if (fill == CardFillMode::FirstInRow) return layoutRow(inside, size, count);

    std::vector<QRectF> out = gridIn(inside, size);
    if (fill == CardFillMode::NewestInRow) return layoutRow(inside, size, std::min(out.size(), count));
    out.resize(std::min(out.size(), count));
    return out;
}

/// Leaves space for the arrows between the frame and the row of clients if the view is tall enough.
std::vector<QRectF> FramedSceneBuilder::layoutClients(const CardSize& card, std::size_t count) {
    const QSizeF size = sizeOf(card);
    const qreal top = std::min(frameBottom() + (m_isCompact ? 60 : 96), m_size.height() - size.height() - 8);
    return layoutRow({m_margin, top, m_size.width() - 2 * m_margin, size.height()}, size, count);
}

/// Lays out a row of cards in the middle of `area`, followed by a count of those that do not fit.
std::vector<QRectF> FramedSceneBuilder::layoutRow(const QRectF& area, QSizeF card, std::size_t count) {
    const QRectF line(area.topLeft(), QSizeF(area.width(), card.height()));
    std::vector<QRectF> out = gridIn(line, card);
    if (out.size() < count) {
        out = gridIn(line.adjusted(0, 0, -OverflowWidth, 0), card);
        const QRectF box(line.right() - OverflowWidth, line.top(), OverflowWidth, line.height());
        m_out.overflowMarkers.push_back({box, count - out.size()});
        return out;
    }

    out.resize(count);
    const qreal shift = out.empty() ? 0 : (line.right() - out.back().right()) / 2;
    for (QRectF& box : out)
        box.translate(shift, 0);
    return out;
}

void FramedSceneBuilder::addWatchArrow(const QRectF& client, QPointF end, const QString& label) {
    m_out.arrows.push_back({RecipeArrow::Style::Watch, {{client.center().x(), client.top()}, end}, {}, label});
}

RecipeScene FramedSceneBuilder::scene() const {
    RecipeScene out = m_out;
    const auto enlarge = [this](QRectF& box) { box = QRectF(box.topLeft() * m_scale, box.size() * m_scale); };
    for (RecipeFrame& each : out.frames)
        enlarge(each.box);
    for (RecipeCard& each : out.cards)
        enlarge(each.box);
    for (RecipeOverflowMarker& each : out.overflowMarkers)
        enlarge(each.box);
    for (RecipeArrow& each : out.arrows)
        each.line = {each.line.p1() * m_scale, each.line.p2() * m_scale};
    return out;
}

}  // namespace qs::tabs
