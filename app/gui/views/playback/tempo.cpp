#include "app/gui/views/playback/tempo.h"

#include <algorithm>
#include <cmath>

namespace qs::views {

namespace {

constexpr double HoldFactor = 0.001;
/// For the steps that lead to a headline, such as a request on its way to the leader, and those after a recovery.
constexpr double PassingFactor = 2;
constexpr double MaxFactor = 100;
constexpr qint64 LeadInUs = 700'000;  ///< Enough for a request to reach the leader through a follower.
constexpr qint64 DoublingUs = 250'000;
/// Longer than the pause in which ZooKeeper's election waits for a better vote.
constexpr qint64 RestUs = 400'000;
constexpr std::size_t MaxWaitingCaptions = 16;

/// What follows a headline this soon is a part of it, such as the election that a crash starts.
constexpr VirtualTime MaxEchoDelay = VirtualTime::ofMs(500);

/// Returns whether the caption deserves a headline only if it does not directly follow a headline.
bool mayBeEcho(const model::Caption& caption) {
    const auto* closed = caption.as<model::caption::SessionClosed>();
    return caption.is<model::caption::ElectionStarted, model::caption::ResponsesLost>() || (closed && !closed->expiry);
}

bool reachesQuorum(NodeId node, const model::ClusterState& state) {
    return state.node(node).isRunning() && state.membership().isQuorum(model::reachableVoters(node, state));
}

/// Returns whether no leader has a quorum, but another node could get one.
bool expectsElection(const model::ClusterState& state) {
    const auto canLead = [&state](NodeId id) { return reachesQuorum(id, state); };
    return !(state.leader() && canLead(state.leader())) &&
           std::ranges::any_of(state.membership().voters.nodes(), canLead);
}

/// Returns the tempo while a headline is being read. The fastest round trip then takes about HeadlineUs, because that
/// is the least that separates it from the next headline. Paxos has two round trips, and a disk write before each
/// message.
double readingFactorOf(Tempo::Beat beat, const model::Caption& caption) {
    switch (beat) {
        case Tempo::Beat::Proposal:
            return caption.is<model::caption::PaxosStep>() ? 1.05 : 0.85;
        case Tempo::Beat::Fault:
        case Tempo::Beat::Reaction:
            return 1.3;
        case Tempo::Beat::Outcome:
            return 1.5;
        case Tempo::Beat::Recovery:
        case Tempo::Beat::Detail:
            break;
    }
    return PassingFactor;
}

}  // namespace

Tempo::Beat Tempo::usualBeatOf(const model::Caption& caption) {
    using namespace model::caption;

    if (caption.is<SlotStep>()) {
        const trace::Event& event = caption.record.event;
        if (trace::establishesLeader(caption.record)) return Beat::Recovery;

        const auto* sent = trace::as<trace::MessageSent>(caption.record);
        const bool repairsLog = sent ? !typeOf(sent->kind).isRefusal : isOneOf<trace::EntriesAppended>(event);
        return repairsLog || isOneOf<trace::RoleChanged, trace::BallotStarted>(event) ? Beat::Reaction : Beat::Detail;
    }
    if (const auto* step = caption.as<PaxosStep>()) {
        if (isOneOf<BallotStarted, ValueProposed>(*step)) return Beat::Proposal;
        if (isOneOf<ValueChosen>(*step)) return Beat::Recovery;
        if (isOneOf<BallotPromised, ValueAccepted, ValueRejected, ValueLearned>(*step)) return Beat::Detail;
    }

    if (caption.is<Killed, Restarted, Frozen, Thawed, LinksCut, LinksHealed, HoldStarted, HoldEnded, MessageFault,
                   FaultInjected, FaultCleared, DiskCrash, DiskAltered, ClientReset>())
        return Beat::Fault;
    if (caption.is<ElectionStarted, LeaderElected, SyncChosen>()) return Beat::Reaction;
    if (caption.is<EpochEstablished, LearnersJoined>()) return Beat::Recovery;
    if (caption.is<Proposed, SessionExpired>()) return Beat::Proposal;
    return caption.is<VotesChanged, LeaderFound, SessionMoved, WatchFired>() ? Beat::Detail : Beat::Outcome;
}

Tempo::Beat Tempo::beatOf(const model::Caption& caption, const model::ClusterState& state) const {
    const Beat beat = usualBeatOf(caption);
    const Headline& previous = latest();
    if (!previous.caption) return beat;

    // A headline must not go on saying that a node leads or follows after it has given up that role.
    const NodeId node = previous.caption->record.node;
    const bool namesRole = previous.beat == Beat::Recovery && !previous.caption->is<model::caption::PaxosStep>();
    const bool isOutdated = namesRole && caption.record.node == node && state.node(node).role == trace::Role::Looking;
    if (isOutdated && (beat == Beat::Reaction || beat == Beat::Detail)) return Beat::Reaction;

    const bool followsClosely = caption.record.at - previous.caption->record.at < MaxEchoDelay;
    const bool isOutcomeOfPrevious = previous.beat == Beat::Proposal && caption.is<model::caption::SessionClosed>();
    if (mayBeEcho(caption) && followsClosely && !isOutcomeOfPrevious) return Beat::Detail;
    if (caption.is<model::caption::LearnersJoined>() && m_hasNewLeader) return Beat::Detail;
    if (beat != Beat::Reaction || caption.is<model::caption::LeaderElected>()) return beat;

    // An election that can succeed is the subject, and not the timeout before it or the attempts of a minority.
    const bool canWin = reachesQuorum(caption.record.node, state);
    const bool isBesideElection = !canWin || caption.is<model::caption::ElectionStarted>();
    if (isBesideElection && expectsElection(state)) return Beat::Detail;
    if (!m_hasReaction) return beat;

    // Another attempt, such as the one after a split vote, would make the previous headline false.
    const bool isAttempt = isOneOf<trace::RoleChanged, trace::BallotStarted>(caption.record.event);
    const bool replacesOwn = previous.beat == Beat::Reaction && previous.caption->record.node == caption.record.node;
    return isAttempt && !followsClosely && (canWin || replacesOwn) ? beat : Beat::Detail;
}

void Tempo::add(const model::Caption& caption, const model::ClusterState& state) {
    const auto copy = [&caption] { return std::make_shared<const model::Caption>(caption); };

    // A caption that includes an earlier one, such as another follower that joins, takes its place.
    const auto isIncluded = [&caption](const Headline& each) {
        return each.caption && each.caption->firstSeq == caption.firstSeq;
    };
    const auto waiting = std::ranges::find_if(m_waiting, isIncluded);
    if (waiting != m_waiting.end() || isIncluded(m_shown)) {
        Headline& included = waiting != m_waiting.end() ? *waiting : m_shown;
        included.caption = copy();
        return;
    }

    const Beat beat = beatOf(caption, state);
    if (beat == Beat::Fault) {
        m_openFaultTime = caption.record.at;
        m_hasReaction = m_hasNewLeader = false;
    } else if (beat == Beat::Recovery) {
        m_openFaultTime.reset();
        m_hasNewLeader = !caption.is<model::caption::LearnersJoined>();
    }
    m_hasReaction = m_hasReaction || beat == Beat::Reaction || beat == Beat::Recovery;
    if (beat == Beat::Detail && !m_isSlow) {
        // After a silent fault, the motion that belongs to its headline begins with the timeout.
        if (m_shown.beat == Beat::Fault && caption.is<model::caption::ElectionStarted>()) m_hasRested = false;
        if (caption.is<model::caption::PaxosStep>()) m_lastStep = copy();
        return;
    }

    if (!m_isSlow) m_waiting.clear();
    if (!m_isSlow && beat == Beat::Fault) return show({copy(), beat});

    m_waiting.push_back({copy(), beat});
    if (m_waiting.size() > MaxWaitingCaptions) m_waiting.pop_front();
    showNextIfDue();
}

void Tempo::show(Headline headline) {
    m_shown = std::move(headline);
    m_lastStep.reset();
    m_shownUs = m_movingUs = m_stillUs = 0;
    m_hasRested = false;
}

void Tempo::showNextIfDue() {
    if (m_waiting.empty() || m_shownUs < minTimeUs()) return;

    show(m_waiting.front());
    m_waiting.pop_front();
}

void Tempo::catchUp() {
    if (!m_waiting.empty()) show(m_waiting.back());
    m_waiting.clear();
    m_shownUs = HeadlineUs;
}

void Tempo::advance(qint64 wallUs, bool isMoving) {
    m_shownUs += wallUs;
    m_stillUs = isMoving ? 0 : m_stillUs + wallUs;
    if (isMoving) m_movingUs += wallUs;

    if (m_stillUs >= RestUs) {
        m_movingUs = 0;
        m_hasRested = true;

        // A ballot that has stalled has no result. Its last step says what it is waiting for.
        if (m_lastStep && m_shown.beat == Beat::Proposal && m_waiting.empty()) m_waiting.push_back({m_lastStep});
    }
    showNextIfDue();
}

bool Tempo::isHolding() const {
    if (m_waiting.empty()) return false;

    // Concurrent writes have a caption each, but the run does not stop for every one of them.
    const Headline& next = m_waiting.front();
    return m_isSlow || next.beat != m_shown.beat || next.caption->details.index() != m_shown.caption->details.index();
}

bool Tempo::isAtRest() const {
    return isRead() && m_hasRested && m_movingUs == 0;
}

double Tempo::factor() const {
    if (isHolding()) return HoldFactor;
    if (m_isSlow) return SlowFactor;

    // Motion that begins after a rest has no headline yet. That of a new ensemble never gets one.
    const double initial = m_hasRested ? PassingFactor : readingFactorOf(m_shown.beat, *m_shown.caption);
    const bool isPassing = m_shown.caption && (m_hasRested || m_shown.beat == Beat::Recovery);
    const qint64 steadyUs = isPassing ? LeadInUs : HeadlineUs;
    if (m_movingUs < steadyUs) return initial;

    const qint64 doublings = 1 + (m_movingUs - steadyUs) / DoublingUs;
    return std::min(MaxFactor, initial * std::exp2(static_cast<double>(doublings)));
}

}  // namespace qs::views
