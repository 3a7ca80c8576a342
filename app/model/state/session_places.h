// The node that served each session last, and the writes whose answers the session lost with its last connection.
#pragma once

#include <map>

#include "app/model/state/picture.h"
#include "app/model/state/unanswered_writes.h"

namespace qs::app {

class SessionPlaces {
public:
    struct Place {
        NodeId node;
        bool own = false;           ///< a client of this program has the session, not one from outside
        int unanswered = 0;         ///< own sessions: number of writes whose answers were lost with the last connection
        bool expired = false;       ///< a leader has found the session silent for too long, or was told to end it
        std::uint64_t endedBy = 0;  ///< expired: seq of the record that caused it; 0: not known
    };

    /// Takes in the next record. `before`, `unanswered`: the picture and the unanswered writes before it.
    void fold(const trace::Record& r, const Picture& before, const UnansweredWrites& unanswered,
              const trace::Tables& tables);

    /// The place of an open session; null: no node has served it so far.
    const Place* of(SessionId session) const;

private:
    void lose(const ClientView& client, const UnansweredWrites& unanswered);

    std::map<SessionId, Place> m_places;
};

}  // namespace qs::app
