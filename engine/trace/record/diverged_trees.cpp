#include "engine/trace/record/diverged_trees.h"

#include <algorithm>
#include <ranges>

#include "engine/base/containers.h"

namespace qs::trace {

namespace {

/// A replica loads an older snapshot file only if all newer ones are damaged.
constexpr std::size_t MaxSnapshotFiles = 4;

void storeSnapshot(ReplicaTrees& replica, Zxid zxid) {
    replica.onDisk.erase(zxid);
    if (replica.current) replica.onDisk.emplace(zxid, replica.current);
    if (replica.onDisk.size() > MaxSnapshotFiles) replica.onDisk.erase(replica.onDisk.begin());
}

/// A snapshot from a leader replaces all earlier files. A process can also find one when it starts, before it loads its
/// tree.
void finishInstallation(ReplicaTrees& replica, Zxid zxid) {
    if (!replica.unsynced.contains(zxid)) return;

    replica.onDisk = std::exchange(replica.unsynced, {});
    if (replica.loaded.contains(zxid)) replica.loaded = replica.onDisk;
}

/// The tree comes from a leader if one has offered it, and otherwise from the snapshot that the process has loaded.
void resetTree(ReplicaTrees& replica, Zxid zxid) {
    const auto offer = replica.offered.extract(zxid);
    if (offer) {
        replica.loaded = {{zxid, offer.mapped()}};
        replica.unsynced = replica.loaded;
    }
    replica.current = valueOr(replica.loaded, zxid);
}

}  // namespace

bool canDiverge(const EnsembleSettings& settings) {
    return settings.variant.isUnsafe();
}

std::vector<TreePtr> ReplicaTrees::trees() const {
    std::vector<TreePtr> out{current};
    for (const Snapshots* snapshots : snapshotLists())
        out.append_range(std::views::values(*snapshots));
    std::erase(out, nullptr);
    return out;
}

void DivergedTrees::applySnapshotEvent(const Record& record) {
    if (const auto* reset = as<TreeReset>(record)) {
        resetTree(m_replicas[record.node], reset->zxid);
    } else if (const auto* started = as<SnapshotStarted>(record)) {
        storeSnapshot(m_replicas[record.node], started->zxid);
    } else if (const auto* sync = as<SyncChosen>(record)) {
        if (sync->mode == SyncMode::Snap) m_replicas[sync->learner].offered[sync->zxid] = treeOf(record.node);
    } else if (const auto* persisted = as<Persisted>(record)) {
        if (persisted->what == PersistedKind::Snapshot) finishInstallation(m_replicas[record.node], persisted->zxid);
    } else if (const auto* role = as<RoleChanged>(record)) {
        if (role->role == Role::Looking) m_replicas[record.node].offered.clear();
    } else if (const auto* read = as<DiskRead>(record)) {
        ReplicaTrees& replica = m_replicas[record.node];
        replica.offered.clear();
        replica.loaded = {{read->snapshot, valueOr(replica.onDisk, read->snapshot)}};
    } else if (as<NodeKilled>(record)) {
        m_replicas[record.node].current = nullptr;
    }
}

TreePtr DivergedTrees::treeOf(NodeId node) const {
    const ReplicaTrees* replica = findValue(m_replicas, node);
    return replica ? replica->current : nullptr;
}

DivergedTrees::Replicas DivergedTrees::replicas() const {
    const auto hasDiverged = [](const ReplicaTrees& replica) { return !replica.trees().empty(); };
    return std::ranges::any_of(std::views::values(m_replicas), hasDiverged) ? m_replicas : Replicas();
}

}  // namespace qs::trace
