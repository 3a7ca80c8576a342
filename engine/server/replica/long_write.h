// The next proposal of a leader, if making it takes turns. A long write is first validated, and a long transaction is
// applied to the leader's tree of all proposals. Nothing else is proposed meanwhile.
#pragma once

#include <memory>
#include <optional>
#include <variant>

#include "engine/protocols/zab/messages.h"
#include "engine/zookeeper/tree/request.h"

namespace qs::node {

class LongWrite {
public:
    struct Validated {
        SessionId session;
        std::int32_t cxid = 0;
        tree::TxnBody body;
    };
    struct Applied {
        /// The transaction, which has no digest yet. A copy of the replica shares it, and finds the same digest.
        std::shared_ptr<tree::Txn> txn;
        std::size_t size = 0;  ///< bytes of the transaction without its digest
        tree::Outcome outcome = {};
    };
    /// The result of a turn; std::monostate: more turns are needed.
    using SliceResult = std::variant<std::monostate, Validated, Applied>;

    /// Whether the request is a write with more than `changes` ACL entries, or whose parts or new quota are work for
    /// more changes (see tree::changeCost()).
    static bool exceedsChanges(const zab::Request& request, std::size_t changes);

    bool isInProgress() const { return !std::holds_alternative<std::monostate>(m_stage); }
    /// Requires: the request is a write, and no reconfiguration.
    void validate(zab::Request request) { m_stage = Validating{std::move(request)}; }
    /// `size`: see Applied.
    void apply(const tree::Tree& speculative, const std::shared_ptr<tree::Txn>& txn, std::size_t size) {
        m_stage = Applying{{speculative, txn}, {txn, size}};
    }
    /// Goes on for about `changes` changes. `speculative` changes only with the result Applied.
    /// Requires: isInProgress(), and nobody else has changed `speculative` since.
    SliceResult advance(tree::Tree& speculative, const tree::ValidationOptions& rules, std::size_t changes);

private:
    struct Validating {
        zab::Request request;
        std::optional<tree::MultiPreparation> multi = {};
    };
    struct Applying {
        tree::Tree::IncrementalApply application;
        Applied result;
    };

    std::variant<std::monostate, Validating, Applying> m_stage;
};

}  // namespace qs::node
