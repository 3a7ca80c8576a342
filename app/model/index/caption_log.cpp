#include "app/model/index/caption_log.h"

#include <algorithm>
#include <limits>

namespace qs::model {

namespace {

/// The number of recent captions to search for a merge candidate. Captions of other kinds may come in between.
constexpr std::ptrdiff_t LookBack = 6;

/// Returns the maximum gap across which two captions of this kind are merged, or 0 if they are never merged.
VirtualTime mergeWindow(CaptionKind kind) {
    switch (kind) {
        case CaptionKind::Committed:
        case CaptionKind::SessionClosed:
        case CaptionKind::ProposalWithoutQuorum:
            return CaptionLog::IdlePeriod;
        case CaptionKind::ElectionStarted:
        case CaptionKind::VotesChanged:
        case CaptionKind::SyncChosen:
        case CaptionKind::LearnersJoined:
        case CaptionKind::WatchFired:
        case CaptionKind::SessionMoved:
        case CaptionKind::ResponsesLost:
        case CaptionKind::MessageLost:
        case CaptionKind::MessageDuplicated:
        case CaptionKind::PaxosStep:
        case CaptionKind::SlotStep:
            return VirtualTime::ofMs(200);
        case CaptionKind::LinksCut:
        case CaptionKind::LinksHealed:
            // One click can issue several commands at slightly different virtual times.
            return VirtualTime::ofMs(25);
        case CaptionKind::HoldStarted:
        case CaptionKind::HoldEnded:
        case CaptionKind::FaultInjected:
        case CaptionKind::FaultCleared:
            return VirtualTime{1};
        default:
            return VirtualTime{0};
    }
}

/// Returns whether two Paxos events can share a caption, such as several acceptors doing the same thing in one ballot
/// or several nodes learning the same value. Requires: both events have the same type.
bool sameStep(const Caption& a, const Caption& b) {
    if (const auto* vote = trace::as<trace::VoteSaved>(a.record))
        return vote->term == b.event<trace::VoteSaved>().term && vote->voteFor == b.event<trace::VoteSaved>().voteFor;
    if (const auto* promised = trace::as<trace::BallotPromised>(a.record))
        return promised->ballot == b.event<trace::BallotPromised>().ballot && a.paxos.value == b.paxos.value &&
               a.paxos.acceptedBallot == b.paxos.acceptedBallot &&
               a.paxos.isAcceptedValueUnreadable == b.paxos.isAcceptedValueUnreadable;
    if (const auto* accepted = trace::as<trace::ValueAccepted>(a.record))
        return accepted->ballot == b.event<trace::ValueAccepted>().ballot;
    if (const auto* learned = trace::as<trace::ValueLearned>(a.record))
        return learned->value == b.event<trace::ValueLearned>().value;
    if (const auto* received = trace::as<trace::MessageReceived>(a.record))
        return received->from == b.event<trace::MessageReceived>().from;
    return false;
}

bool canMerge(const Caption& a, const Caption& b, const trace::Tables& tables) {
    if (a.kind != b.kind || a.record.event.index() != b.record.event.index()) return false;
    switch (a.kind) {
        case CaptionKind::ElectionStarted:
            return a.previousRole == b.previousRole && a.otherNode == b.otherNode && a.reason == b.reason &&
                   a.previousRole != trace::Role::Leading;
        case CaptionKind::VotesChanged:
            return a.otherNode == b.otherNode;
        case CaptionKind::LearnersJoined:
            return a.otherNode == b.otherNode &&
                   a.previousRole == b.previousRole;  // followers and observers get separate captions
        case CaptionKind::SyncChosen: {
            const auto isUpToDate = [](const Caption& c) {
                const auto& e = c.event<trace::SyncChosen>();
                return e.mode == trace::SyncMode::Diff && e.replayed == 0;
            };
            return a.node == b.node && isUpToDate(a) && isUpToDate(b);
        }
        case CaptionKind::Committed:
            return a.node == b.node && a.hasQuorum == b.hasQuorum && !a.isBuiltInWrite && !b.isBuiltInWrite;
        case CaptionKind::SessionExpired:
            return a.node == b.node && a.expiryCause == b.expiryCause;
        case CaptionKind::SessionClosed:
            return a.isSessionExpired == b.isSessionExpired && a.otherNode == b.otherNode &&
                   a.expiryCause == b.expiryCause;
        case CaptionKind::ProposalWithoutQuorum:
            return a.node == b.node && !a.isBuiltInWrite && !b.isBuiltInWrite;
        case CaptionKind::ResponsesLost:
            return a.node == b.node;
        case CaptionKind::MessageLost:
        case CaptionKind::MessageDuplicated:
            return a.messageKind == b.messageKind;
        case CaptionKind::WatchFired:
            return tables.text(a.event<trace::WatchFired>().path) == tables.text(b.event<trace::WatchFired>().path) &&
                   a.event<trace::WatchFired>().type == b.event<trace::WatchFired>().type;
        case CaptionKind::PaxosStep:
        case CaptionKind::SlotStep:
            return sameStep(a, b);
        case CaptionKind::FaultInjected:
        case CaptionKind::FaultCleared:
            return !a.links.empty() && a.event<trace::FaultChanged>().kind == b.event<trace::FaultChanged>().kind;
        case CaptionKind::MembershipStep:
            return false;
        default:
            return true;
    }
}

/// Returns whether `older` still describes its nodes correctly, so that a newer caption can include them.
bool stillHolds(const Caption& older, const ClusterState& before) {
    return std::ranges::all_of(older.nodes.nodes(), [&](NodeId id) {
        const NodeState& node = before.node(id);
        switch (older.kind) {
            case CaptionKind::ElectionStarted:
                return node.role == trace::Role::Looking && node.isAlive;
            case CaptionKind::VotesChanged:
                return node.role == trace::Role::Looking && node.zab.vote.leader == older.otherNode;
            case CaptionKind::SyncChosen:
                return node.isAlive && !node.isServing;
            case CaptionKind::LearnersJoined:
                return node.isServing && node.leader == older.otherNode;
            case CaptionKind::PaxosStep: {
                const auto* accepted = trace::as<trace::ValueAccepted>(older.record);
                return !accepted || before.paxos().node(id).promisedBallot == accepted->ballot;
            }
            default:
                return true;
        }
    });
}

/// Extends `newer` to also cover the records of `older`.
void absorb(Caption& newer, const Caption& older) {
    newer.firstSeq = older.firstSeq;
    newer.firstRecordTime = older.firstRecordTime;
    newer.recordCount += older.recordCount;
    newer.pendingWriteCount += older.pendingWriteCount;
    // The same client moved again, so keep its original node.
    if (newer.sessions == older.sessions) newer.otherNode = older.otherNode;
    newer.sessions.insert(older.sessions.begin(), older.sessions.end());
    newer.links.insert(newer.links.begin(), older.links.begin(), older.links.end());
    // Do not merge the node sets of proposal and commit captions. Each set holds the voters that acked or could receive
    // one specific proposal, so only the latest set is kept.
    if (newer.kind == CaptionKind::Committed || newer.kind == CaptionKind::SessionClosed) return;
    if (newer.kind == CaptionKind::ProposalWithoutQuorum) return;
    newer.nodes = newer.nodes.unite(older.nodes);
}

/// Returns the first caption after record `seq`.
auto firstAfter(const std::deque<Caption>& captions, std::uint64_t seq) {
    return std::ranges::upper_bound(captions, seq, {}, [](const Caption& c) { return c.record.seq; });
}

}  // namespace

bool CaptionLog::isNotable(const Caption& caption) const {
    if (caption.kind == CaptionKind::FirstProposal)
        return caption.isBuiltInWrite || caption.record.at - m_lastProposal > IdlePeriod;
    // Finding a leader and voting for oneself are notable only if the current caption says something else.
    const auto supersedes = [&](CaptionKind kind) {
        return !m_captions.empty() && m_captions.back().kind == kind && m_captions.back().nodes.contains(caption.node);
    };
    if (caption.kind == CaptionKind::LeaderFound) {
        const bool dropsVote =
            supersedes(CaptionKind::VotesChanged) && m_captions.back().otherNode != caption.otherNode;
        return dropsVote || supersedes(CaptionKind::ElectionStarted);
    }
    if (caption.kind == CaptionKind::VotesChanged && caption.otherNode == caption.node)
        return supersedes(CaptionKind::VotesChanged);
    // A restarted node always enters LOOKING, and the restart caption already says so.
    if (caption.kind == CaptionKind::ElectionStarted && caption.previousRole == trace::Role::Down &&
        !m_captions.empty()) {
        const Caption& last = m_captions.back();
        const bool isStart = last.kind == CaptionKind::Restarted || last.kind == CaptionKind::MembershipStep;
        if (isStart && last.node == caption.node) return false;
    }
    // A process that exits on a disk error already has a caption from the DiskFailed record.
    return caption.kind != CaptionKind::Killed || m_lastDiskFailure == 0 || caption.record.cause != m_lastDiskFailure;
}

void CaptionLog::apply(const trace::Record& r) {
    // The state before a retained record is incomplete, so its caption could be wrong.
    if (r.seq < m_records->firstSeq()) return m_undecided.apply(r);
    std::optional<Caption> found = captionOf(r, {*m_before, *m_records, m_undecided, *m_clients});
    const bool shouldAdd = found && isNotable(*found);
    m_undecided.apply(r);
    const auto* issued = trace::as<trace::CommandIssued>(r);
    const bool isFromUser = issued && issued->source == trace::CommandSource::User;
    if (isFromUser || (issued && issued->source == trace::CommandSource::Scenario))
        m_commands.push_back({r.seq, isFromUser});
    if (found && found->kind == CaptionKind::FirstProposal) m_lastProposal = r.at;
    if (trace::as<trace::DiskFailed>(r)) m_lastDiskFailure = r.seq;
    if (shouldAdd) mergeAndAppend(std::move(*found));
    if (trace::as<trace::MessageSent>(r)) extendToMessage(r);
}

/// Extends the latest caption to include the message `sent` if the caption's record and the message have the same
/// cause.
void CaptionLog::extendToMessage(const trace::Record& sent) {
    if (m_captions.empty()) return;
    Caption& newest = m_captions.back();
    const trace::Record& captioned = newest.record;
    if (sent.node != captioned.node || sent.cause != captioned.cause || sent.at - captioned.at > MaxStepDuration)
        return;
    newest.lastSeq = sent.seq;
}

/// Appends the caption `found`. A recent caption that describes the same kind of event is merged into it if that
/// caption is still accurate.
void CaptionLog::mergeAndAppend(Caption found) {
    const VirtualTime maxGap = mergeWindow(found.kind);
    const VirtualTime now = found.record.at;
    const auto oldest = m_captions.end() - std::min<std::ptrdiff_t>(LookBack, std::ssize(m_captions));
    for (auto it = m_captions.end(); maxGap.us > 0 && it != oldest;) {
        --it;
        const bool joins = now - it->record.at < maxGap && now - it->firstRecordTime < MaxCaptionDuration;
        if (!joins || !canMerge(*it, found, m_records->tables()) || !stillHolds(*it, *m_before)) continue;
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
    const bool over = std::any_of(first, end, [](const CommandEntry& entry) { return entry.isFromUser; });
    return over || (caption && caption->record.seq > first->seq) ? nullptr : last;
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
    const trace::Narration* narration = lastNarration(caption.lastSeq);
    const bool hasNarration =
        narration && narration->precedingSeq >= caption.record.seq;  // the narration would hide the caption
    const std::uint64_t seq = m_records->endOfStep(hasNarration ? caption.record.seq : caption.lastSeq);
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
    std::uint64_t next = std::numeric_limits<std::uint64_t>::max();
    if (caption != m_captions.end()) next = caption->record.seq;
    if (narration != m_narrations.end()) next = std::min(next, narration->precedingSeq);
    return next == std::numeric_limits<std::uint64_t>::max() ? std::nullopt : lastStop(m_records->endOfStep(next));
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

CaptionLog::CaptionLog(const RecordStore& records, const analysis::ClientIndex& clients, const ClusterState& before)
    : m_records(&records), m_clients(&clients), m_before(&before) {}

}  // namespace qs::model
