#include "app/cluster/directory/cluster_history.h"

#include <QDateTime>
#include <QDir>
#include <algorithm>
#include <ranges>

#include "app/backend/recording_files/recording_files.h"
#include "app/cluster/directory/cluster_progress.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/overload.h"
#include "engine/invariants/checker.h"

namespace qs::cluster {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Each file of an earlier run takes a file descriptor.
constexpr qsizetype MaxEarlierFiles = 50;
/// The history is never cut below this size for lack of space. The rest would hardly help the servers.
constexpr std::uint64_t MinUsefulBytes = std::uint64_t{4} << 20U;
/// Deleting a smaller file for lack of space would not help either, although it can hold a whole run.
constexpr std::uint64_t MinDeletedBytes = std::uint64_t{256} << 10U;

int numberOf(const QString& path) {
    return QFileInfo(path).fileName().section(u'-', 0, 0).toInt();
}

int highestNumberIn(const QString& directory) {
    const QStringList paths = historyFiles(directory);
    return paths.isEmpty() ? 0 : numberOf(paths.last());
}

/// Whether the file begins at or after this record, so that a file that begins there has replaced all its segments.
bool beginsFrom(const QString& path, std::uint64_t seq) {
    const auto recording = backend::openTrace(path);
    return recording && recording->summary(recording->firstSegment()).firstSeq >= seq;
}

/// An idle ensemble produces only these records.
bool isRoutine(const trace::Record& r) {
    using namespace trace;
    return isOneOf<MessageSent, MessageReceived, TimerSet, TimerFired>(r.event);
}

}  // namespace

QStringList historyFiles(const QString& directory) {
    const QFileInfoList files = QDir(directory).entryInfoList({u"[0-9]*-*.qsrec"_s}, QDir::Files | QDir::NoSymLinks);
    QStringList out = toStringList(files, &QFileInfo::filePath);
    std::ranges::stable_sort(out, {}, numberOf);
    return out;
}

std::vector<StoredRun> groupByRun(const QStringList& paths) {
    std::vector<StoredRun> out;
    for (const QString& path : paths) {
        const auto header = backend::readTraceHeader(path);
        // The daemon has just deleted the file, or was killed just after creating it.
        if (!header && QFileInfo(path).size() == 0) continue;

        const std::int64_t startUnixMs = header ? header->startUnixMs : 0;
        if (out.empty() || out.back().startUnixMs != startUnixMs) out.push_back({startUnixMs, {}});
        out.back().paths << path;
    }
    return out;
}

QStringList filesOfRun(const QString& directory, const trace::RecordingHeader& header) {
    QStringList out;
    for (const StoredRun& run : groupByRun(historyFiles(directory)))
        if (run.startUnixMs == header.startUnixMs) out << run.paths;
    return out;
}

MissingFiles::MissingFiles(const Cluster& cluster) {
    // The progress is read first, so that a file that the daemon creates in between does not count as missing.
    const int expectedNumber = readProgress(cluster).value_or(ClusterProgress()).historyFile;

    int lastReadable = 0;
    int highest = expectedNumber;
    for (const StoredRun& run : groupByRun(historyFiles(cluster.historyDirectory()))) {
        highest = std::max(highest, numberOf(run.paths.last()));
        if (run.startUnixMs == 0) continue;

        m_precedeRun.try_emplace(run.startUnixMs, numberOf(run.paths.first()) > lastReadable + 1);
        lastReadable = numberOf(run.paths.last());
    }
    m_lastCount = highest - lastReadable;
}

bool MissingFiles::precede(std::int64_t startUnixMs) const {
    const auto run = m_precedeRun.find(startUnixMs);
    return run != m_precedeRun.end() ? run->second : m_lastCount > 1;  // The last one is the running run's own.
}

Error HistoryPart::locate(const Error& error, VirtualTime time) const {
    const auto later = paths.upper_bound(time);
    if (later == paths.begin()) return error;
    return {std::prev(later)->second.toStdString(), error.message()};
}

