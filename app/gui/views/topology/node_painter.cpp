// Paints the nodes of the topology canvas, with their labels and clients.
#include <QFontMetricsF>
#include <QtMath>
#include <algorithm>
#include <cmath>
#include <functional>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/topology/card_layout.h"
#include "app/gui/views/topology/node_notes.h"
#include "app/gui/views/topology/scene_painter.h"
#include "app/gui/views/topology/site_layout.h"

namespace qs::views {

namespace {

constexpr qreal NumberHeightRatio = 0.8;  ///< Height of a node's number as a fraction of its radius.
constexpr qreal NameHeightRatio = 0.62;   ///< Height of a node's name, such as "P1", as a fraction of its radius.
constexpr qreal ClientSymbolGap = 21;     ///< Distance from the edge of a node to the centers of its client symbols.
constexpr qreal ClientSymbolStep = 16;
constexpr qreal OverflowWidth = 4;  ///< Maximum width of the "+1234" count beside the clients, in line heights.
constexpr qreal WarningIconWidth = 16;
constexpr qreal FocusGap = 7;  ///< Distance from the edge of a node to its focus ring.

qreal crownWidth(qreal nodeRadius) {
    return nodeRadius * 0.62;
}

bool isCrowned(const NodeItem& node) {
    return node.alive && node.role == trace::Role::Leading;
}

/// Returns the box of the crown above a node.
QRectF crownBox(QPointF center, qreal nodeRadius) {
    const qreal width = crownWidth(nodeRadius);
    const qreal height = width * 0.66;
    return {center.x() - width / 2, center.y() - nodeRadius - 6 - height, width, height};
}

void paintShape(QPainter& p, const NodeItem& node, QPointF c, qreal r) {
    if (node.isVoter) {
        p.drawEllipse(c, r, r);
    } else {
        p.drawRoundedRect(QRectF(c.x() - r, c.y() - r * 0.82, 2 * r, r * 1.64), r * 0.3, r * 0.3);
    }
}

/// The label beside a node. It shows the role, the epoch, each fault, the PID and the port on separate lines.
class NodeLabel {
public:
    NodeLabel(const NodeItem& node, const TopologyLayout& layout) : m_maxWidth(availableWidth(node.id, layout)) {
        if (layout.isCompact || !layout.hasLabels) {
            addClients(node, layout);
            return;
        }
        // There is space for two lines. The vote of a node implies its role.
        const bool showsVote = node.candidacy && node.role == trace::Role::Looking && !node.detailText.isEmpty();
        const QString& heading = showsVote ? node.detailText : node.roleText;
        add(heading, headingFont(heading, widthInPartition(node.id, layout)), false);
        m_details = m_lines.size();
        if (node.candidacy) {
            addCandidacy(*node.candidacy);
        } else {
            add(node.detailText, ui::uiFont(ui::FontSize::Body), false);
        }
        for (const QString& fault : node.faultDescriptions)
            add(fault, ui::uiFont(ui::FontSize::Small), true);
        // Faults take the space of the process.
        if (layout.hasProcessLabels && node.faultDescriptions.isEmpty())
            for (const QString& part : node.processText.split(QStringLiteral(" · ")))
                add(part, ui::uiFont(ui::FontSize::Small), false);

        place(node, layout);

        // Any neighbor may become the leader, so leave space for its crown if possible. In a larger ring, that would
        // push the label into the next one.
        constexpr std::size_t MaxNodesWithCrownSpace = 5;
        const std::vector<QRectF> neighbors = labelsOfInnerNeighbors(node.id, layout);
        std::vector<QRectF> withCrowns = neighbors;
        for (const auto& [other, center] : layout.nodeCenters)
            if (other != node.id) withCrowns.push_back(crownBox(center, layout.nodeRadius));
        const bool hasSpace = layout.nodeCenters.size() <= MaxNodesWithCrownSpace;
        if (hasSpace && moveClearOfNeighbors(node, layout, withCrowns)) return;

        // In a crowded ring, drop the details rather than let a neighbor cover them.
        while (!moveClearOfNeighbors(node, layout, neighbors)) {
            const auto detail = std::find_if_not(m_lines.rbegin(), m_lines.rend() - static_cast<int>(m_details),
                                                 std::mem_fn(&Line::fault));
            if (detail == m_lines.rend() - static_cast<int>(m_details)) return;

            m_lines.erase(std::prev(detail.base()));
            place(node, layout);
        }
    }

