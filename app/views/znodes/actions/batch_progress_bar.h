// Strip that shows the progress of a series of writes, with a button that stops the series, and what became of the last
// action. It is hidden while there is neither.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/views/znodes/actions/write_batch.h"

class QLabel;
class QProgressBar;
class QPushButton;

namespace qs::app {

class BatchProgressBar : public QWidget {
    Q_OBJECT
public:
    explicit BatchProgressBar(WriteBatch& batch, QWidget* parent = nullptr);

    /// Shows a sentence for a few seconds, in place of the progress.
    void showResult(const QString& message);

private:
    void refresh();

    WriteBatch& m_batch;
    QLabel* m_label;
    QProgressBar* m_bar;
    QPushButton* m_stop;
    QTimer m_messageTimer;  ///< runs while a sentence is shown
};

}  // namespace qs::app
