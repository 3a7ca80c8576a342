// A running ensemble, simulated or real. A backend receives commands and emits the trace in batches. Optional features
// are separate interfaces (controls.h); Capabilities lists the ones that a backend supports.
//
// A backend lives on its own thread. Other threads call it through BackendHandle and receive its signals through queued
// connections.
#pragma once

#include <QObject>
#include <QString>
#include <atomic>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>

#include "app/backend/api/controls.h"
#include "app/common/capabilities.h"
#include "app/common/clients.h"
#include "app/common/handoff.h"
#include "app/common/server_status.h"
#include "app/common/usage.h"
#include "engine/base/lesson.h"
#include "engine/base/text.h"
#include "engine/simulation/scenario/report.h"
#include "engine/simulation/simulator/simulator.h"
#include "engine/trace/command/command.h"
#include "engine/trace/recording/recording.h"

namespace qs::backend {

/// The signals that belong to TimeControl.
class TimeSignals : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

signals:
    /// `speed` is in virtual seconds per real second. `reason` is "paused", "slow: messages in flight" or a speed such
    /// as "2x". It is empty for a backend that runs in real time.
    void speedChanged(double speed, const qs::Text& reason);
    /// The backend has paused because the stop condition of TimeControl::runUntil() was met or a replay ended.
    /// `recordSeq` is the sequence number of the trace record that met the condition, or 0 if no single record did.
    void goalReached(quint64 recordSeq);
};

/// The signals that belong to ScenarioControl and LessonControl.
class ScenarioSignals : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

signals:
    /// The scenario has finished.
    void scenarioEnded(const qs::scenario::ScenarioReport& report);
    /// The scenario has ended early because the user intervened.
    void scenarioInterrupted();
    /// The lesson has advanced to another page or stage.
    void lessonAdvanced(const qs::LessonPosition& position);
    /// The run continues without the lesson, because the user has done something that the lesson has not planned.
    /// `previous` reproduces the run up to the moment before that.
    void lessonLeft(const qs::scenario::Scenario& previous);
};

/// The signals that belong to RunRecorder and BranchControl.
class RunSignals : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

signals:
    /// The result of RunRecorder::requestRunScenario(): a scenario that reproduces the run up to now.
    void runScenarioReady(const QString& text);
    /// Emitted just before TraceStore::beginRun(). `previous` reproduces the run that has ended. See BranchControl.
    void runReplaced(const qs::scenario::Scenario& previous);
    void runNotReplaced(const qs::Text& reason);
};

/// The signals of a backend with server processes.
class ServerSignals : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

signals:
    /// A built-in client has received a response.
    void clientResponseReceived(const qs::client::ResponseWithClientName& response);
    void serversReported(const qs::ServersReport& report);
    /// A trigger has paused the server. The trace up to `time` contains the records that matched.
    void serverPaused(qs::NodeId server, qs::VirtualTime time);
    /// Emitted once a second, with one entry for each running process.
    void usageMeasured(const QList<qs::ReplicaUsage>& usage);
    void readTracingChanged(bool on);
    /// The cluster is running again after Backend::failed(). A new backend is required to show it.
    void clusterRestarted();
};

class Backend : public QObject {
    Q_OBJECT
public:
    /// The backend stops emitting batches while the number of unacknowledged batches exceeds this limit. The simulator
    /// also stops its clock. A local cluster cannot stop, so it allows more batches up to a limit in bytes.
    static constexpr int MaxUnackedBatches = 8;

    virtual void start() = 0;
    virtual void stop() = 0;
    /// Emits exactly one commandFinished() per command, in submission order.
    virtual void execute(const command::Command& command, trace::CommandSource source) = 0;
    /// Emits one statusReported(), in order with the responses to commands. The simulator first emits its whole trace.
    virtual void reportStatus() = 0;
    /// Returns why this backend can never execute the command, or an empty text if it can. Thread-safe.
    virtual Text unsupportedReason(const command::Command&) const { return {}; }

    /// Returns the monotonic time that is time 0 of the trace, or nullopt if the time is virtual or not known yet.
    virtual std::optional<VirtualTime> clockOrigin() const { return std::nullopt; }

