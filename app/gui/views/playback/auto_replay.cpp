#include "app/gui/views/playback/auto_replay.h"

#include <algorithm>
#include <utility>

#include "engine/analysis/request_tracker.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::views {

using Occasion = model::Replay::Occasion;

namespace {

/// Older events are history, such as those from before the window opened a cluster.
constexpr VirtualTime MaxSubjectAge = VirtualTime::ofMs(15'000);

bool changesOutcomeOfElections(const trace::Record& record) {
    return isOneOf<trace::FaultChanged, trace::NodeStarted, trace::NodeKilled>(record.event) ||
           trace::establishesLeader(record);
}

}  // namespace

AutoReplay::AutoReplay(const model::TraceIndex& index, model::ViewState& state, const model::LiveStatus& live,
                       Player& player)
    : QObject(&player),
      m_index(index),
      m_state(state),
      m_live(live),
      m_player(player),
      m_readSeq(index.records().lastSeq()),
      m_shownSeq(m_readSeq) {
    connect(&index, &model::TraceIndex::updated, this, &AutoReplay::onUpdated);
    connect(&state, &model::ViewState::cursorChanged, this, &AutoReplay::onCursorChanged);
    connect(&player, &Player::replayEnding, this, &AutoReplay::startNextReplay);
    connect(&live, &model::LiveStatus::playbackChanged, this, [this] {
        if (m_state.isReplayingAutomatically() && !m_live.speedSetting().isSlowMotion()) m_state.setCursor({});
    });
}

void AutoReplay::setAnimationVisible(bool isVisible) {
    m_isAnimationVisible = isVisible;
    if (!isVisible && m_state.isReplayingAction() && m_player.isPlaying()) m_state.setCursor({});
}

bool AutoReplay::canReplay() const {
    const SpeedSettings& speed = m_live.speedSetting();
    const bool isViewingHistory = m_state.cursor() && !m_state.isReplayingAction();
    const bool showsLiveAnimation = m_isAnimationVisible && !m_state.shownRecipe() && !isViewingHistory;
    return showsLiveAnimation && speed.isSlowMotion() && !speed.paused;
}

bool AutoReplay::runsInRealTime() const {
    const Capabilities& capabilities = m_live.capabilities();
    return capabilities.hasTimeControl ? m_player.hasExternalClients() : !capabilities.isReadOnly;
}

bool AutoReplay::hasUrgentSubject() const {
    if (!m_waiting) return false;

    // A node that cannot reach the leader tries again and again, which would keep the view in the past.
    return !m_hasReplayedElection || !trace::as<trace::RoleChanged>(m_index.records().at(m_waiting->seq));
}

void AutoReplay::onUpdated() {
    const bool hasJustStarted = m_readSeq == 0 && m_live.capabilities().hasTimeControl && m_index.liveState().leader();
    if (hasJustStarted && m_showsFirstElection && canReplay()) replayFirstElection();

    if (canReplay() && runsInRealTime()) {
        readNewRecords();
    } else {
        m_waiting.reset();
        m_newestWriteSeq = 0;
        m_readSeq = m_shownSeq = std::max(m_index.records().lastSeq(), m_index.extent().lastSeq);
    }
    m_player.followLive(hasUrgentSubject());
}

void AutoReplay::replayFirstElection() {
    // In Raft, nothing happens until the first timeout.
    std::uint64_t seq = 1;
    while (m_index.records().contains(seq) && !trace::as<trace::MessageSent>(m_index.records().at(seq)))
        ++seq;
    m_player.replay({.kind = model::Replay::Kind::Change, .occasion = Occasion::Startup, .seq = seq});
}

void AutoReplay::readNewRecords() {
    const model::RecordStore& records = m_index.records();
    m_readSeq = std::max(m_readSeq, records.lastSeqAt(m_index.extent().endTime - MaxSubjectAge));
    while (m_readSeq < records.lastSeq())
        noteSubjectOf(records.at(++m_readSeq));

    if (!m_state.cursor()) return startNextReplay();

    const bool isSample = m_state.replay() && m_state.replay()->occasion == Occasion::Sample;
    if (!isSample || !m_player.isPlaying() || !hasUrgentSubject() || startWaitingSubject()) return;

    // A sample gives way at once. Until the subject has a message, the present shows its cause.
    const std::pair kept(m_waiting, m_shownSeq);
    m_state.setCursor({});
    std::tie(m_waiting, m_shownSeq) = kept;
}

void AutoReplay::noteSubjectOf(const trace::Record& record) {
    const model::RecordStore& records = m_index.records();
    const trace::Record& waiting = records.at(m_waiting ? m_waiting->seq : 0);
    const bool isElectionWaiting = trace::as<trace::RoleChanged>(waiting) != nullptr;
    if (changesOutcomeOfElections(record)) m_hasReplayedElection = false;

    if (const auto* changed = trace::as<trace::RoleChanged>(record)) {
        if (changed->role == m_index.intervals().roles().spanAt(record.node, record.seq - 1).role) return;
        if (isElectionWaiting && record.at - waiting.at < ReplayQuietPeriod) return;
        if (record.at < m_skippedUntil) return;

        const model::Replay* current = m_state.replay();
        const bool isInCurrentReplay = current && current->kind == model::Replay::Kind::Change &&
                                       record.seq <= current->stops.back().cursor.recordSeq;
        if (!isInCurrentReplay)
            m_waiting = {.kind = model::Replay::Kind::Change, .occasion = Occasion::Action, .seq = record.seq};
        return;
    }

    const trace::ClientCall* call = asProgramRequest(record);
    if (call && !isUserRequest(record)) {
        const bool closesSession = analysis::verbForOpcode(call->opcode) == command::ClientVerb::Close;
        if (!codec::isWriteOpcode(call->opcode) || closesSession) return;

        m_newestWriteSeq = record.seq;
        ++m_writeCount;
        return;
    }

    // An election that is ready to be shown is more important than the requests that follow it.
    if (isElectionWaiting && m_state.replay() && hasUrgentSubject()) return;

    const auto* issued = trace::as<trace::CommandIssued>(record);
    if (call) {
        m_waiting = {.kind = model::Replay::Kind::Request, .occasion = Occasion::Action, .seq = record.seq};
    } else if (issued && issued->source == trace::CommandSource::User) {
        // A client's command is replayed when its request reaches a node.
        const command::Command* command = records.tables().command(*issued);
        if (command && command::drivesBuiltInClient(*command)) return;

        m_waiting = {.kind = model::Replay::Kind::Change, .occasion = Occasion::Action, .seq = record.seq};
        m_shownSeq = std::max(m_shownSeq, record.seq);
        m_skippedUntil = {};
    }
}

bool AutoReplay::isUserRequest(const trace::Record& record) const {
    const trace::ClientCall* call = asProgramRequest(record);
    const analysis::ConnectionSpan* connection =
        call ? m_index.clientDirectory().connection(call->connection) : nullptr;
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

void AutoReplay::startNextReplay() {
    if (!startWaitingSubject()) startSample();
}

void AutoReplay::startSample() {
    // A write that is not replayed now appears with the present, and the view does not go back to it.
    const std::uint64_t seq = std::exchange(m_newestWriteSeq, 0);
    if (seq == 0) m_writeCount = 0;  // The load has ended.

    const bool isStageIdle = !hasUrgentSubject() && m_player.tempo().isRead();
    if (seq <= m_shownSeq || !isStageIdle || m_index.hasLaterHistory()) return;

    m_player.replay({.kind = model::Replay::Kind::Request,
                     .occasion = Occasion::Sample,
                     .seq = seq,
                     .skippedCount = std::exchange(m_writeCount, 0) - 1});
}

bool AutoReplay::startWaitingSubject() {
    if (!m_waiting) return false;

    const trace::Record& first = m_index.records().at(m_waiting->seq);
    const bool isElection = trace::as<trace::RoleChanged>(first) != nullptr;
    if (!hasUrgentSubject()) {
        if (m_index.extent().endTime - first.at > MaxSubjectAge) m_waiting.reset();
        return false;
    }

    const bool hasHadLeader = !m_index.intervals().roles().lastLeaderStartTime(first.at).isNever();
    if (isElection && !hasHadLeader && m_index.records().firstSeq() == 1) m_waiting->occasion = Occasion::Startup;
    m_waiting->earliestSeq = m_shownSeq + 1;
    const model::Replay replay = planReplay(*m_waiting, m_index);
    if (replay.hasMotion()) {
        m_hasReplayedElection = m_hasReplayedElection || isElection;
        m_player.replay(*m_waiting);
    }
    if (replay.hasMotion() || replay.isComplete || replay.stops.empty()) m_waiting.reset();
    return replay.hasMotion();
}

}  // namespace qs::views
