#include "app/gui/views/topology/paxos_scene.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/model/text/paxos_text.h"

namespace qs::views {

namespace {

/// Maximum number of ballots with a tally. The view shows as many of them as fit.
constexpr std::size_t MaxTallies = 4;

class PaxosSceneBuilder {
    Q_DECLARE_TR_FUNCTIONS(PaxosScene)
public:
    explicit PaxosSceneBuilder(const model::TraceIndex& index)
        : m_state(index.shownState()), m_paxos(m_state.paxos()), m_tables(index.tables()), m_rules(m_paxos.rules()) {}

    PaxosScene make(const model::TraceIndex& index) const {
        PaxosScene out;
        out.rules = m_rules;
        const model::PaxosStatus status = model::paxosStatus(index.shownState(), m_tables);
        out.headline = status.text;
        out.headlineValue = value(status.value);
        out.headlineReportsViolation = status.isUnsafe;
        for (const auto& [id, node] : index.nodes())
            out.nodes.push_back(nodeItem(id));
        for (const Ballot ballot : shownBallots())
            out.tallies.push_back(tally(ballot, m_paxos.ballots().at(ballot)));
        return out;
    }

private:
    ui::IndexedPaxosValue value(trace::TextRef ref) const {
        return ref.index == 0 ? ui::IndexedPaxosValue()
                              : ui::IndexedPaxosValue{toQString(m_tables.text(ref)), m_paxos.indexOf(ref)};
    }
    static QString ballotText(Ballot ballot) { return ballot ? toQString(ballot) : QString(); }

    PaxosNodeItem nodeItem(NodeId id) const {
        const model::PaxosNodeState& node = m_paxos.node(id);
        PaxosNodeItem out;
        out.id = id;
        out.name = model::nodeDisplayName(id, m_tables);
        out.requestedValue = value(node.requestedValue);
        out.proposedValue = value(node.proposedValue);
        out.ballot = ballotText(node.ballot);
        out.promisedBallot = ballotText(model::effectivePromise(m_state, id));
        out.isPersistingPromise = bool(node.pendingPromise);
        out.acceptedValue = value(node.acceptedValue);
        out.acceptedBallot = ballotText(node.acceptedBallot);
        out.isValueUnreadable = node.isAcceptedValueUnreadable;
        out.learnedValue = value(node.learnedValue);
        return out;
    }

    /// Returns the most recent ballots and those that chose a value.
    std::vector<Ballot> shownBallots() const {
        std::vector<Ballot> out;
        for (const model::ChosenValue& chosen : m_paxos.chosenValues())
            if (m_paxos.ballots().contains(chosen.ballot) && out.size() < MaxTallies) out.push_back(chosen.ballot);
        const auto& all = m_paxos.ballots();
        for (auto it = all.rbegin(); it != all.rend() && out.size() < MaxTallies; ++it)
            if (std::ranges::find(out, it->first) == out.end()) out.push_back(it->first);
        std::ranges::sort(out);
        return out;
    }

    BallotTallyItem tally(Ballot ballot, const model::BallotState& view) const {
        BallotTallyItem out;
        out.title = tr("Ballot %1").arg(toQString(ballot));
        out.value = value(view.value);
        // A ballot also counts as chosen if a quorum accepts a value that an earlier ballot already chose.
        out.isChosen = std::ranges::any_of(m_paxos.chosenValues(), [&](const model::ChosenValue& chosen) {
            return chosen.ballot == ballot || (chosen.value == view.value && m_rules.isQuorum(view.acceptedBy));
        });
        const NodeSet counted = out.value ? view.acceptedBy : view.promisedBy;
        for (const NodeId acceptor : m_rules.acceptors.nodes())
            out.acceptors.push_back({.id = acceptor,
                                     .isLogged = view.promisedBy.contains(acceptor),
                                     .isAcknowledged = counted.contains(acceptor),
                                     .isUnreachable = !m_state.node(acceptor).isAlive});
        out.summary = out.value ? acceptanceSummary(ballot, view, out.isChosen) : promiseSummary(ballot, view);
        return out;
    }

    QString promiseSummary(Ballot ballot, const model::BallotState& view) const {
        if (view.promisedBy.empty()) {
            return m_paxos.canBallotSucceed(ballot) ? tr("no promises yet") : tr("preempted by a higher ballot");
        }
        const QString who = model::nodesPhrase(view.promisedBy, m_tables);
        if (!m_paxos.canBallotSucceed(ballot)) return tr("promised by %1; preempted").arg(who);
        const int missing = m_paxos.acceptorsNeededForQuorum(view.promisedBy);
        return missing == 0 ? tr("promised by %1 (quorum)").arg(who)
                            : tr("promised by %1; %n more needed", nullptr, missing).arg(who);
    }

    QString acceptanceSummary(Ballot ballot, const model::BallotState& view, bool isChosen) const {
        const QString who = model::nodesPhrase(view.acceptedBy, m_tables);
        const int missing = m_paxos.acceptorsNeededForQuorum(view.acceptedBy);
        if (isChosen && missing > 0)
            return view.acceptedBy.empty() ? tr("chosen, but no acceptor still has it")
                                           : tr("chosen, but now held only by %1").arg(who);
        if (isChosen)
            return tr("chosen: accepted by %1 (%2 of %3)")
                .arg(who)
                .arg(view.acceptedBy.size())
                .arg(m_rules.acceptors.size());
        const bool isPreempted = !m_paxos.canBallotSucceed(ballot);
        if (view.acceptedBy.empty()) return isPreempted ? tr("preempted by a higher ballot") : tr("not accepted yet");
        return isPreempted ? tr("accepted by %1; preempted").arg(who)
                           : tr("accepted by %1; %n more needed", nullptr, missing).arg(who);
    }

    const model::ClusterState& m_state;
    const model::PaxosState& m_paxos;
    const trace::Tables& m_tables;
    const PaxosRules& m_rules;
};

}  // namespace

PaxosScene buildPaxosScene(const model::TraceIndex& index) {
    return PaxosSceneBuilder(index).make(index);
}

}  // namespace qs::views
