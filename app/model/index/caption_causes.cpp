#include "app/model/index/caption_causes.h"

#include <algorithm>
#include <iterator>

#include "app/model/index/cause_index.h"

namespace qs::model {

namespace {

/// The maximum number of cause links to follow.
constexpr int MaxChainLength = 4096;

/// Returns the links of a caption about a link fault or a message fault. Other captions have none.
Links linksOf(const Caption& caption) {
    const auto links = [](const auto& details) {
        if constexpr (requires { details.links; }) return details.links;
        return Links();
    };
    return std::visit(links, caption.details);
}

bool touchesNode(const Link& link, NodeId node) {
    return link.first == node || link.second == node;
}

bool stopsNode(const Caption& caption) {
    return caption.is<caption::Killed, caption::Frozen, caption::DiskCrash>();
}

/// Whether the caption is about a fault at the place of the cause, and of its kind.
bool bringsAbout(const Caption& fault, const analysis::Cause& cause) {
    if (!cause.node || fault.firstRecordTime > cause.end) return false;

    const bool isAtSuspect =
        fault.is<caption::Frozen>() && cause.alternativeNode && fault.nodes.contains(cause.alternativeNode);
    if (cause.peer) {
        const Links links =
            fault.is<caption::LinksCut, caption::HoldStarted, caption::FaultInjected>() ? linksOf(fault) : Links();
        return isAtSuspect || std::ranges::contains(links, Link{cause.node, cause.peer});
    }

    const bool isDelay = cause.kind == analysis::CauseKind::Stalled || cause.kind == analysis::CauseKind::SlowDisk;
    const bool hasSameKind = isDelay ? fault.is<caption::Frozen, caption::FaultInjected>() && linksOf(fault).empty()
                                     : fault.is<caption::Killed, caption::DiskCrash>();
    return hasSameKind && fault.nodes.contains(cause.node);
}

/// Each function returns the sequence number of a record, or 0 if it finds none.
class CauseFinder {
public:
    CauseFinder(const Caption& caption, const TraceIndex& index)
        : m_caption(caption),
          m_captions(index.captions().captions()),
          m_records(index.records()),
          m_causes(index.causes()) {}

    std::uint64_t find() const {
        if (const caption::Expiry* expiry = expiryOf(m_caption)) return expiryCause(*expiry);

        const auto* gaveUp = trace::as<trace::RequestAbandoned>(m_caption.record);
        if (gaveUp && gaveUp->outcome != trace::AbandonReason::OutcomeUnknown) return rejectionCause(gaveUp->outcome);

        const auto* proposed = trace::as<trace::ValueProposed>(m_caption.record);
        if (proposed && proposed->reporter) return reportingPromise(*proposed);

        // A ValueLearned caption can cover nodes that learned the value in different ballots. It names only the last
        // ballot.
        const bool isLearned = trace::as<trace::ValueLearned>(m_caption.record) != nullptr;
        const trace::Record& first = isLearned ? m_caption.record : m_records.at(m_caption.firstSeq);
        if (m_caption.is<caption::PaxosStep>()) {
            if (const std::uint64_t captioned = captionInSameStep(first)) return captioned;
        }
        return followCauses(first.cause);
    }

private:
    /// Follows the cause links from record `seq` to the first command, caption or inferred cause.
    std::uint64_t followCauses(std::uint64_t seq) const {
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

    /// Returns the first caption whose last record is `seq` or later.
    std::deque<Caption>::const_iterator firstFrom(std::uint64_t seq) const {
        return std::ranges::partition_point(m_captions, [seq](const Caption& each) { return each.record.seq < seq; });
    }

    /// Finds the most recent caption before record `seq` that satisfies the predicate.
    template <class Predicate>
    std::uint64_t newestBefore(std::uint64_t seq, Predicate matches) const {
        const auto found = std::find_if(std::reverse_iterator(firstFrom(seq)), m_captions.rend(), matches);
        return found == m_captions.rend() ? 0 : found->record.seq;
    }

    /// Finds the earlier caption that covers record `r`.
    std::uint64_t captionCovering(const trace::Record& r) const {
        for (auto it = firstFrom(r.seq); it != m_captions.end() && it->record.seq < m_caption.record.seq; ++it) {
            if (it->firstRecordTime - r.at >= CaptionLog::MaxCaptionDuration) break;

            const bool covers = it->firstSeq <= r.seq && it->record.event.index() == r.event.index();
            if (covers && (!r.node || it->nodes.contains(r.node))) return it->record.seq;
        }
        return 0;
    }

    /// Finds an earlier caption from the same Paxos step as `r`. For example, an ACCEPT message maps to its proposal. A
    /// search is needed because the records of one step are not linked to each other.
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
            if (sent && sent->kind == trace::MessageKind::Promise && sent->to == m_caption.record.node &&
                sent->ballot()->ballot == proposed.ballot)
                message = seq;

            const auto* promised = trace::as<trace::BallotPromised>(r);
            if (!promised || promised->ballot != proposed.ballot) continue;

            const std::uint64_t captioned = captionCovering(r);
            return captioned ? captioned : message;
        }
        return message;
    }

    /// Finds the latest injected fault before record `seq` that has brought about one of the causes.
    std::uint64_t faultBehind(std::span<const analysis::Cause> causes, std::uint64_t seq) const {
        return newestBefore(seq, [&causes](const Caption& fault) {
            return std::ranges::any_of(causes, std::bind_front(bringsAbout, std::cref(fault)));
        });
    }

