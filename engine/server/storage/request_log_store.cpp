#include "engine/server/storage/request_log_store.h"

#include "engine/base/format.h"
#include "engine/protocols/common/record_log.h"
#include "engine/protocols/request_log/snapshot_file.h"
#include "engine/server/storage/names.h"

namespace qs::storage {

namespace {

Result<std::string> readWholeFile(const DirectoryReader& directory, const std::string& name) {
    std::string out;
    std::size_t size = 0;
    while (size == out.size()) {
        out.resize(2 * size + 4096);
        const auto count = directory.read(name, size, std::span(out).subspan(size));
        QS_TRY(count);
        size += *count;
    }
    out.resize(size);
    return out;
}

}  // namespace

template <class Consensus>
FileSteps RequestLogStore<Consensus>::write(std::span<const Persist> persists) {
    FileSteps steps;
    while (!persists.empty()) {
        const auto end = std::ranges::find_if(persists, Consensus::replacementIn, &Persist::op);
        const std::span<const Persist> appended(persists.begin(), end);
        if (appended.empty()) {
            std::ranges::move(snapshotAndRollLog(*Consensus::replacementIn(end->op)), std::back_inserter(steps));
            steps.back().durablePersistId = end->id;
            persists = persists.subspan(1);
            continue;
        }
        if (m_compacted)
            for (const Persist& persist : appended)
                m_compacted->apply(persist.op);
        steps.push_back({Append{Files.logFile, protocols::encodeRecordBatch(encodeRecords(appended))}});
        steps.push_back({Fsync{Files.logFile}, appended.back().id});
        persists = persists.subspan(appended.size());
    }
    return steps;
}

template <class Consensus>
FileSteps RequestLogStore<Consensus>::adoptSnapshotAndRollLog(Zxid slot) {
    FileSteps steps{{Rename{temporarySnapshotName(slot), Files.snapshotFile}}, {SyncDirectory{}}};
    replaceFile(Files.logFile, encodeLog(m_compacted.value(), m_owner), 0, steps);
    m_compacted.reset();
    return steps;
}

template <class Consensus>
FileSteps RequestLogStore<Consensus>::snapshotAndRollLog(const DurableState& checkpoint) {
    const Zxid slot = checkpoint.snapshot.tree.lastZxid();
    const std::string name = temporarySnapshotName(slot);
    std::string bytes;
    request_log::writeSnapshot(checkpoint.snapshot, Files, [&bytes](std::string_view chunk) {
        bytes += chunk;
        return true;
    });
    FileSteps steps{{Create{name}}, {Append{name, std::move(bytes)}}, {Fsync{name}}};
    beginSnapshot(checkpoint);
    std::ranges::move(adoptSnapshotAndRollLog(slot), std::back_inserter(steps));
    return steps;
}

template <class Consensus>
auto RequestLogStore<Consensus>::recover(const DirectoryReader& directory, const tree::Tree& fresh) const
    -> Result<Recovered> {
    const auto names = directory.fileNames();
    QS_TRY(names);
    Recovered out{DurableState{{fresh}}};
    for (const std::string& name : *names) {
        if (name.ends_with(TemporarySuffix)) {
            out.repairSteps.push_back({Remove{name}});
        } else if (const request_log::Formats* found = registry::formatsOfFile(name); found != &Files) {
            return Error{name, fmt::format("this is {} data, but zoo.cfg has consensus={}. {} that setting, or use an "
                                           "empty directory",
                                           found ? traitsOf(found->protocol).name : "ZAB", Files.protocol,
                                           found ? "Change" : "Remove")};
        }
    }
    const auto exists = [&](const char* name) { return std::ranges::contains(*names, name); };
    if (!exists(Files.logFile)) {
        if (exists(Files.snapshotFile))
            return Error{Files.logFile, fmt::format("the file is missing, although {} exists", Files.snapshotFile)};
        replaceFile(Files.logFile, encodeLog(out.state, m_owner), 0, out.repairSteps);
        return out;
    }
    if (exists(Files.snapshotFile)) {
        const auto bytes = readWholeFile(directory, Files.snapshotFile);
        auto snapshot = bytes ? request_log::decodeSnapshot(*bytes, Files) : bytes.error();
        QS_TRY(snapshot);
        out.state.snapshot = std::move(snapshot).value();
    }
    const auto bytes = readWholeFile(directory, Files.logFile);
    auto log = bytes ? Consensus::DecodeLog(*bytes, out.state.snapshot, m_owner) : bytes.error();
    QS_TRY(log);
    out.logBytes = log->validBytes;
    out.state = std::move(log).value().state;
    // Direct I/O pads the last sector with zeros.
    out.hadTornWrite = bytes->find_first_not_of('\0', out.logBytes) != std::string::npos;
    if (out.logBytes < bytes->size()) out.repairSteps.push_back({Truncate{Files.logFile, out.logBytes}});
    // The previous process may have crashed before the end of the log or a directory entry was synced.
    out.repairSteps.push_back({Fsync{Files.logFile}});
    out.repairSteps.push_back({SyncDirectory{}});
    return out;
}

#define QS_INSTANTIATE(Consensus) template class RequestLogStore<Consensus>;
QS_FOR_EACH_CONSENSUS_MODULE(QS_INSTANTIATE)
#undef QS_INSTANTIATE

}  // namespace qs::storage
