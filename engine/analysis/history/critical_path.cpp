#include "engine/analysis/history/critical_path.h"

#include <algorithm>

#include "engine/base/containers.h"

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

/// The records of a request's write. All are unset if they are not available.
struct WriteRecords {
    std::optional<Record> proposal;
    std::optional<Record> commit;
    /// The record with which each server submitted the write to its disk.
    std::map<NodeId, Record> submissions;
    std::map<NodeId, Record> fsyncs;
};

void addWriteRecord(const Record& record, Zxid zxid, const RecordLookup& records, WriteRecords& write) {
    if (proposes(record, zxid) && !write.commit) {
        // A new leader proposes an entry again, and its proposal is the one that commits.
        write = {};
        write.proposal = record;
        write.submissions[record.node] = record;
    } else if (commits(record, zxid) && !write.commit) {
        write.commit = record;
    } else if (const auto* logged = trace::as<trace::TxnLogged>(record); logged && logged->zxid == zxid) {
        // A server can log a transaction again after a synchronization. A submission must precede its fsync.
        if (!write.fsyncs.contains(record.node)) write.submissions[record.node] = record;
    } else if (makesDurable(record, zxid) && write.proposal && !write.fsyncs.contains(record.node)) {
        // A follower in a request log has no record for the submission but the message that has caused it.
        const std::optional<Record> cause =
            trace::as<trace::SlotAccepted>(record) ? records(record.cause) : std::nullopt;
        if (cause && cause->seq > write.proposal->seq) write.submissions.emplace(record.node, *cause);
        if (write.submissions.contains(record.node)) write.fsyncs[record.node] = record;
    }
}

/// Searches from the call up to the record `lastSeq`.
WriteRecords findWrite(const TracedRequest& request, std::uint64_t lastSeq, const RecordLookup& records) {
    WriteRecords out;
    for (std::uint64_t seq = request.callSeq; request.zxid != Zxid{} && seq <= lastSeq; ++seq) {
        const std::optional<Record> record = records(seq);
        const bool isPastResponse = seq > request.endSeq;
        if (isPastResponse && (!record || record->at > request.endTime() + MaxFsyncSearchTime)) break;
        if (record) addWriteRecord(*record, request.zxid, records, out);
    }
    return out;
}

/// Whether a server wrote the record in the step in which it learned that an fsync had ended. Such a record names the
/// cause of that disk write as its own, and not the end of the fsync.
bool followsFsync(const Record& record, const RecordLookup& records) {
    for (std::uint64_t seq = record.seq; seq > record.cause; --seq) {
        const std::optional<Record> earlier = records(seq);
        if (!earlier || earlier->at != record.at) return false;
        if (earlier->node == record.node && reportsFsync(*earlier)) return true;
    }
    return false;
}

/// Describes the time between a record and its cause.
PathStep stepBetween(const Record& cause, const Record& effect, const RecordLookup& records) {
    PathStep out{.start = cause.at, .end = effect.at, .node = effect.node, .endSeq = effect.seq};
    if (const auto* received = trace::as<trace::MessageReceived>(effect)) {
        out.kind = StepKind::Message;
        out.node = received->from;
        out.receiver = effect.node;
        out.message = received->kind;
    } else if (const auto* fired = trace::as<trace::TimerFired>(effect)) {
        out.kind = StepKind::Timer;
        out.timer = fired->timer;
    } else if (effect.at > cause.at && followsFsync(effect, records)) {
        out.kind = StepKind::Fsync;
    }
    return out;
}