    /// The consumer must call this once for each batch or block, before reading it. Thread-safe and nonblocking.
    void acknowledge() {
        handoff::acquireFence();
        m_unackedBatches.fetch_sub(1, std::memory_order_relaxed);
    }
    /// Runs `work` on the backend's thread, in the order of posting. Thread-safe.
    void post(std::function<void()> work) {
        {
            const std::lock_guard lock(m_postedMutex);
            m_posted.push_back(std::move(work));
        }
        QMetaObject::invokeMethod(this, &Backend::runPosted, Qt::QueuedConnection);
    }

    // The signals of the optional features. A backend without a feature never emits them.
    TimeSignals timeSignals{this};
    ScenarioSignals scenarioSignals{this};
    RunSignals runSignals{this};
    ServerSignals serverSignals{this};

signals:
    /// Delivers the next batch of trace records, usually at most once per frame (16 ms). Exactly one consumer must call
    /// acknowledge() for each batch.
    void batchReady(qs::trace::BatchPtr batch);
    /// `command` has the hash instead of a password, so it may be logged. It is null for the responses of controls.h.
    void commandFinished(qs::trace::CommandPtr command, bool ok, const qs::Text& text);
    void statusReported(const QString& text);
    void endpointsChanged(const QList<qs::ReplicaEndpoint>& endpoints);
    void clientsChanged(const QList<qs::ExternalClient>& clients);
    /// `leader` is the established leader, or null if no leader is serving.
    void leaderChanged(qs::NodeId leader);
    /// Emitted up to twice a second.
    void rateMeasured(double recordsPerSecond);
    /// The backend could not start because a port is in use or its directory or configuration is unusable. `text` is a
    /// one-line message, which may suggest the next free port range.
    void startFailed(const qs::Text& text);
    /// The backend stopped unexpectedly or lost the connection to its daemon. If an assertion failed in the simulator,
    /// `text` names a file with the seed and commands that reproduce the failure.
    void failed(const qs::Text& text);
    void messageLogged(const qs::Text& line);
    /// Emitted instead of any batches by a backend whose trace is already a recording. The consumer takes it over. If
    /// `isGrowing` is true, the rest arrives through blockReceived().
    void recordingOpened(const std::shared_ptr<qs::trace::Recording>& recording, bool isGrowing);
    /// Delivers the input of Recording::appendBlock(). Each block must be acknowledged like a batch.
    void blockReceived(const QByteArray& block);

protected:
    /// Returns the first argument of commandFinished().
    static trace::CommandPtr redacted(command::Command command) {
        if (auto* request = std::get_if<command::ClientRequest>(&command))
            *request = command::withoutPassword(std::move(*request));
        return std::make_shared<const command::Command>(std::move(command));
    }

    int unackedBatchCount() const { return m_unackedBatches.load(std::memory_order_relaxed); }
    bool isConsumerBehind() const { return unackedBatchCount() > MaxUnackedBatches; }
    void emitBatch(trace::BatchPtr batch) {
        m_unackedBatches.fetch_add(1, std::memory_order_relaxed);
        handoff::releaseFence();
        emit batchReady(std::move(batch));
    }
    void emitBlock(const QByteArray& block) {
        m_unackedBatches.fetch_add(1, std::memory_order_relaxed);
        handoff::releaseFence();
        emit blockReceived(block);
    }

private:
    /// Runs the oldest posted function. Called once for each post().
    void runPosted() {
        std::unique_lock lock(m_postedMutex);
        const std::function<void()> work = std::move(m_posted.front());
        m_posted.pop_front();
        lock.unlock();
        work();
    }

    std::mutex m_postedMutex;
    std::deque<std::function<void()>> m_posted;  ///< oldest first; guarded by m_postedMutex
    std::atomic<int> m_unackedBatches = 0;
};

}  // namespace qs::backend

Q_DECLARE_METATYPE(qs::command::Command)
Q_DECLARE_METATYPE(qs::trace::BatchPtr)
Q_DECLARE_METATYPE(qs::trace::CommandPtr)
