#include "engine/simulation/model_check/zab/history_graph.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::model_check {

tree::TxnPtr HistoryGraph::createTxn(std::uint32_t number, Zxid zxid, const tree::TxnPtr& previous) {
    constexpr std::uint64_t Positive = INT64_MAX;
    tree::Txn txn;
    txn.session = SessionId{static_cast<std::int64_t>(number)};
    txn.zxid = zxid;
    txn.timeMs = static_cast<std::int64_t>(hashOf(previous) & Positive);
    txn.body = tree::CreateSessionTxn{10000};
    auto out = std::make_shared<const tree::Txn>(std::move(txn));
    m_entries.try_emplace(hashOf(out), Entry{out, hashOf(previous)});
    return out;
}

TxnHash HistoryGraph::predecessorOf(TxnHash txn) const {
    auto* found = findValue(m_entries, txn);
    return found ? found->previous : 0;
}

Zxid HistoryGraph::zxidOf(TxnHash txn) const {
    auto* found = findValue(m_entries, txn);
    return found ? found->txn->zxid : Zxid{};
}

std::vector<TxnHash> HistoryGraph::historyUpTo(TxnHash end) const {
    std::vector<TxnHash> out;
    for (TxnHash at = end; at != 0; at = predecessorOf(at))
        out.push_back(at);
    std::reverse(out.begin(), out.end());
    return out;
}

bool HistoryGraph::isPrefix(TxnHash a, TxnHash b) const {
    while (b != 0 && zxidOf(b) > zxidOf(a))
        b = predecessorOf(b);
    return a == b;
}

}  // namespace qs::model_check
