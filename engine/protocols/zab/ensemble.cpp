#include "engine/protocols/zab/ensemble.h"

#include <utility>

namespace qs::zab {

Ensemble::Ensemble(config::ServerList servers)
    : serverList(std::move(servers)), membership(serverList.membership()), text(serverList.text()) {}

Ensemble Ensemble::withVersion(std::uint64_t version) const {
    config::ServerList other = serverList;
    other.version = version;
    return Ensemble(std::move(other));
}

EnsemblePtr parseEnsemble(std::string_view text) {
    auto list = config::parseServerList(text);
    if (!list) return nullptr;
    return std::make_shared<const Ensemble>(std::move(list).value());
}

EnsemblePtr parseEnsemble(const tree::Txn& txn) {
    const auto* reconfig = std::get_if<tree::ReconfigTxn>(&txn.body);
    if (!reconfig || !reconfig->configText) return nullptr;
    return parseEnsemble(*reconfig->configText);
}

}  // namespace qs::zab
