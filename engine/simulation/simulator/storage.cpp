#include "engine/simulation/simulator/storage.h"

#include <algorithm>

#include "engine/base/mutant.h"
#include "engine/base/phrases.h"
#include "engine/server/storage/names.h"

namespace qs::sim {

// --- ZAB -----------------------------------------------------------------------------------------------------------

Result<storage::Steps> ReplicaStorage::read(const storage::Files& files, const tree::Tree& fresh) {
    auto found = storage::recover(files, fresh);
    if (!found) return found.error();
    m_found.emplace(std::move(found).value());
    return std::exchange(m_found->repairs, {});
}

std::string ReplicaStorage::problemOf(const storage::Files& files) const {
    const auto found = storage::recover(files, tree::Tree());
    return found ? std::string() : found.error().message();
}

Durable ReplicaStorage::open(NodeId node, bool damaged, Journal& journal) {
    openAgain();
    storage::Recovered found = *std::exchange(m_found, std::nullopt);
    const Zxid snapshot = found.state.history.base().zxid();
    journal.write(node,
                  trace::DiskRead{snapshot, found.state.history.lastZxid(), found.logs, found.torn, found.unfinished});
    m_told.learn(node, found.state, damaged, journal);
    m_given = journal.tables().zxid(ordered());
    m_sinceSnapshot = found.state.history.log().size();
    return std::move(found.state);
}

void ReplicaStorage::openAgain() {
    PersistQueue::openAgain();
    m_store.emplace(std::move(m_found.value().store));
}

void ReplicaStorage::close() {
    PersistQueue::close();
    m_store.reset();
    m_told.forgetWaiting();
    m_sinceSnapshot = 0;
}

void ReplicaStorage::queuePersist(NodeId node, const zab::Persist& persist, Journal& journal) {
    m_told.recordSubmitted(node, persist, journal);
    enqueue(persist, journal);
}

bool ReplicaStorage::opensSessionsOnly() const {
    for (std::size_t i = 0; i < m_underWay; ++i) {
        const auto* append = std::get_if<zab::AppendTxn>(&m_waiting[i].persist.op);
        if (!append || !std::holds_alternative<tree::CreateSessionTxn>(append->txn->body)) return false;
    }
    return m_underWay > 0;
}

storage::Steps ReplicaStorage::write(const Journal& journal) {
    std::vector<zab::Persist> persists;
    writeWaiting([&](const zab::Persist& persist) { persists.push_back(persist); });
    m_given = journal.tables().zxid(ordered());
    return m_store->write(persists);
}

std::uint64_t ReplicaStorage::finish(NodeId node, std::uint64_t step, Journal& journal) {
    std::uint64_t durable = 0;
    finishUpTo(step, journal, [&](const zab::DurableOp& op) {
        if (std::holds_alternative<zab::AppendTxn>(op)) ++m_sinceSnapshot;
        if (std::holds_alternative<zab::SaveSnapshot>(op)) m_sinceSnapshot = 0;
        durable = step;
    });
    m_told.durable(node, durable, journal);
    return durable;
}

std::uint64_t ReplicaStorage::tidy(NodeId node, const Process& process, std::size_t snapCount, Journal& journal,
                                   std::deque<storage::Step>& out) {
    if (m_sinceSnapshot < snapCount) return 0;
    const zab::SnapshotPtr snapshot = process.snapshotUpTo(m_given);
    if (!snapshot) return 0;
    for (storage::Step& step : m_store->roll(*snapshot))
        out.push_back(std::move(step));
    m_sinceSnapshot = 0;
    return journal.write(node, trace::SnapshotBegun{snapshot->zxid()});
}

// --- Paxos ---------------------------------------------------------------------------------------------------------

/// If the last process died between the renaming of the file and the sync of the directory, a loss of power could still
/// bring the old file back. So the start syncs the directory before the node speaks for what it has read.
Result<storage::Steps> PaxosStorage::read(const storage::Files& files, const tree::Tree&) {
    m_state = {};
    const auto file = files.find(paxos::StateFile);
    if (file == files.end()) return storage::Steps();
    auto found = paxos::decodeState(file->second);
    if (!found) return found.error();
    m_state = std::move(found).value();
    if (QS_MUTANT(VoteFileNotSynced)) return storage::Steps();
    return storage::Steps{{storage::SyncDirectory{}}};
}

std::string PaxosStorage::problemOf(const storage::Files& files) const {
    const auto file = files.find(paxos::StateFile);
    if (file == files.end()) return {};
    const auto found = paxos::decodeState(file->second);
    return found ? std::string() : found.error().message();
}

/// The disk may hold more than the trace knows: a crash can fall between a write and the news of it.
Durable PaxosStorage::open(NodeId node, bool damaged, Journal& journal) {
    openAgain();
    const auto ballotOf = [](const std::optional<paxos::Proposal>& p) { return p ? p->ballot : Ballot{}; };
    const Ballot accepted = ballotOf(m_state.accepted);
    const Ballot knownAccepted = ballotOf(m_known.accepted);
    const bool lacks = m_state.promised < m_known.promised || m_state.round < m_known.round ||
                       (!m_state.isFaulty && accepted < knownAccepted);
    if (damaged && lacks)
        journal.write(node, trace::Emitted{trace::DiskLost{}, nullptr, say<Phrase::DiskForgotVotes>()});
    const Text value = m_state.accepted ? Text(m_state.accepted->value) : Text();
    if (accepted > knownAccepted)
        journal.write(node, trace::Emitted{trace::ValueAccepted{accepted, {}}, nullptr, value});
    if (m_state.promised > std::max(m_known.promised, accepted))
        journal.write(node, trace::BallotPromised{m_state.promised});
    m_known = m_state;
    journal.write(node,
                  trace::Emitted{trace::VotesRead{m_state.promised, accepted, {}, m_state.isFaulty}, nullptr, value});
    return m_state;
}

storage::Steps PaxosStorage::write(const Journal&) {
    writeWaiting([this](const paxos::Persist& persist) { paxos::apply(persist.op, m_state); });
    storage::Steps out;
    storage::replaceFile(paxos::StateFile, paxos::encodeState(m_state), lastOrdered(), out);
    return out;
}

std::uint64_t PaxosStorage::finish(NodeId node, std::uint64_t step, Journal& journal) {
    if (step == 0) return 0;
    return finishUpTo(step, journal, [&](const paxos::DurableOp& op) {
        paxos::apply(op, m_known);
        if (const auto* promise = std::get_if<paxos::SavePromise>(&op))
            journal.write(node, trace::BallotPromised{promise->ballot});
        if (const auto* accepted = std::get_if<paxos::SaveAccepted>(&op))
            journal.write(node, trace::Emitted{trace::ValueAccepted{accepted->proposal.ballot, {}}, nullptr,
                                               accepted->proposal.value});
    });
}

void Agreement::observe(std::size_t first, Journal& journal) {
    const std::uint64_t cause = journal.cause();
    for (std::size_t i = first; i < journal.fresh().size(); ++i) {
        const trace::Record record = journal.fresh()[i];
        const auto* accepted = trace::as<trace::ValueAccepted>(record);
        if (!accepted) continue;
        NodeSet acceptors{m_acceptors[accepted->ballot]};
        acceptors.insert(record.node);
        m_acceptors[accepted->ballot] = acceptors.bits();
        if (!m_rules.isQuorum(acceptors) || !m_chosen.insert(accepted->value.index).second) continue;
        journal.setCause(record.seq);
        journal.write(record.node, trace::ValueChosen{accepted->ballot, accepted->value, acceptors.bits()});
    }
    journal.setCause(cause);
}

// --- The AP store --------------------------------------------------------------------------------------------------

/// The last process may have died before a part of its log, or the name of the file, was synced. So the start syncs
/// both before the server speaks for what it has read.
Result<storage::Steps> StoreStorage::read(const storage::Files& files, const tree::Tree&) {
    const auto file = files.find(eventual::StoreFile);
    m_found = {};
    m_grown = 0;
    if (file == files.end()) {
        storage::Steps steps;
        storage::replaceFile(eventual::StoreFile, eventual::encodeState({}), 0, steps);
        return steps;
    }
    auto found = eventual::decodeLog(file->second);
    if (!found) return found.error();
    m_found = found->state;
    storage::Steps repairs;
    if (found->size < file->second.size()) repairs.push_back({storage::Truncate{eventual::StoreFile, found->size}});
    repairs.push_back({storage::Fsync{eventual::StoreFile}});
    repairs.push_back({storage::SyncDirectory{}});
    return repairs;
}

std::string StoreStorage::problemOf(const storage::Files& files) const {
    const auto file = files.find(eventual::StoreFile);
    if (file == files.end()) return {};
    const auto found = eventual::decodeLog(file->second);
    return found ? std::string() : found.error().message();
}

/// The disk may hold more than the trace knows: a crash can fall between a write and the news of it.
Durable StoreStorage::open(NodeId node, bool damaged, Journal& journal) {
    openAgain();
    bool lacks = false;
    std::vector<tree::TxnPtr> forgotten;  // a log that is not damaged lacks only deletions that it says are forgotten
    m_known.versions.forEach([&](const eventual::Known& known) {
        const eventual::Known* found = m_found.versions.find(tree::pathOf(known.newest()->body));
        const eventual::Mark mark = found ? eventual::markOf(*found) : eventual::Mark{};
        if (mark == eventual::markOf(known) || (!found && !known.shown()))
            std::ranges::copy_if(known.versions, std::back_inserter(forgotten), [&](const tree::TxnPtr& version) {
                return !found || !eventual::contains(found->versions, *version);
            });
        lacks = lacks || mark < eventual::markOf(known);
    });
    if (damaged && lacks) {
        journal.write(node, trace::Emitted{trace::DiskLost{}, nullptr, say<Phrase::DiskForgotVersions>()});
        m_known = {};
        forgotten.clear();
    }
    for (const tree::TxnPtr& deletion : forgotten)
        journal.write(node, trace::Emitted{trace::DeletionForgotten{}, deletion});
    m_found.versions.forEach([&](const eventual::Known& known) {
        if (m_known.versions.markAt(tree::pathOf(known.newest()->body)) != eventual::markOf(known))
            tell(node, eventual::KeepVersion{known}, journal);
    });
    m_known = m_found;
    const auto count = static_cast<std::uint32_t>(m_found.versions.size());
    journal.write(node, trace::VersionsRead{count, m_found.versions.digest()});
    return m_found;
}

storage::Steps StoreStorage::write(const Journal&) {
    std::string records;
    writeWaiting([&](const eventual::Persist& persist) {
        records += eventual::encodeRecord(persist.op);
        ++m_grown;
    });
    return {{storage::Append{eventual::StoreFile, eventual::encodeWrite(records)}},
            {storage::Fsync{eventual::StoreFile}, lastOrdered()}};
}

/// Writes to the trace that the operation is durable, and applies it to the state that the trace knows. Of siblings
/// that come together, the newest stands for all in the place of those that they replace.
void StoreStorage::tell(NodeId node, const eventual::DurableOp& op, Journal& journal) {
    const auto* kept = std::get_if<eventual::KeepVersion>(&op);
    const auto versions = [&] {
        const eventual::Known* known = m_known.versions.find(tree::pathOf(kept->known.newest()->body));
        return known ? known->versions : std::vector<tree::TxnPtr>();
    };
    const std::vector<tree::TxnPtr> before = kept ? versions() : std::vector<tree::TxnPtr>();
    for (const tree::TxnPtr& deletion : eventual::apply(op, m_known))
        journal.write(node, trace::Emitted{trace::DeletionForgotten{}, deletion});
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
        journal.write(node, trace::Emitted{trace::VersionStored{{}, replaces ? gone.front()->zxid : Zxid{}}, version});
    }
    for (std::size_t i = 1; i < gone.size() && !fresh.empty(); ++i)
        journal.write(node, trace::Emitted{trace::VersionStored{{}, gone[i]->zxid}, fresh.back()});
}

