#include "app/views/topology/paxos_scene.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/model/store/text.h"
#include "app/model/text/paxos_text.h"

namespace qs::app {

namespace {

/// Maximum number of ballots with a tally. The view shows as many of them as fit.
constexpr std::size_t MaxTallies = 4;

class PaxosSceneBuilder {
    Q_DECLARE_TR_FUNCTIONS(PaxosScene)
public:
    explicit PaxosSceneBuilder(const TraceIndex& index)
        : m_state(index.shownState()), m_paxos(m_state.paxos()), m_tables(index.tables()), m_rules(m_paxos.rules()) {}

    PaxosScene make(const TraceIndex& index) const {
        PaxosScene out;
        out.rules = m_rules;
        const PaxosStatus status = paxosStatus(index.shownState(), m_tables);
        out.headline = status.text;
        out.headlineValue = value(status.value);
        out.headlineReportsViolation = status.isUnsafe;
        for (const auto& [id, node] : index.nodes())
            out.nodes.push_back(nodeItem(id));
        for (const Ballot ballot : shownBallots())
            out.tallies.push_back(tally(ballot, m_paxos.ballots().at(ballot)));
        return out;
    }

    /// Describes the node's state, one sentence per entry.
    QStringList describe(NodeId id) const {
        const PaxosNodeItem node = nodeItem(id);
        QStringList out;
        const bool isAlive = m_state.node(id).isAlive;
        if (m_rules.proposers.contains(id) && isAlive) {
            out << (node.requestedValue ? tr("A client requested the value %1.").arg(node.requestedValue.name)
                                        : tr("No client has requested a value."));
            if (node.proposedValue) {
                out << tr("Proposing %1 in ballot %2.").arg(node.proposedValue.name, node.ballot);
            } else if (!node.ballot.isEmpty()) {
                out << tr("Collecting promises for ballot %1.").arg(node.ballot);
            }
        }
        if (m_rules.acceptors.contains(id)) {
            out << (node.promisedBallot.isEmpty() && !isAlive ? tr("No promise is stored on disk.")
                    : node.promisedBallot.isEmpty()           ? tr("No promise made yet.")
                    : !isAlive
                        ? tr("The promise to reject ballots below %1 is stored on disk.").arg(node.promisedBallot)
                    : node.isPersistingPromise
                        ? tr("Promising to reject ballots below %1. The reply is sent once the promise is on disk.")
                              .arg(node.promisedBallot)
                        : tr("Promised to reject ballots below %1.").arg(node.promisedBallot));
            if (node.isValueUnreadable) {
                out << tr("The accepted value is unreadable.");
            } else {
                out << (node.acceptedValue
                            ? tr("Accepted %1 in ballot %2.").arg(node.acceptedValue.name, node.acceptedBallot)
                            : tr("No value accepted."));
            }
        }
        if (node.learnedValue) out << tr("Learned that %1 was chosen.").arg(node.learnedValue.name);
        if (!node.learnedValue && isAlive && m_rules.learners.contains(id))
            out << tr("Has not learned the chosen value yet.");
        return out;
    }

private:
    IndexedPaxosValue value(trace::TextRef ref) const {
        return ref.index == 0 ? IndexedPaxosValue()
                              : IndexedPaxosValue{toQString(m_tables.text(ref)), m_paxos.indexOf(ref)};
    }
    static QString ballotText(Ballot ballot) { return ballot ? toQString(ballot) : QString(); }

    /// Returns the promise that a crashed acceptor will recover from disk when it restarts.
    Ballot onDisk(const PaxosNodeState& node) const {
        return m_rules.variant == ProtocolVariant::VolatilePromises ? node.acceptedBallot : node.promisedBallot;
    }

    PaxosNodeItem nodeItem(NodeId id) const {
        const PaxosNodeState& node = m_paxos.node(id);
        PaxosNodeItem out;
        out.id = id;
        out.name = nodeDisplayName(id, m_tables);
        out.requestedValue = value(node.requestedValue);
        out.proposedValue = value(node.proposedValue);
        out.ballot = ballotText(node.ballot);
        out.promisedBallot = ballotText(m_state.node(id).isAlive ? node.minAcceptableBallot() : onDisk(node));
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
        for (const ChosenValue& chosen : m_paxos.chosenValues())
            if (m_paxos.ballots().contains(chosen.ballot) && out.size() < MaxTallies) out.push_back(chosen.ballot);
        const auto& all = m_paxos.ballots();
        for (auto it = all.rbegin(); it != all.rend() && out.size() < MaxTallies; ++it)
            if (std::ranges::find(out, it->first) == out.end()) out.push_back(it->first);
        std::ranges::sort(out);
        return out;
    }

    BallotTallyItem tally(Ballot ballot, const BallotState& view) const {
        BallotTallyItem out;
        out.title = tr("Ballot %1").arg(toQString(ballot));
        out.value = value(view.value);
        // A ballot also counts as chosen if a quorum accepts a value that an earlier ballot already chose.
        out.isChosen = std::ranges::any_of(m_paxos.chosenValues(), [&](const ChosenValue& chosen) {
            return chosen.ballot == ballot || (chosen.value == view.value && m_rules.isQuorum(view.acceptedBy));
        });
        out.hasQuorum = m_rules.isQuorum(out.value ? view.acceptedBy : view.promisedBy);
        for (const NodeId acceptor : m_rules.acceptors.nodes())
            out.acceptorStates.push_back(view.acceptedBy.contains(acceptor)   ? 2
                                         : view.promisedBy.contains(acceptor) ? 1
                                                                              : 0);
        out.summary = out.value ? acceptanceSummary(ballot, view, out.isChosen) : promiseSummary(ballot, view);
        return out;
    }

    QString promiseSummary(Ballot ballot, const BallotState& view) const {
        if (view.promisedBy.empty()) {
            return m_paxos.canBallotSucceed(ballot) ? tr("no promises yet") : tr("preempted by a higher ballot");
        }
        const QString who = nodesPhrase(view.promisedBy, m_tables);
        if (!m_paxos.canBallotSucceed(ballot)) return tr("promised by %1; preempted").arg(who);
        const int missing = m_paxos.acceptorsNeededForQuorum(view.promisedBy);
        return missing == 0 ? tr("promised by %1 (quorum)").arg(who)
                            : tr("promised by %1; %n more needed", nullptr, missing).arg(who);
    }

    QString acceptanceSummary(Ballot ballot, const BallotState& view, bool isChosen) const {
        const QString who = nodesPhrase(view.acceptedBy, m_tables);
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

    const ClusterState& m_state;
    const PaxosState& m_paxos;
    const trace::Tables& m_tables;
    const PaxosRules& m_rules;
};

}  // namespace

PaxosScene buildPaxosScene(const TraceIndex& index) {
    return PaxosSceneBuilder(index).make(index);
}

QString paxosNodeToolTip(NodeId node, const TraceIndex& index) {
    return PaxosSceneBuilder(index).describe(node).join(u'\n');
}

}  // namespace qs::app
