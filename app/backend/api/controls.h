// The optional interfaces of a Backend. A backend inherits those that it supports, and other threads call them through
// BackendHandle::call().
#pragma once

#include <QString>

#include "app/common/run_goal.h"
#include "app/common/speed.h"
#include "engine/base/bilingual_text.h"

namespace qs::app {

/// Controls virtual time.
class TimeControl {
public:
    virtual ~TimeControl() = default;

    virtual void setSpeed(const Speed& speed) = 0;
    /// Reports that the UI has processed the trace up to sequence number `record`. While Speed::pausesAtCaptions is
    /// set, the simulation pauses after each record that may produce a caption until this function is called.
    virtual void resumeAfter(quint64 record) = 0;
    /// Executes the pending requests of external clients and then the next event. Does nothing unless paused.
    virtual void stepEvent() = 0;
    /// Executes events until a node receives a message other than a heartbeat or a session opening. Does not advance
    /// time if that would take more than one virtual second. Does nothing unless paused.
    virtual void stepMessage() = 0;
    /// Runs until the goal is met, then pauses and emits Backend::goalReached(). setSpeed() cancels the goal.
    virtual void runUntil(const RunGoal& goal) = 0;
};

/// Advances a lesson that is waiting for the student.
class LessonControl {
public:
    virtual ~LessonControl() = default;

    /// Continues after the student has answered the question or read the explanation.
    virtual void continueLesson() = 0;
    /// Performs the current task for the student.
    virtual void performTask() = 0;
};

/// Records the run as a scenario that reproduces it.
class RunRecorder {
public:
    virtual ~RunRecorder() = default;

    /// Emits Backend::runReported() with a scenario called `name`, unless the backend has ended.
    virtual void reportRun(const BilingualText& name) = 0;
    /// While recording is on, reportRun() marks its start with a comment. The comment precedes the first command since
    /// this call that did not come from an external client.
    virtual void setRecording(bool on) = 0;
    /// Adds a caption to the run, like the scenario step `say`.
    virtual void showCaption(const QString& caption) = 0;
};

/// Controls servers that keep running after Backend::stop().
class DaemonControl {
public:
    virtual ~DaemonControl() = default;

    /// Stops the servers and their daemon.
    virtual void stopCluster() = 0;
};

}  // namespace qs::app
