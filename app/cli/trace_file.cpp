#include "app/cli/trace_file.h"

#include "app/common/save_file.h"

namespace qs::app {

TraceFile::TraceFile(const QString& name, const trace::EnsembleSettings& settings) : m_writer(m_bytes, settings) {
    if (auto created = io::OutputFile::create(nativePath(name))) {
        m_file.emplace(std::move(created).value());
    } else {
        fail(created.error());
    }
}

bool TraceFile::write(const trace::Batch& batch) {
    m_writer.write(batch);
    std::optional<Error> error = m_file->write(m_bytes);
    if (!error) error = m_file->commit();
    if (error) fail(*error);
    m_bytes.clear();
    return m_errorString.isEmpty();
}

void TraceFile::fail(const Error& error) {
    m_errorString =
        QString::fromStdString("cannot write the trace to " + error.location.english + ": " + error.text.english);
}

}  // namespace qs::app
