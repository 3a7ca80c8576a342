// Asks what to export, shows a preview, and saves or copies the result. While the dialog is open, the window stays at
// the moment that it showed.
#pragma once

#include <QDialog>

#include "app/views/history/timeline/time_band_index.h"
#include "app/views/run/export/export_job.h"

class QButtonGroup;
class QComboBox;
class QDoubleSpinBox;
class QLabel;
class QProgressBar;
class QPushButton;

namespace qs::views {

class ExportDialog : public QDialog {
    Q_OBJECT
public:
    /// `view` is passed to Slide. The dialog
    /// deletes itself when it closes.
    ExportDialog(const model::ViewContext& context, QWidget* view, const QString& title, QWidget* parent);
    ~ExportDialog() override;

    using JobFactory = std::function<Result<std::shared_ptr<ExportJob>>(const QString& file)>;
    /// Offers the whole lesson as a web page. While the lesson is in progress, that replaces the page of the run so
    /// far.
    void offerLessonPage(JobFactory startJob, bool isInProgress);

    /// Cancels a running export, or else closes the dialog.
    void reject() override;
    void done(int result) override;

private:
    enum class Content { View, SequenceDiagram, Animation, WebPage, LessonPage };
    struct Span {
        VirtualTime from;
        VirtualTime to;
    };

    QWidget* createOptions();
    void addSpans(const TimeBandIndex& timeline);
    void showContent();
    void showSpan();
    void updatePreview();
    Content content() const;
    ExportRequest request() const;
    void save();
    /// Exports to `file`, or to the clipboard if `file` is empty.
    void start(const QString& file);
    void showBusy(bool isBusy);

    const model::ViewContext m_context;
    const QString m_title;
    const bool m_wasLive;
    Slide m_slide;
    std::vector<Span> m_spans;  ///< One for each item of m_spanBox except the last.
    int m_lastElection = 0;     ///< An item of m_spanBox.
    bool m_hasChosenSpan = false;
    QButtonGroup* m_contents;
    QComboBox* m_format;
    QComboBox* m_spanBox;
    QDoubleSpinBox* m_from;
    QDoubleSpinBox* m_to;
    QWidget* m_options = nullptr;
    QLabel* m_preview;
    QLabel* m_message;
    QProgressBar* m_progress;
    QPushButton* m_copy = nullptr;
    QPushButton* m_save = nullptr;
    std::unique_ptr<ExportJob> m_previewJob;
    std::shared_ptr<ExportJob> m_job;
    JobFactory m_startLessonJob;
};

}  // namespace qs::views
