#include "app/workspaces/recipes/recipe_scene.h"

#include <QCoreApplication>
#include <algorithm>

namespace qs::app {

namespace {

struct CardLife {
    Q_DECLARE_TR_FUNCTIONS(CardLife)
};

}  // namespace

/// A program outside that is connected gets no bar: it may have stopped, and the trace would not tell.
void RecipeCard::showLife(const SessionLife& session, std::int32_t timeoutMs) {
    runsOut = session.state != SessionLife::State::Renewed;
    const bool isKnown = runsOut || !session.isExternal;
    sessionText = runsOut   ? lifetimeText(session)
                  : isKnown ? CardLife::tr("session")
                            : CardLife::tr("session timeout %1 s").arg(timeoutMs / 1000.0);
    if (isKnown) life = std::clamp(static_cast<qreal>(session.left.ms()) / std::max(1, timeoutMs), 0.0, 1.0);
}

}  // namespace qs::app
