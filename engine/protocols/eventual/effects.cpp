#include "engine/protocols/eventual/effects.h"

namespace qs::eventual {

std::vector<tree::TxnPtr> apply(const DurableOp& op, Durable& state) {
    if (const auto* saved = std::get_if<SaveVersions>(&op)) {
        state.versions.merge(saved->versionSet);
        for (const tree::TxnPtr& version : saved->versionSet.versions) {
            state.newestTimestamp = std::max(state.newestTimestamp, timestampOf(*version));
            state.maxCounter = std::max(state.maxCounter, version->zxid.counter());
        }
        return {};
    }
    const auto& purge = std::get<PurgeTombstones>(op);
    if (purge.isFullyReplicated) state.stableUpTo = std::max(state.stableUpTo, purge.cutoff);
    return state.versions.purgeTombstones(purge.cutoff);
}

}  // namespace qs::eventual
