#include "app/gui/tabs/explore/recipes/recipe_scene.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/formatting.h"

namespace qs::tabs {

namespace {

struct RecipeCardText {
    Q_DECLARE_TR_FUNCTIONS(RecipeCardText)
};

}  // namespace

/// The timeout bar is omitted for a connected external client, because the trace does not show whether that client is
/// still sending heartbeats.
void RecipeCard::setSessionState(const model::SessionLifetime& session, std::int32_t timeoutMs) {
    isExpiring = session.state != model::SessionLifetime::State::Renewed;
    const bool isKnown = isExpiring || !session.isExternal;

    if (isExpiring) {
        sessionText = model::lifetimeText(session);
    } else if (isKnown) {
        sessionText = RecipeCardText::tr("session");
    } else {
        sessionText = RecipeCardText::tr("session timeout %1").arg(durationText(VirtualTime::ofMs(timeoutMs)));
    }

    if (isKnown)
        remainingTimeoutFraction =
            std::clamp(static_cast<qreal>(session.remaining.ms()) / std::max(1, timeoutMs), 0.0, 1.0);
}

}  // namespace qs::tabs
