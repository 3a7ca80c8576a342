// Runs long work, such as reading or saving a file, on its own thread with a cancelable progress dialog.
#pragma once

#include <QObject>
#include <QPointer>
#include <QThread>
#include <QTimer>
#include <atomic>
#include <functional>
#include <memory>

class QProgressDialog;
class QWidget;

namespace qs::ui {

class BackgroundTask : public QObject {
    Q_OBJECT
public:
    /// Takes the percentage done, and returns false if the user has canceled.
    using Progress = std::function<bool(int)>;
    /// Runs on the task's thread, and returns the function that presents its result on the GUI thread.
    using Work = std::function<std::function<void()>(const Progress& progress)>;

    /// Starts the work. When it ends, presents its result unless the user has canceled, and deletes this object.
    /// `window` is the parent of the dialog.
    BackgroundTask(const QString& title, const QString& label, QWidget& window, Work work);
    /// Cancels the work without presenting its result.
    ~BackgroundTask() override;

    QProgressDialog& dialog();

private:
    void finish();

    QPointer<QProgressDialog> m_dialog;
    QTimer m_progressTimer;  ///< Periodically updates the progress dialog from m_percent.
    std::atomic<int> m_percent = 0;
    std::atomic<bool> m_isCanceled = false;
    std::function<void()> m_present;  ///< Set by the thread when it finishes.
    std::unique_ptr<QThread> m_thread;
};

}  // namespace qs::ui
