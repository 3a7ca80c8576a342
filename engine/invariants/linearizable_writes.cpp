#include <algorithm>
#include <map>

#include "engine/base/phrases.h"
#include "engine/invariants/opcodes.h"
#include "engine/invariants/outstanding_calls.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/read_only_servers.h"
#include "engine/invariants/tree_checker.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::invariants {

namespace {

/// Checks that writes are linearizable. The zxid in a reply gives the write's position in the total order, so no search
/// is needed. Each write is timed from when the server receives the request until it sends the reply. This interval is
/// shorter than the one that the client observes, which makes the check stricter.
class LinearizableWrites : public TreeChecker {
public:
    LinearizableWrites()
        : TreeChecker(
              "S-01", "Linearizable writes",
              "Every write response matches a committed transaction. A write that starts after another has completed "
              "gets a higher zxid.",
              ReadOnlyServers::eventTypes() | trace::EventTypeSet::of<trace::ClientCall, trace::ClientReturn,
                                                                      trace::ClientDisconnected, trace::Proposed>()) {}

    void check(const trace::Record& r, const trace::Tables& tables) override {
        m_readOnly.update(r);
        if (const auto* call = trace::as<trace::ClientCall>(r)) {
            if (opcode::isWrite(call->opcode))
                m_calls.insert({{call->connection, call->xid}, {m_completed, m_proposed}});
        } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
            if (!opcode::isWrite(response->opcode)) return;
            const auto before = takeOldest(m_calls, {response->connection, response->xid});
            if (before && !m_readOnly.contains(r.node) && !wasTurnedAway(*response))
                verify(r, *response, *before, tables);
        } else if (const auto* proposed = trace::as<trace::Proposed>(r)) {
            m_proposed = std::max(m_proposed, proposed->zxid);
        } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
            m_calls.erase(m_calls.lower_bound({gone->connection, INT32_MIN}),
                          m_calls.upper_bound({gone->connection, INT32_MAX}));
        }
    }

private:
    struct Call {
        Zxid completed;  ///< highest zxid of the writes that completed before the call
        Zxid proposed;   ///< highest zxid proposed before the call
    };

    /// Returns true if the server rejected the write before it had a place in the order. Apache ZooKeeper does that to
    /// a client that has not authenticated or is throttled. S-05 checks that such a write never takes effect.
    static bool wasTurnedAway(const trace::ClientReturn& response) {
        const bool hasNoZxid = response.zxid == Zxid{} || response.zxid == Zxid{UINT64_MAX};
        return response.error == tree::ErrorCode::Throttled || (response.error != tree::ErrorCode::Ok && hasNoZxid);
    }

    void verify(const trace::Record& r, const trace::ClientReturn& response, const Call& before,
                const trace::Tables& tables) {
        recordEvaluation(before.completed > Zxid{});
        const std::string what = trace::opcodeName(response.opcode);
        if (response.zxid <= before.completed) {
            reportViolation(r, makeText<Phrase::WriteOrderedBeforeCompleted>(what, response.session, response.zxid,
                                                                             before.completed));
        }
        // A server that follows an old leader may be unaware of a newer leader's proposals.
        if (response.zxid <= before.proposed && response.zxid.epoch() == before.proposed.epoch())
            reportViolation(r, makeText<Phrase::WriteProposedBeforeInvoked>(what, response.session, response.zxid));
        m_completed = std::max(m_completed, response.zxid);
        if (!m_tree->knows(response.zxid)) return;
        const CommittedTree::CommittedTxn* step = m_tree->findTxn(response.zxid);
        if (!step || step->recordSeq > r.seq) {
            reportViolation(r, makeText<Phrase::WriteNotCommitted>(what, response.session, response.zxid));
            return;
        }
        if (!tables.txn(step->txn)) return;  // The server is so far behind that the content has been evicted.
        const tree::Txn& txn = *tables.txn(step->txn);
        if (txn.session != response.session || txn.cxid != response.xid) {
            reportViolation(r, makeText<Phrase::WriteZxidMismatch>(what, response.session, response.zxid));
        } else if (!matches(response, txn, *step)) {
            reportViolation(r, makeText<Phrase::WriteResultWrong>(what, response.session, response.error, response.zxid,
                                                                  txnName(txn.body)));
        }
    }

    bool matches(const trace::ClientReturn& response, const tree::Txn& txn,
                 const CommittedTree::CommittedTxn& step) const {
        if (const auto* refused = std::get_if<tree::ErrorTxn>(&txn.body)) return response.error == refused->code;
        if (response.error != tree::ErrorCode::Ok) return false;
        const std::string_view path = tree::pathOf(txn.body);
        if (isSystemPath(path)) return true;
        if (response.opcode == opcode::Multi) return response.content == step.multiResultsHash;
        tree::ContentHash expected;
        if (opcode::isCreate(response.opcode)) expected.addText(path);
        const bool hasStat = response.opcode == opcode::SetData || response.opcode == opcode::SetAcl ||
                             (opcode::isCreate(response.opcode) && response.opcode != opcode::Create);
        if (hasStat) {
            const CommittedTree::CommittedZnodeState* node = m_tree->findZnode(path, txn.zxid);
            if (!node) return false;
            expected.addStat(node->stat());
        }
        return response.content == expected.value();
    }

    /// The outstanding calls.
    std::multimap<std::pair<ConnectionId, std::int32_t>, Call> m_calls;
    Zxid m_completed;  ///< highest zxid of any completed write
    Zxid m_proposed;   ///< highest zxid proposed by any leader
    ReadOnlyServers m_readOnly;
};

}  // namespace

std::unique_ptr<Checker> makeLinearizableWritesChecker() {
    return makeChecker<LinearizableWrites>();
}

}  // namespace qs::invariants
