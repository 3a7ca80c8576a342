// One ZAB peer: looks for a leader, then leads or learns, and looks again when that ends.
// Source: ZooKeeper 3.8.6 QuorumPeer. Departs: before this peer votes, it waits until everything that it has handed to
// its disk is durable, so that the vote speaks for the log and not for memory (ZOOKEEPER-2845, 4712). After several
// rounds in a row without lasting service, it pauses before the next one. Votes of another ensemble do not count
// (ensemble_id.h). A peer without an id whose disk turns out to belong to another ensemble takes no further part in
// elections, because it could win one. A leader whose ensemble has no data gives way to a server that has some.
#pragma once

#include <map>
#include <variant>

#include "engine/protocols/zab/election.h"
#include "engine/protocols/zab/leader.h"
#include "engine/protocols/zab/learner.h"

namespace qs::zab {

class Peer {
public:
    Peer(const Config& config, const DurableState& durable) : m_core(config, durable) {}

    /// Called once when the process starts.
    void start(Effects& out);
    void step(const Input& input, VirtualTime now, Effects& out);

    /// See Core::applyAhead().
    void applyAhead(std::size_t changes) { m_core.applyAhead(changes); }

    trace::Role role() const;
    trace::Phase phase() const;
    /// Whether clients may be served.
    bool serving() const;
    bool leading() const { return std::holds_alternative<Leader>(m_role); }
    /// Whether this peer leads and may propose.
    bool canPropose() const { return leading() && asLeader()->canPropose(); }
    /// Whether the quorum port must be open: only a leader listens on it.
    bool acceptsLearners() const { return leading(); }
    /// The leader that this peer follows, or itself if it leads; no node while it looks for a leader.
    NodeId leader() const;
    /// Epoch of the leader that this peer follows (0 until its LEADERINFO arrives). If this peer leads, its own epoch
    /// (acceptedEpoch until it has chosen a new one). While it looks for a leader, currentEpoch.
    Epoch epoch() const;
    /// Whether the other servers have shown that they belong to another ensemble than this peer's disk.
    bool isForeign() const { return m_isForeign; }
    const Core& core() const { return m_core; }
    /// The role of a leader; null unless leading.
    const Leader* asLeader() const { return std::get_if<Leader>(&m_role); }

    /// Appends everything that decides the peer's further behaviour to `out`, for tools that compare states
    /// (StateEncoding). Leaves out pauses (Config::electionBackoff), strangers, m_successor, and what appendState() of
    /// Core, Election, Learner and Leader leaves out.
    void appendState(StateEncoding& out) const;

private:
    /// State of a peer that waits for its disk, or for the end of a pause, before the next election.
    struct Draining {};

    void restartElection(Text reason, Effects& out);
    void startBackoff(Effects& out);
    void startElectionWhenDurable(Effects& out);
    void onNotification(NodeId from, const Notification& n, Effects& out);
    void onConnectionUp(const ConnectionUp& up, VirtualTime now, Effects& out);
    void onConnectionDown(const ConnectionDown& down, Effects& out);
    void onPacket(const Received& m, const QuorumPacket& packet, VirtualTime now, Effects& out);
    void onTimer(trace::TimerKind timer, VirtualTime now, Effects& out);
    void onPersisted(std::uint64_t id, VirtualTime now, Effects& out);
    void afterStep(Effects& out);
    void takeRole(const Vote& winner, Effects& out);
    void adoptNewerEnsemble(const EnsemblePtr& received, Effects& out);
    bool isOfAnotherEnsemble(NodeId from, const Notification& n, Effects& out);
    void replyToOutdatedPeer(NodeId from, const Notification& n, Effects& out) const;
    bool shouldYieldTo(NodeId from, const Notification& n) const;
    Notification settledVote() const;

    Core m_core;
    std::variant<Draining, Election, Learner, Leader> m_role;
    std::uint32_t m_round = 0;
    std::optional<Vote> m_successor;  ///< see Leader::successor(); for the next election
    Vote m_finalVote;  ///< winner of the last election that ended; once serving, with the established peerEpoch
    bool m_wasServing = false;
    bool m_wasStable = false;  ///< a ping was due while this peer served
    int m_failedRounds = 0;    ///< rounds in a row that ended without lasting service
    /// Sum of the pauses since leaders began to refuse this peer as a stranger (Learner::isForeign()).
    VirtualTime m_foreignBackoffTotal;
    NodeSet m_foreignPeers;     ///< servers whose last notification told the id of another ensemble
    bool m_isForeign = false;   ///< see isForeign()
    bool m_backingOff = false;  ///< while Draining: a pause has not ended yet
    std::map<NodeId, Notification> m_bufferedVotes;  ///< newest notification from each peer while Draining
};

}  // namespace qs::zab
