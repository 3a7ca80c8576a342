// The simulated machines of an ensemble. Starts and stops their processes, passes inputs to the processes, and applies
// the resulting effects to timers, disks and networks.
#pragma once

#include <list>
#include <map>
#include <optional>

#include "engine/protocols/common/outbox.h"
#include "engine/simulation/executor/membership_manager.h"
#include "engine/simulation/simulator/process.h"
#include "engine/simulation/simulator/scheduler.h"
#include "engine/simulation/simulator/simulated_disk.h"
#include "engine/trace/record/active_faults.h"

namespace qs::simulator {

/// One simulated machine: a process with its timers, a disk, and clocks.
struct SimNode {
    explicit SimNode(Protocol protocol) : disk(protocol) {}

    std::optional<SimulatedProcess> process;  ///< Empty while the process is dead.
    std::uint32_t incarnation = 0;            ///< The number of the current or last process, starting at 1.
    bool isFrozen = false;
    SimulatedDisk disk;
    SavedConfiguration configuration;  ///< Disk faults do not affect it.
    /// The last transaction that any process of the node has applied. Set only by NodeManager::writeOwnHistory().
    trace::TxnRef lastAppliedTxn;
    /// True if an fsync is blocked by a `hold` fault until NodeManager::finishSync() is called.
    bool hasHeldSync = false;
    struct Timer {
        std::uint64_t generation = 0;
        std::uint64_t timerSetSeq = 0;  ///< The seq of the TimerSet record.
        bool overdue = false;           ///< The timer expired while SimNode::timersHeld was set and has not fired yet.
    };
    std::map<trace::TimerKind, Timer> timers;
    /// If true, expired timers do not fire until NodeManager::fireTimer() is called or this flag is cleared.
    bool timersHeld = false;
    protocols::Outbox<Message> outbox;
    std::list<ScheduledEvent> backlog;  ///< Events that arrived while the process was frozen or busy.
    /// If true, the machine is off, so its operating system cannot refuse or reset connections.
    bool poweredOff = false;

    VirtualTime processingTimePerEvent;  ///< The virtual time that each event takes.
    VirtualTime busyUntil;               ///< The time when the node finishes its latest event.
    bool isReadyEventScheduled = false;
    bool isDeferredWorkScheduled = false;
    bool isRunning() const { return process && !isFrozen; }
    bool mustQueueEvents(VirtualTime now) const { return isFrozen || !backlog.empty() || now < busyUntil; }

    VirtualTime wallClockOffset;
    /// The rate of the monotonic clock, where 1000 is true speed. The clock read `clockReadingAtRebase` at virtual time
    /// `clockRebasedAt`.
    std::int64_t clockRatePerMille = 1000;
    VirtualTime clockReadingAtRebase;
    VirtualTime clockRebasedAt;
    VirtualTime monotonicTime(VirtualTime now) const {
        return clockReadingAtRebase + VirtualTime{(now - clockRebasedAt).us * clockRatePerMille / 1000};
    }
};

class NodeManager {
public:
    explicit NodeManager(const SimulatorConfig& config);
    void attach(Journal& journal, Scheduler& scheduler, Network& network, PeerConnections& peers,
                ClientNetwork& clientNetwork);

    const SimulatorConfig& config() const { return m_config; }
    /// Returns the nodes that exist. See trace::MembershipTracker::servers().
    const Membership& membership() const { return m_membership.tracker().servers(); }
    executor::MembershipManager& membershipManager() { return m_membership; }
    /// Returns all nodes, including the removed ones, sorted by ID.
    const std::vector<std::pair<NodeId, SimNode>>& all() const { return m_nodes; }
    /// Throws std::out_of_range if the node does not exist.
    const SimNode& operator[](NodeId id) const;
    /// See Simulator::leader().
    NodeId leader() const;
    /// Returns the current node roles, which commands use to resolve selectors such as `leader`.
    command::NodeRoles nodeRoles() const;

