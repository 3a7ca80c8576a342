// Reads a scenario file on a thread of its own, shows how far it is, and can be cancelled. A saved run of a day takes
// seconds to read; the window stays usable meanwhile.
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
    using Done = std::function<void(const Result<scenario::Scenario>& scenario)>;
    /// Begins to read. Calls `done` and deletes this object once the file is read, or only deletes this object if the
    /// user cancels. `window` becomes the parent of the dialog.
    ScenarioLoader(const QString& file, QWidget& window, Done done);
    /// Gives up what is not read yet; `done` is not called.
    ~ScenarioLoader() override;

private:
    void finish();

    const Done m_done;
    QPointer<QProgressDialog> m_dialog;
    QTimer m_progressTimer;                                ///< timer for the next look at m_percent
    std::atomic<int> m_percent = 0;                        ///< part of the file that is read
    std::atomic<bool> m_keepReading = true;                ///< false: the thread gives up
    std::optional<Result<scenario::Scenario>> m_scenario;  ///< set by the thread at its end
    std::unique_ptr<QThread> m_thread;
};

}  // namespace qs::app
