// Factory functions for the checkers. Each checks the invariant with the same ID in verification.md 2.
#pragma once

#include <memory>

#include "engine/invariants/checker.h"
#include "engine/invariants/committed_tree.h"

namespace qs::invariants {

/// Z-01: at most one leader is ever established for an epoch.
std::unique_ptr<Checker> makeSingleLeaderPerEpochChecker();
/// Z-02: every transaction that a node applies was proposed. Contents are compared, not only zxids.
std::unique_ptr<Checker> makeIntegrityChecker();
/// Z-03: any two nodes deliver the same transactions in the same order, up to the shorter sequence.
std::unique_ptr<Checker> makeAgreementChecker();
/// Z-05: a node applies the proposals of an epoch in order and without gaps, starting at counter `startCounter` + 1.
std::unique_ptr<Checker> makeLocalPrimaryOrderChecker(std::uint32_t startCounter = 0);
/// Z-06: the epochs of the transactions that a node applies never decrease, unless its tree is reset in between.
std::unique_ptr<Checker> makeGlobalPrimaryOrderChecker();
/// Z-11: a quorum of voters has a transaction on disk when it is committed, and has an epoch's initial history on disk
/// when the epoch is established. The checker inspects the disks, not the acks.
std::unique_ptr<Checker> makeQuorumDurabilityChecker(const Membership& membership);

/// Z-12: a voter acknowledges only durable data, and persists an epoch's initial history before currentEpoch.
std::unique_ptr<Checker> makeAckImpliesDurableChecker(const Membership& membership);
/// Z-13: acceptedEpoch and currentEpoch never decrease, neither currentEpoch nor the log is ahead of acceptedEpoch, and
/// a node can always restart from its disk.
std::unique_ptr<Checker> makeDurableEpochsChecker();
/// Z-15: a restart never removes a committed transaction from a disk. A TRUNC or SNAP never removes a transaction that
/// was already committed when the leader began the sync.
std::unique_ptr<Checker> makeCommitDurabilityChecker(const Membership& membership);
/// Z-16: within an epoch, the zxid counter increases by 1 from `startCounter` and never wraps. Each zxid identifies one
/// transaction.
std::unique_ptr<Checker> makeZxidDisciplineChecker(std::uint32_t startCounter = 0);
/// S-01: writes are linearizable in the order of the zxids in their replies.
std::unique_ptr<Checker> makeLinearizableWritesChecker();
/// S-02: the zxids in a session's responses never decrease, even across connections.
std::unique_ptr<Checker> makeSingleSystemImageChecker();
/// S-03: a read returns the state at the zxid in its reply.
/// `checksLeaderSyncs` is false for Apache ZooKeeper, whose leader responds to a sync from its own clients without
/// waiting until it has applied the transactions that it has committed.
std::unique_ptr<Checker> makeConsistentPrefixReadsChecker(bool checksLeaderSyncs = true);
/// S-04: every replica applies all operations of a multi, or none.
std::unique_ptr<Checker> makeAtomicMultiChecker();
/// S-05: an acknowledged write stays committed, and a rejected write never takes effect.
std::unique_ptr<Checker> makeReliabilityChecker();
/// S-06: version, aversion and cversion increase by 1 with each change to the data, the ACL and the children,
/// respectively. mzxid and pzxid are the zxids of the last data change and the last child change.
std::unique_ptr<Checker> makeZnodeVersionsChecker();
/// S-07: the sequence numbers under a parent increase, modulo 2^32, for the lifetime of the parent.
std::unique_ptr<Checker> makeSequentialNamesChecker();
/// S-08: a session is created once. After its closeSession, only error transactions are committed for that session.
std::unique_ptr<Checker> makeSessionLifetimeChecker();
/// S-20: a session does not expire while its client uses a node that has timely, two-way links to the leader.
std::unique_ptr<Checker> makeActiveSessionsChecker(const TimeLimits& limits);
/// S-09: closeSession deletes exactly the session's ephemeral znodes, in the same transaction, on every replica.
std::unique_ptr<Checker> makeEphemeralCleanupChecker();
/// S-10: a one-shot watch fires at most once. The watch checkers S-10 to S-13 skip events that setWatches replays and
/// events for znodes that ever had a restricted ACL.
std::unique_ptr<Checker> makeWatchesFireOnceChecker();
/// S-11: a connection receives the watch event for a change before any reply that may reflect the change.
std::unique_ptr<Checker> makeEventsBeforeResponsesChecker();
/// S-12: a connection receives watch events in zxid order.
std::unique_ptr<Checker> makeEventOrderChecker();
/// S-13: every watch event is caused by a change that the connection was watching.
std::unique_ptr<Checker> makeSpuriousEventChecker();
/// S-14: a client that reconnects and restores its watches receives an event for each watched znode that changed in the
/// meantime. See no_event_lost.cpp for exceptions.
std::unique_ptr<Checker> makeLostEventChecker();
/// S-16: a client receives no watch event for a znode that it may not read.
std::unique_ptr<Checker> makeEventPermissionChecker();
/// S-18: writes, reads and getACL obey the ACLs.
std::unique_ptr<Checker> makeAccessControlChecker();

/// Z-08: every committed transaction is in the initial history of every later epoch, even if a deposed leader commits
/// it late.
std::unique_ptr<Checker> makeLeaderCompletenessChecker();
/// Z-09: a node that serves in an epoch has delivered the whole initial history of the epoch.
std::unique_ptr<Checker> makeCommitConsistencyChecker();
/// Z-14: a voter applies a transaction only after appending it to its own log, where it need not be durable yet.
std::unique_ptr<Checker> makeLogBeforeApplyChecker(const Membership& membership);
/// Z-17: no durable log has a gap.
std::unique_ptr<Checker> makeNoLogGapsChecker();
/// Z-19: no node serves in an epoch before a quorum has acknowledged NEWLEADER.
std::unique_ptr<Checker> makeServeAfterQuorumChecker(const Membership& membership);
/// Z-20: a node votes for itself with its persisted currentEpoch and last zxid. It leads only with a quorum of votes
/// that agree on leader and epoch. Its round increases with each election, unless it joined an ensemble with a lower
/// round. A follower gives up after initLimit if the elected node does not lead.
std::unique_ptr<Checker> makeElectionsChecker(const Membership& membership, const TimeLimits& limits);
/// Z-07: before a leader first broadcasts, it has every transaction from earlier epochs that any node ever delivers.
std::unique_ptr<Checker> makePrimaryIntegrityChecker();
/// Z-10: two voters that are synchronized with the same leader have identical durable logs, up to the shorter one.
std::unique_ptr<Checker> makeHistoryConsistencyChecker(const Membership& membership);
/// Z-18: when a node starts serving, its in-memory tree equals a replay of its log.
std::unique_ptr<Checker> makeMemoryMatchesLogChecker();
/// Z-21: every packet on a quorum connection is allowed by the protocol at that point, and the receiver handles it. A
/// vote is processed, replied to or rejected according to the receiver's role. See message_legality.cpp for exceptions.
std::unique_ptr<Checker> makeMessageLegalityChecker(const Membership& membership);
/// Z-22: a quorum connection delivers a prefix of the messages sent on it, in order.
std::unique_ptr<Checker> makeFifoChecker();
/// Z-23: once a quorum is free of faults, it elects a leader in bounded time, its nodes converge, and every client
/// request gets a response. Multi-Paxos has this invariant under another `id`, which must be a string literal.
std::unique_ptr<Checker> makeLivenessChecker(const Membership& membership, const TimeLimits& limits,
                                             std::string_view id = "Z-23");

// --- Paxos ---------------------------------------------------------------------------------------------------------

/// P-01: at most one value is ever chosen.
std::unique_ptr<Checker> makeSingleChosenValueChecker(const PaxosRules& rules);
/// P-02: a chosen value was submitted to a proposer.
std::unique_ptr<Checker> makeValidityChecker(const PaxosRules& rules);
/// P-03: an acceptor's promised ballot never decreases, and a promise is persisted before it is sent.
std::unique_ptr<Checker> makeMonotonicPromisesChecker(const PaxosRules& rules);
/// P-04: an acceptor never accepts a ballot below one that it has promised or accepted, and an acceptance is persisted
/// before it is sent.
std::unique_ptr<Checker> makePromisesHonoredChecker(const PaxosRules& rules);
/// P-05: each ballot has at most one value.
std::unique_ptr<Checker> makeOneValuePerBallotChecker();
/// P-06: each proposed value is consistent with a quorum of promises.
std::unique_ptr<Checker> makeProposalSafetyChecker(const trace::EnsembleSettings& settings);
/// P-07: a promise reports what the acceptor has accepted, even after a restart.
std::unique_ptr<Checker> makeAccuratePromisesChecker(const PaxosRules& rules);
/// P-08: a node learns only the chosen value.
std::unique_ptr<Checker> makeLearnerSafetyChecker(const PaxosRules& rules);
/// P-12: an acceptor that cannot read its accepted proposal reports the loss.
std::unique_ptr<Checker> makeStateLossChecker(const PaxosRules& rules);
/// P-13: a sole, fault-free proposer reaches a decision in bounded time.
std::unique_ptr<Checker> makeSoleProposerProgressChecker(const trace::EnsembleSettings& settings);

// --- Multi-Paxos ---------------------------------------------------------------------------------------------------

/// P-01, P-03 to P-08, P-11 and P-13 to P-15. Call Checker::setSharedState() on each before use.
std::vector<std::unique_ptr<Checker>> makeMultiPaxosCheckers(const trace::EnsembleSettings& settings);
/// Returns, and the checkers of the request log.
std::vector<std::unique_ptr<Checker>> makeRaftCheckers(const trace::EnsembleSettings& settings);
/// Adds P-11 and P-13 to P-15, which apply to every protocol with a request log.
void addRequestLogCheckers(const trace::EnsembleSettings& settings, std::vector<std::unique_ptr<Checker>>& out);

// --- The AP store --------------------------------------------------------------------------------------------------

/// a server serves the newest znode version that it has received, and acknowledges only durable versions.
/// once faults stop, all servers converge in bounded time.
/// a deleted znode reappears only through a later write.
void addStoreVersionCheckers(const trace::EnsembleSettings& settings, std::vector<std::unique_ptr<Checker>>& out);
/// an acknowledged write is on disk and survives a restart.
/// a read returns the newest version on its server's disk.
/// a running server responds to each request in bounded time, even if it is partitioned. Added only if
/// StoreRules::isAlwaysAvailable().
/// reads and writes involve as many servers as the store's read and write quorums require.
/// a version is retained until a client that has read it overwrites it. Added only if the store keeps siblings.
void addStoreResponseCheckers(const trace::EnsembleSettings& settings, std::vector<std::unique_ptr<Checker>>& out);

}  // namespace qs::invariants
