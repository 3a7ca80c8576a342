// A game with a Paxos ensemble, in which the user is the network and delivers each message by hand.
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
        StallIt,  ///< the user tries to keep any value from being chosen
    };
    /// Reason for which a second value could not be chosen any more.
    struct Defeat {
        std::string value;  ///< the only value that could still win; empty: the try was not lost
        NodeSet holders;    ///< acceptors that had accepted it
        NodeId adopter;     ///< proposer that had to propose it in place of its own; none: there was none
        NodeId reporter;    ///< the acceptor that told `told` of it
        bool operator==(const Defeat&) const = default;
    };

    Kind kind = Kind::None;
    ProtocolVariant variant = ProtocolVariant::None;  ///< the rules by which the ensemble plays
    std::uint8_t acceptors = 3;                       ///< number of acceptors, if the rules need no other: 3 or 5
    int attempt = 1;                                  ///< number of this try: 1, 2 ...
    Defeat previousDefeat = {};                       ///< end of the try before this one
    bool showsSolution = false;                       ///< the program plays the shortest way, and the user watches
    /// The try that ended for this one, with all its moves; null: there was none, or it had no move.
    std::shared_ptr<const ReplayedTry> replaced = {};

    /// Number of acceptors under other rules. Only an even number has a half.
    int acceptorsUnder(ProtocolVariant rules) const {
        return acceptors + (rules == ProtocolVariant::HalfQuorum ? 1 : 0);
    }
};

}  // namespace qs::app

Q_DECLARE_METATYPE(qs::app::Challenge)
