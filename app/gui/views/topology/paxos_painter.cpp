#include "app/gui/views/topology/paxos_painter.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <algorithm>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/value_mark.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/topology/geometry.h"
#include "app/gui/views/topology/paxos_layout.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

namespace {

class PaxosPainter {
    Q_DECLARE_TR_FUNCTIONS(PaxosScene)
public:
    PaxosPainter(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme)
        : m_p(p), m_scene(scene), m_paxos(*scene.paxos), m_layout(layout), m_theme(theme), m_scale(layout.scale) {}

    void paint() {
        m_p.setRenderHint(QPainter::Antialiasing);
        paintHeadline();
        if (!m_paxos.hasCombinedRoles()) paintTitles();
        for (std::size_t i = 0; i < m_scene.nodes.size(); ++i)
            paintNode(m_scene.nodes[i], m_paxos.nodes[i]);
        paintTallies();
    }

    std::vector<QRectF> occupiedBoxes() const {
        std::vector<QRectF> out;
        for (std::size_t i = 0; i < m_scene.nodes.size(); ++i) {
            out.push_back(nodeRect(m_layout, m_scene.nodes[i].id));
            QPointF at = textAnchor(m_scene.nodes[i]);
            const qreal height = PaxosLineHeight * m_scale;
            for (const ui::PaxosValueLabel& line : textLinesOf(m_scene.nodes[i], m_paxos.nodes[i])) {
                out.emplace_back(at.x() - line.width() / 2, at.y() - height / 2, line.width(), height);
                at.ry() += height;
            }
        }
        return out;
    }

private:
    static QFont normalFont(bool bold = false) { return ui::uiFont(ui::FontSize::Body, bold); }
    static QFont smallFont(bool bold = false) { return ui::uiFont(ui::FontSize::Table, bold); }

    // --- Headline and titles ---------------------------------------------------------------------------------------

    void paintHeadline() {
        if (m_paxos.headline.isEmpty()) return;

        const QRectF& area = m_layout.headlineArea;
        const QFont font = uiFont(ui::FontSize::Caption, true);
        const qreal half = m_paxos.headlineValue ? 8 * m_scale : 0;
        const qreal gap = half > 0 ? 14 * m_scale : 0;
        const qreal edge = 20 * m_scale;
        const QFontMetricsF metrics(font);
        const QString text = ui::elideWords(m_paxos.headline, font, area.width() - 2 * (edge + half) - gap);
        const qreal width = metrics.horizontalAdvance(text) + 2 * (edge + half) + gap + 2;
        const QRectF box(area.center().x() - width / 2, area.top(), width, area.height());
        const int number = m_paxos.headlineValue.index;
        if (m_paxos.headlineReportsViolation) {
            m_p.setPen(QPen(m_theme.statusError, 1.5));
            m_p.setBrush(m_theme.errorTint);
        } else if (m_paxos.headlineValue) {
            m_p.setPen(QPen(ui::valueColor(number, m_theme), 1.5));
            m_p.setBrush(ui::valueFill(number, m_theme));
        } else {
            m_p.setPen(QPen(m_theme.border, 1.5));
            m_p.setBrush(m_theme.surface);
        }
        m_p.drawRoundedRect(box, 6, 6);
        const QPointF mark(box.left() + edge + half, box.center().y());
        if (half > 0) ui::paintValueMarker(m_p, number, mark, half, ui::valueColor(number, m_theme));
        ui::drawText(m_p, font, m_theme.text, box.adjusted(edge + 2 * half + gap, 0, 0, 0),
                     Qt::AlignLeft | Qt::AlignVCenter, text);
    }

    void paintTitles() {
        const qreal y = m_layout.headlineArea.bottom() + 18 * m_scale;
        const auto write = [&](const NodeSet& nodes, const QString& text) {
            if (nodes.empty()) return;
            const qreal x = m_layout.nodeCenters.at(nodes.nodes().front()).x();
            ui::PaxosValueLabel(m_theme)
                .add(text, uiFont(ui::FontSize::Button, true), m_theme.mutedText)
                .paintCentered(m_p, {x, y});
        };
        write(m_paxos.rules.proposers, tr("Proposers"));
        write(m_paxos.rules.acceptors, tr("Acceptors"));
        write(m_paxos.rules.learners, tr("Learners"));
    }

