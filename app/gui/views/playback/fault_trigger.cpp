#include "app/gui/views/playback/fault_trigger.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::views {

using command::NodeSelector;

namespace {

/// Returns whether the command isolates a node that has no intact link anymore.
bool isolatesAgain(const command::Command& command, const model::ClusterState& state) {
    if (!command::injects(command, FaultKind::Cut)) return false;

    const NodeId node = std::get<command::SetFault>(command).from.set.front().node;
    return std::ranges::all_of(state.membership().allMembers().nodes(), [&](NodeId other) {
        return other == node || (state.cutLinks().contains({node, other}) && state.cutLinks().contains({other, node}));
    });
}

}  // namespace

FaultTrigger::FaultTrigger(PlaybackController& playback, model::CommandSink& sink, const model::TraceIndex& index,
                           model::LiveStatus& live, QObject* parent)
    : QObject(parent), m_playback(playback), m_sink(sink), m_index(index), m_live(live) {
    connect(&live, &model::LiveStatus::disarmTriggerRequested, this, &FaultTrigger::disarm);
    // The trigger and its cleanup belong to the branch that is being left.
    connect(&live.branches(), &model::BranchState::replayStarted, this, [this] {
        m_cleanup.clear();
        m_resumeAfterGoal = false;
        disarm();
    });
    // If the write of isolateLeaderDuringWrite() is refused, the trigger must not wait for some other write.
    connect(&live, &model::LiveStatus::commandFinished, this, [this](const command::Command&, bool ok) {
        if (!ok && isOneOf<UntilBlockedProposal>(m_goal.until)) disarm();
    });
    connect(&index, &model::TraceIndex::updated, this, &FaultTrigger::checkGoal);
    connect(&playback, &PlaybackController::runUntilRequested, this,
            [this](const StopCondition& goal) { m_isRunningToGoal = goal == m_goal; });
    connect(&playback, &PlaybackController::goalReached, this, [this] {
        if (!std::exchange(m_resumeAfterGoal, false)) return;
        SpeedSettings on = m_playback.speedSetting();
        on.paused = false;
        m_playback.requestSpeed(on);
    });
    // Changing the playback speed cancels the run-until goal, so the trigger must request its goal again. The
    // connection is queued because the new speed must take effect first.
    connect(
        &playback, &PlaybackController::speedRequested, this,
        [this](const SpeedSettings& pace) {
            if (isArmed() && !pace.paused) m_playback.runUntil(m_goal);
        },
        Qt::QueuedConnection);
}

/// If the ensemble runs in real time, notifies the user and returns true. A trigger must be able to pause time.
bool FaultTrigger::rejectIfRealTime() {
    if (!m_playback.canControlTime())
        emit m_live.noticePosted(tr("This action requires the simulator. A local cluster runs in real time."));
    return !m_playback.canControlTime();
}

void FaultTrigger::killLeaderAtNextAck() {
    if (rejectIfRealTime()) return;
    if (!m_index.isLive()) return m_sink.whenLive([this] { killLeaderAtNextAck(); });
    const NodeId leader = m_index.liveState().leader();
    if (!leader) return emit m_live.noticePosted(tr("There is no leader to crash."));
    disarm();
    const QString message =
        tr("Node %1, the leader, will crash when it receives the next %2.")
            .arg(toQString(leader), toQString(model::leaderPresenterOf(m_index.settings().protocol).vocabulary().ack));
    emit m_live.noticePosted(message);
    arm(stopAtNextEvent<trace::ProposalAcked>(leader), {command::Kill{{NodeSelector::of(leader)}}}, message);
}

