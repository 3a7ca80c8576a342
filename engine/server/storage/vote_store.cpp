#include "engine/server/storage/vote_store.h"

#include "engine/base/format.h"
#include "engine/protocols/common/record_log.h"
#include "engine/server/storage/names.h"

namespace qs::storage {

namespace {

Result<std::string> readWholeFile(const DirectoryReader& directory, const std::string& name) {
    std::string out;
    std::size_t size = 0;
    while (size == out.size()) {
        out.resize(2 * size + 4096);
        const auto count = directory.read(name, size, std::span(out).subspan(size));
        if (!count) return count.error();
        size += *count;
    }
    out.resize(size);
    return out;
}

}  // namespace

FileSteps VoteStore::write(std::span<const Persist> persists) {
    std::string records;
    const multipaxos::SaveVote* lastVote = nullptr;
    for (const Persist& persist : persists) {
        if (const auto* vote = std::get_if<multipaxos::SaveVote>(&persist.op)) lastVote = vote;
        records += multipaxos::encodeRecord(persist.op);
        if (m_compacted) m_compacted->apply(persist.op);
    }
    if (lastVote) records += multipaxos::encodeRecord(lastVote->chosen);
    FileSteps steps;
    steps.push_back({Append{multipaxos::LogFileName, protocols::encodeRecordBatch(records)}});
    steps.push_back({Fsync{multipaxos::LogFileName}, persists.back().id});
    return steps;
}

FileSteps VoteStore::adoptSnapshotAndRollLog(Zxid slot) {
    FileSteps steps{{Rename{temporarySnapshotName(slot), multipaxos::SnapshotFileName}}, {SyncDirectory{}}};
    replaceFile(multipaxos::LogFileName, multipaxos::encodeLog(m_compacted.value(), m_owner), 0, steps);
    m_compacted.reset();
    return steps;
}

FileSteps VoteStore::snapshotAndRollLog(const multipaxos::DurableState& checkpoint) {
    const Zxid slot = checkpoint.snapshot.tree.lastZxid();
    const std::string name = temporarySnapshotName(slot);
    std::string bytes;
    multipaxos::writeSnapshot(checkpoint.snapshot, [&bytes](std::string_view chunk) {
        bytes += chunk;
        return true;
    });
    FileSteps steps{{Create{name}}, {Append{name, std::move(bytes)}}, {Fsync{name}}};
    beginSnapshot(checkpoint);
    std::ranges::move(adoptSnapshotAndRollLog(slot), std::back_inserter(steps));
    return steps;
}

Result<RecoveredVotes> recoverVotes(const DirectoryReader& directory, const std::string& owner,
                                    const tree::Tree& fresh) {
    using multipaxos::LogFileName;
    using multipaxos::SnapshotFileName;
    const auto names = directory.fileNames();
    if (!names) return names.error();
    RecoveredVotes out{{{fresh}}, VoteStore(owner)};
    for (const std::string& name : *names) {
        if (name.ends_with(TemporarySuffix)) {
            out.repairSteps.push_back({Remove{name}});
        } else if (!name.starts_with(LogFileName) && !name.starts_with(SnapshotFileName)) {
            return Error{name,
                         "this is ZAB data, but zoo.cfg has consensus=multipaxos. Remove that setting, or use "
                         "an empty directory"};
        }
    }
    const auto exists = [&](const char* name) { return std::ranges::find(*names, name) != names->end(); };
    if (!exists(LogFileName)) {
        if (exists(SnapshotFileName))
            return Error{LogFileName, fmt::format("the file is missing, although {} exists", SnapshotFileName)};
        replaceFile(LogFileName, multipaxos::encodeLog(out.state, owner), 0, out.repairSteps);
        return out;
    }
    if (exists(SnapshotFileName)) {
        const auto bytes = readWholeFile(directory, SnapshotFileName);
        auto snapshot = bytes ? multipaxos::decodeSnapshot(*bytes) : bytes.error();
        if (!snapshot) return snapshot.error();
        out.state.snapshot = std::move(snapshot).value();
    }
    const auto bytes = readWholeFile(directory, LogFileName);
    auto log = bytes ? multipaxos::decodeLog(*bytes, out.state.snapshot, owner) : bytes.error();
    if (!log) return log.error();
    out.logBytes = log->validBytes;
    out.state = std::move(log).value().state;
    // Direct I/O pads the last sector with zeros.
    out.hadTornWrite = bytes->find_first_not_of('\0', out.logBytes) != std::string::npos;
    if (out.logBytes < bytes->size()) out.repairSteps.push_back({Truncate{LogFileName, out.logBytes}});
    // The previous process may have crashed before the end of the log or a directory entry was synced.
    out.repairSteps.push_back({Fsync{LogFileName}});
    out.repairSteps.push_back({SyncDirectory{}});
    return out;
}

}  // namespace qs::storage
