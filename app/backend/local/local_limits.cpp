#include "app/backend/local/local_limits.h"

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/protocol_words.h"

namespace qs::app {

namespace {

Text refusalOf(const command::DiskFault& fault) {
    using What = command::DiskFault::What;
    switch (fault.what) {
        case What::Full:
        case What::NoFiles:
        case What::Failing:
        case What::Slow:
        case What::Ok:
        case What::Wipe:
            return {};
        default:
            return say<Phrase::LocalCannotToDisk>();
    }
}

}  // namespace

Text localRefusal(const command::Command& command) {
    if (const auto foreign = command::foreignWord(Protocol::Zab, command)) return foreign->problem;
    const Text can;
    return std::visit(
        overload{
            [&](const command::Kill&) { return can; },
            [&](const command::Restart&) { return can; },
            [&](const command::Freeze&) { return can; },
            [&](const command::Thaw&) { return can; },
            [&](const command::Cut&) { return can; },
            [&](const command::Heal&) { return can; },
            [&](const command::HealAll&) { return can; },
            [&](const command::Delay& c) {
                const bool exact = c.spread == command::Spread::None;
                return exact ? can : say<Phrase::LocalDelaysExactly>();
            },
            [&](const command::Reset& c) { return c.after == 0 ? can : say<Phrase::LocalResetsAtOnce>(); },
            [](const command::DiskFault& c) { return refusalOf(c); },
            [&](const command::ClientStart&) { return can; },
            [&](const command::ClientRequest&) { return can; },
            [&](const command::ResetClient& c) { return c.after == 0 ? can : say<Phrase::LocalResetsClientAtOnce>(); },
            [&](const command::ExpireSession&) { return can; },
            [&](const command::CutClient&) { return can; },
            [&](const command::HealClient&) { return can; },
            [&](const command::DelayClient&) { return can; },
            [&](const command::NameClient&) { return can; },
            [&](const command::RunRecipe&) { return can; },
            [&](const command::ClientAct&) { return can; },
            [](const auto&) { return say<Phrase::LocalCannot>(); },
        },
        command);
}

}  // namespace qs::app
