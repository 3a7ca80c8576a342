#include "app/gui/views/topology/paxos_layout.h"

#include <QtMath>
#include <algorithm>
#include <cmath>

namespace qs::views {

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr qreal CompactHeight = 520;  ///< Below this height, the layout uses tighter spacing.
constexpr qreal TitlesHeight = 30;
constexpr qreal BoxWidth = 240;
/// Width of an acceptor's box with two lines of text. The box is narrow to leave space for message cards.
constexpr qreal NarrowBoxWidth = 190;
constexpr qreal BoxHeight = 100;
constexpr qreal MinBoxHeight = 26;
constexpr qreal BoxGap = 16;
constexpr qreal MaxDiscRadius = 43;
constexpr qreal MinDiscRadius = 9;
constexpr int LinesBelow = 2;  ///< Lines of text below a disc, or below a box in the ring layout.

class PaxosPlacer {
public:
    PaxosPlacer(const PaxosRules& rules, QSizeF size, qreal scale) : m_rules(rules), m_size(size), m_scale(scale) {}

    TopologyLayout place() {
        const bool isCompact = m_size.height() < CompactHeight * m_scale;
        const qreal margin = (isCompact ? 8 : 14) * m_scale;
        const qreal headline = (isCompact ? 36 : 44) * m_scale;
        const qreal tallies = (isCompact ? 80 : 108) * m_scale;
        m_out.size = m_size;
        m_out.scale = m_scale;
        m_out.headlineArea = QRectF(margin, margin, m_size.width() - 2 * margin, headline);
        m_out.tallyArea = QRectF(0, m_size.height() - tallies, m_size.width(), tallies);
        m_area = QRectF(QPointF(0, m_out.headlineArea.bottom() + margin / 2), m_out.tallyArea.topRight());
        m_area.adjust(margin, 0, -margin, -margin / 2);
        if (m_rules.proposers == m_rules.acceptors) {
            placeRing();
        } else {
            m_area.setTop(m_area.top() + TitlesHeight * m_scale);
            const qreal side = std::clamp(m_size.width() * 0.112, 80 * m_scale, 150 * m_scale);
            m_out.nodeRadius = std::min(discRadius(m_rules.proposers.size()), discRadius(m_rules.learners.size()));
            placeDiscs(m_rules.proposers, side);
            placeBoxes(m_size.width() * (isNarrow() ? 0.58 : 0.52));
            placeDiscs(m_rules.learners, m_size.width() - (isNarrow() ? std::min(side, m_size.width() * 0.12) : side));
        }
        m_out.sides.push_back({m_rules.allNodes(), {}, m_area.center()});
        return std::move(m_out);
    }

private:
    void put(NodeId node, QPointF center) {
        m_out.nodeCenters[node] = center;
        m_out.labelSides[node] = LabelSide::Below;
    }

    /// A narrow view has smaller nodes, so that a message fits between two columns.
    bool isNarrow() const { return m_size.width() < 700 * m_scale; }
    qreal slot(int count) const { return m_area.height() / std::max(1, count); }

    qreal discRadius(int count) const {
        const qreal free = slot(count) - (LinesBelow * PaxosLineHeight + 12) * m_scale;
        return std::clamp(free / 2, MinDiscRadius * m_scale, MaxDiscRadius * m_scale / (isNarrow() ? 2 : 1));
    }

    void placeDiscs(const NodeSet& nodes, qreal x) {
        const qreal each = slot(nodes.size());
        const qreal lines = (LinesBelow * PaxosLineHeight + 6) * m_scale;
        qreal y = m_area.top() + each / 2 - lines / 2;
        for (const NodeId node : nodes.nodes()) {
            put(node, {x, y});
            y += each;
        }
    }

    void placeBoxes(qreal x) {
        const int count = m_rules.acceptors.size();
        const qreal step = std::min(slot(count), (BoxHeight + BoxGap * 1.5) * m_scale);
        const qreal height = std::clamp(step - std::min(BoxGap * m_scale, step * 0.14), MinBoxHeight * m_scale,
                                        (isNarrow() ? FullPaxosBoxHeight - 1 : BoxHeight) * m_scale);
        const bool hasTwoLines = height < FullPaxosBoxHeight * m_scale && height > TwoLinePaxosBoxHeight * m_scale;
        const qreal widest = (hasTwoLines ? NarrowBoxWidth : BoxWidth) * m_scale;
        const QSizeF size(std::min(widest, m_size.width() * 0.36), height);
        qreal y = m_area.center().y() - step * (count - 1) / 2;
        for (const NodeId node : m_rules.acceptors.nodes()) {
            m_out.nodeBoxSizes[node] = size;
            put(node, {x, y});
            y += step;
        }
    }

    static int ringRowCount(int nodeCount) {
        if (nodeCount <= 2) return 1;
        if (nodeCount == 3) return 2;
        return nodeCount <= 6 ? 3 : 4;
    }

    /// Arranges three nodes in a triangle, four in a diamond, and more in a ring that starts at the top. Each box has
    /// two lines of text below it.
    void placeRing() {
        const std::vector<NodeId> nodes = m_rules.allNodes().nodes();
        const auto count = static_cast<int>(nodes.size());
        const qreal lines = (LinesBelow * PaxosLineHeight + 4) * m_scale;
        const int rows = ringRowCount(count);
        const qreal height =
            std::clamp(m_area.height() / rows - lines - 4, MinBoxHeight * m_scale, BoxHeight * m_scale);
        const QSizeF size(std::min(BoxWidth * m_scale, m_area.width() * (count > 6 ? 0.22 : 0.3)), height);
        const qreal wide = std::min((m_area.width() - size.width()) / 2, 380 * m_scale);
        const qreal high = std::max(0.0, (m_area.height() - height - lines) / 2);
        const QPointF middle = m_area.center() - QPointF(0, lines / 2);
        for (int i = 0; i < count; ++i) {
            const int turned = count == 3 || count == 4 ? i - 1 : i;
            const qreal angle = 2 * M_PI * turned / count;
            QPointF at(std::sin(angle) * wide, -std::cos(angle) * high);
            if (count <= 2) at = {count == 1 ? 0 : (2 * i - 1) * wide, 0};
            if (count == 3) at = {turned * wide, turned == 0 ? -high : high};
            m_out.nodeBoxSizes[nodes[static_cast<std::size_t>(i)]] = size;
            put(nodes[static_cast<std::size_t>(i)], middle + at);
        }
        m_out.nodeRadius = height / 2;
    }

    const PaxosRules& m_rules;
    const QSizeF m_size;
    const qreal m_scale;
    QRectF m_area;
    TopologyLayout m_out;
};

}  // namespace

TopologyLayout computePaxosLayout(const PaxosRules& rules, QSizeF size, qreal scale) {
    return PaxosPlacer(rules, size, scale).place();
}

}  // namespace qs::views
