#include "engine/protocols/eventual/effects.h"

namespace qs::eventual {

void sendMessage(NodeId to, Message message, Effects& out, std::uint64_t afterPersistId) {
    out.push_back(Send{.to = to, .afterPersistId = afterPersistId, .message = std::move(message)});
}

void emitEvent(Effects& out, trace::Event event, Text text) {
    out.push_back(Emit{{event, nullptr, std::move(text)}});
}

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
