// A Paxos game in which the user plays the network and delivers each message manually.
#pragma once

#include <QMetaType>
#include <memory>
#include <string>

#include "engine/base/ids.h"
#include "engine/base/protocol.h"

namespace qs::app {

struct ReplayedTry;

struct Challenge {
    enum class Kind : std::uint8_t {
        None,
        BreakIt,  ///< the user tries to get two values chosen
        StallIt,  ///< the user tries to prevent any value from being chosen
    };
    /// Why it became impossible for a second value to be chosen.
    struct Defeat {
        std::string value;  ///< the only value that could still be chosen; empty if the attempt was not lost
        NodeSet holders;    ///< acceptors that had accepted it
        NodeId adopter;     ///< the proposer that had to adopt this value, if any
        NodeId reporter;    ///< the acceptor that reported the value to `adopter`
        bool operator==(const Defeat&) const = default;
    };

    Kind kind = Kind::None;
    ProtocolVariant variant = ProtocolVariant::None;  ///< the protocol rules in effect
    std::uint8_t acceptors = 3;                       ///< 3 or 5, unless the variant needs a different number
    int attempt = 1;                                  ///< starts at 1
    Defeat previousDefeat = {};                       ///< how the previous attempt ended
    bool showsSolution = false;  ///< Quorumscope plays the shortest solution while the user watches
    /// The previous attempt with all its moves, or null if there was none or it had no moves.
    std::shared_ptr<const ReplayedTry> replaced = {};

    /// Returns the number of acceptors for a variant. The Half variant needs an even number.
    int acceptorsUnder(ProtocolVariant rules) const {
        return acceptors + (rules == ProtocolVariant::HalfQuorum ? 1 : 0);
    }
};

}  // namespace qs::app

Q_DECLARE_METATYPE(qs::app::Challenge)