/// Appends the steps from `to` back to `from`, latest first.
void walkBack(const Record& from, const Record& to, const WriteRecords& write, const RecordLookup& records,
              std::vector<PathStep>& out) {
    Record current = to;
    while (current.at > from.at) {
        std::optional<Record> cause = current.cause == 0 ? std::nullopt : records(current.cause);
        if (cause && !cause->node) cause.reset();
        PathStep step = stepBetween(cause.value_or(from), current, records);

        // One fsync covers many writes, and its records name the last of them. Follow this request's write instead.
        auto* fsync = findValue(write.fsyncs, current.node);
        if (step.kind == StepKind::Fsync && fsync && fsync->at == current.at) {
            cause = write.submissions.at(current.node);
            step.start = cause->at;
        }

        // Whatever precedes `from` was caused by another request. This request has waited for it only since then.
        // A timer is not followed, because its cause is merely the previous tick.
        const bool isLast =
            !cause || cause->seq >= current.seq || step.start <= from.at || step.kind == StepKind::Timer;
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

std::vector<PathStep> pathOf(const TracedRequest& request, const WriteRecords& write, const RecordLookup& records) {
    const std::optional<Record> response = request.end == RequestEnd::Answered ? records(request.endSeq) : std::nullopt;
    if (!response || request.latency == VirtualTime{})
        return {
            {.start = request.receivedAt, .end = request.endTime(), .node = request.server, .endSeq = request.endSeq}};

    // Servers work in batches, so a chain of causes can lead away to another request. The path therefore starts again
    // at each of the records that it must pass through.
    std::vector<Record> milestones{
        {.seq = request.callSeq, .at = request.receivedAt, .node = request.server, .event = {}}};
    for (const std::optional<Record>& record : {write.proposal, write.commit})
        if (record && record->seq < response->seq) milestones.push_back(*record);
    milestones.push_back(*response);

    std::vector<PathStep> steps;
    for (std::size_t i = milestones.size() - 1; i > 0; --i)
        walkBack(milestones[i - 1], milestones[i], write, records, steps);

    std::ranges::reverse(steps);
    return joinWaits(steps);
}

std::vector<ReplicaFsync> fsyncsOf(const WriteRecords& write, const std::vector<PathStep>& path) {
    const NodeSet quorum(write.commit ? trace::as<trace::Committed>(*write.commit)->acks : 0);
    std::vector<ReplicaFsync> out;
    for (const auto& [node, durable] : write.fsyncs) {
        const PathStep fsync{.kind = StepKind::Fsync,
                             .start = write.submissions.at(node).at,
                             .end = durable.at,
                             .node = node,
                             .endSeq = durable.seq};
        const auto isSame = [&fsync](const PathStep& step) {
            return step.kind == StepKind::Fsync && step.node == fsync.node && step.end == fsync.end;
        };
        const bool isCritical = std::ranges::any_of(path, isSame);
        out.push_back({fsync, isCritical, isCritical || quorum.contains(node)});
    }

    std::ranges::stable_sort(out, {}, [](const ReplicaFsync& each) { return each.step.end; });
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
        const bool isInRecording = m_recording.summary(m_recording.firstSegment()).firstSeq <= seq &&
                                   seq <= m_recording.summary(m_recording.lastSegment()).lastSeq;
        if (!isInRecording || m_error) return false;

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

trace::EventTypeSet fsyncEvents() {
    return trace::EventTypeSet::of<trace::Persisted, trace::SlotAccepted, trace::VoteSaved, trace::BallotPromised>();
}

bool reportsFsync(const Record& record) {
    static const trace::EventTypeSet events = fsyncEvents();
    return events.contains(record.event.index());
}

std::vector<PathStep> criticalPathOf(const TracedRequest& request, const RecordLookup& records) {
    return pathOf(request, findWrite(request, request.endSeq, records), records);
}

const PathStep& longestStep(const std::vector<PathStep>& steps) {
    return *std::ranges::max_element(steps, {}, &PathStep::duration);
}

RequestTimeline timelineOf(const TracedRequest& request, const RecordLookup& records) {
    const WriteRecords write = findWrite(request, request.endSeq + MaxFsyncSearchRecords, records);
    std::vector<PathStep> steps = pathOf(request, write, records);
    std::vector<ReplicaFsync> fsyncs = fsyncsOf(write, steps);
    return {request, std::move(steps), std::move(fsyncs)};
}

Result<RequestTimeline> timelineOf(const TracedRequest& request, trace::Recording& recording) {
    SegmentCache cache(recording);
    RequestTimeline out = timelineOf(request, [&cache](std::uint64_t seq) { return cache.find(seq); });
    if (cache.error()) return *cache.error();
    return out;
}

}  // namespace qs::analysis
