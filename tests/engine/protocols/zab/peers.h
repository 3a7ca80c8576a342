// A small simulated network of peers with crashes, cut links, slow disks and reconfigurations, for randomized tests of
// engine/protocols/zab. It checks that every committed transaction is in the log of every later leader, and that an
// ensemble never agrees on two IDs.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>

#include "engine/base/overload.h"
#include "engine/base/rng.h"
#include "engine/protocols/common/outbox.h"
#include "engine/protocols/zab/peer.h"
#include "engine/server/program/startup_election_wait.h"
#include "tests/support/durations.h"

namespace qs::zab {

inline constexpr int Servers = 5;

/// Returns a configuration with the given voters and observers.
inline EnsemblePtr ensembleOf(const NodeSet& voters, const NodeSet& observers, std::uint64_t version) {
    config::ServerList list;
    for (const NodeId n : voters.unite(observers).nodes()) {
        const auto port = static_cast<std::uint16_t>(100 * n.value);
        list.servers[n] = {n, {"h", port}, {"h", static_cast<std::uint16_t>(port + 1)}, observers.contains(n), {}};
    }
    list.version = version;
    return std::make_shared<const Ensemble>(std::move(list));
}

inline NodeSet setOf(std::initializer_list<std::uint8_t> ids) {
    NodeSet out;
    for (const std::uint8_t id : ids)
        out.insert(NodeId{id});
    return out;
}

/// Settings for the fault phase. Times are in ms.
struct Faults {
    std::int64_t firstFaultMs = 1000;
    std::int64_t maxIntervalMs = 1500;
    /// Some servers temporarily do not take part in ensemble ID agreement, like Apache ZooKeeper servers.
    bool mixed = false;
    /// This server loses its leader as soon as it starts serving. If set, all servers use the backoff and tick of real
    /// server processes.
    NodeId flapping{};
    /// A vote sent to a server that is down yields Unreachable, subject to server::StartupElectionWait as in a real
    /// server.
    bool reportsUnreachable = false;
};

class Peers {
public:
    explicit Peers(std::uint64_t seed, Faults faults = {}) : m_rng(seed), m_faults(faults), m_lastId(seed << 32U) {
        for (std::uint8_t id = 1; id <= Servers; ++id) {
            Machine& m = m_machines[NodeId{id}];
            m.id = NodeId{id};
            // The initial voters are servers 1 to 3. A server that joins later starts with a configuration of those
            // three and itself.
            NodeSet known = setOf({1, 2, 3});
            known.insert(m.id);
            m.savedConfig = ensembleOf(known, {}, 0);
        }
    }

    /// Runs with faults and reconfigurations for `faultPhase`, then without them for `recoveryPhase`. Returns true if
    /// no check failed and a leader is serving at the end. Otherwise, problem() describes the failure.
    bool run(test::Time faultPhase, test::Time recoveryPhase) {
        m_faultPhase = true;
        m_reconfigures = !m_faults.mixed;
        for (auto& [id, m] : m_machines)
            start(m);
        schedule(VirtualTime::ofMs(300), [this] { write(); });
        schedule(VirtualTime::ofMs(m_faults.firstFaultMs), [this] { injectFault(); });
        runUntil(faultPhase);
        m_faultPhase = false;
        m_cut.clear();
        if (m_faults.mixed) stopAll();
        for (auto& [id, m] : m_machines)
            if (!m.peer) start(m);
        runUntil(faultPhase + recoveryPhase);
        const Machine* leader = leading();
        if (!leader) return fail("no leader at the end");
        checkHasAllCommitted(leader->peer->core().history());
        if (!leader->peer->core().ensembleId().agreed) return fail("the ensemble has no agreed ID");
        return m_problem.empty();
    }

