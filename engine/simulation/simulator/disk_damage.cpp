// Damage to the disk of a dead process: rot, misdirected writes, lost files, and exchanged disks.
#include <algorithm>

#include "engine/base/phrases.h"
#include "engine/server/storage/names.h"
#include "engine/simulation/simulator/disk.h"
#include "engine/zookeeper/codec/txn_log.h"

namespace qs::sim {

using codec::SectorBytes;
using FaultKind = command::DiskFault::What;

namespace {

/// File and byte range of one log record.
struct Place {
    std::string name;
    std::size_t begin = 0;
    std::size_t end = 0;
};

/// The records of all readable log files, in order of their zxids.
std::vector<std::pair<Zxid, Place>> records(const storage::Files& files) {
    std::vector<std::pair<Zxid, Place>> out;
    for (const auto& [name, bytes] : files) {
        if (!storage::zxidOf(name, storage::LogPrefix)) continue;
        const auto log = codec::readLog(bytes, true);
        if (!log) continue;
        std::size_t begin = codec::LogHeaderBytes;
        for (const codec::LogRecord& record : log->records) {
            out.push_back({record.txn->zxid, {name, begin, record.end}});
            begin = record.end;
        }
    }
    std::ranges::stable_sort(out, {}, [](const auto& record) { return record.first; });
    return out;
}

std::vector<std::string> namesOf(const storage::Files& files, bool logsOnly) {
    std::vector<std::string> out;
    for (const auto& [name, bytes] : files) {
        const bool log = isLog(name);
        if (!bytes.empty() && (log || (!logsOnly && storage::zxidOf(name, storage::SnapshotPrefix))))
            out.push_back(name);
    }
    return out;
}

template <class T>
const T& anyOf(const std::vector<T>& all, Rng& rng) {
    return all[static_cast<std::size_t>(rng.below(all.size()))];
}

}  // namespace

Text Disk::refusal(const Damage& damage) const {
    const storage::Files files = m_files.read();
    if (damage.what == FaultKind::Wipe) return {};
    if (damage.what == FaultKind::Vanish) return files.empty() ? say<Phrase::HasNoFileToLose>() : Text();
    if (damage.what == FaultKind::Garbage || damage.what == FaultKind::Misdirected)
        return namesOf(files, false).empty() ? say<Phrase::HasNoFileToDamage>() : Text();
    if (damage.what == FaultKind::Rot && !damage.zxid)
        return namesOf(files, true).empty() ? say<Phrase::HasNoLogToRot>() : Text();
    const auto all = records(files);
    if (damage.what == FaultKind::Tail) return all.empty() ? say<Phrase::HasNoRecordToLose>() : Text();
    const bool there = std::ranges::any_of(all, [&](const auto& record) { return record.first == *damage.zxid; });
    return there ? Text() : say<Phrase::HasNoRecord>(*damage.zxid);
}

Text Disk::harm(const Damage& damage, Rng& rng) {
    m_damaged = true;
    switch (damage.what) {
        case FaultKind::Wipe:
            m_files = {};
            m_lied = false;
            return say<Phrase::DiskNew>();
        case FaultKind::Vanish: {
            const storage::Files files = m_files.read();
            const auto file = std::next(files.begin(), static_cast<std::ptrdiff_t>(rng.below(files.size())));
            m_files.vanish(file->first);
            return say<Phrase::DiskFileGone>(file->first);
        }
        case FaultKind::Tail:
            return spoilTail();
        case FaultKind::Garbage:
        case FaultKind::Misdirected:
            return scribble(damage.what == FaultKind::Misdirected, rng);
        default:
            return rot(damage.zxid, rng);
    }
}

Text Disk::rot(std::optional<Zxid> zxid, Rng& rng) {
    const storage::Files files = m_files.read();
    Place place;
    if (zxid) {
        const auto all = records(files);
        place = std::ranges::find(all, *zxid, [](const auto& record) { return record.first; })->second;
    } else {
        place.name = anyOf(namesOf(files, true), rng);
        place.end = files.at(place.name).size();
    }
    std::string bytes = files.at(place.name);
    const std::size_t at = place.begin + static_cast<std::size_t>(rng.below(place.end - place.begin));
    bytes[at] = static_cast<char>(bytes[at] ^ (1 << rng.below(8)));
    m_files.overwrite(place.name, std::move(bytes));
    return say<Phrase::DiskBitChanged>(place.name, at);
}

/// Clears the end mark of the last record, as if a crash had cut off its write.
Text Disk::spoilTail() {
    const storage::Files files = m_files.read();
    const Place place = records(files).back().second;
    std::string bytes = files.at(place.name);
    bytes[place.end - 1] = 0;
    m_files.overwrite(place.name, std::move(bytes));
    return say<Phrase::DiskRecordCutOff>(place.name);
}

/// Overwrites one sector of a file with noise or, if `misdirected`, with another sector of the same file. If the draw
/// gives the same sector twice, noise replaces it.
Text Disk::scribble(bool misdirected, Rng& rng) {
    const storage::Files files = m_files.read();
    const std::string name = anyOf(namesOf(files, false), rng);
    std::string bytes = files.at(name);
    const std::uint64_t sectors = (bytes.size() + SectorBytes - 1) / SectorBytes;
    const auto to = static_cast<std::size_t>(rng.below(sectors)) * SectorBytes;
    const auto from = static_cast<std::size_t>(rng.below(sectors)) * SectorBytes;
    const std::size_t length = std::min({SectorBytes, bytes.size() - to, bytes.size() - from});
    std::string sector = bytes.substr(from, length);
    if (!misdirected || from == to)
        for (char& c : sector)
            c = static_cast<char>(rng.below(256));
    bytes.replace(to, length, sector);
    m_files.overwrite(name, std::move(bytes));
    return misdirected ? say<Phrase::DiskMisdirected>(name, to) : say<Phrase::DiskNoise>(name, to);
}

void Disk::swapWith(Disk& other) {
    std::swap(m_files, other.m_files);
    std::swap(m_lied, other.m_lied);
    m_damaged = other.m_damaged = true;
}

}  // namespace qs::sim
