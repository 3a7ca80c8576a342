#include "app/model/index/caption_causes.h"

#include <algorithm>

namespace qs::model {

namespace {

/// The maximum number of cause links to follow.
constexpr int MaxChainLength = 4096;

class CauseFinder {
public:
    CauseFinder(const Caption& caption, const CaptionLog& log, const RecordStore& records)
        : m_caption(caption), m_log(log), m_records(records) {}

    std::uint64_t find() const {
        if (m_caption.isSessionExpired) return sessionExpiryCause();
        const auto* gaveUp = trace::as<trace::RequestAbandoned>(m_caption.record);
        if (gaveUp && gaveUp->outcome != trace::AbandonReason::OutcomeUnknown) return rejectionCause(gaveUp->outcome);
        const auto* proposed = trace::as<trace::ValueProposed>(m_caption.record);
        if (proposed && proposed->reporter) return reportingPromise(*proposed);
        // A ValueLearned caption can cover nodes that learned the value in different ballots. It names only the last
        // ballot.
        const bool isLearned = trace::as<trace::ValueLearned>(m_caption.record) != nullptr;
        const trace::Record& first = isLearned ? m_caption.record : m_records.at(m_caption.firstSeq);
        if (m_caption.kind == CaptionKind::PaxosStep) {
            if (const std::uint64_t captioned = captionInSameStep(first)) return captioned;
        }
        std::uint64_t seq = first.cause;
        for (int steps = 0; m_records.contains(seq) && steps < MaxChainLength; ++steps) {
            const trace::Record& r = m_records.at(seq);
            if (trace::as<trace::CommandIssued>(r)) return seq;
            if (const std::uint64_t captioned = captionCovering(r)) return captioned;
            if (const auto* sent = trace::as<trace::MessageSent>(r); sent && (sent->ballot() || sent->slot())) {
                if (const std::uint64_t captioned = captionInSameStep(r)) return captioned;
            }
            if (const auto* fired = trace::as<trace::TimerFired>(r); fired && typeOf(fired->timer).detectsSilence)
                return blockingFault(r);
            if (const auto* received = trace::as<trace::MessageReceived>(r)) {
                if (const std::uint64_t healed = unblockingHeal(r, *received)) return healed;
            }
            seq = r.cause;
        }
        return 0;
    }

private:
    bool isEarlier(const Caption& other) const { return other.record.seq < m_caption.record.seq; }

    /// Returns the first caption whose last record is `seq` or later.
    std::deque<Caption>::const_iterator firstFrom(std::uint64_t seq) const {
        return std::partition_point(m_log.captions().begin(), m_log.captions().end(),
                                    [seq](const Caption& each) { return each.record.seq < seq; });
    }

    /// Returns the sequence number of the earlier caption that covers record `r`, or 0 if there is none.
    std::uint64_t captionCovering(const trace::Record& r) const {
        for (auto it = firstFrom(r.seq); it != m_log.captions().end() && isEarlier(*it) &&
                                         it->firstRecordTime - r.at < CaptionLog::MaxCaptionDuration;
             ++it) {
            const bool covers = it->firstSeq <= r.seq && it->record.event.index() == r.event.index();
            if (covers && (!r.node || it->nodes.contains(r.node) || it->node == r.node)) return it->record.seq;
        }
        return 0;
    }

    /// Returns the sequence number of an earlier caption from the same Paxos step as `r`, or 0 if there is none. For
    /// example, an ACCEPT message maps to its proposal. A search is needed because the records of one step are not
    /// linked to each other.
    std::uint64_t captionInSameStep(const trace::Record& r) const {
        for (std::uint64_t seq = r.seq - 1; m_records.contains(seq); --seq) {
            const trace::Record& other = m_records.at(seq);
            if (other.cause != r.cause || other.node != r.node) break;
            if (const std::uint64_t captioned = captionCovering(other)) return captioned;
        }
        return 0;
    }