    /// Starts the servers and runs them without faults or reconfigurations. If `writes` is set, the leader writes
    /// continuously.
    void runHealthy(const std::vector<NodeId>& servers, test::Time duration, bool writes = true) {
        if (m_events.empty()) write();
        for (const NodeId id : servers)
            start(m_machines.at(id));
        m_faultPhase = writes;
        runUntil(m_now + duration);
        m_faultPhase = false;
    }
    /// Kills one server.
    void kill(NodeId id) { crash(m_machines.at(id)); }
    /// Flushes all pending disk writes and stops all servers.
    void stopAll() {
        for (auto& [id, m] : m_machines) {
            for (const Persist& each : m.pendingWrites)
                apply(m, each);
            m.pendingWrites.clear();
            if (m.peer) crash(m);
        }
    }
    DurableState& disk(NodeId id) { return m_machines.at(id).disk; }
    /// Gives the server a disk from another ensemble. The other servers may adopt its ID.
    void importDisk(NodeId id, const DurableState& disk) {
        m_machines.at(id).disk = disk;
        m_importedId = disk.ensembleId.value;
    }
    /// Returns the peer of a running server.
    const Peer& peer(NodeId id) const { return *m_machines.at(id).peer; }
    /// Returns the serving leader, or an empty ID if there is none.
    NodeId leader() {
        const Machine* m = leading();
        return m ? m->id : NodeId{};
    }

    const std::string& problem() const { return m_problem; }
    std::size_t committed() const { return m_committed.size(); }
    /// Returns how many times a server has started serving.
    int servingStarts() const { return m_servingStarts; }
    /// Returns how many times an election has waited for the full finalizeWait.
    int finalizeWaits() const { return m_finalizeWaits; }

private:
    struct Machine {
        NodeId id;
        DurableState disk;
        EnsemblePtr savedConfig;  ///< the configuration in this server's files
        std::unique_ptr<Peer> peer;
        std::uint32_t incarnation = 0;
        VirtualTime startedAt;
        server::StartupElectionWait startupWait;
        std::deque<Persist> pendingWrites;
        bool writing = false;
        protocols::Outbox<PeerMessage> outbox;
        std::map<trace::TimerKind, std::uint32_t> timers;
    };
    struct Connection {
        NodeId dialer;
        NodeId acceptor;
        bool open = true;
        std::map<NodeId, VirtualTime> busy;  ///< arrival time of the last message, by receiver
    };

    bool fail(const std::string& what) {
        if (m_problem.empty()) m_problem = what + " at " + std::to_string(m_now.ms()) + " ms";
        return false;
    }
    void schedule(VirtualTime delay, std::function<void()> what) {
        m_events.emplace(std::pair{m_now.us + delay.us, ++m_seq}, std::move(what));
    }
    VirtualTime randomDelay(std::int64_t maxMs) { return VirtualTime{m_rng.uniformBetween(100, maxMs * 1000)}; }
    void runUntil(VirtualTime end) {
        while (!m_events.empty() && m_events.begin()->first.first <= end.us && m_problem.empty()) {
            auto event = m_events.extract(m_events.begin());
            m_now = VirtualTime{event.key().first};
            event.mapped()();
        }
        m_now = end;
    }

    void start(Machine& m) {
        Config c;
        c.self = m.id;
        c.ensemble = m.savedConfig;
        c.membership = m.savedConfig->membership;
        c.reconfigEnabled = true;
        c.newEnsembleId = m_faultPhase && m_faults.mixed && m_rng.withProbability(3, 8) ? 0 : ++m_lastId;
        c.commitLogCount = 1'000'000;  // the whole history stays in memory
        c.tickTime = VirtualTime::ofMs(100);
        c.initLimit = 40;
        c.maxNotificationInterval = VirtualTime::ofMs(1000);
        if (m_faults.flapping.value != 0) {
            c.tickTime = VirtualTime::ofMs(2000);
            c.electionBackoffEnabled = true;
        }
        ++m.incarnation;
        m.startedAt = m_now;
        m.startupWait = {};
        m.peer = std::make_unique<Peer>(c, m.disk);
        Effects out;
        m.peer->start(out);
        execute(m, out);
    }
    void crash(Machine& m) {
        m.peer.reset();
        ++m.incarnation;
        for (std::uint64_t n = m_rng.uniformBelow(m.pendingWrites.size() + 1); n > 0; --n) {
            apply(m, m.pendingWrites.front());
            m.pendingWrites.pop_front();
        }
        m.pendingWrites.clear();
        m.outbox = {};
        m.timers.clear();
        m.writing = false;
        for (auto& [number, c] : m_connections)
            if (c.dialer == m.id || c.acceptor == m.id) close(number, m.id);
    }
    void feed(Machine& m, const Input& input) {
        if (!m.peer) return;
        Effects out;
        m.peer->step(input, m_now, out);
        m.startupWait.observe(*m.peer);
        execute(m, out);
    }

