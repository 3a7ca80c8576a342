#include "engine/node/long_write.h"

#include <utility>

namespace qs::node {

bool LongWrite::takesMore(const zab::Request& request, std::size_t changes) {
    const auto length = [](const auto& r) -> std::size_t {
        if constexpr (requires { r.parts; }) return r.parts.size();
        if constexpr (requires { r.acl; }) return r.acl.size();
        return 1;
    };
    const auto* write = std::get_if<tree::WriteRequest>(&request.op);
    return write && std::visit(length, *write) > changes;
}

LongWrite::Done LongWrite::goOn(tree::Tree& speculative, const tree::Rules& rules, std::size_t changes) {
    Done out;
    if (auto* validating = std::get_if<Validating>(&m_stage)) {
        const zab::Request& request = validating->request;
        const auto& write = std::get<tree::WriteRequest>(request.op);
        const auto* multi = std::get_if<tree::MultiRequest>(&write);
        if (multi && !validating->multi) validating->multi.emplace(speculative);
        std::optional<tree::TxnBody> body =
            multi ? validating->multi->goOn({request.session, request.who}, *multi, rules, changes)
                  : tree::prepare(speculative, {request.session, request.who}, write, rules);
        if (!body) return out;
        out = Validated{request.session, request.cxid, std::move(*body)};
    } else {
        auto& applying = std::get<Applying>(m_stage);
        if (!applying.application.goOn(changes)) return out;
        applying.result.outcome = std::move(applying.application).finish(speculative);
        out = std::move(applying.result);
    }
    m_stage = {};
    return out;
}

}  // namespace qs::node
