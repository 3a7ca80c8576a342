// Loads a scenario file on a background thread with a cancelable progress dialog. A day-long run takes several seconds
// to load, and the UI stays responsive meanwhile.
#pragma once

#include <QObject>
#include <QPointer>
#include <QThread>
#include <QTimer>
#include <atomic>
#include <functional>
#include <memory>
#include <optional>

#include "app/backend/simulator/scenario_file.h"

class QProgressDialog;
class QWidget;

namespace qs::app {

class ScenarioLoader : public QObject {
    Q_OBJECT
public:
    using LoadedCallback = std::function<void(const Result<scenario::Scenario>& scenario)>;
    /// Starts loading. When the file has been read, calls `onLoaded` and deletes this object. If the user cancels,
    /// `onLoaded` is not called. `window` is the parent of the dialog.
    ScenarioLoader(const QString& file, QWidget& window, LoadedCallback onLoaded);
    /// Cancels loading without calling `onLoaded`.
    ~ScenarioLoader() override;

private:
    void finish();

    const LoadedCallback m_done;
    QPointer<QProgressDialog> m_dialog;
    QTimer m_progressTimer;  ///< Periodically updates the progress dialog from m_percent.
    std::atomic<int> m_percent = 0;
    std::atomic<bool> m_keepReading = true;                ///< Cleared to cancel the thread.
    std::optional<Result<scenario::Scenario>> m_scenario;  ///< Set by the thread when it finishes.
    std::unique_ptr<QThread> m_thread;
};

}  // namespace qs::app
