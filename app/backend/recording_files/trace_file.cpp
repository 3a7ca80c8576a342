#include "app/backend/recording_files/trace_file.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QRegularExpression>

#include "app/backend/recording_files/recording_files.h"
#include "app/common/save_file.h"

namespace qs::backend {

TraceFile::TraceFile(const QString& name, std::uint64_t maxBytes) : m_name(name), m_maxBytes(maxBytes) {
    check(open());
}

Result<void> TraceFile::open() {
    auto created = io::OutputFile::create(nativePath(m_name), io::FileAccess::OwnerOnly);
    QS_TRY(created);
    m_canReplace = m_file.emplace(std::move(created).value()).replacesFile();
    return {};
}

bool TraceFile::write(trace::Recording& recording) {
    const std::uint64_t lastSeq = recording.summary(recording.lastSegment()).lastSeq;
    if (std::exchange(m_lastSeq, lastSeq) == lastSeq && m_reader) return true;
    return check(m_reader ? appendNewBlocks(recording) : startFile(recording));
}

Result<void> TraceFile::startFile(trace::Recording& recording) {
    const auto contents = recording.contents();
    QS_TRY(contents);

    m_size = 0;
    for (const trace::FileRange& range : std::span(*contents).first(contents->size() - 1)) {  // without the trailer
        const auto bytes = range.file->read(range.offset, range.size);
        QS_TRY(bytes);
        QS_TRY(m_file->write(*bytes));
        m_size += range.size;
    }

    m_reader.emplace(recording, recording.lastSegment(), trace::Compression::Fast).skipToEnd();
    return m_file->commit();
}

Result<void> TraceFile::appendNewBlocks(trace::Recording& recording) {
    for (;;) {
        const bool hasGap = m_reader->isOvertaken();
        const auto block = m_reader->next();
        QS_TRY(block);
        if (block->empty()) return {};

        m_size += block->size();
        const bool isFull = m_size + trace::RecordingEndMarker.size() > m_maxBytes;
        if (m_canReplace && (hasGap || isFull)) {
            QS_TRY(open());
            return startFile(recording);
        }
        QS_TRY(m_file->write(*block));
    }
}

bool TraceFile::close(trace::Recording& recording) {
    return check(appendNewBlocks(recording)) && check(m_file->write(recording.trailer()));
}

bool TraceFile::check(const Result<void>& written) {
    if (const auto error = written.failure())
        m_error = "cannot write the trace to " + (error->location.empty() ? m_name.toStdString() + ": " : "") +
                  error->message();
    return written.ok();
}

Result<QString> saveFailedRun(const trace::Recording& recording, QString path, const QString& scenarioName) {
    using namespace Qt::StringLiterals;
    constexpr qsizetype MaxFilesPerScenario = 20;

    QDir directory(u"quorumscope-failures"_s);
    QStringList earlier;
    if (path.isEmpty()) {
        const QRegularExpression own(u'^' + QRegularExpression::escape(scenarioName) +
                                     uR"(-\d{8}-\d{6}-\d+\.qsrec$)"_s);
        earlier = directory.entryList(QDir::Files, QDir::Time).filter(own);
        const QString time = QDateTime::currentDateTime().toString(u"yyyyMMdd-HHmmss");
        path = directory.filePath(
            u"%1-%2-%3.qsrec"_s.arg(scenarioName, time, QString::number(QCoreApplication::applicationPid())));
    }

    QDir().mkpath(QFileInfo(path).path());
    const auto contents = recording.contents();
    QS_TRY(contents);
    QS_TRY(saveRecording(*contents, path, [](int) { return true; }));

    for (const QString& name : earlier.mid(MaxFilesPerScenario - 1))
        directory.remove(name);
    return path;
}

}  // namespace qs::backend
