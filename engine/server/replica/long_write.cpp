#include "engine/server/replica/long_write.h"

#include <algorithm>
#include <utility>

#include "engine/base/overload.h"

namespace qs::replica {

bool LongWrite::exceedsChangeLimit(const zab::Request& request, std::size_t changes) {
    const auto costOf = overload{[](const tree::CreateRequest& r) { return tree::createCost(r.path); },
                                 [](const auto& r) { return tree::changeCost(r.path); }};
    const auto* write = std::get_if<tree::WriteRequest>(&request.op);
    std::size_t sum = 0;
    if (const auto* multi = std::get_if<tree::MultiRequest>(write)) {
        return std::ranges::any_of(multi->parts,
                                   [&](const auto& part) { return (sum += std::visit(costOf, part)) > changes; });
    }
    if (const auto* create = std::get_if<tree::CreateRequest>(write))
        return create->acl.size() > changes || (tree::isQuotaStatsPath(create->path) && costOf(*create) > changes);
    const auto* setAcl = std::get_if<tree::SetAclRequest>(write);
    return setAcl && setAcl->acl.size() > changes;
}

LongWrite::SliceResult LongWrite::advance(tree::Tree& speculative, const tree::ValidationOptions& rules,
                                          std::size_t changes) {
    SliceResult out;
    if (auto* validating = std::get_if<Validating>(&m_stage)) {
        const zab::Request& request = validating->request;
        const auto& write = std::get<tree::WriteRequest>(request.op);
        const auto* multi = std::get_if<tree::MultiRequest>(&write);
        if (multi && !validating->multi) validating->multi.emplace(speculative);
        std::optional<tree::TxnBody> body =
            multi ? validating->multi->advance({request.session, request.identities}, *multi, rules, changes)
                  : tree::prepareTxn(speculative, {request.session, request.identities}, write, rules);
        if (!body) return out;
        out = ValidatedWrite{request.session, request.cxid, std::move(*body)};
    } else {
        auto& applying = std::get<Applying>(m_stage);
        if (!applying.application.advance(changes)) return out;
        applying.result.outcome = std::move(applying.application).finish(speculative);
        out = std::move(applying.result);
    }
    m_stage = {};
    return out;
}

void LongWrite::startValidating(zab::Request request) {
    m_stage = Validating{std::move(request)};
}

void LongWrite::startApplying(const tree::Tree& speculative, const std::shared_ptr<tree::Txn>& txn, std::size_t size) {
    m_stage = Applying{{speculative, txn}, {txn, size}};
}

}  // namespace qs::replica
