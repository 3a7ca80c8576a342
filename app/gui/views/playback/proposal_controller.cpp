#include "app/gui/views/playback/proposal_controller.h"

#include <QMenu>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/model/index/trace_index.h"

namespace qs::views {

ProposalController::ProposalController(const model::ViewContext& context, QObject* parent)
    : QObject(parent), m_context(context) {}

NodeId ProposalController::nextProposer() const {
    const model::ClusterState& state = m_context.run.index.shownState();
    NodeId out;
    for (const NodeId node : state.paxos().rules().proposers.nodes()) {
        if (!state.node(node).isAlive || state.node(node).isFrozen) continue;
        if (!out || state.paxos().node(node).ballot < state.paxos().node(out).ballot) out = node;
    }
    return out;
}

std::string ProposalController::nextValue() const {
    const auto& index = m_context.run.index;
    const auto& known = index.shownState().paxos().values();
    const auto isNew = [&](const char* value) {
        return std::ranges::none_of(known, [&](trace::TextRef ref) { return index.tables().text(ref) == value; });
    };
    const auto next = std::ranges::find_if(SampleValues, isNew);
    return next == SampleValues.end() ? SampleValues.front() : *next;
}

QString ProposalController::disabledReason() const {
    const NodeId node = nextProposer();
    return node ? m_context.sink.disabledReason(nextCommand()) : tr("No proposer is running.");
}

QString ProposalController::labelFor(NodeId node, const std::string& value) const {
    return tr("Propose %1 at %2").arg(toQString(value), m_context.run.index.nameOf(node));
}

void ProposalController::proposeNextValue() {
    if (const QString reason = disabledReason(); !reason.isEmpty()) return emit m_context.live.noticePosted(reason);
    m_context.sink.submit(nextCommand());
}

void ProposalController::fillMenu(QMenu& menu, NodeId node) {
    constexpr std::size_t MenuValueCount = 3;
    const model::TraceIndex& index = m_context.run.index;
    const model::NodeState& view = index.shownState().node(node);
    for (std::size_t i = 0; i < MenuValueCount; ++i) {
        const command::Propose command = makeProposeCommand(node, SampleValues[i]);
        const QString reason =
            view.isAlive && !view.isFrozen ? m_context.sink.disabledReason(command) : tr("The node is not running.");
        QAction* action = menu.addAction(ui::lineIcon(ui::Icon::Write), labelFor(node, SampleValues[i]), this,
                                         [this, command] { m_context.sink.submit(command); });
        ui::setAvailability(*action, reason);
    }
}

}  // namespace qs::views

#include "moc_proposal_controller.cpp"
