// A write that takes the leader several time slices to prepare. The write is validated first, and its transaction is
// then applied to the leader's speculative tree. Nothing else is proposed in the meantime.
#pragma once

#include <memory>
#include <optional>
#include <variant>

#include "engine/protocols/zab/messages.h"
#include "engine/zookeeper/tree/request.h"

namespace qs::replica {

class LongWrite {
public:
    struct ValidatedWrite {
        SessionId session;
        std::int32_t cxid = 0;
        tree::TxnBody body;
    };
    struct AppliedWrite {
        /// The transaction, whose digest is not set yet. Copies of the replica share it and compute the same digest.
        std::shared_ptr<tree::Txn> txn;
        std::size_t size = 0;  ///< size in bytes, excluding the digest
        tree::ApplyOutcome outcome = {};
    };
    /// More time slices are needed.
    struct Unfinished {};
    /// The result of one time slice.
    using SliceResult = std::variant<Unfinished, ValidatedWrite, AppliedWrite>;

    /// Returns true if the request is a write that is too large for one time slice. `changes` limits both the number of
    /// ACL entries and the cost of a multi or a new quota (see tree::changeCost()).
    static bool exceedsChangeLimit(const zab::Request& request, std::size_t changes);

    bool isInProgress() const { return !std::holds_alternative<std::monostate>(m_stage); }
    /// Starts validating `request`, which must be a write other than a reconfiguration.
    void startValidating(zab::Request request);
    /// Starts applying `txn` to the speculative tree. `size` is the transaction's size in bytes, excluding the digest.
    void startApplying(const tree::Tree& speculative, const std::shared_ptr<tree::Txn>& txn, std::size_t size);
    /// Continues the write, processing about `changes` znode changes. `speculative` is modified only when the result is
    /// AppliedWrite. A write must be in progress, and `speculative` must not have been modified elsewhere since the
    /// write began.
    SliceResult advance(tree::Tree& speculative, const tree::ValidationOptions& rules, std::size_t changes);

private:
    struct Validating {
        zab::Request request;
        std::optional<tree::IncrementalMultiPreparer> multi = {};
    };
    struct Applying {
        tree::Tree::IncrementalApplier application;
        AppliedWrite result;
    };

    static SliceResult validateSlice(Validating& stage, const tree::Tree& speculative,
                                     const tree::ValidationOptions& rules, std::size_t changes);
    static SliceResult applySlice(Applying& stage, tree::Tree& speculative, std::size_t changes);

    std::variant<std::monostate, Validating, Applying> m_stage;
};

}  // namespace qs::replica
