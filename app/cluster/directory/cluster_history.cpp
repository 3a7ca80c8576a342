#include "app/cluster/directory/cluster_history.h"

#include <QDateTime>
#include <QDir>
#include <algorithm>

#include "app/backend/recording_files/recording_files.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/overload.h"
#include "engine/invariants/checker.h"

namespace qs::cluster {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Each file of an earlier run takes a file descriptor.
constexpr qsizetype MaxEarlierFiles = 50;

int numberOf(const QString& path) {
    return QFileInfo(path).fileName().section(u'-', 0, 0).toInt();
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
    std::erase_if(runs, [](const StoredRun& run) { return run.startUnixMs == 0; });
    if (runs.empty()) return Error{directory.toStdString(), "the cluster has no history"};

    return takeLastPart(runs.back().paths);
}

HistoryWriter::HistoryWriter(QString directory, const trace::RecordingHeader& header, std::uint64_t maxBytes)
    : m_directory(std::move(directory)),
      m_maxBytes(maxBytes),
      m_recording(header, std::bind_front(&HistoryWriter::createFile, this), maxBytes),
      m_recorder(m_recording, trace::Recorder::LongSegmentRecords, trace::Recorder::Checkpoints::Rare) {
    const QStringList earlier = historyFiles(m_directory);
    if (!earlier.isEmpty()) m_lastNumber = numberOf(earlier.last());

    for (qsizetype age = 0; age < earlier.size(); ++age) {
        const auto file = backend::openRecordingFile(earlier[earlier.size() - 1 - age], backend::FileOwnership::Owned);
        if (!file) continue;

        if (age < MaxEarlierFiles) {
            m_recording.addOlderFile(*file);
        } else {
            (*file)->discard();
        }
    }

    m_recording.setMaxDiskBytes(allowedBytes());
}

Result<trace::RecordingFilePtr> HistoryWriter::createFile() {
    QDir().mkdir(m_directory, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    const QString time = QDateTime::currentDateTime().toString(u"yyyy-MM-dd-HHmmss");
    return backend::createRecordingFile(m_directory +
                                        u"/%1-%2.qsrec"_s.arg(++m_lastNumber, 6, 10, QLatin1Char('0')).arg(time));
}

std::uint64_t HistoryWriter::allowedBytes() const {
    const std::uint64_t room = backend::freeBytesIn(QFileInfo(m_directory).path()) + m_recording.diskBytes();
    const std::uint64_t unreserved = room - std::min(room, backend::ReservedDiskBytes);
    return std::min(m_maxBytes, unreserved / 4);
}

HistoryWriter::~HistoryWriter() {
    m_nextRetry = QDeadlineTimer(0);
    flush();
    m_recording.close();
}

void HistoryWriter::append(const trace::Batch& batch) {
    m_recorder.append(batch);

    const bool hasSymptoms = batch.symptoms && !batch.symptoms->empty();
    if (hasSymptoms || !std::ranges::all_of(batch.records, isRoutine))
        m_nextFlush = std::min(m_nextFlush, QDeadlineTimer(100ms));
    if (m_nextFlush.hasExpired()) flush();
}

void HistoryWriter::flush() {
    m_nextFlush.setRemainingTime(10s);
    if (m_recording.problem() && m_nextRetry.hasExpired()) {
        m_nextRetry.setRemainingTime(1min);
        m_recording.setFileFactory(std::bind_front(&HistoryWriter::createFile, this));
    }

    m_recording.setMaxDiskBytes(allowedBytes());
    const bool hasOnlyMemory = !m_isStored && m_recording.diskBytes() == 0;
    if (hasOnlyMemory && !m_recording.problem()) storeBacklog();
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
    m_recording.addOlderFile(*file);
}

std::string HistoryWriter::problem() const {
    if (m_isStored || m_maxBytes == 0) return {};
    if (const auto& error = m_recording.problem()) return error->message();
    if (m_recording.maxDiskBytes() < m_maxBytes) return "the disk has too little free space";
    return "the tree is too large for the history's limit of " + std::to_string(m_maxBytes >> 20U) +
           " MiB; raise historyMiB in cluster.json, and restart the cluster";
}

}  // namespace qs::cluster