std::uint64_t StoreStorage::finish(NodeId node, std::uint64_t step, Journal& journal) {
    if (step == 0) return 0;
    return finishUpTo(step, journal, [&](const eventual::DurableOp& op) { tell(node, op, journal); });
}

std::uint64_t StoreStorage::tidy(NodeId node, const Process&, std::size_t snapCount, Journal& journal,
                                 std::deque<storage::Step>& out) {
    if (m_grown < std::max(snapCount, m_known.versions.size()) || m_underWay > 0) return 0;
    m_grown = 0;
    storage::Steps steps;
    storage::replaceFile(eventual::StoreFile, eventual::encodeState(m_known), 0, steps);
    out.insert(out.end(), steps.begin(), steps.end());
    return journal.write(node, trace::SnapshotBegun{eventual::zxidOf(m_known.newest)});
}

// --- All protocols -------------------------------------------------------------------------------------------------

bool isLog(const std::string& name) {
    return storage::zxidOf(name, storage::LogPrefix).has_value() || name == paxos::StateFile ||
           name == eventual::StoreFile;
}

AnyStorage::AnyStorage(Protocol protocol) {
    if (protocol == Protocol::Paxos) m_storage.emplace<PaxosStorage>();
    if (protocol == Protocol::Eventual) m_storage.emplace<StoreStorage>();
}

}  // namespace qs::sim
