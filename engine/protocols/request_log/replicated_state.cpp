#include "engine/protocols/request_log/replicated_state.h"

#include "engine/base/containers.h"
#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::request_log {

namespace {

/// Fills in the transaction for one entry, and updates the state outside the tree. execute() then applies the
/// transaction to the tree. Each call operator returns Execution::hasEffect.
struct Executor {
    ReplicatedState& state;
    const Entry& entry;
    tree::Txn& txn;
    bool& isResumptionOutdated;

    bool operator()(const NoOp&) const { return true; }

    /// Records the new leader. The entry of a lower term is skipped. It can follow that of a higher one if a
    /// Multi-Paxos leader has recovered it.
    bool operator()(const Leads&) const {
        if (entry.origin < state.leader) return false;

        state.leader = entry.origin;
        return true;
    }

    /// Returns true even if the write fails, because its error is the one result of the request.
    bool operator()(const RequestPtr& request) const {
        if (request->id.isDirect()) {
            prepareDirect(*request);
            return true;
        }

        if (!isNextOfItsServer(request->id)) return false;
        state.lastRequests.insert_or_assign(request->id.server, request->id);

        // A sync only needs its place in the log, so it matches neither case.
        const auto* forwarded = std::get_if<protocols::ForwardedOp>(&request->op);
        const auto* write = std::get_if<tree::WriteRequest>(forwarded);
        if (std::holds_alternative<ResumeSession>(request->op)) resume(*request);
        if (write) prepareWrite(*request, *write);
        return true;
    }

    bool operator()(const ExpireSession& expiry) const {
        if (isFromReplacedLeader()) return false;
        const bool isOpen = state.sessionOwners.find(expiry.session) != nullptr;
        if (!isOpen) return false;

        txn.session = expiry.session;
        txn.body = tree::prepareTxn(state.tree, {expiry.session, {}}, tree::CloseSessionRequest{});
        return true;
    }

    bool operator()(const CleanUp& cleanUp) const {
        if (isFromReplacedLeader()) return false;

        // The leader saw the tree without the slots that were still open, so the znode is examined again.
        constexpr std::size_t MaxCandidates = 1;  // The search starts at the znode itself.
        const std::vector<std::string> expired =
            state.tree.findExpired(entry.timeMs, cleanUp.path, MaxCandidates).paths;
        const bool isStillExpired = !expired.empty() && expired.front() == cleanUp.path;
        if (!isStillExpired) return false;

        txn.body = tree::prepareTxn(state.tree, {}, tree::DeleteContainerRequest{cleanUp.path});
        return true;
    }

    /// See RequestId::isDirect(). A read only needs its place in the log.
    void prepareDirect(const ClientRequest& request) const {
        state.leader = entry.origin;  // The term has no Leads entry.

        const auto* write = std::get_if<tree::WriteRequest>(std::get_if<protocols::ForwardedOp>(&request.op));
        if (!write) return;

        // tree::prepareTxn() accepts only an open session, so the session is opened in a copy of the tree.
        txn.session = request.session;
        txn.cxid = request.cxid;
        txn.body = tree::CreateSessionTxn{};
        tree::Tree withSession = state.tree;
        withSession.apply(txn);

        txn.body = tree::prepareTxn(withSession, {request.session, request.identities}, *write, entry.rules);
    }

    /// A request can be in several slots, because its server forwards it to each new leader. It can also follow a slot
    /// whose request was replaced by a no-op. Executing only the next number gives FIFO order and exactly-once
    /// semantics. (Paxos Made Moderately Complex, 2.1; the Raft paper, 8; P-11)
    bool isNextOfItsServer(const RequestId& id) const {
        const RequestId last = state.lastRequestOf(id.server);
        if (id.follows(last)) return true;

        // Two deliberate bugs allow gaps. An entry has a result only without Rule::MultiPaxosRequestsInSlots.
        const bool allowsGaps = entry.result || QS_MUTANT(MultiPaxosSkipsRequests);
        return allowsGaps && id > last;
    }

    /// Fills in the transaction of the write, which may be an error. This function checks the session, and
    /// tree::prepareTxn() checks the rest, such as ACLs and versions. A createSession also makes the request's server
    /// the owner of the session.
    void prepareWrite(const ClientRequest& request, const tree::WriteRequest& write) const {
        txn.session = request.session;
        txn.cxid = request.cxid;
        const bool opensSession = std::holds_alternative<tree::CreateSessionRequest>(write);
        if (opensSession) state.sessionOwners.insertOrAssign(request.session, request.id.server);

        // Only the session's current server may write. A write that was delayed on the client's previous server could
        // otherwise take effect after its later ones.
        const NodeId* owner = state.sessionOwners.find(request.session);
        if (!owner) {
            txn.body = tree::ErrorTxn{tree::ErrorCode::SessionExpired};
        } else if (*owner != request.id.server) {
            txn.body = tree::ErrorTxn{tree::ErrorCode::SessionMoved};
        } else if (entry.result) {
            txn.body = entry.result->body;  // Rule::MultiPaxosRequestsInSlots is off.
        } else {
            txn.body = tree::prepareTxn(state.tree, {request.session, request.identities}, write, entry.rules);
        }
    }