void FaultTrigger::holdBestCandidateVotes() {
    if (!m_index.traits().hasLeader) return emit m_live.noticePosted(tr("There is no leader."));
    if (rejectIfRealTime()) return;
    if (!m_index.isLive()) return m_sink.whenLive([this] { holdBestCandidateVotes(); });
    const NodeId best = bestCandidate();
    if (!best) return emit m_live.noticePosted(tr("This requires at least two running voters that can become leader."));
    disarm();
    command::MessageSelector votes;
    votes.from = {NodeSelector::of(best)};
    votes.to = {NodeSelector::all()};
    const bool isMesh = m_index.traits().hasRequestLog;
    votes.kind = model::leaderPresenterOf(m_index.settings().protocol).vocabulary().vote;
    const NodeId leader = m_index.liveState().leader();
    std::vector<command::Command> now{command::hold(votes)};
    // Servers with a request log reconnect at once, so a reset may not depose their leader.
    if (leader && isMesh)
        now.push_back(command::inject(FaultKind::Cut, {NodeSelector::of(leader)}, {NodeSelector::all()}, true));
    if (leader && !isMesh) now.push_back(command::Reset{{NodeSelector::of(leader)}, {NodeSelector::all()}, true});
    m_sink.submitAll(now);
    emit m_live.noticePosted(
        leader
            ? tr("Leader %1 is disconnected. Votes from the best candidate, node %2, are held until another node wins.")
                  .arg(toQString(leader), toQString(best))
            : tr("Votes from the best candidate, node %1, are held until another node wins.").arg(toQString(best)));
    arm(stopAtNextEvent<trace::EpochProposed>(), {command::release(votes)},
        tr("Votes from node %1 are held until another node wins.").arg(toQString(best)), {command::release(votes)});
}

void FaultTrigger::isolateLeaderDuringWrite(const std::string& path, const std::function<void(NodeId)>& write) {
    if (rejectIfRealTime()) return;
    if (!m_index.isLive()) return m_sink.whenLive([this, path, write] { isolateLeaderDuringWrite(path, write); });
    const NodeId leader = m_index.liveState().leader();
    if (!leader) return emit m_live.noticePosted(tr("There is no leader to isolate."));
    disarm();
    command::MessageSelector proposals;
    proposals.from = {NodeSelector::of(leader)};
    proposals.to = {NodeSelector::all()};
    proposals.kind = model::leaderPresenterOf(m_index.settings().protocol).vocabulary().proposal;
    proposals.path = path;
    const QString message =
        tr("Node %1, the leader, will be isolated when it proposes the write.").arg(toQString(leader));
    m_sink.submit(command::hold(proposals));
    arm({UntilBlockedProposal{leader}},
        {command::inject(FaultKind::Cut, proposals.from, proposals.to, true), command::release(proposals)}, message,
        {command::release(proposals)});
    write(leader);
}

void FaultTrigger::arm(const StopCondition& goal, std::vector<command::Command> commands, const QString& description,
                       std::vector<command::Command> cleanup) {
    m_goal = goal;
    m_goal.runAtFullSpeed = false;
    m_commands = std::move(commands);
    m_cleanup = std::move(cleanup);
    m_lastCheckedSeq = m_index.records().lastSeq();
    m_resumeAfterGoal = false;
    m_live.setArmedTriggerText(description);
    if (!m_playback.speedSetting().paused) m_playback.runUntil(m_goal);
}

void FaultTrigger::disarm() {
    if (!isArmed()) return;
    m_commands.clear();
    m_live.setArmedTriggerText({});
    m_isRunningToGoal = false;
    m_playback.cancelGoal();
    if (m_cleanup.empty()) return;
    m_playback.leaveHistory();  // The cleanup belongs to the live state, and must not start a branch.
    m_sink.submitAll(m_cleanup);
}

void FaultTrigger::checkGoal() {
    if (!isArmed()) return;
    const model::RecordStore& records = m_index.records();
    m_lastCheckedSeq = std::max(m_lastCheckedSeq, records.firstSeq() - 1);
    while (m_lastCheckedSeq < records.lastSeq()) {
        if (!m_goal.isMetBy(records.at(++m_lastCheckedSeq))) continue;
        m_resumeAfterGoal = std::exchange(m_isRunningToGoal, false);
        m_live.setArmedTriggerText({});
        std::erase_if(m_commands, [this](const auto& each) { return isolatesAgain(each, m_index.liveState()); });
        return m_sink.submitAll(std::exchange(m_commands, {}));
    }
}

/// Returns the running voter that would win an election by epoch, last zxid and ID, or a null ID if fewer than two
/// voters can lead.
NodeId FaultTrigger::bestCandidate() const {
    const auto rank = [](const model::NodeState& n) {
        return std::tuple(n.term, std::max(n.lastLoggedZxid, n.lastAppliedZxid), n.id);
    };
    const model::NodeState* best = nullptr;
    int candidates = 0;
    for (const auto& [id, node] : m_index.liveState().nodes()) {
        if (!node.isVoter || !node.isAlive || m_index.membership().weightOf(id) == 0) continue;
        ++candidates;
        if (!best || rank(*best) < rank(node)) best = &node;
    }
    return candidates < 2 ? NodeId{} : best->id;
}

}  // namespace qs::views

#include "moc_fault_trigger.cpp"