    // --- Nodes -----------------------------------------------------------------------------------------------------

    bool isBox(const NodeItem& node) const { return m_layout.nodeBoxSizes.contains(node.id); }

    /// Returns the center of the first line of text below the node.
    QPointF textAnchor(const NodeItem& node) const {
        const QRectF shape = nodeRect(m_layout, node.id);
        return {shape.center().x(), shape.bottom() + (PaxosLineHeight / 2 + 4) * m_scale};
    }

    void paintNode(const NodeItem& node, const PaxosNodeItem& info) {
        const QRectF shape = nodeRect(m_layout, node.id);
        if (isBox(node)) {
            paintBox(node, shape);
            paintVotes(node, info, shape);
        } else {
            paintNodeCircle(m_p, node, m_layout, m_theme, m_theme.surface);
        }
        if (!node.faultDescriptions.isEmpty())
            ui::paintIcon(m_p, ui::Icon::Warning, QRectF(shape.topLeft() - QPointF(8, 8), QSizeF(18, 18)),
                          m_theme.statusError);
        if (node.id == m_scene.focusedNode) paintFrame(shape.adjusted(-6, -6, 6, 6), isBox(node));
        QPointF at = textAnchor(node);
        for (const ui::PaxosValueLabel& line : textLinesOf(node, info)) {
            line.paintCentered(m_p, at);
            at.ry() += PaxosLineHeight * m_scale;
        }
    }

    void paintFrame(const QRectF& shape, bool isBox) {
        m_p.setPen(QPen(m_theme.accent, 2));
        m_p.setBrush(Qt::NoBrush);
        if (isBox) return m_p.drawRoundedRect(shape, 9, 9);
        m_p.drawEllipse(shape);
    }

    void paintBox(const NodeItem& node, const QRectF& box) {
        if (node.isSelected) {
            ui::drawRoundedRect(m_p, QPen(m_theme.accent, 2), m_theme.selectionBackground, box.adjusted(-6, -6, 6, 6),
                                9);
        }
        constexpr qreal Rim = 30;  // a node's box gets the same outline width as a round node of this radius
        ui::drawRoundedRect(m_p, nodeOutlinePen(node, Rim, m_theme), roleTint(node, m_theme), box, 6);
        if (node.isCrashed) paintHatching(m_p, box, m_theme);
        const qreal r = std::min(box.height() / 2, 34 * m_scale);
        paintStatusBadge(m_p, node, box.topRight() - QPointF(r, -r) * 0.74, r, m_theme.surface, m_theme);
    }

