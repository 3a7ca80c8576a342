// Indexes a run's leadership changes, committed znode changes and faults for the timeline at the bottom of the window.
// The index reads each record once, in order, and maps times to positions.
// The scale is not linear, so that an election of 200 ms remains visible in a run of an hour. The distance between two
// events grows with the logarithm of the time between them. Writes take no space, and are positioned by their time.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "app/model/state/interval_index.h"
#include "app/model/store/record_store.h"
#include "engine/analysis/commit_tracker.h"
#include "engine/trace/record/membership_tracker.h"

namespace qs::views {

/// An event on the time band, and its position.
struct TimeBandEvent {
    enum class Kind : std::uint8_t {
        LeaderChanged,   ///< The leader changed, or there is no longer a leader.
        Committed,       ///< Znode changes were committed, and `txn` is the last of them. In Paxos, a value was chosen.
        NoQuorum,        ///< A leader made a proposal but cannot reach a quorum.
        Refused,         ///< Requests were abandoned before any server accepted them.
        OutcomeUnknown,  ///< Requests got no response, so their outcome is unknown.
        SessionExpired,  ///< Session expiries were committed, and `session` is the last of them.
        Fault,           ///< A fault of type `fault` started.
        Recovered,       ///< A fault of type `fault` ended.
        Client,          ///< A fault affecting `client` started or ended. `clientFault` identifies the fault.
        Joined,          ///< `nodes` became members.
        Left,            ///< `nodes` are no longer members.
    };
    enum class ClientFault : std::uint8_t { ConnectionReset, ResponseDropped, Cut, Delayed, Frozen, Dead, Recovered };
    Kind kind = Kind::LeaderChanged;
    std::uint64_t firstSeq = 0;  ///< Sequence number of the first record.
    std::uint64_t lastSeq = 0;   ///< Sequence number of the last record.
    VirtualTime startTime;       ///< Time of the first record.
    VirtualTime endTime;         ///< Time of the last record.
    double x = 0;                ///< The event's position on the timeline, from 0 to totalWidth().
    int occurrenceCount = 1;
    trace::TxnRef txn = {};
    FaultKind fault{};
    NodeSet nodes = {};               ///< The faulty nodes, or the endpoints of the faulty links.
    std::vector<int> sideSizes = {};  ///< For Cut faults, the sizes of the partition's sides, largest first.
    trace::ExitKind exitKind{};       ///< For Dead faults, how the nodes went down.
    ClientFault clientFault{};
    /// For Kind::Client, the client's name at the time of the event. Empty if the fault command specified a connection
    /// instead of a client.
    std::string client = {};
    SessionId session = {};
    bool isMark() const { return kind != Kind::LeaderChanged; }
};

/// A period during which the leaders, or the absence of a leader, do not change. The period lasts until the next span
/// starts. In Paxos, a span is the lifetime of a ballot and may overlap other spans.
struct LeaderSpan {
    std::size_t startEventIndex = 0;  ///< Index of the event that started the span.
    NodeId leader;                    ///< Unset if there was no leader. In Paxos, the proposer of `ballot`.
    Epoch epoch;
    // The remaining fields apply only to Paxos.
    Ballot ballot = {};
    trace::TextRef value = {};                   ///< The proposed value, or 0 if there is none yet.
    int lane = 0;                                ///< The row of the bar: 0 or 1.
    VirtualTime endTime = VirtualTime::never();  ///< When the proposer abandoned the ballot or learned the outcome.
    std::uint64_t endSeq = 0;                    ///< Sequence number of the record that ended the ballot.

    NodeSet otherLeaders = {};  ///< In Raft, the nodes other than `leader` that believe that they lead.
};

class TimeBandIndex final : private analysis::Projection {
public:
    TimeBandIndex(const model::RecordStore& records, const model::IntervalIndex& intervals,
                  const Membership& membership);

    /// Reads the records appended since the last call. Returns true if the index changed.
    bool readNewRecords();
    /// Returns all events in order. The first one is the start of the records in memory.
    const std::vector<TimeBandEvent>& events() const { return m_events; }
    /// Returns the committed writes in order. Closely spaced ones are merged. They are not among the events().
    const std::vector<TimeBandEvent>& writes() const { return m_writes; }
    const std::vector<LeaderSpan>& leaderSpans() const { return m_leaderSpans; }
    /// Returns the position of `time`. `end` is the latest time. `seq` is the last record before `time`, and
    /// distinguishes manual steps that share a timestamp.
    double positionOf(VirtualTime time, VirtualTime end, std::uint64_t seq = UINT64_MAX) const;
    VirtualTime timeAt(double x, VirtualTime end) const;
    /// Returns the total width of the timeline, which is also the position of the current time.
    double totalWidth() const { return m_events.back().x + TailWidth; }

private:
    static constexpr double TailWidth = 240;  ///< The distance from the last event to the current time.

    void apply(const trace::Record& r) override;
    LeaderSpan leaderAt(std::uint64_t seq) const;
    void trackLeader(const trace::Record& r);
    void trackMembership(const trace::Record& r);
    void trackFaults(const trace::Record& r);
    void trackClientFault(const trace::Record& r);
    void trackBallot(const trace::Record& r);
    void endBallot(NodeId proposer, const trace::Record& r);
    void trackCommit(const trace::Record& r, trace::TxnRef txn);
    void trackSessionExpiry(const trace::Record& r, SessionId session);
    /// Adds an event for record `r`, or merges the record into the last event. `fault` applies only to Fault and
    /// Recovered events.
    TimeBandEvent& add(TimeBandEvent::Kind kind, const trace::Record& r, FaultKind fault = {});
    bool reachesQuorum(NodeId leader) const;
    bool canReach(NodeId a, NodeId b) const { return !m_intervals->isCut(a, b, m_read); }
    std::vector<int> sides() const;

    const model::RecordStore* m_records;
    const model::IntervalIndex* m_intervals;
    trace::MembershipTracker m_membership;
    analysis::CommitTracker m_commits;
    std::uint64_t m_read = 0;  ///< Sequence number of the record that is being applied or was applied last.
    std::vector<TimeBandEvent> m_events;
    std::vector<TimeBandEvent> m_writes;
    std::vector<LeaderSpan> m_leaderSpans;
    /// Maps each proposer with an open ballot to its index in m_leaderSpans.
    std::map<NodeId, std::size_t> m_ballots;
    std::uint64_t m_command = 0;  ///< Sequence number of the user's last command.
    trace::TxnRef m_lastCommitted;
    bool m_changed = false;
};

}  // namespace qs::views