    void execute(Machine& m, Effects& effects) {
        for (Effect& effect : effects) {
            std::visit(overload{
                           [&](Send& e) { m.outbox.send(std::move(e), [&](const Send& send) { transmit(m, send); }); },
                           [&](Persist& e) {
                               if (std::holds_alternative<SaveEnsembleId>(e.op)) maybeCrashSoon(m);
                               m.pendingWrites.push_back(std::move(e));
                               scheduleDiskWrite(m);
                           },
                           [&](SetTimer& e) {
                               const std::uint32_t number = ++m.timers[e.timer];
                               schedule(e.delay, [this, &m, kind = e.timer, number, incarnation = m.incarnation] {
                                   if (m.incarnation != incarnation || m.timers[kind] != number) return;
                                   if (kind == trace::TimerKind::FinalizeWait) ++m_finalizeWaits;
                                   feed(m, TimerFired{kind});
                               });
                           },
                           [&](CancelTimer& e) { ++m.timers[e.timer]; },
                           [&](Dial& e) { dial(m, e.peer); },
                           [&](CloseConnection& e) {
                               m.outbox.onClosed(e.peer, e.connection);
                               if (e.connection != 0) close(e.connection, m.id);
                           },
                           [](Emit&) {},
                           [&](Delivered& e) { committed(e.txn); },
                           [&](ServiceUp&) {
                               checkAppliedIsCommitted(m);
                               ++m_servingStarts;
                               if (m.id != m_faults.flapping) return;
                               for (auto& [number, c] : m_connections)
                                   if (c.dialer == m.id) close(number, c.acceptor);
                           },
                           [](ServiceDown&) {},
                           [&](RestartReplica&) { fail("unexpected restart with a different history"); },
                           // The configuration files may miss a change, because safety must depend only on the logs.
                           [&](EnsembleChanged& e) {
                               if (m_rng.withProbability(2, 3)) m.savedConfig = e.activeEnsemble;
                           },
                           [&](PacketForReplica& e) {
                               if (std::holds_alternative<Ping>(e.packet) && !m.peer->leading())
                                   schedule({}, [this, &m, ping = SendPacket{e.from, e.packet}] { feed(m, ping); });
                           },
                       },
                       effect);
        }
    }

    // Disk
    void apply(Machine& m, const Persist& p) {
        std::visit(overload{
                       [&](const AppendTxn& e) { m.disk.history.append(e.txn); },
                       [&](const TruncateLog& e) { m.disk.history.truncate(e.zxid); },
                       [&](const SaveSnapshot& e) { m.disk.history.reset(e.snapshot); },
                       [&](const SaveAcceptedEpoch& e) { m.disk.acceptedEpoch = e.epoch; },
                       [&](const SaveCurrentEpoch& e) { m.disk.currentEpoch = e.epoch; },
                       [&](const SaveEnsembleId& e) {
                           m.disk.ensembleId = e.id;
                           if (!e.id.agreed) return;
                           if (m_agreedId == 0) m_agreedId = e.id.value;
                           if (m_agreedId != e.id.value && m_importedId != e.id.value)
                               fail("two ensemble IDs were agreed");
                       },
                   },
                   p.op);
    }
    void scheduleDiskWrite(Machine& m) {
        if (std::exchange(m.writing, true)) return;
        schedule(randomDelay(20), [this, &m, incarnation = m.incarnation] {
            if (m.incarnation != incarnation) return;
            m.writing = false;
            const std::uint64_t last = m.pendingWrites.back().id;
            for (; !m.pendingWrites.empty(); m.pendingWrites.pop_front())
                apply(m, m.pendingWrites.front());
            m.outbox.onPersisted(last, [&](const Send& send) { transmit(m, send); });
            feed(m, Persisted{last});
        });
    }

