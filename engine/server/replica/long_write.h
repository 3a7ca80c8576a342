// A leader's next proposal when preparing it takes several time slices. The write is validated first, and the
// transaction is then applied to the leader's speculative tree. Nothing else is proposed in the meantime.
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
        /// The transaction, without its digest yet. Copies of the replica share it and compute the same digest.
        std::shared_ptr<tree::Txn> txn;
        std::size_t size = 0;  ///< size in bytes, excluding the digest
        tree::Outcome outcome = {};
    };
    /// The result of one time slice. std::monostate means that more slices are needed.
    using SliceResult = std::variant<std::monostate, Validated, Applied>;

    /// Returns true if the request is a write with more than `changes` ACL entries, or whose parts or new quota cost
    /// more than `changes` changes (see tree::changeCost()).
    static bool exceedsChanges(const zab::Request& request, std::size_t changes);

    bool isInProgress() const { return !std::holds_alternative<std::monostate>(m_stage); }
    /// Starts validating `request`, which must be a write other than a reconfiguration.
    void validate(zab::Request request) { m_stage = Validating{std::move(request)}; }
    /// Starts applying `txn`. `size` excludes the digest.
    void apply(const tree::Tree& speculative, const std::shared_ptr<tree::Txn>& txn, std::size_t size) {
        m_stage = Applying{{speculative, txn}, {txn, size}};
    }
    /// Continues for about `changes` changes. `speculative` is modified only when the result is Applied. A write must
    /// be in progress, and `speculative` must not have been modified elsewhere since it began.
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
