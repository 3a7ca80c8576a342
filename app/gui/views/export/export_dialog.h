// Asks what to export, shows a preview, and saves or copies the result. While the dialog is open, the window stays at
// the moment that it showed.
#pragma once

#include <QDialog>

#include "app/gui/views/export/export_job.h"
#include "app/gui/views/timeline/time_band_index.h"

class QComboBox;
class QDoubleSpinBox;
class QLabel;
class QPushButton;
class QRadioButton;

namespace qs::views {

class ExportDialog : public QDialog {
    Q_OBJECT
public:
    /// `view` is passed to Slide. The dialog deletes itself when it closes.
    ExportDialog(const model::ViewContext& context, QWidget* view, const QString& title, QWidget* parent);
    ~ExportDialog() override;

    /// Also cancels a running export.
    void done(int result) override;

private:
    struct Span {
        VirtualTime from;
        VirtualTime to;
    };

    QWidget* createOptions();
    void addSpans(const TimeBandIndex& timeline);
    void showContent();
    void showSpan();
    void updatePreview();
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
    QRadioButton* m_viewButton;
    QRadioButton* m_sequenceButton;
    QComboBox* m_format;
    QComboBox* m_spanBox;
    QDoubleSpinBox* m_from;
    QDoubleSpinBox* m_to;
    QWidget* m_options = nullptr;
    QLabel* m_preview;
    QLabel* m_message;
    QPushButton* m_copy = nullptr;
    QPushButton* m_save = nullptr;
    std::unique_ptr<ExportJob> m_job;  ///< Produces the preview or the result.
};

}  // namespace qs::views
