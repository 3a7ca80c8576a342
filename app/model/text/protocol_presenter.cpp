#include "app/model/text/protocol_presenter.h"

#include "app/model/store/txn_text.h"

namespace qs::app {

const ProtocolPresenter& presenterOf(Protocol protocol) {
    // There is no default case, so a protocol without a presenter does not compile.
    switch (protocol) {
        case Protocol::Zab:
            break;
        case Protocol::MultiPaxos:
            return multiPaxosPresenter();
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

void addZnodeValue(NodeCardData& out, const NodeState& node, const std::string& path, const TraceIndex& index) {
    if (!node.isAlive || path.empty()) return;
    out.path = TxnText::elidedPath(path);
    const tree::Znode* znode = node.tree.find(path);
    if (!znode) return;
    out.value = TxnText::describeData(znode->data);
    out.isValueNew = node.lastAppliedTxn && znode->mzxid == node.lastAppliedZxid &&
                     index.now() - node.lastAppliedAt < NewValueDuration;
}

bool isUnreachable(NodeId voter, NodeId leader, const TraceIndex& index) {
    return index.isLinkCut(leader, voter) || index.isLinkCut(voter, leader) || !index.node(voter).isAlive;
}

}  // namespace qs::app
