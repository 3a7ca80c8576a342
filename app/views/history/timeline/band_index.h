// The story of a run for the time band: the nodes that led, the changes of znodes that were committed, and the faults.
// BandIndex reads every record once, in order, and gives each moment a place in pixels. Places are no scale of time:
// the distance of two stops grows with the time between them, but only up to BandIndex::Fold, after about two seconds.
// While the user looks at the past, the places of all moments up to the last present stay.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "app/model/state/interval_index.h"
#include "app/model/store/record_store.h"
#include "engine/base/membership.h"

namespace qs::app {

/// A moment at which the story goes on, with its place.
struct BandEvent {
    enum class Kind : std::uint8_t {
        Leader,     ///< another node leads, or none
        Committed,  ///< `count` changes of znodes were committed, the last one being `txn`; or a quorum chose a value
        NoQuorum,   ///< a leader proposed something, and reaches no quorum
        Refused,    ///< `count` requests were withdrawn before any server took them
        Unknown,    ///< `count` requests have no answer: they may or may not be done
        Expired,    ///< a leader ends `count` sessions that were silent for too long
        Fault,      ///< a fault of the kind `fault` begins
        Recovered,  ///< a fault of the kind `fault` ends
        Client,     ///< a fault of `client` begins or ends, as `clientFault` says
        Pinned,     ///< no event: the end of the times that keep their places
    };
    enum class ClientFault : std::uint8_t { ConnectionReset, Cut, Delayed, Frozen, Dead, Recovered };
    Kind kind = Kind::Leader;
    std::uint64_t first = 0;  ///< first record of the stop
    std::uint64_t seq = 0;    ///< newest record of the stop
    VirtualTime at;           ///< time of its first record
    VirtualTime until;        ///< time of its newest record
    double x = 0;             ///< place of `at`, in pixels at scale 1 from the begin of the run
    int count = 1;
    trace::TxnRef txn = {};
    FaultKind fault{};
    NodeSet nodes = {};           ///< the faulty nodes, or the ends of the faulty links
    std::vector<int> sides = {};  ///< Cut: sizes of the sides that do not hear each other, the largest first
    /// No time has passed since the stop before, but a command has come: time stands and the user goes on by hand, or
    /// the commands bring different faults.
    bool isStep = false;
    ClientFault clientFault{};
    std::string client = {};  ///< Client: its name at that time; empty: the command has named a connection
    bool isMark() const { return kind != Kind::Leader && kind != Kind::Pinned; }
};

/// The time in which one node led, or none. It lasts until the next one begins. In a Paxos ensemble the time of a
/// ballot, which may overlap others.
struct LeaderSpan {
    std::size_t startEvent = 0;  ///< index of the stop at which it began
    NodeId leader;               ///< none: nobody led. Paxos: the proposer of `ballot`
    Epoch epoch;
    // Paxos.
    Ballot ballot = {};
    trace::TextRef value = {};                 ///< value that is proposed in the ballot; 0: none yet
    int lane = 0;                              ///< line of its bar: 0 or 1
    VirtualTime until = VirtualTime::never();  ///< time at which the proposer gave it up, or knew its end
    std::uint64_t last = 0;                    ///< seq of the record at `until`
};

/// The time in which a client of this program took a lock for its own. Two of them may overlap: that of a client that
/// has lost the lock and does not know it.
struct HolderSpan {
    trace::TextRef client;
    Zxid token;
    std::uint64_t first = 0;  ///< seq of the record with which it began
    VirtualTime from;
    std::uint64_t last = 0;  ///< seq of the record with which it ended; 0: it has not ended
    VirtualTime until = VirtualTime::never();
};

class BandIndex final : private Projection {
public:
    static constexpr double TailWidth =
        150;  ///< room between the last stop and the present, in pixels, unless time stands
    static constexpr double MaxGap = 168;  ///< greatest distance of two stops, in pixels
    /// The time band interrupts its bars at a quiet time of at least this length, and writes the length there.
    static constexpr VirtualTime MinIdleTime = VirtualTime::ofMs(4000);

    BandIndex(const RecordStore& records, const IntervalIndex& intervals, const Membership& membership);

    /// Reads the records appended to the store since the last call. Returns whether the story has gone on.
    bool readNewRecords();
    /// Keeps the places of all moments up to `now` until unpin(). Requires: readNewRecords() has read all records, and
    /// `now` is the newest moment.
    void pin(VirtualTime now);
    void unpin();

    /// All stops, in order. The first one is the begin of the run.
    const std::vector<BandEvent>& events() const { return m_events; }
    const std::vector<LeaderSpan>& leaderSpans() const { return m_leaderSpans; }
    /// In the order in which they began.
    const std::vector<HolderSpan>& holderSpans() const { return m_holderSpans; }
    /// Place of a moment. `end`: the newest moment. `seq`: the last record before the moment; it tells apart the steps
    /// of a run by hand, between which no time passes.
    double positionOf(VirtualTime time, VirtualTime end, std::uint64_t seq = UINT64_MAX) const;
    VirtualTime timeAt(double x, VirtualTime end) const;
    /// Place of the present.
    double length() const { return m_events.back().x + tail(); }
    /// The time after the stop in which nothing happened, up to the next stop. Requires: there is a next stop.
    VirtualTime idleTimeAfter(std::size_t event) const { return m_events[event + 1].at - m_events[event].until; }

private:
    void apply(const trace::Record& r) override;
    void trackLeader(const trace::Record& r);
    void trackFaults(const trace::Record& r);
    void trackClientFault(const trace::Record& r);
    void trackBallot(const trace::Record& r);
    void trackLockHolder(const trace::Record& r);
    void endHolderSpan(trace::TextRef client, const trace::Record& r);
    void endBallot(NodeId proposer, const trace::Record& r);
    void trackCommit(const trace::Record& r);
    void trackSessionExpiry(const trace::Record& r);
    /// `fault`: see BandEvent::fault.
    BandEvent& add(BandEvent::Kind kind, const trace::Record& r, FaultKind fault = {});
    /// The distance at which `next` stands behind the stop with the index `last`.
    double distance(std::size_t last, const BandEvent& next) const;
    double tail() const;
    bool reachesQuorum(NodeId leader) const;
    bool canReach(NodeId a, NodeId b) const { return !m_intervals.isCut(a, b, m_read); }
    std::vector<int> sides() const;

    const RecordStore& m_records;
    const IntervalIndex& m_intervals;
    const Membership m_membership;
    std::uint64_t m_read = 0;  ///< The record that was applied last, or is being applied.
    std::vector<BandEvent> m_events;
    std::vector<LeaderSpan> m_leaderSpans;
    std::vector<HolderSpan> m_holderSpans;
    std::size_t m_pinnedIndex = 0;            ///< index of the stop of the kind Held; 0: there is none
    std::map<NodeId, std::size_t> m_ballots;  ///< for each proposer with an open ballot, its index in m_leaderSpans
    std::uint64_t m_command = 0;              ///< seq of the user's last command
    int m_consecutiveCommits = 0;             ///< number of decisions in quick succession that have a stop of their own
    bool m_changed = false;
};

}  // namespace qs::app
