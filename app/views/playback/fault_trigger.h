// Arranges events that chance seldom brings at the right moment, for demonstrations. An arrangement consists of
// ordinary commands and a goal at which the run pauses for an instant, so the trace, the console and a recording show
// all of it. Until its moment comes, an arrangement is a fault like others: LiveStatus::description() names it.
#pragma once

#include <QObject>
#include <vector>

#include "app/model/history/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/views/playback/playback_controller.h"

namespace qs::app {

class FaultTrigger : public QObject {
    Q_OBJECT
public:
    FaultTrigger(PlaybackController& playback, CommandSink& sink, const TraceIndex& index, LiveStatus& live,
                 QObject* parent = nullptr);

    /// Kills the leader as soon as it counts the next acknowledgement. Unless a quorum has acknowledged by then, the
    /// fate of the proposal is open.
    void killLeaderAtNextAck();
    /// Holds the votes of the best candidate until another server has won an election. A present leader loses its
    /// connections, which starts the election.
    void withholdBestVote();
    /// Whether an arrangement waits for its goal. It survives a pause; another arrangement replaces it.
    bool isArmed() const { return !m_commands.empty(); }

    /// Takes the arrangement back. Votes that it withholds go on.
    void disarm();

private:
    /// `trap`: the arrangement in words. `runOnDisarm`: disarm() submits `then`, which ends what has begun already.
    void arm(const RunGoal& goal, std::vector<command::Command> commands, const QString& description, bool runOnDisarm);
    bool rejectIfRealTime();
    void checkGoal();
    NodeId bestCandidate() const;

    PlaybackController& m_playback;
    CommandSink& m_sink;
    const TraceIndex& m_index;
    LiveStatus& m_live;
    RunGoal m_goal;
    std::vector<command::Command> m_commands;  ///< commands to submit when the goal is met
    bool m_runOnDisarm = false;                ///< disarm() submits m_commands
    std::uint64_t m_lastCheckedSeq = 0;        ///< sequence number of the last record checked against the goal
    bool m_isRunningToGoal = false;            ///< the transport bar runs to m_goal and will pause there
    bool m_resumeAfterGoal = false;            ///< the run must resume after the pause at the goal
};

}  // namespace qs::app
