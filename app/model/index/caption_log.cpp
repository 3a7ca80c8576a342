#include "app/model/index/caption_log.h"

#include <algorithm>
#include <cstdint>
#include <tuple>

#include "app/model/index/raft_split_vote.h"
#include "engine/base/overload.h"

namespace qs::model {

namespace {

/// The number of recent captions to search for a merge candidate. Captions of other kinds may come in between.
constexpr std::ptrdiff_t LookBack = 6;

/// Decides whether a new caption can include an older one. Both must describe the same kind of event within a short
/// time, and the older one must still be true.
class MergeRules {
public:
    /// `before` is the state before the record of `newer`.
    MergeRules(const Caption& older, const Caption& newer, const ClusterState& before, const trace::Tables& tables)
        : m_older(older), m_newer(newer), m_before(before), m_tables(tables) {}

    bool canMerge() const {
        if (m_older.record.event.index() != m_newer.record.event.index()) return false;
        if (m_newer.record.at - m_older.firstRecordTime >= CaptionLog::MaxCaptionDuration) return false;

        const auto matchesOlder = [this]<class Kind>(const Kind& newer) {
            const Kind* older = m_older.as<Kind>();
            return older && matches(*older, newer);
        };
        return std::visit(matchesOlder, m_newer.details);
    }

private:
    bool matches(const caption::ElectionStarted& older, const caption::ElectionStarted& newer) const {
        const bool hasSameCause = older.previousRole == newer.previousRole &&
                                  older.previousLeader == newer.previousLeader && older.reason == newer.reason;
        const auto isLooking = [](const NodeState& node) { return node.role == trace::Role::Looking && node.isAlive; };
        return isBurst() && hasSameCause && older.previousRole != trace::Role::Leading && all(m_older.nodes, isLooking);
    }

    bool matches(const caption::VotesChanged& older, const caption::VotesChanged& newer) const {
        const auto keepsVote = [&](const NodeState& node) {
            return node.role == trace::Role::Looking && node.zab.vote.leader == older.candidate;
        };
        return isBurst() && older.candidate == newer.candidate && all(m_older.nodes, keepsVote);
    }

    bool matches(const caption::SyncChosen& older, const caption::SyncChosen&) const {
        const auto isEmptyDiff = [](const Caption& each) {
            const auto& e = each.event<trace::SyncChosen>();
            return e.mode == trace::SyncMode::Diff && e.replayed == 0;
        };
        const auto isSyncing = [](const NodeState& node) { return node.isAlive && !node.isServing; };
        return isBurst() && isSameNode() && isEmptyDiff(m_older) && isEmptyDiff(m_newer) &&
               all(older.learners, isSyncing);
    }

    bool matches(const caption::LearnersJoined& older, const caption::LearnersJoined& newer) const {
        const auto isServing = [&](const NodeState& node) { return node.isServing && node.leader == older.leader; };
        return isBurst() && older.leader == newer.leader && older.areObservers == newer.areObservers &&
               all(m_older.nodes, isServing);
    }

    bool matches(const caption::Proposed& older, const caption::Proposed& newer) const {
        return continuesLoad(older, newer) && !older.reachesQuorum && !newer.reachesQuorum;
    }

    bool matches(const caption::Committed& older, const caption::Committed& newer) const {
        return continuesLoad(older, newer) && older.hasQuorum == newer.hasQuorum;
    }

    bool matches(const caption::SessionClosed& older, const caption::SessionClosed& newer) const {
        if (m_gap >= CaptionLog::IdlePeriod) return false;
        if (!older.expiry || !newer.expiry) return !older.expiry && !newer.expiry;
        return older.expiry->isForced == newer.expiry->isForced && older.expiry->server == newer.expiry->server;
    }

    bool matches(const caption::ResponsesLost&, const auto&) const { return isBurst() && isSameNode(); }
    bool matches(const caption::SessionMoved&, const auto&) const { return isBurst(); }

    bool matches(const caption::WatchFired&, const auto&) const {
        const auto pathOf = [this](const Caption& each) { return m_tables.text(each.event<trace::WatchFired>().path); };
        return isBurst() && haveSame(&trace::WatchFired::type) && pathOf(m_older) == pathOf(m_newer);
    }

