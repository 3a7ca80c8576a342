#include "engine/server/replica/step_context.h"

namespace qs::replica {

void StepContext::emitEvent(trace::Event event, std::optional<Text> text) const {
    if (config.traceLevel == trace::TraceLevel::Off) return;
    out.push_back(protocols::Emit{{event, nullptr, std::move(text)}});
}

QS_DEFINE_SPECIAL_MEMBERS(Effect);

}  // namespace qs::replica
