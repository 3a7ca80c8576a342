// The interface through which views send commands. app/gui/window connects it to the backend, so views do not depend on
// the backend.
#pragma once

#include <QString>
#include <functional>
#include <vector>

#include "app/common/strings/to_qstring.h"
#include "engine/trace/command/command.h"

namespace qs::model {

/// Returns the command in console syntax.
inline QString commandText(const command::Command& command) {
    return toQString(command::format(command));
}

/// The maximum number of characters of a command to display. A command can carry a megabyte of data.
constexpr qsizetype MaxCommandLength = 300;
/// Truncates a command to MaxCommandLength characters and appends an ellipsis if needed.
inline QString elidedCommandText(const QString& text) {
    return text.size() > MaxCommandLength ? text.first(MaxCommandLength) + u'\u2026' : text;
}

class CommandSink {
public:
    virtual ~CommandSink() = default;
    /// Queues the command for the backend thread and returns immediately. The result is reported through LiveStatus.
    virtual void submit(const command::Command& command) = 0;
    /// Returns a user-visible explanation of why the command is unavailable, or an empty string if it is available. For
    /// example, the backend may not support it, or the user may be viewing history.
    virtual QString disabledReason(const command::Command&) const { return {}; }
    /// Submits the commands of one user action.
    virtual void submitAll(const std::vector<command::Command>& commands) {
        for (const command::Command& each : commands)
            submit(each);
    }
    /// Calls `action` once the displayed state is the live state. If the user is viewing history, this starts a branch
    /// first, or drops the action if that is impossible. Use it for commands that are derived from the live state.
    virtual void whenLive(const std::function<void()>& action) { action(); }
    /// Calls `work`, whose commands continue an earlier action, such as the next write of a batch. They go to the live
    /// state, and neither start a branch nor end a replay.
    virtual void forwardFollowUps(const std::function<void()>& work) { work(); }
    /// Returns whether the view replays an action on a running cluster. Commands then apply to the live state.
    virtual bool isReplayingLiveCluster() const { return false; }
    /// Returns a number that changes whenever another branch replaces the run.
    virtual int runNumber() const { return 0; }
};

/// The sink of a run that is only displayed. It ignores all commands.
class ReadOnlySink : public CommandSink {
public:
    /// `reason` is returned by disabledReason().
    explicit ReadOnlySink(QString reason = {}) : m_reason(std::move(reason)) {}
    void submit(const command::Command&) override {}
    QString disabledReason(const command::Command&) const override { return m_reason; }

private:
    QString m_reason;
};

}  // namespace qs::model
