#include "engine/simulation/simulator/storage.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/mutant.h"
#include "engine/base/phrases.h"
#include "engine/protocols/common/record_log.h"
#include "engine/server/storage/names.h"

namespace qs::simulator {

namespace {

storage::FileSteps stepsToReplace(const std::string& name, std::string bytes) {
    storage::FileSteps out;
    storage::replaceFile(name, std::move(bytes), 0, out);
    return out;
}

/// Removes the torn write from a record log. The previous process may also have crashed before part of the log or its
/// directory entry was synced, so both are synced before the server acts on what it has read.
storage::FileSteps stepsToReopen(const std::string& name, std::size_t validBytes, std::size_t size) {
    storage::FileSteps out;
    if (validBytes < size) out.push_back({storage::Truncate{name, validBytes}});
    out.push_back({storage::Fsync{name}});
    out.push_back({storage::SyncDirectory{}});
    return out;
}

}  // namespace

// --- ZAB -----------------------------------------------------------------------------------------------------------

Result<storage::FileSteps> ReplicaStorage::read(const storage::FileContentMap& files, const tree::Tree& fresh) {
    auto recovered = storage::recover(files, fresh);
    QS_TRY(recovered);
    m_recovered.emplace(std::move(recovered).value());
    return std::exchange(m_recovered->repairSteps, {});
}

StartupState ReplicaStorage::open(NodeId node, bool damaged, Journal& journal) {
    reopen();
    storage::RecoveryResult recovered = *std::exchange(m_recovered, std::nullopt);
    const Zxid snapshot = recovered.state.history.baseSnapshot().zxid();
    journal.write(node, trace::DiskRead{snapshot, recovered.state.history.lastZxid(), recovered.logFileCount,
                                        recovered.hadTornTail, recovered.hadUnfinishedOperation});
    m_persistTrace.recordRecovery(node, recovered.state, damaged, journal);
    m_lastWrittenZxid = journal.tables().zxid(m_persistTrace.lastSubmittedTxn());
    m_sinceSnapshot = recovered.state.history.log().size();
    return std::move(recovered.state);
}

void ReplicaStorage::reopen() {
    PersistQueue::reopen();
    m_store.emplace(std::move(m_recovered.value().store));
}

void ReplicaStorage::close() {
    PersistQueue::close();
    m_store.reset();
    m_persistTrace.discardPending();
    m_sinceSnapshot = 0;
}

void ReplicaStorage::queuePersist(NodeId node, const zab::Persist& persist, Journal& journal) {
    m_persistTrace.recordSubmitted(node, persist, journal);
    enqueue(persist, journal);
}

bool ReplicaStorage::isWritingOnlySessions() const {
    for (std::size_t i = 0; i < m_inFlight; ++i) {
        const auto* append = std::get_if<zab::AppendTxn>(&m_waiting[i].persist.op);
        if (!append || !std::holds_alternative<tree::CreateSessionTxn>(append->txn->body)) return false;
    }
    return m_inFlight > 0;
}

storage::FileSteps ReplicaStorage::write(const Journal& journal) {
    std::vector<zab::Persist> persists;
    writeWaiting([&](const zab::Persist& persist) { persists.push_back(persist); });
    m_lastWrittenZxid = journal.tables().zxid(m_persistTrace.lastSubmittedTxn());
    return m_store->write(persists);
}

std::uint64_t ReplicaStorage::finish(NodeId node, std::uint64_t step, Journal& journal) {
    std::uint64_t durable = 0;
    finishUpTo(step, journal, [&](const zab::DurableOp& op) {
        if (std::holds_alternative<zab::AppendTxn>(op)) ++m_sinceSnapshot;
        if (std::holds_alternative<zab::SaveSnapshot>(op)) m_sinceSnapshot = 0;
        durable = step;
    });
    m_persistTrace.recordDurable(node, durable, journal);
    return durable;
}

std::uint64_t ReplicaStorage::snapshotIfDue(NodeId node, const SimulatedProcess& process, std::size_t snapCount,
                                            Journal& journal, std::deque<storage::FileStep>& out) {
    if (m_sinceSnapshot < snapCount) return 0;
    const zab::SnapshotPtr snapshot = process.snapshotUpTo(m_lastWrittenZxid);
    if (!snapshot) return 0;
    for (storage::FileStep& step : m_store->snapshotAndRollLog(*snapshot))
        out.push_back(std::move(step));
    m_sinceSnapshot = 0;
    return journal.write(node, trace::SnapshotStarted{snapshot->zxid()});
}

// --- Paxos ---------------------------------------------------------------------------------------------------------

/// If the previous process crashed between renaming the file and syncing the directory, a power failure could still
/// bring back the old file. Sync the directory before the node acts on what it has read.
Result<storage::FileSteps> PaxosStorage::read(const storage::FileContentMap& files, const tree::Tree&) {
    m_state = {};
    auto* file = findValue(files, paxos::StateFileName);
    if (!file) return storage::FileSteps();
    auto recovered = paxos::decodeState(*file);
    QS_TRY(recovered);
    m_state = std::move(recovered).value();
    if (QS_MUTANT(VoteFileNotSynced)) return storage::FileSteps();
    return storage::FileSteps{{storage::SyncDirectory{}}};
}

/// The disk may be ahead of the trace, because a crash can occur after a write but before it is reported.
StartupState PaxosStorage::open(NodeId node, bool damaged, Journal& journal) {
    reopen();
    const auto ballotOf = [](const std::optional<paxos::Proposal>& p) { return p ? p->ballot : Ballot{}; };
    const Ballot accepted = ballotOf(m_state.acceptedProposal);
    const Ballot knownAccepted = ballotOf(m_known.acceptedProposal);
    const bool lacks = m_state.promisedBallot < m_known.promisedBallot || m_state.round < m_known.round ||
                       (!m_state.isAcceptedProposalCorrupt && accepted < knownAccepted);
    if (damaged && lacks)
        journal.write(node, trace::EmittedEvent{trace::DiskLost{}, nullptr, makeText<Phrase::DiskLostVotes>()});
    const Text value = m_state.acceptedProposal ? Text(m_state.acceptedProposal->value) : Text();
    if (accepted > knownAccepted)
        journal.write(node, trace::EmittedEvent{trace::ValueAccepted{accepted, {}}, nullptr, value});
    if (m_state.promisedBallot > std::max(m_known.promisedBallot, accepted))
        journal.write(node, trace::BallotPromised{m_state.promisedBallot});
    m_known = m_state;
    journal.write(node, trace::EmittedEvent{
                            trace::VotesRead{m_state.promisedBallot, accepted, {}, m_state.isAcceptedProposalCorrupt},
                            nullptr, value});
    return m_state;
}

storage::FileSteps PaxosStorage::write(const Journal&) {
    writeWaiting([this](const paxos::Persist& persist) { paxos::apply(persist.op, m_state); });
    storage::FileSteps out;
    storage::replaceFile(paxos::StateFileName, paxos::encodeState(m_state), lastQueuedId(), out);
    return out;
}

std::uint64_t PaxosStorage::finish(NodeId node, std::uint64_t step, Journal& journal) {
    if (step == 0) return 0;
    return finishUpTo(step, journal, [&](const paxos::DurableOp& op) {
        paxos::apply(op, m_known);
        if (const auto* promise = std::get_if<paxos::SavePromise>(&op))
            journal.write(node, trace::BallotPromised{promise->ballot});
        if (const auto* accepted = std::get_if<paxos::SaveAccepted>(&op))
            journal.write(node, trace::EmittedEvent{trace::ValueAccepted{accepted->proposal.ballot, {}}, nullptr,
                                                    accepted->proposal.value});
    });
}

void ChosenValueDetector::observe(std::size_t first, Journal& journal) {
    const std::uint64_t cause = journal.cause();
    for (std::size_t i = first; i < journal.pendingRecords().size(); ++i) {
        const trace::Record record = journal.pendingRecords()[i];
        const auto* accepted = trace::as<trace::ValueAccepted>(record);
        if (!accepted) continue;
        NodeSet& acceptors = m_acceptors[accepted->ballot];
        acceptors.insert(record.node);
        if (!m_rules.isQuorum(acceptors) || !m_chosen.insert(accepted->value.index).second) continue;
        journal.setCause(record.seq);
        journal.write(record.node, trace::ValueChosen{accepted->ballot, accepted->value, acceptors.bits()});
    }
    journal.setCause(cause);
}

// --- A request log -------------------------------------------------------------------------------------------------

template <class Consensus>
Result<storage::FileSteps> RequestLogStorage<Consensus>::read(const storage::FileContentMap& files,
                                                              const tree::Tree& fresh) {
    auto recovered = m_store.recover(storage::InMemoryReader(files), fresh);
    QS_TRY(recovered);
    m_recovered.emplace(std::move(recovered).value());
    return std::exchange(m_recovered->repairSteps, {});
}

/// The disk may be ahead of the trace, because a crash can occur after a write but before it is reported.
template <class Consensus>
StartupState RequestLogStorage<Consensus>::open(NodeId node, bool damaged, Journal& journal) {
    this->reopen();
    auto recovered = std::exchange(m_recovered, std::nullopt).value();
    const auto& found = recovered.state;
    journal.write(node, trace::DiskRead{found.snapshot.tree.lastZxid(), Zxid{found.lastSlot()}, 1,
                                        recovered.hadTornWrite, false});
    if (damaged && found.hasLost(m_known))
        journal.write(node, trace::EmittedEvent{trace::DiskLost{}, nullptr, makeText<Phrase::DiskLostVotes>()});
    for (const auto& op : found.operationsSince(m_known))
        recordDurable(node, op, journal);
    m_known = found;
    return std::move(recovered.state);
}

template <class Consensus>
trace::TxnRef RequestLogStorage<Consensus>::predecessorOf(const tree::TxnPtr& txn, const trace::Interner& known) const {
    return txn ? known.find(Zxid{txn->zxid.value - 1}) : trace::TxnRef{};
}

template <class Consensus>
storage::FileSteps RequestLogStorage<Consensus>::write(const Journal&) {
    std::vector<typename Consensus::Persist> persists;
    this->writeWaiting([&](const auto& persist) { persists.push_back(persist); });
    return m_store.write(persists);
}

template <class Consensus>
void RequestLogStorage<Consensus>::recordDurable(NodeId node, const typename Consensus::DurableOp& op,
                                                 Journal& journal) {
    m_known.apply(op);
    if (const auto event = describeDurable(op)) journal.write(node, *event);
}

template <class Consensus>
std::uint64_t RequestLogStorage<Consensus>::finish(NodeId node, std::uint64_t step, Journal& journal) {
    if (step == 0) return 0;
    return this->finishUpTo(step, journal, [&](const auto& op) { recordDurable(node, op, journal); });
}

template <class Consensus>
std::uint64_t RequestLogStorage<Consensus>::snapshotIfDue(NodeId node, const SimulatedProcess& process,
                                                          std::size_t snapCount, Journal& journal,
                                                          std::deque<storage::FileStep>& out) {
    const auto& peer = process.replica()->peerOf<Consensus>();
    const request_log::ReplicatedState& state = peer.state();
    if (state.firstOpenSlot() < m_known.snapshot.firstOpenSlot() + snapCount) return 0;
    // A waiting snapshot is older than this one, and must not overwrite it.
    for (const auto& waiting : this->m_waiting)
        if (Consensus::replacementIn(waiting.persist.op)) return 0;
    m_known.compact(state);
    const storage::FileSteps steps = m_store.snapshotAndRollLog(peer.checkpoint());
    out.append_range(steps);
    return journal.write(node, trace::SnapshotStarted{state.tree.lastZxid()});
}

#define QS_INSTANTIATE(Consensus) template class RequestLogStorage<Consensus>;
QS_FOR_EACH_CONSENSUS_MODULE(QS_INSTANTIATE)
#undef QS_INSTANTIATE

// --- The AP store --------------------------------------------------------------------------------------------------

Result<storage::FileSteps> EventualStorage::read(const storage::FileContentMap& files, const tree::Tree&) {
    const auto file = files.find(eventual::StoreFileName);
    m_recovered = {};
    m_recordsSinceCompaction = 0;
    if (file == files.end()) return stepsToReplace(eventual::StoreFileName, eventual::encodeState({}));
    auto recovered = eventual::decodeLog(file->second);
    QS_TRY(recovered);
    m_recovered = recovered->state;
    return stepsToReopen(file->first, recovered->validBytes, file->second.size());
}

/// The disk may be ahead of the trace, because a crash can occur after a write but before it is reported.
StartupState EventualStorage::open(NodeId node, bool damaged, Journal& journal) {
    reopen();
    bool lacks = false;
    // The only versions missing from an intact log are garbage-collected tombstones.
    std::vector<tree::TxnPtr> forgotten;
    m_known.versions.forEach([&](const eventual::VersionSet& known) {
        const eventual::VersionSet* recovered = m_recovered.versions.find(tree::pathOf(known.newest()->body));
        const eventual::Revision mark = recovered ? eventual::revisionOf(*recovered) : eventual::Revision{};
        if (mark == eventual::revisionOf(known) || (!recovered && !known.newestLiveVersion()))
            std::ranges::copy_if(known.versions, std::back_inserter(forgotten), [&](const tree::TxnPtr& version) {
                return !recovered || !eventual::contains(recovered->versions, *version);
            });
        lacks = lacks || mark < eventual::revisionOf(known);
    });
    if (damaged && lacks) {
        journal.write(node, trace::EmittedEvent{trace::DiskLost{}, nullptr, makeText<Phrase::DiskLostVersions>()});
        m_known = {};
        forgotten.clear();
    }
    for (const tree::TxnPtr& deletion : forgotten)
        journal.write(node, trace::EmittedEvent{trace::TombstonePurged{}, deletion});
    m_recovered.versions.forEach([&](const eventual::VersionSet& known) {
        if (m_known.versions.revisionAt(tree::pathOf(known.newest()->body)) != eventual::revisionOf(known))
            recordDurable(node, eventual::SaveVersions{known}, journal);
    });
    m_known = m_recovered;
    const auto count = static_cast<std::uint32_t>(m_recovered.versions.size());
    journal.write(node, trace::VersionsRead{count, m_recovered.versions.digest()});
    return m_recovered;
}

storage::FileSteps EventualStorage::write(const Journal&) {
    std::string records;
    writeWaiting([&](const eventual::Persist& persist) {
        records += eventual::encodeRecord(persist.op);
        ++m_recordsSinceCompaction;
    });
    return {{storage::Append{eventual::StoreFileName, protocols::encodeRecordBatch(records)}},
            {storage::Fsync{eventual::StoreFileName}, lastQueuedId()}};
}

/// Records in the trace that the operation is durable, and applies it to m_known. If several concurrent versions
/// (siblings) arrive together, the newest one is recorded as replacing all the removed versions.
void EventualStorage::recordDurable(NodeId node, const eventual::DurableOp& op, Journal& journal) {
    const auto* kept = std::get_if<eventual::SaveVersions>(&op);
    const auto versions = [&] {
        const eventual::VersionSet* known = m_known.versions.find(tree::pathOf(kept->versionSet.newest()->body));
        return known ? known->versions : std::vector<tree::TxnPtr>();
    };
    const std::vector<tree::TxnPtr> before = kept ? versions() : std::vector<tree::TxnPtr>();
    for (const tree::TxnPtr& deletion : eventual::apply(op, m_known))
        journal.write(node, trace::EmittedEvent{trace::TombstonePurged{}, deletion});
    if (!kept) return;
    const auto without = [](std::vector<tree::TxnPtr> some, const std::vector<tree::TxnPtr>& others) {
        std::erase_if(some, [&](const tree::TxnPtr& each) { return eventual::contains(others, *each); });
        return some;
    };
    const std::vector<tree::TxnPtr> after = versions();
    const std::vector<tree::TxnPtr> fresh = without(after, before);
    std::vector<tree::TxnPtr> gone = without(before, after);
    for (const tree::TxnPtr& version : fresh) {
        const bool replaces = version == fresh.back() && !gone.empty();
        journal.write(node,
                      trace::EmittedEvent{trace::VersionStored{{}, replaces ? gone.front()->zxid : Zxid{}}, version});
    }
    for (std::size_t i = 1; i < gone.size() && !fresh.empty(); ++i)
        journal.write(node, trace::EmittedEvent{trace::VersionStored{{}, gone[i]->zxid}, fresh.back()});
}

std::uint64_t EventualStorage::finish(NodeId node, std::uint64_t step, Journal& journal) {
    if (step == 0) return 0;
    return finishUpTo(step, journal, [&](const eventual::DurableOp& op) { recordDurable(node, op, journal); });
}

std::uint64_t EventualStorage::snapshotIfDue(NodeId node, const SimulatedProcess&, std::size_t snapCount,
                                             Journal& journal, std::deque<storage::FileStep>& out) {
    if (m_recordsSinceCompaction < std::max(snapCount, m_known.versions.size()) || m_inFlight > 0) return 0;
    m_recordsSinceCompaction = 0;
    const storage::FileSteps steps = stepsToReplace(eventual::StoreFileName, eventual::encodeState(m_known));
    out.append_range(steps);
    return journal.write(node, trace::SnapshotStarted{eventual::zxidOf(m_known.newestTimestamp)});
}

// --- All protocols -------------------------------------------------------------------------------------------------

bool isLogFile(const std::string& name) {
    if (const request_log::Formats* formats = registry::formatsOfFile(name)) return name == formats->logFile;
    return storage::zxidFromName(name, storage::LogPrefix).has_value() || name == paxos::StateFileName ||
           name == eventual::StoreFileName;
}

AnyStorage::AnyStorage(Protocol protocol) {
    const ProtocolTraits& traits = traitsOf(protocol);
    if (traits.hasRoles) m_storage.emplace<PaxosStorage>();
    if (traits.isLeaderless()) m_storage.emplace<EventualStorage>();
    if (traits.hasRequestLog)
        std::visit([this]<class Consensus>(Consensus) { m_storage.emplace<RequestLogStorage<Consensus>>(); },
                   registry::consensusModuleOf(protocol));
}

// --- A given state

namespace {

/// The first entry creates this znode, and the others set it. Each value names its entry.
constexpr const char* GivenPath = "/x";

storage::FileSteps zabSteps(const GivenDisk& disk, const SimulatorConfig& config) {
    tree::Tree tree(config.initialSequenceNumber);
    storage::RecoveryResult empty = storage::recover({}, tree).value();

    std::vector<zab::Persist> persists;
    const auto add = [&persists](zab::DurableOp op) {
        persists.push_back({.id = persists.size() + 1, .op = std::move(op)});
    };
    add(zab::SaveAcceptedEpoch{Epoch{disk.term}});
    for (std::int32_t version = 0; const Zxid zxid : disk.log) {
        const tree::Data value(toString(zxid));
        tree::Txn txn{.session = {},
                      .zxid = zxid,
                      .timeMs = config.clockOriginMs,
                      .body = tree::SetDataTxn{GivenPath, value, version}};
        if (version++ == 0)
            txn.body = tree::CreateTxn{.path = GivenPath,
                                       .data = value,
                                       .acl = tree::openAcl(),
                                       .parentCversion = config.initialSequenceNumber + 1};

        tree.apply(txn);
        txn.treeDigest = tree.digest();
        add(zab::AppendTxn{std::make_shared<const tree::Txn>(txn)});
    }
    add(zab::SaveCurrentEpoch{Epoch{disk.currentEpoch}});

    std::ranges::move(empty.store.write(persists), std::back_inserter(empty.repairSteps));
    return empty.repairSteps;
}

storage::FileSteps raftSteps(const GivenDisk& disk, const SimulatorConfig& config) {
    storage::RequestLogStore<raft::Consensus> store({});
    const storage::FileContentMap noFiles;
    storage::FileSteps out =
        store.recover(storage::InMemoryReader(noFiles), tree::Tree(config.initialSequenceNumber))->repairSteps;

    std::vector<raft::Persist> persists;
    for (raft::Term previous = 0; const Zxid each : disk.log) {
        const raft::Index index = each.counter();
        const raft::Term term = each.epoch().value;
        const tree::Data value(fmt::format("t{}i{}", term, index));
        tree::WriteRequest write = tree::SetDataRequest{GivenPath, value};
        if (index == 1) write = tree::CreateRequest{GivenPath, value, *tree::openAcl()};

        const auto request = raft::makeRequest(
            {.id = {.server = NodeId{1}, .number = index}, .session = {}, .op = write, .identities = {}});
        const raft::Entry entry{
            .command = request, .origin = raft::toBallot(term), .timeMs = config.clockOriginMs, .rules = {}};
        const raft::SaveEntry save{.index = index,
                                   .prevTerm = std::exchange(previous, term),
                                   .entry = std::make_shared<const raft::Entry>(entry)};
        persists.push_back({.id = index, .op = save});
    }
    persists.push_back(
        {.id = persists.size() + 1, .op = raft::SaveVote{.currentTerm = disk.term, .votedFor = disk.vote}});

    std::ranges::move(store.write(persists), std::back_inserter(out));
    return out;
}

storage::FileSteps paxosSteps(const GivenDisk& disk) {
    paxos::PaxosDurableState state;
    state.round = disk.round;
    state.promisedBallot = disk.promised;
    if (disk.accepted) state.acceptedProposal = paxos::Proposal{disk.accepted, disk.value};

    storage::FileSteps out;
    storage::replaceFile(paxos::StateFileName, paxos::encodeState(state), 0, out);
    return out;
}

}  // namespace

storage::FileSteps stepsToWrite(const GivenDisk& disk, const SimulatorConfig& config) {
    const ProtocolTraits& traits = traitsOf(config.protocol);
    if (traits.hasRoles) return paxosSteps(disk);
    return traits.hasZooKeeperFormats ? zabSteps(disk, config) : raftSteps(disk, config);
}

}  // namespace qs::simulator
