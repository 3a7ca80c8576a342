#include "tests/operator_fuzz/operator_actions.h"

#include <algorithm>
#include <utility>

#include "engine/base/format.h"
#include "engine/server/files/start_state.h"
#include "engine/server/files/whole_file.h"
#include "engine/server/storage/names.h"
#include "engine/zookeeper/codec/txn_log.h"
#include "tests/operator_fuzz/synthetic_data_dir.h"

namespace qs::fuzz {

namespace fs = std::filesystem;

void OperatorActions::startRandomAction() {
    if (!m_standalone.empty() || std::exchange(m_busy, true)) return;
    const std::uint64_t roll = m_rng.uniformBelow(14);
    if (roll < 2) return runStandalone();
    // A disk from another ensemble may have no ensemble ID, for example if Apache ZooKeeper wrote it. Such a disk can
    // be recognized only by its higher epochs, so inserting it is safe only while a quorum of the other servers keeps
    // serving.
    if (roll < 3)
        return m_rng.withProbability(2, 3) ? insertForeignDisk(true) : whenIdle([this] { insertForeignDisk(false); });
    if (roll < 4) return exchangeDisks();
    if (roll < 6) return restoreBackup();
    if (roll < 7) return removeLog();
    if (roll < 8) return sendOversizedTxn();
    if (roll < 10) return reconfigureAndRevert();
    if (roll < 11) return restoreInPlace();
    if (roll < 12) return copyDisk();
    reconfigure();
}

void OperatorActions::finish() {
    m_busy = false;
    m_suppressesFaults = false;
    m_cluster.reservedServers() = {};
}

/// Returns true if all servers follow one leader, have the same history on disk and have no pending work.
bool OperatorActions::isIdle() {
    const FileServer* leader = m_cluster.leader();
    if (!leader || leader->peer().core().proposedEnsemble()) return false;
    const zab::Core& core = leader->peer().core();
    return std::ranges::all_of(m_cluster.servers(), [&](const auto& each) {
        const FileServer& s = each.second;
        if (!s.isServing() || s.peer().leader() != leader->id() || s.hasPendingWrites()) return false;
        const zab::Core& own = s.peer().core();
        return own.areAllWritesDurable() && own.history().lastZxid() == core.appliedZxid() &&
               own.acceptedEpoch() == core.acceptedEpoch() && own.currentEpoch() == core.currentEpoch() &&
               own.ensemble()->version() == core.ensemble()->version();
    });
}

void OperatorActions::await(std::function<bool()> ready, std::function<void()> onDone) {
    const VirtualTime until = m_cluster.scheduler().now() + VirtualTime::ofMs(5000);
    const auto poll = std::make_shared<std::function<void()>>();
    *poll = [this, until, ready = std::move(ready), onDone = std::move(onDone), again = std::weak_ptr(poll)] {
        if (ready()) return onDone();
        if (m_cluster.scheduler().now() > until) return finish();
        m_cluster.scheduler().scheduleAfter(VirtualTime::ofMs(3), [poll = again.lock()] { (*poll)(); });
    };
    m_cluster.scheduler().scheduleAfter({}, [poll] { (*poll)(); });
}

void OperatorActions::whenIdle(std::function<void()> onDone) {
    m_suppressesFaults = true;
    m_cluster.network().healAllLinks();
    m_cluster.startAll(100);
    await([this] { return isIdle(); }, std::move(onDone));
}

void OperatorActions::onMembershipChanged(const Membership& membership) {
    if (!std::ranges::contains(m_configurations, membership)) m_configurations.push_back(membership);
}

// --- Standalone servers --------------------------------------------------------------------------------------------

void OperatorActions::startStandalone(NodeId id, int times, bool mayWrite, std::function<void()> onDone) {
    m_cluster.server(id).start(FileServer::Mode::Standalone);
    const std::int64_t writes = mayWrite ? m_rng.uniformBetween(0, 12) : 0;
    for (std::int64_t i = 0; i < writes; ++i)
        m_cluster.scheduleAfterRandomDelay(70, 300, [this, id, start = m_cluster.server(id).startCount()] {
            if (m_cluster.server(id).startCount() == start) m_cluster.createZnode(id, "alone");
        });
    m_cluster.scheduleAfterRandomDelay(50, 400, [this, id, times, mayWrite, onDone = std::move(onDone)] {
        m_cluster.server(id).crash();
        if (times <= 1) return onDone();
        startStandalone(id, times - 1, mayWrite, onDone);
    });
}

void OperatorActions::runStandaloneAndRejoin(NodeId id, std::function<void()> onDone) {
    FileServer& s = m_cluster.server(id);
    const fs::path before = s.folder() / "before";
    const bool wasMember = fs::exists(s.dataDirectory() / storage::AcceptedEpochName);
    fs::create_directory(before);
    if (fs::exists(s.dataDirectory())) fs::copy(s.dataDirectory(), before, fs::copy_options::recursive);
    const bool mayWrite = m_rng.withProbability(2, 3);
    m_standalone.insert(id);
    const auto rejoin = [this, &s, before, mayRefuse = mayWrite || !wasMember, onDone = std::move(onDone)] {
        m_standalone.erase(s.id());
        if (const std::string problem = s.tryStart(FileServer::Mode::Member); !problem.empty()) {
            if (!mayRefuse || !problem.contains("written in standalone mode"))
                m_history.reportViolation(OperatorInvariant::Startup, m_cluster.withRelativePaths(problem));
            m_cluster.recordEvent(OperatorEvent::StandaloneWritesRefused,
                                  fmt::format("server {} refused its standalone writes", s.id()));
            fs::remove_all(s.dataDirectory());
            fs::rename(before, s.dataDirectory());
        }
        fs::remove_all(before);
        onDone();
    };
    startStandalone(id, static_cast<int>(m_rng.uniformBetween(1, 3)), mayWrite, rejoin);
}

void OperatorActions::runStandalone() {
    const bool ensembleDown = m_rng.withProbability(1, 3);
    const NodeId id = m_cluster.randomServer();
    if (ensembleDown) {
        m_cluster.losePower();
        m_suppressesFaults = true;
        for (const auto& [other, s] : m_cluster.servers())
            m_cluster.reservedServers().insert(other);
    }
    m_cluster.reservedServers().insert(id);
    m_cluster.server(id).crash();
    m_cluster.log(fmt::format("server {} started standalone", id));
    runStandaloneAndRejoin(id, [this, id, ensembleDown] {
        m_cluster.recordEvent(ensembleDown ? OperatorEvent::RanStandaloneDuringOutage : OperatorEvent::RanStandalone,
                              fmt::format("server {} rejoined the ensemble", id));
        finish();
        if (ensembleDown) return m_cluster.startAll(m_rng.withProbability(1, 2) ? 10 : 2000);
        m_cluster.startAfterRandomDelay(id, 500);
    });
}

// --- Moving disks --------------------------------------------------------------------------------------------------

/// Returns true if all servers except `id` have an agreed ensemble ID on disk. A server without an ensemble ID could
/// form a quorum with a server whose disk comes from another ensemble.
bool OperatorActions::othersHaveEnsembleId(NodeId id) {
    return std::ranges::all_of(m_cluster.servers(), [id](const auto& each) {
        return each.first == id ||
               server::readFileOrEmpty(each.second.dataDirectory() / storage::EnsembleIdName).ends_with(" 1");
    });
}

/// Returns true if a quorum without this server is serving.
bool OperatorActions::othersAreServing(NodeId id) {
    const FileServer* leader = m_cluster.leader();
    NodeSet others;
    for (const auto& [other, s] : m_cluster.servers())
        if (other != id) others.insert(other);
    return leader && leader->id() != id && leader->peer().core().isQuorum(others);
}

void OperatorActions::insertForeignDisk(bool hasEnsembleId) {
    const NodeId id = m_cluster.randomServer();
    if (isQuorumByItself(id) || !(hasEnsembleId ? othersHaveEnsembleId(id) : othersAreServing(id))) return finish();
    const FileServer* leader = m_cluster.leader();
    const std::uint32_t now = leader ? leader->peer().epoch().value : 3;
    SyntheticDataDirSpec other;
    other.znodePrefix = "other" + std::to_string(++m_foreignDisks) + "-";
    other.serverList = SyntheticDataDirSpec::ServerList::Reconfigured;
    other.epochCount = static_cast<int>(m_rng.uniformBetween(1, 3));
    other.txnsPerEpoch = static_cast<int>(m_rng.uniformBetween(4, 60));
    if (hasEnsembleId) other.ensembleId = m_rng.next() | 1U;
    const bool earlier = hasEnsembleId && m_rng.withProbability(1, 2);
    other.firstEpoch = Epoch{earlier ? 1 : now + static_cast<std::uint32_t>(m_rng.uniformBetween(1, 4))};
    const fs::path disk = m_cluster.server(id).dataDirectory();
    const fs::path own = disk.parent_path() / "own";
    m_cluster.reservedServers().insert(id);
    m_cluster.server(id).crash();
    fs::rename(disk, own);
    writeSyntheticDataDir(disk, other);
    m_cluster.recordEvent(
        OperatorEvent::ForeignDiskInserted,
        fmt::format("server {} got a disk from another ensemble, starting at epoch {}", id, other.firstEpoch));
    m_cluster.server(id).start();
    m_cluster.scheduleAfterRandomDelay(100, 4000, [this, id, disk, own] {
        m_cluster.server(id).crash();
        fs::remove_all(disk);
        fs::rename(own, disk);
        m_cluster.recordEvent(OperatorEvent::OriginalDiskRestored,
                              fmt::format("server {} got its original disk back", id));
        finish();
        m_cluster.startAfterRandomDelay(id, 500);
    });
}

/// Returns true if the two servers have the same role in every known configuration.
bool OperatorActions::areInterchangeable(NodeId a, NodeId b) const {
    return m_cluster.initialMembers().contains(a) && m_cluster.initialMembers().contains(b) &&
           std::ranges::all_of(m_configurations, [&](const auto& each) {
               return each.voters.contains(a) == each.voters.contains(b) &&
                      each.observers.contains(a) == each.observers.contains(b);
           });
}

/// Swaps the disks of two servers. All servers are stopped first, because a running leader would count one disk's ACKs
/// twice.
void OperatorActions::exchangeDisks() {
    const NodeId a = m_cluster.randomServer();
    const NodeId b = m_cluster.randomServer();
    if (a == b || !areInterchangeable(a, b)) return finish();
    m_cluster.losePower();
    const fs::path first = m_cluster.server(a).dataDirectory();
    const fs::path second = m_cluster.server(b).dataDirectory();
    if (fs::exists(first) && fs::exists(second)) {
        const fs::path between = first.string() + ".between";
        fs::rename(first, between);
        fs::rename(second, first);
        fs::rename(between, second);
        m_cluster.recordEvent(OperatorEvent::DisksSwapped,
                              "servers " + toString(a) + " and " + toString(b) + " swapped disks");
    }
    finish();
    m_cluster.startAll(2000);
}

/// Returns true if the server is a quorum by itself in any configuration that a backup could contain.
bool OperatorActions::isQuorumByItself(NodeId id) const {
    NodeSet only;
    only.insert(id);
    return std::ranges::any_of(m_configurations, [&](const Membership& each) { return each.isQuorum(only); });
}

/// Restores a server's backup, or takes a backup if there is none. A restore requires that all other servers are idle
/// and have the data that the restored disk will lose (see DiskCorruptionInjector).
void OperatorActions::restoreBackup() {
    const NodeId id = m_cluster.randomServer();
    const fs::path copy = m_cluster.server(id).folder() / "copy";
    const fs::path disk = m_cluster.server(id).dataDirectory();
    if (!m_backups.contains(id)) {
        m_cluster.server(id).crash();
        if (fs::exists(disk)) {
            fs::copy(disk, copy, fs::copy_options::recursive);
            m_backups.insert(id);
            m_cluster.log(fmt::format("server {} was backed up", id));
        }
        finish();
        return m_cluster.startAfterRandomDelay(id, 500);
    }
    whenIdle([this, id, copy, disk] {
        if (isQuorumByItself(id)) return finish();
        m_cluster.server(id).crash();
        fs::remove_all(disk);
        fs::rename(copy, disk);
        m_backups.erase(id);
        m_cluster.recordEvent(OperatorEvent::BackupRestored, fmt::format("server {} was restored from a backup", id));
        finish();
        m_cluster.startAfterRandomDelay(id, 500);
    });
}

/// A minority of the members may get an older backup or none, so every quorum includes the newest backup.
void OperatorActions::restoreIntoNewEnsemble() {
    SyntheticDataDirSpec backup;
    backup.files = static_cast<SyntheticDataDirSpec::Files>(m_rng.uniformBelow(3));
    backup.serverList = static_cast<SyntheticDataDirSpec::ServerList>(m_rng.uniformBetween(1, 3));
    backup.endsWithSnapshot = m_rng.withProbability(1, 2);
    backup.firstEpoch = Epoch{static_cast<std::uint32_t>(m_rng.uniformBetween(1, 3))};
    backup.epochCount = static_cast<int>(m_rng.uniformBetween(1, 3));
    backup.txnsPerEpoch = static_cast<int>(m_rng.uniformBetween(4, 40));
    backup.znodePrefix = "backup";
    if (m_rng.withProbability(1, 2)) backup.ensembleId = m_rng.next() | 1U;
    const bool hasRunBefore = m_rng.withProbability(1, 3);
    std::size_t mayLag = (m_cluster.initialMembers().size() - 1) / 2;
    for (const NodeId id : m_cluster.initialMembers().nodes()) {
        FileServer& s = m_cluster.server(id);
        if (hasRunBefore) s.setConfigVersion(Zxid::of(Epoch{1}, 0));
        SyntheticDataDirSpec own = backup;
        if (mayLag > 0 && m_rng.withProbability(1, 4)) {
            --mayLag;
            --own.epochCount;
        }
        if (own.epochCount > 0) m_history.recordAllCommitted(writeSyntheticDataDir(s.dataDirectory(), own));
    }
    m_cluster.recordEvent(OperatorEvent::RestoredIntoNewEnsemble, "the initial members got another ensemble's backup");
}

/// Replaces the data of all servers with the leader's snapshots and logs. The members then come from zoo.cfg alone, so
/// that file must be up to date on every server.
void OperatorActions::restoreInPlace() {
    whenIdle([this] {
        const FileServer& leader = *m_cluster.leader();
        const config::ServerList active = leader.peer().core().ensemble()->serverList;
        if (std::ranges::any_of(m_cluster.servers(),
                                [&](const auto& each) { return each.second.configuredServers() != active; }))
            return finish();
        for (auto& [id, s] : m_cluster.servers())
            s.crash();
        const fs::path backup = leader.folder() / "backup";
        fs::create_directory(backup);
        for (const auto& entry : fs::directory_iterator(leader.dataDirectory())) {
            const std::string name = entry.path().filename().string();
            if (storage::zxidFromName(name, storage::SnapshotPrefix) || storage::zxidFromName(name, storage::LogPrefix))
                fs::copy(entry.path(), backup);
        }
        for (const auto& [id, s] : m_cluster.servers()) {
            fs::remove_all(s.dataDirectory());
            fs::copy(backup, s.dataDirectory());
            fs::remove_all(s.folder() / "copy");  // Older backups have the previous ensemble ID.
        }
        fs::remove_all(backup);
        m_backups = {};
        m_cluster.recordEvent(OperatorEvent::RestoredInPlace,
                              fmt::format("all servers got the snapshots and logs of server {}", leader.id()));
        finish();
        m_cluster.startAll(2000);
    });
}

/// Replaces a server's disk with a copy of another server's disk, under the same conditions as restoreBackup().
void OperatorActions::copyDisk() {
    whenIdle([this] {
        FileServer& from = m_cluster.server(m_cluster.randomServer());
        FileServer& to = m_cluster.server(m_cluster.randomServer());
        if (from.id() == to.id() || isQuorumByItself(to.id())) return finish();
        from.crash();
        to.crash();
        fs::remove_all(to.dataDirectory());
        fs::copy(from.dataDirectory(), to.dataDirectory());
        m_cluster.recordEvent(OperatorEvent::DiskCopied,
                              fmt::format("server {} got a copy of the disk of server {}", to.id(), from.id()));
        finish();
        m_cluster.startAll(500);
    });
}

namespace {

struct HistoryEnd {
    Zxid last;
    std::uint64_t digest = 0;
    bool operator==(const HistoryEnd&) const = default;
};

/// Copies `disk` to `scratch`, omitting the file `without`, and returns the end of the history recovered from the copy.
Result<HistoryEnd> endOf(const fs::path& disk, const std::string& without, const fs::path& scratch) {
    config::ZooConfig config;
    config.forceSync = false;
    config.preAllocBytes = 0;
    config.dataDir = scratch.string();
    fs::remove_all(scratch);
    fs::create_directory(scratch);
    fs::copy(disk, server::versionDirectory(config.dataDir), fs::copy_options::recursive);
    if (!without.empty()) fs::remove(server::versionDirectory(config.dataDir) / without);
    auto files = server::openDataDirectory(config, {});
    if (!files) return files.error();
    server::DataDirectory directory = std::move(files).value();
    const auto found = server::recoverStateFromDisk(config, directory, {});
    if (!found) return found.error();
    const zab::History& history = found->state.history;
    tree::Tree tree = history.baseSnapshot().tree;
    for (std::size_t i = 0; i < history.log().size(); ++i)
        tree.apply(*history.log()[i]);
    return HistoryEnd{history.lastZxid(), tree.digest()};
}

/// Returns true if the log identifies the preceding transaction. After a crash or a power failure, a new log may have a
/// missing or partial header.
bool namesPreviousTxn(const fs::path& log) {
    const std::string bytes = readBytes(log);
    const auto content = codec::readLog(bytes, true);
    return !content || !content->records.empty() ||
           (content->validBytes > 0 && bytes[codec::LogHeaderBytes - 1] != '\0');
}

}  // namespace

/// Tests recovery from a copy of a disk with one log file removed. The newest log is never removed, because no other
/// file refers to it and its absence cannot be detected.
void OperatorActions::removeLog() {
    FileServer& s = m_cluster.server(m_cluster.randomServer());
    s.crash();
    const fs::path copy = s.folder() / "without";
    std::vector<std::pair<Zxid, std::string>> logs;
    for (const auto& entry : fs::directory_iterator(s.dataDirectory())) {
        const std::string name = entry.path().filename().string();
        const auto first = storage::zxidFromName(name, storage::LogPrefix);
        if (first && namesPreviousTxn(entry.path())) logs.emplace_back(*first, name);
    }
    std::ranges::sort(logs);
    if (logs.size() > 1) {
        const std::string& gone = logs[m_rng.uniformBelow(logs.size() - 1)].second;
        const auto rest = endOf(s.dataDirectory(), gone, copy);
        const std::string outcome =
            rest ? "recovered up to " + toString(rest->last) : m_cluster.withRelativePaths(rest.error().message());
        m_cluster.recordEvent(OperatorEvent::LogRemoved,
                              fmt::format("server {} is missing {}: {}", s.id(), gone, outcome));
        m_history.markExercised(OperatorInvariant::MissingLogDetection);
        if (rest && !(endOf(s.dataDirectory(), {}, copy).value() == *rest))
            m_history.reportViolation(OperatorInvariant::MissingLogDetection,
                                      fmt::format("without {}, server {} recovered a different history", gone, s.id()));
    }
    finish();
    m_cluster.startAfterRandomDelay(s.id(), 500);
}

// --- Configurations ------------------------------------------------------------------------------------------------

Membership OperatorActions::randomMembership() {
    Membership out;
    while (out.voters.empty()) {
        for (const auto& [id, s] : m_cluster.servers()) {
            const std::uint64_t roll = m_rng.uniformBelow(10);
            out.voters.erase(id);
            out.observers.erase(id);
            if (roll < 6) out.voters.insert(id);
            if (roll >= 8) out.observers.insert(id);
        }
    }
    return out;
}

void OperatorActions::requestMembership(const Membership& members) {
    FileServer* leader = m_cluster.leader();
    if (!leader) return;
    config::ServerList list;
    for (const NodeId n : members.allMembers().nodes())
        list.servers[n] = FileServer::serverLineFor(n, members.observers.contains(n));
    tree::ReconfigRequest request;
    request.newMembers = tree::Data(list.text());
    leader->send(request);
}

void OperatorActions::reconfigure() {
    requestMembership(randomMembership());
    m_cluster.scheduleAfterRandomDelay(20, 300, [this] { finish(); });
}

/// Moves the ensemble to other servers and back. Power fails while the second reconfiguration is uncommitted and may
/// have been logged only by the original servers. Some servers cannot save their configuration at all.
void OperatorActions::reconfigureAndRevert() {
    whenIdle([this] {
        const NodeId pivot = m_cluster.leader()->id();
        const Membership original = m_cluster.server(pivot).peer().core().membership();
        Membership interim;
        for (auto& [id, s] : m_cluster.servers()) {
            if (m_rng.withProbability(1, 6)) {
                s.makeConfigReadOnly();
                s.setFallbackConfigReadOnly(true);
            }
            if (!original.voters.contains(id)) interim.voters.insert(id);
        }
        interim.voters.insert(m_rng.withProbability(2, 3) ? pivot : m_cluster.randomServer());
        requestMembership(interim);
        const auto canRevert = [this, original, interim] {
            const FileServer* leader = m_cluster.leader();
            if (!leader || !leader->peer().canPropose() || !(leader->peer().core().membership() == interim))
                return false;
            NodeSet synced = leader->peer().asLeader()->syncedFollowers();
            synced.insert(leader->id());
            return original.isQuorum(synced);
        };
        const auto isProposed = [this] {
            const FileServer* leader = m_cluster.leader();
            return leader && leader->peer().core().proposedEnsemble();
        };
        const auto fail = [this, original, interim] {
            m_cluster.recordEvent(OperatorEvent::RevertInterrupted, "reverting to an earlier configuration");
            m_cluster.losePower();
            m_cluster.network().healAllLinks();
            restartSeparately(original.voters.intersect(interim.voters));
        };
        await(canRevert, [this, original, interim, pivot, isProposed, fail] {
            requestMembership(original);
            await(isProposed, [this, original, interim, pivot, fail] {
                if (m_rng.withProbability(1, 2)) {
                    for (const NodeId id : interim.voters.without(original.voters).nodes())
                        m_cluster.network().cutLink(pivot, id);
                }
                m_cluster.scheduleAfterRandomDelay(1, 40, fail);
            });
        });
    });
}

/// Restarts the servers after a power failure. The servers in `shared` belong to both configurations. They usually
/// start last, which gives the other servers a chance to form two separate ensembles.
void OperatorActions::restartSeparately(const NodeSet& shared) {
    m_suppressesFaults = false;
    const bool late = m_rng.withProbability(2, 3);
    for (const auto& [id, s] : m_cluster.servers()) {
        if (late && shared.contains(id)) m_cluster.reservedServers().insert(id);
        m_cluster.startAfterRandomDelay(id, 500);
    }
    m_cluster.scheduleAfterRandomDelay(1000, 4000, [this] {
        for (auto& [id, s] : m_cluster.servers())
            s.setFallbackConfigReadOnly(false);
        finish();
        m_cluster.startAll(500);
    });
}

// --- Load ----------------------------------------------------------------------------------------------------------

/// Sends small requests that produce large transactions.
void OperatorActions::sendOversizedTxn() {
    const NodeId id = m_cluster.randomServer();
    if (!m_cluster.server(id).isServing()) return finish();
    if (m_rng.withProbability(1, 2)) {
        const std::string tail(200, 'e');
        for (int i = 0; i < 14; ++i) {
            tree::CreateRequest request{m_cluster.uniquePath("e") + tail, {}, *tree::openAcl()};
            request.flags = static_cast<std::int32_t>(tree::CreateMode::Ephemeral);
            m_cluster.server(id).send(request);
        }
        m_cluster.server(id).send(tree::CloseSessionRequest{});
        m_cluster.recordEvent(OperatorEvent::OversizedTxn, "closed a session with many ephemeral znodes");
    } else {
        for (int i = 0; i < 10; ++i)
            m_cluster.server(id).send(
                codec::AuthRequest{0, "digest", tree::Data("user" + std::to_string(i) + ":secret")});
        tree::MultiRequest request;
        for (int i = 0; i < 10; ++i)
            request.parts.push_back(
                tree::CreateRequest{m_cluster.uniquePath("m"), {}, {{tree::AllPermissions, "auth", ""}}});
        m_cluster.server(id).send(request);
        m_cluster.recordEvent(OperatorEvent::OversizedTxn, "sent a multi that expands to large ACLs");
    }
    m_cluster.scheduleAfterRandomDelay(20, 300, [this] { finish(); });
}

void OperatorActions::isolateNextLeader() {
    m_busy = true;
    whenIdle([this] {
        const NodeId id = m_cluster.leader()->id();
        m_cluster.isolate(id);
        for (int i = 0; i < 150; ++i)
            m_cluster.createZnode(id, "solo");
        m_cluster.log(fmt::format("server {} logged writes that no other server has", id));
        m_cluster.scheduleAfterRandomDelay(50, 100, [this, id] {
            for (auto& [other, s] : m_cluster.servers())
                s.crash();
            m_cluster.network().healAllLinks();
            m_leaderToIsolate = id;
            m_cluster.startAll(10);
            m_cluster.scheduleAfterRandomDelay(2000, 4000, [this] { finish(); });
        });
    });
}

void OperatorActions::onLeaderSynchronizing(NodeId leader) {
    if (leader != m_leaderToIsolate) return;
    cancelIsolation();
    m_cluster.scheduler().scheduleAfter({}, [this, leader] {
        m_cluster.recordEvent(OperatorEvent::LeaderIsolatedDuringSync,
                              fmt::format("server {} was isolated while syncing its learners", leader));
        m_cluster.isolate(leader);
    });
}

}  // namespace qs::fuzz
