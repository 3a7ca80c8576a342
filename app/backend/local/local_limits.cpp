#include "app/backend/local/local_limits.h"

#include <algorithm>
#include <array>

#include "engine/base/phrases.h"
#include "engine/trace/command/protocol_keywords.h"

namespace qs::app {

namespace {

template <class... Kinds>
bool isOneOf(const command::Command& command) {
    return (std::holds_alternative<Kinds>(command) || ...);
}

}  // namespace

Text localRefusal(const command::Command& given) {
    using namespace command;
    if (const auto foreign = findUnsupportedKeyword(Protocol::Zab, given)) return foreign->problem;
    if (const auto* delay = std::get_if<Delay>(&given))
        return delay->spread == Spread::None ? Text() : say<Phrase::LocalDelaysExactly>();
    if (const auto* reset = std::get_if<Reset>(&given))
        return reset->after == 0 ? Text() : say<Phrase::LocalResetsAtOnce>();
    if (const auto* reset = std::get_if<ResetClient>(&given))
        return reset->after == 0 ? Text() : say<Phrase::LocalResetsClientAtOnce>();
    if (const auto* disk = std::get_if<DiskFault>(&given)) {
        using What = DiskFault::What;
        constexpr std::array Supported{What::Full, What::NoFiles, What::Failing, What::Slow, What::Ok, What::Wipe};
        return std::ranges::count(Supported, disk->what) != 0 ? Text() : say<Phrase::LocalCannotToDisk>();
    }
    const bool isSupported =
        isOneOf<Kill, Restart, Freeze, Thaw, Cut, Heal, HealAll, ClientStart, ClientRequest, ExpireSession, CutClient,
                HealClient, DelayClient, NameClient, RunRecipe, ClientAct>(given);
    return isSupported ? Text() : say<Phrase::LocalCannot>();
}

}  // namespace qs::app
