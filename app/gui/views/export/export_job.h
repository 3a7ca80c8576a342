// Runs an export from the event loop, because the views read a long trace in time slices. The file is written in the
// last step, so an error or a cancellation leaves an existing file intact.
#pragma once

#include <QTimer>

#include "app/gui/views/export/exporters.h"

namespace qs::views {

class ExportJob : public QObject {
    Q_OBJECT
public:
    /// Starts the export. Destroying the job cancels it. If `file` is empty, only bytes() receives the result. `slide`
    /// must outlive the job.
    ExportJob(const model::ViewContext& context, Slide& slide, const ExportRequest& request, QString file);

    const QByteArray& bytes() const { return m_bytes; }

signals:
    /// `error` is empty on success. A receiver may destroy the job.
    void finished(const QString& error);

private:
    void step();
    Result<void> write();

    Slide& m_slide;
    const ExportRequest m_request;
    const QString m_path;
    std::optional<SequenceExcerpt> m_excerpt;  ///< Set if the request is for a sequence diagram.
    bool m_hasTraceRestarted = false;          ///< m_excerpt has become invalid.
    QByteArray m_bytes;
    QTimer m_timer;
};

}  // namespace qs::views
