#include "app/model/history/trace_index.h"

#include <algorithm>

namespace qs::app {

namespace {

/// The number of records between keyframes. A seek replays fewer records than this, which takes a few milliseconds.
constexpr std::uint64_t KeyframeInterval = 4096;
constexpr std::uint64_t RecordsPerCopiedMessage = 4;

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
      m_activity(settings.membership, tables(), m_intervals, m_clients, m_live),
      m_captions(settings.membership, m_records, m_clients, m_live) {}

void TraceIndex::applyBatch(const trace::Batch& batch) {
    m_records.append(batch);
    for (const trace::Record& r : batch.records) {
        for (Projection* projection : m_projections)
            projection->apply(r);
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
    m_violations.insert(m_violations.end(), batch.violations.begin(), batch.violations.end());
    if (!batch.checkerStatuses.empty()) m_checks = batch.checkerStatuses;
}

void TraceIndex::seek(std::uint64_t seq, VirtualTime time) {
    const ClusterState& keyframe = *std::prev(std::ranges::upper_bound(m_keyframes, seq, {}, &ClusterState::seq));
    // Reuse the cached past state only when seeking forward. It cannot be rewound, because advance() removes proposals
    // that earlier states contain.
    const bool canContinue = m_past && m_past->seq() <= seq && m_past->now() <= time && m_past->seq() >= keyframe.seq();
    if (!canContinue) m_past = keyframe;
    for (std::uint64_t next = m_past->seq() + 1; next <= seq; ++next)
        m_past->apply(m_records.at(next));
    m_past->advance(time);
    emit cursorChanged();
}

void TraceIndex::seekToTime(VirtualTime time) {
    if (time >= m_live.now()) return goLive();
    seek(m_records.lastSeqAt(time), time);
}

void TraceIndex::seekToRecord(std::uint64_t seq) {
    seek(seq, m_records.at(seq).at);
}

void TraceIndex::goLive() {
    if (!m_past) return;
    m_past.reset();
    emit cursorChanged();
}

}  // namespace qs::app

#include "moc_trace_index.cpp"