    bool matches(const OneOf<caption::LinksCut, caption::LinksHealed> auto& older, const auto&) const {
        // One click can issue several commands at slightly different virtual times.
        return m_gap < VirtualTime::ofMs(25) && isStillInEffect(older.links);
    }

    bool matches(const OneOf<caption::HoldStarted, caption::HoldEnded, caption::FaultInjected,
                             caption::FaultCleared> auto& older,
                 const auto&) const {
        if (m_gap.us != 0 || older.links.empty() || !haveSame(&trace::FaultChanged::kind)) return false;
        return !m_older.event<trace::FaultChanged>().on || isStillInEffect(older.links);
    }

    bool matches(const caption::Restarted&, const auto&) const {
        // One click restarts several processes. The text of a Paxos node depends on its role.
        const bool isOneAction = m_gap < VirtualTime::ofMs(50) && m_before.paxos().rules().acceptors.empty();
        return isOneAction && all(m_older.nodes, [](const NodeState& node) { return node.isAlive; });
    }

    bool matches(const caption::MessageFault& older, const caption::MessageFault& newer) const {
        return isBurst() && older.messageKind == newer.messageKind;
    }

    /// Merges the acceptors that do the same in one ballot, and the nodes that learn the same value.
    bool matches(const caption::PaxosStep& older, const caption::PaxosStep& newer) const {
        if (!isBurst()) return false;

        if (haveSame(&trace::BallotPromised::ballot))
            return std::get<caption::BallotPromised>(older).vote == std::get<caption::BallotPromised>(newer).vote;
        if (haveSame(&trace::ValueAccepted::ballot)) {
            const Ballot ballot = m_older.event<trace::ValueAccepted>().ballot;
            return all(m_older.nodes,
                       [&](const NodeState& node) { return m_before.paxos().node(node.id).promisedBallot == ballot; });
        }
        return haveSame(&trace::ValueLearned::value) || haveSame(&trace::MessageReceived::from);
    }

    bool matches(const caption::SlotStep&, const auto&) const {
        const bool isSameVote = haveSame(&trace::VoteSaved::term) && haveSame(&trace::VoteSaved::voteFor);
        return isBurst() && (isSameVote || haveSame(&trace::BallotPromised::ballot));
    }

    /// These kinds are never merged.
    bool matches(
        const OneOf<caption::LeaderElected, caption::LeaderFound, caption::EpochEstablished, caption::ReadServed,
                    caption::WriteAcknowledged, caption::WriteLost, caption::RequestAbandoned, caption::SessionExpired,
                    caption::ClientAdded, caption::ClientReset, caption::Killed, caption::Frozen, caption::Thawed,
                    caption::DiskCrash, caption::DiskAltered, caption::ReadOnly, caption::TraceGap,
                    caption::MembershipStep, caption::RecipeStep> auto&,
        const auto&) const {
        return false;
    }

    /// Whether the captions are close enough together to be reactions to one event.
    bool isBurst() const { return m_gap < VirtualTime::ofMs(200); }
    bool isSameNode() const { return m_older.record.node == m_newer.record.node; }

    /// Whether the links are still as the older caption has left them. In a paused run, the user can cut a link, heal
    /// it and cut another one at the same time.
    bool isStillInEffect(const Links& links) const {
        const auto& changed = m_older.event<trace::FaultChanged>();
        return std::ranges::all_of(links, [&](const Link& link) {
            return m_before.faults().has(changed.kind, link.first, link.second) == changed.on;
        });
    }

    /// Whether two writes are part of a steady load on one leader. The write of a built-in client keeps its own
    /// caption.
    bool continuesLoad(const auto& older, const auto& newer) const {
        return m_gap < CaptionLog::IdlePeriod && isSameNode() && !older.isFromBuiltInClient &&
               !newer.isFromBuiltInClient;
    }

    /// Whether the events have type E and agree in `field`.
    template <class E, class Field>
    bool haveSame(Field E::*field) const {
        const E* older = trace::as<E>(m_older.record);
        return older && older->*field == m_newer.event<E>().*field;
    }

