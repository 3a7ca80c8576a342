#include "engine/analysis/read_result.h"

#include "engine/zookeeper/tree/tree.h"

namespace qs::analysis {

namespace {

/// The maximum number of transactions to search for a write to the znode.
constexpr int MaxSteps = 100'000;

/// Returns the data that a transaction body or a part of a multi writes to `path`, or null.
template <class Change>
const tree::Data* written(const Change& change, const std::string& path) {
    if (const auto* create = std::get_if<tree::CreateTxn>(&change); create && create->path == path)
        return &create->data;
    const auto* set = std::get_if<tree::SetDataTxn>(&change);
    return set && set->path == path ? &set->data : nullptr;
}

const tree::Data* writtenBy(trace::TxnRef txn, const std::string& path, const trace::Tables& tables) {
    const tree::TxnBody& body = tables.txn(txn)->body;
    const auto* multi = std::get_if<tree::MultiTxn>(&body);
    if (!multi || multi->hasFailed()) return written(body, path);
    for (auto part = multi->parts.rbegin(); part != multi->parts.rend(); ++part)
        if (const tree::Data* data = written(*part, path)) return data;
    return nullptr;
}

std::string prefixOf(const tree::Data& data) {
    return std::string((*data).substr(0, ReadResult::MaxValueBytes));
}

}  // namespace

ReadResult reconstructRead(const std::string& path, trace::TxnRef lastApplied, trace::TxnRef committed,
                           const trace::Tables& tables) {
    ReadResult out;
    int steps = 0;
    for (trace::TxnRef at = committed; at && tables.zxid(at) > tables.zxid(lastApplied) && ++steps < MaxSteps;
         at = tables.previous(at)) {
        if (writtenBy(at, path, tables)) ++out.unappliedWriteCount;
    }
    steps = 0;
    for (trace::TxnRef at = lastApplied; at && ++steps < MaxSteps; at = tables.previous(at)) {
        const trace::TreePtr& state = tables.treeAfter(at);
        const tree::Znode* znode = state ? state->find(path) : nullptr;
        const tree::Data* data = znode ? &znode->data : writtenBy(at, path, tables);
        if (!data) continue;
        out.data = prefixOf(*data);
        break;
    }
    return out;
}

ReadResult reconstructRead(const invariants::DurableVersions::Versions& versions, const trace::Tables& tables) {
    ReadResult out;
    for (auto version = versions.rbegin(); version != versions.rend(); ++version) {
        if (version->isDeletion) continue;
        const std::string data = prefixOf(tree::dataOf(tables.txn(version->txn)->body));
        out.data = out.data ? *out.data + '\n' + data : data;
    }
    return out;
}

}  // namespace qs::analysis
