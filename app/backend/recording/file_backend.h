// A read-only backend that shows a file: a recording, or a trace stream from the --trace option.
//
// A recording has an index, so it is handed over at once. A trace stream has none. It is read from start to end, and
// its invariants are checked on the way.
#pragma once

#include <QTimer>

#include "app/backend/api/backend.h"
#include "engine/base/platform/platform.h"
#include "engine/invariants/stream_checker.h"
#include "engine/trace/stream/stream_reader.h"

namespace qs::app {

struct FileBackendOptions {
    enum class Format : std::uint8_t { Recording, TraceStream };

    QString path;
    Format format = Format::Recording;
    trace::RecordingHeader header;
};

/// Returns true if the file starts with the signature of a recording or of a trace stream.
bool isRecordedTrace(const QString& path);
/// Reads the header of a recording or trace stream. Errors name the file and the byte offset.
Result<FileBackendOptions> readFileBackendOptions(const QString& path);

inline Capabilities capabilitiesOf(const FileBackendOptions& options) {
    return {.tracesAllReads = options.header.tracesAllReads, .isReadOnly = true};
}
inline trace::EnsembleSettings settingsOf(const FileBackendOptions& options) {
    return options.header.settings;
}

class FileBackend : public Backend {
    Q_OBJECT
public:
    explicit FileBackend(FileBackendOptions options);

    void start() override;
    void stop() override { m_readTimer.stop(); }
    void execute(const command::Command& command, trace::CommandSource source) override;
    void reportStatus() override;
    Text unsupportedReason(const command::Command&) const override;
    bool isLoading() const override { return m_readTimer.isActive(); }

private:
    std::optional<Error> openRecording();
    std::optional<Error> openStream();
    void readNextBatch();

    const FileBackendOptions m_options;
    platform::MappedFile m_stream;
    std::optional<trace::StreamReader> m_reader;
    check::StreamChecker m_checker;
    QTimer m_readTimer{this};
};

}  // namespace qs::app
