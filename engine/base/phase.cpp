#include "engine/base/phase.h"

#include "engine/base/enum_names.h"

namespace qs {

const PhaseType& typeOf(Phase phase) {
    using enum Protocol;
    static constexpr PhaseType Rows[] = {
#define PHASE(Kind, Name, Owner, Purpose, StartsRole) \
    {.name = (Name), .protocol = (Owner), .purpose = PhasePurpose::Purpose, .startsRole = (StartsRole)},
#include "engine/base/phases.def"
#undef PHASE
    };
    return enumRow(phase, Rows);
}

const ProtocolTraits& traitsOf(Phase phase) {
    static constexpr ProtocolTraits NoCapabilities{.keyword = "?", .name = "?"};
    const std::optional<Protocol> protocol = typeOf(phase).protocol;
    return protocol ? traitsOf(*protocol) : NoCapabilities;
}

bool isNewlyElected(Phase phase) {
    return typeOf(phase).purpose == PhasePurpose::Recovery && traitsOf(phase).leadsOnceElected;
}

std::string_view toString(Phase v) {
    return typeOf(v).name;
}

}  // namespace qs
