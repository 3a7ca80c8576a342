// The acts of operators in a run of the campaign. Each act begins with m_acting set, and ends with endAct().
#include <algorithm>

#include "engine/server/files/start_state.h"
#include "engine/server/files/whole_file.h"
#include "engine/server/storage/names.h"
#include "engine/simulation/operator_fuzz/made_disk.h"
#include "engine/simulation/operator_fuzz/operators_run.h"
#include "engine/zookeeper/codec/txn_log.h"

namespace qs::campaign {

namespace fs = std::filesystem;

// --- Servers that run alone ----------------------------------------------------------------------------------------

/// Starts the server `times` times as a standalone one, which is written to or not. Requires: it is held.
void OperatorsRun::beginAlone(NodeId id, int times, std::function<void()> then) {
    m_servers->start(id, FileServer::Start::Alone);
    const std::int64_t writes = m_rng.chance(1, 3) ? 0 : m_rng.between(1, 12);
    for (std::int64_t i = 0; i < writes; ++i)
        after(70, 300, [this, id] {
            if (m_servers->at(id).alone()) writeTo(id, "alone");
        });
    after(50, 400, [this, id, times, then = std::move(then)] {
        m_servers->crash(id);
        if (times <= 1) return then();
        beginAlone(id, times - 1, then);
    });
}

void OperatorsRun::runAlone() {
    const bool dark = m_rng.chance(1, 3);
    const NodeId id = anyServer();
    if (dark) {
        powerFails();
        m_quiet = true;
        for (const auto& [other, s] : m_servers->all())
            m_held.insert(other);
    }
    m_held.insert(id);
    m_servers->crash(id);
    say("server " + toString(id) + " runs alone");
    beginAlone(id, static_cast<int>(m_rng.between(1, 3)), [this, id, dark] {
        did(dark ? Act::RanAloneInTheDark : Act::RanAlone, "server " + toString(id) + " is a member again");
        endAct();
        if (dark) return startAll(m_rng.chance(1, 2) ? 10 : 2000);
        startSoon(id, 500);
    });
}

// --- Disks that move -----------------------------------------------------------------------------------------------

/// Whether the disks of all other servers name their ensemble. If one did not, it could elect a leader together with a
/// disk of another ensemble.
bool OperatorsRun::othersKnowTheirEnsemble(NodeId id) {
    return std::ranges::all_of(m_servers->all(), [id](const auto& each) {
        return each.first == id || host::textOf(each.second.disk() / storage::EnsembleIdName).ends_with(" 1");
    });
}

/// Whether a quorum serves that does without the server.
bool OperatorsRun::othersServe(NodeId id) {
    const FileServer* leader = m_servers->leading();
    NodeSet others;
    for (const auto& [other, s] : m_servers->all())
        if (other != id) others.insert(other);
    return leader && leader->id != id && leader->peer().core().isQuorum(others);
}

/// A disk that names its ensemble may come at any time. One that names none, such as Apache's, is known by its later
/// epochs alone, so it comes only while a quorum of the others serves and goes on to do so.
void OperatorsRun::bringStranger() {
    if (m_rng.chance(2, 3)) return bringStranger(true);
    whenQuiet([this] { bringStranger(false); });
}

void OperatorsRun::bringStranger(bool named) {
    const NodeId id = anyServer();
    if (isQuorumAlone(id) || !(named ? othersKnowTheirEnsemble(id) : othersServe(id))) return endAct();
    const FileServer* leader = m_servers->leading();
    const std::uint32_t now = leader ? leader->peer().epoch().value : 3;
    MadeDisk other;
    other.name = "other" + std::to_string(++m_files) + "-";
    other.epochs = static_cast<int>(m_rng.between(1, 3));
    other.txnsAnEpoch = static_cast<int>(m_rng.between(4, 60));
    if (named) other.ensemble = m_rng.next() | 1U;
    const bool earlier = named && m_rng.chance(1, 2);
    other.first = Epoch{earlier ? 1 : now + static_cast<std::uint32_t>(m_rng.between(1, 4))};
    const fs::path disk = m_servers->at(id).disk();
    const fs::path own = disk.parent_path() / "own";
    m_held.insert(id);
    m_servers->crash(id);
    fs::rename(disk, own);
    makeDisk(disk, other);
    did(Act::Stranger,
        "server " + toString(id) + " gets a disk of another ensemble, from epoch " + toString(other.first) + " on");
    m_servers->start(id);
    after(100, 4000, [this, id, disk, own] {
        m_servers->crash(id);
        fs::remove_all(disk);
        fs::rename(own, disk);
        did(Act::OwnDiskBack, "server " + toString(id) + " gets its own disk back");
        endAct();
        startSoon(id, 500);
    });
}

/// Whether each configuration that a server can know gives the two the same place, so that they are exchangeable.
bool OperatorsRun::areAlike(NodeId a, NodeId b) const {
    return m_first.contains(a) && m_first.contains(b) && std::ranges::all_of(m_configurations, [&](const auto& each) {
               return each.voters.contains(a) == each.voters.contains(b) &&
                      each.observers.contains(a) == each.observers.contains(b);
           });
}

/// Happens only while all servers are down. A leader that goes on would count the acks of one disk twice.
void OperatorsRun::exchangeDisks() {
    const NodeId a = anyServer();
    const NodeId b = anyServer();
    if (a == b || !areAlike(a, b)) return endAct();
    powerFails();
    const fs::path first = m_servers->at(a).disk();
    const fs::path second = m_servers->at(b).disk();
    if (fs::exists(first) && fs::exists(second)) {
        const fs::path between = first.string() + ".between";
        fs::rename(first, between);
        fs::rename(second, first);
        fs::rename(between, second);
        did(Act::Exchange, "servers " + toString(a) + " and " + toString(b) + " exchange their disks");
    }
    endAct();
    startAll(2000);
}

/// Whether the server needs no other one by any of the configurations that it can find on an earlier copy of its disk.
bool OperatorsRun::isQuorumAlone(NodeId id) const {
    NodeSet only;
    only.insert(id);
    return std::ranges::any_of(m_configurations, [&](const Membership& each) { return each.isQuorum(only); });
}

/// Replaces a disk by an earlier copy, and makes that copy if there is none. All other servers must hold what the disk
/// forgets, and may not be waiting for anything: the rule of outside_faults.h.
void OperatorsRun::restoreBackup() {
    const NodeId id = anyServer();
    const fs::path copy = m_servers->at(id).folder / "copy";
    const fs::path disk = m_servers->at(id).disk();
    if (!m_backups.contains(id)) {
        m_servers->crash(id);
        if (fs::exists(disk)) {
            fs::copy(disk, copy, fs::copy_options::recursive);
            m_backups[id] = copy;
            say("server " + toString(id) + ": its disk is copied");
        }
        endAct();
        return startSoon(id, 500);
    }
    whenQuiet([this, id, copy, disk] {
        if (isQuorumAlone(id)) return endAct();
        m_servers->crash(id);
        fs::remove_all(disk);
        fs::rename(copy, disk);
        m_backups.erase(id);
        did(Act::Backup, "server " + toString(id) + " gets an earlier copy of its disk");
        endAct();
        startSoon(id, 500);
    });
}

namespace {

struct End {
    Zxid last;
    std::uint64_t digest = 0;
    bool operator==(const End&) const = default;
};

/// The end of the history that a start with a copy of the disk reads, if the copy lacks the file `without`. The copy
/// stands at `place` meanwhile.
Result<End> endOf(const fs::path& disk, const std::string& without, const fs::path& place) {
    config::ZooConfig config;
    config.forceSync = false;
    config.preAllocBytes = 0;
    config.dataDir = place.string();
    fs::remove_all(place);
    fs::create_directory(place);
    fs::copy(disk, host::versionDirectory(config.dataDir), fs::copy_options::recursive);
    if (!without.empty()) fs::remove(host::versionDirectory(config.dataDir) / without);
    auto files = host::openDirectory(config, {});
    if (!files) return files.error();
    host::DataDirectory directory = std::move(files).value();
    const auto found = host::readDisk(config, directory, {});
    if (!found) return found.error();
    const zab::History& history = found->state.history;
    tree::Tree tree = history.base().tree;
    for (std::size_t i = 0; i < history.log().size(); ++i)
        tree.apply(*history.log()[i]);
    return End{history.lastZxid(), tree.digest()};
}

/// Whether a start learns from the log which transaction came before it. A crash or a loss of power may have left a new
/// log without its header, or with the first bytes of it.
bool namesTheOneBefore(const fs::path& log) {
    const std::string bytes = host::textOf(log);
    const auto content = codec::readLog(bytes, true);
    return !content || !content->records.empty() ||
           (content->validBytes > 0 && bytes[codec::LogHeaderBytes - 1] != '\0');
}

}  // namespace

/// Tries a start on a copy of a disk that lacks one of its logs. The newest log is never the one: no file names it.
void OperatorsRun::removeLog() {
    const FileServer& s = m_servers->at(anyServer());
    m_servers->crash(s.id);
    const fs::path copy = s.folder / "without";
    std::vector<std::pair<Zxid, std::string>> logs;
    for (const auto& entry : fs::directory_iterator(s.disk())) {
        const std::string name = entry.path().filename().string();
        const auto first = storage::zxidOf(name, storage::LogPrefix);
        if (first && namesTheOneBefore(entry.path())) logs.emplace_back(*first, name);
    }
    std::ranges::sort(logs);
    if (logs.size() > 1) {
        const std::string& gone = logs[m_rng.below(logs.size() - 1)].second;
        const auto rest = endOf(s.disk(), gone, copy);
        did(Act::LogRemoved, "server " + toString(s.id) + " lacks " + gone + ": " +
                                 (rest ? "it reads up to " + toString(rest->last) : inWords(rest.error().message())));
        m_history.exercised(Promise::Noticed);
        if (rest && !(endOf(s.disk(), {}, copy).value() == *rest))
            m_history.broken(Promise::Noticed,
                             "without " + gone + " server " + toString(s.id) + " reads another history");
    }
    endAct();
    startSoon(s.id, 500);
}

// --- Configurations ------------------------------------------------------------------------------------------------

Membership OperatorsRun::drawMembers() {
    Membership out;
    while (out.voters.empty()) {
        for (const auto& [id, s] : m_servers->all()) {
            const std::uint64_t place = m_rng.below(10);
            out.voters.erase(id);
            out.observers.erase(id);
            if (place < 6) out.voters.insert(id);
            if (place >= 8) out.observers.insert(id);
        }
    }
    return out;
}

void OperatorsRun::askForMembers(const Membership& members) {
    const FileServer* leader = m_servers->leading();
    if (!leader) return;
    config::ServerList list;
    for (const NodeId n : members.all().nodes())
        list.servers[n] = FileServers::lineOf(n, members.observers.contains(n));
    tree::ReconfigRequest request;
    request.newMembers = tree::Data(list.text());
    m_servers->ask(leader->id, request);
}

void OperatorsRun::reconfigure() {
    askForMembers(drawMembers());
    after(20, 300, [this] { endAct(); });
}

/// The ensemble moves to other servers and back. Power fails while the way back is logged here and there, perhaps only
/// by those that it leads back to, and not committed. Some servers can keep no configuration.
void OperatorsRun::goThereAndBack() {
    whenQuiet([this] {
        const NodeId pivot = m_servers->leading()->id;
        const Membership here = m_servers->at(pivot).peer().core().membership();
        Membership there;
        for (const auto& [id, s] : m_servers->all()) {
            if (m_rng.chance(1, 6)) m_servers->loseFolders(id);
            if (!here.voters.contains(id)) there.voters.insert(id);
        }
        there.voters.insert(m_rng.chance(2, 3) ? pivot : anyServer());
        askForMembers(there);
        const auto mayReturn = [this, here, there] {
            const FileServer* leader = m_servers->leading();
            if (!leader || !leader->peer().proposes() || !(leader->peer().core().membership() == there)) return false;
            NodeSet synced = leader->peer().asLeader()->syncedFollowers();
            synced.insert(leader->id);
            return here.isQuorum(synced);
        };
        const auto isOnItsWay = [this] {
            const FileServer* leader = m_servers->leading();
            return leader && leader->peer().core().proposedEnsemble();
        };
        const auto fail = [this, here, there] {
            did(Act::ThereAndBack, "on the way to an earlier configuration");
            powerFails();
            m_servers->heal();
            comeBackApart(here.voters.intersect(there.voters));
        };
        await(mayReturn, [this, here, there, pivot, isOnItsWay, fail] {
            askForMembers(here);
            await(isOnItsWay, [this, here, there, pivot, fail] {
                if (m_rng.chance(1, 2)) {
                    for (const NodeId id : there.voters.without(here.voters).nodes())
                        m_servers->cut(pivot, id);
                }
                after(1, 40, fail);
            });
        });
    });
}

/// Starts the servers after a power failure, and mostly those in `both` last: they belong to both configurations, so
/// that the others could become two ensembles.
void OperatorsRun::comeBackApart(const NodeSet& both) {
    m_quiet = false;
    const bool late = m_rng.chance(2, 3);
    for (const auto& [id, s] : m_servers->all()) {
        if (late && both.contains(id)) m_held.insert(id);
        startSoon(id, 500);
    }
    after(1000, 4000, [this] {
        for (const auto& [id, s] : m_servers->all())
            m_servers->letKeep(id);
        endAct();
        startAll(500);
    });
}

// --- Load ----------------------------------------------------------------------------------------------------------

/// Requests that are short, and whose transactions are not.
void OperatorsRun::askTooMuch() {
    const NodeId id = anyServer();
    if (!m_servers->at(id).serves()) return endAct();
    if (m_rng.chance(1, 2)) {
        const std::string tail(200, 'e');
        for (int i = 0; i < 14; ++i) {
            tree::CreateRequest request{"/e" + std::to_string(++m_names) + tail, {}, *tree::openAcl()};
            request.flags = static_cast<std::int32_t>(tree::CreateMode::Ephemeral);
            m_servers->ask(id, request);
        }
        m_servers->ask(id, tree::CloseSessionRequest{});
        did(Act::LongTxn, "a session with a long list of ephemerals ends");
    } else {
        for (int i = 0; i < 10; ++i)
            m_servers->ask(id, codec::AuthRequest{0, "digest", tree::Data("user" + std::to_string(i) + ":secret")});
        tree::MultiRequest request;
        for (int i = 0; i < 10; ++i)
            request.parts.push_back(
                tree::CreateRequest{"/m" + std::to_string(++m_names), {}, {{tree::AllPerms, "auth", ""}}});
        m_servers->ask(id, request);
        did(Act::LongTxn, "a multi asks for long access lists");
    }
    after(20, 300, [this] { endAct(); });
}

/// A leader logs many writes that nobody else gets, wins the next election with them, and is cut off before it serves.
void OperatorsRun::leadInVain() {
    whenQuiet([this] {
        const NodeId id = m_servers->leading()->id;
        m_servers->isolate(id);
        for (int i = 0; i < 150; ++i)
            writeTo(id, "vain");
        say("server " + toString(id) + " gets writes that nobody else has");
        after(50, 100, [this, id] {
            for (const auto& [other, s] : m_servers->all())
                m_servers->crash(other);
            m_servers->heal();
            m_ambushed = id;
            startAll(10);
            after(2000, 4000, [this] { endAct(); });
        });
    });
}

}  // namespace qs::campaign
