// Faults between a client and the nodes, and how commands change it. The Lab and the ensembles of server processes
// share these rules.
#pragma once

#include "engine/trace/command/select.h"

namespace qs::command {

struct ClientFault {
    NodeSet cutFrom;    ///< nodes from which the client is cut off: bytes wait, in order, until it is healed
    VirtualTime delay;  ///< added to the latency of each direction
    bool any() const { return !cutFrom.empty() || delay.us != 0; }
    bool operator==(const ClientFault&) const = default;
};

/// How an ensemble uses the name of a client at one moment.
struct NameUse {
    bool isOwn = false;   ///< a client of this program has the name
    bool isHeld = false;  ///< a program outside has a session or a connection by this name
    ClientFault fault;    ///< the fault in force, which outlasts sessions
};

/// The fault after the command, if it was `now` before. `isKnown`: there is a client with this name. Errors: there is
/// none, the command would change nothing, or those of select().
Result<ClientFault> faultAfter(const CutClient& command, const ClientFault& now, bool isKnown,
                               const Standing& standing);
Result<ClientFault> faultAfter(const HealClient& command, const ClientFault& now, bool isKnown,
                               const Standing& standing);
Result<ClientFault> faultAfter(const DelayClient& command, const ClientFault& now, bool isKnown,
                               const Standing& standing);

/// The answer to the command that was carried out.
Text answerTo(const CutClient& command);
Text answerTo(const HealClient& command);
Text answerTo(const DelayClient& command);
/// The answer to `heal all`. `directions`: number of cut directions between nodes that it has healed. `endsMore`: it
/// has ended other faults, too.
Text answerToHealAll(std::size_t directions, bool endsMore);
/// The refusal of `expire client` for a name without a session. `isKnown`: there is a client with this name.
Error noSessionOf(const std::string& client, bool isKnown);

}  // namespace qs::command
