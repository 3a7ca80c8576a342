// Triggers precisely timed faults for demonstrations, such as crashing the leader at its next ACK. A trigger pauses the
// run briefly at a goal and then submits ordinary commands, which appear in the trace, the console and recordings.
// Until it fires, the trigger is listed with the active faults (see LiveStatus).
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

    /// Kills the leader as soon as it receives the next ACK. The proposal's outcome is undecided unless a quorum has
    /// acknowledged it by then.
    void killLeaderAtNextAck();
    /// Holds the votes of the best candidate until another server wins an election. If there is a leader, its
    /// connections are reset to start the election.
    void holdBestCandidateVotes();
    /// Returns true if a trigger is waiting for its goal. A trigger stays armed during a pause. Arming another trigger
    /// replaces it.
    bool isArmed() const { return !m_commands.empty(); }

    /// Cancels the trigger and releases any votes that it holds.
    void disarm();

private:
    /// `description` is shown to the user. If `runOnDisarm` is true, disarm() also submits `commands`, to clear a fault
    /// that is already active.
    void arm(const RunGoal& goal, std::vector<command::Command> commands, const QString& description, bool runOnDisarm);
    bool rejectIfRealTime();
    void checkGoal();
    NodeId bestCandidate() const;

    PlaybackController& m_playback;
    CommandSink& m_sink;
    const TraceIndex& m_index;
    LiveStatus& m_live;
    RunGoal m_goal;
    std::vector<command::Command> m_commands;  ///< Submitted when the goal is reached.
    bool m_runOnDisarm = false;                ///< Whether disarm() submits m_commands.
    std::uint64_t m_lastCheckedSeq = 0;        ///< The last record that was checked against the goal.
    bool m_isRunningToGoal = false;            ///< Playback is running to m_goal and will pause there.
    bool m_resumeAfterGoal = false;
};

}  // namespace qs::app
