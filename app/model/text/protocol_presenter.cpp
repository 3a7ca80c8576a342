#include "app/model/text/protocol_presenter.h"

#include <QCoreApplication>

#include "app/model/store/history_walk.h"
#include "app/model/store/txn_text.h"

namespace qs::model {

const ProtocolPresenter& presenterOf(Protocol protocol) {
    // There is no default case, so a protocol without a presenter does not compile.
    switch (protocol) {
        case Protocol::Zab:
            break;
        case Protocol::MultiPaxos:
            return multiPaxosPresenter();
        case Protocol::Raft:
            return raftPresenter();
        case Protocol::Paxos:
            return paxosPresenter();
        case Protocol::Eventual:
            return eventualPresenter();
    }
    return zabPresenter();
}

const LeaderPresenter& leaderPresenterOf(Protocol protocol) {
    const auto* out = dynamic_cast<const LeaderPresenter*>(&presenterOf(protocol));
    QS_CHECK(out != nullptr);
    return *out;
}

NodeCardData cardAbout(const std::string& path) {
    const QString name = TxnText::elidedPath(path);
    NodeCardData out;
    out.subject = name + QStringLiteral(" =");
    out.placeholder = path.empty() ? QCoreApplication::translate("ProtocolPresenter", "no value yet")
                                   : QCoreApplication::translate("ProtocolPresenter", "%1 not found").arg(name);
    return out;
}

NodeCardData cardWithZnodeValue(const NodeState& node, const std::string& path, const TraceIndex& index) {
    NodeCardData out = cardAbout(path);
    if (path.empty()) return out;

    const tree::Tree data = effectiveTreeOf(index, node);
    const tree::Znode* znode = data.find(path);

    // A restarted node applies its log only after it has joined a leader.
    const bool isLogPending = node.lastCommittedTxn && !knownCommitPoint(node, index.tables());
    const bool hasOnlyLog = !znode && !node.isAlive && node.lastLoggedTxn && !node.lastCommittedTxn;
    if (hasOnlyLog || (isLogPending && (!znode || !node.isServing))) {
        out.placeholder = QCoreApplication::translate("ProtocolPresenter", "log not applied yet");
        return out;
    }
    if (!znode) return out;

    out.value = TxnText::describeData(znode->data);
    out.isValueNew = node.isAlive && node.lastAppliedTxn && znode->mzxid == node.lastAppliedZxid &&
                     index.now() - node.lastAppliedAt < NewValueDuration;
    return out;
}

QString withQuorumSize(const QString& count, const Membership& membership) {
    if (!membership.weights.empty() || !membership.groups.empty()) return count;
    return QCoreApplication::translate("ProtocolPresenter", "%1, %2 required")
        .arg(count)
        .arg(membership.voters.size() / 2 + 1);
}

bool isUnreachable(NodeId voter, NodeId leader, const TraceIndex& index) {
    return index.isLinkCut(leader, voter) || index.isLinkCut(voter, leader) || !index.node(voter).isAlive;
}

trace::TxnRef knownCommitPoint(const NodeState& node, const trace::Tables& tables) {
    const bool awaitsLeader = node.isAlive && node.lastAppliedZxid < tables.zxid(node.lastCommittedTxn);
    return awaitsLeader ? trace::TxnRef() : node.lastCommittedTxn;
}

std::set<std::string> recentlyWrittenPaths(const TraceIndex& index, std::size_t maxCount) {
    std::set<std::string> out;
    const auto add = [&](std::string_view path) {
        if (!path.empty() && out.size() < maxCount) out.emplace(path);
        return out.size() < maxCount;
    };

    add(index.shownState().lastWrittenPath());
    for (const auto& [id, node] : index.nodes()) {
        node.versions.forEachFrom(std::string(), [&add](const auto& path, const auto&) { return add(path); });
        const trace::TxnRef last = index.traits().hasRequestLog ? node.lastAppliedTxn : node.lastLoggedTxn;
        walkHistoryBackward(last, index.tables(), [&add](const tree::Txn&, const tree::TxnBody& change) {
            return add(tree::pathOf(change));
        });
    }
    return out;
}

}  // namespace qs::model
