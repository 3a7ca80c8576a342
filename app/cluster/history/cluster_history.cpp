#include "app/cluster/history/cluster_history.h"

#include <QDateTime>
#include <QDir>
#include <algorithm>

#include "app/recording/recording_files.h"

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
    return as<MessageSent>(r) || as<MessageReceived>(r) || as<TimerSet>(r) || as<TimerFired>(r);
}

}  // namespace

QStringList historyFiles(const QString& directory) {
    QStringList out;
    for (const QFileInfo& file : QDir(directory).entryInfoList({u"[0-9]*-*.qsrec"_s}, QDir::Files | QDir::NoSymLinks))
        out << file.filePath();
    std::ranges::stable_sort(out, {}, numberOf);
    return out;
}

Result<trace::Recording> openHistory(const QString& directory) {
    const QStringList paths = historyFiles(directory);
    std::vector<trace::RecordingFilePtr> files;
    std::int64_t startUnixMs = 0;
    for (auto path = paths.rbegin(); path != paths.rend(); ++path) {
        const auto file = recording::openRecordingFile(*path);
        const auto header = file ? trace::readRecordingHeader(**file) : file.error();
        if (!header && files.empty()) continue;  // The daemon was killed just after creating the file.
        if (!header || (!files.empty() && header->startUnixMs != startUnixMs)) break;
        startUnixMs = header->startUnixMs;
        files.insert(files.begin(), *file);
    }
    auto out = files.empty() ? Error{{}, "the cluster has no history"} : recording::openRecordingIn(files);
    if (!out) return Error{directory.toStdString(), out.error().message()};
    return out;
}

HistoryWriter::HistoryWriter(QString directory, const trace::RecordingHeader& header, std::uint64_t maxBytes)
    : m_directory(std::move(directory)),
      m_maxBytes(maxBytes),
      m_recording(header, std::bind_front(&HistoryWriter::createFile, this), maxBytes),
      m_recorder(m_recording, trace::Recorder::LongSegmentRecords, trace::Recorder::Checkpoints::Rare) {
    const QStringList earlier = historyFiles(m_directory);
    if (!earlier.isEmpty()) m_lastNumber = numberOf(earlier.last());
    for (qsizetype age = 0; age < earlier.size(); ++age) {
        const auto file =
            recording::openRecordingFile(earlier[earlier.size() - 1 - age], recording::FileOwnership::Owned);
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
    return recording::createRecordingFile(m_directory +
                                          u"/%1-%2.qsrec"_s.arg(++m_lastNumber, 6, 10, QLatin1Char('0')).arg(time));
}

std::uint64_t HistoryWriter::allowedBytes() const {
    const std::uint64_t room = recording::freeBytesIn(QFileInfo(m_directory).path()) + m_recording.diskBytes();
    return std::min(m_maxBytes, (room - std::min(room, recording::ReservedDiskBytes)) / 4);
}

void HistoryWriter::append(const trace::Batch& batch) {
    m_recorder.append(batch);
    if (!std::ranges::all_of(batch.records, isRoutine)) m_nextFlush = std::min(m_nextFlush, QDeadlineTimer(100ms));
    if (!m_nextFlush.hasExpired()) return;
    m_nextFlush.setRemainingTime(10s);
    if (m_recording.problem() && m_nextRetry.hasExpired()) {
        m_nextRetry.setRemainingTime(1min);
        m_recording.setFileFactory(std::bind_front(&HistoryWriter::createFile, this));
    }
    m_recording.setMaxDiskBytes(allowedBytes());
    m_recording.flush();
    m_isStored = m_recording.isStored();
}

std::string HistoryWriter::problem() const {
    if (m_isStored || m_maxBytes == 0) return {};
    if (const auto& error = m_recording.problem()) return error->message();
    if (m_recording.maxDiskBytes() < m_maxBytes) return "the disk has too little free space";
    return "the tree is too large for the history's limit of " + std::to_string(m_maxBytes >> 20U) +
           " MiB; raise historyMiB in cluster.json, and restart the cluster";
}

}  // namespace qs::cluster
