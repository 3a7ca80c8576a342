// Disk and network of the servers on real files.
#include <fstream>

#include "engine/server/files/whole_file.h"
#include "engine/server/storage/memory_files.h"
#include "engine/server/wire/peer_packets.h"
#include "engine/simulation/operator_fuzz/file_servers.h"
#include "engine/zookeeper/codec/txn_record.h"

namespace qs::campaign {

namespace fs = std::filesystem;

namespace {

constexpr std::int64_t LongestWriteMs = 15;
constexpr std::int64_t LongestWayMs = 10;

/// Whether a learner of ZooKeeper would give up on the packet. Only two kinds of transactions can grow beyond the
/// request that they come from.
bool isTooLong(const zab::PeerMessage& message) {
    const auto* packet = std::get_if<zab::QuorumPacket>(&message);
    const auto* proposal = packet ? std::get_if<zab::Proposal>(packet) : nullptr;
    const auto* inform = packet ? std::get_if<zab::Inform>(packet) : nullptr;
    const tree::TxnPtr txn = proposal ? proposal->txn : inform ? inform->txn : nullptr;
    const bool grows = txn && (std::holds_alternative<tree::MultiTxn>(txn->body) ||
                               std::holds_alternative<tree::CloseSessionTxn>(txn->body));
    return grows && codec::encodeTxn(*txn).size() > FileServers::LongestTxn;
}

}  // namespace

// --- Disk ----------------------------------------------------------------------------------------------------------

void FileServers::carryOut(FileServer::Process& p, const storage::Steps& steps, std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
        const std::string problem = p.files.carryOut(steps[i].op);
        QS_CHECK(problem.empty());
    }
}

void FileServers::writeOn(FileServer& s) {
    FileServer::Process& p = *s.process;
    if (p.writing || p.ordered.empty()) return;
    p.writing = true;
    later(soon(LongestWriteMs), [this, &s, &p, life = s.life] {
        if (!s.process || s.life != life || p.over) return;
        p.writing = false;
        const std::vector<zab::Persist> batch = std::exchange(p.ordered, {});
        const storage::Steps steps = p.store.write(batch);
        carryOut(p, steps, steps.size());
        p.outbox.onPersisted(batch.back().id, [&](const zab::Send& send) { transmit(s, send); });
        feed(s, zab::Input{zab::Persisted{batch.back().id}});
        saveSnapshotWhenDue(s);
    });
}

/// The file operations that the process has ordered. A server that serves may also be about to save a snapshot.
storage::Steps FileServers::stepsUnderWay(FileServer::Process& p) {
    storage::Steps steps = p.store.write(p.ordered);
    if (p.replica.serving() && m_rng.chance(1, 4)) {
        const storage::Steps snapshot = p.store.roll(*p.replica.peer().core().snapshotNow());
        steps.insert(steps.end(), snapshot.begin(), snapshot.end());
    }
    return steps;
}

void FileServers::crash(NodeId id) {
    FileServer& s = at(id);
    if (!s.process) return;
    storage::Steps steps = stepsUnderWay(*s.process);
    std::size_t done = m_rng.below(steps.size() + 1);
    if (done < steps.size()) {
        if (auto* append = std::get_if<storage::Append>(&steps[done].op)) {  // a part of the bytes may be written
            append->bytes.resize(m_rng.below(append->bytes.size() + 1));
            ++done;
        }
    }
    carryOut(*s.process, steps, done);
    vanish(s);
}

void FileServers::losePower(NodeId id) {
    FileServer& s = at(id);
    if (s.process) loseUnsynced(s);
    if (s.diskIsNamed || !fs::exists(s.disk()) || m_rng.chance(1, 2)) return;
    fs::remove_all(s.disk());
    m_reports.forgot(s);
}

/// Ends the process in the middle of its file operations. The disk then holds what storage::MemoryFiles makes of them.
void FileServers::loseUnsynced(FileServer& s) {
    FileServer::Process& p = *s.process;
    const storage::Steps steps = stepsUnderWay(p);
    const std::size_t done = m_rng.below(steps.size() + 1);
    storage::MemoryFiles kept;
    const std::vector<std::string> names = p.files.names().value();
    for (const std::string& name : names) {
        kept.carryOut(storage::Create{name});
        kept.overwrite(name, host::textOf(s.disk() / name));
    }
    kept.carryOut(storage::SyncDirectory{});
    for (std::size_t i = 0; i < done; ++i)
        kept.carryOut(steps[i].op);
    carryOut(p, steps, done);
    const storage::Files written = kept.read();
    kept.losePower(m_rng);
    const storage::Files left = kept.read();
    vanish(s);
    if (left == written) return;
    for (const auto& [name, bytes] : written)
        if (!left.contains(name)) fs::remove(s.disk() / name);
    for (const auto& [name, bytes] : left)
        std::ofstream(s.disk() / name, std::ios::binary) << bytes;
    m_reports.forgot(s);
}

void FileServers::saveSnapshotWhenDue(FileServer& s) {
    FileServer::Process& p = *s.process;
    if (p.over || !p.replica.serving() || !p.ordered.empty() || p.sinceSnapshot < p.config.snapCount) return;
    p.sinceSnapshot = 0;
    const storage::Steps steps = p.store.roll(*p.replica.peer().core().snapshotNow());
    carryOut(p, steps, steps.size());
}

// --- Network -------------------------------------------------------------------------------------------------------

