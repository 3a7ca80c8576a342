#include "engine/base/mutant.h"

#include <algorithm>
#include <string>
#include <utility>

namespace qs {

namespace {

thread_local bool hasWaiver = false;

std::string& active() {
    static std::string name;
    return name;
}

}  // namespace

const std::vector<Mutant>& mutants() {
#ifdef QS_MUTANTS
    static const std::vector<Mutant> all = {
        {"EpochNotIncremented", "a new leader reuses the highest reported epoch instead of incrementing it", "Z-01",
         "Z2"},
        {"CommitOnFirstAck", "the leader commits a proposal on the first ack without waiting for a quorum", "Z-11",
         "Z10"},
        {"AckBeforeFsync", "a follower acknowledges a proposal before syncing it to disk", "Z-11"},
        {"StaleCandidateWins", "leader election prefers the lower zxid, so the leader may lack committed transactions",
         "Z-08", "Z5"},
        {"StaleServerAccepts", "a server accepts a client whose last seen zxid is newer than the server's", "S-02"},
        {"ClosedSessionWrites", "the leader accepts writes from a closed session", "S-08"},
        {"SessionIdReused", "a server assigns the same ID to every new session", "S-08"},
        {"ReportsWaitForDisk", "a session report waits behind the acknowledgments that wait for the disk", "S-20"},
        {"CloseLeavesEphemeral", "closing a session does not delete its last ephemeral znode", "S-09"},
        {"WatchStays", "a one-time watch is not removed when it fires", "S-10"},
        {"AnswersByXid", "a resubmitted write gets the result of an earlier write with the same xid", "S-01"},
        {"SyncOutlivesLink", "the response to a sync from a closed connection completes a different sync", "S-03"},
        {"EventAfterAnswer", "a server responds to the writer before it triggers the watches", "S-11"},
        {"EventForParent", "a data change also triggers the parent's child watches", "S-13"},
        {"SyncKeepsTail", "a learner ignores TRUNC and keeps the tail of its log", "Z-03"},
        {"NewLeaderAckBeforeFsync", "a follower acknowledges NEWLEADER before the new epoch is on disk", "Z-12"},
        {"AckBeforeHistory", "a follower acknowledges NEWLEADER before the synchronized history is on disk", "Z-12",
         "R2"},
        {"EpochBeforeHistory", "a follower writes currentEpoch before that epoch's history", "Z-12", "R1,Z12"},
        {"AcceptedEpochNotSaved", "acceptedEpoch is not persisted", "Z-13"},
        {"AcceptedEpochLost", "acceptedEpoch is lost on restart", "Z-13", "Z3"},
        {"RecoveryDropsLast", "the last logged transaction is lost on restart", "Z-15", "Z6"},
        {"ZxidSkips", "the leader skips a zxid", "Z-16"},
        {"ObserverRewritesTxn", "an observer changes the timestamp of a transaction when logging it", "Z-02"},
        {"FastForwardSkips", "a server skips one transaction of its history when it starts serving", "Z-05"},
        {"HalfIsQuorum", "half of the voters, rounded down, count as a quorum", "Z-01", "Z1"},
        {"HistoryNotAdopted", "a follower acknowledges NEWLEADER without adopting the leader's history", "Z-17", "Z4"},
        {"ServesOnFirstAck", "a leader starts serving on the first follower ack without waiting for a quorum", "Z-19",
         "Z10b",
         "with 3 voters, the first follower and the leader (which waits for its own ack) already form a quorum"},
        {"ServesStaleTree", "a follower starts serving before it has applied the epoch's initial history", "Z-09",
         "R8"},
        {"SyncNotLogged", "a follower does not log the transactions that it receives during synchronization", "Z-14"},
        {"HoleInLog", "an observer omits transactions from its log", "Z-17"},
        {"CurrentEpochLost", "currentEpoch is lost on restart", "Z-13", "Z7"},
        {"AppliesByCounter", "a joining node applies its log in counter order, ignoring the epoch", "Z-06"},
        {"AnswersEarlierZxid", "a write response carries the zxid of the previous transaction", "S-01"},
        {"ReadsAheadOfZxid", "a read returns state that is newer than the zxid in its response", "S-03"},
        {"MultiHalfApplied", "a failed multi does not roll back its earlier operations", "S-04"},
        {"AnswersBeforeCommit", "the leader responds to a write as soon as it has proposed it", "S-05"},
        {"AversionStays", "setACL does not increment aversion", "S-06"},
        {"StalePzxidAfterRestart", "loading a snapshot resets the pzxid of each znode to its initial value", "S-06"},
        {"SequenceFromChildren", "sequence numbers are derived from the number of children", "S-07"},
        {"CloseSkippedInReplay", "a replica skips closeSession while catching up", "S-09"},
        {"DeliversNewestFirst", "transactions that are committed together are delivered newest first", "S-12"},
        {"ReplayForgetsChildren", "a reconnecting client is not notified of changes to children", "S-14"},
        {"EventsIgnoreAcl", "watches fire for clients without read permission", "S-16"},
        {"DeleteIgnoresAcl", "delete ignores the parent's ACL", "S-18"},
        {"AclShowsHashes", "getACL reveals password hashes to every reader", "S-18"},
        {"VotesPromisedEpoch", "a vote carries acceptedEpoch instead of currentEpoch", "Z-20"},
        {"ProposesToAckersOnly", "a leader sends proposals only to followers that have acknowledged NEWLEADER", "Z-21",
         "Z8"},
        {"CommitCarriesWrongZxid", "a COMMIT carries the zxid of the newest proposal instead of the committed one",
         "Z-21", "Z9"},
        {"ZxidByCounter", "leader election compares zxid counters and ignores their epochs", "Z-08", "Z11"},
        {"VotesIgnoreEpoch", "leader election compares only zxids and ignores currentEpoch", "Z-07", "Z11"},
        {"AcceptsLowerEpoch", "a follower accepts an epoch lower than its acceptedEpoch", "Z-13", "Z11"},
        {"SyncLoggedAfterUpToDate", "transactions received during synchronization are logged only after UPTODATE",
         "Z-12", "R3"},
        {"VotesFromMemory", "a vote carries the last applied zxid instead of the last logged zxid", "Z-20", "R4"},
        {"LogFlushedAfterVote", "a node votes before its log is flushed and ignores the pending writes", "Z-10", "R5"},
        {"CommitBeforeUpToDateFails", "a follower fails if a proposal from before NEWLEADER commits before UPTODATE",
         "Z-21", "R6"},
        {"AckOvertakesNewLeaderAck", "a follower acknowledges proposals before it acknowledges NEWLEADER", "Z-21",
         "R7"},
        {"CommittedWindowHole", "a later DIFF omits transactions received between the NEWLEADER ack and UPTODATE",
         "Z-17", "R9"},
        {"SyncInMemoryOnly", "an interrupted synchronization is applied in memory but never logged", "Z-17", "R10"},
        {"SnapInMemoryOnly", "an interrupted SNAP is applied in memory but never written to disk", "Z-18", "R11"},
        {"LivesOnWithoutLog", "a server keeps running without its log after a disk failure", "Z-23", "R14"},
        {"VoteKillsReceiver", "a vote without a candidate stops the receiver's election", "Z-23", "R17"},
        {"EpochFileInPlace", "the epoch file is overwritten in place, so a crash can cause a torn write", "Z-13",
         "R18"},
        {"RotIsEndOfFile", "a corrupt record is treated as the end of its log file", "Z-17", "R25"},
        {"LostSectorIsDamage", "a write torn by a power failure is treated as corruption", "O-05"},
        {"MissingLogPasses", "startup does not detect a missing log file that contained entire epochs", "O-06"},
        {"UsedUpZxidIsHole", "a zxid that ZooKeeper consumed for a rejected request prevents startup", "O-05"},
        {"AloneHistoryMixes", "writes made in standalone mode are treated as part of the ensemble's history", "O-02"},
        {"BackupMembersAdopted", "a server adopts the server list in a backup of another ensemble", "O-07"},
        {"LeaderYieldsToForeignPeer", "a leader steps down when a server from another ensemble reports a later epoch",
         "O-03"},
        {"ForeignPeerVotes", "a server counts votes from another ensemble", "O-01"},
        {"ConfigurationForgotten",
         "a server that cannot replace zoo.cfg does not recover the configuration from its log", "O-01"},
        {"TooLongIsProposed", "the leader proposes transactions that are too large for learners to accept", "O-04"},
        {"UncommittedHistoryStays",
         "a leader that never served cannot truncate its log to match the next leader's history", "O-04"},
        {"NewDirectoryNotSynced", "dataDir is not synced after the storage directory is created in it", "O-01"},
        {"GreetingWaits", "a server contacts a peer with a lower ID only when voting, so an observer waits forever",
         "O-04"},
        {"StaleAckAfterTrunc", "an ack still counts after the acknowledged transaction was truncated", "Z-11", "R26"},
        {"RefusesUnhealedEpoch",
         "a server cannot restart if it crashed after writing its history but before writing its epoch", "Z-13", "R27"},
        {"RejoinsFromMemory", "a server rejoins with its in-memory state after a disk error", "Z-17", "R28"},
        {"SilentRefusal", "a rejected packet is dropped silently", "Z-21", ""},
        {"LookerUnanswered", "a server that already has a leader does not reply to LOOKING peers", "Z-21", ""},
        {"OvertakesInConnection", "packets are reordered within a connection", "Z-22", ""},
        {"LeadsOnOwnVote", "a server becomes the leader with only its own vote", "Z-20", ""},
        {"RoundStays", "a new election reuses the previous round number", "Z-20", ""},
        {"NoInitLimit", "a follower waits forever for an elected leader that never starts leading", "Z-20", ""},
        {"PromiseForgotten", "an acceptor loses its promise on restart", "P-03", "P1"},
        {"VoteForgotten", "an acceptor loses its accepted value on restart", "P-07", "P2"},
        {"AcceptorForgotten", "an acceptor loses both its promise and its accepted value on restart", "P-03", "P3"},
        {"AcceptsBelowPromise", "an acceptor accepts every proposal regardless of its promise", "P-04", "P4"},
        {"PromisesEveryBallot", "an acceptor promises lower ballots after higher ones", "P-03", "P5"},
        {"ReportsIgnored", "a proposer proposes its own value and ignores the values reported in promises", "P-01",
         "P6"},
        {"IgnoreAccepted", "a promise omits the accepted value", "P-07", "P6"},
        {"AnyReportWins", "a proposer picks the last reported value instead of the one with the highest ballot", "P-06",
         "P7"},
        {"AcceptanceIsNoPromise", "an acceptor does not raise its promised ballot when it accepts", "P-04", "P8"},
        {"PromiseToldEarly", "an acceptor replies to PREPARE before persisting its promise", "P-03"},
        {"VoteToldEarly", "an acceptor reports an accepted value before persisting that value", "P-04"},
        {"BallotUsedTwice", "a proposer reuses old rounds after a restart", "P-05", "P9"},
        {"OldPromisesCount", "a proposer counts promises for its earlier ballots", "P-06", "P10"},
        {"RottenVoteIsNone", "an acceptor whose accepted value is corrupt reports that it has accepted nothing", "P-12",
         "P13"},
        {"ValueAltered", "a proposer truncates the client's value", "P-02"},
        {"LearnsFromOne", "a learner treats a value as chosen after one acceptor has accepted it", "P-08"},
        {"VoteFileNotSynced", "a restarted acceptor relies on a file whose directory entry is not yet synced", "P-07"},
        {"RejectEndsAll", "a proposer never retries after a rejection", "P-13"},
        {"BusyFollowerDropped", "the leader drops a follower whose ack is queued on a busy link", "burst"},
        {"MultiPaxosForgetsVotes", "an acceptor loses its votes on restart", "P-07", "P2"},
        {"MultiPaxosTrimmedSlotsAreEmpty", "a promise reports the slots that the acceptor has executed as empty",
         "P-01"},
        {"MultiPaxosAdoptsFirstVote",
         "a candidate adopts the first reported vote instead of the one with the highest ballot", "P-06", "P7"},
        {"MultiPaxosPromisesEarly", "an acceptor sends its promise before persisting it", "P-03"},
        {"MultiPaxosAcceptsEarly", "an acceptor reports a vote before persisting it", "P-04"},
        {"MultiPaxosAcceptsBelowPromise", "an acceptor accepts every proposal regardless of its promise", "P-04", "P4"},
        {"MultiPaxosReusesBallots", "a replica loses its promise on restart, and so reuses its ballots", "P-05", "P9"},
        {"MultiPaxosExecutesAnyBallot", "a replica executes its vote in a chosen slot whatever the vote's ballot",
         "P-08"},
        {"MultiPaxosReplaysVotes", "a restarted replica executes its votes as if they were chosen", "P-08"},
        {"MultiPaxosSkipsRequests", "a request takes effect although an earlier one from its server is missing",
         "P-11"},
        {"MultiPaxosNeverRetransmits", "a leader sends each ACCEPT only once", "P-13"},
        {"MultiPaxosForwardsWithoutWindow", "a replica forwards all its requests at once, ahead of its votes", "burst"},
        {"MultiPaxosOldExpiryCounts", "a session expiry takes effect after its leader has been replaced", "P-14"},
        {"MultiPaxosUsesOwnClock", "each replica executes an entry with its own time instead of the leader's", "P-15"},
        {"MultiPaxosKeepsClientsAcrossSnapshot",
         "a replica keeps its clients and their watches when it installs a snapshot", "P-15"},
        {"RaftVotesEarly", "a voter sends its vote before persisting it", "R-06"},
        {"RaftForgetsVote", "votedFor is lost on restart", "R-06"},
        {"RaftAcknowledgesEarly", "a follower acknowledges entries before persisting them", "R-06"},
        {"RaftLeaderCountsItselfEarly", "a leader counts its own copy of an entry before it is durable", "R-06"},
        {"RaftVotesTwice", "a voter votes for every candidate of a term", "R-01"},
        {"RaftVotesByLength", "a voter compares the lengths of two logs, and ignores their terms", "R-04"},
        {"RaftFollowsOldLeader", "a follower accepts entries from the leader of an earlier term", "R-05"},
        {"RaftCountsOldVotes", "a candidate counts votes from its earlier terms", "R-01"},
        {"RaftIgnoresPrevLogTerm", "the consistency check ignores the term of the previous entry", "R-03"},
        {"RaftAlwaysTruncates", "a late or repeated AppendEntries removes the entries that follow it", "R-06"},
        {"RaftLeaderDropsEntries", "a new leader drops the entries after its commitIndex", "R-02"},
        {"RaftIgnoresHint", "a leader goes back by one entry after each rejection", "expect"},
        {"RaftCountsOldTerms", "a leader commits entries of earlier terms by counting replicas", "R-04"},
        {"RaftCommitsUnverified", "a follower commits entries that the leader has not verified", "R-05"},
        {"RaftSkipsNoOp", "a new leader appends no entry of its own term", "P-13"},
        {"RaftSkipsPreVote", "a node raises its term without asking whether it could win", "expect"},
        {"RaftSkipsCheckQuorum", "a leader that receives no replies never steps down", "expect"},
        {"RaftSendsWithoutWindow", "a leader sends all missing entries at once, ahead of its heartbeats", "expect"},
        {"RaftSnapshotNotSaved", "a follower installs a snapshot only in memory", "R-06"},
        {"RaftNeverForwardsAgain", "a follower sends each request to a leader only once", "expect"},
        {"LastArrivalWins", "a server returns the last version to arrive instead of the one with the latest timestamp",
         "A-01"},
        {"ConfirmsEarly", "a server acknowledges a version before persisting that version", "A-01"},
        {"ComparesOwnOnly", "anti-entropy skips znodes that are missing locally", "A-02"},
        {"DeletionForgottenEarly", "a server discards a tombstone before the other servers have received it", "A-04",
         "R24"},
        {"ClockIgnoresOthers", "a server timestamps writes using only its local clock", "A-05", "R24"},
        {"AnswersBeforeDisk", "a server responds to a write before persisting that write", "A-05"},
        {"ReadsOnArrival", "a read does not wait for the preceding write", "A-06"},
        {"MinorityWaits", "a server that cannot reach a majority stops responding", "A-07"},
        {"ReadsAlone", "a read ignores the read quorum and queries no other server", "A-09"},
        {"PlainVersionVector",
         "a write supersedes all earlier writes on the same server, even those that the client has not read", "A-10"},
        {"AnyConfirmationCounts", "an acknowledgment of an earlier write also counts for a later one", "A-09"},
        {"TimeOfAddress", "a transaction's timestamp depends on its memory address", "M-01", ""},
        {"ShrinksToAnything", "the shrinker accepts a run that violates any invariant instead of the original one",
         "M-05", ""},
    };
#else
    static const std::vector<Mutant> all;
#endif
    return all;
}

bool activateMutant(std::string_view name) {
    const auto hasName = [name](const Mutant& mutant) { return mutant.name == name; };
    if (!name.empty() && std::ranges::none_of(mutants(), hasName)) return false;
    active() = name;
    return true;
}

bool isMutantActive(std::string_view name) {
    return active() == name;
}

ProtocolCheckWaiver::ProtocolCheckWaiver(bool isActive) : m_wasActive(std::exchange(hasWaiver, isActive)) {}

ProtocolCheckWaiver::~ProtocolCheckWaiver() {
    hasWaiver = m_wasActive;
}

bool areProtocolChecksWaived() {
    return hasWaiver || !active().empty();
}

}  // namespace qs
