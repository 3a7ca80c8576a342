#include "app/model/store/read_result.h"

#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

namespace {

/// Number of transactions that are searched for a write to the znode.
constexpr int MostSteps = 100'000;

/// The data that the operation gives the znode at `path`; null: it does not write there.
const tree::Data* written(const tree::CreateTxn& txn, const std::string& path) {
    return txn.path == path ? &txn.data : nullptr;
}
const tree::Data* written(const tree::SetDataTxn& txn, const std::string& path) {
    return txn.path == path ? &txn.data : nullptr;
}
const tree::Data* written(const tree::MultiTxn& txn, const std::string& path) {
    const tree::Data* out = nullptr;
    if (txn.failed()) return out;
    for (const tree::TxnPart& part : txn.parts) {
        const auto* create = std::get_if<tree::CreateTxn>(&part);
        const auto* set = std::get_if<tree::SetDataTxn>(&part);
        const tree::Data* data = create ? written(*create, path) : set ? written(*set, path) : nullptr;
        if (data) out = data;
    }
    return out;
}
template <class T>
const tree::Data* written(const T&, const std::string&) {
    return nullptr;
}

const tree::Data* writtenBy(trace::TxnRef txn, const std::string& path, const trace::Tables& tables) {
    return std::visit([&](const auto& body) { return written(body, path); }, tables.txn(txn)->body);
}

std::string startOf(const tree::Data& data) {
    return std::string((*data).substr(0, ReadResult::MaxValueBytes));
}

}  // namespace

ReadResult readResult(const std::string& path, trace::TxnRef seen, trace::TxnRef committed,
                      const trace::Tables& tables) {
    ReadResult out;
    int steps = 0;
    for (trace::TxnRef at = committed; at && tables.zxid(at) > tables.zxid(seen) && ++steps < MostSteps;
         at = tables.previous(at)) {
        if (writtenBy(at, path, tables)) ++out.behind;
    }
    steps = 0;
    for (trace::TxnRef at = seen; at && ++steps < MostSteps; at = tables.previous(at)) {
        const trace::TreePtr& state = tables.state(at);
        const tree::Znode* znode = state ? state->find(path) : nullptr;
        const tree::Data* data = znode ? &znode->data : writtenBy(at, path, tables);
        if (!data) continue;
        out.data = startOf(*data);
        break;
    }
    return out;
}

ReadResult readResult(const check::StoreGhost::Versions& versions, const trace::Tables& tables) {
    ReadResult out;
    for (auto version = versions.rbegin(); version != versions.rend(); ++version) {
        if (version->isDeletion) continue;
        const std::string data = startOf(tree::dataOf(tables.txn(version->txn)->body));
        out.data = out.data ? *out.data + '\n' + data : data;
    }
    return out;
}

}  // namespace qs::app
