#include "app/model/text/paxos_text.h"

#include <QCoreApplication>

#include "app/common/strings/to_qstring.h"
#include "engine/base/containers.h"

namespace qs::model {

namespace {

class PaxosText {
    Q_DECLARE_TR_FUNCTIONS(Paxos)
public:
    PaxosText(const ClusterState& state, const trace::Tables& tables)
        : m_paxos(state.paxos()), m_tables(tables), m_choosable(m_paxos.choosableValues(tables)) {}

    PaxosStatus status() const {
        const auto& chosen = m_paxos.chosenValues();
        if (chosen.empty()) return undecided();

        const trace::TextRef value = chosen.front().value;
        if (chosen.size() > 1)
            return {
                .text =
                    tr("%1 and %2 are both chosen, which violates agreement").arg(text(value), text(chosen[1].value)),
                .isUnsafe = true};

        const bool isSafe = !m_choosable.isKnown || m_choosable.values == std::vector{value};
        if (!isSafe)
            return {.text = tr("%1 is chosen, but another value can still be chosen").arg(text(value)),
                    .value = value,
                    .isUnsafe = true};
        return {learnersPattern(value).arg(text(value)), value};
    }

private:
    QString text(trace::TextRef ref) const { return toQString(m_tables.text(ref)); }

    /// Returns a format string that says which nodes have learned the chosen value. Its %1 placeholder stands for the
    /// value.
    QString learnersPattern(trace::TextRef value) const {
        constexpr int MaxNames = 3;
        const NodeSet knowing = m_paxos.nodesThatLearned(value);
        const int count = knowing.size();

        if (count == 0)
            return m_paxos.wasAnyValueLearned() ? tr("%1 is chosen, but no running node knows it")
                                                : tr("%1 is chosen, but no node knows it yet");
        if (knowing == m_paxos.rules().allNodes()) return tr("%1 is chosen, and every node knows it");
        if (count > MaxNames) return tr("%1 is chosen and known to %n node(s)", nullptr, count);
        const QString pattern = count == 1 ? tr("%1 is chosen, and %2 knows it") : tr("%1 is chosen, and %2 know it");
        return pattern.arg(QStringLiteral("%1"), nodesPhrase(knowing, m_tables));
    }

    PaxosStatus undecided() const {
        if (m_paxos.values().empty()) return {tr("No proposals yet: any value can be chosen")};
        const bool isNothingChoosable = !m_choosable.allowsAnyValue && m_choosable.values.empty();
        if (!m_choosable.isKnown || isNothingChoosable) return {tr("Nothing is chosen yet")};
        if (m_choosable.allowsAnyValue) return {tr("Nothing is chosen yet: any value is possible")};

        const trace::TextRef first = m_choosable.values.front();
        if (m_choosable.values.size() == 1) return {tr("Only %1 can be chosen now").arg(text(first)), first};
        QStringList values = toStringList(m_choosable.values, [&](trace::TextRef value) { return text(value); });
        const QString last = values.takeLast();
        return {tr("Only %1 or %2 can be chosen now").arg(values.join(tr(", ", "between values")), last)};
    }

    const PaxosState& m_paxos;
    const trace::Tables& m_tables;
    const ChoosableValues m_choosable;
};

/// Joins the node names into a list. `lastTwo` is the format string that attaches the last name, such as "%1 and %2".
QString joinNames(NodeSet nodes, const trace::Tables& tables, const QString& lastTwo) {
    QStringList names = toStringList(nodes.nodes(), [&](NodeId node) { return nodeDisplayName(node, tables); });
    if (names.size() < 2) return names.join(QString());
    const QString last = names.takeLast();
    return lastTwo.arg(names.join(QCoreApplication::translate("Text", ", ", "between the numbers of nodes")), last);
}

/// Prefixes numeric names with "node" or "nodes".
QString withNodePrefix(NodeSet nodes, const QString& names) {
    if (names.isEmpty() || !names.front().isDigit()) return names;
    return (nodes.size() == 1 ? PaxosText::tr("node %1") : PaxosText::tr("nodes %1")).arg(names);
}

}  // namespace

QString nodeDisplayName(NodeId node, const trace::Tables& tables) {
    return toQString(tables.nameOf(node));
}

QString nodeNameListText(NodeSet nodes, const trace::Tables& tables) {
    return joinNames(nodes, tables, QCoreApplication::translate("Text", "%1 and %2", "the last two numbers of nodes"));
}

QString nodesPhrase(NodeSet nodes, const trace::Tables& tables) {
    return withNodePrefix(nodes, nodeNameListText(nodes, tables));
}

QString nodePhrase(NodeId node, const trace::Tables& tables) {
    return nodesPhrase(NodeSet::of(node), tables);
}

QString nodeAlternativesPhrase(NodeSet nodes, const trace::Tables& tables) {
    return withNodePrefix(nodes, joinNames(nodes, tables, PaxosText::tr("%1 or %2", "the last two names of nodes")));
}

PaxosStatus paxosStatus(const ClusterState& state, const trace::Tables& tables) {
    return PaxosText(state, tables).status();
}

BallotObstacle obstacleOf(Ballot ballot, const ClusterState& state) {
    const PaxosState& paxos = state.paxos();
    if (!paxos.canBallotSucceed(ballot)) return BallotObstacle::Preempted;

    // A value that is in flight no longer depends on its proposer, or on promises.
    auto* known = findValue(paxos.ballots(), ballot);
    if (known && known->value.index != 0) return BallotObstacle::None;

    const PaxosNodeState& proposer = paxos.node(ballot.proposer());
    const bool isInProgress = proposer.ballot == ballot && proposer.isBallotInProgress;
    if (!isInProgress || !state.node(ballot.proposer()).isAlive) return BallotObstacle::Abandoned;

    return paxos.rules().isQuorum(readableAcceptors(paxos)) ? BallotObstacle::None : BallotObstacle::UnreadableVotes;
}

NodeSet readableAcceptors(const PaxosState& paxos) {
    NodeSet out;
    for (const NodeId acceptor : paxos.rules().acceptors.nodes())
        if (!paxos.node(acceptor).isAcceptedValueUnreadable) out.insert(acceptor);
    return out;
}

QString ballotMessageText(MessageKind kind, const trace::SentBallot& content, const trace::Tables& tables) {
    QString out = toQString(kind);
    if (content.ballot) out += u' ' + toQString(content.ballot);
    const QString value = toQString(tables.text(content.value));

    if (content.isFaulty) return PaxosText::tr("%1, vote unreadable").arg(out);
    if (content.requestsBallot) return PaxosText::tr("%1 for a new ballot").arg(out);
    if (kind == MessageKind::Promise && content.other)
        return PaxosText::tr("%1 %4: accepted %2 in %3", "an acceptor has accepted a value in a ballot")
            .arg(toQString(kind), value, toQString(content.other), toQString(content.ballot));
    if (kind == MessageKind::Promise) return PaxosText::tr("%1: nothing", "an acceptor has accepted nothing").arg(out);
    if (kind == MessageKind::Reject) return PaxosText::tr("%1, promised %2").arg(out, toQString(content.other));
    return value.isEmpty() ? out : out + u' ' + value;
}

Ballot effectivePromise(const ClusterState& state, NodeId acceptor) {
    const PaxosNodeState& node = state.paxos().node(acceptor);
    if (state.node(acceptor).isAlive) return node.minAcceptableBallot();
    return state.paxos().rules().variant.isOff(Rule::PaxosDurablePromise) ? node.acceptedBallot : node.promisedBallot;
}

}  // namespace qs::model
