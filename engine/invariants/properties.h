// Creates the checks. Each one judges the property that has its id in verification.md 2.
#pragma once

#include <memory>

#include "engine/invariants/checker.h"
#include "engine/invariants/committed_tree.h"

namespace qs::check {

/// Z-01: at most one leader is ever established for an epoch.
std::unique_ptr<Checker> singleLeaderPerEpoch();
/// Z-02: every transaction that a node applies was proposed. Contents are compared, not only zxids.
std::unique_ptr<Checker> integrity();
/// Z-03: any two nodes deliver the same transactions in the same order, as far as both have delivered.
std::unique_ptr<Checker> agreement();
/// Z-05: a node applies the proposals of one epoch in their order and without a gap. The first has the counter
/// `startCounter` + 1.
std::unique_ptr<Checker> localPrimaryOrder(std::uint32_t startCounter = 0);
/// Z-06: the epochs of the transactions that a node applies never decrease, unless its tree is reset in between.
std::unique_ptr<Checker> globalPrimaryOrder();
/// Z-11: when a transaction is committed, a quorum of the voters has it on disk. The same holds for the initial history
/// of an epoch when the epoch is established. The check looks at the disks, not at acks.
std::unique_ptr<Checker> commitIsQuorumDurable(const Membership& membership);

/// Z-12: a voter acknowledges only what its disk holds, and writes the initial history of an epoch before currentEpoch.
std::unique_ptr<Checker> ackImpliesDurable(const Membership& membership);
/// Z-13: acceptedEpoch and currentEpoch never decrease, neither currentEpoch nor the log is ahead of acceptedEpoch, and
/// no node finds a disk that it cannot start from.
std::unique_ptr<Checker> durableEpochs();
/// Z-15: no restart removes a committed transaction from a disk, and a TRUNC or SNAP removes none that was committed
/// when the leader chose it.
std::unique_ptr<Checker> commitDurability(const Membership& membership);
/// Z-16: within an epoch the counter of the zxid grows by 1 from `startCounter` and never wraps; a zxid names one
/// transaction.
std::unique_ptr<Checker> zxidDiscipline(std::uint32_t startCounter = 0);
/// S-01: writes are linearizable in the order of the zxids in their replies.
std::unique_ptr<Checker> linearizableWrites(SharedTree tree = makeCommittedTree());
/// S-02: the zxids of a session's answers never decrease, over all its connections.
std::unique_ptr<Checker> singleSystemImage();
/// S-03: a read shows the state at the zxid in its reply.
std::unique_ptr<Checker> consistentPrefixReads(SharedTree tree = makeCommittedTree());
/// S-04: every replica applies all parts of a multi, or none.
std::unique_ptr<Checker> atomicMulti(SharedTree tree = makeCommittedTree());
/// S-05: a write that was answered ok stays committed; a refused write never takes effect.
std::unique_ptr<Checker> reliability(SharedTree tree = makeCommittedTree());
/// S-06: version, aversion and cversion grow by 1 with each change of the data, the ACL and the children; mzxid and
/// pzxid are the zxids of the last change of the data and of the children.
std::unique_ptr<Checker> znodeVersions(SharedTree tree = makeCommittedTree());
/// S-07: the numbers of the sequential znodes under one parent increase, modulo 2^32, for as long as the parent exists.
std::unique_ptr<Checker> sequentialNames(SharedTree tree = makeCommittedTree());
/// S-08: a session is created once, and only error transactions of it are committed after its closeSession.
std::unique_ptr<Checker> sessionLifetime();
/// S-09: closeSession deletes exactly the session's ephemerals, in its own transaction, on every replica.
std::unique_ptr<Checker> ephemeralsEndWithSession(SharedTree tree = makeCommittedTree());
/// S-10: a one-shot watch fires at most once. S-10 to S-13 leave out the events that a setWatches replays, and those
/// about znodes that ever had another ACL than the open one.
std::unique_ptr<Checker> watchesFireOnce();
/// S-11: a connection gets the event of a change before any reply that may reflect the change.
std::unique_ptr<Checker> eventsBeforeResponses();
/// S-12: a connection gets events in the order of their zxids.
std::unique_ptr<Checker> eventsInOrder();
/// S-13: every event has its cause in a change that the connection watched.
std::unique_ptr<Checker> noEventWithoutCause();
/// S-14: a client that reconnects and names its watches gets an event for each watch whose znode has changed meanwhile.
/// Exceptions: no_event_lost.cpp.
std::unique_ptr<Checker> noEventLost(SharedTree tree = makeCommittedTree());
/// S-16: a client gets no event about a znode that it may not read.
std::unique_ptr<Checker> eventsNeedRead(SharedTree tree = makeCommittedTree());
/// S-18: writes, reads and getACL obey the ACLs.
std::unique_ptr<Checker> accessControl(SharedTree tree = makeCommittedTree());

/// Z-08: every committed transaction is in the initial history of every later epoch, even if a deposed leader commits
/// it late.
std::unique_ptr<Checker> leaderCompleteness();
/// Z-09: a node that serves in an epoch has delivered the whole initial history of the epoch.
std::unique_ptr<Checker> commitConsistency();
/// Z-14: a voter applies a transaction only after appending it to its own log, where it need not be durable yet.
std::unique_ptr<Checker> logBeforeApply(const Membership& membership);
/// Z-17: no log on disk has a hole.
std::unique_ptr<Checker> noLogGaps();
/// Z-19: no node serves in an epoch before a quorum has acknowledged NEWLEADER.
std::unique_ptr<Checker> serveAfterQuorum(const Membership& membership);
/// Z-20: a node votes for itself with the currentEpoch and the last zxid on its disk; it leads only with a quorum of
/// votes that are equal in leader and epoch; its round grows with each election, except after it joined an ensemble
/// with a lower round; a follower gives up after initLimit if the elected node does not lead.
std::unique_ptr<Checker> elections(const Membership& membership, const TimeLimits& limits);
/// Z-07: a leader that broadcasts for the first time has every transaction of an earlier epoch that any node ever
/// delivers.
std::unique_ptr<Checker> primaryIntegrity();
/// Z-10: two voters that are synchronised with the same leader have equal logs on disk, as far as both logs reach.
std::unique_ptr<Checker> historyConsistency(const Membership& membership);
/// Z-18: when a node begins to serve, its tree in memory equals a replay of its log.
std::unique_ptr<Checker> memoryMatchesLog();
/// Z-21: on a quorum connection only packets arrive that the protocol allows at that point, and the receiver handles
/// them. A vote is handled, answered or refused, as the role of its receiver demands. Exceptions: message_legality.cpp.
std::unique_ptr<Checker> messageLegality(const Membership& membership);
/// Z-22: a quorum connection delivers a prefix of the messages sent on it, in order.
std::unique_ptr<Checker> fifo();
/// Z-23: once faults stop for a quorum, it elects a leader in bounded time, its nodes reach the same data, and every
/// client request is answered.
std::unique_ptr<Checker> liveness(const Membership& membership, const TimeLimits& limits);

// --- Paxos ---------------------------------------------------------------------------------------------------------

/// P-01: at most one value is ever chosen.
std::unique_ptr<Checker> singleChosenValue(const PaxosRules& rules);
/// P-02: a chosen value was handed to a proposer.
std::unique_ptr<Checker> validity(const PaxosRules& rules);
/// P-03: the promises of an acceptor never go down, and are told only once they hold.
std::unique_ptr<Checker> monotonicPromises(const PaxosRules& rules);
/// P-04: an acceptor accepts nothing below its promise; an acceptance is a promise, too, and told only once it is on
/// disk.
std::unique_ptr<Checker> promisesHonored(const PaxosRules& rules);
/// P-05: a ballot has one value.
std::unique_ptr<Checker> oneValuePerBallot();
/// P-06: the promises of a quorum allow each proposed value.
std::unique_ptr<Checker> proposalsAreSafe(const trace::EnsembleSettings& setting);
/// P-07: a promise reports what its acceptor has accepted, whatever a restart forgets.
std::unique_ptr<Checker> accuratePromises(const PaxosRules& rules);
/// P-08: a node learns only what is chosen.
std::unique_ptr<Checker> learnerSafety(const PaxosRules& rules);
/// P-12: an acceptor that cannot read what it has accepted says so.
std::unique_ptr<Checker> lostStateReported(const PaxosRules& rules);
/// P-13: one undisturbed proposer gets a decision in bounded time.
std::unique_ptr<Checker> soleProposerProgress(const trace::EnsembleSettings& setting);

// --- The AP store --------------------------------------------------------------------------------------------------

/// a server shows the newest version of a znode that has reached it, and confirms only what it has on disk.
std::unique_ptr<Checker> lastWriterWins();
/// once nothing disturbs them, all servers hold the same data in bounded time.
std::unique_ptr<Checker> convergence(const trace::EnsembleSettings& setting);
/// a deleted znode comes back only by a later write.
std::unique_ptr<Checker> noResurrection();
/// a write that was answered ok is on disk, and a restart finds what was there.
std::unique_ptr<Checker> durableWrites();
/// a read shows the newest version on the disk of its server.
std::unique_ptr<Checker> latestLocalRead();
/// a running server answers each request in bounded time, whomever it reaches. Requires: StoreRules::isAlone().
std::unique_ptr<Checker> availability(const trace::EnsembleSettings& setting);
/// as many servers take part in a read, and in a write, as the rules of the store say.
std::unique_ptr<Checker> readWriteQuorums(const trace::EnsembleSettings& setting);
/// where siblings are kept, they stay until a client that has read them replaces them.
std::unique_ptr<Checker> noLostUpdates(const trace::EnsembleSettings& setting);

}  // namespace qs::check
