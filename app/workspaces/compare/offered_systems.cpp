#include "app/workspaces/compare/offered_systems.h"

namespace qs::app {

std::vector<compare::SystemPlan> offeredSystems(const compare::SystemPlan& like) {
    compare::SystemPlan zab;
    zab.lab.voters = like.lab.voters;
    zab.lab.seed = like.lab.seed;
    zab.lab.latency = like.lab.latency;
    zab.lab.fsync = like.lab.fsync;
    compare::SystemPlan synced = zab;
    synced.syncsReads = true;
    compare::SystemPlan readOnly = zab;
    readOnly.lab.readOnly = true;
    compare::SystemPlan store = zab;
    store.lab.protocol = Protocol::Eventual;
    compare::SystemPlan leaderless = store;
    leaderless.lab.eventual.rules = {2, 2};
    compare::SystemPlan siblings = store;
    siblings.lab.eventual.rules.keepsSiblings = true;
    return {zab, synced, readOnly, store, siblings, leaderless};
}

}  // namespace qs::app
