// Owns an ensemble and the thread it lives on. Destruction stops the ensemble and joins the thread, so neither the
// thread nor a socket of the ensemble outlives this object.
#pragma once

#include <QMetaObject>
#include <QThread>
#include <memory>
#include <utility>

#include "app/backend/api/ensemble.h"

namespace qs::app {

class EnsembleHandle {
public:
    /// Moves the ensemble to its own thread. The ensemble does not run before start(); its signals are to be connected
    /// before that call.
    explicit EnsembleHandle(std::unique_ptr<Ensemble> ensemble);
    ~EnsembleHandle();
    EnsembleHandle(const EnsembleHandle&) = delete;
    EnsembleHandle& operator=(const EnsembleHandle&) = delete;

    /// The ensemble, for connections and acknowledge() only; everything else goes through the functions below.
    Ensemble& ensemble() { return *m_ensemble; }

    void start();
    /// Stops the ensemble and joins its thread. Signals that the ensemble has emitted and that are still queued,
    /// batches included, reach their receivers after this call.
    void stop();
    void end();
    void execute(const command::Command& command, trace::CommandSource source);
    void setPace(const Pace& pace);
    void goOnAfter(quint64 record);
    void stepEvent();
    void stepMessage();
    void runUntil(const RunGoal& goal);
    void reportRun(const BilingualText& name);
    void setRecording(bool on);
    void say(const QString& sentence);
    void reportStatus();
    void goOnInLesson();
    void doTask();

private:
    QThread m_thread;
    std::unique_ptr<Ensemble> m_ensemble;  ///< the ensemble; lives on m_thread while the thread runs
    std::unique_ptr<QObject> m_takesOver;  ///< calls handoff::takeOver() on the application's thread
};

}  // namespace qs::app