    /// Finds the fault that blocked messages to the node of `timeout`, which is the record of a timeout or of a refused
    /// request. For a protocol without incidents, that is the latest active fault that could have.
    std::uint64_t blockingFault(const trace::Record& timeout) const {
        if (m_causes.isAvailable()) return faultBehind(m_causes.causesAt(timeout.node, timeout.at), timeout.seq);

        // The search runs backward, so it sees the end of a fault before the start.
        NodeSet recovered;
        std::set<Link> healed;
        const auto isBlocked = [&](const Link& link) {
            return touchesNode(link, timeout.node) && !healed.contains(link);
        };

        return newestBefore(timeout.seq, [&](const Caption& each) {
            const NodeId node = each.record.node;
            if (each.is<caption::Restarted, caption::Thawed>()) recovered = recovered.unite(each.nodes);
            if (each.is<caption::LinksHealed, caption::HoldEnded, caption::FaultCleared>())
                std::ranges::copy(linksOf(each), std::inserter(healed, healed.end()));

            if (stopsNode(each)) return node != timeout.node && !recovered.contains(node);
            return each.is<caption::LinksCut, caption::HoldStarted, caption::FaultInjected>() &&
                   std::ranges::any_of(linksOf(each), isBlocked);
        });
    }

    /// Finds the active fault that prevented the node from accepting the request.
    std::uint64_t rejectionCause(trace::AbandonReason outcome) const {
        if (outcome != trace::AbandonReason::ServerUnresponsive) return blockingFault(m_caption.record);
        return newestBefore(m_caption.firstSeq, [this](const Caption& each) {
            return stopsNode(each) && each.record.node == m_caption.record.node;
        });
    }

    /// Finds the fault that expired the session, or the command that forced the expiry.
    std::uint64_t expiryCause(const caption::Expiry& expiry) const {
        if (expiry.isForced && m_caption.is<caption::SessionExpired>()) return m_caption.record.cause;
        if (expiry.isForced) {
            return newestBefore(m_caption.firstSeq, [](const Caption& each) {
                return each.is<caption::SessionExpired>() && expiryOf(each)->isForced;
            });
        }

        const analysis::Effect* effect = m_causes.expiryOf(expiry.session);
        return effect ? faultBehind(effect->causes, m_caption.firstSeq) : 0;
    }

    /// Finds the record that healed the cut link on which the message was waiting.
    std::uint64_t unblockingHeal(const trace::Record& r, const trace::MessageReceived& received) const {
        if (!m_records.contains(received.sent)) return 0;

        const VirtualTime sentAt = m_records.at(received.sent).at;
        for (auto it = firstFrom(r.seq); it != m_captions.begin();) {
            --it;
            if (it->record.at < sentAt) break;

            const auto* healed = it->as<caption::LinksHealed>();
            if (healed && std::ranges::contains(healed->links, Link{received.from, r.node})) return it->record.seq;
        }
        return 0;
    }

    const Caption& m_caption;
    const std::deque<Caption>& m_captions;
    const RecordStore& m_records;
    const CauseIndex& m_causes;
};

}  // namespace

std::vector<std::uint64_t> paxosMessageSeqsOf(const Caption& caption, const RecordStore& records,
                                              std::uint64_t maxSeq) {
    const trace::Record& event = caption.record;
    if (const auto* rejected = trace::as<trace::MessageReceived>(event)) return {rejected->sent};

    const auto* started = trace::as<trace::BallotStarted>(event);
    const auto* promised = trace::as<trace::BallotPromised>(event);
    const auto* proposed = trace::as<trace::ValueProposed>(event);
    const auto* abandoned = trace::as<trace::BallotAbandoned>(event);
    if (!started && !promised && !abandoned && !(proposed && proposed->reporter)) return {};

    const auto isRelated = [&](const trace::Record& r) {
        const auto* sent = trace::as<trace::MessageSent>(r);
        if (!sent || !sent->ballot()) return false;

        const Ballot ballot = sent->ballot()->ballot;
        if (started) return sent->kind == MessageKind::Prepare && ballot == started->ballot;
        if (promised)
            return sent->kind == MessageKind::Promise && ballot == promised->ballot && caption.nodes.contains(r.node);
        if (proposed)
            return sent->kind == MessageKind::Promise && ballot == proposed->ballot && r.node == proposed->reporter;
        return sent->kind == MessageKind::Reject && ballot == abandoned->ballot && r.node == abandoned->by;
    };

    // A proposal or an abandoned ballot is triggered by a response, so the related message precedes the event. For
    // other events, the related messages are sent at the same time or later.
    const bool followsResponse = proposed || abandoned;
    const std::uint64_t minSeq = followsResponse ? 0 : caption.firstSeq;
    std::uint64_t seq = followsResponse ? event.seq : maxSeq;

    std::vector<std::uint64_t> out;
    for (int steps = 0; records.contains(seq) && seq >= minSeq && steps < MaxChainLength; ++steps, --seq) {
        if (!isRelated(records.at(seq))) continue;
        out.push_back(seq);
        if (followsResponse) break;
    }
    return out;
}

std::optional<CaptionSubject> subjectOf(const Caption& caption, const RecordStore& records) {
    if (const caption::Expiry* expiry = expiryOf(caption))
        return CaptionSubject{.time = caption.record.at, .session = expiry->session};

    const CaptionSubject incident{caption.record.at};
    if (stopsNode(caption) || caption.is<caption::TraceGap>()) return incident;
    if (const auto* election = caption.as<caption::ElectionStarted>())
        return election->previousRole == trace::Role::Down ? std::nullopt : std::optional(incident);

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

std::uint64_t causeSeqOf(const Caption& caption, const TraceIndex& index) {
    return CauseFinder(caption, index).find();
}

}  // namespace qs::model
