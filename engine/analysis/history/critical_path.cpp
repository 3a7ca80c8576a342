#include "engine/analysis/history/critical_path.h"

#include <algorithm>

namespace qs::analysis {

namespace {

using trace::Record;

/// How long after the response the search for the remaining fsyncs continues.
constexpr VirtualTime MaxFsyncSearchTime = VirtualTime::ofMs(10'000);
constexpr std::uint64_t MaxFsyncSearchRecords = 100'000;

bool proposes(const Record& record, Zxid zxid) {
    if (const auto* proposed = trace::as<trace::Proposed>(record)) return proposed->zxid == zxid;

    const auto* slot = trace::as<trace::SlotProposed>(record);
    return slot && slot->slot == zxid.value;
}

bool commits(const Record& record, Zxid zxid) {
    const auto* committed = trace::as<trace::Committed>(record);
    return committed && committed->zxid == zxid;
}

bool makesDurable(const Record& record, Zxid zxid) {
    if (const auto* persisted = trace::as<trace::Persisted>(record))
        return persisted->what == trace::PersistedKind::Txn && persisted->zxid >= zxid;

    const auto* accepted = trace::as<trace::SlotAccepted>(record);
    return accepted && accepted->slot == zxid.value;
}

/// Returns the records that every path of the request passes through: its call, the proposal and the commit of a write,
/// and its response. Servers work in batches, so a chain of causes can lead away to another request. The path therefore
/// starts again at each of these records.
std::vector<Record> milestonesOf(const TracedRequest& request, const Record& response, const RecordLookup& records) {
    std::optional<Record> proposal;
    std::optional<Record> commit;
    for (std::uint64_t seq = request.endSeq - 1; request.zxid != Zxid{} && seq > request.callSeq && !proposal; --seq) {
        const std::optional<Record> record = records(seq);
        if (!record) break;
        if (commits(*record, request.zxid)) commit = record;
        if (proposes(*record, request.zxid)) proposal = record;
    }

    std::vector<Record> out{{.seq = request.callSeq, .at = request.receivedAt, .node = request.server, .event = {}}};
    if (proposal) out.push_back(*proposal);
    if (commit) out.push_back(*commit);
    out.push_back(response);
    return out;
}

/// Describes the time between a record and its cause.
PathStep stepBetween(const Record& cause, const Record& effect) {
    PathStep out{.start = cause.at, .end = effect.at, .node = effect.node, .endSeq = effect.seq};
    if (const auto* received = trace::as<trace::MessageReceived>(effect)) {
        out.kind = StepKind::Message;
        out.node = received->from;
        out.receiver = effect.node;
        out.message = received->kind;
    } else if (const auto* fired = trace::as<trace::TimerFired>(effect)) {
        out.kind = StepKind::Timer;
        out.timer = fired->timer;
    } else if (reportsFsync(effect)) {
        out.kind = StepKind::Fsync;
    }
    return out;
}

/// Appends the steps from `to` back to `from`, latest first.
void walkBack(const Record& from, const Record& to, const RecordLookup& records, std::vector<PathStep>& out) {
    Record current = to;
    while (current.at > from.at) {
        std::optional<Record> cause = current.cause == 0 ? std::nullopt : records(current.cause);
        const bool isFollowed = cause && cause->node;
        PathStep step = stepBetween(isFollowed ? *cause : from, current);

        // Whatever precedes `from` was caused by another request. This request has waited for it only since then.
        // A timer is not followed, because its cause is merely the previous tick.
        const bool isLast = !isFollowed || step.start <= from.at || step.kind == StepKind::Timer;
        if (isLast) step.start = from.at;
        if (step.end > step.start) out.push_back(step);

        if (isLast) return;
        current = *cause;
    }
}

/// Joins consecutive waits in the same server.
std::vector<PathStep> joinWaits(const std::vector<PathStep>& steps) {
    std::vector<PathStep> out;
    for (const PathStep& step : steps) {
        const bool continuesWait = !out.empty() && step.kind == StepKind::Wait && out.back().kind == StepKind::Wait &&
                                   out.back().node == step.node;
        if (continuesWait) {
            out.back().end = step.end;
            out.back().endSeq = step.endSeq;
        } else {
            out.push_back(step);
        }
    }
    return out;
}

std::vector<ReplicaFsync> fsyncsOf(const TracedRequest& request, const std::vector<PathStep>& path,
                                   const RecordLookup& records) {
    std::vector<ReplicaFsync> out;
    std::map<NodeId, VirtualTime> loggedAt;
    NodeSet synced;
    NodeSet quorum;
    for (std::uint64_t seq = request.callSeq; seq < request.endSeq + MaxFsyncSearchRecords; ++seq) {
        const std::optional<Record> record = records(seq);
        if (!record || record->at > request.endTime() + MaxFsyncSearchTime) break;

        const auto* logged = trace::as<trace::TxnLogged>(*record);
        if (logged && logged->zxid == request.zxid) loggedAt.emplace(record->node, record->at);
        if (commits(*record, request.zxid) && quorum.empty())
            quorum = NodeSet(trace::as<trace::Committed>(*record)->acks);
        if (!makesDurable(*record, request.zxid) || synced.contains(record->node)) continue;

        // A server that receives the transaction in a snapshot has no fsync for it.
        const bool isBatched = trace::as<trace::Persisted>(*record) != nullptr;
        const std::optional<Record> cause = isBatched ? std::nullopt : records(record->cause);
        if (!cause && !loggedAt.contains(record->node)) continue;

        synced.insert(record->node);
        const VirtualTime start = std::max(request.receivedAt, cause ? cause->at : loggedAt.at(record->node));
        out.push_back(
            {{.kind = StepKind::Fsync, .start = start, .end = record->at, .node = record->node, .endSeq = seq}});
    }

    for (ReplicaFsync& fsync : out) {
        const auto isSame = [&fsync](const PathStep& step) {
            return step.kind == StepKind::Fsync && step.node == fsync.step.node && step.end == fsync.step.end;
        };
        fsync.isCritical = std::ranges::any_of(path, isSame);
        fsync.isInQuorum = fsync.isCritical || quorum.contains(fsync.step.node);
    }
    return out;
}

/// Looks up records in a recording, and keeps the two segments that it has used last.
class SegmentCache {
public:
    explicit SegmentCache(trace::Recording& recording) : m_recording(recording) {}

    std::optional<Record> find(std::uint64_t seq) {
        if (!contains(m_segments.front(), seq)) std::swap(m_segments.front(), m_segments.back());
        if (!contains(m_segments.front(), seq) && !load(seq)) return std::nullopt;

        const trace::Segment& segment = *m_segments.front();
        return segment.records[seq - segment.summary.firstSeq];
    }
    const std::optional<Error>& error() const { return m_error; }

private:
    static bool contains(const trace::SegmentPtr& segment, std::uint64_t seq) {
        return segment && segment->summary.firstSeq <= seq && seq <= segment->summary.lastSeq;
    }

    bool load(std::uint64_t seq) {
        const auto segment = m_recording.segment(m_recording.segmentOf(seq));
        if (!segment) {
            m_error = segment.error();
            return false;
        }
        m_segments.front() = *segment;
        return contains(*segment, seq);
    }

    trace::Recording& m_recording;
    std::array<trace::SegmentPtr, 2> m_segments;
    std::optional<Error> m_error;
};

}  // namespace

bool reportsFsync(const Record& record) {
    return isOneOf<trace::Persisted, trace::SlotAccepted, trace::VoteSaved, trace::BallotPromised>(record.event);
}

std::vector<PathStep> criticalPathOf(const TracedRequest& request, const RecordLookup& records) {
    const std::optional<Record> response = request.end == RequestEnd::Answered ? records(request.endSeq) : std::nullopt;
    if (!response || request.latency == VirtualTime{})
        return {
            {.start = request.receivedAt, .end = request.endTime(), .node = request.server, .endSeq = request.endSeq}};

    const std::vector<Record> milestones = milestonesOf(request, *response, records);
    std::vector<PathStep> steps;
    for (std::size_t i = milestones.size() - 1; i > 0; --i)
        walkBack(milestones[i - 1], milestones[i], records, steps);

    std::ranges::reverse(steps);
    return joinWaits(steps);
}

const PathStep& longestStep(const std::vector<PathStep>& steps) {
    return *std::ranges::max_element(steps, {}, &PathStep::duration);
}

RequestTimeline timelineOf(const TracedRequest& request, const RecordLookup& records) {
    RequestTimeline out{request, criticalPathOf(request, records), {}};
    if (request.zxid != Zxid{}) out.fsyncs = fsyncsOf(request, out.steps, records);
    return out;
}

Result<RequestTimeline> timelineOf(const TracedRequest& request, trace::Recording& recording) {
    SegmentCache cache(recording);
    RequestTimeline out = timelineOf(request, [&cache](std::uint64_t seq) { return cache.find(seq); });
    if (cache.error()) return *cache.error();
    return out;
}

}  // namespace qs::analysis
