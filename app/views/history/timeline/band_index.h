// Indexes a run for the time band: leadership changes, committed znode changes, and faults. BandIndex reads each record
// once, in order, and maps times to pixel positions. The scale is not linear: the distance between two events grows
// with the time between them, up to BandIndex::MaxEventSpacing at about two seconds. While the user views history, the
// positions of all earlier times stay fixed.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "app/model/state/interval_index.h"
#include "app/model/store/record_store.h"
#include "engine/base/membership.h"

namespace qs::app {

/// An event on the time band, and its position.
struct BandEvent {
    enum class Kind : std::uint8_t {
        LeaderChanged,   ///< The leader changed, or there is no longer a leader.
        Committed,       ///< `count` znode changes were committed, the last being `txn`. In Paxos, a value was chosen.
        NoQuorum,        ///< A leader made a proposal but cannot reach a quorum.
        Refused,         ///< `count` requests were abandoned before any server accepted them.
        OutcomeUnknown,  ///< `count` requests got no response, so their outcome is unknown.
        SessionExpired,  ///< The leader expired `count` sessions.
        Fault,           ///< A fault of type `fault` started.
        Recovered,       ///< A fault of type `fault` ended.
        Client,          ///< A fault of `client` started or ended. See `clientFault`.
        Pinned,          ///< Not a real event. Marks the end of the range whose positions are fixed.
    };
    enum class ClientFault : std::uint8_t { ConnectionReset, Cut, Delayed, Frozen, Dead, Recovered };
    Kind kind = Kind::LeaderChanged;
    std::uint64_t firstSeq = 0;  ///< Sequence number of the first record.
    std::uint64_t lastSeq = 0;   ///< Sequence number of the last record.
    VirtualTime at;              ///< Time of the first record.
    VirtualTime until;           ///< Time of the last record.
    double x = 0;                ///< Position of `at`, in unscaled pixels from the start of the run.
    int count = 1;
    trace::TxnRef txn = {};
    FaultKind fault{};
    NodeSet nodes = {};               ///< The faulty nodes, or the endpoints of the faulty links.
    std::vector<int> sideSizes = {};  ///< For Cut faults, the sizes of the partition's sides, largest first.
    /// True if the user issued a command since the previous event but no virtual time passed. This happens during
    /// manual stepping, or when the user injects several faults while paused.
    bool isManualStep = false;
    ClientFault clientFault{};
    /// For Client events, the client's name at that time. Empty if the command named a connection.
    std::string client = {};
    bool isMark() const { return kind != Kind::LeaderChanged && kind != Kind::Pinned; }
};

/// A period with one leader or none, which lasts until the next span starts. In Paxos, it is the lifetime of a ballot
/// and may overlap other spans.
struct LeaderSpan {
    std::size_t startEventIndex = 0;  ///< Index of the event that started the span.
    NodeId leader;                    ///< Unset if there was no leader. In Paxos, the proposer of `ballot`.
    Epoch epoch;
    // The remaining fields apply only to Paxos.
    Ballot ballot = {};
    trace::TextRef value = {};                 ///< The proposed value, or 0 if there is none yet.
    int lane = 0;                              ///< The row of the bar: 0 or 1.
    VirtualTime until = VirtualTime::never();  ///< When the proposer abandoned the ballot or learned the outcome.
    std::uint64_t endSeq = 0;                  ///< Sequence number of the record at `until`.
};

/// A period in which a built-in client believed that it held a lock. Spans overlap if a client has lost the lock
/// without knowing it.
struct LockHolderSpan {
    trace::TextRef client;
    Zxid token;
    std::uint64_t startSeq = 0;  ///< Sequence number of the record that started the span.
    VirtualTime from;
    std::uint64_t endSeq = 0;  ///< Sequence number of the record that ended the span, or 0 if it is still open.
    VirtualTime until = VirtualTime::never();
};

class BandIndex final : private Projection {
public:
    /// Pixels between the last event and the live position, except when stepping manually.
    static constexpr double TailWidth = 150;
    static constexpr double MaxEventSpacing = 168;  ///< Maximum distance between two events, in pixels.
    /// An idle period at least this long is drawn as a break in the bars, labeled with its duration.
    static constexpr VirtualTime MinIdleTime = VirtualTime::ofMs(4000);

    BandIndex(const RecordStore& records, const IntervalIndex& intervals, const Membership& membership);

    /// Reads the records appended since the last call. Returns true if the index changed.
    bool readNewRecords();
    /// Fixes the positions of all times up to `now` until unpin() is called. `now` must be the latest time, and
    /// readNewRecords() must have read all records.
    void pin(VirtualTime now);
    void unpin();

    /// Returns all events in order. The first one is the start of the run.
    const std::vector<BandEvent>& events() const { return m_events; }
    const std::vector<LeaderSpan>& leaderSpans() const { return m_leaderSpans; }
    /// Sorted by start time.
    const std::vector<LockHolderSpan>& holderSpans() const { return m_holderSpans; }
    /// Returns the position of `time`. `end` is the latest time. `seq` is the last record before `time`, and
    /// distinguishes manual steps that share a timestamp.
    double positionOf(VirtualTime time, VirtualTime end, std::uint64_t seq = UINT64_MAX) const;
    VirtualTime timeAt(double x, VirtualTime end) const;
    /// Returns the live position.
    double length() const { return m_events.back().x + tail(); }
    /// Returns the idle time between the given event and the next one, which must exist.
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
    /// For `fault`, see BandEvent::fault.
    BandEvent& add(BandEvent::Kind kind, const trace::Record& r, FaultKind fault = {});
    /// Returns the distance from the event at index `last` to `next`.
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
    std::vector<LockHolderSpan> m_holderSpans;
    std::size_t m_pinnedIndex = 0;  ///< Index of the Pinned event, or 0 if there is none.
    /// Maps each proposer with an open ballot to its index in m_leaderSpans.
    std::map<NodeId, std::size_t> m_ballots;
    std::uint64_t m_command = 0;   ///< Sequence number of the user's last command.
    int m_consecutiveCommits = 0;  ///< Number of separate commit events in the current burst.
    bool m_changed = false;
};

}  // namespace qs::app
