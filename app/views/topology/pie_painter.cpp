// Paints in-flight proposals as pie charts with one slice per voter.
#include <QFontMetricsF>
#include <QtMath>
#include <algorithm>
#include <cmath>

#include "app/ui/style/fonts.h"
#include "app/views/topology/scene_painter.h"

namespace qs::app {

namespace {

constexpr qreal SinglePieWidth = 136;  ///< Width of a single pie chart with its label.
/// Width of each pie chart when several are shown in a row. These charts are labeled only with their zxids.
constexpr qreal PieStep = 68;
constexpr qreal PieTextWidth = 92;
constexpr qreal PieLabelHeight = 42;
constexpr qreal PieRim = 4;

std::size_t piesOnSameSide(const TopologyLayout& layout, const std::vector<ProposalItem>& pies, std::size_t i) {
    const NodeSet& side = layout.sideOf(pies[i].leader).nodes;
    return static_cast<std::size_t>(
        std::count_if(pies.begin(), pies.end(), [&](const ProposalItem& pie) { return side.contains(pie.leader); }));
}

/// Returns the position for the leader's proposals: the center of the largest triangle that the leader forms with two
/// adjacent nodes. Prefers a position that covers none of the leader's links, and otherwise one that covers no node.
QPointF proposalCenter(const TopologyLayout& layout, NodeId leader) {
    const PartitionSideRegion& side = layout.sideOf(leader);
    const QPointF from = layout.nodeCenters.at(leader);
    std::vector<QPointF> others;
    for (const NodeId node : side.nodes.nodes())
        if (node != leader) others.push_back(layout.nodeCenters.at(node) - from);
    std::sort(others.begin(), others.end(),
              [](QPointF a, QPointF b) { return std::atan2(a.y(), a.x()) < std::atan2(b.y(), b.x()); });
    const QSizeF size(PieTextWidth * layout.scale, 2 * proposalPieRadius(layout) + PieLabelHeight * layout.scale);
    const QPointF corner(size.width() / 2, size.height() / 2);
    QPointF best = side.proposalAnchor;
    std::pair<int, qreal> bestRank{0, 0};
    const auto clearanceAt = [&](QPointF middle) {
        const QRectF box(middle - corner, size);
        if (overlapsAnyNode(layout, box)) return 0;
        const auto isCrossed = [&](QPointF other) { return lineIntersectsBox({from, from + other}, box); };
        return std::ranges::any_of(others, isCrossed) ? 1 : 2;
    };
    for (std::size_t i = 0; i < others.size(); ++i) {
        const QPointF a = others[i];
        const QPointF b = others[(i + 1) % others.size()];
        const QPointF middle = from + (a + b) * 0.36;
        // Negative if the angle from `a` to `b` exceeds 180 degrees.
        const qreal area = a.x() * b.y() - a.y() * b.x();
        if (area <= 0) continue;
        const std::pair rank{clearanceAt(middle), area * 0.99};
        if (rank <= bestRank) continue;
        bestRank = {rank.first, area};
        best = middle;
    }
    return best;
}

}  // namespace

qreal alignSlicesToVoters(std::vector<VoterPieSlice>& slices, QPointF center, const TopologyLayout& layout) {
    const auto bearing = [&](const VoterPieSlice& slice) {
        const QPointF offset = layout.nodeCenters.at(slice.voter) - center;
        return std::atan2(offset.x(), -offset.y());
    };
    std::ranges::sort(slices, {}, bearing);
    qreal totalWeight = 0;
    for (const VoterPieSlice& slice : slices)
        totalWeight += static_cast<qreal>(slice.weight);
    // Compute the rotation that best aligns the slices with their voters: the circular mean of the angles between each
    // slice's midpoint and its voter.
    QPointF sum;
    qreal before = 0;
    for (const VoterPieSlice& slice : slices) {
        const auto weight = static_cast<qreal>(slice.weight);
        const qreal off = bearing(slice) - 2 * M_PI * (before + weight / 2) / totalWeight;
        sum += QPointF(std::cos(off), std::sin(off));
        before += weight;
    }
    return std::atan2(sum.y(), sum.x());
}

void paintVoterSlices(QPainter& p, const std::vector<VoterPieSlice>& slices, const QRectF& box, const QColor& color,
                      const QColor& pale, const QColor& background, qreal begin) {
    std::uint64_t totalWeight = 0;
    for (const VoterPieSlice& slice : slices)
        totalWeight += slice.weight;
    const auto spanAngle = [totalWeight](std::uint64_t weight) {
        return static_cast<int>(
            std::lround(360.0 * 16 * static_cast<double>(weight) / static_cast<double>(totalWeight)));
    };
    std::uint64_t before = 0;
    for (const VoterPieSlice& slice : slices) {
        p.setPen(Qt::NoPen);
        p.setBrush(slice.isAcknowledged ? color : slice.isLogged ? pale : background);
        p.drawPie(box, 90 * 16 - static_cast<int>(std::lround(qRadiansToDegrees(begin) * 16)) - spanAngle(before),
                  -spanAngle(slice.weight));
        before += slice.weight;
    }
    if (slices.size() < 2) return;
    // The divider between two filled slices uses the background color.
    bool filled = slices.back().isAcknowledged;
    before = 0;
    for (const VoterPieSlice& slice : slices) {
        const qreal angle = begin + 2 * M_PI * static_cast<qreal>(before) / static_cast<qreal>(totalWeight);
        p.setPen(QPen(filled && slice.isAcknowledged ? background : color, 1.5));
        p.drawLine(box.center(), box.center() + QPointF(std::sin(angle), -std::cos(angle)) * box.width() / 2);
        filled = slice.isAcknowledged;
        before += slice.weight;
    }
}

namespace {

/// Draws a line of text centered in `box`, on a background that masks the links behind it.
void drawTextLine(QPainter& p, const QRectF& box, const QString& text, const QFont& font, const QColor& color,
                  QColor background) {
    const qreal width = QFontMetricsF(font).horizontalAdvance(text) + 4;
    background.setAlpha(205);
    p.fillRect(QRectF(box.center().x() - width / 2, box.top(), width, box.height()), background);
    p.setFont(font);
    p.setPen(color);
    p.drawText(box, Qt::AlignCenter | Qt::TextDontClip, text);
}

/// Elides the text to fit `width`. A long zxid keeps its last digits, because they distinguish it from adjacent zxids.
QString elideTitle(const QString& text, const QString& zxid, const QFont& font, qreal width) {
    const QFontMetricsF metrics(font);
    QString out = text;
    const qsizetype counter = zxid.indexOf(QLatin1Char(':')) + 1;
    for (qsizetype cut = counter + 2; cut < zxid.size() && metrics.horizontalAdvance(out) > width; ++cut) {
        out = text;
        out.replace(zxid, zxid.left(counter) + QChar(0x2026) + zxid.mid(cut));
    }
    return out;
}

/// Paints a proposal's pie chart. The outline is dashed until the leader has a quorum of ACKs, then solid. The outline
/// becomes thick once the proposal is committed.
void paintPie(QPainter& p, const ProposalItem& pie, const QRectF& box, bool alone, const TopologyLayout& layout,
              const Theme& theme, const QColor& background) {
    const QColor color = pie.isCommitted ? theme.statusOk : theme.proposal;
    const qreal r = proposalPieRadius(layout);
    const QPointF c(box.center().x(), box.top() + r + PieRim);
    std::vector<VoterPieSlice> slices = pie.slices;
    const qreal begin = alignSlicesToVoters(slices, c, layout);
    paintVoterSlices(p, slices, QRectF(c.x() - r, c.y() - r, 2 * r, 2 * r), color,
                     pie.isCommitted ? theme.okTint : theme.leaderTint, background, begin);
    QPen rim(color, pie.isCommitted ? 2.4 : 1.8);
    if (!pie.hasQuorum && !pie.isCommitted) rim.setDashPattern({3, 2});
    p.setPen(rim);
    p.setBrush(Qt::NoBrush);
    p.drawEllipse(c, r + 1.5, r + 1.5);
    const qreal line = PieLabelHeight * layout.scale / 2 - 2;
    const QRectF title(box.left(), c.y() + r + PieRim + 2, box.width(), line);
    drawTextLine(p, title, proposalPieTitle(pie, alone, box.width()), uiFont(FontSize::Table, true), color, background);
    if (alone)
        drawTextLine(p, title.translated(0, line), pie.ackCountText, uiFont(FontSize::Small), theme.mutedText,
                     background);
}

}  // namespace

qreal proposalPieRadius(const TopologyLayout& layout) {
    return layout.nodeRadius * 0.64;
}

QString proposalPieTitle(const ProposalItem& pie, bool alone, qreal width) {
    constexpr qreal Between = 6;
    return elideTitle(alone ? pie.title : pie.zxid, pie.zxid, uiFont(FontSize::Table, true), width - Between);
}

QPointF proposalPieCenter(const TopologyLayout& layout, const std::vector<ProposalItem>& pies, std::size_t i) {
    const PartitionSideRegion& side = layout.sideOf(pies[i].leader);
    const auto before =
        static_cast<qreal>(std::count_if(pies.begin(), pies.begin() + static_cast<std::ptrdiff_t>(i),
                                         [&](const ProposalItem& pie) { return side.nodes.contains(pie.leader); }));
    const auto count = static_cast<qreal>(piesOnSameSide(layout, pies, i));
    return proposalCenter(layout, pies[i].leader) +
           QPointF(PieStep * (before - (count - 1) / 2), -PieLabelHeight / 2) * layout.scale;
}

std::vector<QRectF> proposalPieBoxes(const TopologyLayout& layout, const std::vector<ProposalItem>& pies) {
    std::vector<QRectF> out;
    for (std::size_t i = 0; i < pies.size(); ++i) {
        const QPointF c = proposalPieCenter(layout, pies, i);
        const qreal width = (piesOnSameSide(layout, pies, i) == 1 ? SinglePieWidth : PieStep) * layout.scale;
        const qreal radius = proposalPieRadius(layout) + PieRim;
        out.emplace_back(c.x() - width / 2, c.y() - radius, width, 2 * radius + PieLabelHeight * layout.scale);
    }
    return out;
}

std::vector<QRectF> proposalAreas(const TopologyScene& scene, const TopologyLayout& layout) {
    if (scene.paxos) return {};
    std::vector<ProposalItem> pies;
    for (const NodeItem& node : scene.nodes) {
        if (!node.alive || node.role != trace::Role::Leading) continue;
        pies.emplace_back();
        pies.back().leader = node.id;
    }
    return proposalPieBoxes(layout, pies);
}

void paintProposalPieCharts(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme) {
    p.setRenderHint(QPainter::Antialiasing);
    const std::vector<QRectF> boxes = proposalPieBoxes(layout, scene.proposals);
    for (std::size_t i = 0; i < boxes.size(); ++i) {
        const ProposalItem& pie = scene.proposals[i];
        paintPie(p, pie, boxes[i], piesOnSameSide(layout, scene.proposals, i) == 1, layout, theme,
                 nodeBackgroundColor(scene, pie.leader, theme));
    }
}

}  // namespace qs::app
