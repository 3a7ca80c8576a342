// The consensus modules that order a request log. The replica, the server, its files and the simulator support every
// module that is registered here.
#pragma once

#include "engine/protocols/multipaxos/consensus.h"
#include "engine/protocols/raft/consensus.h"

/// Calls a macro with each module. The templates of the driver use this for their explicit instantiations.
#define QS_FOR_EACH_CONSENSUS_MODULE(MACRO) MACRO(qs::multipaxos::Consensus) MACRO(qs::raft::Consensus)

namespace qs::registry {

/// Instantiates a template with all modules as its arguments.
template <template <class...> class Template>
using WithConsensusModules = Template<multipaxos::Consensus, raft::Consensus>;

/// Selects a module at run time, for use with std::visit().
using AnyConsensusModule = WithConsensusModules<std::variant>;

/// Requires: ProtocolTraits::hasRequestLog.
AnyConsensusModule consensusModuleOf(Protocol protocol);
/// Returns the protocol whose connections start with the magic at the start of `bytes`, or nullopt if there is none.
std::optional<Protocol> protocolOfConnection(std::string_view bytes);
/// Returns the formats whose log or snapshot file has a name that `name` starts with, or null if there are none.
const request_log::Formats* formatsOfFile(std::string_view name);

}  // namespace qs::registry
