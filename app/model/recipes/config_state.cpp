#include "app/model/recipes/config_state.h"

#include <algorithm>

#include "app/model/recipes/watched_reads.h"
#include "app/model/store/history_walk.h"
#include "app/model/store/znode_text.h"

namespace qs::model {

namespace {

/// Returns the most recent values of the znode at `path`, oldest first.
std::vector<ConfigValue> valuesOf(const std::string& path, const NodeState& node, const TraceIndex& index,
                                  const ClientInfo& clients) {
    std::vector<ConfigValue> out;
    const auto add = [&](const tree::Txn& txn, std::int32_t version, const tree::Data& data) {
        out.push_back({version, txn.zxid, contentPreview(data), clientNameOrSessionId(txn.session, clients.requests)});
        out.back().writer = txn.session;
    };
    walkHistoryBackward(node.lastAppliedTxn, index.tables(), [&](const tree::Txn& txn, const tree::TxnBody& body) {
        const auto* set = std::get_if<tree::SetDataTxn>(&body);
        const auto* create = std::get_if<tree::CreateTxn>(&body);
        if (set && set->path == path) add(txn, set->version, set->data);
        const bool isFirst = create && create->path == path;
        if (isFirst) add(txn, 0, create->data);
        return !isFirst && out.size() < ConfigState::MaxRecentValues;
    });

    // The last write can be older than the history that was searched.
    if (const tree::Znode& znode = *node.tree.find(path); out.empty())
        out.push_back({znode.version, znode.mzxid, contentPreview(znode.data), {}});
    std::ranges::reverse(out);
    return out;
}

/// Returns the index of the value that a server returns after applying transactions up to `seen`.
std::optional<std::size_t> valueAt(trace::TxnRef seen, const std::vector<ConfigValue>& values,
                                   const trace::Tables& tables) {
    const auto after = std::ranges::upper_bound(values, tables.zxid(seen), {}, &ConfigValue::zxid);
    if (after == values.begin()) return {};
    return static_cast<std::size_t>(after - values.begin()) - 1;
}

}  // namespace

ConfigState configStateOf(const std::string& path, bool tracesAllReads, const TraceIndex& index,
                          const ClientInfo& clients) {
    ConfigState out;
    out.path = path;
    const NodeState* node = newestReplica(index);
    if (!node || !node->tree.find(path)) return out;

    out.values = valuesOf(path, *node, index, clients);
    const auto markRead = [&](trace::TxnRef seen) {
        if (const auto value = valueAt(seen, out.values, index.tables())) out.values[*value].wasRead = true;
    };

    const RecordedReads recorded = recordedReads(path, command::ClientVerb::Get, tracesAllReads, index, clients);
    out.areReadsComplete = recorded.isComplete;
    for (const RecordedReads::Read& read : recorded.reads)
        markRead(read.lastApplied);

    for (const WatchedRead& reader : watchedReads(path, tree::WatchKind::DataWatch, index, clients)) {
        std::ranges::for_each(reader.lastAppliedAtReads, markRead);
        std::optional<std::size_t> known =
            valueAt(recorded.latestOf(reader, index.tables()), out.values, index.tables());
        // A client also knows the values that it wrote.
        for (std::size_t i = known.value_or(0); i < out.values.size(); ++i)
            if (out.values[i].writer == reader.session) known = i;

        const bool isUncertain = reader.mayHaveReadAgain && !recorded.isComplete && known != out.values.size() - 1;
        out.readers.push_back({reader.clientLabel, known, reader.isFrozen, isUncertain});
    }
    return out;
}

}  // namespace qs::model