    template <class Predicate>
    bool all(NodeSet nodes, Predicate holds) const {
        return std::ranges::all_of(nodes.nodes(), [&](NodeId id) { return holds(m_before.node(id)); });
    }

    const Caption& m_older;
    const Caption& m_newer;
    const ClusterState& m_before;
    const trace::Tables& m_tables;
    const VirtualTime m_gap = m_newer.record.at - m_older.record.at;
};

/// Adds up the details that accumulate. All other details remain those of the newer caption.
template <class Kind>
void absorbDetails(Kind& newer, const Kind& older) {
    if constexpr (requires { newer.links; })
        newer.links.insert(newer.links.begin(), older.links.begin(), older.links.end());
    if constexpr (requires { newer.sessions; }) newer.sessions.insert(older.sessions.begin(), older.sessions.end());
    if constexpr (requires { newer.learners; }) newer.learners = newer.learners.unite(older.learners);
    if constexpr (requires { newer.pendingWriteCount; }) newer.pendingWriteCount += older.pendingWriteCount;
    if constexpr (requires { newer.failedCount; }) newer.failedCount += older.failedCount;
    if constexpr (requires { newer.previousServer; }) newer.previousServer = older.previousServer;
    if constexpr (std::is_same_v<Kind, caption::SessionClosed>)
        if (newer.expiry) newer.expiry->session = std::min(newer.expiry->session, older.expiry->session);
}

/// Extends `newer` to also cover the records of `older`, which is of the same kind.
void absorb(Caption& newer, const Caption& older) {
    newer.firstSeq = older.firstSeq;
    newer.firstRecordTime = older.firstRecordTime;
    newer.recordCount += older.recordCount;
    newer.nodes = newer.nodes.unite(older.nodes);
    std::visit([&]<class Kind>(Kind& details) { absorbDetails(details, *older.as<Kind>()); }, newer.details);
}

/// Whether the caption is about a proposal that can commit.
bool isRoutineProposal(const Caption& caption) {
    const auto* proposed = caption.as<caption::Proposed>();
    return proposed && proposed->reachesQuorum;
}

/// Whether a step of Multi-Paxos or Raft adds nothing to the step `current`. `before` is the state before `newer`.
bool repeatsStep(const Caption& current, const Caption& newer, const ClusterState& before) {
    if (!current.is<caption::SlotStep>()) return false;

    // Once a vote is split, nothing else in its term matters.
    if (splitVoteOf(current.record, before) && splitVoteOf(newer.record, before)) return true;

    const auto* older = trace::as<trace::MessageSent>(current.record);
    const auto* sent = trace::as<trace::MessageSent>(newer.record);
    if (!older || !sent || current.record.node != newer.record.node) return false;

    const auto contentOf = [](const trace::MessageSent& e) {
        return std::tuple(e.to, e.kind, e.slot()->slot, e.slot()->label.index);
    };
    return contentOf(*older) == contentOf(*sent);
}

/// Returns the first caption after record `seq`.
auto firstAfter(const std::deque<Caption>& captions, std::uint64_t seq) {
    return std::ranges::upper_bound(captions, seq, {}, [](const Caption& c) { return c.record.seq; });
}

}  // namespace

CaptionLog::CaptionLog(const RecordStore& records, const analysis::ClientDirectory& clients, const ClusterState& before)
    : m_records(&records), m_clients(&clients), m_before(&before) {}

void CaptionLog::apply(const trace::Record& r) {
    // The state before a retained record is incomplete, so its caption could be wrong.
    if (r.seq < m_records->firstSeq()) return m_undecided.apply(r);

    if (std::optional<Caption> found = captionOf(r, {*m_before, *m_records, m_undecided, *m_clients})) {
        const bool shouldAdd = isNotable(*found);
        if (isRoutineProposal(*found)) m_lastProposal = r.at;
        if (shouldAdd) mergeAndAppend(std::move(*found));
    }
    if (trace::as<trace::MessageSent>(r)) extendToMessage(r);

    m_undecided.apply(r);
    if (trace::as<trace::DiskFailed>(r)) m_lastDiskFailure = r.seq;

    const auto* issued = trace::as<trace::CommandIssued>(r);
    const bool isFromUser = issued && issued->source == trace::CommandSource::User;
    if (isFromUser || (issued && issued->source == trace::CommandSource::Scenario))
        m_commands.push_back({r.seq, isFromUser});
}

bool CaptionLog::isNotable(const Caption& caption) const {
    if (isRoutineProposal(caption))
        return caption.as<caption::Proposed>()->isFromBuiltInClient || caption.record.at - m_lastProposal > IdlePeriod;
    // A process that exits on a disk error already has a caption from the DiskFailed record.
    if (caption.is<caption::Killed>()) return m_lastDiskFailure == 0 || caption.record.cause != m_lastDiskFailure;
    if (caption.is<caption::SlotStep>())
        return m_captions.empty() || !repeatsStep(m_captions.back(), caption, *m_before);

    // The remaining rules depend on what the current caption says about the same node.
    const NodeId node = caption.record.node;
    const bool isSameNode = node && !m_captions.empty() && m_captions.back().nodes.contains(node);
    const Caption* current = isSameNode ? &m_captions.back() : nullptr;
    const auto* currentVote = current ? current->as<caption::VotesChanged>() : nullptr;

    // Finding a leader and voting for oneself are notable only if the current caption says something else.
    if (const auto* found = caption.as<caption::LeaderFound>()) {
        if (currentVote) return currentVote->candidate != found->leader;
        return current && current->is<caption::ElectionStarted>();
    }
    if (const auto* vote = caption.as<caption::VotesChanged>()) return vote->candidate != node || currentVote;

    // A node always enters LOOKING when it starts, and the caption of its start already says so.
    const auto* election = caption.as<caption::ElectionStarted>();
    const bool followsStart = current && current->is<caption::Restarted, caption::MembershipStep>();
    return !(followsStart && election && election->previousRole == trace::Role::Down);
}

/// Extends the latest caption to include the message `sent` if the caption's record and the message have the same
/// cause.
void CaptionLog::extendToMessage(const trace::Record& sent) {
    if (m_captions.empty()) return;

    Caption& newest = m_captions.back();
    const bool isSameStep = sent.node == newest.record.node && sent.cause == newest.record.cause;
    if (isSameStep && sent.at - newest.record.at <= MaxStepDuration) newest.lastSeq = sent.seq;
}

/// Appends the caption `found`. A recent caption that describes the same kind of event is merged into it if that
/// caption is still accurate.
void CaptionLog::mergeAndAppend(Caption found) {
    const auto oldest = m_captions.end() - std::min<std::ptrdiff_t>(LookBack, std::ssize(m_captions));
    for (auto it = m_captions.end(); it != oldest;) {
        --it;
        if (!MergeRules(*it, found, *m_before, m_records->tables()).canMerge()) continue;

        absorb(found, *it);
        const auto position = firstAfter(m_merged, it->record.seq);
        m_merged.insert(position, std::move(*it));
        if (m_merged.size() > MaxCaptions) m_merged.pop_front();
        m_captions.erase(it);
        break;
    }

    m_captions.push_back(std::move(found));
    if (m_captions.size() > MaxCaptions) dropBefore(m_captions[1].record.seq);
}

void CaptionLog::dropBefore(std::uint64_t seq) {
    for (std::deque<Caption>* captions : {&m_captions, &m_merged})
        while (!captions->empty() && captions->front().record.seq < seq)
            captions->pop_front();
}

const Caption* CaptionLog::captionAt(std::uint64_t seq) const {
    const auto next = firstAfter(m_captions, seq);
    return next == m_captions.begin() ? nullptr : &*std::prev(next);
}

const Caption* CaptionLog::unmergedCaptionAt(std::uint64_t seq) const {
    const Caption* kept = captionAt(seq);
    const auto next = firstAfter(m_merged, seq);
    const bool isMergedNewer = next != m_merged.begin() && (!kept || std::prev(next)->record.seq > kept->record.seq);
    return isMergedNewer ? &*std::prev(next) : kept;
}

const trace::Narration* CaptionLog::lastNarration(std::uint64_t seq) const {
    const auto next = std::ranges::upper_bound(m_narrations, seq, {}, &trace::Narration::precedingSeq);
    return next == m_narrations.begin() ? nullptr : &*std::prev(next);
}

const trace::Narration* CaptionLog::narrationAt(std::uint64_t seq) const {
    const trace::Narration* last = lastNarration(seq);
    if (!last) return nullptr;

    const auto first = std::ranges::upper_bound(m_commands, last->precedingSeq, {}, &CommandEntry::seq);
    const auto end = std::ranges::upper_bound(m_commands, seq, {}, &CommandEntry::seq);
    if (first >= end) return last;

    const Caption* caption = captionAt(seq);
    const bool hasUserActed = std::any_of(first, end, [](const CommandEntry& entry) { return entry.isFromUser; });
    const bool hasNewerCaption = caption && caption->record.seq > first->seq;
    return hasUserActed || hasNewerCaption ? nullptr : last;
}

bool CaptionLog::isLastCommandFromUser(std::uint64_t seq) const {
    const auto next = std::ranges::upper_bound(m_commands, seq, {}, &CommandEntry::seq);
    return next != m_commands.begin() && std::prev(next)->isFromUser;
}

std::optional<Cursor> CaptionLog::lastStop(std::uint64_t seq) const {
    const Caption* caption = captionAt(seq);
    const trace::Narration* narration = lastNarration(seq);
    if (narration && (!caption || narration->precedingSeq >= caption->record.seq))
        return Cursor{narration->at, narration->precedingSeq};
    if (caption) return cursorFor(*caption);
    return {};
}

Cursor CaptionLog::cursorFor(const Caption& caption) const {
    // Stop before the caption's messages if a narration or a later caption would hide the caption there.
    const trace::Narration* narration = lastNarration(caption.lastSeq);
    const bool hasNarration = narration && narration->precedingSeq >= caption.record.seq;
    const Caption* later = unmergedCaptionAt(m_records->endOfStep(caption.lastSeq));
    const bool isHidden = hasNarration || (later && later->record.seq > caption.record.seq);

    const std::uint64_t seq = m_records->endOfStep(isHidden ? caption.record.seq : caption.lastSeq);
    return {m_records->at(seq).at, seq};
}

std::optional<Cursor> CaptionLog::previousCaptionCursor(std::uint64_t seq) const {
    const Caption* caption = captionAt(seq);
    const trace::Narration* narration = lastNarration(seq);
    const std::uint64_t here = std::max(caption ? caption->record.seq : 0, narration ? narration->precedingSeq : 0);
    return here > 0 ? lastStop(m_records->startOfStep(here) - 1) : std::nullopt;
}

std::optional<Cursor> CaptionLog::nextCaptionCursor(std::uint64_t seq) const {
    const auto caption = firstAfter(m_captions, seq);
    const auto narration = std::ranges::upper_bound(m_narrations, seq, {}, &trace::Narration::precedingSeq);

    std::uint64_t next = UINT64_MAX;
    if (caption != m_captions.end()) next = caption->record.seq;
    if (narration != m_narrations.end()) next = std::min(next, narration->precedingSeq);
    return next == UINT64_MAX ? std::nullopt : lastStop(m_records->endOfStep(next));
}

std::optional<Cursor> CaptionLog::nextNarrationCursor(std::uint64_t seq) const {
    const auto next = std::ranges::upper_bound(m_narrations, seq, {}, &trace::Narration::precedingSeq);
    return next == m_narrations.end() ? std::nullopt : std::optional(Cursor{next->at, next->precedingSeq});
}

Cursor CaptionLog::presentationStart() const {
    // In a saved run, the commands that create the example znodes precede those of the user.
    auto first = std::ranges::find(m_commands, true, &CommandEntry::isFromUser);
    if (first == m_commands.end()) first = m_commands.begin();

    std::uint64_t seq = m_commands.empty() ? m_records->lastSeq() : first->seq - 1;
    if (!m_narrations.empty()) seq = std::min(seq, m_narrations.front().precedingSeq);
    return m_records->firstSeq() > 1 ? Cursor() : Cursor{m_records->at(seq).at, seq};
}

}  // namespace qs::model
