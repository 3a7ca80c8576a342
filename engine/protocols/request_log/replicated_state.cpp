#include "engine/protocols/request_log/replicated_state.h"

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::request_log {

namespace {

/// Fills in the transaction for one entry. Each call operator returns Execution::hasEffect.
struct Executor {
    ReplicatedState& state;
    const Entry& entry;
    tree::Txn& txn;
    bool& isResumptionOutdated;

    bool operator()(const NoOp&) const { return true; }

    bool operator()(const Leads&) const {
        state.leader = std::max(state.leader, entry.origin);
        return state.leader == entry.origin;
    }

    bool operator()(const RequestPtr& request) const {
        const NodeId server = request->id.server;
        const RequestId last = state.lastRequestOf(server);
        // A request can be in several slots, because its server forwards it to each new leader. It can also follow a
        // slot whose request was replaced by a no-op. Executing only the next number gives FIFO order and exactly-once
        // semantics. (Paxos Made Moderately Complex, 2.1; P-11)
        const bool ignoresOrder = entry.result || QS_MUTANT(MultiPaxosSkipsRequests);
        if (!request->id.follows(last) && !(ignoresOrder && request->id > last)) return false;
        state.lastRequests.insert_or_assign(server, request->id);
        const auto* op = std::get_if<protocols::ForwardedOp>(&request->op);
        const auto* write = std::get_if<tree::WriteRequest>(op);
        const NodeId* owner = state.sessionOwners.find(request->session);
        if (!op && owner) resume(*request, *owner);
        if (!write) return true;
        txn.session = request->session;
        txn.cxid = request->cxid;
        if (std::holds_alternative<tree::CreateSessionRequest>(*write)) {
            state.sessionOwners.insertOrAssign(request->session, server);
        } else if (!owner || *owner != server) {
            txn.body = tree::ErrorTxn{owner ? tree::ErrorCode::SessionMoved : tree::ErrorCode::SessionExpired};
            return true;
        }
        txn.body = entry.result
                       ? entry.result->body
                       : tree::prepareTxn(state.tree, {request->session, request->identities}, *write, entry.rules);
        return true;
    }

    bool operator()(const ExpireSession& expiry) const {
        if (isFromReplacedLeader() || !state.sessionOwners.find(expiry.session)) return false;
        txn.session = expiry.session;
        txn.body = tree::prepareTxn(state.tree, {expiry.session, {}}, tree::CloseSessionRequest{});
        return true;
    }

    /// The leader saw the tree without the slots that were still open, so the znode is examined again.
    bool operator()(const CleanUp& cleanUp) const {
        const std::vector<std::string> expired = state.tree.findExpired(entry.timeMs, cleanUp.path, 1).paths;
        if (isFromReplacedLeader() || expired.empty() || expired.front() != cleanUp.path) return false;
        txn.body = tree::prepareTxn(state.tree, {}, tree::DeleteContainerRequest{cleanUp.path});
        return true;
    }

    /// A partition can delay a resumption until its client has given up and resumed the session on another server.
    /// Taking the session back would make that client's next write fail. The delayed request may already be on the
    /// link, so its server cannot withdraw it.
    void resume(const ClientRequest& request, NodeId owner) const {
        const Slot* last = state.lastResumptions.find(request.session);
        const bool missedLast = last && *last > std::get<ResumeSession>(request.op).knownSlot;
        isResumptionOutdated = missedLast && owner != request.id.server;
        if (isResumptionOutdated) return;

        state.sessionOwners.insertOrAssign(request.session, request.id.server);
        state.lastResumptions.insertOrAssign(request.session, state.firstOpenSlot());
    }

    /// A later leader has restarted the timeouts since, and clients rely on that.
    bool isFromReplacedLeader() const { return entry.origin < state.leader && !QS_MUTANT(MultiPaxosOldExpiryCounts); }
};

}  // namespace

RequestId ReplicatedState::lastRequestOf(NodeId server) const {
    const auto found = lastRequests.find(server);
    return found == lastRequests.end() ? RequestId{server} : found->second;
}

Execution execute(ReplicatedState& state, const Entry& entry) {
    const auto txn = std::make_shared<tree::Txn>();
    txn->zxid = Zxid{state.firstOpenSlot()};
    if (state.ensembleId == 0) state.ensembleId = entry.fingerprint() | 1U;
    txn->timeMs = entry.timeMs;
    txn->body = tree::MultiTxn{};
    bool isResumptionOutdated = false;
    const bool hasEffect = std::visit(Executor{state, entry, *txn, isResumptionOutdated}, entry.command);
    tree::ApplyOutcome outcome = state.tree.apply(*txn);
    if (std::holds_alternative<tree::CloseSessionTxn>(txn->body)) {
        state.sessionOwners.erase(txn->session);
        state.lastResumptions.erase(txn->session);
    }
    if (!std::holds_alternative<tree::ErrorTxn>(txn->body)) txn->treeDigest = state.tree.digest();
    state.lastTxn = txn;
    return {txn, std::move(outcome), hasEffect, isResumptionOutdated};
}

void writeStateWithoutTree(codec::JuteWriter& w, const ReplicatedState& state) {
    w.writeZxid(state.tree.lastZxid());
    w.writeInt64(static_cast<std::int64_t>(state.ensembleId));
    w.writeInt64(static_cast<std::int64_t>(state.leader.value));
    w.writeInt32(static_cast<std::int32_t>(state.lastRequests.size()));
    for (const auto& [server, id] : state.lastRequests)
        writeRequestId(w, id);
    w.writeInt32(static_cast<std::int32_t>(state.sessionOwners.size()));
    state.sessionOwners.forEach([&w](SessionId session, NodeId owner) {
        w.writeInt64(session.value);
        w.writeInt32(owner.value);
    });
    w.writeInt32(static_cast<std::int32_t>(state.lastResumptions.size()));
    state.lastResumptions.forEach([&w](SessionId session, Slot slot) {
        w.writeInt64(session.value);
        w.writeInt64(static_cast<std::int64_t>(slot));
    });
}

ReplicatedState readStateWithoutTree(codec::JuteReader& r) {
    ReplicatedState out;
    const Zxid zxid = r.readZxid();
    if (static_cast<std::int64_t>(zxid.value) <= 0) r.setError("invalid slot");
    out.lastTxn = tree::placeholderTxn(zxid);
    out.ensembleId = static_cast<std::uint64_t>(r.readInt64());
    out.leader = Term{static_cast<std::uint64_t>(r.readInt64())};
    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left) {
        const RequestId id = readRequestId(r);
        out.lastRequests.insert_or_assign(id.server, id);
    }
    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left) {
        const SessionId session{r.readInt64()};
        out.sessionOwners.insertOrAssign(session, readServerId(r));
    }
    if (r.remaining() == 0) return out;

    for (std::int32_t left = r.readInt32(); left > 0 && r.ok(); --left) {
        const SessionId session{r.readInt64()};
        out.lastResumptions.insertOrAssign(session, static_cast<Slot>(r.readInt64()));
    }
    return out;
}

}  // namespace qs::request_log
