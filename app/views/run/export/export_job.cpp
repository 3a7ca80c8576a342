#include "app/views/run/export/export_job.h"

#include "app/common/plain_error.h"
#include "app/common/save_file.h"
#include "app/model/store/text.h"

namespace qs::views {

ExportJob::ExportJob(const model::ViewContext& context, Slide& slide, const ExportRequest& request, const QString& file)
    : m_state(context.run.viewState), m_originalCursor(m_state.cursor()), m_slide(slide), m_path(file) {
    m_exporter = makeExporter(context, slide, request);
    connect(&context.run.index, &model::TraceIndex::restarted, this, [this] { m_hasTraceRestarted = true; });
    connect(&m_timer, &QTimer::timeout, this, &ExportJob::step);
    m_timer.start(0);
}

ExportJob::~ExportJob() {
    stop();
}

void ExportJob::step() {
    if (!m_slide.isReady()) return;
    const auto error = writeMore().failure();
    if (!error && !m_exporter->isDone()) return emit progressed(m_exporter->percentDone());
    stop();
    emit finished(error ? model::translated(*error) : QString());
}

Result<void> ExportJob::writeMore() {
    if (m_hasTraceRestarted) return plainError(tr("the history in memory has changed; try again"));
    if (!m_file && !m_path.isEmpty()) {
        auto file = io::OutputFile::create(nativePath(m_path));
        if (!file) return file.error();
        m_file.emplace(std::move(file).value());
    }
    const Result<QByteArray> bytes = m_exporter->next();
    if (!bytes) return bytes.error();
    if (!m_file) {
        m_bytes += *bytes;
        return {};
    }
    QS_TRY(m_file->write(bytes->toStdString()));
    return m_exporter->isDone() ? m_file->commit() : Result<void>();
}

void ExportJob::stop() {
    if (!m_exporter) return;
    m_timer.stop();
    m_exporter.reset();
    m_file.reset();
    if (m_state.cursor() != m_originalCursor) m_state.setCursor(m_originalCursor);
}

}  // namespace qs::views

#include "moc_export_job.cpp"
