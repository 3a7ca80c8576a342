#include "app/model/history/trace_index.h"

#include <algorithm>
#include <utility>

namespace qs::app {

namespace {

/// The number of records between keyframes. A seek replays fewer records than this, which takes a few milliseconds.
constexpr std::uint64_t KeyframeInterval = 4096;
constexpr std::uint64_t RecordsPerCopiedMessage = 4;
constexpr std::size_t MaxViolations = 10'000;

}  // namespace

TraceIndex::TraceIndex(const trace::EnsembleSettings& settings, QObject* parent)
    : QObject(parent),
      m_settings(settings),
      m_records(settings.paxosRules),
      m_histories(settings.firstSequenceNumber),
      m_live(settings, tables(), m_histories),
      m_keyframes{m_live},
      m_intervals(m_records, settings.membership),
      m_clients(tables()),
      m_activity(settings.membership, m_records, m_intervals, m_clients, m_live),
      m_captions(m_records, m_clients, m_live) {}

void TraceIndex::applyBatch(const trace::Batch& batch) {
    m_records.append(batch);
    applyRecordsOf(batch);
}

void TraceIndex::applyUpdate(const HistoryUpdate& update) {
    m_extent = update.extent;
    if (update.isNewRun) {
        m_past.reset();
        std::erase_if(m_violations, [&](const trace::Violation& each) { return each.recordSeq > update.sharedSeq; });
        m_appliedAfter = UINT64_MAX;  // No projection may keep its state.
    }
    if (update.checkpoint) {
        restart(*update.checkpoint, update.batch);
    } else {
        applyBatch(update.batch);
    }
    if (m_past && (update.checkpoint || (m_isSeekPending && !update.batch.records.empty()))) {
        seek();
        m_hasJumped = true;
    }
    if (!update.checkpoint) return;
    m_hasJumped = true;
    emit restarted();
}

void TraceIndex::notifyMembership() {
    if (m_notifiedMembership == membership()) return;
    m_notifiedMembership = membership();
    emit membershipChanged();
}

void TraceIndex::notifyUpdated() {
    notifyMembership();
    emit updated();
    if (std::exchange(m_hasJumped, false)) emit cursorChanged();
}

void TraceIndex::restart(const trace::Checkpoint& checkpoint, const trace::Batch& batch) {
    const Membership& members = m_settings.membership;
    m_records = RecordStore(m_settings.paxosRules, checkpoint);
    m_records.append(batch);
    m_histories = DataTreeCache(m_settings.firstSequenceNumber);
    m_live = ClusterState(m_settings, tables(), m_histories);
    m_intervals = IntervalIndex(m_records, members);
    m_clients = analysis::ClientIndex(tables());
    m_captions = CaptionLog(m_records, m_clients, m_live);
    const bool isContinuous = checkpoint.lastSeq >= m_appliedAfter && checkpoint.lastSeq <= m_appliedUpTo;
    if (!isContinuous) {
        m_activity = ActivityHistory(members, m_records, m_intervals, m_clients, m_live);
        m_appliedUpTo = 0;
    }
    emit aboutToRestart(isContinuous);
    for (const trace::Record& record : checkpoint.retained)
        apply(record);
    for (analysis::Projection* projection : m_projections)
        if (checkpoint.lastSeq != 0 && (projection != &m_activity || !isContinuous)) projection->restore(checkpoint);
    if (!isContinuous) m_appliedAfter = m_appliedUpTo = checkpoint.lastSeq;
    m_keyframes = {m_live};
    if (m_past) m_past = m_live;
    applyRecordsOf(batch);
}

void TraceIndex::apply(const trace::Record& record) {
    for (analysis::Projection* projection : m_projections)
        if (projection != &m_activity || !isReplayed(record)) projection->apply(record);
    m_appliedUpTo = std::max(m_appliedUpTo, record.seq);
}

void TraceIndex::applyRecordsOf(const trace::Batch& batch) {
    for (const trace::Record& r : batch.records) {
        apply(r);
        // A keyframe copies every message in flight. Spacing out large keyframes keeps memory linear in the number of
        // records.
        const std::uint64_t spacing =
            std::max<std::uint64_t>(KeyframeInterval, RecordsPerCopiedMessage * m_live.inFlightMessages().size());
        if (r.seq - m_keyframes.back().seq() >= spacing) m_keyframes.push_back(m_live);
    }
    for (const trace::Narration& narration : batch.narrations)
        m_captions.addNarration(narration);
    m_live.advance(batch.endTime);
    m_activity.advance(m_live.now());
    for (const trace::Violation& violation : batch.violations)
        if (m_violations.size() < MaxViolations) m_violations.push_back(violation);
    if (!batch.checkerStatuses.empty()) m_checks = batch.checkerStatuses;
}

void TraceIndex::seek() {
    const trace::Checkpoint& start = m_records.checkpoint();
    const bool hasRecord = m_cursor.recordSeq != 0;
    const std::uint64_t wanted = hasRecord ? m_cursor.recordSeq : m_records.lastSeqAt(m_cursor.time);
    const std::uint64_t seq = std::clamp(wanted, start.lastSeq, m_records.lastSeq());
    const VirtualTime time = std::clamp(hasRecord ? m_records.at(seq).at : m_cursor.time, start.time, m_live.now());
    m_isSeekPending = hasRecord ? seq != wanted : time != m_cursor.time || time == m_live.now();
    const ClusterState& keyframe = *std::prev(std::ranges::upper_bound(m_keyframes, seq, {}, &ClusterState::seq));
    // Reuse the cached past state only when seeking forward. It cannot be rewound, because advance() removes proposals
    // that earlier states contain.
    const bool canContinue = m_past && m_past->seq() <= seq && m_past->now() <= time && m_past->seq() >= keyframe.seq();
    if (!canContinue) m_past = keyframe;
    for (std::uint64_t next = m_past->seq() + 1; next <= seq; ++next)
        m_past->apply(m_records.at(next));
    m_past->advance(time);
}

void TraceIndex::seekTo(const Cursor& cursor) {
    if (cursor.recordSeq == 0 && cursor.time >= std::max(m_live.now(), m_extent.endTime)) return goLive();
    m_cursor = cursor;
    seek();
    notifyMembership();
    emit cursorChanged();
}

void TraceIndex::goLive() {
    if (!m_past) return;
    m_past.reset();
    notifyMembership();
    emit cursorChanged();
}

TraceIndex::~TraceIndex() = default;

bool hasTentativeChanges(const TraceIndex& index, const NodeState& replica) {
    const bool isReadable = replica.isServing || replica.isReadOnly;
    if (isReadable || !replica.lastCommittedTxn || traitsOf(index.settings().protocol).hasRequestLog) return false;
    return replica.lastAppliedZxid > index.tables().zxid(replica.lastCommittedTxn);
}

tree::Tree effectiveTreeOf(const TraceIndex& index, const NodeState& replica) {
    return hasTentativeChanges(index, replica) ? index.treeAfter(replica.lastCommittedTxn) : replica.tree;
}

}  // namespace qs::app

#include "moc_trace_index.cpp"
