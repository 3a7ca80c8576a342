#include "app/model/recipes/naming_state.h"

#include <map>

#include "app/common/strings/to_qstring.h"
#include "app/model/recipes/watched_reads.h"
#include "app/model/store/history_walk.h"

namespace qs::model {

NamingState namingStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    NamingState out;
    out.path = path;
    const NodeState* node = newestReplica(index);
    if (!node) return out;

    const tree::Znode* parent = node->tree.find(path);
    out.parentExists = parent != nullptr;
    if (parent) out.nextNumber = parent->cversion;

    std::map<std::int64_t, std::size_t> newest;  // index in out.names of the newest name with each number
    walkHistoryBackward(node->lastAppliedTxn, index.tables(), [&](const tree::Txn& txn, const tree::TxnBody& body) {
        const auto* create = std::get_if<tree::CreateTxn>(&body);
        if (!create || create->kind == tree::ZnodeKind::Ephemeral || tree::parentPath(create->path) != path)
            return true;
        const std::string_view name = tree::baseName(create->path);
        const auto numbered = clients.locks.contenderOf(create->path, txn.zxid);
        if (!numbered) return true;

        const auto [later, isNew] = newest.emplace(numbered->sequenceNumber, out.names.size());
        if (!isNew) out.names[later->second].isDuplicate = true;
        const tree::Znode* current = node->tree.find(create->path);
        const bool isDeleted = !current || current->czxid != txn.zxid;
        out.names.push_back({numbered->sequenceNumber, toQString(name),
                             clientNameOrSessionId(txn.session, clients.requests), !isNew, isDeleted});
        return out.names.size() < NamingState::MaxRecentNames;
    });
    return out;
}

}  // namespace qs::model
