#include "engine/protocols/eventual/effects.h"

namespace qs::eventual {

std::vector<tree::TxnPtr> apply(const DurableOp& op, Durable& state) {
    if (const auto* saved = std::get_if<KeepVersion>(&op)) {
        state.versions.keep(saved->known);
        for (const tree::TxnPtr& version : saved->known.versions) {
            state.newest = std::max(state.newest, stampOf(*version));
            state.counter = std::max(state.counter, version->zxid.counter());
        }
        return {};
    }
    const auto& forget = std::get<ForgetDeletions>(op);
    if (forget.everywhere) state.settled = std::max(state.settled, forget.upTo);
    return state.versions.forgetDeletions(forget.upTo);
}

}  // namespace qs::eventual
