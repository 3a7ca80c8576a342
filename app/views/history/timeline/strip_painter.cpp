#include "app/views/history/timeline/strip_painter.h"

#include <QLineF>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/views/common/message_style.h"

namespace qs::app {

namespace {

/// A strip with more records per pixel than this is drawn as a histogram instead of as individual records.
constexpr double DensePerPixel = 1.2;
constexpr double MinColumnWidth = 2;   ///< Minimum width of a histogram column, in pixels.
constexpr double MessageWidth = 1;     ///< Line width in pixels. Qt paints thicker lines slowly.
constexpr double MinArrowLength = 14;  ///< Minimum length in pixels for a line to get an arrowhead.
constexpr double MinSpanWidth = 0.6;   ///< State spans narrower than this many pixels are merged.

QColor colorOf(FaultKind kind, const Theme& t) {
    switch (kind) {
        case FaultKind::Frozen:
            return t.frozenNode;
        case FaultKind::Dead:
            return t.downNode;
        case FaultKind::Cut:
        case FaultKind::Disk:
            return t.statusError;
        case FaultKind::Hold:
        case FaultKind::Delay:
        case FaultKind::Clog:
        case FaultKind::Slow:
        case FaultKind::Clock:
            return t.lookingNode;
    }
    return t.statusError;
}

/// Returns the line style of a fault, so that link faults are distinguishable without color.
Qt::PenStyle styleOf(FaultKind kind) {
    switch (kind) {
        case FaultKind::Hold:
            return Qt::DotLine;
        case FaultKind::Delay:
        case FaultKind::Slow:
            return Qt::DashLine;
        case FaultKind::Clog:
        case FaultKind::Clock:
            return Qt::DashDotLine;
        case FaultKind::Cut:
        case FaultKind::Dead:
        case FaultKind::Frozen:
        case FaultKind::Disk:
            return Qt::SolidLine;
    }
    return Qt::SolidLine;
}

QColor withAlpha(QColor color, int alpha) {
    color.setAlpha(alpha);
    return color;
}

/// Returns the two lines of an arrowhead.
std::array<QLineF, 2> arrowHead(const QLineF& line) {
    const double angle = std::atan2(line.dy(), line.dx());
    const auto wing = [&](double side) {
        return QLineF(line.p2(), line.p2() - QPointF(std::cos(angle + side), std::sin(angle + side)) * 6.5);
    };
    return {wing(0.42), wing(-0.42)};
}

QPolygonF diamond(QPointF c, double r) {
    return {c + QPointF(0, -r), c + QPointF(r, 0), c + QPointF(0, r), c + QPointF(-r, 0)};
}

}  // namespace

void StripPainter::paint(QPainter& p, double left, double right) const {
    p.setRenderHint(QPainter::Antialiasing);
    paintFaults(p, left, right, true);
    paintStates(p, left, right);
    if (isDense(left, right)) {
        paintDensity(p, left, right);
        return;
    }
    for (const MessageLine& message : messagesIn(left, right)) {
        if (message.hasEnded) paintMessage(p, message);
    }
    paintEvents(p, left, right);
}

// --- Faults --------------------------------------------------------------------------------------------------------

void StripPainter::paintFaults(QPainter& p, double left, double right, bool finished) const {
    for (const FaultSpan& fault : m_index.faults()) {
        const bool ended = fault.endSeq != 0;
        if (ended == finished) paintFault(p, fault, left, right);
    }
}

void StripPainter::paintFault(QPainter& p, const FaultSpan& fault, double left, double right) const {
    const double from = pixelOf(fault.beginSeq);
    double to = endPixel();
    if (fault.endSeq != 0) {
        to = pixelOf(fault.endSeq);
    } else if (!fault.endAt.isNever()) {
        to = std::min(to, m_axis.pixelOf(fault.endAt));
    }
    if (to < left || from > right) return;
    const QColor color = colorOf(fault.kind, m_theme);
    const double y = yOf(fault.from);
    const double half = m_layout.laneSpacing / 2 - 2;
    if (!fault.to) {
        p.fillRect(QRectF(from, y - half, std::max(1.0, to - from), 2 * half), withAlpha(color, 34));
        return;
    }
    // A link fault is drawn as a line below the sender's lane. The receiver's ID selects one of five vertical offsets,
    // so that the lines of different links rarely overlap.
    const double level = y + LaneLayout::StripHalfHeight + 4 + 3.0 * ((fault.to.value - 1) % 5);
    p.setPen(QPen(color, 2, styleOf(fault.kind), Qt::FlatCap));
    p.drawLine(QPointF(from, level), QPointF(std::max(to, from + 1), level));
    p.setPen(QPen(withAlpha(color, 90), 1));
    p.drawLine(QPointF(from, level), QPointF(from, yOf(fault.to)));
}

// --- States --------------------------------------------------------------------------------------------------------

void StripPainter::paintStateSpan(QPainter& p, const StateSpan& span, QRectF strip) const {
    if (!span.isAlive) {
        p.setPen(QPen(m_theme.downNode, 1, Qt::DotLine));
        p.drawLine(QPointF(strip.left(), strip.center().y()), QPointF(strip.right(), strip.center().y()));
        return;
    }
    const QColor color = span.isFrozen ? m_theme.frozenNode : app::colorOf(span.role, m_theme);
    p.fillRect(strip, withAlpha(color, span.isServing || span.role == trace::Role::Looking ? 210 : 110));
    if (span.isFrozen) p.fillRect(strip, QBrush(m_theme.surface, Qt::BDiagPattern));
}

void StripPainter::paintStates(QPainter& p, double left, double right) const {
    const double end = std::min(right, endPixel());
    for (const TimelineLane& lane : m_index.lanes()) {
        if (lane.kind != TimelineLane::Kind::Node) continue;
        const double y = yOf(lane.node);
        const auto& all = m_index.stateSpans(lane.node);
        const auto pixel = [&](const StateSpan& s) { return m_axis.pixelOf(s.startTime, s.seq); };
        auto it = std::partition_point(all.begin(), all.end(), [&](const StateSpan& s) { return pixel(s) <= left; });
        if (it != all.begin()) --it;
        while (it != all.end() && pixel(*it) < end) {
            const double from = std::max(left, pixel(*it));
            const auto next = std::partition_point(std::next(it), all.end(),
                                                   [&](const StateSpan& s) { return pixel(s) < from + MinSpanWidth; });
            const double to = next == all.end() ? end : std::min(end, pixel(*next));
            const StateSpan& shown = *std::prev(next);
            paintStateSpan(p, shown,
                           QRectF(from, y - LaneLayout::StripHalfHeight, to - from, 2 * LaneLayout::StripHalfHeight));
            it = next;
        }
    }
}

// --- Messages ------------------------------------------------------------------------------------------------------

bool StripPainter::isDense(double left, double right) const {
    const std::uint64_t first = m_axis.firstSeqAt(left);
    const std::uint64_t after = m_axis.firstSeqAt(right);
    return static_cast<double>(after - first) > DensePerPixel * (right - left);
}

MessageLine StripPainter::lineOf(std::uint64_t sent) const {
    const trace::Record& r = m_index.records().at(sent);
    const auto& message = std::get<trace::MessageSent>(r.event);
    const std::uint64_t end = m_index.messageEndSeq(sent);
    MessageLine out;
    out.sentSeq = sent;
    out.hasEnded = end != 0;
    const QPointF from(m_axis.pixelOf(r), yOf(r.node));
    QPointF to(end != 0 ? pixelOf(end) : endPixel(), yOf(message.to));
    const auto* dropped = end != 0 ? trace::as<trace::MessageDropped>(m_index.records().at(end)) : nullptr;
    out.isDropped = dropped != nullptr;
    // The line of an undelivered message stops short of the receiver.
    if (out.isDropped || !out.hasEnded) to.setY(from.y() + (to.y() - from.y()) * 0.7);
    out.line = QLineF(from, to);
    return out;
}

std::vector<MessageLine> StripPainter::messagesIn(double left, double right) const {
    std::vector<MessageLine> out;
    const RecordStore& records = m_index.records();
    const std::uint64_t first = m_axis.firstSeqAt(left);
    const std::uint64_t after = m_axis.firstSeqAt(right);
    if (first > records.size() && m_index.inFlightMessages().empty()) return out;
    const auto addIfVisible = [&](std::uint64_t seq) {
        const auto* sent = trace::as<trace::MessageSent>(records.at(seq));
        if (!sent || !m_state.isMessageKindShown(sent->kind)) return;
        const std::uint64_t end = m_index.messageEndSeq(seq);
        if (end != 0 && end < first) return;
        out.push_back(lineOf(seq));
    };
    const std::uint64_t from = std::min(first, records.size());
    for (const std::uint32_t seq : m_index.inFlightAtChunkOf(from))
        addIfVisible(seq);
    const std::uint64_t chunk = from / TimelineIndex::RecordsPerChunk * TimelineIndex::RecordsPerChunk;
    for (std::uint64_t seq = std::max<std::uint64_t>(chunk, 1); seq < after; ++seq)
        addIfVisible(seq);
    return out;
}

void StripPainter::paintMessage(QPainter& p, const MessageLine& message) const {
    const auto& sent = std::get<trace::MessageSent>(m_index.records().at(message.sentSeq).event);
    const QColor color = app::colorOf(messageCategoryOf(sent.kind), m_theme);
    p.setPen(QPen(color, MessageWidth, message.hasEnded && !message.isDropped ? Qt::SolidLine : Qt::DashLine));
    p.drawLine(message.line);
    if (message.isDropped) {
        const QPointF c = message.line.p2();
        p.setPen(QPen(m_theme.statusError, 1.6));
        p.drawLine(c + QPointF(-3, -3), c + QPointF(3, 3));
        p.drawLine(c + QPointF(-3, 3), c + QPointF(3, -3));
    } else if (message.hasEnded && message.line.length() >= MinArrowLength) {
        const auto head = arrowHead(message.line);
        p.drawLines(head.data(), static_cast<int>(head.size()));
    }
}

void StripPainter::paintActiveFaultsAndMessages(QPainter& p, double left, double right) const {
    paintFaults(p, left, right, false);
    if (isDense(left, right)) return;
    for (const std::uint32_t seq : m_index.inFlightMessages()) {
        const auto& sent = std::get<trace::MessageSent>(m_index.records().at(seq).event);
        if (m_state.isMessageKindShown(sent.kind) && pixelOf(seq) <= right) paintMessage(p, lineOf(seq));
    }
}

/// Paints a histogram for a strip that has too many records to draw individually. Each column stacks one bar per record
/// category in each lane. A bar's height is logarithmic in its record count.
void StripPainter::paintDensity(QPainter& p, double left, double right) const {
    const std::array<QColor, 4> colors{m_theme.ack, m_theme.commit, m_theme.request, m_theme.statusError};
    const double half = m_layout.laneSpacing / 2 - 3;
    p.setRenderHint(QPainter::Antialiasing, false);
    const double end = std::min(right, endPixel());
    const std::uint64_t first = m_axis.firstSeqAt(left);
    // Counts are available only per block of records, so a column must cover at least one block on average.
    const auto records = static_cast<double>(std::max<std::uint64_t>(1, m_axis.firstSeqAt(right) - first));
    const double width =
        std::max(MinColumnWidth, (right - left) * static_cast<double>(TimelineIndex::RecordsPerBlock) / records);
    std::array<std::vector<QRect>, static_cast<std::size_t>(RecordCategory::Count)> bars;
    std::vector<CategoryCounts> before;
    for (std::size_t lane = 0; lane < m_index.lanes().size(); ++lane)
        before.push_back(m_index.categoryCountsBefore(lane, first));
    for (double x = left; x < end; x += width) {
        const std::uint64_t after = m_axis.firstSeqAt(x + width);
        for (std::size_t lane = 0; lane < before.size(); ++lane) {
            const CategoryCounts from = std::exchange(before[lane], m_index.categoryCountsBefore(lane, after));
            double base = half;
            for (std::size_t mark = 0; mark < from.size(); ++mark) {
                const std::uint32_t count = before[lane][mark] - from[mark];
                if (count == 0) continue;
                const double height = std::min(half, 2.0 + 3.0 * std::log2(1.0 + count));
                const double top = std::max(-half, base - height);
                const double y = m_layout.laneCenters[lane];
                bars[mark].emplace_back(QPoint(qRound(x - left), qRound(y + top)),
                                        QPoint(qRound(x + width - left) - 1, qRound(y + base) - 1));
                base = top;
            }
        }
    }
    p.translate(left, 0);
    p.setPen(Qt::NoPen);
    for (std::size_t mark = 0; mark < bars.size(); ++mark) {
        p.setBrush(withAlpha(colors[mark], 170));
        p.drawRects(bars[mark].data(), static_cast<int>(bars[mark].size()));
    }
    p.translate(-left, 0);
    p.setRenderHint(QPainter::Antialiasing);
}

// --- Events --------------------------------------------------------------------------------------------------------

void StripPainter::paintEvents(QPainter& p, double left, double right) const {
    const std::uint64_t first = m_axis.firstSeqAt(left - 8);
    const std::uint64_t after = m_axis.firstSeqAt(right + 8);
    for (std::uint64_t seq = first; seq < after; ++seq)
        paintEvent(p, m_index.records().at(seq));
}

void StripPainter::paintEvent(QPainter& p, const trace::Record& r) const {
    const QPointF at(m_axis.pixelOf(r), yOf(r.node));
    const auto put = [&](const QColor& color) {
        p.setPen(QPen(m_theme.surface, 1));
        p.setBrush(color);
    };
    if (trace::as<trace::Proposed>(r)) {
        put(m_theme.proposal);
        p.drawRoundedRect(QRectF(at.x() - 4.5, at.y() - 4.5, 9, 9), 2, 2);
    } else if (trace::as<trace::Committed>(r)) {
        put(m_theme.commit);
        p.drawPolygon(diamond(at, 6));
    } else if (trace::as<trace::EpochEstablished>(r)) {
        put(m_theme.leaderNode);
        p.drawPolygon(diamond(at, 8));
    } else if (trace::as<trace::VoteChanged>(r)) {
        put(m_theme.vote);
        p.drawPolygon(QPolygonF{at + QPointF(0, -6), at + QPointF(5.5, 5), at + QPointF(-5.5, 5)});
    } else if (const auto* disk = trace::as<trace::Persisted>(r); disk && disk->what == trace::PersistedKind::Txn) {
        p.setPen(QPen(m_theme.text, 1.4));
        p.drawLine(at + QPointF(0, -LaneLayout::StripHalfHeight), at + QPointF(0, LaneLayout::StripHalfHeight));
    } else if (trace::as<trace::NodeKilled>(r)) {
        p.setPen(QPen(m_theme.statusError, 2.4));
        p.drawLine(at + QPointF(-5, -5), at + QPointF(5, 5));
        p.drawLine(at + QPointF(-5, 5), at + QPointF(5, -5));
    } else if (const auto* command = trace::as<trace::CommandIssued>(r)) {
        if (command->source == trace::CommandSource::ExternalClient) return;
        put(m_theme.accent);
        p.drawPolygon(QPolygonF{at + QPointF(0, -8), at + QPointF(9, -4), at + QPointF(0, 0)});
        p.setPen(QPen(m_theme.accent, 1.4));
        p.drawLine(at + QPointF(0, -8), at + QPointF(0, 6));
    } else if (const std::size_t lane = m_index.laneOf(r); lane != 0) {
        const bool isRequest = trace::as<trace::ClientCall>(r) != nullptr;
        const QColor color = trace::as<trace::WatchFired>(r) ? m_theme.sync : m_theme.request;
        const double y = m_layout.laneCenters[lane];
        p.setPen(QPen(withAlpha(color, 120), 1, isRequest ? Qt::SolidLine : Qt::DotLine));
        p.drawLine(at, QPointF(at.x(), y));
        put(color);
        p.drawEllipse(QPointF(at.x(), y), 3, 3);
    }
}

}  // namespace qs::app
