#include "engine/server/replica/long_write.h"

#include <algorithm>
#include <utility>

#include "engine/base/overload.h"

namespace qs::node {

bool LongWrite::takesMore(const zab::Request& request, std::size_t changes) {
    const auto ofPart = overload{[](const tree::CreateRequest& r) { return tree::changesToCreate(r.path); },
                                 [](const auto& r) { return tree::changesFor(r.path); }};
    const auto* write = std::get_if<tree::WriteRequest>(&request.op);
    std::size_t sum = 0;
    if (const auto* multi = std::get_if<tree::MultiRequest>(write)) {
        return std::ranges::any_of(multi->parts,
                                   [&](const auto& part) { return (sum += std::visit(ofPart, part)) > changes; });
    }
    if (const auto* create = std::get_if<tree::CreateRequest>(write))
        return create->acl.size() > changes || (tree::isQuotaStats(create->path) && ofPart(*create) > changes);
    const auto* setAcl = std::get_if<tree::SetAclRequest>(write);
    return setAcl && setAcl->acl.size() > changes;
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