Result<HistoryPart> takeLastPart(QStringList& paths) {
    const auto newest = backend::openRecordingFile(paths.last());
    if (!newest) {
        paths.removeLast();
        return newest.error();
    }

    std::vector<trace::RecordingFilePtr> files{*newest};
    for (qsizetype i = paths.size() - 2; i >= 0; --i) {
        const auto file = backend::openRecordingFile(paths[i]);
        if (!file) break;
        files.insert(files.begin(), *file);
    }

    auto opened = backend::openRecordingIn(files);
    if (!opened) return Error{paths.takeLast().toStdString(), opened.error().message()};
    HistoryPart out{std::make_shared<trace::Recording>(std::move(opened).value())};

    // The contents of a saved recording are its header, one range for each segment, and its trailer.
    const trace::Recording& saved = *out.recording;
    const std::vector<trace::FileRange> ranges = saved.contents().value();
    const qsizetype unopenedCount = paths.size() - std::ssize(files);  // `files` belong to the paths after these.
    const auto pathIndexOf = [&](std::size_t segment) {
        const trace::RecordingFilePtr& file = ranges[segment - saved.firstSegment() + 1].file;
        return unopenedCount + (std::ranges::find(files, file) - files.begin());
    };
    for (std::size_t segment = saved.firstSegment(); segment <= saved.lastSegment(); ++segment) {
        const bool beginsFile = segment == saved.firstSegment() || pathIndexOf(segment) != pathIndexOf(segment - 1);
        if (beginsFile) out.paths[saved.summary(segment).startTime] = paths[pathIndexOf(segment)];
    }
    // A problem can be in a file that has no readable segment.
    if (pathIndexOf(saved.lastSegment()) != paths.size() - 1) out.paths[VirtualTime::never()] = paths.last();

    paths.resize(pathIndexOf(saved.firstSegment()));
    while (!paths.isEmpty() && beginsFrom(paths.last(), saved.summary(saved.firstSegment()).firstSeq))
        paths.removeLast();
    return out;
}

HistoryPart takePartToContinue(QStringList& paths, const trace::RecordingHeader& header) {
    while (!paths.isEmpty())
        if (auto part = takeLastPart(paths)) return std::move(part).value();

    const invariants::CheckerSuite checkers(header.settings);
    return {std::make_shared<trace::Recording>(header, nullptr, 0, checkers.statuses())};
}

Result<HistoryPart> openHistory(const QString& directory) {
    std::vector<StoredRun> runs = groupByRun(historyFiles(directory));
    const auto isUnreadable = [](const StoredRun& run) { return run.startUnixMs == 0; };
    // If no file is readable, the error of the newest one says why.
    if (!std::ranges::all_of(runs, isUnreadable)) std::erase_if(runs, isUnreadable);
    if (runs.empty()) return Error{directory.toStdString(), "the cluster has no history"};

    return takeLastPart(runs.back().paths);
}

/// A recording drops its files when it exceeds its limit, and also when it cannot write. Only the former deletes them.
class HistoryWriter::File final : public trace::RecordingFile {
public:
    File(HistoryWriter& writer, trace::RecordingFilePtr file) : m_writer(writer), m_file(std::move(file)) {}

    std::uint64_t size() const override { return m_file->size(); }
    Result<std::string> read(std::uint64_t offset, std::size_t count) const override {
        return m_file->read(offset, count);
    }
    Result<void> append(std::string_view bytes) override { return m_file->append(bytes); }

    void discard() override {
        const bool cannotWrite = m_writer.m_isDiskFull || m_writer.m_recording.problem();
        const bool lacksSpace = m_writer.m_recording.maxDiskBytes() < m_writer.m_maxBytes;
        const bool isTooSmallToHelp = lacksSpace && size() < MinDeletedBytes;
        const bool hasRecords = size() > m_writer.m_headerBytes;
        if ((cannotWrite || isTooSmallToHelp) && hasRecords) {
            m_writer.m_keptBytes += size();
        } else {
            m_file->discard();
        }
    }

private:
    HistoryWriter& m_writer;  ///< Only its recording calls discard().
    const trace::RecordingFilePtr m_file;
};

HistoryWriter::HistoryWriter(QString directory, const trace::RecordingHeader& header, std::uint64_t maxBytes,
                             int earlierFileNumber)
    : m_directory(std::move(directory)),
      m_maxBytes(maxBytes),
      m_headerBytes(trace::encodeRecordingHeader(header).size()),
      m_earlierNumber(std::max(earlierFileNumber, highestNumberIn(m_directory))),
      m_lastNumber(m_earlierNumber),
      m_recording(header, std::bind_front(&HistoryWriter::createFile, this), maxBytes),
      m_recorder(m_recording, trace::Recorder::LongSegmentRecords, trace::Recorder::Checkpoints::Rare) {
    if (m_maxBytes != 0) adoptFiles();  // Turning the history off deletes nothing.
    updateLimit();
}

void HistoryWriter::adoptFiles() {
    m_keptBytes = 0;
    qsizetype earlierCount = 0;
    const QStringList paths = historyFiles(m_directory);
    for (const QString& path : paths | std::views::reverse) {
        const auto file = backend::openRecordingFile(path, backend::FileOwnership::Owned);
        if (!file) continue;

        // It may be from a newer release, which can still read it.
        const bool isUnreadable = (*file)->size() > 0 && !trace::readRecordingHeader(**file);
        if (isUnreadable) continue;

        if (numberOf(path) <= m_earlierNumber) ++earlierCount;
        if (earlierCount <= MaxEarlierFiles) {
            m_recording.addOlderFile(std::make_shared<File>(*this, *file));
        } else {
            (*file)->discard();
        }
    }
}

