// A replay shows a part of the trace at a legible pace. Between real processes, a message takes from microseconds to
// seconds, so no single speed would do. A replay therefore has its own clock, on which every message takes long enough
// to be read. A time on that clock is called a position.
//
// The records keep the order of the trace, in which a cause precedes its effects whatever their timestamps say.
// A replay refers to records only by their sequence numbers, so it stays valid when the TraceIndex restarts.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "app/common/history_extent.h"

namespace qs::model {

struct Replay {
    enum class Kind {
        Request,  ///< One request, its replication and the watches that it fires.
        Change,   ///< An election, a synchronization, or another consequence of a fault or a repair.
        History,  ///< Everything in a part of the history.
    };

    /// From `position` on, the views show the state at `cursor`, which is the end of a step.
    struct Stop {
        VirtualTime position;
        Cursor cursor;
        std::uint64_t captionSeq = 0;  ///< The record of the latest caption that belongs to the replay, or 0.
    };

    /// The positions between which a message travels.
    struct Flight {
        VirtualTime departure;
        VirtualTime arrival = VirtualTime::never();  ///< never() if the message does not arrive during the replay.

        /// Returns the progress at `position`, from 0 at the sender to 1 at the receiver.
        double progressAt(VirtualTime position) const;
    };

    /// A request, response or notification between a client and its node.
    struct ClientFlight : Flight {
        ConnectionId connection;
        std::uint64_t seq = 0;  ///< The ClientCall, ClientReturn or WatchFired record.
    };

    /// Returns the last stop at or before `position`. Requires: there is a stop.
    const Stop& stopAt(VirtualTime position) const;
    /// Returns the first stop after `position`, or null.
    const Stop* stopAfter(VirtualTime position) const;
    /// Returns whether any message travels all the way.
    bool hasMotion() const;

    Kind kind = Kind::History;
    std::vector<Stop> stops;                  ///< Ordered by position. The first one is at position 0.
    std::map<std::uint64_t, Flight> flights;  ///< The messages to draw, by the seq of their MessageSent records.
    std::vector<ClientFlight> clientFlights;
    VirtualTime length;         ///< The position at which the replay ends.
    double speed = 1;           ///< How fast the position advances. A long replay is played faster.
    VirtualTime realDuration;   ///< How long the real thing took. For a request, never() if it has no response.
    int otherRequestCount = 0;  ///< The requests that arrived meanwhile, and whose messages are not drawn.
    bool isComplete = false;    ///< False if later records may extend the replay.

    // These are set only for a request.
    std::uint64_t callSeq = 0;      ///< Its ClientCall record.
    std::uint64_t proposalSeq = 0;  ///< The record in which the leader proposes it, or 0.
    std::string path;               ///< Its znode. Empty for a multi.
    Zxid zxid;                      ///< Its transaction or slot, or 0 if it has none.
};

}  // namespace qs::model
