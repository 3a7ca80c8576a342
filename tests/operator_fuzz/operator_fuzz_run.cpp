// One seed of the operator fuzzer. The fault phase mixes writes, random faults and operator actions. In the recovery
// phase that follows, all members must serve again.
#include <algorithm>

#include <fmt/ranges.h>

#include "engine/base/format.h"
#include "tests/operator_fuzz/operator_actions.h"
#include "tests/operator_fuzz/synthetic_data_dir.h"

namespace qs::fuzz {

namespace fs = std::filesystem;

namespace {

constexpr VirtualTime FaultPhase = VirtualTime::ofMs(12'000);
constexpr VirtualTime MaxActionTime = VirtualTime::ofMs(20'000);
constexpr VirtualTime MaxRecoveryTime = VirtualTime::ofMs(20'000);
constexpr VirtualTime PollInterval = VirtualTime::ofMs(50);

class OperatorFuzzRun : FileServer::Observer {
public:
    OperatorFuzzRun(std::uint64_t seed, const OperatorFuzzOptions& options)
        : m_rng(seed ^ 0x09e7a70full),
          m_history(options.targetCheckId),
          m_cluster(m_rng, *this, m_result, options.keepLog) {
        m_result.seed = seed;
    }
    OperatorSeedResult run();

private:
    void onEvent(const FileServer& s, const trace::EmittedEvent& emitted) override;
    void onExited(const FileServer& s, bool restarts) override;
    void onAcknowledged(const FileServer& s, const std::string& path, Zxid zxid) override {
        if (!s.isStandalone()) m_history.onAcknowledged(path, zxid);
    }
    void onStartFailed(const FileServer& s, const std::string& error) override {
        m_history.reportViolation(OperatorInvariant::Startup, fmt::format("server {} failed to start: {}", s.id(),
                                                                          m_cluster.withRelativePaths(error)));
    }
    void onConfiguration(const FileServer& s, const zab::Ensemble& ensemble) override {
        m_history.checkServerList(s, ensemble.text);
        m_actions.onMembershipChanged(ensemble.membership);
    }
    void onConfigSavedInDataDir(const FileServer& s) override {
        m_cluster.recordEvent(OperatorEvent::ConfigSavedInDataDir,
                              fmt::format("server {} saved its configuration in the data directory", s.id()));
    }
    void onUnsyncedDataLost(const FileServer& s) override {
        m_cluster.recordEvent(OperatorEvent::UnsyncedDataLost, fmt::format("server {} lost unsynced data", s.id()));
    }

    void setUp();
    // The next three methods each reschedule themselves until the run stops injecting faults.
    void write();
    void injectFault();
    void operate();
    void losePowerUnderLoad(NodeId id);
    void recover();
    bool allServing();
    void checkFinalState();
    void logStates();
    bool isOver() const { return m_history.violatedInvariant().has_value(); }

    Rng m_rng;
    ClientVisibleHistory m_history;
    OperatorSeedResult m_result;
    OperatorFuzzCluster m_cluster;
    Scheduler& m_scheduler = m_cluster.scheduler();
    OperatorActions m_actions{m_cluster, m_rng, m_history};
    bool m_inFaultPhase = false;
};

void OperatorFuzzRun::onEvent(const FileServer& s, const trace::EmittedEvent& emitted) {
    if (std::holds_alternative<trace::Notice>(emitted.event))
        m_cluster.log("server " + toString(s.id()) + ": " + emitted.text->english);
    if (const auto* role = std::get_if<trace::RoleChanged>(&emitted.event)) {
        if (role->role == trace::Role::Leading && role->phase == trace::Phase::Broadcast)
            m_cluster.log(
                fmt::format("server {} {}, starting at {}", s.id(),
                            s.isStandalone() ? "is serving standalone" : "is leading epoch " + toString(role->epoch),
                            role->lastZxid));
        if (role->role == trace::Role::Leading && role->phase == trace::Phase::Synchronization)
            m_actions.onLeaderSynchronizing(s.id());
    }
    const bool commits = std::holds_alternative<trace::Committed>(emitted.event) && !s.isStandalone();
    if (commits && std::holds_alternative<tree::ReconfigTxn>(emitted.txn->body))
        m_cluster.recordEvent(OperatorEvent::Reconfigured,
                              "configuration " + toString(emitted.txn->zxid) + " was committed");
    if (!s.isStandalone()) m_history.observe(s, emitted);
}

void OperatorFuzzRun::onExited(const FileServer& s, bool restarts) {
    const std::string name = "server " + toString(s.id());
    if (!restarts) {
        m_cluster.recordEvent(OperatorEvent::ConfigSaveFailed,
                              name + " exited because it could not save its configuration");
        m_cluster.startAfterRandomDelay(s.id(), 2000);
    } else {
        m_cluster.recordEvent(OperatorEvent::LogReloaded, name + " restarted with its full log");
    }
}

// --- Fault phase ---------------------------------------------------------------------------------------------------

void OperatorFuzzRun::setUp() {
    if (m_rng.withProbability(1, 6)) {
        SyntheticDataDirSpec left;
        left.epochCount = static_cast<int>(m_rng.uniformBetween(1, 4));
        left.znodePrefix = "left";
        left.mimicsZooKeeperLogs = true;
        for (const NodeId id : m_cluster.initialMembers().nodes())
            m_history.recordAllCommitted(writeSyntheticDataDir(m_cluster.server(id).dataDirectory(), left));
        m_cluster.recordEvent(OperatorEvent::MigratedFromZooKeeper,
                              "the initial members have ZooKeeper data directories");
    } else if (m_rng.withProbability(1, 3)) {
        m_actions.restoreIntoNewEnsemble();
    }
    const std::uint64_t fixed = m_rng.uniformBelow(4);
    for (auto& [id, s] : m_cluster.servers()) {
        const bool draw = m_rng.withProbability(1, 2);
        if (fixed == 0 || (fixed == 1 && m_cluster.initialMembers().contains(id)) || (fixed == 2 && draw))
            s.makeConfigReadOnly();
        const bool isNew = !fs::exists(s.dataDirectory());
        if (isNew && m_rng.withProbability(1, 4)) {
            m_cluster.reservedServers().insert(id);
            m_actions.runStandaloneAndRejoin(id, [this, id = id] {
                m_cluster.reservedServers().erase(id);
                m_cluster.recordEvent(OperatorEvent::StandaloneServerJoined,
                                      fmt::format("server {} previously ran standalone", id));
                m_cluster.startAfterRandomDelay(id, 2000);
            });
        } else {
            m_cluster.startAfterRandomDelay(id, 300);
        }
    }
}

void OperatorFuzzRun::write() {
    if (!m_inFaultPhase) return;
    m_cluster.scheduleAfterRandomDelay(1, 120, [this] { write(); });
    const NodeId id = m_cluster.randomServer();
    if (m_cluster.server(id).isServing()) m_cluster.createZnode(id, "w");
}

/// Cuts the power while the servers log a burst of transactions.
void OperatorFuzzRun::losePowerUnderLoad(NodeId id) {
    const std::int64_t writes = m_cluster.server(id).isServing() ? m_rng.uniformBetween(1, 40) : 0;
    for (std::int64_t i = 0; i < writes; ++i)
        m_cluster.createZnode(id, "much");
    m_cluster.scheduleAfterRandomDelay(0, 25, [this] {
        if (!m_inFaultPhase || m_actions.suppressesFaults()) return;
        m_cluster.losePower();
        m_cluster.startAll(2000);
    });
}

void OperatorFuzzRun::injectFault() {
    if (!m_inFaultPhase) return;
    m_cluster.scheduleAfterRandomDelay(100, 1500, [this] { injectFault(); });
    const NodeId id = m_cluster.randomServer();
    const NodeId other = m_cluster.randomServer();
    const std::uint64_t what = m_rng.uniformBelow(12);
    if (m_actions.suppressesFaults()) return;
    if (what == 0) {
        losePowerUnderLoad(id);
    } else if (what < 5) {
        m_cluster.network().healAllLinks();
    } else if (!m_cluster.server(id).isRunning()) {
        if (!m_cluster.reservedServers().contains(id)) m_cluster.server(id).start();
    } else if (m_cluster.reservedServers().contains(id)) {
        return;
    } else if (what < 9) {
        m_cluster.log(fmt::format("server {} crashed", id));
        m_cluster.server(id).crash();
    } else {
        m_cluster.network().cutLink(id, other);
    }
}

void OperatorFuzzRun::operate() {
    if (!m_inFaultPhase) return;
    m_cluster.scheduleAfterRandomDelay(200, 1500, [this] { operate(); });
    m_actions.startRandomAction();
}

// --- Recovery phase ------------------------------------------------------------------------------------------------

/// Returns true if all members of the current configuration follow the leader and are serving.
bool OperatorFuzzRun::allServing() {
    const FileServer* leader = m_cluster.leader();
    if (!leader || leader->peer().core().proposedEnsemble()) return false;
    return std::ranges::all_of(leader->peer().core().membership().allMembers().nodes(), [&](NodeId id) {
        const FileServer& s = m_cluster.server(id);
        return s.isServing() && s.peer().leader() == leader->id();
    });
}

void OperatorFuzzRun::recover() {
    const auto over = [this] { return isOver(); };
    for (auto& [id, s] : m_cluster.servers())
        s.setFallbackConfigReadOnly(false);
    if (m_rng.withProbability(1, 3)) {
        m_actions.isolateNextLeader();
        m_scheduler.runUntil(m_scheduler.now() + MaxActionTime, [this] { return isOver() || !m_actions.isBusy(); });
    }
    m_actions.cancelIsolation();
    m_cluster.network().healAllLinks();
    m_cluster.startAll(200);
    const VirtualTime until = m_scheduler.now() + MaxRecoveryTime;
    while (!isOver() && !allServing() && m_scheduler.now() < until)
        m_scheduler.runUntil(m_scheduler.now() + PollInterval, over);
    if (isOver()) return;
    m_history.markExercised(OperatorInvariant::Liveness);
    if (!allServing()) return checkFinalState();
    m_cluster.log("all members are serving");
    const std::size_t before = m_history.committedTxnCount();
    m_cluster.createZnode(m_cluster.leader()->id(), "last");
    m_scheduler.runUntil(m_scheduler.now() + VirtualTime::ofMs(500), over);
    if (isOver()) return;
    if (m_history.committedTxnCount() == before)
        m_history.reportViolation(OperatorInvariant::Liveness, "the final write was not committed");
    checkFinalState();
}

/// Logs the state of each server, to help find the cause of a failure.
void OperatorFuzzRun::logStates() {
    const auto describe = [](const zab::Ensemble& ensemble) {
        const Membership& members = ensemble.membership;
        return fmt::format("{} (voters {}{}{})", Zxid{ensemble.version()}, fmt::join(members.voters.nodes(), " "),
                           members.observers.empty() ? "" : ", observers ", fmt::join(members.observers.nodes(), " "));
    };
    for (const auto& [id, s] : m_cluster.servers()) {
        if (!s.isRunning() || s.isStandalone()) continue;
        const zab::Core& core = s.peer().core();
        const std::string proposed = core.proposedEnsemble() ? ", proposed " + describe(*core.proposedEnsemble()) : "";
        m_cluster.log(
            fmt::format("server {}: currentEpoch {}, acceptedEpoch {}, last zxid {}, active configuration {}{}", id,
                        core.currentEpoch(), core.acceptedEpoch(), core.history().lastZxid(),
                        describe(*core.ensemble()), proposed));
    }
}

void OperatorFuzzRun::checkFinalState() {
    if (!allServing()) {
        logStates();
        std::string who;
        for (const auto& [id, s] : m_cluster.servers())
            who += " " + toString(id) + (s.isServing() ? " (serving)" : s.isRunning() ? " (not serving)" : " (down)");
        const FileServer* leader = m_cluster.leader();
        const std::string what =
            leader ? "a member is not serving under leader " + toString(leader->id()) : "there is no leader";
        return m_history.reportViolation(OperatorInvariant::Liveness, what + " after recovery; servers:" + who);
    }
    for (const NodeId id : m_cluster.leader()->peer().core().membership().allMembers().nodes()) {
        m_history.checkHasAllWrites(m_cluster.server(id), OperatorInvariant::Convergence);
        m_history.checkConfigZnode(m_cluster.server(id));
    }
}

OperatorSeedResult OperatorFuzzRun::run() {
    const auto over = [this] { return isOver(); };
    try {
        setUp();
        m_inFaultPhase = true;
        m_cluster.scheduleAfterRandomDelay(300, 800, [this] { write(); });
        m_cluster.scheduleAfterRandomDelay(1000, 2000, [this] { injectFault(); });
        m_cluster.scheduleAfterRandomDelay(500, 2500, [this] { operate(); });
        m_scheduler.runUntil(FaultPhase, over);
        m_inFaultPhase = false;
        m_scheduler.runUntil(FaultPhase + MaxActionTime, [this] { return isOver() || !m_actions.isBusy(); });
        if (!isOver()) recover();
    } catch (const CheckFailed& failed) {
        m_result.violatedCheckId = "internal";
        m_result.violationText = failed.what();
    }
    if (const auto& violated = m_history.violatedInvariant()) {
        m_result.violatedCheckId = OperatorInvariants[static_cast<std::size_t>(*violated)].id;
        m_result.violationText = m_history.violationMessage() + ", at " + toString(m_scheduler.now());
    }
    for (const auto& [id, s] : m_cluster.servers())
        m_result.serverStartCount += s.startCount();
    m_result.invariantExerciseCounts = m_history.exercisedCounts();
    m_result.invariantExerciseCounts[static_cast<std::size_t>(OperatorInvariant::Startup)] = m_result.serverStartCount;
    m_result.committedTxnCount = m_history.committedTxnCount();
    m_result.simulatedTime = m_scheduler.now();
    m_result.appliedTxnsHash = m_history.hash();
    return std::move(m_result);
}

}  // namespace

OperatorSeedResult fuzzOperatorActionsWithSeed(std::uint64_t seed, const OperatorFuzzOptions& options) {
    return OperatorFuzzRun(seed, options).run();
}

}  // namespace qs::fuzz
