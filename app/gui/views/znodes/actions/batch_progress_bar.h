// Shows the progress of a write batch with a Stop button, or the result of the last action. Hidden when there is
// nothing to show.
#pragma once

#include <QWidget>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/views/znodes/actions/write_batch.h"

class QLabel;
class QProgressBar;
class QPushButton;

namespace qs::views {

class BatchProgressBar : public QWidget {
    Q_OBJECT
public:
    explicit BatchProgressBar(WriteBatch& batch, QWidget* parent = nullptr);

    /// Shows a message for a few seconds in place of the progress bar.
    void showResult(const QString& message);

private:
    void refresh();

    WriteBatch& m_batch;
    QLabel* m_label;
    QProgressBar* m_bar;
    QPushButton* m_stop;
    ui::SingleShotTimer m_messageTimer{this, &BatchProgressBar::refresh};  ///< Active while a message is shown.
};

}  // namespace qs::views
