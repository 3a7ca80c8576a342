#include "app/gui/views/playback/auto_replay.h"

#include <algorithm>

#include "engine/analysis/request_tracker.h"

namespace qs::views {

namespace {

/// Older events are history, such as those from before the window opened a cluster.
constexpr VirtualTime MaxSubjectAge = VirtualTime::ofMs(15'000);

bool changesOutcomeOfElections(const trace::Record& record) {
    return isOneOf<trace::FaultChanged, trace::NodeStarted, trace::NodeKilled>(record.event) ||
           trace::establishesLeader(record);
}

}  // namespace

AutoReplay::AutoReplay(const model::TraceIndex& index, model::ViewState& state, const model::LiveStatus& live,
                       HistoryPlayer& player)
    : QObject(&player),
      m_index(index),
      m_state(state),
      m_live(live),
      m_player(player),
      m_readSeq(index.records().lastSeq()),
      m_shownSeq(m_readSeq) {
    connect(&index, &model::TraceIndex::updated, this, &AutoReplay::readNewRecords);
    connect(&state, &model::ViewState::cursorChanged, this, &AutoReplay::onCursorChanged);
    connect(&player, &HistoryPlayer::replayEnding, this, &AutoReplay::startWaitingSubject);
}

void AutoReplay::setAnimationVisible(bool isVisible) {
    m_isAnimationVisible = isVisible;
    if (!isVisible && m_state.isReplayingAction() && m_player.isPlaying()) m_state.setCursor({});
}

bool AutoReplay::isEnabled() const {
    const Capabilities& capabilities = m_live.capabilities();
    const bool isViewingHistory = m_state.cursor() && !m_state.isReplayingAction();
    const bool runsInRealTime = !capabilities.hasTimeControl && !capabilities.isReadOnly;
    const bool showsLiveAnimation = m_isAnimationVisible && !m_state.shownRecipe() && !isViewingHistory;
    return runsInRealTime && m_live.speedSetting().replaysActions && showsLiveAnimation;
}

void AutoReplay::readNewRecords() {
    const model::RecordStore& records = m_index.records();
    if (!isEnabled()) {
        m_waiting.reset();
        m_readSeq = m_shownSeq = std::max(records.lastSeq(), m_index.extent().lastSeq);
        return;
    }

    m_readSeq = std::max(m_readSeq, records.lastSeqAt(m_index.extent().endTime - MaxSubjectAge));
    while (m_readSeq < records.lastSeq())
        noteSubjectOf(records.at(++m_readSeq));
    if (!m_state.cursor()) startWaitingSubject();
}

void AutoReplay::noteSubjectOf(const trace::Record& record) {
    const model::RecordStore& records = m_index.records();
    const trace::Record& waiting = records.at(m_waiting ? m_waiting->seq : 0);
    const bool isElectionWaiting = trace::as<trace::RoleChanged>(waiting) != nullptr;
    if (changesOutcomeOfElections(record)) m_hasReplayedElection = false;

    if (const auto* changed = trace::as<trace::RoleChanged>(record)) {
        if (changed->role == m_index.intervals().roles().spanAt(record.node, record.seq - 1).role) return;
        if (isElectionWaiting && record.at - waiting.at < ReplayQuietPeriod) return;

        const model::Replay* current = m_state.replay();
        const bool isInCurrentReplay = current && current->kind == model::Replay::Kind::Change &&
                                       record.seq <= current->stops.back().cursor.recordSeq;
        if (!isInCurrentReplay) m_waiting = {.kind = model::Replay::Kind::Change, .seq = record.seq};
        return;
    }

    // An election that is ready to be shown is more important than the requests that follow it.
    if (isElectionWaiting && m_state.replay()) return;

    const auto* issued = trace::as<trace::CommandIssued>(record);
    if (isUserRequest(record)) {
        m_waiting = {.kind = model::Replay::Kind::Request, .seq = record.seq};
    } else if (issued && issued->source == trace::CommandSource::User) {
        // A client's command is replayed when its request reaches a node.
        const command::Command* command = records.tables().command(*issued);
        if (command && command::drivesBuiltInClient(*command)) return;

        m_waiting = {.kind = model::Replay::Kind::Change, .seq = record.seq};
        m_shownSeq = std::max(m_shownSeq, record.seq);
    }
}

bool AutoReplay::isUserRequest(const trace::Record& record) const {
    const trace::ClientCall* call = asProgramRequest(record);
    const analysis::ConnectionSpan* connection = call ? m_index.clientIndex().connection(call->connection) : nullptr;
    if (!connection || connection->isExternal) return false;

    const bool isLoad = m_state.keepsWriting() && analysis::verbForOpcode(call->opcode) == command::ClientVerb::Set;
    return !isLoad && !m_index.liveState().recipes().clientOf(call->session);
}

void AutoReplay::onCursorChanged() {
    if (m_state.replay()) {
        m_shownSeq = std::max(m_shownSeq, m_state.cursor()->recordSeq);
        return;
    }

    // The user has left the replay, or it has ended. What has happened until now is not replayed.
    m_waiting.reset();
    m_shownSeq = std::max(m_readSeq, m_shownSeq);
}

void AutoReplay::startWaitingSubject() {
    if (!m_waiting) return;

    // A node that cannot reach the leader tries again and again, which would keep the view in the past.
    const trace::Record& first = m_index.records().at(m_waiting->seq);
    const bool isElection = trace::as<trace::RoleChanged>(first) != nullptr;
    if (isElection && m_hasReplayedElection) {
        if (m_index.extent().endTime - first.at > MaxSubjectAge) m_waiting.reset();
        return;
    }

    m_waiting->earliestSeq = m_shownSeq + 1;
    const model::Replay replay = planReplay(*m_waiting, m_index);
    if (replay.hasMotion()) {
        m_hasReplayedElection = m_hasReplayedElection || isElection;
        m_player.replay(*m_waiting);
    }
    if (replay.hasMotion() || replay.isComplete || replay.stops.empty()) m_waiting.reset();
}

}  // namespace qs::views
