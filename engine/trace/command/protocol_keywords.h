// Keywords that apply only to some protocols: commands, node roles, message types, timers and scenario events. The
// tables of messages and timers in engine/base name their protocols, and protocol_keywords.cpp lists the rest. The
// command and scenario parsers reject keywords that the ensemble's protocol does not support. Otherwise, a scenario
// step could wait forever for an event that cannot occur.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/protocol.h"
#include "engine/base/text.h"
#include "engine/trace/command/command.h"

namespace qs::command {

enum class KeywordKind : std::uint8_t {
    CommandVerb,       ///< the first word of a command
    NodeRoleSelector,  ///< a role that selects nodes
    Message,           ///< a message type
    Timer,             ///< a timer name
    MessageFilter,     ///< a message filter: zxid or path
    Event,             ///< The EVENT in the scenario step `on NODES EVENT`.
    Expectation,       ///< The WHAT in the scenario step `expect WHAT`.
    Role,              ///< The ROLE in the scenario step `expect role NODE ROLE`.
};

/// Whether `protocol` supports the keyword. Keywords that are not in the table apply to all protocols.
bool supportsKeyword(Protocol protocol, KeywordKind kind, std::string_view keyword);

/// A keyword that the ensemble's protocol does not support.
struct UnsupportedKeyword {
    std::string keyword;
    Text error;  ///< The error message, such as "PROMISE applies only to Paxos, but this ensemble runs ZAB".
};
/// Returns the keyword and an error message if `protocol` does not support it, or nullopt otherwise.
std::optional<UnsupportedKeyword> findUnsupportedKeyword(Protocol protocol, KeywordKind kind,
                                                         const std::string& keyword);
/// Returns the first unsupported keyword in the command or selection, or nullopt if there is none.
std::optional<UnsupportedKeyword> findUnsupportedKeyword(Protocol protocol, const Command& command);
std::optional<UnsupportedKeyword> findUnsupportedKeyword(Protocol protocol, const NodeSelection& nodes);

}  // namespace qs::command
