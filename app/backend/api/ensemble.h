// The interface of a running ensemble, the same for the Lab and for server processes: commands go down, trace batches
// come up. The object lives on its own thread. Other threads call its slots through post(), and receive its signals as
// queued calls.
#pragma once

#include <QObject>
#include <QString>
#include <QStringList>
#include <atomic>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>

#include "app/backend/api/handoff.h"
#include "app/common/clients.h"
#include "app/common/pace.h"
#include "app/common/run_goal.h"
#include "app/common/usage.h"
#include "engine/base/bilingual_text.h"
#include "engine/base/lesson.h"
#include "engine/base/text.h"
#include "engine/simulation/scenario/report.h"
#include "engine/simulation/simulator/lab.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/batch.h"

namespace qs::app {

class Ensemble : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

    /// To be called by the consumer once for each batch, before it reads the batch. Safe from any thread; never blocks.
    void acknowledge() {
        handoff::takeOver();
        m_waiting.fetch_sub(1, std::memory_order_relaxed);
    }
    /// Runs `work` on the thread of this object, in the order of posting. Safe from any thread; never blocks for long.
    void post(std::function<void(Ensemble&)> work) {
        {
            const std::lock_guard lock(m_postbox);
            m_posted.push_back(std::move(work));
        }
        QMetaObject::invokeMethod(this, &Ensemble::workPosted, Qt::QueuedConnection);
    }
    /// While more than this many batches are not acknowledged, the time of the Lab stands still, and the trace of
    /// server processes is not sent up.
    static constexpr int MaxWaiting = 8;

public slots:
    virtual void start() = 0;
    virtual void stop() = 0;
    /// Ends a KeptEnsemble and its servers, which would go on after stop(). Does nothing for other ensembles.
    virtual void end() {}
    /// Emits exactly one commandAnswered for each command, in the order of the commands.
    virtual void execute(const qs::command::Command& command, qs::trace::CommandSource source) = 0;
    virtual void setPace(const qs::app::Pace& pace) = 0;
    /// The window has read the trace up to the record `seq`. To be called for each batch while Pace::stopsAtSentences
    /// is set: until then, the time of the Lab stands after everything that the window may have to say.
    virtual void goOnAfter(quint64) {}
    /// Executes the waiting requests of outside clients, then handles the next event. Does nothing unless the ensemble
    /// is paused.
    virtual void stepEvent() = 0;
    /// Handles events until a replica has received a message; heartbeats and the opening of a session do not count. If
    /// that would take more than a second of virtual time, no time passes. Does nothing unless the ensemble is paused.
    virtual void stepMessage() = 0;
    /// Runs the Lab until the goal is met, then pauses and emits goalReached. setPace() gives the goal up. Does nothing
    /// for server processes.
    virtual void runUntil(const qs::app::RunGoal& goal) = 0;
    /// Emits runReported, with `name` as the name of the scenario. An ensemble of the Lab that has ended emits nothing.
    virtual void reportRun(const qs::BilingualText& name) = 0;
    /// `on`: from this call on, reportRun() writes a comment before the first command that followed the call and is not
    /// an outside client's. Off: it writes no such comment.
    virtual void setRecording(bool on) = 0;
    /// Puts a sentence for the audience into the run, as `say` does in a scenario. A saved run says it again. Does
    /// nothing for server processes.
    virtual void say(const QString&) {}
    /// The pupil of a lesson has made a guess, or read the explanation. Does nothing unless the lesson waits for that.
    virtual void goOnInLesson() {}
    /// Does the task for which the lesson waits.
    virtual void doTask() {}
    /// Emits one statusReported, in order with the answers to commands.
    virtual void reportStatus() = 0;

signals:
    /// The next part of the trace, usually at most one per frame (16 ms). One consumer calls acknowledge() for each.
    void batchReady(qs::trace::BatchPtr batch);
    void commandAnswered(const QString& command, bool ok, const qs::Text& text);
    void statusReported(const QString& text);
    /// For server processes only: a client of this program has its answer. The Lab's scenario knows its answers itself.
    void clientAnswered(const qs::client::NamedAnswer& answer);
    /// The scenario of the Lab has ended.
    void scenarioEnded(const qs::scenario::Report& report);
    void endpointsChanged(const QList<qs::app::Endpoint>& endpoints);
    void clientsChanged(const QList<qs::app::OutsideClient>& clients);
    /// `leader`: the established leader that serves; none: no leader serves.
    void leaderChanged(qs::NodeId leader);
    /// `speed`: virtual seconds per wall second. `why`: "paused", "slow: messages in flight" or the speed, like "2x";
    /// empty for server processes.
    void paceChanged(double speed, const qs::Text& why);
    /// `waits`: an outside client waits for its answer for more than a second of wall time, because the pace is slow.
    void outsideWaits(bool waits);
    /// Emitted up to twice a second. `recordsPerSecond`: trace records per wall second. `realTime`: virtual seconds per
    /// wall second.
    void rateMeasured(double recordsPerSecond, double realTime);
    /// For server processes only: emitted once a second, with an entry for each process that runs.
    void usageMeasured(const QList<qs::app::ReplicaUsage>& usage);
    /// The ensemble has paused, because the goal of runUntil() is met or a saved run was repeated to its end. `record`:
    /// seq of the record that met the goal; 0: no single record did.
    void goalReached(quint64 record);
    /// `text`: the run since its start, as a scenario that plays up to this moment; empty for server processes.
    void runReported(const QString& text);
    /// The ensemble could not start: a port is busy, or its folder or configuration cannot be used. `text`: one line
    /// that says which, and may offer the next free block of ports.
    void portsBusy(const qs::Text& text);
    /// The ensemble has ended, and not by stop(); or a KeptEnsemble has lost or given up the connection to its keeper
    /// (kept_ensemble.h). `text` says why; after a failed internal check of the Lab, it also names the file with the
    /// seed and the commands.
    void failed(const qs::Text& text);
    void logged(const qs::Text& line);
    /// The scenario has ended early, because the user plays now.
    void takenOver();
    /// The lesson has come to another place.
    void lessonMoved(const qs::LessonPlace& place);

protected:
    bool consumerBehind() const { return m_waiting.load(std::memory_order_relaxed) > MaxWaiting; }
    void sendUp(trace::BatchPtr batch) {
        m_waiting.fetch_add(1, std::memory_order_relaxed);
        handoff::handOver();
        emit batchReady(std::move(batch));
    }

private:
    /// Runs the oldest posted work. Called once for each post().
    void workPosted() {
        std::unique_lock lock(m_postbox);
        const std::function<void(Ensemble&)> work = std::move(m_posted.front());
        m_posted.pop_front();
        lock.unlock();
        work(*this);
    }

    std::mutex m_postbox;
    std::deque<std::function<void(Ensemble&)>> m_posted;  ///< posted work, oldest first; guarded by m_postbox
    std::atomic<int> m_waiting = 0;                       ///< number of batches sent up and not acknowledged
};

}  // namespace qs::app

Q_DECLARE_METATYPE(qs::command::Command)
Q_DECLARE_METATYPE(qs::trace::BatchPtr)