    /// Finds the promise that reported the proposed value to the proposer. Returns the sequence number of the promise's
    /// caption, or of the promise message if it has no caption.
    std::uint64_t reportingPromise(const trace::ValueProposed& proposed) const {
        std::uint64_t message = 0;
        std::uint64_t seq = m_caption.firstSeq;
        for (int steps = 0; m_records.contains(seq) && steps < MaxChainLength; ++steps, --seq) {
            const trace::Record& r = m_records.at(seq);
            if (r.node != proposed.reporter) continue;
            const auto* sent = trace::as<trace::MessageSent>(r);
            if (sent && sent->kind == trace::MessageKind::Promise && sent->to == m_caption.node &&
                sent->ballot()->ballot == proposed.ballot)
                message = seq;
            const auto* promised = trace::as<trace::BallotPromised>(r);
            if (!promised || promised->ballot != proposed.ballot) continue;
            const std::uint64_t captioned = captionCovering(r);
            return captioned ? captioned : message;
        }
        return message;
    }

    /// Returns the sequence number of the latest active fault that could have blocked messages to `timer.node`, or 0 if
    /// there is none. `timer` is the record of a timeout or a refused request.
    std::uint64_t blockingFault(const trace::Record& timer) const {
        NodeSet recovered;         // nodes that are running again
        std::set<Link> connected;  // links that have been healed
        const auto hasLink = [&](const Caption& each) {
            return std::ranges::any_of(each.links, [&](const Link& link) {
                return (link.first == timer.node || link.second == timer.node) && !connected.contains(link);
            });
        };
        for (auto it = firstFrom(timer.seq); it != m_log.captions().begin();) {
            --it;
            switch (it->kind) {
                case CaptionKind::Restarted:
                case CaptionKind::Thawed:
                    recovered.insert(it->node);
                    break;
                case CaptionKind::LinksHealed:
                case CaptionKind::HoldEnded:
                case CaptionKind::FaultCleared:
                    connected.insert(it->links.begin(), it->links.end());
                    break;
                case CaptionKind::Killed:
                case CaptionKind::Frozen:
                case CaptionKind::DiskCrash:
                    if (it->node != timer.node && !recovered.contains(it->node)) return it->record.seq;
                    break;
                case CaptionKind::LinksCut:
                case CaptionKind::HoldStarted:
                case CaptionKind::FaultInjected:
                    if (hasLink(*it)) return it->record.seq;
                    break;
                default:
                    break;
            }
        }
        return 0;
    }

    /// Returns the sequence number of the active fault that prevented the node from accepting the request, or 0 if
    /// there is none.
    std::uint64_t rejectionCause(trace::AbandonReason outcome) const {
        if (outcome != trace::AbandonReason::ServerUnresponsive) return blockingFault(m_caption.record);
        return newestBefore([this](const Caption& each) {
            const bool stopsNode = each.kind == CaptionKind::Killed || each.kind == CaptionKind::Frozen ||
                                   each.kind == CaptionKind::DiskCrash;
            return stopsNode && each.node == m_caption.node;
        });
    }

    /// Returns the sequence number of the most recent earlier caption that satisfies `f`, or 0 if there is none.
    template <class F>
    std::uint64_t newestBefore(const F& f) const {
        for (auto it = firstFrom(m_caption.firstSeq); it != m_log.captions().begin();)
            if (f(*--it)) return it->record.seq;
        return 0;
    }

    /// Returns the fault that separated the session from the leader, or the command that forced the expiry. Returns 0
    /// if the client itself stopped sending.
    std::uint64_t sessionExpiryCause() const {
        if (m_caption.expiryCause == ExpiryCause::Forced && m_caption.kind == CaptionKind::SessionExpired)
            return m_caption.record.cause;
        const auto touches = [this](const Link& link) {
            return link.first == m_caption.otherNode || link.second == m_caption.otherNode;
        };
        const auto causesExpiry = [&](const Caption& each) {
            switch (m_caption.expiryCause) {
                case ExpiryCause::ClientSilent:
                    return false;
                case ExpiryCause::NodeDown:
                    return (each.kind == CaptionKind::Killed || each.kind == CaptionKind::DiskCrash) &&
                           each.node == m_caption.otherNode;
                case ExpiryCause::Forced:
                    return each.kind == CaptionKind::SessionExpired && each.expiryCause == ExpiryCause::Forced;
                case ExpiryCause::NodeFrozen:
                    return each.kind == CaptionKind::Frozen && each.node == m_caption.otherNode;
                case ExpiryCause::NodePartitioned:
                    return each.kind == CaptionKind::LinksCut && std::ranges::any_of(each.links, touches);
            }
            return false;
        };
        return newestBefore(causesExpiry);
    }