    /// Writes SimulatorConfig::given to the disks, starts the nodes, and sends the messages that are in flight.
    /// Requires: no node has started.
    void startFromGivenState();
    /// Starts a process on the node, which must be down.
    /// With `crashesAtOnce`, the node only reports what it has read from its disk.
    void start(NodeId id, bool crashesAtOnce = false);
    /// Ends the node's process. After a power failure, peers and clients are not notified and unsynced writes may be
    /// lost.
    void kill(NodeId id, trace::ExitKind how = trace::ExitKind::Crash);
    /// Creates and starts a node that will join the ensemble.
    void add(NodeId id, bool isObserver);
    /// Takes the next step of the pending membership changes, if there are any. Call this between events.
    void advanceMembership();
    const trace::ActiveFaults& faults() const { return m_faults; }
    /// Injects or clears a fault of a node, and writes it to the trace.
    void setFault(const Fault& fault);
    /// See executor::FaultTarget::holdRequests().
    void holdRequests(const RequestPattern& pattern);
    /// Fires the timer, which must be armed.
    void fireTimer(NodeId id, trace::TimerKind timer);

    /// See SimulatedDisk::crashAfter().
    void crashAfterDiskOperations(NodeId id, std::uint32_t operations, bool powerFailure);
    /// Damages the node's files. The node must be down, and SimulatedDisk::damageRejectionReason() must be empty.
    void damageDisk(NodeId id, const command::DiskFault& damage);
    /// Swaps the disks of two nodes, which must both be down.
    void swapDisks(NodeId a, NodeId b);
    /// Completes an fsync that a `hold` fault has blocked. Requires SimNode::hasHeldSync.
    void finishSync(NodeId id);

    /// Dispatches an event for this node, or adds it to the backlog if the node is frozen or busy.
    void receive(NodeId id, const ScheduledEvent& event);
    void handle(const TimerDue& due);
    void handle(const DiskSyncCompleted& done);
    void handle(const NodeReady& ready);
    void handle(const SliceDue& due);
    /// Passes an input to the process, if it is alive, and applies the effects.
    template <class Input>
    void feed(NodeId id, Input&& input) {
        SimNode& node = mutableNode(id);
        if (!node.process) return;
        // A nested call needs its own buffer, because applying an effect can call feed() again.
        EffectList nestedEffects;
        const bool isNested = std::exchange(m_isStepping, true);
        EffectList& effects = isNested ? nestedEffects : m_effects;
        node.process->step(std::forward<Input>(input), node.monotonicTime(m_journal->now()), effects);
        scheduleSlices(id, node);
        for (const ConnectionId connection : node.process->gatedConnections())
            reportGate(id, connection);
        apply(id, node, effects);
        effects.clear();
        m_isStepping = isNested;
    }
    /// Discards the node's unsent messages for a closed connection.
    void discardOutbox(NodeId id, NodeId peer, std::uint32_t connection) {
        mutableNode(id).outbox.onClosed(peer, connection);
    }

private:
    void thaw(NodeId id, std::uint64_t cause);
    /// Applies the node's skew and drift. Armed timers keep their due time.
    void updateClock(NodeId id);
    SimNode& mutableNode(NodeId id) { return const_cast<SimNode&>((*this)[id]); }
    void apply(NodeId id, SimNode& node, EffectList& effects);
    void writeEvent(NodeId id, SimNode& node, const trace::EmittedEvent& emitted);
    void writeOwnHistory(NodeId id, SimNode& node, trace::EmittedEvent emitted);
    trace::TxnRef findLastTxnOfSnapshot(const SimNode& node, Zxid zxid) const;
    void scheduleSlices(NodeId id, SimNode& node);
    void reportGate(NodeId id, ConnectionId connection);
    void onPersisted(NodeId id, std::uint64_t persist);
    void armTimer(NodeId id, const protocols::SetTimer& timer);
    void advanceDisk(NodeId id, SimNode& node);
    void onDiskFailure(NodeId id);
    void recordDamage(NodeId id, const Text& what);
    void chargeEvent(NodeId id);
    void scheduleReady(NodeId id);

    trace::ActiveFaults m_faults;
    RequestPattern m_heldRequests;
    Journal* m_journal = nullptr;
    Scheduler* m_scheduler = nullptr;
    Network* m_network = nullptr;
    PeerConnections* m_peers = nullptr;
    ClientNetwork* m_clientNetwork = nullptr;
    SimulatorConfig m_config;
    executor::MembershipManager m_membership;
    bool m_hasMembershipChanged = false;
    std::vector<std::pair<NodeId, SimNode>> m_nodes;
    ChosenValueDetector m_chosenValueDetector;
    EffectList m_effects;       ///< A buffer that feed() reuses. It is empty between calls.
    bool m_isStepping = false;  ///< feed() is using m_effects.
    Rng m_rng;
    Rng m_diskRng;
    std::uint64_t m_timerGeneration = 0;
};

}  // namespace qs::simulator
