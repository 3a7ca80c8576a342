#include "engine/server/storage/store.h"

#include <utility>

#include "engine/base/format.h"
#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/server/storage/names.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_log.h"
#include "engine/zookeeper/codec/txn_record.h"

namespace qs::storage {

namespace {

/// Maximum number of session-only transactions that a standalone server holds in memory.
constexpr std::size_t MaxHeldTxns = 10'000;

void writeFile(const std::string& name, std::string bytes, FileSteps& steps) {
    steps.push_back({Create{name}});
    steps.push_back({Append{name, std::move(bytes)}});
    steps.push_back({Fsync{name}});
}

void saveEpoch(std::string_view name, Epoch epoch, std::uint64_t id, FileSteps& steps) {
    if (QS_MUTANT(EpochFileInPlace)) {
        writeFile(std::string(name), std::to_string(epoch.value), steps);
        steps.push_back({SyncDirectory{}, id});
        return;
    }
    replaceFile(std::string(name), std::to_string(epoch.value), id, steps);
}

std::string textOf(const zab::EnsembleId& id) {
    return fmt::format("{} {} {}", id.value, id.proposalEpoch, id.agreed ? 1 : 0);
}

}  // namespace

void replaceFile(const std::string& name, std::string bytes, std::uint64_t durable, FileSteps& steps) {
    const std::string temporary = name + std::string(TemporarySuffix);
    writeFile(temporary, std::move(bytes), steps);
    steps.push_back({Rename{temporary, name}});
    steps.push_back({SyncDirectory{}, durable});
}

void finishInstall(Zxid zxid, const std::vector<std::string>& dead, bool withLog, FileSteps& steps) {
    for (const std::string& name : dead)
        steps.push_back({Remove{name}});
    steps.push_back({SyncDirectory{}});
    if (withLog) {
        steps.push_back({Rename{makeFileName(InstallLogPrefix, zxid), makeFileName(LogPrefix, zxid)}});
        steps.push_back({SyncDirectory{}});
    }
    steps.push_back({Rename{makeFileName(InstallSnapshotPrefix, zxid), makeFileName(SnapshotPrefix, zxid)}});
    steps.push_back({SyncDirectory{}});
}

void finishTruncation(Zxid zxid, const std::vector<std::string>& dead, const Truncate& cut, FileSteps& steps) {
    for (const std::string& name : dead)
        steps.push_back({Remove{name}});
    if (!cut.name.empty()) {
        steps.push_back({cut});
        steps.push_back({Fsync{cut.name}});
    }
    steps.push_back({SyncDirectory{}});
    steps.push_back({Remove{makeFileName(TruncatePrefix, zxid)}});
    steps.push_back({SyncDirectory{}});
}

FileSteps Store::write(std::span<const zab::Persist> persists) {
    FileSteps steps;
    std::string batch;  // records that share one Append
    std::size_t expected = 0;
    for (const zab::Persist& each : persists)
        if (const auto* op = std::get_if<zab::AppendTxn>(&each.op)) expected += codec::estimateTxnBytes(*op->txn);
    batch.reserve(expected);
    for (std::size_t i = 0; i < persists.size(); ++i) {
        const std::uint64_t id = persists[i].id;
        std::visit(
            overload{
                [&](const zab::AppendTxn& op) {
                    if (keepsInMemory(*op.txn)) {
                        m_held->push_back(op.txn);
                        steps.push_back({SyncDirectory{}, id});
                        return;
                    }
                    for (const tree::TxnPtr& held : std::exchange(m_held, {}).value_or(std::vector<tree::TxnPtr>()))
                        append(*held, batch, steps);
                    append(*op.txn, batch, steps);
                },
                [&](const zab::TruncateLog& op) { truncate(op.zxid, id, steps); },
                [&](const zab::SaveSnapshot& op) { replace(*op.snapshot, id, steps); },
                [&](const zab::SaveAcceptedEpoch& op) {
                    saveEpoch(m_standalone ? StandaloneEpochName : AcceptedEpochName, op.epoch, id, steps);
                },
                [&](const zab::SaveCurrentEpoch& op) {
                    if (m_standalone) return steps.push_back({SyncDirectory{}, id});
                    saveEpoch(CurrentEpochName, op.epoch, id, steps);
                },
                [&](const zab::SaveEnsembleId& op) {
                    replaceFile(std::string(EnsembleIdName), textOf(op.id), id, steps);
                },
            },
            persists[i].op);
        const bool more = i + 1 < persists.size() && std::holds_alternative<zab::AppendTxn>(persists[i + 1].op);
        if (batch.empty() || more) continue;
        const std::string name = makeFileName(LogPrefix, m_segments.back().firstZxid);
        steps.push_back({Append{name, std::move(batch)}});
        steps.push_back({Fsync{name}, id});
        batch.clear();
    }
    return steps;
}

void Store::setStandalone(bool deferSessions) {
    m_standalone = true;
    if (deferSessions) m_held.emplace();
}

bool Store::keepsInMemory(const tree::Txn& txn) const {
    return m_held && m_held->size() < MaxHeldTxns &&
           isOneOf<tree::CreateSessionTxn, tree::CloseSessionTxn, tree::ErrorTxn>(txn.body);
}

void Store::append(const tree::Txn& txn, std::string& batch, FileSteps& steps) {
    if (!m_open) {
        const std::string name = makeFileName(LogPrefix, txn.zxid);
        steps.push_back({Create{name}});
        steps.push_back({Append{name, codec::encodeLogHeader(std::max(lastZxid(), m_snapshots.back()))}});
        steps.push_back({SyncDirectory{}});
        m_segments.push_back({txn.zxid, {}});
        m_open = true;
    }
    LogSegment& segment = m_segments.back();
    const std::size_t offset = batch.size();
    batch = codec::encodeLogRecord(txn, offset, std::move(batch));
    segment.recordIndex.add(txn.zxid, segment.recordIndex.endOffset() + batch.size() - offset);
}

void Store::truncate(Zxid zxid, std::uint64_t id, FileSteps& steps) {
    QS_CHECK(!m_snapshots.empty() && m_snapshots.front() <= zxid);
    if (lastZxid() <= zxid && m_snapshots.back() <= zxid) {
        // There is nothing to truncate, but the peer still expects this write to be reported as durable.
        steps.push_back({SyncDirectory{}, id});
        return;
    }
    steps.push_back({Create{makeFileName(TruncatePrefix, zxid)}});
    steps.push_back({SyncDirectory{}, id});
    std::vector<std::string> dead;
    for (; m_snapshots.back() > zxid; m_snapshots.pop_back())
        dead.push_back(makeFileName(SnapshotPrefix, m_snapshots.back()));
    for (; !m_segments.empty() && m_segments.back().firstZxid > zxid; m_segments.pop_back())
        dead.push_back(makeFileName(LogPrefix, m_segments.back().firstZxid));
    Truncate cut;
    if (lastZxid() > zxid) {
        RecordIndex& records = m_segments.back().recordIndex;
        records.truncateAfter(zxid);
        cut = {makeFileName(LogPrefix, m_segments.back().firstZxid), records.endOffset()};
    }
    finishTruncation(zxid, dead, cut, steps);
    m_open = false;
}

void Store::replace(const zab::Snapshot& snapshot, std::uint64_t id, FileSteps& steps) {
    const Zxid zxid = snapshot.zxid();
    std::vector<std::string> dead;
    dead.reserve(m_snapshots.size());
    for (const Zxid old : m_snapshots)
        dead.push_back(makeFileName(SnapshotPrefix, old));
    for (const LogSegment& old : m_segments)
        dead.push_back(makeFileName(LogPrefix, old.firstZxid));
    m_snapshots = {zxid};
    m_segments.clear();
    m_open = false;
    if (snapshot.lastTxn) {
        const std::string header = codec::encodeLogHeader();
        const std::string record = codec::encodeLogRecord(*snapshot.lastTxn);
        writeFile(makeFileName(InstallLogPrefix, zxid), header + record, steps);
        // Sync the directory so that the install log is durable before the rename that commits the new snapshot.
        steps.push_back({SyncDirectory{}});
        LogSegment segment{zxid, {}};
        segment.recordIndex.add(zxid, header.size() + record.size());
        m_segments.push_back(std::move(segment));
    }
    replaceFile(makeFileName(InstallSnapshotPrefix, zxid), codec::encodeSnapshot(snapshot.tree), id, steps);
    finishInstall(zxid, dead, snapshot.lastTxn != nullptr, steps);
}

FileSteps Store::snapshotAndRollLog(const zab::Snapshot& snapshot) {
    const Zxid zxid = snapshot.zxid();
    FileSteps steps;
    if (m_held || (!m_snapshots.empty() && m_snapshots.back() >= zxid)) return steps;
    writeFile(temporarySnapshotName(zxid), codec::encodeSnapshot(snapshot.tree), steps);
    const FileSteps rest = adoptSnapshotAndRollLog(zxid);
    steps.append_range(rest);
    return steps;
}

std::string temporarySnapshotName(Zxid zxid) {
    return makeFileName(SnapshotPrefix, zxid) + std::string(TemporarySuffix);
}

FileSteps Store::adoptSnapshotAndRollLog(Zxid zxid) {
    FileSteps steps;
    if (m_held || (!m_snapshots.empty() && m_snapshots.back() >= zxid)) {
        steps.push_back({Remove{temporarySnapshotName(zxid)}});
        return steps;
    }
    QS_CHECK(zxid <= lastZxid());
    steps.push_back({Rename{temporarySnapshotName(zxid), makeFileName(SnapshotPrefix, zxid)}});
    steps.push_back({SyncDirectory{}});
    m_snapshots.push_back(zxid);
    m_open = false;
    purge(steps);
    return steps;
}

void Store::purge(FileSteps& steps) {
    freeOldIndexes();
    if (m_retainCount == 0) return;
    const std::size_t before = steps.size();
    while (m_snapshots.size() > m_retainCount) {
        steps.push_back({Remove{makeFileName(SnapshotPrefix, m_snapshots.front())}});
        m_snapshots.erase(m_snapshots.begin());
    }
    // Keep the log that contains the last transaction of the oldest snapshot, because that transaction identifies the
    // snapshot's history.
    while (m_segments.size() > 1 && m_segments[1].firstZxid <= m_snapshots.front()) {
        steps.push_back({Remove{makeFileName(LogPrefix, m_segments.front().firstZxid)}});
        m_segments.erase(m_segments.begin());
    }
    if (steps.size() > before) steps.push_back({SyncDirectory{}});
}

/// Frees the record index of each log file that entirely precedes the newest MinRetainedSnapshots snapshots, because no
/// truncation goes back that far.
void Store::freeOldIndexes() {
    if (m_snapshots.size() < MinRetainedSnapshots) return;
    const Zxid oldest = m_snapshots[m_snapshots.size() - MinRetainedSnapshots];
    for (std::size_t i = 0; i + 1 < m_segments.size() && m_segments[i + 1].firstZxid <= oldest; ++i)
        m_segments[i].recordIndex = {};
}

void Store::appendState(StateEncoding& out) const {
    out.add(m_segments.size());
    for (const LogSegment& segment : m_segments) {
        out.add(segment.firstZxid);
        segment.recordIndex.appendState(out);
    }
    out.add(m_snapshots.size());
    for (const Zxid snapshot : m_snapshots)
        out.add(snapshot);
    out.add(m_open);
}

}  // namespace qs::storage