    // Network
    bool isCut(NodeId a, NodeId b) const { return m_cut.contains(std::minmax(a, b)); }
    void transmit(Machine& m, const Send& e) {
        Machine& to = m_machines.at(e.to);
        if (e.connection == 0) {
            if (isCut(m.id, e.to)) return;
            if (m_faults.reportsUnreachable && !to.peer) {
                return schedule(randomDelay(10), [this, &m, peer = e.to] {
                    if (!m.startupWait.isActive(m_now - m.startedAt)) feed(m, PeerUnreachable{peer});
                });
            }
            schedule(randomDelay(10), [this, &to, from = m.id, message = e.message] {
                feed(to, Received{from, 0, message});
            });
            return;
        }
        Connection& c = m_connections.at(e.connection);
        if (!c.open) return;
        VirtualTime& last = c.busy[e.to];
        last = VirtualTime{std::max(last.us, m_now.us + randomDelay(10).us)};
        schedule(VirtualTime{last.us - m_now.us}, [this, &to, from = m.id, number = e.connection, message = e.message] {
            if (m_connections.at(number).open) feed(to, Received{from, number, message});
        });
    }
    void dial(Machine& m, NodeId to) {
        schedule(randomDelay(10), [this, &m, to, incarnation = m.incarnation] {
            if (m.incarnation != incarnation) return;
            Machine& other = m_machines.at(to);
            if (!other.peer || !other.peer->acceptsLearners() || isCut(m.id, to)) return feed(m, ConnectionDown{to, 0});
            const std::uint32_t number = ++m_lastConnection;
            m_connections[number] = {m.id, to, true, {}};
            feed(other, ConnectionUp{m.id, number});
            feed(m, ConnectionUp{to, number});
        });
    }
    /// Closes the connection on behalf of node `by`. The other end notices after a delay.
    void close(std::uint32_t number, NodeId by) {
        Connection& c = m_connections.at(number);
        if (!std::exchange(c.open, false)) return;
        Machine& other = m_machines.at(c.dialer == by ? c.acceptor : c.dialer);
        schedule(randomDelay(10), [this, &other, by, number, incarnation = other.incarnation] {
            if (other.incarnation == incarnation) feed(other, ConnectionDown{by, number});
        });
    }

    // Checks
    void committed(const tree::TxnPtr& txn) {
        const auto it = m_committed.emplace(txn->zxid, txn).first;
        if (tree::contentHash(*it->second) != tree::contentHash(*txn))
            fail("two transactions committed as " + toString(txn->zxid));
    }
    void checkHasAllCommitted(const History& history) {
        for (const auto& [zxid, txn] : m_committed) {
            // Transactions up to the base snapshot are no longer in the log. A lost CreateSessionTxn shows up as a
            // session missing from the snapshot's tree. A lost ReconfigTxn cannot be detected there.
            if (zxid <= history.baseSnapshot().zxid()) {
                const bool opens = std::holds_alternative<tree::CreateSessionTxn>(txn->body);
                if (opens && !history.baseSnapshot().tree.sessions().find(txn->session))
                    fail("lost: " + toString(zxid));
            } else {
                const tree::TxnPtr there = history.find(zxid);
                if (!there || tree::contentHash(*there) != tree::contentHash(*txn)) fail("lost: " + toString(zxid));
            }
        }
    }
    void checkAppliedIsCommitted(const Machine& m) {
        const Core& core = m.peer->core();
        for (std::size_t i = 0; i < core.history().indexAfter(core.appliedZxid()); ++i)
            committed(core.history().log()[i]);
        if (m.peer->leading()) checkHasAllCommitted(core.history());
    }

