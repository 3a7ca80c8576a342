#include "app/backend/local/unsupported_commands.h"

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

Text localUnsupportedReason(const command::Command& given, const trace::Coverage& coverage) {
    using namespace command;
    if (const auto foreign = findUnsupportedKeyword(Protocol::Zab, given)) return foreign->error;
    if (const auto* delay = std::get_if<Delay>(&given))
        return delay->distribution == LatencyDistribution::None ? Text() : makeText<Phrase::LocalFixedDelaysOnly>();
    if (const auto* reset = std::get_if<Reset>(&given))
        return reset->afterMessages == 0 ? Text() : makeText<Phrase::LocalResetIsImmediate>();
    if (const auto* reset = std::get_if<ResetClient>(&given))
        return reset->afterBytes == 0 ? Text() : makeText<Phrase::LocalClientResetIsImmediate>();
    if (const auto* disk = std::get_if<DiskFault>(&given)) {
        using What = DiskFault::Kind;
        if (coverage.disk != trace::Evidence::Recorded && disk->kind != What::Wipe)
            return makeText<Phrase::ApacheUnsupportedDiskFault>();
        constexpr std::array Supported{What::Full, What::NoFileDescriptors, What::Failing, What::Slow, What::Ok,
                                       What::Wipe};
        return std::ranges::count(Supported, disk->kind) != 0 ? Text() : makeText<Phrase::LocalUnsupportedDiskFault>();
    }
    const bool isSupported = isOneOf<Kill, Stop, Restart, AddServer, RemoveServer, DropResponse, Freeze, Thaw, Cut,
                                     Heal, HealAll, StartClient, ClientRequest, ExpireSession, CutClient, HealClient,
                                     DelayClient, NameClient, RunRecipe, ClientAction>(given);
    return isSupported ? Text() : makeText<Phrase::LocalUnsupported>();
}

}  // namespace qs::app
