// Paints the quorum tally of a proposal: its zxid, one mark per voter, and the number of ACKs. Also paints the tally of
// an election.
#include <algorithm>

#include "app/ui/style/fonts.h"
#include "app/ui/style/painting.h"
#include "app/views/common/message_style.h"
#include "app/views/topology/card_layout.h"
#include "app/views/topology/scene_painter.h"
#include "app/views/topology/topology_text.h"

namespace qs::app {

namespace {

constexpr qreal VoterMarkSize = 19;
constexpr qreal MinNumberedMarkSize = 14;

/// The mark is filled once the voter's ACK has been counted, solid if the voter has logged the proposal, and dashed
/// otherwise. An unreachable voter that has sent no ACK is struck through.
void paintTallyVoter(QPainter& p, const TallyVoter& voter, const QRectF& box, const QColor& color, const Theme& theme) {
    const QString name = box.width() < MinNumberedMarkSize ? QString() : QString::number(voter.id.value);
    if (voter.isAcknowledged) return paintNodeBadge(p, box, name, color, theme);
    QPen outline(voter.isLogged ? color : theme.mutedText, 1.3);
    if (!voter.isLogged) outline.setDashPattern({2.5, 2});
    drawEllipse(p, outline, Qt::NoBrush, box.adjusted(0.5, 0.5, -0.5, -0.5));
    drawText(p, uiFont(FontSize::Small), voter.isUnreachable ? theme.mutedText : theme.text, box,
             Qt::AlignCenter | Qt::TextDontClip, name);
    if (voter.isUnreachable) p.drawLine(box.bottomLeft(), box.topRight());
}

void paintQuorumTally(QPainter& p, const ProposalItem& tally, const QRectF& box, qreal scale, const Theme& theme) {
    const QColor color = tally.isCommitted ? theme.statusOk : theme.proposal;
    drawRoundedRect(p, QPen(tally.isCommitted ? color : theme.controlBorder, 1), theme.surface, box, 6);
    const QRectF inside = box.adjusted(4 * scale, 3 * scale, -4 * scale, -3 * scale);
    const auto drawLine = [&](const QString& text, const QFont& font, const QColor& ink, Qt::Alignment edge) {
        drawText(p, font, ink, inside, static_cast<int>(Qt::AlignHCenter | edge),
                 elideWords(text, font, inside.width()));
    };
    drawLine(tally.title, uiFont(FontSize::Table, true), color, Qt::AlignTop);
    drawLine(tally.ackCountText, uiFont(FontSize::Small), theme.text, Qt::AlignBottom);

    const auto count = static_cast<qreal>(tally.voters.size());
    const qreal pitch = std::min((VoterMarkSize + 5) * scale, inside.width() / count);
    QRectF mark({}, QSizeF(1, 1) * std::min(VoterMarkSize * scale, pitch - 1));
    mark.moveCenter(inside.center() + QPointF(-pitch * (count - 1) / 2, scale));
    for (const TallyVoter& voter : tally.voters) {
        paintTallyVoter(p, voter, mark, color, theme);
        mark.translate(pitch, 0);
    }
}

/// Paints one row of voters for each candidate, and a line at the quorum. Candidates without space share the last row.
void paintElectionTally(QPainter& p, const ElectionItem& election, const QRectF& box, qreal scale, const Theme& theme) {
    constexpr qreal NameWidth = 52;
    const auto maxRows = static_cast<std::size_t>(box.height() / (ElectionRowHeight * scale)) - 1;
    const QFont bold = uiFont(FontSize::Small, true);
    QRectF row(box.left() + 8 * scale, box.top(), box.width() - 14 * scale, ElectionRowHeight * scale);
    const auto unusedRows = static_cast<qreal>(maxRows - std::min(maxRows, election.votes.size()));
    drawRoundedRect(p, QPen(theme.controlBorder, 1), theme.surface, box.adjusted(0, 0, 0, -unusedRows * row.height()),
                    6);
    drawText(p, bold, theme.text, row, Qt::AlignVCenter, election.title);
    drawText(p, uiFont(FontSize::Small), theme.mutedText, row, Qt::AlignVCenter | Qt::AlignRight, election.quorumText);

    const qreal pitch = std::min((VoterMarkSize + 5) * scale, (row.width() - NameWidth * scale) / election.voterCount);
    const qreal side = std::min(VoterMarkSize * scale, pitch - 3);
    const auto markAt = [&](int column) {
        return QRectF(row.left() + NameWidth * scale + pitch * column, row.center().y() - side / 2, side, side);
    };
    int column = 0;
    for (std::size_t i = 0; i < election.votes.size(); ++i) {
        const auto& [candidate, voters] = election.votes[i];
        const QColor color = candidateColor(candidate, theme);
        const bool isShared = election.votes.size() > maxRows && i + 1 >= maxRows && i > 0;
        if (isShared && maxRows == 1) return;
        if (i < maxRows) {
            row.translate(0, row.height());
            column = 0;
            drawText(p, bold, isShared ? theme.mutedText : color, row, Qt::AlignVCenter,
                     isShared ? TopologyText::tr("Others") : TopologyText::tr("Node %1").arg(candidate.value));
        }
        for (const NodeId voter : voters.nodes())
            paintNodeBadge(p, markAt(column++), QString::number(voter.value), color, theme);
        if (isShared) continue;
        while (column < election.voterCount)
            drawEllipse(p, QPen(theme.controlBorder, 1, Qt::DashLine), Qt::NoBrush, markAt(column++));
        if (election.quorumSize > 0)
            p.fillRect(
                QRectF(markAt(election.quorumSize).left() - (pitch - side) / 2 - 0.75, row.top(), 1.5, row.height()),
                theme.text);
    }
}

}  // namespace

QRectF quorumTallyBox(const TopologyLayout& layout, NodeId leader) {
    const auto box = layout.quorumTallyBoxes.find(leader);
    return box == layout.quorumTallyBoxes.end() ? QRectF() : box->second;
}

std::vector<QRectF> quorumTallyAreas(const TopologyScene& scene, const TopologyLayout& layout) {
    std::vector<QRectF> out;
    if (scene.election && !layout.electionTallyBox.isNull()) out.push_back(layout.electionTallyBox);
    for (const NodeItem& node : scene.nodes) {
        const bool leads = node.alive && node.role == trace::Role::Leading && !node.candidacy;
        const bool hasTally = std::ranges::count(scene.proposals, node.id, &ProposalItem::leader) > 0;
        if (const QRectF box = quorumTallyBox(layout, node.id); (leads || hasTally) && !box.isNull())
            out.push_back(box);
    }
    return out;
}

void paintQuorumTallies(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme) {
    p.setRenderHint(QPainter::Antialiasing);
    if (scene.election && !layout.electionTallyBox.isNull())
        paintElectionTally(p, *scene.election, layout.electionTallyBox, layout.scale, theme);
    for (const ProposalItem& tally : scene.proposals) {
        const QRectF box = quorumTallyBox(layout, tally.leader);
        if (box.isNull()) continue;
        p.setPen(QPen(theme.leaderNode, 1.4, Qt::DotLine));
        p.drawLine(layout.nodeCenters.at(tally.leader), box.center());
        paintQuorumTally(p, tally, box, layout.scale, theme);
    }
}

}  // namespace qs::app
