#include "engine/server/replica/step_context.h"

#include "engine/base/overload.h"

namespace qs::replica {

void StepContext::emitEvent(trace::Event event, std::optional<Text> text) const {
    // Without a trace, the driver needs only the events from which it logs expiries.
    const bool isAboutSession = isOneOf<trace::SessionOpened, trace::ClientDisconnected, trace::SessionExpired>(event);
    if (config.traceLevel == trace::TraceLevel::Off && !isAboutSession) return;

    out.push_back(protocols::Emit{{event, nullptr, std::move(text)}});
}

QS_DEFINE_SPECIAL_MEMBERS(Effect);

}  // namespace qs::replica
