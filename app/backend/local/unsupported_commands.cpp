#include "app/backend/local/unsupported_commands.h"

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/protocol_keywords.h"

namespace qs::backend {

FaultSupport localFaultSupport(const trace::Coverage& coverage) {
    return coverage.disk == trace::Evidence::Recorded ? FaultSupport::OwnServers : FaultSupport::ApacheServers;
}

Text localUnsupportedReason(const command::Command& given, const trace::Coverage& coverage) {
    using namespace command;
    if (const auto foreign = findUnsupportedKeyword(Protocol::Zab, given)) return foreign->error;

    const FaultSupport required = localFaultSupport(coverage);
    const bool isApache = required == FaultSupport::ApacheServers;
    const Phrase noDiskFault = isApache ? Phrase::ApacheUnsupportedDiskFault : Phrase::LocalUnsupportedDiskFault;

    if (const auto* set = std::get_if<SetFault>(&given)) {
        const FaultType& type = set->fault.type();
        if (type.support < required)
            return Text(type.group() == FaultKind::Disk ? noDiskFault : Phrase::LocalUnsupported, {});
        const bool isRandom = set->fault.distribution() != LatencyDistribution::None;
        return isRandom ? makeText<Phrase::LocalFixedDelaysOnly>() : Text();
    }

    if (const auto* reset = std::get_if<Reset>(&given))
        return reset->afterMessages == 0 ? Text() : makeText<Phrase::LocalResetIsImmediate>();
    if (const auto* reset = std::get_if<ResetClient>(&given))
        return reset->afterBytes == 0 ? Text() : makeText<Phrase::LocalClientResetIsImmediate>();
    if (const auto* disk = std::get_if<DiskFault>(&given))
        return disk->kind == DiskFault::Kind::Wipe ? Text() : Text(noDiskFault, {});

    const bool isSupported =
        isOneOf<Kill, Stop, Restart, AddServer, RemoveServer, DropResponse, Inject, HealAll, StartClient, ClientRequest,
                ExpireSession, NameClient, RunRecipe, ClientAction, SetSites>(given);
    return isSupported ? Text() : makeText<Phrase::LocalUnsupported>();
}

}  // namespace qs::backend
