#include "engine/protocols/eventual/effects.h"

namespace qs::eventual {

std::vector<tree::TxnPtr> apply(const DurableOp& op, Durable& state) {
    if (const auto* saved = std::get_if<SaveVersions>(&op)) {
        state.versions.merge(saved->versionSet);
        for (const tree::TxnPtr& version : saved->versionSet.versions) {
            state.newest = std::max(state.newest, timestampOf(*version));
            state.counter = std::max(state.counter, version->zxid.counter());
        }
        return {};
    }
    const auto& purge = std::get<PurgeTombstones>(op);
    if (purge.fullyReplicated) state.stableUpTo = std::max(state.stableUpTo, purge.upTo);
    return state.versions.purgeTombstones(purge.upTo);
}

}  // namespace qs::eventual
