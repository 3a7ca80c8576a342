#include "app/cli/trace_file.h"

#include "app/common/save_file.h"

namespace qs::app {

TraceFile::TraceFile(const QString& name, std::uint64_t maxBytes) : m_name(name), m_maxBytes(maxBytes) {
    check(open());
}

Result<void> TraceFile::open() {
    auto created = io::OutputFile::create(nativePath(m_name), io::FileAccess::OwnerOnly);
    if (!created) return created.error();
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
    if (!contents) return contents.error();
    m_size = 0;
    for (const trace::FileRange& range : std::span(*contents).first(contents->size() - 1)) {  // without the trailer
        const auto bytes = range.file->read(range.offset, range.size);
        QS_TRY(bytes ? m_file->write(*bytes) : bytes.error());
        m_size += range.size;
    }
    m_reader.emplace(recording, recording.lastSegment(), trace::Compression::Fast).skipToEnd();
    return m_file->commit();
}

Result<void> TraceFile::appendNewBlocks(trace::Recording& recording) {
    for (;;) {
        const bool hasGap = m_reader->isOvertaken();
        const auto block = m_reader->next();
        if (!block) return block.error();
        if (block->empty()) return {};
        m_size += block->size();
        if (m_canReplace && (hasGap || m_size + trace::RecordingEndMarker.size() > m_maxBytes)) {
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

}  // namespace qs::app