    QRectF box() const { return m_box.marginsAdded(Padding); }

    void paint(QPainter& p, const NodeItem& node, const Theme& theme, QColor background) const {
        background.setAlpha(205);  // lines behind the text stay faintly visible without hurting legibility
        for (std::size_t i = 0; i < m_lines.size(); ++i) {
            const Line& line = m_lines[i];
            p.fillRect(line.box.adjusted(-2, 0, 2, 0), background);
            if (line.fault) paintWarningIcon(p, line.box, theme);
            QColor color = i < m_details ? roleColor(node, theme) : theme.mutedText;
            if (line.fault) color = theme.statusError;
            ui::drawText(p, line.font, color, line.box.adjusted(line.fault ? WarningIconWidth : 0, 0, 1, 0),
                         Qt::AlignLeft | Qt::AlignVCenter, line.text);
        }
    }

private:
    struct Line {
        QString text;
        QFont font;
        bool fault;
        QRectF box;
    };

    static constexpr QMarginsF Padding{3, 1, 3, 1};
    static constexpr qreal SideGap = 14;

    /// Returns the width that a label beside its node can have without leaving the canvas.
    static qreal availableWidth(NodeId node, const TopologyLayout& layout) {
        const LabelSide side = layout.labelSides.at(node);
        if (layout.size.isEmpty() || (side != LabelSide::Left && side != LabelSide::Right)) return qInf();
        const qreal x = layout.nodeCenters.at(node).x();
        return (side == LabelSide::Left ? x : layout.size.width() - x) - layout.nodeRadius - SideGap - Padding.left();
    }

    /// Returns the width that a label can have without touching the frame of its partition side or its neighbor's
    /// label.
    static qreal widthInPartition(NodeId node, const TopologyLayout& layout) {
        const PartitionSideRegion& region = layout.sideOf(node);
        if (region.box.isNull()) return qInf();

        const QPointF c = layout.nodeCenters.at(node);
        const QRectF inside = region.box.marginsRemoved(Padding);
        const LabelSide side = layout.labelSides.at(node);
        if (side == LabelSide::Left) return c.x() - inside.left() - layout.nodeRadius - SideGap;
        if (side == LabelSide::Right) return inside.right() - c.x() - layout.nodeRadius - SideGap;

        qreal width = 2 * std::min(c.x() - inside.left(), inside.right() - c.x());
        for (const auto& [id, other] : layout.nodeCenters)
            if (id != node && std::abs(other.y() - c.y()) < 1)
                width = std::min(width, std::abs(other.x() - c.x()) - Padding.left() - Padding.right());
        return width;
    }

    /// Returns the largest font for the first line in which `text` fits `width`, or else the smallest.
    static QFont headingFont(const QString& text, qreal width) {
        QFont font = ui::uiFont(ui::FontSize::Button, true);
        if (qIsInf(width)) return font;

        const int minSize = ui::uiFont(ui::FontSize::Small).pixelSize();
        while (font.pixelSize() > minSize && QFontMetricsF(font).horizontalAdvance(text) > width)
            font.setPixelSize(font.pixelSize() - 1);
        return font;
    }

    /// Adds a line. Text that is too wide continues on another line after its last space.
    void add(const QString& text, const QFont& font, bool fault) {
        if (text.isEmpty()) return;
        const QFontMetricsF metrics(font);
        const qreal width = metrics.horizontalAdvance(text) + (fault ? WarningIconWidth : 0);
        if (const qsizetype space = text.lastIndexOf(u' '); width > m_maxWidth && space > 0 && !fault) {
            add(text.left(space), font, false);
            return add(text.mid(space + 1), font, false);
        }
        m_lines.push_back({text, font, fault, QRectF(0, 0, width, std::ceil(metrics.height()) + 1)});
    }

    /// A label has space only for the field that has decided, or else for the first two.
    void addCandidacy(const model::Candidacy& candidacy) {
        const model::NodeCardData::Field& field = candidacy.fields[candidacy.decidingField.value_or(0)];
        const QString rest = candidacy.decidingField ? QString() : QStringLiteral(", ") + candidacy.fields[1].value;
        add(field.label + u' ' + field.value + rest, ui::uiFont(ui::FontSize::Small, rest.isEmpty()), false);
    }

