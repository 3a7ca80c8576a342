#include "app/gui/views/export/export_job.h"

#include "app/common/save_file.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/translation.h"

namespace qs::views {

ExportJob::ExportJob(const model::ViewContext& context, Slide& slide, const ExportRequest& request, QString file)
    : m_slide(slide), m_request(request), m_path(std::move(file)) {
    if (request.isSequenceDiagram) m_excerpt.emplace(context, request.from, request.to);

    connect(&context.run.index, &model::TraceIndex::restarted, this, [this] { m_hasTraceRestarted = true; });
    connect(&m_timer, &QTimer::timeout, this, &ExportJob::step);
    m_timer.start(0);
}

void ExportJob::step() {
    if (!m_hasTraceRestarted) {
        const bool isReady = m_excerpt ? m_excerpt->readMore() : m_slide.isReady();
        if (!isReady) return;
    }

    m_timer.stop();
    const std::optional<Error> error = write().failure();
    emit finished(error ? translated(*error) : QString());
}

Result<void> ExportJob::write() {
    if (m_hasTraceRestarted) return plainError(tr("the history in memory has changed; try again"));

    const Result<QByteArray> bytes = m_excerpt ? exportSequence(*m_excerpt, m_request) : exportView(m_slide, m_request);
    QS_TRY(bytes);
    m_bytes = *bytes;

    if (m_path.isEmpty()) return {};
    return saveFile(m_path, m_bytes, io::FileAccess::OwnerOnly);  // It shows values, whatever their ACLs.
}

}  // namespace qs::views

#include "moc_export_job.cpp"
