#include "app/model/history/caption_log.h"

#include <algorithm>
#include <limits>

namespace qs::app {

namespace {

/// Number of latest captions that are searched for one to join with a new caption. Captions of other kinds may stand
/// between the two.
constexpr std::ptrdiff_t LookBack = 6;

/// Two captions of one kind can be joined only if less time than this lies between them. 0: captions of the kind are
/// never joined.
VirtualTime closeness(CaptionKind kind) {
    switch (kind) {
        case CaptionKind::Committed:
        case CaptionKind::SessionClosed:
        case CaptionKind::Stranded:
            return CaptionLog::Quiet;
        case CaptionKind::ElectionBegun:
        case CaptionKind::VotesChanged:
        case CaptionKind::SyncChosen:
        case CaptionKind::Joined:
        case CaptionKind::WatchFired:
        case CaptionKind::SessionMoved:
        case CaptionKind::ResponsesLost:
        case CaptionKind::MessageLost:
        case CaptionKind::MessageRepeated:
        case CaptionKind::PaxosStep:
            return VirtualTime::ofMs(200);
        case CaptionKind::LinksCut:
        case CaptionKind::LinksHealed:
            return VirtualTime::ofMs(25);  // the commands of one click follow each other while time runs
        case CaptionKind::Held:
        case CaptionKind::HoldEnded:
        case CaptionKind::Slowed:
        case CaptionKind::Mended:
            return VirtualTime{1};
        default:
            return VirtualTime{0};
    }
}

/// Several acceptors may do the same in one ballot, and several nodes learn the same value. Requires: both events are
/// of one type.
bool sameStep(const Caption& a, const Caption& b) {
    if (const auto* promised = trace::as<trace::BallotPromised>(a.record))
        return promised->ballot == b.event<trace::BallotPromised>().ballot && a.paxos.value == b.paxos.value &&
               a.paxos.ballot == b.paxos.ballot && a.paxos.isFaulty == b.paxos.isFaulty;
    if (const auto* accepted = trace::as<trace::ValueAccepted>(a.record))
        return accepted->ballot == b.event<trace::ValueAccepted>().ballot;
    if (const auto* learned = trace::as<trace::ValueLearned>(a.record))
        return learned->value == b.event<trace::ValueLearned>().value;
    if (const auto* received = trace::as<trace::MessageReceived>(a.record))
        return received->from == b.event<trace::MessageReceived>().from;
    return false;
}

bool sameStory(const Caption& a, const Caption& b, const trace::Tables& tables) {
    if (a.kind != b.kind || a.record.event.index() != b.record.event.index()) return false;
    switch (a.kind) {
        case CaptionKind::ElectionBegun:
            return a.was == b.was && a.about == b.about && a.why == b.why && a.was != trace::Role::Leading;
        case CaptionKind::VotesChanged:
            return a.about == b.about;
        case CaptionKind::Joined:
            return a.about == b.about && a.was == b.was;  // followers and observers have a sentence each
        case CaptionKind::SyncChosen: {
            const auto lacksNothing = [](const Caption& c) {
                const auto& e = c.event<trace::SyncChosen>();
                return e.mode == trace::SyncMode::Diff && e.replayed == 0;
            };
            return a.node == b.node && lacksNothing(a) && lacksNothing(b);
        }
        case CaptionKind::Committed:
            return a.node == b.node && a.quorum == b.quorum && !a.own && !b.own;
        case CaptionKind::SessionExpired:
            return a.silence == b.silence;
        case CaptionKind::SessionClosed:
            return a.expired == b.expired && a.about == b.about && a.silence == b.silence;
        case CaptionKind::Stranded:
            return a.node == b.node && !a.own && !b.own;
        case CaptionKind::ResponsesLost:
            return a.node == b.node;
        case CaptionKind::MessageLost:
        case CaptionKind::MessageRepeated:
            return a.message == b.message;
        case CaptionKind::WatchFired:
            return tables.text(a.event<trace::WatchFired>().path) == tables.text(b.event<trace::WatchFired>().path) &&
                   a.event<trace::WatchFired>().type == b.event<trace::WatchFired>().type;
        case CaptionKind::PaxosStep:
            return sameStep(a, b);
        case CaptionKind::Slowed:
        case CaptionKind::Mended:
            return !a.links.empty();
        default:
            return true;
    }
}

/// True: what `older` says of its nodes still holds, so that a newer caption may repeat it.
bool stillHolds(const Caption& older, const ClusterState& before) {
    return std::ranges::all_of(older.nodes.nodes(), [&](NodeId id) {
        const NodeView& node = before.node(id);
        switch (older.kind) {
            case CaptionKind::ElectionBegun:
                return node.zab.role == trace::Role::Looking && node.alive;
            case CaptionKind::VotesChanged:
                return node.zab.role == trace::Role::Looking && node.zab.vote.leader == older.about;
            case CaptionKind::Joined:
                return node.serving && node.zab.leader == older.about;
            case CaptionKind::PaxosStep: {
                const auto* accepted = trace::as<trace::ValueAccepted>(older.record);
                return !accepted || before.paxos().node(id).promised == accepted->ballot;
            }
            default:
                return true;
        }
    });
}

/// Makes `newer` cover the records of `older`, too.
void take(Caption& newer, const Caption& older) {
    newer.first = older.first;
    newer.firstAt = older.firstAt;
    newer.count += older.count;
    newer.unanswered += older.unanswered;
    if (newer.clients == older.clients) newer.about = older.about;  // one client has moved on
    newer.clients.insert(older.clients.begin(), older.clients.end());
    newer.links.insert(newer.links.begin(), older.links.begin(), older.links.end());
    // The `nodes` of Committed and SessionClosed are the voters that acked a proposal, those of Stranded the voters
    // that its leader reaches. Voters of different proposals are not united: those of the newest proposal remain.
    if (newer.kind == CaptionKind::Committed || newer.kind == CaptionKind::SessionClosed) return;
    if (newer.kind == CaptionKind::Stranded) return;
    newer.nodes = newer.nodes.unite(older.nodes);
}

}  // namespace

bool CaptionLog::isNews(const Caption& caption) const {
    if (caption.kind == CaptionKind::FirstProposal) return caption.own || caption.record.at - m_lastProposal > Quiet;
    // A node that starts again looks for a leader: its start has told it.
    if (caption.kind == CaptionKind::ElectionBegun && caption.was == trace::Role::Down && !m_captions.empty()) {
        const Caption& last = m_captions.back();
        if (last.kind == CaptionKind::Restarted && last.node == caption.node) return false;
    }
    // A process that ends because of its disk has its caption already, from the DiskFailed record.
    return caption.kind != CaptionKind::Killed || m_lastDiskEnd == 0 || caption.record.cause != m_lastDiskEnd;
}

void CaptionLog::apply(const trace::Record& r) {
    std::optional<Caption> found = captionOf(r, {m_before, m_membership, m_records, m_undecided, m_clients});
    const bool tells = found && isNews(*found);
    m_undecided.apply(r);
    const auto* issued = trace::as<trace::CommandIssued>(r);
    const bool users = issued && issued->source == trace::CommandSource::User;
    if (users || (issued && issued->source == trace::CommandSource::Scenario)) m_commands.push_back({r.seq, users});
    if (found && found->kind == CaptionKind::FirstProposal) m_lastProposal = r.at;
    if (trace::as<trace::DiskFailed>(r)) m_lastDiskEnd = r.seq;
    if (tells) joinAndAdd(std::move(*found));
    if (trace::as<trace::MessageSent>(r)) followStep(r);
}

/// Lets the newest caption cover the message `sent` if it is of the caption's step: records of one step have one cause.
void CaptionLog::followStep(const trace::Record& sent) {
    if (m_captions.empty()) return;
    Caption& newest = m_captions.back();
    const trace::Record& told = newest.record;
    if (sent.node != told.node || sent.cause != told.cause || sent.at - told.at > MaxStepDuration) return;
    newest.last = sent.seq;
    newest.lastAt = sent.at;
}

/// Adds `found`. If a recent caption tells the same story and is still true, `found` replaces it and covers its
/// records, too.
void CaptionLog::joinAndAdd(Caption found) {
    const VirtualTime close = closeness(found.kind);
    const VirtualTime now = found.record.at;
    const auto oldest = m_captions.end() - std::min<std::ptrdiff_t>(LookBack, std::ssize(m_captions));
    for (auto it = m_captions.end(); close.us > 0 && it != oldest;) {
        --it;
        const bool joins = now - it->record.at < close && now - it->firstAt < MaxCaptionDuration;
        if (!joins || !sameStory(*it, found, m_records.tables()) || !stillHolds(*it, m_before)) continue;
        take(found, *it);
        m_captions.erase(it);
        break;
    }
    m_captions.push_back(std::move(found));
    if (m_captions.size() > MaxCaptions) dropBefore(m_captions[1].record.seq);
}

void CaptionLog::dropBefore(std::uint64_t seq) {
    while (!m_captions.empty() && m_captions.front().record.seq < seq)
        m_captions.pop_front();
}

const Caption* CaptionLog::at(std::uint64_t seq) const {
    const auto next = std::ranges::upper_bound(m_captions, seq, {}, [](const Caption& c) { return c.record.seq; });
    return next == m_captions.begin() ? nullptr : &*std::prev(next);
}

const trace::Narration* CaptionLog::saidBy(std::uint64_t seq) const {
    const auto next = std::ranges::upper_bound(m_sayings, seq, {}, &trace::Narration::after);
    return next == m_sayings.begin() ? nullptr : &*std::prev(next);
}

const trace::Narration* CaptionLog::saying(std::uint64_t seq) const {
    const trace::Narration* last = saidBy(seq);
    if (!last) return nullptr;
    const auto first = std::ranges::upper_bound(m_commands, last->after, {}, &CommandEntry::seq);
    const auto end = std::ranges::upper_bound(m_commands, seq, {}, &CommandEntry::seq);
    if (first >= end) return last;
    const Caption* caption = at(seq);
    const bool over = std::any_of(first, end, [](const CommandEntry& entry) { return entry.users; });
    return over || (caption && caption->record.seq > first->seq) ? nullptr : last;
}

bool CaptionLog::isUsersTurn(std::uint64_t seq) const {
    const auto next = std::ranges::upper_bound(m_commands, seq, {}, &CommandEntry::seq);
    return next != m_commands.begin() && std::prev(next)->users;
}

std::optional<Cursor> CaptionLog::lastStop(std::uint64_t seq) const {
    const Caption* caption = at(seq);
    const trace::Narration* saying = saidBy(seq);
    if (saying && (!caption || saying->after >= caption->record.seq)) return Cursor{saying->at, saying->after};
    if (caption) return cursorFor(*caption);
    return {};
}

Cursor CaptionLog::cursorFor(const Caption& caption) const {
    const trace::Narration* saying = saidBy(caption.last);
    const bool isSaid = saying && saying->after >= caption.record.seq;  // its text would stand over the caption
    return isSaid ? Cursor{caption.record.at, caption.record.seq} : Cursor{caption.lastAt, caption.last};
}

std::optional<Cursor> CaptionLog::before(std::uint64_t seq) const {
    const Caption* caption = at(seq);
    const trace::Narration* saying = saidBy(seq);
    const std::uint64_t here = std::max(caption ? caption->record.seq : 0, saying ? saying->after : 0);
    return here > 0 ? lastStop(here - 1) : std::nullopt;
}

std::optional<Cursor> CaptionLog::after(std::uint64_t seq) const {
    const auto caption = std::ranges::upper_bound(m_captions, seq, {}, [](const Caption& c) { return c.record.seq; });
    const auto saying = std::ranges::upper_bound(m_sayings, seq, {}, &trace::Narration::after);
    std::uint64_t next = std::numeric_limits<std::uint64_t>::max();
    if (caption != m_captions.end()) next = caption->record.seq;
    if (saying != m_sayings.end()) next = std::min(next, saying->after);
    return next == std::numeric_limits<std::uint64_t>::max() ? std::nullopt : lastStop(next);
}

}  // namespace qs::app
