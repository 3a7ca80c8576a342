// The picture of a recipe as a list of shapes with their places and texts, which scene_painter.h draws: cards for
// clients and znodes, arrows between them, and frames around those that belong together. Each recipe has a function
// that makes its picture.
#pragma once

#include <QLineF>
#include <QRectF>
#include <optional>
#include <vector>

#include "app/model/recipes/config_state.h"
#include "app/model/recipes/lock_state.h"
#include "app/model/recipes/names_state.h"
#include "app/model/recipes/registry_state.h"
#include "app/ui/style/icons.h"

namespace qs::app {

struct RecipeCard {
    enum class Style {
        Waiting,
        Holder,  ///< in large type
        Good,
        Stale,  ///< behind the time, or not certain
        Bad,
    };
    Style style = Style::Waiting;
    QRectF box;
    std::optional<Icon> icon;  ///< before `who`
    QString title;
    QString badge;                         ///< beside `who`
    QString znode;                         ///< may be empty
    QString data;                          ///< text in the znode, below its name; may be empty
    QString state;                         ///< in a card that `isTextOnly` a sentence, which may take several lines
    bool isTextOnly = false;               ///< there is no znode, and no life
    QString heldFor;                       ///< time for which the client has held the lock; may be empty
    std::optional<qreal> timeoutFraction;  ///< part of the session's timeout that is left, 0 to 1; none: not known
    QString sessionText;                   ///< text beside that part; empty: the card shows no session
    bool isExpiring = false;               ///< nothing renews the session
    QString tip;
    /// Sets `life`, `sessionText` and `isExpiring`.
    void setSessionState(const SessionLifetime& session, std::int32_t timeoutMs);
    bool operator==(const RecipeCard&) const = default;
};

struct RecipeArrow {
    enum class Style { Watch, Herd, Written, Rejected, StaleWrite };
    Style style = Style::Watch;
    QLineF line;         ///< the head is at its end; for Herd, the way to the line above the cards
    QString boxedLabel;  ///< text on a plate beside the arrow; may be empty
    QString label;       ///< text below the arrow or, if that points up, beside it; may be empty
    bool operator==(const RecipeArrow&) const = default;
};

/// The file that the lock protects or, for the lock of another program, a word on the token.
struct SharedResource {
    QRectF box;
    QString title;
    QString token;           ///< with its label; for the word on the token, the same token as programs print it
    QString note;            ///< for the word on the token alone
    QRectF fencingBox = {};  ///< place of the switch for the fence
    bool hasFencing = false;
    bool isResource = true;
    bool operator==(const SharedResource&) const = default;
};

/// A frame around cards that belong together, with its title at the top.
struct RecipeFrame {
    QRectF box;
    QString title;
    bool operator==(const RecipeFrame&) const = default;
};

/// The end of a row in which not all have a card.
struct RecipeOverflow {
    QRectF box;
    std::size_t count = 0;  ///< number of those without a card
    bool operator==(const RecipeOverflow&) const = default;
};

struct RecipeScene {
    static constexpr qreal MinHeight = 320;  ///< height that every picture fits into, in pixels, to be scaled

    QString path;
    QString subtitle;                ///< what the znodes mean, in a few words, or what is wrong with them
    bool isWarning = false;          ///< `rule` says what is wrong
    bool showsResumeButton = false;  ///< the picture waits for time to go on, and has a button for it
    bool showsStartButton = false;   ///< nobody runs the recipe, and the picture has a button that begins it
    QString placeholder;             ///< text in place of the picture while there is nothing to show; else empty
    std::vector<RecipeFrame> frames;
    std::vector<RecipeCard> cards;
    std::vector<RecipeOverflow> overflows;
    std::vector<RecipeArrow> arrows;
    std::optional<SharedResource> resource;
    bool operator==(const RecipeScene&) const = default;
};

// `size`: room for the picture; `scale`: factor by which type is larger than its sizes (fontScale()).
/// `recipe`: Lock or Election.
RecipeScene lockSceneOf(const LockState& lock, command::Recipe recipe, const TraceIndex& index, QSizeF size,
                        qreal scale);
RecipeScene registrySceneOf(const RegistryState& registry, QSizeF size, qreal scale);
RecipeScene configSceneOf(const ConfigState& config, QSizeF size, qreal scale);
RecipeScene namesSceneOf(const NamesState& names, QSizeF size, qreal scale);

}  // namespace qs::app