Result<trace::RecordingFilePtr> HistoryWriter::createFile() {
    QDir().mkdir(m_directory, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    const int number = std::max(m_earlierNumber, highestNumberIn(m_directory)) + 1;
    const QString time = QDateTime::currentDateTime().toString(u"yyyy-MM-dd-HHmmss");
    const auto file =
        backend::createRecordingFile(m_directory + u"/%1-%2.qsrec"_s.arg(number, 6, 10, QLatin1Char('0')).arg(time));
    QS_TRY(file);

    m_lastNumber = number;
    return trace::RecordingFilePtr(std::make_shared<File>(*this, *file));
}

void HistoryWriter::updateLimit() {
    const std::uint64_t freeBytes = backend::freeBytesIn(QFileInfo(m_directory).path());
    const std::uint64_t usedBytes = m_recording.diskBytes() + m_keptBytes;
    m_peakBytes = std::max(m_peakBytes, usedBytes);

    const std::uint64_t room = freeBytes + usedBytes;
    const std::uint64_t unreserved = room - std::min(room, backend::ReservedDiskBytes);
    m_isDiskFull = unreserved < std::min(m_maxBytes, MinUsefulBytes);

    std::uint64_t limit = 0;
    if (!m_isDiskFull) {
        limit = std::max({unreserved / 4, std::min(m_peakBytes, unreserved), MinUsefulBytes});
    } else if (m_isClosed) {
        limit = m_recording.diskBytes() + freeBytes / 2;  // The servers need the other half for their next start.
    }
    m_recording.setMaxDiskBytes(std::min(m_maxBytes, limit));
}

void HistoryWriter::close() {
    if (m_isClosed) return;

    m_isClosed = true;
    m_nextRetry = QDeadlineTimer(0);
    flush();
    m_recording.close();
}

void HistoryWriter::append(const trace::Batch& batch) {
    m_recorder.append(batch);

    const bool hasSymptoms = batch.symptoms && !batch.symptoms->empty();
    if (hasSymptoms || !std::ranges::all_of(batch.records, isRoutine))
        m_nextFlush = std::min(m_nextFlush, QDeadlineTimer(100ms));
    if (m_nextFlush.hasExpired() || !batch.violations.empty()) flush();
}

void HistoryWriter::flush() {
    m_nextFlush.setRemainingTime(10s);
    if (m_recording.problem() && m_nextRetry.hasExpired()) {
        m_nextRetry.setRemainingTime(1min);
        m_recording.setFileFactory(std::bind_front(&HistoryWriter::createFile, this));
    }

    updateLimit();
    const bool hasOnlyMemory = !m_isStored && m_recording.diskBytes() == 0;
    if (hasOnlyMemory && !m_recording.problem()) storeBacklog();

    const bool canResume = m_keptBytes > 0 && !m_isDiskFull && !m_recording.problem();
    if (canResume && m_recording.diskBytes() == 0) {
        adoptFiles();
        updateLimit();
    }
    m_recording.flush();
    m_isStored = m_recording.isStored();
}

void HistoryWriter::storeBacklog() {
    const std::size_t first = m_recording.firstSegment();
    if (first == m_recording.lastSegment() || m_recording.maxDiskBytes() <= m_backlogBytes) return;

    std::string bytes = trace::encodeRecordingHeader(m_recording.header());
    for (std::size_t number = first; number < m_recording.lastSegment(); ++number) {
        const auto segment = m_recording.segment(number);
        const auto block = segment ? trace::encodeBlock(**segment) : segment.error();
        if (!block) return;
        bytes += *block;
    }
    bytes += trace::RecordingEndMarker;

    const bool isTooLarge = bytes.size() > m_recording.maxDiskBytes();
    m_backlogBytes = isTooLarge ? bytes.size() : 0;  // The next calls need not encode it until the limit has grown.
    if (isTooLarge) return;

    const auto file = createFile();
    if (!file) return;
    if (!(*file)->append(bytes)) return (*file)->discard();
    m_keptBytes += bytes.size();
}

std::string HistoryWriter::problem() const {
    if (m_isStored || m_maxBytes == 0) return {};
    if (const auto& error = m_recording.problem()) return error->message();
    if (m_recording.maxDiskBytes() < m_maxBytes) return "the disk has too little free space";
    return "the tree and its log are too large for the history's limit of " + std::to_string(m_maxBytes >> 20U) +
           " MiB; raise historyMiB in cluster.json, and restart the cluster";
}

}  // namespace qs::cluster
