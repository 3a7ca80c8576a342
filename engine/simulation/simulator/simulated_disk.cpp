#include "engine/simulation/simulator/simulated_disk.h"

#include <algorithm>

#include "engine/base/phrases.h"
#include "engine/server/storage/names.h"
#include "engine/zookeeper/codec/txn_log.h"

namespace qs::simulator {

using codec::SectorBytes;
using storage::createsFile;
using storage::isSync;
using storage::needsSpace;
using DamageKind = command::DiskFault::Kind;

namespace {

/// File and byte range of one log record.
struct RecordLocation {
    std::string name;
    std::size_t begin = 0;
    std::size_t end = 0;
};

/// The records of all readable log files, in order of their zxids.
std::vector<std::pair<Zxid, RecordLocation>> records(const storage::FileContentMap& files) {
    std::vector<std::pair<Zxid, RecordLocation>> out;
    for (const auto& [name, bytes] : files) {
        if (!storage::zxidFromName(name, storage::LogPrefix)) continue;
        const auto log = codec::readLog(bytes, true);
        if (!log) continue;
        std::size_t begin = codec::LogHeaderBytes;
        for (const codec::LogRecord& record : log->records) {
            out.push_back({record.txn->zxid, {name, begin, record.endOffset}});
            begin = record.endOffset;
        }
    }
    std::ranges::stable_sort(out, {}, [](const auto& record) { return record.first; });
    return out;
}

std::vector<std::string> namesOf(const storage::FileContentMap& files, bool logsOnly) {
    std::vector<std::string> out;
    for (const auto& [name, bytes] : files) {
        const bool log = isLogFile(name);
        if (!bytes.empty() && (log || (!logsOnly && storage::zxidFromName(name, storage::SnapshotPrefix))))
            out.push_back(name);
    }
    return out;
}

template <class T>
const T& anyOf(const std::vector<T>& all, Rng& rng) {
    return all[static_cast<std::size_t>(rng.uniformBelow(all.size()))];
}

}  // namespace

// --- Process lifecycle ---------------------------------------------------------------------------------------------

std::optional<StartupState> SimulatedDisk::start(NodeId node, const tree::Tree& fresh, Journal& journal) {
    m_failure = {};
    const auto repairs = m_storage->read(m_files.readAllFiles(), fresh);
    if (!repairs) {
        m_failure.text = makeText<Phrase::DiskUnreadable>();
        m_failure.isUnreadable = true;
        return std::nullopt;
    }
    for (const storage::FileStep& step : *repairs)
        if (!performOp(step.op)) return std::nullopt;
    return m_storage->open(node, std::exchange(m_damaged, false), journal);
}

std::string SimulatedDisk::startupError() const {
    if (!m_damaged) return {};

    AnyStorage trial = m_storage;
    const auto repairs = trial->read(m_files.readAllFiles(), tree::Tree());
    return repairs ? std::string() : repairs.error().message();
}

std::uint64_t SimulatedDisk::sizeBytes() const {
    std::uint64_t out = 0;
    for (const auto& [name, bytes] : m_files.readAllFiles())
        out += bytes.size();
    return out;
}

void SimulatedDisk::crash() {
    m_storage->close();
    m_steps.clear();
    m_syncing = false;
    m_scheduledCrash.reset();
}

void SimulatedDisk::losePower(Rng& rng) {
    crash();
    m_files.simulatePowerFailure(rng);
    m_damaged = m_damaged || m_skippedFsync;
    m_skippedFsync = false;
}

// --- File operations -----------------------------------------------------------------------------------------------

bool SimulatedDisk::isSyncingNonSessionData() const {
    return m_syncing && !m_storage->isWritingOnlySessions();
}

SimulatedDisk::WorkStatus SimulatedDisk::advance(const Journal& journal) {
    if (m_syncing || !m_storage->isOpen()) return WorkStatus::None;
    for (;;) {
        if (const auto cause = m_storage->firstUnwrittenCauseSeq(); cause && m_steps.empty()) {
            m_workCause = *cause;
            for (storage::FileStep& step : m_storage->write(journal))
                m_steps.push_back(std::move(step));
        }
        if (m_steps.empty()) return WorkStatus::None;
        if (isSync(m_steps.front().op)) {
            m_syncing = true;
            return WorkStatus::Started;
        }
        QS_CHECK(m_steps.front().durablePersistId == 0);
        if (m_faults.has(FaultKind::DiskShort) && !writeHalf()) return WorkStatus::Failed;
        if (!performOp(m_steps.front().op)) return WorkStatus::Failed;
        m_steps.pop_front();
    }
}

/// Simulates a short write(2). If the next operation is an append, writes the first half of its bytes and leaves the
/// rest queued. Returns false if the process must exit.
bool SimulatedDisk::writeHalf() {
    auto* append = std::get_if<storage::Append>(&m_steps.front().op);
    if (!append || append->bytes.size() < 2) return true;
    const storage::Append half{append->name, append->bytes.substr(0, append->bytes.size() / 2)};
    append->bytes.erase(0, half.bytes.size());
    return performOp(half);
}

bool SimulatedDisk::finishFsync(NodeId node, Journal& journal, std::uint64_t& durable) {
    QS_CHECK(m_syncing);
    m_syncing = false;
    const storage::FileStep step = std::move(m_steps.front());
    m_steps.pop_front();
    if (!performOp(step.op)) return false;
    durable = m_storage->finish(node, step.durablePersistId, journal);
    return true;
}

void SimulatedDisk::snapshotIfDue(NodeId node, const SimulatedProcess& process, std::size_t snapCount,
                                  Journal& journal) {
    if (!m_steps.empty()) return;
    const std::uint64_t begun = m_storage->snapshotIfDue(node, process, snapCount, journal, m_steps);
    if (begun != 0) m_workCause = begun;
}

// --- Faults --------------------------------------------------------------------------------------------------------

bool SimulatedDisk::fail(Text text, bool power) {
    m_failure = {std::move(text), power};
    return false;
}
bool SimulatedDisk::failWithDiskError(Text text) {
    m_failure = {std::move(text), false, false, true};
    return false;
}

std::uint64_t SimulatedDisk::dropQueuedPersists(bool reopen) {
    const std::uint64_t lost = m_storage->lastQueuedId();
    m_storage->close();
    m_steps.clear();
    m_syncing = false;
    if (!reopen) return lost;
    const auto repairs = m_storage->read(m_files.readAllFiles(), tree::Tree());
    if (!repairs) return lost;
    for (const storage::FileStep& step : *repairs)
        m_files.execute(step.op);
    m_storage->reopen();
    return lost;
}

bool SimulatedDisk::performOp(const storage::FileOp& op) {
    if (m_scheduledCrash && m_scheduledCrash->operations-- == 0)
        return m_scheduledCrash->power ? fail(makeText<Phrase::PowerLostDuringIo>(), true)
                                       : fail(makeText<Phrase::CrashedDuringIo>());
    if (m_faults.has(FaultKind::DiskFull) && needsSpace(op)) {
        // A full disk still accepts some of the bytes before it reports the error.
        if (const auto* append = std::get_if<storage::Append>(&op))
            m_files.execute(storage::Append{append->name, append->bytes.substr(0, append->bytes.size() / 2)});
        return failWithDiskError(makeText<Phrase::DiskFull>());
    }
    if (m_faults.has(FaultKind::DiskNoFiles) && createsFile(op))
        return failWithDiskError(makeText<Phrase::DiskOutOfFiles>());
    if (m_faults.has(FaultKind::DiskFailing) && isSync(op)) return failWithDiskError(makeText<Phrase::DiskSyncFails>());
    if (m_faults.has(FaultKind::DiskLying) && isSync(op)) {
        m_skippedFsync = true;
        return true;
    }
    m_files.execute(op);
    return true;
}

void SimulatedDisk::applyFault(const Fault& fault) {
    m_faults.apply(fault.kind, fault.asTime());
    if (!m_faults.hasAnyFault()) m_scheduledCrash.reset();
}

// --- Offline corruption ---------------------------------------------------------------------------------------------

Text SimulatedDisk::damageRejectionReason(const command::DiskFault& damage) const {
    const storage::FileContentMap files = m_files.readAllFiles();
    if (damage.kind == DamageKind::Wipe) return {};
    if (damage.kind == DamageKind::MissingFile) return files.empty() ? makeText<Phrase::HasNoFileToRemove>() : Text();
    if (damage.kind == DamageKind::Garbage || damage.kind == DamageKind::Misdirected)
        return namesOf(files, false).empty() ? makeText<Phrase::HasNoFileToCorrupt>() : Text();
    if (damage.kind == DamageKind::BitRot && !damage.zxid)
        return namesOf(files, true).empty() ? makeText<Phrase::HasNoLogToCorrupt>() : Text();
    const auto all = records(files);
    if (damage.kind == DamageKind::Tail) return all.empty() ? makeText<Phrase::HasNoRecordToTruncate>() : Text();
    const bool exists = std::ranges::any_of(all, [&](const auto& record) { return record.first == *damage.zxid; });
    return exists ? Text() : makeText<Phrase::HasNoRecord>(*damage.zxid);
}

Text SimulatedDisk::applyDamage(const command::DiskFault& damage, Rng& rng) {
    m_damaged = true;
    switch (damage.kind) {
        case DamageKind::Wipe:
            m_files = {};
            m_skippedFsync = false;
            return makeText<Phrase::DiskWiped>();
        case DamageKind::MissingFile: {
            const storage::FileContentMap files = m_files.readAllFiles();
            const auto file = std::next(files.begin(), static_cast<std::ptrdiff_t>(rng.uniformBelow(files.size())));
            m_files.simulateFileLoss(file->first);
            return makeText<Phrase::DiskFileDeleted>(file->first);
        }
        case DamageKind::Tail:
            return tearLastRecord();
        case DamageKind::Garbage:
        case DamageKind::Misdirected:
            return corruptSector(damage.kind == DamageKind::Misdirected, rng);
        default:
            return flipBit(damage.zxid, rng);
    }
}

Text SimulatedDisk::flipBit(std::optional<Zxid> zxid, Rng& rng) {
    const storage::FileContentMap files = m_files.readAllFiles();
    RecordLocation location;
    if (zxid) {
        const auto all = records(files);
        location = std::ranges::find(all, *zxid, [](const auto& record) { return record.first; })->second;
    } else {
        location.name = anyOf(namesOf(files, true), rng);
        location.end = files.at(location.name).size();
    }
    std::string bytes = files.at(location.name);
    const std::size_t at = location.begin + static_cast<std::size_t>(rng.uniformBelow(location.end - location.begin));
    bytes[at] = static_cast<char>(bytes[at] ^ (1 << rng.uniformBelow(8)));
    m_files.overwrite(location.name, std::move(bytes));
    return makeText<Phrase::DiskBitFlipped>(location.name, at);
}

/// Clears the end marker of the last record, as if a crash had interrupted the write.
Text SimulatedDisk::tearLastRecord() {
    const storage::FileContentMap files = m_files.readAllFiles();
    const RecordLocation location = records(files).back().second;
    std::string bytes = files.at(location.name);
    bytes[location.end - 1] = 0;
    m_files.overwrite(location.name, std::move(bytes));
    return makeText<Phrase::DiskRecordTruncated>(location.name);
}

/// Overwrites one sector of a file with random bytes or, if `misdirected`, with another sector of the same file. Falls
/// back to random bytes if the same sector is picked twice.
Text SimulatedDisk::corruptSector(bool misdirected, Rng& rng) {
    const storage::FileContentMap files = m_files.readAllFiles();
    const std::string name = anyOf(namesOf(files, false), rng);
    std::string bytes = files.at(name);
    const std::uint64_t sectors = (bytes.size() + SectorBytes - 1) / SectorBytes;
    const auto to = static_cast<std::size_t>(rng.uniformBelow(sectors)) * SectorBytes;
    const auto from = static_cast<std::size_t>(rng.uniformBelow(sectors)) * SectorBytes;
    const std::size_t length = std::min({SectorBytes, bytes.size() - to, bytes.size() - from});
    std::string sector = bytes.substr(from, length);
    if (!misdirected || from == to)
        for (char& c : sector)
            c = static_cast<char>(rng.uniformBelow(256));
    bytes.replace(to, length, sector);
    m_files.overwrite(name, std::move(bytes));
    return misdirected ? makeText<Phrase::DiskMisdirected>(name, to) : makeText<Phrase::DiskGarbage>(name, to);
}

void SimulatedDisk::swapWith(SimulatedDisk& other) {
    std::swap(m_files, other.m_files);
    std::swap(m_skippedFsync, other.m_skippedFsync);
    m_damaged = other.m_damaged = true;
}

}  // namespace qs::simulator