    // Events
    Machine* leading() {
        Machine* out = nullptr;
        for (auto& [id, m] : m_machines)
            if (m.peer && m.peer->leading() && m.peer->serving() && (!out || m.peer->epoch() > out->peer->epoch()))
                out = &m;
        return out;
    }
    void write() {
        schedule(randomDelay(80), [this] { write(); });
        Machine* m = leading();
        if (!m || !m_faultPhase || !m->peer->canPropose()) return;
        const Leader& leader = *m->peer->asLeader();
        tree::Txn txn;
        txn.session = SessionId{++m_session};
        txn.zxid = leader.nextZxid();
        txn.body = tree::CreateSessionTxn{1000};
        if (m_reconfigures && m_rng.withProbability(1, 6) && !m->peer->core().proposedEnsemble()) {
            if (const EnsemblePtr next = randomConfig(*m, txn.zxid)) {
                txn.body = tree::ReconfigTxn{tree::Data(next->text)};
            }
        }
        feed(*m, Propose{std::make_shared<const tree::Txn>(std::move(txn))});
    }
    /// Picks a random next configuration. Returns null if it has no voters, or if the leader and its synced followers
    /// do not form a quorum in it.
    EnsemblePtr randomConfig(const Machine& leader, Zxid version) {
        NodeSet voters;
        NodeSet observers;
        for (std::uint8_t id = 1; id <= Servers; ++id) {
            if (m_rng.withProbability(3, 5)) {
                voters.insert(NodeId{id});
            } else if (m_rng.withProbability(1, 2)) {
                observers.insert(NodeId{id});
            }
        }
        if (voters.empty()) return nullptr;
        EnsemblePtr out = ensembleOf(voters, observers, version.value);
        NodeSet synced = leader.peer->asLeader()->syncedFollowers();
        synced.insert(leader.id);
        return out->membership.isQuorum(synced) ? out : nullptr;
    }
    void injectFault() {
        if (!m_faultPhase) return;
        schedule(randomDelay(m_faults.maxIntervalMs), [this] { injectFault(); });
        Machine& m = m_machines.at(NodeId{static_cast<std::uint8_t>(m_rng.uniformBetween(1, Servers))});
        const NodeId other{static_cast<std::uint8_t>(m_rng.uniformBetween(1, Servers))};
        if (m_rng.withProbability(1, 3)) {
            m_cut.clear();
        } else if (!m.peer) {
            start(m);
        } else if (m_rng.withProbability(1, 2)) {
            crash(m);
        } else if (other != m.id) {
            m_cut.insert(std::minmax(m.id, other));
            for (auto& [number, c] : m_connections)
                if (isCut(c.dialer, c.acceptor)) {
                    close(number, c.dialer);
                    close(number, c.acceptor);
                }
        }
    }

    /// Randomly crashes a server that is saving an ensemble ID, to interrupt the agreement.
    void maybeCrashSoon(Machine& m) {
        if (!m_faultPhase || !m_faults.mixed || !m_rng.withProbability(2, 3)) return;
        schedule(randomDelay(30), [this, &m] {
            if (m.peer && m_faultPhase) crash(m);
        });
    }

    Rng m_rng;
    const Faults m_faults;
    std::uint64_t m_lastId;          ///< the last ensemble ID generated for a peer
    std::uint64_t m_agreedId = 0;    ///< the agreed ID on any disk, or 0 if there is none yet
    std::uint64_t m_importedId = 0;  ///< see importDisk()
    VirtualTime m_now;
    std::uint64_t m_seq = 0;
    std::map<std::pair<std::int64_t, std::uint64_t>, std::function<void()>> m_events;
    std::map<NodeId, Machine> m_machines;
    std::map<std::uint32_t, Connection> m_connections;
    std::uint32_t m_lastConnection = 0;
    std::set<std::pair<NodeId, NodeId>> m_cut;
    bool m_faultPhase = false;
    bool m_reconfigures = false;
    std::int64_t m_session = 0;
    int m_servingStarts = 0;
    int m_finalizeWaits = 0;
    std::map<Zxid, tree::TxnPtr> m_committed;
    std::string m_problem;
};

}  // namespace qs::zab
