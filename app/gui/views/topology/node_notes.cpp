#include "app/gui/views/topology/node_notes.h"

#include <QFontMetricsF>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/topology/card_layout.h"
#include "app/gui/views/topology/scene_painter.h"
#include "app/gui/views/topology/topology_text.h"

namespace qs::views {

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr qreal NoteWidths[] = {400, 190, 130};  ///< In order of preference.
constexpr qreal NoteGap = 11;                    ///< Leaves space for the node's halo and client symbols.

constexpr int NoteFlags = Qt::AlignCenter | Qt::TextWordWrap;

/// Returns a box for the node's note that covers no link and none of `obstacles`, or a null box.
QRectF findNoteBox(const NodeItem& node, const TopologyLayout& layout, const std::vector<QRectF>& obstacles) {
    NodeSet self;
    self.insert(node.id);
    QRectF anchor;
    for (const QRectF& part : nodeObstacles(layout, self))
        anchor |= part;

    const QFontMetricsF metrics(ui::uiFont(ui::FontSize::Small));
    for (const qreal width : NoteWidths) {
        const QSizeF size = metrics.boundingRect({0, 0, width * layout.scale, 0}, NoteFlags, node.note).size();
        for (const QRectF& box : boxesAround(anchor, size + QSizeF(4, 0), NoteGap * layout.scale)) {
            const bool isCovering =
                overlapsAny(box, obstacles) || overlapsAnyNode(layout, box) || overlapsAnyLink(layout, box);
            if (!isCovering && QRectF({}, layout.size).contains(box)) return box;
        }
    }
    return {};
}

}  // namespace

void placeNodeNotes(TopologyScene& scene, const TopologyLayout& layout, const ClientCardPositions& cards) {
    for (NodeItem& node : scene.nodes) {
        if (node.note.isEmpty()) continue;

        std::vector<QRectF> obstacles = occupiedBoxes(scene, layout);
        std::ranges::copy(linkFaultBoxes(scene, layout), std::back_inserter(obstacles));
        for (const auto& [owner, card] : cards)
            obstacles.push_back(card);

        node.noteBox = findNoteBox(node, layout, obstacles);
        if (node.noteBox.isNull() && layout.hasCards())
            node.faultDescriptions << TopologyText::tr("no link to the leader");
    }
}

void paintNodeNotes(QPainter& p, const NodeItem& node, const TopologyLayout& layout, const Theme& theme,
                    const QColor& background) {
    if (const QRectF box = processLabelBox(layout, node.id); !box.isNull() && !node.processText.isEmpty()) {
        p.fillRect(box, background);
        ui::drawText(p, ui::uiFont(ui::FontSize::Small), theme.mutedText, box, Qt::AlignCenter | Qt::TextDontClip,
                     node.processText);
    }

    if (!node.noteBox.isNull()) {
        p.fillRect(node.noteBox, background);
        ui::drawText(p, ui::uiFont(ui::FontSize::Small), theme.lookingNode, node.noteBox, NoteFlags, node.note);
    }
}

}  // namespace qs::views
