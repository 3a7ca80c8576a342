#include <algorithm>
#include <map>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/invariants/history_tree.h"
#include "engine/invariants/opcodes.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/read_only_servers.h"
#include "engine/invariants/tree_checker.h"

namespace qs::invariants {

namespace {

/// Matches requests to transactions by (session, cxid). If a client reuses a cxid before the first request has
/// completed, requests with that cxid are not checked.
class Reliability : public TreeChecker {
public:
    Reliability()
        : TreeChecker("S-05", "Reliability",
                      "An acknowledged write is committed and persists in every later epoch. A rejected write never "
                      "takes effect.",
                      ReadOnlyServers::eventTypes() |
                          trace::EventTypeSet::of<trace::ClientCall, trace::ClientReturn, trace::Notice>()) {}

    void check(const trace::Record& r, const trace::Tables& tables) override {
        m_readOnly.update(r);
        forEachNewCommit(r,
                         [&](const CommittedTree::CommittedTxn& step) { onCommitted(r, step, *tables.txn(step.txn)); });
        if (const auto* call = trace::as<trace::ClientCall>(r)) {
            if (opcode::isWrite(call->opcode) && !m_readOnly.contains(r.node)) onCall({call->session, call->xid});
        } else if (const auto* response = trace::as<trace::ClientReturn>(r)) {
            if (opcode::isWrite(response->opcode) && !m_readOnly.contains(r.node)) onResponse(r, *response);
        } else if (const auto* e = trace::as<trace::EpochEstablished>(r)) {
            // Delayed ACKs can establish an older epoch late, and that epoch need not contain m_lastAcked. The
            // comparison includes m_lastAcked's own epoch, because an epoch number can be reused after a disk loss.
            const bool later = m_lastAcked && e->epoch >= m_lastAckedZxid.epoch();
            recordEvaluation(later);
            if (later && !isHistoryPrefix(m_lastAcked, e->txn, tables)) {
                reportViolation(r, makeText<Phrase::EpochMissingAckedWrite>(e->epoch, tables.zxid(m_lastAcked)));
            }
        } else if (const auto* notice = trace::as<trace::Notice>(r)) {
            // Only the supervisor of a local cluster knows the writes of the earlier runs.
            const Text& text = tables.translatableText(notice->text);
            if (text.phrase == Phrase::EpochMissingAckedWrite) reportViolation(r, text);
        }
    }

private:
    using Key = std::pair<SessionId, std::int32_t>;
    struct Request {
        bool open = true;        ///< no response has been sent yet
        bool ambiguous = false;  ///< another request has the same cxid
        bool rejected = false;
        trace::TxnRef txn;    ///< the request's committed transaction, if any
        bool effect = false;  ///< the transaction is neither an error nor a failed multi
    };

    void onCall(const Key& key) {
        Request fresh;
        auto* found = findValue(m_requests, key);
        fresh.ambiguous = found && (found->ambiguous || found->open);
        m_requests[key] = fresh;
    }

    void onCommitted(const trace::Record& r, const CommittedTree::CommittedTxn& step, const tree::Txn& txn) {
        const auto it = m_requests.find({txn.session, txn.cxid});
        if (it == m_requests.end()) return;
        Request& request = it->second;
        const auto* multi = std::get_if<tree::MultiTxn>(&txn.body);
        const bool nothing = std::holds_alternative<tree::ErrorTxn>(txn.body) || (multi && multi->hasFailed());
        request.txn = step.txn;
        request.effect = !nothing;
        if (request.rejected && request.effect && !request.ambiguous) reportRejectedButApplied(r, it->first, txn.zxid);
    }

    void onResponse(const trace::Record& r, const trace::ClientReturn& response) {
        const Key key{response.session, response.xid};
        const auto it = m_requests.find(key);
        if (it == m_requests.end()) return;
        Request& request = it->second;
        request.open = false;
        if (request.ambiguous) return;
        recordEvaluation(true);
        if (response.error != tree::ErrorCode::Ok) {
            request.rejected = true;
            if (request.effect) reportRejectedButApplied(r, key, response.zxid);
            if (request.txn) m_requests.erase(it);
        } else if (!request.txn) {
            reportViolation(r, makeText<Phrase::AckedWriteNotCommitted>(key.second, key.first));
        } else {
            if (response.zxid > m_lastAckedZxid) m_lastAcked = request.txn;
            m_lastAckedZxid = std::max(m_lastAckedZxid, response.zxid);
            m_requests.erase(it);
        }
    }

    void reportRejectedButApplied(const trace::Record& r, const Key& key, Zxid zxid) {
        reportViolation(r, makeText<Phrase::RejectedWriteCommitted>(key.second, key.first, zxid));
    }

    std::map<Key, Request> m_requests;
    trace::TxnRef m_lastAcked;  ///< the acknowledged transaction with the highest zxid
    Zxid m_lastAckedZxid;
    ReadOnlyServers m_readOnly;
};

}  // namespace

std::unique_ptr<Checker> makeReliabilityChecker() {
    return makeChecker<Reliability>();
}

}  // namespace qs::invariants
