// Factory functions for the checkers. Each checks the invariant with the same ID in verification.md 2.
#pragma once

#include <memory>

#include "engine/invariants/checker.h"
#include "engine/invariants/committed_tree.h"

namespace qs::check {

/// Z-01: at most one leader is ever established for an epoch.
std::unique_ptr<Checker> singleLeaderPerEpoch();
/// Z-02: every transaction that a node applies was proposed. Contents are compared, not only zxids.
std::unique_ptr<Checker> integrity();
/// Z-03: any two nodes deliver the same transactions in the same order, up to the shorter sequence.
std::unique_ptr<Checker> agreement();
/// Z-05: a node applies the proposals of an epoch in order and without gaps, starting at counter `startCounter` + 1.
std::unique_ptr<Checker> localPrimaryOrder(std::uint32_t startCounter = 0);
/// Z-06: the epochs of the transactions that a node applies never decrease, unless its tree is reset in between.
std::unique_ptr<Checker> globalPrimaryOrder();
/// Z-11: a quorum of voters has a transaction on disk when it is committed, and has an epoch's initial history on disk
/// when the epoch is established. The checker inspects the disks, not the acks.
std::unique_ptr<Checker> commitIsQuorumDurable(const Membership& membership);

/// Z-12: a voter acknowledges only durable data, and persists an epoch's initial history before currentEpoch.
std::unique_ptr<Checker> ackImpliesDurable(const Membership& membership);
/// Z-13: acceptedEpoch and currentEpoch never decrease, neither currentEpoch nor the log is ahead of acceptedEpoch, and
/// a node can always restart from its disk.
std::unique_ptr<Checker> durableEpochs();
/// Z-15: a restart never removes a committed transaction from a disk, and a TRUNC or SNAP never removes one that was
/// committed when the leader chose it.
std::unique_ptr<Checker> commitDurability(const Membership& membership);
/// Z-16: within an epoch, the zxid counter increases by 1 from `startCounter` and never wraps. Each zxid identifies one
/// transaction.
std::unique_ptr<Checker> zxidDiscipline(std::uint32_t startCounter = 0);
/// S-01: writes are linearizable in the order of the zxids in their replies.
std::unique_ptr<Checker> linearizableWrites(SharedTree tree = makeCommittedTree());
/// S-02: the zxids in a session's responses never decrease, even across connections.
std::unique_ptr<Checker> singleSystemImage();
/// S-03: a read returns the state at the zxid in its reply.
std::unique_ptr<Checker> consistentPrefixReads(SharedTree tree = makeCommittedTree());
/// S-04: every replica applies all operations of a multi, or none.
std::unique_ptr<Checker> atomicMulti(SharedTree tree = makeCommittedTree());
/// S-05: an acknowledged write stays committed, and a rejected write never takes effect.
std::unique_ptr<Checker> reliability(SharedTree tree = makeCommittedTree());
/// S-06: version, aversion and cversion increase by 1 with each change to the data, the ACL and the children,
/// respectively. mzxid and pzxid are the zxids of the last data change and the last child change.
std::unique_ptr<Checker> znodeVersions(SharedTree tree = makeCommittedTree());
/// S-07: the sequence numbers under a parent increase, modulo 2^32, for the lifetime of the parent.
std::unique_ptr<Checker> sequentialNames(SharedTree tree = makeCommittedTree());
/// S-08: a session is created once, and only its error transactions are committed after its closeSession.
std::unique_ptr<Checker> sessionLifetime();
/// S-09: closeSession deletes exactly the session's ephemeral znodes, in the same transaction, on every replica.
std::unique_ptr<Checker> ephemeralsEndWithSession(SharedTree tree = makeCommittedTree());
/// S-10: a one-shot watch fires at most once. S-10 to S-13 skip events that setWatches replays and events for znodes
/// that ever had a restricted ACL.
std::unique_ptr<Checker> watchesFireOnce();
/// S-11: a connection receives the watch event for a change before any reply that may reflect the change.
std::unique_ptr<Checker> eventsBeforeResponses();
/// S-12: a connection receives watch events in zxid order.
std::unique_ptr<Checker> eventsInOrder();
/// S-13: every watch event is caused by a change that the connection was watching.
std::unique_ptr<Checker> noEventWithoutCause();
/// S-14: a client that reconnects and restores its watches receives an event for each watched znode that changed in the
/// meantime. See no_event_lost.cpp for exceptions.
std::unique_ptr<Checker> noEventLost(SharedTree tree = makeCommittedTree());
/// S-16: a client receives no watch event for a znode that it may not read.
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
/// Z-17: no durable log has a gap.
std::unique_ptr<Checker> noLogGaps();
/// Z-19: no node serves in an epoch before a quorum has acknowledged NEWLEADER.
std::unique_ptr<Checker> serveAfterQuorum(const Membership& membership);
/// Z-20: a node votes for itself with its persisted currentEpoch and last zxid. It leads only with a quorum of votes
/// that agree on leader and epoch. Its round increases with each election, unless it joined an ensemble with a lower
/// round. A follower gives up after initLimit if the elected node does not lead.
std::unique_ptr<Checker> elections(const Membership& membership, const TimeLimits& limits);
/// Z-07: before a leader first broadcasts, it has every transaction from earlier epochs that any node ever delivers.
std::unique_ptr<Checker> primaryIntegrity();
/// Z-10: two voters that are synchronized with the same leader have identical durable logs, up to the shorter one.
std::unique_ptr<Checker> historyConsistency(const Membership& membership);
/// Z-18: when a node starts serving, its in-memory tree equals a replay of its log.
std::unique_ptr<Checker> memoryMatchesLog();
/// Z-21: every packet on a quorum connection is allowed by the protocol at that point, and the receiver handles it. A
/// vote is processed, replied to or rejected according to the receiver's role. See message_legality.cpp for exceptions.
std::unique_ptr<Checker> messageLegality(const Membership& membership);
/// Z-22: a quorum connection delivers a prefix of the messages sent on it, in order.
std::unique_ptr<Checker> fifo();
/// Z-23: once a quorum is free of faults, it elects a leader in bounded time, its nodes converge, and every client
/// request gets a response.
std::unique_ptr<Checker> liveness(const Membership& membership, const TimeLimits& limits);

// --- Paxos ---------------------------------------------------------------------------------------------------------

/// P-01: at most one value is ever chosen.
std::unique_ptr<Checker> singleChosenValue(const PaxosRules& rules);
/// P-02: a chosen value was submitted to a proposer.
std::unique_ptr<Checker> validity(const PaxosRules& rules);
/// P-03: an acceptor's promised ballot never decreases, and a promise is persisted before it is sent.
std::unique_ptr<Checker> monotonicPromises(const PaxosRules& rules);
/// P-04: an acceptor never accepts a ballot below one that it has promised or accepted, and an acceptance is persisted
/// before it is sent.
std::unique_ptr<Checker> promisesHonored(const PaxosRules& rules);
/// P-05: each ballot has at most one value.
std::unique_ptr<Checker> oneValuePerBallot();
/// P-06: each proposed value is consistent with a quorum of promises.
std::unique_ptr<Checker> proposalsAreSafe(const trace::EnsembleSettings& setting);
/// P-07: a promise reports what the acceptor has accepted, even after a restart.
std::unique_ptr<Checker> accuratePromises(const PaxosRules& rules);
/// P-08: a node learns only the chosen value.
std::unique_ptr<Checker> learnerSafety(const PaxosRules& rules);
/// P-12: an acceptor that cannot read its accepted proposal reports this.
std::unique_ptr<Checker> lostStateReported(const PaxosRules& rules);
/// P-13: a sole, fault-free proposer reaches a decision in bounded time.
std::unique_ptr<Checker> soleProposerProgress(const trace::EnsembleSettings& setting);

// --- The AP store --------------------------------------------------------------------------------------------------

/// a server exposes the newest version of a znode that it has received, and acknowledges only durable versions.
std::unique_ptr<Checker> lastWriterWins();
/// once faults stop, all servers converge in bounded time.
std::unique_ptr<Checker> convergence(const trace::EnsembleSettings& setting);
/// a deleted znode reappears only through a later write.
std::unique_ptr<Checker> noResurrection();
/// an acknowledged write is on disk and survives a restart.
std::unique_ptr<Checker> durableWrites();
/// a read returns the newest version on its server's disk.
std::unique_ptr<Checker> latestLocalRead();
/// a running server responds to each request in bounded time, even if it is partitioned. Requires
/// StoreRules::isAlone().
std::unique_ptr<Checker> availability(const trace::EnsembleSettings& setting);
/// reads and writes involve as many servers as the store's read and write quorums require.
std::unique_ptr<Checker> readWriteQuorums(const trace::EnsembleSettings& setting);
/// with siblings enabled, a version is retained until a client that has read it overwrites it.
std::unique_ptr<Checker> noLostUpdates(const trace::EnsembleSettings& setting);

}  // namespace qs::check