    /// Paints an acceptor's name, its promise and its accepted value.
    void paintVotes(const NodeItem& node, const PaxosNodeItem& info, const QRectF& box) {
        const QColor ink = node.alive ? m_theme.text : m_theme.downNode;
        const QColor pale = node.alive ? m_theme.mutedText : m_theme.downNode;
        QString promised;
        if (info.promisedBallot.isEmpty()) {
            promised = node.alive ? tr("no promise yet") : tr("no promise on disk");
        } else if (node.alive) {
            promised = info.isPersistingPromise ? tr("writing promise") : tr("promised");
        } else {
            promised = tr("promise on disk");
        }

        const qreal left = box.left() + 16 * m_scale;
        if (box.height() < FullPaxosBoxHeight * m_scale) {
            ui::PaxosValueLabel line(m_theme);
            line.add(info.name, uiFont(ui::FontSize::Button, true), ink).add(promised, smallFont(), pale);
            line.add(info.promisedBallot, smallFont(true), ink);
            const qreal half = PaxosLineHeight * m_scale / 2;
            const bool hasTwoLines = info.acceptedValue && box.height() > TwoLinePaxosBoxHeight * m_scale;
            if (info.acceptedValue && !hasTwoLines) line.add(info.acceptedValue, smallFont(true));
            line.paint(m_p, {left, box.center().y() - (hasTwoLines ? half : 0)});
            if (!hasTwoLines) return;
            return ui::PaxosValueLabel(m_theme)
                .add(info.acceptedValue, smallFont(true))
                .add(tr("in %1", "a ballot").arg(info.acceptedBallot), smallFont(), pale)
                .paint(m_p, {left, box.center().y() + half});
        }
        const qreal side = 42 * m_scale;
        paintNodeBadge(m_p, {left, box.center().y() - side / 2, side, side}, info.name, roleColor(node, m_theme),
                       m_theme);
        QRectF vote = box.adjusted(76 * m_scale, box.height() * 0.53, -14 * m_scale, -box.height() * 0.13);
        ui::PaxosValueLabel(m_theme)
            .add(promised, smallFont(), pale)
            .add(info.promisedBallot, normalFont(true), ink)
            .paint(m_p, {vote.left() + 6, box.top() + box.height() * 0.31});
        const QColor color = ui::valueColor(info.acceptedValue.index, m_theme);
        QPen frame(info.acceptedValue ? color : m_theme.controlBorder, 1.5);
        if (info.isValueUnreadable) frame.setColor(m_theme.statusError);
        if (!info.acceptedValue || info.isValueUnreadable) frame.setDashPattern({3, 2.5});
        m_p.setPen(frame);
        m_p.setBrush(info.acceptedValue && !info.isValueUnreadable ? ui::valueFill(info.acceptedValue.index, m_theme)
                                                                   : QColor(Qt::transparent));
        m_p.drawRoundedRect(vote, 5, 5);
        if (info.isValueUnreadable || !info.acceptedValue) {
            const QString none = info.isValueUnreadable ? tr("unreadable") : tr("nothing accepted");
            return ui::PaxosValueLabel(m_theme)
                .add(none, smallFont(), info.isValueUnreadable ? m_theme.statusError : pale)
                .paintCentered(m_p, vote.center());
        }
        const qreal y = vote.center().y();
        ui::PaxosValueLabel(m_theme)
            .add(info.acceptedValue, normalFont(true))
            .paint(m_p, {vote.left() + 10 * m_scale, y});
        ui::PaxosValueLabel in(m_theme);
        in.add(tr("in %1", "a ballot").arg(info.acceptedBallot), smallFont(), pale);
        in.paint(m_p, {vote.right() - 10 * m_scale - in.width(), y});
    }

    /// Returns up to two lines of text to show below the node: its requested and proposed values, or its learned value.
    std::vector<ui::PaxosValueLabel> textLinesOf(const NodeItem& node, const PaxosNodeItem& info) const {
        std::vector<ui::PaxosValueLabel> out;
        const auto next = [&out](const ui::PaxosValueLabel& line) { out.push_back(line); };
        const auto state = [&](const QString& text) {
            next(ui::PaxosValueLabel(m_theme).add(text, normalFont(true), m_theme.mutedText));
        };
        if (!node.alive && !m_paxos.hasCombinedRoles() && !m_paxos.rules.acceptors.contains(node.id))
            state(node.hasStarted ? tr("crashed") : tr("not started"));
        if (m_paxos.rules.proposers.contains(node.id)) {
            const ui::IndexedPaxosValue& outgoing = info.proposedValue ? info.proposedValue : info.requestedValue;
            if (!node.alive && outgoing)
                next(ui::PaxosValueLabel(m_theme)
                         .add(outgoing, smallFont(), m_theme.mutedText)
                         .add(info.ballot, smallFont(), m_theme.mutedText));
            if (!node.alive) return out;
            if (info.requestedValue && !(m_paxos.hasCombinedRoles() && info.proposedValue))
                next(ui::PaxosValueLabel(m_theme)
                         .add(tr("wants"), normalFont(), m_theme.mutedText)
                         .add(info.requestedValue, normalFont(true)));
            if (info.proposedValue) {
                next(ui::PaxosValueLabel(m_theme)
                         .add(tr("proposes"), smallFont(), m_theme.mutedText)
                         .add(info.proposedValue, smallFont(true))
                         .add(info.ballot, smallFont(), m_theme.mutedText));
            } else if (!info.ballot.isEmpty()) {
                next(
                    ui::PaxosValueLabel(m_theme).add(tr("ballot %1").arg(info.ballot), smallFont(), m_theme.mutedText));
            } else if (!m_paxos.hasCombinedRoles()) {
                next(ui::PaxosValueLabel(m_theme).add(tr("no value yet"), smallFont(), m_theme.mutedText));
            }
        }
        if (!node.alive || !m_paxos.rules.learners.contains(node.id)) return out;
        if (m_paxos.hasCombinedRoles()) {
            if (info.learnedValue)
                next(ui::PaxosValueLabel(m_theme)
                         .add(tr("learned"), smallFont(), m_theme.mutedText)
                         .add(info.learnedValue, smallFont(true)));
            return out;
        }
        next(ui::PaxosValueLabel(m_theme).add(tr("learned"), normalFont(), m_theme.mutedText));
        next(info.learnedValue ? ui::PaxosValueLabel(m_theme).add(info.learnedValue, normalFont(true))
                               : ui::PaxosValueLabel(m_theme).add(tr("nothing", "a learner has not learned a value"),
                                                                  normalFont(true), m_theme.text));
        return out;
    }

