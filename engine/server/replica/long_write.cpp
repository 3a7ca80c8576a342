#include "engine/server/replica/long_write.h"

#include <utility>

#include "engine/base/overload.h"

namespace qs::replica {

namespace {

bool multiExceedsChangeLimit(const tree::MultiRequest& multi, std::size_t changes) {
    const overload costOf{
        [](const tree::CreateRequest& create) { return tree::createCost(create.path); },
        [](const auto& other) { return tree::changeCost(other.path); },
    };

    std::size_t cost = 0;
    for (const tree::MultiRequest::Part& part : multi.parts) {
        cost += std::visit(costOf, part);
        if (cost > changes) return true;
    }
    return false;
}

bool createExceedsChangeLimit(const tree::CreateRequest& create, std::size_t changes) {
    if (create.acl.size() > changes) return true;

    // A new quota starts with the usage of a whole subtree, which must be counted.
    return tree::isQuotaStatsPath(create.path) && tree::createCost(create.path) > changes;
}

}  // namespace

bool LongWrite::exceedsChangeLimit(const zab::Request& request, std::size_t changes) {
    const auto* write = std::get_if<tree::WriteRequest>(&request.op);
    if (!write) return false;

    if (const auto* multi = std::get_if<tree::MultiRequest>(write)) return multiExceedsChangeLimit(*multi, changes);
    if (const auto* create = std::get_if<tree::CreateRequest>(write)) return createExceedsChangeLimit(*create, changes);
    if (const auto* setAcl = std::get_if<tree::SetAclRequest>(write)) return setAcl->acl.size() > changes;
    return false;
}

void LongWrite::startValidating(zab::Request request) {
    m_stage = Validating{std::move(request)};
}

void LongWrite::startApplying(const tree::Tree& speculative, const std::shared_ptr<tree::Txn>& txn, std::size_t size) {
    m_stage = Applying{.application = {speculative, txn}, .result = {.txn = txn, .size = size}};
}

LongWrite::SliceResult LongWrite::advance(tree::Tree& speculative, const tree::ValidationOptions& rules,
                                          std::size_t changes) {
    auto* validating = std::get_if<Validating>(&m_stage);
    SliceResult result = validating ? validateSlice(*validating, speculative, rules, changes)
                                    : applySlice(std::get<Applying>(m_stage), speculative, changes);

    const bool isStageComplete = !std::holds_alternative<Unfinished>(result);
    if (isStageComplete) m_stage = {};
    return result;
}

LongWrite::SliceResult LongWrite::validateSlice(Validating& stage, const tree::Tree& speculative,
                                                const tree::ValidationOptions& rules, std::size_t changes) {
    const zab::Request& request = stage.request;
    const auto& write = std::get<tree::WriteRequest>(request.op);

    // Only a multi can be validated in parts. Any other write takes one time slice.
    std::optional<tree::TxnBody> body;
    if (const auto* multi = std::get_if<tree::MultiRequest>(&write)) {
        if (!stage.multi) stage.multi.emplace(speculative);
        body = stage.multi->advance({request.session, request.identities}, *multi, rules, changes);
    } else {
        body = tree::prepareTxn(speculative, {request.session, request.identities}, write, rules);
    }

    if (!body) return Unfinished{};
    return ValidatedWrite{request.session, request.cxid, std::move(*body)};
}

/// The changes go to a copy of the tree, which replaces `speculative` after the last slice.
LongWrite::SliceResult LongWrite::applySlice(Applying& stage, tree::Tree& speculative, std::size_t changes) {
    const bool isDone = stage.application.advance(changes);
    if (!isDone) return Unfinished{};

    stage.result.outcome = std::move(stage.application).finish(speculative);
    return std::move(stage.result);
}

}  // namespace qs::replica
