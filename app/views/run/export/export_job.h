// Runs an Exporter from the event loop. The file is replaced only when the export is complete, so an error or a
// cancellation leaves no partial file.
#pragma once

#include <QTimer>

#include "app/views/run/export/exporters.h"
#include "engine/base/io/output_file.h"

namespace qs::views {

class ExportJob : public QObject {
    Q_OBJECT
public:
    /// Starts the export. If `file` is empty, bytes() receives the result. `slide` must outlive the job.
    ExportJob(const model::ViewContext& context, Slide& slide, const ExportRequest& request, const QString& file);
    /// Cancels the export if it has not finished.
    ~ExportJob() override;

    const QByteArray& bytes() const { return m_bytes; }

signals:
    void progressed(int percent);
    /// `error` is empty on success. The cursor is back where it was.
    void finished(const QString& error);

private:
    void step();
    Result<void> writeMore();
    void stop();

    model::ViewState& m_state;
    const std::optional<Cursor> m_originalCursor;
    Slide& m_slide;
    const QString m_path;
    std::optional<io::OutputFile> m_file;
    QByteArray m_bytes;
    std::unique_ptr<Exporter> m_exporter;  ///< Null once the job has ended.
    bool m_hasTraceRestarted = false;
    QTimer m_timer;
};

}  // namespace qs::views