    // --- Tallies ---------------------------------------------------------------------------------------------------

    void paintTallies() {
        const QRectF& area = m_layout.tallyArea;
        if (m_paxos.tallies.empty()) {
            const QString text = tr("No ballots yet. Vote tallies will appear here.");
            return ui::PaxosValueLabel(m_theme)
                .add(text, normalFont(), m_theme.mutedText)
                .paintCentered(m_p, area.center());
        }
        constexpr qreal MinTallyWidth = 300;
        constexpr qreal MaxTallyWidth = 460;
        constexpr qreal TallyHeight = 72;
        const auto fit = std::max<std::size_t>(2, static_cast<std::size_t>(area.width() / (MinTallyWidth * m_scale)));
        const std::vector<BallotTallyItem> shown = selectTallies(fit, m_paxos.tallies);
        const qreal width = std::min(area.width() / static_cast<qreal>(shown.size()), MaxTallyWidth * m_scale);
        QRectF box(area.left(), area.center().y() - TallyHeight * m_scale / 2, width, TallyHeight * m_scale);
        for (const BallotTallyItem& tally : shown) {
            paintTally(tally, box.adjusted(6 * m_scale, 0, -6 * m_scale, 0));
            box.translate(width, 0);
        }
    }

    void paintTally(const BallotTallyItem& tally, const QRectF& box) {
        const QColor color = tally.value ? ui::valueColor(tally.value.index, m_theme) : m_theme.followerNode;
        ui::drawRoundedRect(m_p, QPen(tally.isChosen ? color : m_theme.controlBorder, 1), m_theme.surface, box, 6);

        const QRectF row = box.adjusted(4, box.height() / 3, -4, -box.height() / 3);
        paintTallyMarks(m_p, tally.acceptors, m_scene, row, color, m_theme);

        ui::PaxosValueLabel title(m_theme);
        title.add(tally.title, smallFont(true), m_theme.text);
        if (tally.value) {
            title.add(tally.value, smallFont(true));
        } else {
            title.add(tr("no value yet"), smallFont(), m_theme.mutedText);
        }
        title.paintCentered(m_p, row.center() - QPointF(0, row.height()));

        const QFont font = uiFont(ui::FontSize::Small);
        ui::drawText(m_p, font, m_theme.text, row.translated(0, row.height()), Qt::AlignCenter,
                     ui::elideWords(tally.summary, font, row.width()));
    }

    QPainter& m_p;
    const TopologyScene& m_scene;
    const PaxosScene& m_paxos;
    const TopologyLayout& m_layout;
    const Theme& m_theme;
    const qreal m_scale;
};

}  // namespace

std::vector<BallotTallyItem> selectTallies(std::size_t maxCount, std::vector<BallotTallyItem> tallies) {
    while (tallies.size() > maxCount) {
        const auto newest = tallies.end() - 1;
        const auto old =
            std::find_if(tallies.begin(), newest, [](const BallotTallyItem& each) { return !each.isChosen; });
        tallies.erase(old == newest ? tallies.begin() : old);
    }
    return tallies;
}

std::vector<QRectF> paintPaxosScene(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout,
                                    const Theme& theme) {
    PaxosPainter painter(p, scene, layout, theme);
    painter.paint();
    return painter.occupiedBoxes();
}

}  // namespace qs::views
