// Describes a recipe's scene as positioned shapes and text for scene_painter.h to draw: cards for clients and znodes,
// arrows between them, and frames that group them. Each recipe has a function that builds its scene.
#pragma once

#include <QLineF>
#include <QRectF>
#include <optional>
#include <vector>

#include "app/gui/ui/style/icons.h"
#include "app/model/recipes/config_state.h"
#include "app/model/recipes/lock_state.h"
#include "app/model/recipes/naming_state.h"
#include "app/model/recipes/registry_state.h"

namespace qs::tabs {

struct RecipeCard {
    enum class Style {
        Waiting,
        Holder,  ///< The lock holder or elected leader, drawn in a large font.
        Good,
        Stale,  ///< The card's information is out of date or uncertain.
        Error,
    };
    Style style = Style::Waiting;
    QRectF box;
    std::optional<ui::Icon> icon;  ///< Drawn before `title`.
    QString title;
    QString badge;      ///< Secondary text next to `title`.
    QString znodeName;  ///< The znode's name. May be empty.
    QString znodeData;  ///< The znode's data, shown below its name. May be empty.
    QString stateText;  ///< The client's or znode's state. If `isTextOnly` is set, this is a sentence that may wrap.
    bool isTextOnly = false;   ///< True if the card shows only text, without a znode or session.
    QString holdDurationText;  ///< How long the client has held the lock. May be empty.
    /// Remaining fraction of the session timeout, from 0 to 1, or nullopt if unknown.
    std::optional<qreal> remainingTimeoutFraction;
    QString sessionText;      ///< Label for the timeout bar. Empty if the card shows no session.
    bool isExpiring = false;  ///< True if the client has stopped renewing its session.
    QString toolTip;
    /// Sets `remainingTimeoutFraction`, `sessionText` and `isExpiring`.
    void setSessionState(const model::SessionLifetime& session, std::int32_t timeoutMs);
    bool operator==(const RecipeCard&) const = default;
};

struct RecipeArrow {
    enum class Style { Watch, Herd, AcceptedWrite, RejectedWrite, StaleWrite };
    Style style = Style::Watch;
    /// The arrow's geometry, with the arrowhead at the end point. A line with the Herd style has no arrowhead and joins
    /// the horizontal watch line above the cards.
    QLineF line;
    QString boxedLabel = {};  ///< Text in a box next to the arrow. May be empty.
    QString label = {};       ///< Text below a horizontal arrow or beside a vertical one. May be empty.
    /// The bottom left corner of `boxedLabel`, if the arrow is too short to carry it.
    std::optional<QPointF> boxedLabelCorner = {};
    bool operator==(const RecipeArrow&) const = default;
};

/// The box that represents the resource protected by the lock. For an external program's lock, the box shows a note
/// about the fencing token instead.
struct SharedResource {
    QRectF box;
    QString title;
    /// The fencing token with its label. For an external lock, the token is formatted as client programs print it.
    QString tokenText;
    QString note;                     ///< Explains how to use the token. Shown only if `representsResource` is false.
    QRectF fencingCheckBoxRect = {};  ///< Geometry of the fencing check box.
    bool hasFencing = false;
    bool representsResource = true;
    bool operator==(const SharedResource&) const = default;
};

/// A titled frame around a group of cards.
struct RecipeFrame {
    QRectF box;
    QString title;
    bool operator==(const RecipeFrame&) const = default;
};

/// The "+N" marker at the end of a row whose cards do not all fit.
struct RecipeOverflowMarker {
    QRectF box;
    std::size_t count = 0;  ///< Number of items without a card.
    bool operator==(const RecipeOverflowMarker&) const = default;
};

struct RecipeScene {
    static constexpr qreal MinWidth = 552;   ///< Fits three clients of a lock, in unscaled pixels.
    static constexpr qreal MinHeight = 320;  ///< Every scene fits in this height, in unscaled pixels.

    QString path;
    QString subtitle;                ///< Briefly explains what the znodes mean, or what is wrong with them.
    bool isSubtitleWarning = false;  ///< True if `subtitle` describes a problem.
    bool showsResumeButton = false;  ///< True if the scene cannot progress because the simulation is paused.
    bool showsStartButton = false;   ///< True if the example can be started.
    QString placeholderText;         ///< Shown instead of the scene if not empty.
    std::vector<RecipeFrame> frames;
    std::vector<RecipeCard> cards;
    std::vector<RecipeOverflowMarker> overflowMarkers;
    std::vector<RecipeArrow> arrows;
    std::optional<SharedResource> resource;
    bool operator==(const RecipeScene&) const = default;
};

// In the following functions, `size` is the available space and `scale` is the font scale factor (fontScale()).
/// Builds the scene for a lock or leader election. `recipe` must be Lock or Election.
RecipeScene buildLockScene(const model::LockState& lock, command::Recipe recipe, const model::TraceIndex& index,
                           QSizeF size, qreal scale);
RecipeScene registrySceneOf(const model::RegistryState& registry, QSizeF size, qreal scale);
RecipeScene configSceneOf(const model::ConfigState& config, QSizeF size, qreal scale);
RecipeScene namingSceneOf(const model::NamingState& names, QSizeF size, qreal scale);

}  // namespace qs::tabs