    /// Adds the only line of a compact view below the node. It ends where the label of a neighbor could begin.
    void addClients(const NodeItem& node, const TopologyLayout& layout) {
        const QPointF c = layout.nodeCenters.at(node.id);
        const QFont font = ui::uiFont(ui::FontSize::Small, node.hasSelectedClient);
        const QFontMetricsF metrics(font);
        qreal maxWidth = 110 * layout.scale;
        for (const auto& [id, other] : layout.nodeCenters)
            if (id != node.id && std::abs(other.y() - c.y()) < metrics.height())
                maxWidth = std::min(maxWidth, std::abs(other.x() - c.x()) - 2);
        // A name can end in a number that identifies it. A count of clients starts with its number.
        const Qt::TextElideMode mode = node.clientsText.contains(u' ') ? Qt::ElideRight : Qt::ElideMiddle;
        const QString text = ui::elideWords(node.clientsText, font, maxWidth, mode);
        const qreal width = metrics.horizontalAdvance(text);
        m_box = QRectF(c.x() - width / 2, c.y() + layout.nodeRadius + 4, width, metrics.height());
        if (!text.isEmpty()) m_lines.push_back({text, font, false, m_box});
    }

    /// Estimates the labels on the same side of the ring that are nearer to its middle, assuming that they have the
    /// size of this one.
    std::vector<QRectF> labelsOfInnerNeighbors(NodeId node, const TopologyLayout& layout) const {
        const PartitionSideRegion& side = layout.sideOf(node);
        const QPointF own = layout.nodeCenters.at(node);
        std::vector<QRectF> out;
        for (const auto& [other, center] : layout.nodeCenters) {
            const bool isAlike =
                side.nodes.contains(other) && layout.labelSides.at(other) == layout.labelSides.at(node);
            const bool isInner = std::abs(center.y() - side.center.y()) < std::abs(own.y() - side.center.y()) - 1;
            if (isAlike && isInner) out.push_back(m_box.translated(center - own).adjusted(0, 2, 0, -2));
        }
        return out;
    }

    /// Moves a label beside its node away from the middle of the ring until it covers no neighbor. Returns false, and
    /// leaves the label in its usual place, if that is impossible.
    bool moveClearOfNeighbors(const NodeItem& node, const TopologyLayout& layout,
                              const std::vector<QRectF>& neighbors) {
        const auto isClear = [&](const QRectF& box) {
            return !overlapsAnyNode(layout, box) && !overlapsAny(box, neighbors);
        };
        if (isClear(m_box)) return true;

        const PartitionSideRegion& side = layout.sideOf(node.id);
        const QRectF area = usableArea(side, layout.size, layout.scale);
        const qreal outward = layout.nodeCenters.at(node.id).y() < side.center.y() ? -1 : 1;
        for (int distance = 2; distance <= layout.nodeRadius; distance += 2) {
            const QRectF moved = m_box.translated(0, outward * distance);
            const bool isInside = moved.top() >= area.top() && moved.bottom() <= area.bottom();
            if (!isInside || moved.intersects(side.tallyBox) || !isClear(moved)) continue;

            m_box = moved;
            for (Line& line : m_lines)
                line.box.translate(0, outward * distance);
            return true;
        }
        return false;
    }

    void place(const NodeItem& node, const TopologyLayout& layout) {
        qreal width = 0;
        qreal height = 0;
        for (const Line& line : m_lines) {
            width = std::max(width, line.box.width());
            height += line.box.height();
        }
        const QPointF c = layout.nodeCenters.at(node.id);
        const qreal r = layout.nodeRadius;
        const LabelSide side = layout.labelSides.at(node.id);
        const bool crowned = isCrowned(node);
        qreal left = c.x() - width / 2;
        qreal top = c.y() - height / 2;
        // A tall label beside the lowest node extends downward, away from the labels of its neighbors.
        const auto isHigher = [&](const auto& other) { return other.first == node.id || other.second.y() < c.y() - r; };
        if (layout.nodeCenters.size() > 1 && std::ranges::all_of(layout.nodeCenters, isHigher))
            top = std::max(top, c.y() - 0.8 * r);
        if (side == LabelSide::Right) left = c.x() + r + SideGap;
        if (side == LabelSide::Left) left = c.x() - r - SideGap - width;
        if (side == LabelSide::Below) top = c.y() + r + 8;
        if (side == LabelSide::Above) top = c.y() - r - 8 - height - (crowned ? crownWidth(r) * 0.66 + 4 : 0);
        if (const QRectF area = QRectF({}, layout.size).marginsRemoved(Padding); !layout.size.isEmpty()) {
            left = std::max(area.left(), std::min(left, area.right() - width));
            top = std::max(area.top(), std::min(top, area.bottom() - height));
        }
        m_box = QRectF(left, top, width, height);
        for (Line& line : m_lines) {
            const qreal free = width - line.box.width();
            qreal indent = free / 2;
            if (side == LabelSide::Right) indent = 0;
            if (side == LabelSide::Left) indent = free;
            line.box.moveTopLeft({left + indent, top});
            top += line.box.height();
        }
    }

