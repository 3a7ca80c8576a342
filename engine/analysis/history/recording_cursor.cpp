#include "engine/analysis/history/recording_cursor.h"

#include <algorithm>

namespace qs::analysis {

bool RecordingCursor::isOvertaken(const trace::Recording& recording) const {
    if (!m_lastSeq) return false;

    const bool isDropped = recording.summary(recording.firstSegment()).firstSeq > *m_lastSeq + 1;
    const bool isRewound = recording.summary(recording.lastSegment()).lastSeq < *m_lastSeq;
    return isDropped || isRewound;
}

Result<bool> RecordingCursor::readSegment(trace::Recording& recording, RecordConsumer& consumer) {
    if (isOvertaken(recording)) return Error{{}, "the history no longer has the records that come next"};

    const std::size_t number = m_lastSeq ? recording.segmentOf(*m_lastSeq + 1) : recording.segmentAt(m_time);
    const trace::SegmentSummary summary = recording.summary(number);
    if (m_lastSeq == summary.lastSeq && m_time >= summary.endTime) return false;

    const auto loaded = recording.segment(number);
    QS_TRY(loaded);
    const trace::Segment& segment = **loaded;
    if (!m_lastSeq) {
        consumer.restore(segment.checkpoint, segment.tables);
        m_lastSeq = summary.firstSeq - 1;
    }

    const std::size_t readCount = *m_lastSeq + 1 - summary.firstSeq;
    for (const trace::Record& record : std::span(segment.records).subspan(readCount))
        consumer.apply(record, segment.tables);

    m_lastSeq = summary.lastSeq;
    m_time = summary.endTime;
    consumer.advance(m_time, segment.tables);
    return true;
}

Result<void> RecordingCursor::read(trace::Recording& recording, RecordConsumer& consumer, VirtualTime until) {
    for (;;) {
        const Result<bool> hasRead = readSegment(recording, consumer);
        QS_TRY(hasRead);
        if (!*hasRead || m_time > until) return {};
    }
}

}  // namespace qs::analysis
