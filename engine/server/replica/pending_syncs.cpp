#include "engine/server/replica/pending_syncs.h"

#include "engine/base/mutant.h"
#include "engine/server/replica/write_path.h"
#include "engine/server/replica/zab_replication.h"

namespace qs::replica {

void PendingSyncs::add(NodeId from, const zab::Leader& leader, ZabContext& ctx) {
    const Sync sync{.after = leader.lastProposedZxid(), .from = from, .connection = leader.connectionIdOf(from)};

    // While a commit is being delivered, earlier syncs can still be pending even though no proposal is outstanding. A
    // new sync must not overtake them, because responses carry no ID and are matched by their order.
    const bool mustWait = leader.outstandingCount() > 0 || !m_syncs.empty();
    if (mustWait) return m_syncs.push_back(sync);

    answer(sync, ctx);
}

void PendingSyncs::answerDelivered(ZabContext& ctx) {
    while (!m_syncs.empty() && m_syncs.front().after <= ctx.zab.appliedZxid()) {
        const Sync sync = m_syncs.front();
        m_syncs.pop_front();
        answer(sync, ctx);
    }
}

void PendingSyncs::answer(const Sync& sync, ZabContext& ctx) {
    if (sync.from == ctx.config.peer.self) return ctx.writePath.onSyncReply(ctx);

    // If the learner has reconnected, the response would complete a different sync on the new connection.
    const zab::Leader* leader = ctx.zab.peer().asLeader();
    bool isSameConnection = leader && leader->connectionIdOf(sync.from) == sync.connection;
    if (QS_MUTANT(SyncOutlivesLink)) isSameConnection = true;
    if (!isSameConnection) return;

    ctx.zab.send(sync.from, zab::Sync{}, ctx);
}

}  // namespace qs::replica
