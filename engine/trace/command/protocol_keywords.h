// The words that only some protocols know: commands, roles of nodes, kinds of messages and timers, and what a scenario
// can wait for. The table in protocol_keywords.cpp is their only place. Every reader of commands and scenarios refuses
// a word of another protocol, because it could only wait in vain.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/protocol.h"
#include "engine/base/text.h"
#include "engine/trace/command/command.h"

namespace qs::command {

enum class KeywordKind : std::uint8_t {
    Verb,         ///< first word of a command
    Nodes,        ///< a role that selects nodes
    Message,      ///< kind of message
    Timer,        ///< kind of timer
    Content,      ///< what a message can be selected by: zxid or path
    Event,        ///< scenario: `on NODES EVENT`
    Expectation,  ///< scenario: `expect WHAT`
    Role,         ///< scenario: `expect role NODE ROLE`
};

/// Whether an ensemble of the protocol knows the word. A word that is not in the table belongs to all protocols.
bool supportsKeyword(Protocol protocol, KeywordKind kind, std::string_view keyword);

/// A word that an ensemble does not know.
struct UnsupportedKeyword {
    std::string keyword;
    Text error;  ///< "PROMISE belongs to Paxos, and this ensemble runs ZAB"
};
/// The word itself, if the protocol does not know it.
std::optional<UnsupportedKeyword> findUnsupportedKeyword(Protocol protocol, KeywordKind kind,
                                                         const std::string& keyword);
/// The first word of the command, or of the selection, that the protocol does not know; nullopt: it knows them all.
std::optional<UnsupportedKeyword> findUnsupportedKeyword(Protocol protocol, const Command& command);
std::optional<UnsupportedKeyword> findUnsupportedKeyword(Protocol protocol, const Selection& nodes);

}  // namespace qs::command
