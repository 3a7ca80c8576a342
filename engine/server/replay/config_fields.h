// Calls v(member) for every member of a replica's configuration, in the order of the input log (input_log.h). Leaves
// out `traced`, because a replay writes no trace.
#pragma once

#include "engine/server/replica/replica.h"

namespace qs::replay {

template <class V, class M>
void membershipFields(V&& v, M& m) {
    v(m.voters);
    v(m.observers);
    v(m.weights);
    v(m.groups);
}

/// Calls v(member) for the members of `c`, a node::ReplicaConfig, const or not.
template <class V, class C>
void configFields(V&& v, C& c) {
    v(c.zab.self);
    membershipFields(v, c.zab.membership);
    v(c.zab.tick);
    v(c.zab.initLimit);
    v(c.zab.syncLimit);
    v(c.zab.finalizeWait);
    v(c.zab.minNotificationInterval);
    v(c.zab.maxNotificationInterval);
    v(c.zab.committedWindow);
    v(c.zab.startCounter);
    v(c.zab.ensemble);
    v(c.zab.ensembleTextMs);
    v(c.zab.reconfigEnabled);
    v(c.zab.pausesInVain);
    v(c.zab.newEnsembleId);
    v(c.clockOriginMs);
    v(c.rules.extendedTypes);
    v(c.rules.enforceQuota);
    v(c.rules.skipAcl);
    v(c.leaderServes);
    v(c.readOnlyMode);
    v(c.containerCheckInterval);
    v(c.containersPerCheck);
    v(c.minSessionTimeoutMs);
    v(c.maxSessionTimeoutMs);
    v(c.maxFrame);
    v(c.words);
    v(c.leastVoters);
    v(c.standalone);
    v(c.superDigest);
    v(c.sessionSecret);
    v(c.passwordHash);
    v(c.turn);
}

}  // namespace qs::replay
