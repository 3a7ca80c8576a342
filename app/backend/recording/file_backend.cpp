#include "app/backend/recording/file_backend.h"

#include "app/backend/recording/recording_files.h"
#include "app/common/save_file.h"
#include "engine/base/phrases.h"
#include "engine/trace/stream/stream_writer.h"

namespace qs::app {

namespace {

constexpr std::size_t RecordsPerRead = 4096;

Result<std::string> readStartOf(const QString& path, std::size_t count) {
    const auto file = openRecordingFile(path);
    return file ? (*file)->read(0, count) : file.error();
}

Error errorInFile(const QString& path, const Error& error) {
    return {path.toStdString(), error.message()};
}

}  // namespace

bool isRecordedTrace(const QString& path) {
    if (path.isEmpty()) return false;
    const auto start = readStartOf(path, trace::RecordingMagic.size());
    return start && (*start == trace::RecordingMagic || start->starts_with(trace::StreamMagic));
}

Result<FileBackendOptions> readFileBackendOptions(const QString& path) {
    const auto start = readStartOf(path, trace::MaxRecordingHeaderBytes);
    if (!start) return start.error();
    if (start->starts_with(trace::StreamMagic)) {
        const auto reader = trace::StreamReader::open(*start);
        if (!reader) return errorInFile(path, reader.error());
        return FileBackendOptions{path, FileBackendOptions::Format::TraceStream, {reader->settings()}};
    }
    std::size_t headerBytes = 0;
    const auto header = trace::decodeRecordingHeader(*start, headerBytes);
    if (!header) return errorInFile(path, header.error());
    return FileBackendOptions{path, FileBackendOptions::Format::Recording, *header};
}

FileBackend::FileBackend(FileBackendOptions options)
    : m_options(std::move(options)), m_checker(m_options.header.settings) {
    connect(&m_readTimer, &QTimer::timeout, this, &FileBackend::readNextBatch);
}

void FileBackend::start() {
    const auto error = m_options.format == FileBackendOptions::Format::Recording ? openRecording() : openStream();
    if (error) emit startFailed(errorInFile(m_options.path, *error).message());
}

std::optional<Error> FileBackend::openRecording() {
    const auto file = openRecordingFile(m_options.path);
    if (!file) return Error{{}, file.error().text};
    auto opened = trace::Recording::open(*file, check::CheckerSuite(m_options.header.settings).statuses());
    if (!opened) return opened.error();
    const auto recording = std::make_shared<trace::Recording>(std::move(opened).value());
    const trace::EnsembleSettings& settings = recording->header().settings;
    if (settings.membership != m_options.header.settings.membership ||
        settings.protocol != m_options.header.settings.protocol)
        return Error{"byte 0", "the file has changed since it was opened"};
    emit recordingOpened(recording);
    return std::nullopt;
}

std::optional<Error> FileBackend::openStream() {
    const auto mapped = platform::mapFile(nativePath(m_options.path).string());
    if (!mapped) return Error{{}, mapped.error().text};
    m_stream = *mapped;
    auto reader = trace::StreamReader::open({m_stream.data.get(), m_stream.size});
    if (!reader) return reader.error();
    if (reader->settings().membership != m_options.header.settings.membership)
        return Error{"byte 0", "the file has changed since it was opened"};
    m_reader = std::move(reader).value();
    m_readTimer.start();
    return std::nullopt;
}

void FileBackend::readNextBatch() {
    auto read = m_reader->next(RecordsPerRead);
    if (!read) emit traceDamaged(read.error().message());
    trace::Batch batch = read ? std::move(read).value() : trace::Batch();
    if (batch.records.empty()) {
        m_readTimer.stop();
        m_reader.reset();
        m_stream = {};
    }
    try {
        m_checker.check(batch);
    } catch (const std::logic_error& error) {  // The records are well-formed, but contradict each other.
        m_readTimer.stop();
        emit traceDamaged(error.what());
        batch = {};
    }
    emitBatch(std::make_shared<const trace::Batch>(std::move(batch)));
}

Text FileBackend::unsupportedReason(const command::Command&) const {
    return makeText<Phrase::RecordingIsReadOnly>();
}

void FileBackend::execute(const command::Command& command, trace::CommandSource) {
    emit commandFinished(QString::fromStdString(command::formatRedacted(command)), false, unsupportedReason(command));
}

void FileBackend::reportStatus() {
    emit statusReported(QString::fromStdString(makeText<Phrase::RecordingIsReadOnly>().english));
}

}  // namespace qs::app

#include "moc_file_backend.cpp"
