#include <algorithm>
#include <map>

#include "engine/base/phrases.h"
#include "engine/invariants/opcodes.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/read_only_servers.h"
#include "engine/invariants/tree_check.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::check {

namespace {

/// The zxid in a reply gives the place of the write in the order of all writes, so the check need not search for an
/// order. The check uses the times at which the server receives a call and sends the reply. These times lie within the
/// interval that the client sees, so they order more pairs of writes than the client's times would.
class LinearizableWrites : public TreeCheck {
public:
    explicit LinearizableWrites(SharedTree tree)
        : TreeCheck("S-01", "Linearizable writes",
                    "Every write response matches a committed transaction. A write that starts after another has "
                    "completed gets a higher zxid.",
                    std::move(tree),
                    ReadOnlyServers::kinds() | trace::Kinds::of<trace::ClientCall, trace::ClientReturn,
                                                                trace::ClientDisconnected, trace::Proposed>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        m_tree->advance(r, tables);
        m_readOnly.fold(r);
        if (const auto* call = trace::as<trace::ClientCall>(r)) {
            if (opcode::writes(call->opcode)) m_calls[{call->connection, call->xid}] = {m_answered, m_proposed};
        } else if (const auto* answer = trace::as<trace::ClientReturn>(r)) {
            const auto it = m_calls.find({answer->connection, answer->xid});
            if (it == m_calls.end() || !opcode::writes(answer->opcode)) return;
            if (!m_readOnly.contains(r.node)) judge(r, *answer, it->second, tables);
            m_calls.erase(it);
        } else if (const auto* proposed = trace::as<trace::Proposed>(r)) {
            m_proposed = std::max(m_proposed, proposed->zxid);
        } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
            m_calls.erase(m_calls.lower_bound({gone->connection, INT32_MIN}),
                          m_calls.upper_bound({gone->connection, INT32_MAX}));
        }
    }

private:
    struct Call {
        Zxid answered;  ///< highest zxid of the writes that were answered before the call
        Zxid proposed;  ///< highest zxid proposed before the call
    };

    void judge(const trace::Record& r, const trace::ClientReturn& answer, const Call& before,
               const trace::Tables& tables) {
        evaluated(before.answered > Zxid{});
        const std::string what = trace::opcodeName(answer.opcode);
        if (answer.zxid <= before.answered) {
            violated(r, say<Phrase::WriteBeforeAnswered>(what, answer.session, answer.zxid, before.answered));
        }
        // A later leader may have proposed already what a server that follows an earlier one does not know.
        if (answer.zxid <= before.proposed && answer.zxid.epoch() == before.proposed.epoch())
            violated(r, say<Phrase::WriteBeforeCalled>(what, answer.session, answer.zxid));
        m_answered = std::max(m_answered, answer.zxid);
        const CommittedTree::Step* step = m_tree->step(answer.zxid);
        if (!step || step->record > r.seq) {
            violated(r, say<Phrase::WriteNotCommitted>(what, answer.session, answer.zxid));
            return;
        }
        const tree::Txn& txn = *tables.txn(step->txn);
        if (txn.session != answer.session || txn.cxid != answer.xid) {
            violated(r, say<Phrase::WriteOfAnother>(what, answer.session, answer.zxid));
        } else if (!matches(answer, txn, *step)) {
            violated(r,
                     say<Phrase::WriteResultWrong>(what, answer.session, answer.error, answer.zxid, txnName(txn.body)));
        }
    }

    bool matches(const trace::ClientReturn& answer, const tree::Txn& txn, const CommittedTree::Step& step) const {
        if (const auto* refused = std::get_if<tree::ErrorTxn>(&txn.body)) return answer.error == refused->code;
        if (answer.error != tree::ErrorCode::Ok) return false;
        const std::string_view path = tree::pathOf(txn.body);
        if (isSystem(path)) return true;
        if (answer.opcode == opcode::Multi) return answer.content == step.results;
        tree::ContentHash expected;
        if (opcode::creates(answer.opcode)) expected.text(path);
        const bool hasStat = answer.opcode == opcode::SetData || answer.opcode == opcode::SetAcl ||
                             (opcode::creates(answer.opcode) && answer.opcode != opcode::Create);
        if (hasStat) {
            const CommittedTree::Node* node = m_tree->find(path, txn.zxid);
            if (!node) return false;
            expected.stat(tree::statOf(node->znode));
        }
        return answer.content == expected.value();
    }

    std::map<std::pair<ConnectionId, std::int32_t>, Call> m_calls;  ///< calls without an answer
    Zxid m_answered;                                                ///< highest zxid of all answered writes
    Zxid m_proposed;                                                ///< highest zxid proposed by any leader
    ReadOnlyServers m_readOnly;
};

}  // namespace

std::unique_ptr<Check> linearizableWrites(SharedTree tree) {
    return makeCheck<LinearizableWrites>(std::move(tree));
}

}  // namespace qs::check