VirtualTime FileServers::way() {
    return soon(LongestWayMs);
}

/// Opens the election port of a new process.
void FileServers::openVotes(FileServer& s, const zab::EnsemblePtr& ensemble) {
    FileServer::Process& p = *s.process;
    // An operator who starts a server that was removed from the ensemble adds it to the servers in its zoo.cfg.
    config::ServerList list = p.config.ensemble;
    list.servers.emplace(s.id, lineOf(s.id, false));
    p.votes = std::make_unique<FileServer::Votes>(
        FileServer::Votes{{s.id, ensemble->text}, host::Members(s.id, list), {}, m_votes.portOf(s.id), {}});
    const zab::Core& core = p.replica.peer().core();
    const zab::EnsemblePtr& proposed = core.proposedEnsemble();
    p.votes->members.follow(core.ensemble()->list, proposed ? &proposed->list : nullptr);
    host::ElectionLinks::Reports reports;
    reports.received = [this, &s](NodeId from, const codec::ElectionNotification& n) {
        if (const auto vote = wire::decodeVote(n)) feed(s, zab::Input{zab::Received{from, 0, *vote}});
    };
    reports.unreachable = [this, &s](NodeId peer) { feed(s, zab::Input{zab::Unreachable{peer}}); };
    reports.connected = [](NodeId, auto) {};
    reports.sent = [](NodeId, const zab::Notification&, bool) { return std::uint64_t{0}; };
    reports.left = [](std::uint64_t) {};
    reports.lost = [](std::uint64_t, trace::DropReason) {};
    p.votes->links = std::make_unique<host::ElectionLinks>(*p.votes->port, p.config, p.votes->speaker, p.votes->members,
                                                           p.votes->faults, std::move(reports));
    QS_CHECK(p.votes->links->listen().empty());
}

void FileServers::cut(NodeId a, NodeId b) {
    if (a == b) return;
    m_cut.insert(std::minmax(a, b));
    m_votes.breakLinks(a, b);
    std::vector<std::uint32_t> broken;
    for (const auto& [number, c] : m_connections)
        if (std::minmax(c.dialer, c.acceptor) == std::minmax(a, b)) broken.push_back(number);
    for (const std::uint32_t number : broken)
        breakConnection(number);
}

void FileServers::isolate(NodeId id) {
    for (const auto& [other, s] : m_servers)
        cut(id, other);
}

void FileServers::transmit(FileServer& s, const zab::Send& send) {
    if (const auto* vote = std::get_if<zab::Notification>(&send.message))
        return s.process->votes->links->send(send.to, *vote);
    const auto c = m_connections.find(send.connection);
    if (c == m_connections.end() || !c->second.open.contains(s.id)) return;
    VirtualTime& busy = c->second.busy[send.to];
    busy = std::max(busy, m_now + way());
    later(busy - m_now, [this, from = s.id, to = send.to, connection = send.connection, message = send.message] {
        deliver(from, to, connection, message);
    });
}

void FileServers::deliver(NodeId from, NodeId to, std::uint32_t connection, const zab::PeerMessage& message) {
    const auto c = m_connections.find(connection);
    if (c == m_connections.end() || !c->second.open.contains(to)) return;
    if (isTooLong(message)) return breakConnection(connection);
    feed(at(to), zab::Input{zab::Received{from, connection, message}});
}

void FileServers::dial(FileServer& s, NodeId to) {
    later(way(), [this, &s, to, life = s.life] {
        if (!s.process || s.life != life) return;
        FileServer& other = at(to);
        const bool listens = other.process && !other.alone() && other.process->replica.acceptsLearners();
        if (!listens || m_cut.contains(std::minmax(s.id, to))) return feed(s, zab::Input{zab::ConnectionDown{to, 0}});
        const std::uint32_t number = ++m_lastConnection;
        Connection& c = m_connections[number];
        c.dialer = s.id;
        c.acceptor = to;
        c.open.insert(s.id);
        c.open.insert(to);
        feed(other, zab::Input{zab::ConnectionUp{s.id, number}});
        feed(s, zab::Input{zab::ConnectionUp{to, number}});
    });
}

/// Closes the end `by` of a connection. The other end learns of it after all that was sent to it.
void FileServers::close(std::uint32_t number, NodeId by) {
    const auto it = m_connections.find(number);
    if (it == m_connections.end() || !it->second.open.contains(by)) return;
    Connection& c = it->second;
    c.open.erase(by);
    if (c.open.empty()) {
        m_connections.erase(it);
        return;
    }
    const NodeId other = c.dialer == by ? c.acceptor : c.dialer;
    const VirtualTime arrives = std::max(c.busy[other], m_now + way());
    later(arrives - m_now, [this, other, by, number] {
        const auto left = m_connections.find(number);
        if (left == m_connections.end() || !left->second.open.contains(other)) return;
        m_connections.erase(left);
        feed(at(other), zab::Input{zab::ConnectionDown{by, number}});
    });
}

/// Both ends lose the connection at once, with all that is under way.
void FileServers::breakConnection(std::uint32_t number) {
    const auto it = m_connections.find(number);
    if (it == m_connections.end()) return;
    const Connection c = it->second;
    m_connections.erase(it);
    for (const NodeId end : c.open.nodes())
        feed(at(end), zab::Input{zab::ConnectionDown{end == c.dialer ? c.acceptor : c.dialer, number}});
}

}  // namespace qs::campaign
