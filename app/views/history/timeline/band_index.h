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
struct BandStop {
    enum class Kind : std::uint8_t {
        Leader,    ///< another node leads, or none
        Decided,   ///< `count` changes of znodes were committed, the last one being `txn`; or a quorum chose a value
        Stranded,  ///< a leader proposed something, and reaches no quorum
        Refused,   ///< `count` requests were withdrawn before any server took them
        Unknown,   ///< `count` requests have no answer: they may or may not be done
        Expired,   ///< a leader ends `count` sessions that were silent for too long
        Fault,     ///< a fault of the kind `fault` begins
        Mended,    ///< a fault of the kind `fault` ends
        Client,    ///< a fault of `client` begins or ends, as `clientFault` says
        Held,      ///< no event: the end of the times that keep their places
    };
    enum class ClientFault : std::uint8_t { Broken, Cut, Delayed, Frozen, Dead, Mended };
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
    bool isMark() const { return kind != Kind::Leader && kind != Kind::Held; }
};

/// The time in which one node led, or none. It lasts until the next one begins. In a Paxos ensemble the time of a
/// ballot, which may overlap others.
struct Reign {
    std::size_t stop = 0;  ///< index of the stop at which it began
    NodeId leader;         ///< none: nobody led. Paxos: the proposer of `ballot`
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
struct Holding {
    trace::TextRef client;
    Zxid token;
    std::uint64_t first = 0;  ///< seq of the record with which it began
    VirtualTime from;
    std::uint64_t last = 0;  ///< seq of the record with which it ended; 0: it has not ended
    VirtualTime until = VirtualTime::never();
};

class BandIndex final : private Projection {
public:
    static constexpr double Tail = 150;  ///< room between the last stop and the present, in pixels, unless time stands
    static constexpr double Fold = 168;  ///< greatest distance of two stops, in pixels
    /// The time band interrupts its bars at a quiet time of at least this length, and writes the length there.
    static constexpr VirtualTime Quiet = VirtualTime::ofMs(4000);

    BandIndex(const RecordStore& records, const IntervalIndex& intervals, const Membership& membership);

    /// Reads the records appended to the store since the last call. Returns whether the story has gone on.
    bool follow();
    /// Keeps the places of all moments up to `now` until release(). Requires: follow() has read all records, and `now`
    /// is the newest moment.
    void hold(VirtualTime now);
    void release();

    /// All stops, in order. The first one is the begin of the run.
    const std::vector<BandStop>& stops() const { return m_stops; }
    const std::vector<Reign>& reigns() const { return m_reigns; }
    /// In the order in which they began.
    const std::vector<Holding>& holdings() const { return m_holdings; }
    /// Place of a moment. `end`: the newest moment. `seq`: the last record before the moment; it tells apart the steps
    /// of a run by hand, between which no time passes.
    double positionOf(VirtualTime time, VirtualTime end, std::uint64_t seq = UINT64_MAX) const;
    VirtualTime timeAt(double x, VirtualTime end) const;
    /// Place of the present.
    double length() const { return m_stops.back().x + tail(); }
    /// The time after the stop in which nothing happened, up to the next stop. Requires: there is a next stop.
    VirtualTime quietAfter(std::size_t stop) const { return m_stops[stop + 1].at - m_stops[stop].until; }

private:
    void apply(const trace::Record& r) override;
    void takeLeader(const trace::Record& r);
    void takeFaults(const trace::Record& r);
    void takeClientFault(const trace::Record& r);
    void takeBallot(const trace::Record& r);
    void takeHolding(const trace::Record& r);
    void endHolding(trace::TextRef client, const trace::Record& r);
    void endBallot(NodeId proposer, const trace::Record& r);
    void takeDecision(const trace::Record& r);
    void takeExpiry(const trace::Record& r);
    /// `fault`: see BandStop::fault.
    BandStop& add(BandStop::Kind kind, const trace::Record& r, FaultKind fault = {});
    /// The distance at which `next` stands behind the stop with the index `last`.
    double distance(std::size_t last, const BandStop& next) const;
    double tail() const;
    bool reachesQuorum(NodeId leader) const;
    bool hear(NodeId a, NodeId b) const { return !m_intervals.isCut(a, b, m_read); }
    std::vector<int> sides() const;

    const RecordStore& m_records;
    const IntervalIndex& m_intervals;
    const Membership m_membership;
    std::uint64_t m_read = 0;  ///< The record that was applied last, or is being applied.
    std::vector<BandStop> m_stops;
    std::vector<Reign> m_reigns;
    std::vector<Holding> m_holdings;
    std::size_t m_held = 0;                   ///< index of the stop of the kind Held; 0: there is none
    std::map<NodeId, std::size_t> m_ballots;  ///< for each proposer with an open ballot, its index in m_reigns
    std::uint64_t m_command = 0;              ///< seq of the user's last command
    int m_inARow = 0;                         ///< number of decisions in quick succession that have a stop of their own
    bool m_changed = false;
};

}  // namespace qs::app
