// Builds the layout shared by the service discovery, configuration and naming scenes. The layout has a frame of cards
// above a row of clients. An arrow points from each client to the card that it has read. All lengths are in pixels at
// font scale 1.
#pragma once

#include <cstddef>
#include <vector>

#include "app/gui/tabs/explore/recipes/recipe_scene.h"

namespace qs::tabs {

class FramedSceneBuilder {
public:
    struct CardSize {
        QSizeF normalSize;
        QSizeF compactSize;  ///< Used when the view has little vertical space.
    };
    /// Which cards a frame shows if they do not all fit.
    enum class CardFillMode {
        FirstInRow,    ///< The first cards in one row, followed by a count of the rest.
        NewestInRow,   ///< The newest cards that fit in one row.
        NewestInGrid,  ///< The newest cards that fit in the remaining space.
    };

    /// `subtitle` explains what the znodes mean. `scale` is the font scale factor.
    FramedSceneBuilder(const std::string& path, const QString& subtitle, QSizeF viewSize, qreal scale);

    /// Adds the frame and returns the rectangles for up to `count` cards.
    std::vector<QRectF> addFrame(const QString& title, const CardSize& card, std::size_t count, CardFillMode fill);
    /// Returns the rectangles for up to `count` clients in a row below the frame. Call addFrame() first.
    std::vector<QRectF> layoutClients(const CardSize& card, std::size_t count);
    void addCard(const RecipeCard& card) { m_out.cards.push_back(card); }
    /// Adds an arrow from `client` up to `end`, with an optional label.
    void addWatchArrow(const QRectF& client, QPointF end, const QString& label = {});
    qreal frameBottom() const { return m_out.frames.front().box.bottom(); }

    /// Returns the scene with the font scale applied.
    RecipeScene scene() const;
    /// Returns a scene that shows only a placeholder message.
    static RecipeScene placeholderScene(const std::string& path, const QString& text);

private:
    static constexpr qreal CompactHeight = 480;  ///< Shorter views use compact cards.
    static constexpr qreal FrameTop = 60;        ///< Top of the frame, below the path and subtitle.
    static constexpr qreal TitleHeight = 44;
    static constexpr qreal FrameInset = 20;     ///< Between the frame and its cards.
    static constexpr qreal BottomMargin = 24;   ///< Margin below a frame that fills the view.
    static constexpr qreal CardGap = 16;        ///< Between two cards.
    static constexpr qreal OverflowWidth = 52;  ///< Width of the "+N" marker for cards that do not fit.

    /// Returns a grid of card-sized rectangles that starts at the top left of `area`. The grid always has at least one
    /// rectangle.
    static std::vector<QRectF> gridIn(const QRectF& area, QSizeF card);
    QSizeF sizeOf(const CardSize& card) const { return m_isCompact ? card.compactSize : card.normalSize; }
    std::vector<QRectF> layoutRow(const QRectF& area, QSizeF card, std::size_t count);

    const QSizeF m_size;
    const qreal m_scale;
    const bool m_isCompact;
    const qreal m_margin;
    RecipeScene m_out;
};

}  // namespace qs::tabs
