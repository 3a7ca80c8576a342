// The configuration of the ensemble that a trace comes from. The checks need it to judge the records.
#pragma once

#include <cstdint>

#include "engine/base/membership.h"
#include "engine/base/paxos_rules.h"
#include "engine/base/protocol.h"
#include "engine/base/store_rules.h"
#include "engine/base/time_limits.h"

namespace qs::trace {

struct EnsembleSettings {
    Membership membership;
    TimeLimits limits = {};
    std::uint32_t startCounter = 0;  ///< the first transaction of each epoch has the counter startCounter + 1
    std::int32_t firstSequence = 0;  ///< number of the first sequential znode under "/"
    Protocol protocol = Protocol::Zab;
    ProtocolVariant variant = ProtocolVariant::None;
    /// Protocol::Paxos: the roles of the nodes. The acceptors are the voters of `membership`, and all others its
    /// observers. `limits.tick` is the time after which a node repeats a message without an answer, and
    /// `limits.connectTimeout` the longest time that an answer takes.
    PaxosRules paxos = {};
    StoreRules store = {};  ///< Protocol::Eventual
};

}  // namespace qs::trace
