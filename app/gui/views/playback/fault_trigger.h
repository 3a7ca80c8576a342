// Triggers precisely timed faults for demonstrations, such as crashing the leader at its next ACK. When the awaited
// event occurs, the trigger briefly pauses the run and submits ordinary commands, which appear in the trace, the
// console and recordings. Until it fires, the trigger is listed with the active faults (see LiveStatus).
#pragma once

#include <QObject>
#include <vector>

#include "app/gui/views/playback/playback_controller.h"
#include "app/model/index/trace_index.h"
#include "app/model/store/command_sink.h"

namespace qs::views {

class FaultTrigger : public QObject {
    Q_OBJECT
public:
    FaultTrigger(PlaybackController& playback, model::CommandSink& sink, const model::TraceIndex& index,
                 model::LiveStatus& live, QObject* parent = nullptr);

    /// Kills the leader as soon as it receives the next ACK. The proposal's outcome is undecided unless a quorum has
    /// acknowledged it by then.
    void killLeaderAtNextAck();
    /// Holds the votes of the server that would normally win an election, until another server wins. If there is a
    /// leader, its connections are reset to start the election.
    void holdBestCandidateVotes();
    /// Calls `write` with the leader, and isolates the leader before its proposal for `path` reaches any follower. The
    /// entry then diverges from the history of the next leader.
    void isolateLeaderDuringWrite(const std::string& path, const std::function<void(NodeId)>& write);
    /// Returns true if a trigger is waiting to fire. A trigger stays armed while the run is paused. Arming another
    /// trigger replaces the current one.
    bool isArmed() const { return !m_commands.empty(); }

    /// Cancels the trigger and releases any votes that it holds.
    void disarm();

private:
    /// Schedules `commands` to be submitted when the run reaches `goal`. `description` is shown to the user. disarm()
    /// submits `cleanup` instead.
    void arm(const StopCondition& goal, std::vector<command::Command> commands, const QString& description,
             std::vector<command::Command> cleanup = {});
    bool rejectIfRealTime();
    void checkGoal();
    NodeId bestCandidate() const;

    PlaybackController& m_playback;
    model::CommandSink& m_sink;
    const model::TraceIndex& m_index;
    model::LiveStatus& m_live;
    StopCondition m_goal;
    std::vector<command::Command> m_commands;  ///< The commands to submit when the trigger fires.
    std::vector<command::Command> m_cleanup;   ///< The commands to submit if the trigger is canceled.
    /// The sequence number of the last trace record that was tested against m_goal.
    std::uint64_t m_lastCheckedSeq = 0;
    bool m_isRunningToGoal = false;  ///< Playback is running to m_goal and will pause there.
    bool m_resumeAfterGoal = false;
};

}  // namespace qs::views
