// Strip that shows the progress of a series of writes, with a button that stops the series, and what became of the last
// action. It is hidden while there is neither.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/views/znodes/actions/write_run.h"

class QLabel;
class QProgressBar;
class QPushButton;

namespace qs::app {

class RunStrip : public QWidget {
    Q_OBJECT
public:
    explicit RunStrip(WriteRun& run, QWidget* parent = nullptr);

    /// Shows a sentence for a few seconds, in place of the progress.
    void tell(const QString& sentence);

private:
    void refresh();

    WriteRun& m_run;
    QLabel* m_label;
    QProgressBar* m_bar;
    QPushButton* m_stop;
    QTimer m_told;  ///< runs while a sentence is shown
};

}  // namespace qs::app
