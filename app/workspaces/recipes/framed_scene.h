// The layout that the pictures of a registry, of a configuration and of names share: a frame with cards and, below it,
// a row of clients with an arrow from each to what it has read. All measures are in pixels at type scale 1.
#pragma once

#include <cstddef>
#include <vector>

#include "app/workspaces/recipes/recipe_scene.h"

namespace qs::app {

class FramedScene {
public:
    struct CardSize {
        QSizeF normal;
        QSizeF compact;  ///< size in a picture that is low
    };
    /// The cards that a frame shows if there is no room for all.
    enum class FillMode {
        Row,        ///< the first ones, in one row that ends with the number of the others
        NewestRow,  ///< as many as fit into one row; the others are history
        Newest,     ///< as many as fit into the rest of the picture; the others are history
    };

    /// `room`: size of the picture; `scale`: factor by which type is larger than its sizes. `rule`: what the znodes
    /// mean.
    FramedScene(const std::string& path, const QString& subtitle, QSizeF viewSize, qreal scale);

    /// Adds the frame, and returns the places of its cards, at most `count`.
    std::vector<QRectF> addFrame(const QString& title, const CardSize& card, std::size_t count, FillMode fill);
    /// Returns places for a row of clients below the frame, at most `count`. Requires: addFrame() was called.
    std::vector<QRectF> layoutClients(const CardSize& card, std::size_t count);
    void addCard(const RecipeCard& card) { m_out.cards.push_back(card); }
    /// Adds an arrow from the client at `client` up to `end`, with the word beside it.
    void addWatch(const QRectF& client, QPointF end, const QString& label = {});
    /// Lower edge of the frame.
    qreal frameBottom() const { return m_out.frames.front().box.bottom(); }

    /// The scene in its real size.
    RecipeScene scene() const;
    /// A scene that has nothing but these words, in place of a picture.
    static RecipeScene empty(const std::string& path, const QString& text);

private:
    static constexpr qreal CompactHeight = 480;  ///< a picture below this height has smaller cards
    static constexpr qreal Top = 60;             ///< upper edge of the frame, below the path and the rule
    static constexpr qreal TitleHeight = 44;     ///< upper part of the frame, with its title
    static constexpr qreal Inset = 20;           ///< between the frame and its cards
    static constexpr qreal Bottom = 24;          ///< below a frame that fills the picture
    static constexpr qreal Gap = 16;             ///< between two cards
    static constexpr qreal OverflowWidth = 52;   ///< width of the number of those without a card

    /// Places for cards of one size in rows, from the upper left corner of `area`. At least one.
    static std::vector<QRectF> gridIn(const QRectF& area, QSizeF card);
    QSizeF sizeOf(const CardSize& card) const { return m_isCompact ? card.compact : card.normal; }
    std::vector<QRectF> row(const QRectF& area, QSizeF card, std::size_t count);

    const QSizeF m_size;
    const qreal m_scale;
    const bool m_isCompact;
    const qreal m_margin;
    RecipeScene m_out;
};

}  // namespace qs::app