    /// Returns the sequence number of the record that healed the link on which the message was waiting, or 0 if the
    /// message did not wait on a cut link.
    std::uint64_t unblockingHeal(const trace::Record& r, const trace::MessageReceived& received) const {
        if (!m_records.contains(received.sent)) return 0;
        const VirtualTime sent = m_records.at(received.sent).at;
        for (auto it = firstFrom(r.seq); it != m_log.captions().begin();) {
            --it;
            if (it->record.at < sent) break;
            if (it->kind == CaptionKind::LinksHealed && std::ranges::count(it->links, Link{received.from, r.node}) > 0)
                return it->record.seq;
        }
        return 0;
    }

    const Caption& m_caption;
    const CaptionLog& m_log;
    const RecordStore& m_records;
};

}  // namespace

std::vector<std::uint64_t> paxosMessageSeqsOf(const Caption& caption, const RecordStore& records,
                                              std::uint64_t maxSeq) {
    const trace::Record& event = caption.record;
    if (const auto* refused = trace::as<trace::MessageReceived>(event);
        refused && caption.kind == CaptionKind::PaxosStep)
        return {refused->sent};
    const auto* begun = trace::as<trace::BallotStarted>(event);
    const auto* promised = trace::as<trace::BallotPromised>(event);
    const auto* proposed = trace::as<trace::ValueProposed>(event);
    const auto* abandoned = trace::as<trace::BallotAbandoned>(event);
    const auto isRelated = [&](const trace::Record& r) {
        const auto* sent = trace::as<trace::MessageSent>(r);
        if (!sent || !sent->ballot()) return false;
        const Ballot ballot = sent->ballot()->ballot;
        if (begun) return sent->kind == MessageKind::Prepare && ballot == begun->ballot;
        if (promised)
            return sent->kind == MessageKind::Promise && ballot == promised->ballot && caption.nodes.contains(r.node);
        if (proposed)
            return sent->kind == MessageKind::Promise && ballot == proposed->ballot && r.node == proposed->reporter;
        return sent->kind == MessageKind::Reject && ballot == abandoned->ballot && r.node == abandoned->by;
    };
    if (!begun && !promised && !abandoned && !(proposed && proposed->reporter)) return {};
    std::vector<std::uint64_t> out;
    // A proposal or an abandoned ballot is triggered by a response, so the related message precedes the event. For
    // other events, the related messages are sent at the same time or later.
    const bool followsResponse = proposed || abandoned;
    std::uint64_t seq = followsResponse ? event.seq : maxSeq;
    for (int steps = 0; records.contains(seq) && steps < MaxChainLength && (followsResponse || seq >= caption.firstSeq);
         ++steps, --seq) {
        if (!isRelated(records.at(seq))) continue;
        out.push_back(seq);
        if (followsResponse) break;
    }
    return out;
}

std::optional<CaptionSubject> subjectOf(const Caption& caption, const RecordStore& records) {
    const CaptionSubject incident{caption.record.at};
    if (caption.isSessionExpired && !caption.sessions.empty())
        return CaptionSubject{.time = caption.record.at, .session = *caption.sessions.begin()};

    switch (caption.kind) {
        case CaptionKind::Killed:
        case CaptionKind::Frozen:
        case CaptionKind::DiskCrash:
        case CaptionKind::TraceGap:
            return incident;
        case CaptionKind::ElectionStarted:
            return caption.previousRole == trace::Role::Down ? std::nullopt : std::optional(incident);
        default:
            break;
    }

    std::uint64_t seq = caption.record.seq;
    for (int steps = 0; records.contains(seq) && steps < MaxChainLength; ++steps) {
        const trace::Record& record = records.at(seq);
        if (trace::as<trace::ClientCall>(record)) return CaptionSubject{.time = record.at, .callSeq = seq};
        if (const auto* fired = trace::as<trace::TimerFired>(record))
            return typeOf(fired->timer).detectsSilence ? std::optional(incident) : std::nullopt;
        seq = record.cause;
    }
    return std::nullopt;
}

std::uint64_t causeSeqOf(const Caption& caption, const CaptionLog& log, const RecordStore& records) {
    return CauseFinder(caption, log, records).find();
}

}  // namespace qs::model
