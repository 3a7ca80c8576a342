// Paints the quorum tally of a proposal or an election: its title, one mark per voter, and the count.
#include <algorithm>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

namespace {

constexpr qreal VoterMarkSize = 19;
constexpr qreal MinNumberedMarkSize = 14;

/// The mark is filled once the voter's ACK has been counted, solid if the voter has logged the proposal, and dashed
/// otherwise. An unreachable voter that has sent no ACK is struck through.
void paintTallyVoter(QPainter& p, const model::TallyVoter& voter, const QString& name, const QRectF& box,
                     const QColor& color, const Theme& theme) {
    if (voter.isAcknowledged) return paintNodeBadge(p, box, name, color, theme);
    QPen outline(voter.isLogged ? color : theme.mutedText, 1.3);
    if (!voter.isLogged) outline.setDashPattern({2.5, 2});
    ui::drawEllipse(p, outline, Qt::NoBrush, box.adjusted(0.5, 0.5, -0.5, -0.5));
    ui::drawText(p, ui::uiFont(ui::FontSize::Small), voter.isUnreachable ? theme.mutedText : theme.text, box,
                 Qt::AlignCenter | Qt::TextDontClip, name);
    if (voter.isUnreachable) p.drawLine(box.bottomLeft(), box.topRight());
}

void paintQuorumTally(QPainter& p, const model::ProposalItem& tally, const TopologyScene& scene,
                      const TopologyLayout& layout, const Theme& theme) {
    const QRectF box = quorumTallyBox(layout, tally.leader);
    if (box.isNull()) return;

    const qreal scale = layout.scale;
    const QColor color = tally.isCommitted ? theme.statusOk : theme.proposal;
    ui::drawRoundedRect(p, QPen(tally.isCommitted ? color : theme.controlBorder, 1), theme.surface, box, 6);
    const QRectF inside = box.adjusted(4 * scale, 3 * scale, -4 * scale, -3 * scale);
    const auto drawLine = [&](const QString& text, const QFont& font, const QColor& ink, Qt::Alignment edge) {
        ui::drawText(p, font, ink, inside, static_cast<int>(Qt::AlignHCenter | edge),
                     ui::elideWords(text, font, inside.width()));
    };
    drawLine(tally.title, ui::uiFont(ui::FontSize::Table, true), color, Qt::AlignTop);
    drawLine(tally.ackCountText, ui::uiFont(ui::FontSize::Small), theme.text, Qt::AlignBottom);

    QRectF row(0, 0, inside.width(), VoterMarkSize * scale);
    row.moveCenter(inside.center() + QPointF(0, scale));
    paintTallyMarks(p, tally.voters, scene, row, color, theme);
}

/// Returns true if the partition side that consists of `nodes` has a tally, a leader, or enough voters to elect one.
bool needsTallySpace(const TopologyScene& scene, NodeSet nodes) {
    const auto side = std::ranges::find(scene.sides, nodes, &PartitionSideItem::nodes);
    if (side == scene.sides.end()) return true;
    if (side->status == model::SideStatus::Electing || side->status == model::SideStatus::LostLeader) return true;

    const auto leadsHere = [nodes](const NodeItem& node) {
        return nodes.contains(node.id) && node.role == trace::Role::Leading;
    };
    const auto isHere = [nodes](const model::ProposalItem& tally) { return nodes.contains(tally.leader); };
    return std::ranges::any_of(scene.nodes, leadsHere) || std::ranges::any_of(scene.proposals, isHere);
}

}  // namespace

void paintTallyMarks(QPainter& p, const std::vector<model::TallyVoter>& voters, const TopologyScene& scene,
                     const QRectF& row, const QColor& color, const Theme& theme) {
    constexpr qreal GapWidth = 0.5;  // As a fraction of a mark.
    const auto gapCount = static_cast<qreal>(std::ranges::count(voters, NodeId{}, &model::TallyVoter::id));
    const qreal count = static_cast<qreal>(voters.size()) - gapCount * (1 - GapWidth);
    const qreal pitch = std::min(row.height() * 1.25, row.width() / count);
    QRectF mark({}, QSizeF(1, 1) * std::min(row.height(), pitch - 1));
    mark.moveCenter(row.center() - QPointF(pitch * (count - 1) / 2, 0));

    for (const model::TallyVoter& voter : voters) {
        if (!voter.id) {
            mark.translate(pitch * GapWidth, 0);
            continue;
        }

        // The tally of a reconfiguration includes a voter that has been removed.
        const auto node = std::ranges::find(scene.nodes, voter.id, &NodeItem::id);
        const QString name = node == scene.nodes.end() ? QString::number(voter.id.value) : node->name;
        paintTallyVoter(p, voter, mark.width() < MinNumberedMarkSize ? QString() : name, mark, color, theme);
        mark.translate(pitch, 0);
    }
}

QRectF quorumTallyBox(const TopologyLayout& layout, NodeId leader) {
    return layout.nodeCenters.contains(leader) ? layout.sideOf(leader).tallyBox : QRectF();
}

std::vector<QRectF> quorumTallyAreas(const TopologyScene& scene, const TopologyLayout& layout) {
    if (!scene.hasTallies) return {};

    std::vector<QRectF> out;
    for (const PartitionSideRegion& side : layout.sides)
        if (!side.tallyBox.isNull() && needsTallySpace(scene, side.nodes)) out.push_back(side.tallyBox);
    return out;
}

void paintQuorumTallies(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme) {
    p.setRenderHint(QPainter::Antialiasing);
    if (scene.election) paintQuorumTally(p, *scene.election, scene, layout, theme);
    for (const model::ProposalItem& tally : scene.proposals)
        paintQuorumTally(p, tally, scene, layout, theme);
}

}  // namespace qs::views
