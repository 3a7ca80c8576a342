#include "app/gui/ui/widgets/background_task.h"

#include <QProgressDialog>

#include "app/common/handoff.h"

namespace qs::ui {

namespace {

constexpr int PollIntervalMs = 50;
constexpr int DialogDelayMs = 300;  ///< The progress dialog appears only if the work takes longer than this.

}  // namespace

BackgroundTask::BackgroundTask(const QString& title, const QString& label, QWidget& window, Work work)
    : m_dialog(new QProgressDialog(label, tr("&Cancel"), 0, 100, &window)) {
    m_dialog->setWindowTitle(title);
    m_dialog->setMinimumDuration(DialogDelayMs);
    m_dialog->setAutoClose(false);
    m_dialog->setAutoReset(false);
    m_dialog->setValue(0);
    connect(m_dialog, &QProgressDialog::canceled, this, [this] { m_isCanceled = true; });

    connect(&m_progressTimer, &QTimer::timeout, this, [this] {
        if (m_dialog) m_dialog->setValue(m_percent);
    });
    m_progressTimer.start(PollIntervalMs);

    m_thread.reset(QThread::create([this, work = std::move(work)] {
        m_present = work([this](int percent) {
            m_percent = percent;
            return !m_isCanceled;
        });
        handoff::releaseFence();
    }));
    connect(m_thread.get(), &QThread::finished, this, &BackgroundTask::finish);
    m_thread->start();
}

BackgroundTask::~BackgroundTask() {
    m_isCanceled = true;
    m_thread->wait();
    delete m_dialog;
}

QProgressDialog& BackgroundTask::dialog() {
    return *m_dialog;
}

void BackgroundTask::finish() {
    m_thread->wait();
    handoff::acquireFence();

    m_progressTimer.stop();
    delete m_dialog;  // Delete the dialog now, or it could appear next to one that presents the result.

    const std::function<void()> present = std::move(m_present);
    deleteLater();
    if (!m_isCanceled) present();
}

}  // namespace qs::ui

#include "moc_background_task.cpp"