    /// Binds the session to the request's server, unless the session is closed or the request is outdated.
    ///
    /// A partition can delay a resumption until its client has given up and resumed the session on another server.
    /// Taking the session back would make that client's next write fail. The delayed request may already be on the
    /// link, so its server cannot withdraw it.
    void resume(const ClientRequest& request) const {
        const NodeId* owner = state.sessionOwners.find(request.session);
        if (!owner) return;

        const Slot knownSlot = std::get<ResumeSession>(request.op).knownSlot;
        const Slot* lastResumption = state.lastResumptions.find(request.session);
        const bool missedLastResumption = lastResumption && *lastResumption > knownSlot;
        isResumptionOutdated = missedLastResumption && *owner != request.id.server;
        if (isResumptionOutdated) return;

        state.sessionOwners.insertOrAssign(request.session, request.id.server);
        state.lastResumptions.insertOrAssign(request.session, state.firstOpenSlot());
    }

    /// Whether a later leader has executed its Leads entry before this expiry or cleanup. The timeouts of a replaced
    /// leader are void. The later leader has restarted them, and clients rely on that. (P-14)
    bool isFromReplacedLeader() const {
        if (QS_MUTANT(MultiPaxosOldExpiryCounts)) return false;
        return entry.origin < state.leader;
    }
};

}  // namespace

RequestId ReplicatedState::lastRequestOf(NodeId server) const {
    return valueOr(lastRequests, server, RequestId{server});
}

Execution execute(ReplicatedState& state, const Entry& entry) {
    // The first entry names the ensemble. The lowest bit is set because 0 means that there is no ID yet.
    if (state.ensembleId == 0) state.ensembleId = entry.fingerprint() | 1U;

    // The transaction remains an empty multi unless the entry is a write.
    const auto txn = std::make_shared<tree::Txn>();
    txn->zxid = Zxid{state.firstOpenSlot()};
    txn->timeMs = entry.timeMs;
    txn->body = tree::MultiTxn{};
    bool isResumptionOutdated = false;
    const bool hasEffect = std::visit(Executor{state, entry, *txn, isResumptionOutdated}, entry.command);

    tree::ApplyOutcome outcome = state.tree.apply(*txn);
    const bool closesSession = std::holds_alternative<tree::CloseSessionTxn>(txn->body);
    if (closesSession) {
        state.sessionOwners.erase(txn->session);
        state.lastResumptions.erase(txn->session);
    }

    const bool hasFailed = std::holds_alternative<tree::ErrorTxn>(txn->body);
    if (!hasFailed) txn->treeDigest = state.tree.digest();
    state.lastTxn = txn;
    return {.txn = txn,
            .outcome = std::move(outcome),
            .hasEffect = hasEffect,
            .isResumptionOutdated = isResumptionOutdated};
}

void writeStateWithoutTree(codec::JuteWriter& w, const ReplicatedState& state) {
    w.write(state.tree.lastZxid(), state.ensembleId, state.leader);

    w.writeCount(state.lastRequests.size());
    for (const auto& [server, id] : state.lastRequests)
        writeRequestId(w, id);

    w.writeCount(state.sessionOwners.size());
    state.sessionOwners.forEach([&w](SessionId session, NodeId owner) {
        w.write(session);
        w.writeInt32(owner.value);
    });

    w.writeCount(state.lastResumptions.size());
    state.lastResumptions.forEach([&w](SessionId session, Slot slot) { w.write(session, slot); });
}

ReplicatedState readStateWithoutTree(codec::JuteReader& r) {
    ReplicatedState out;
    const Zxid zxid = r.readZxid();
    if (static_cast<std::int64_t>(zxid.value) <= 0) r.setError("invalid slot");
    out.lastTxn = tree::placeholderTxn(zxid);
    out.ensembleId = r.readUint64();
    out.leader = Term{r.readUint64()};

    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left) {
        const RequestId id = readRequestId(r);
        out.lastRequests.insert_or_assign(id.server, id);
    }

    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left) {
        const SessionId session{r.readInt64()};
        out.sessionOwners.insertOrAssign(session, readServerId(r));
    }

    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left) {
        const SessionId session{r.readInt64()};
        out.lastResumptions.insertOrAssign(session, static_cast<Slot>(r.readInt64()));
    }
    return out;
}

}  // namespace qs::request_log