    /// Paints the warning triangle before the text of a fault.
    static void paintWarningIcon(QPainter& p, const QRectF& line, const Theme& theme) {
        const QPointF c(line.left() + 6, line.center().y());
        ui::drawPolygon(p, QPen(theme.statusError, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin), Qt::NoBrush,
                        QPolygonF{c + QPointF(0, -5), c + QPointF(5.5, 4.5), c + QPointF(-5.5, 4.5)});
        p.drawLine(c + QPointF(0, -1.5), c + QPointF(0, 2));
    }

    const qreal m_maxWidth;
    std::vector<Line> m_lines;
    std::size_t m_details = 0;  ///< Index of the label's first detail line, which follows the role name.
    QRectF m_box;
};

/// Paints a node's clients, each connected to the node by a line. External clients are filled squares and built-in
/// clients are hollow. A client with a watch has an eye icon, and the client `you` has a pencil icon.
void paintClients(QPainter& p, const NodeItem& node, const TopologyLayout& layout, const Theme& theme) {
    const QPointF c = layout.nodeCenters.at(node.id);
    const std::size_t shown = std::min(node.clients.size(), MaxClientSymbols);
    for (std::size_t i = 0; i < shown; ++i) {
        const QPointF at = clientSymbolCenter(layout, node, i);
        const QLineF connector(c, at);
        p.setPen(QPen(theme.request, 1));
        if (!layout.hasCards()) p.drawLine(connector.pointAt((layout.nodeRadius + 2) / connector.length()), at);
        const ClientSymbol& client = node.clients[i];
        const bool hasIcon = client.isGuiClient || client.isWatching;
        const qreal half = hasIcon ? 7.5 : 5;
        const QRectF box(at.x() - half, at.y() - half, 2 * half, 2 * half);
        ui::drawRoundedRect(p, QPen(theme.request, 1.5), client.isExternal ? theme.request : theme.surface, box,
                            half * 0.4);
        if (hasIcon)
            ui::paintIcon(p, client.isWatching ? ui::Icon::Watch : ui::Icon::Write, box.adjusted(1.5, 1.5, -1.5, -1.5),
                          client.isExternal ? theme.surface : theme.request);
    }
    if (node.clients.size() == shown) return;
    p.setFont(ui::uiFont(ui::FontSize::Small));
    p.setPen(theme.mutedText);
    p.drawText(clientSymbolCenter(layout, node, 0) + QPointF(10, layout.hasCards() ? 12 : 4),
               QStringLiteral("+%1").arg(node.clients.size() - shown));
}

}  // namespace

void paintCrown(QPainter& p, const QRectF& box, const QColor& color) {
    const QPointF base(box.center().x(), box.bottom());
    const qreal w = box.width() / 2;
    const qreal h = box.height();
    ui::drawPolygon(p, Qt::NoPen, color,
                    QPolygonF{base + QPointF(-w, 0), base + QPointF(-w, -h * 0.8), base + QPointF(-w * 0.45, -h * 0.42),
                              base + QPointF(0, -h), base + QPointF(w * 0.45, -h * 0.42), base + QPointF(w, -h * 0.8),
                              base + QPointF(w, 0)});
}

/// A pattern brush would not scale, and a clip would be lost in an SVG file.
void paintHatching(QPainter& p, const QRectF& box, const Theme& theme) {
    QColor color = theme.statusError;
    color.setAlpha(50);
    p.setPen(QPen(color, 1.2));
    for (int i = ui::scaled(9); i < box.width() + box.height(); i += ui::scaled(9)) {
        const qreal x = std::min<qreal>(i, box.width());
        const qreal y = std::min<qreal>(i, box.height());
        p.drawLine(box.topLeft() + QPointF(x, i - x), box.topLeft() + QPointF(i - y, y));
    }
}

QColor roleTint(const NodeItem& node, const Theme& theme) {
    if (!node.alive) return node.isCrashed ? theme.errorTint : theme.raisedSurface;
    if (node.role == trace::Role::Leading) return theme.leaderTint;
    return node.role == trace::Role::Looking ? theme.lookingTint : theme.followerTint;
}

QColor roleColor(const NodeItem& node, const Theme& theme) {
    if (!node.alive) return node.isCrashed ? theme.statusError : theme.downNode;
    return node.frozen ? theme.frozenNode : colorOf(node.role, theme);
}

void paintStatusBadge(QPainter& p, const NodeItem& node, QPointF c, qreal r, const QColor& background,
                      const Theme& theme) {
    if (node.alive ? !node.frozen : !node.hasStarted) return;
    const QPointF at = c + QPointF(r, -r) * 0.74;
    const qreal half = r * 0.27;
    ui::drawCircle(p, Qt::NoPen, background, at, half * 1.2);
    const QRectF box(at.x() - half, at.y() - half, 2 * half, 2 * half);
    ui::paintIcon(p, node.alive ? ui::Icon::Freeze : ui::Icon::Close, box,
                  node.alive ? theme.frozenNode : theme.statusError);
}

QPen nodeOutlinePen(const NodeItem& node, qreal radius, const Theme& theme) {
    const bool leads = node.alive && node.role == trace::Role::Leading;
    QPen ring(roleColor(node, theme), std::max(1.6, radius * (leads ? 0.09 : 0.066)));
    if (!node.alive && !node.isCrashed) {
        ring.setCapStyle(Qt::RoundCap);
        ring.setDashPattern({0.1, 2.1});
    } else if (node.role == trace::Role::Looking) {
        ring.setCapStyle(Qt::FlatCap);
        ring.setDashPattern({3.2, 1.8});
    }
    return ring;
}

void paintNodeCircle(QPainter& p, const NodeItem& node, const TopologyLayout& layout, const Theme& theme,
                     const QColor& background) {
    const QPointF c = layout.nodeCenters.at(node.id);
    const qreal r = layout.nodeRadius;
    if (node.isSelected) {
        p.setPen(QPen(theme.accent, 2));
        p.setBrush(theme.selectionBackground);
        paintShape(p, node, c, r + FocusGap);
    }
    p.setPen(nodeOutlinePen(node, r, theme));
    p.setBrush(roleTint(node, theme));
    paintShape(p, node, c, r);
    paintStatusBadge(p, node, c, r, background, theme);
    const qreal part = node.name.size() > 1 && node.name.front().isLetter() ? NameHeightRatio : NumberHeightRatio;
    QFont number = ui::uiFont(ui::FontSize::Body, true);
    number.setPixelSize(std::max(static_cast<int>(ui::FontSize::Small), static_cast<int>(std::lround(r * part))));
    ui::drawText(p, number, node.alive ? theme.text : theme.downNode, QRectF(c.x() - r, c.y() - r, 2 * r, 2 * r),
                 Qt::AlignCenter, node.name);
    if (isCrowned(node)) paintCrown(p, crownBox(c, r), roleColor(node, theme));
}

/// Client symbols are drawn below their node. If the node's label is there, they are drawn on the node's outer side
/// instead. On a card, they lie along the bottom edge, from right to left.
QPointF clientSymbolCenter(const TopologyLayout& layout, const NodeItem& node, std::size_t i) {
    if (layout.hasCards()) {
        const QRectF card = nodeRect(layout, node.id);
        const bool hasLabelBelow = processLabelBox(layout, node.id).top() > card.bottom();
        return card.bottomRight() +
               QPointF(-(ClientSymbolStep + 2) * static_cast<qreal>(i + 1), hasLabelBelow ? -4 : 2);
    }

    const QPointF c = layout.nodeCenters.at(node.id);
    const bool aside = layout.labelSides.at(node.id) == LabelSide::Below;
    qreal r = layout.nodeRadius + ClientSymbolGap;
    // At the bottom of a low canvas, the symbols move closer to their node.
    const qreal spaceBelow = layout.size.height() - c.y() - ClientSymbolStep / 2;
    if (!aside && !layout.size.isEmpty()) r = std::clamp(spaceBelow, layout.nodeRadius, r);

    const bool left = c.x() < layout.sideOf(node.id).center.x();
    const qreal outward = left ? M_PI : 0;
    const qreal towards = aside ? outward : M_PI / 2;
    const auto count = static_cast<qreal>(std::min(node.clients.size(), MaxClientSymbols));
    const qreal angle = towards + (static_cast<qreal>(i) - (count - 1) / 2) * ClientSymbolStep / r;
    return c + QPointF(std::cos(angle), std::sin(angle)) * r;
}

QRectF nodeBox(const NodeItem& node, const TopologyLayout& layout) {
    // The client symbols extend farther from the node than the selection ring and the crown.
    const qreal reach = layout.nodeRadius + ClientSymbolGap + ClientSymbolStep;
    const QPointF c = layout.nodeCenters.at(node.id);
    QRectF box = layout.hasCards()
                     ? nodeRect(layout, node.id).adjusted(-12, -12, 12, 12)
                     : QRectF(c.x() - reach, c.y() - reach, 2 * reach, 2 * reach) | NodeLabel(node, layout).box();
    if (node.clients.size() > MaxClientSymbols) {
        const qreal height = QFontMetricsF(ui::uiFont(ui::FontSize::Small)).height();
        const QPointF more = clientSymbolCenter(layout, node, 0);
        box |= QRectF(more.x(), more.y() - height, 10 + OverflowWidth * height, 3 * height);
    }
    return box | node.noteBox | processLabelBox(layout, node.id);
}

std::vector<QRectF> labelBoxes(const TopologyScene& scene, const TopologyLayout& layout) {
    std::vector<QRectF> out = siteLabelBoxes(layout);
    for (const NodeItem& node : scene.nodes) {
        if (!node.noteBox.isNull()) out.push_back(node.noteBox);
        if (const QRectF process = processLabelBox(layout, node.id); !process.isNull()) out.push_back(process);
        if (layout.hasCards()) continue;
        out.push_back(NodeLabel(node, layout).box());
        if (isCrowned(node)) out.push_back(crownBox(layout.nodeCenters.at(node.id), layout.nodeRadius));
    }
    if (const QRectF note = connectivityNoteBox(scene, layout); !note.isNull()) out.push_back(note);
    return out;
}

std::vector<QRectF> occupiedBoxes(const TopologyScene& scene, const TopologyLayout& layout) {
    std::vector<QRectF> out = labelBoxes(scene, layout);
    std::ranges::copy(quorumTallyAreas(scene, layout), std::back_inserter(out));
    for (const NodeItem& node : scene.nodes) {
        for (std::size_t i = 0; i < std::min(node.clients.size(), MaxClientSymbols); ++i) {
            const QPointF at = clientSymbolCenter(layout, node, i);
            out.emplace_back(at.x() - 8, at.y() - 8, 16, 16);
        }
    }
    return out;
}

void paintNodes(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme,
                const QRegion& within) {
    p.setRenderHint(QPainter::Antialiasing);
    for (const NodeItem& node : scene.nodes) {
        if (!within.intersects(nodeBox(node, layout).toAlignedRect())) continue;
        const QColor background = nodeBackgroundColor(scene, node.id, theme);
        if (layout.hasCards()) {
            // A node that has the keyboard focus looks selected.
            NodeItem card = node;
            card.isSelected = node.isSelected || node.id == scene.focusedNode;
            paintNodeCard(p, card, layout, theme);
            paintNodeNotes(p, node, layout, theme, background);
            paintClients(p, node, layout, theme);
            continue;
        }
        paintNodeNotes(p, node, layout, theme, background);
        paintClients(p, node, layout, theme);
        paintNodeCircle(p, node, layout, theme, background);
        NodeLabel(node, layout).paint(p, node, theme, background);
        if (node.id != scene.focusedNode) continue;
        p.setPen(QPen(theme.accent, 2));
        p.setBrush(Qt::NoBrush);
        paintShape(p, node, layout.nodeCenters.at(node.id), layout.nodeRadius + FocusGap);
    }
}

}  // namespace qs::views
