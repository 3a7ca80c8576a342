#include "app/model/index/state_seeker.h"

#include <algorithm>

namespace qs::model {

namespace {

/// The number of records between keyframes. A seek replays fewer records than this, which takes a few milliseconds.
constexpr std::uint64_t KeyframeInterval = 4096;
constexpr std::uint64_t RecordsPerCopiedMessage = 4;

}  // namespace

void StateSeeker::onRecordApplied() {
    // A keyframe copies every message in flight. Spacing out large keyframes keeps memory linear in the number of
    // records.
    const std::uint64_t spacing =
        std::max<std::uint64_t>(KeyframeInterval, RecordsPerCopiedMessage * m_live.inFlightMessages().size());
    if (m_live.seq() - m_keyframes.back().seq() >= spacing) m_keyframes.push_back(m_live);
}

void StateSeeker::onRestarted() {
    m_keyframes = {m_live};
    if (m_past) m_past = m_live;
}

void StateSeeker::seekTo(const Cursor& cursor) {
    m_cursor = cursor;
    seekAgain();
}

void StateSeeker::seekAgain() {
    const trace::Checkpoint& start = m_records.checkpoint();
    const bool hasRecord = m_cursor.recordSeq != 0;
    const std::uint64_t wantedSeq = hasRecord ? m_cursor.recordSeq : m_records.lastSeqAt(m_cursor.time);
    const std::uint64_t seq = std::clamp(wantedSeq, start.lastSeq, m_records.lastSeq());
    const VirtualTime wantedTime = hasRecord ? m_records.at(seq).at : m_cursor.time;
    const VirtualTime time = std::clamp(wantedTime, start.time, m_live.now());

    if (hasRecord) {
        m_isSeekPending = seq != wantedSeq;
    } else {
        // The next batch may bring more records with the time of the live state.
        m_isSeekPending = time != wantedTime || time == m_live.now();
    }
    replayTo(seq, time);
}

void StateSeeker::replayTo(std::uint64_t seq, VirtualTime time) {
    // The past state is reused only when seeking forward. It cannot be rewound, because advance() removes proposals
    // that earlier states contain.
    const ClusterState& keyframe = *std::prev(std::ranges::upper_bound(m_keyframes, seq, {}, &ClusterState::seq));
    const bool isForward = m_past && m_past->seq() <= seq && m_past->now() <= time;
    if (!isForward || m_past->seq() < keyframe.seq()) m_past = keyframe;

    for (std::uint64_t next = m_past->seq() + 1; next <= seq; ++next)
        m_past->apply(m_records.at(next));
    m_past->advance(time);
}

}  // namespace qs::model
