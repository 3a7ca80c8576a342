#include "app/gui/tabs/learn/quorum_diagram.h"

#include <algorithm>
#include <functional>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/common/message_style.h"
#include "app/model/text/paxos_text.h"

namespace qs::tabs {

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr int QuorumRowHeight = 26;
constexpr int QuorumPadding = 8;
constexpr int QuorumLegendHeight = 16;

}  // namespace

QuorumDiagram::QuorumDiagram(QWidget* parent) : QWidget(parent) {
    setAccessibleName(tr("Quorums"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

QList<QuorumRow> QuorumDiagram::zabQuorums(const model::TraceIndex& index) {
    const std::deque<model::Caption>& captions = index.captions().captions();
    const auto election = std::find_if(captions.rbegin(), captions.rend(),
                                       std::mem_fn(&model::Caption::is<model::caption::LeaderElected>));
    if (election == captions.rend()) return {};
    QList<QuorumRow> out{{tr("Voted for node %1").arg(toQString(election->record.node)),
                          election->as<model::caption::LeaderElected>()->voters}};

    const auto commit =
        std::find_if(election, captions.rend(), std::mem_fn(&model::Caption::is<model::caption::Committed>));
    if (commit != captions.rend()) {
        const auto& e = commit->event<trace::Committed>();
        out.prepend({tr("First ACKs for %1").arg(toQString(e.zxid)), NodeSet(e.acks)});
    }
    return out;
}

QList<QuorumRow> QuorumDiagram::paxosQuorums(const model::TraceIndex& index) {
    const auto& ballots = index.liveState().paxos().ballots();
    if (ballots.empty()) return {};

    const auto accepted = [&index](const auto& ballot) {
        // An acceptor that has lost its disk still belongs to the quorum that chose the value.
        NodeSet nodes = ballot.second.acceptedBy;
        for (const model::Caption& caption : index.captions().captions()) {
            const auto* chosen = trace::as<trace::ValueChosen>(caption.record);
            if (chosen && chosen->ballot == ballot.first) nodes = nodes.unite(NodeSet(chosen->acceptors));
        }
        return QuorumRow{tr("Accepted %1 in %2").arg(index.textOf(ballot.second.value), toQString(ballot.first)),
                         nodes};
    };

    const auto newest = ballots.rbegin();
    const QuorumRow promised{tr("Promised %1").arg(toQString(newest->first)), newest->second.promisedBy};

    const auto earlier = std::find_if(std::next(newest), ballots.rend(),
                                      [](const auto& each) { return !each.second.acceptedBy.empty(); });
    if (earlier != ballots.rend()) return {accepted(*earlier), promised};
    if (newest->second.acceptedBy.empty()) return {promised};
    return {promised, accepted(*newest)};
}

void QuorumDiagram::showLatestQuorums(const model::TraceIndex& index) {
    NodeSet voters;
    if (index.traits().hasRoles) {
        m_rows = paxosQuorums(index);
        voters = index.settings().paxosRules.acceptors;
    } else {
        m_rows = zabQuorums(index);
        voters = index.membership().voters;
    }

    m_voters.clear();
    for (const NodeId node : voters.nodes())
        m_voters[node] = index.nameOf(node);

    QStringList lines;
    for (const QuorumRow& row : m_rows)
        lines << tr("%1: %2").arg(row.label, model::nodesPhrase(row.nodes, index.tables()));
    setAccessibleDescription(lines.join(u'\n'));
    updateGeometry();
    update();
}

NodeSet QuorumDiagram::intersection() const {
    return m_rows.size() == 2 ? m_rows.first().nodes.intersect(m_rows.last().nodes) : NodeSet();
}

QSize QuorumDiagram::sizeHint() const {
    return {0, ui::scaled(QuorumRowHeight * static_cast<int>(m_rows.size()) + 2 * QuorumPadding +
                          (intersection().empty() ? 0 : QuorumLegendHeight))};
}

void QuorumDiagram::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Theme theme = ui::themeOf(palette());
    ui::paintRoundedBox(p, rect(), theme.surface, theme.border);

    const int padding = ui::scaled(QuorumPadding);
    const int step = ui::scaled(QuorumRowHeight);
    const QRect inside = rect().adjusted(padding + 4, padding, -padding - 4, -padding);
    const QFont font = ui::uiFont(ui::FontSize::Table);
    const auto countOf = [this](const QuorumRow& row) {
        return tr("%1 of %2").arg(row.nodes.size()).arg(m_voters.size());
    };
    int countWidth = 0;
    for (const QuorumRow& row : m_rows)
        countWidth = std::max(countWidth, QFontMetrics(font).horizontalAdvance(countOf(row)));
    const int left = inside.right() - countWidth - padding - step * static_cast<int>(m_voters.size());

    // Each voter has a column, which is outlined if the voter belongs to both quorums.
    int x = left;
    for (const auto& [node, name] : m_voters) {
        if (intersection().contains(node))
            ui::paintRoundedBox(p, QRect(x, inside.top() - 1, step, 2 * step + 2), theme.selectionBackground,
                                theme.accent, 1.5);

        for (int row = 0; row < m_rows.size(); ++row) {
            const QRectF badge = QRectF(x, inside.top() + row * step, step, step).adjusted(3, 3, -3, -3);
            if (m_rows.at(row).nodes.contains(node)) {
                views::paintNodeBadge(p, badge, name, theme.statusOk, theme);
            } else {
                ui::drawEllipse(p, QPen(theme.mutedText, 1, Qt::DotLine), Qt::NoBrush, badge);
            }
        }
        x += step;
    }

    // Each row has its label on the left, and its size on the right.
    p.setFont(font);
    p.setPen(theme.text);
    for (int row = 0; row < m_rows.size(); ++row) {
        const QRect line(inside.left(), inside.top() + row * step, inside.width(), step);
        p.drawText(line, Qt::AlignVCenter,
                   ui::elideWords(m_rows.at(row).label, p.font(), left - line.left(), Qt::ElideMiddle));
        p.drawText(line, Qt::AlignVCenter | Qt::AlignRight, countOf(m_rows.at(row)));
    }

    p.setFont(ui::uiFont(ui::FontSize::Small));
    p.setPen(theme.accent);
    if (!intersection().empty())
        p.drawText(inside.adjusted(0, 0, 0, 2), Qt::AlignBottom | Qt::AlignRight, tr("Outlined: in both quorums"));
}

}  // namespace qs::tabs

#include "moc_quorum_diagram.cpp"
