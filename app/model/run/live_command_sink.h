// Forwards commands while the view is live. While the user is viewing history, a command starts a branch and is
// forwarded once that branch is live. If the run cannot be branched, the command is rejected. During the replay of an
// action on real processes, a command ends the replay. The sink also drops the second command of a double-click, so
// that double-clicking "Crash leader" does not crash two leaders.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <optional>
#include <span>

#include "app/model/index/trace_index.h"
#include "app/model/run/live_status.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"

namespace qs::model {

class LiveCommandSink : public QObject, public CommandSink {
    Q_OBJECT
public:
    LiveCommandSink(CommandSink& sink, const TraceIndex& index, ViewState& state, LiveStatus& live);

    void submit(const command::Command& command) override;
    void submitAll(const std::vector<command::Command>& commands) override;
    void whenLive(const std::function<void()>& action) override;
    int runNumber() const override { return m_runNumber; }
    QString disabledReason(const command::Command& command) const override;
    void forwardFollowUps(const std::function<void()>& work) override;
    bool isReplayingLiveCluster() const override;

signals:
    void commandRejected(const QString& reason);

private:
    /// Returns why no action is possible at the displayed position, or an empty string.
    QString historyReason() const;
    /// Returns whether `commands` came from the second click of a double-click. Only commands that select nodes by
    /// role, such as "kill leader", are checked.
    bool isDoubleClick(std::span<const command::Command> commands);

    CommandSink& m_sink;
    const TraceIndex& m_index;
    ViewState& m_state;
    LiveStatus& m_live;
    std::vector<std::function<void()>> m_pending;  ///< The actions that wait for a branch to become live.
    int m_runNumber = 0;
    bool m_isFollowUp = false;
    std::optional<command::Command> m_last;  ///< The last command that selected nodes by role.
    QElapsedTimer m_sinceLast;
};

}  // namespace qs::model
