#include "app/common/stop_condition.h"

#include "engine/base/overload.h"

namespace qs::app {

namespace {

/// Returns the type of the ZAB event that corresponds to a Multi-Paxos or Raft record, or else the record's own type.
std::size_t zabEventTypeOf(const trace::Record& record) {
    const auto typeOf = [](const trace::Event& event) { return event.index(); };
    const auto* sent = trace::as<trace::MessageSent>(record);
    const auto* received = trace::as<trace::MessageReceived>(record);
    const auto* role = trace::as<trace::RoleChanged>(record);
    if (trace::establishesLeader(record)) return typeOf(trace::EpochEstablished{});
    if (trace::as<trace::BallotStarted>(record) || (role && role->phase == trace::Phase::Elected))
        return typeOf(trace::EpochProposed{});
    if (isOneOf<trace::BallotPromised, trace::VoteSaved>(record.event)) return typeOf(trace::VoteChanged{});
    if (trace::as<trace::SlotProposed>(record)) return typeOf(trace::Proposed{});
    if (trace::as<trace::SlotAccepted>(record)) return typeOf(trace::Persisted{});
    if (received && (received->kind == MessageKind::Accepted || received->kind == MessageKind::Appended))
        return typeOf(trace::ProposalAcked{});
    if (sent && (sent->kind == MessageKind::Entries || sent->kind == MessageKind::Snapshot ||
                 sent->kind == MessageKind::Rejected || sent->kind == MessageKind::InstallSnapshot))
        return typeOf(trace::SyncChosen{});
    return record.event.index();
}

}  // namespace

bool StopCondition::isMetBy(const trace::Record& record) const {
    const bool nodeMatches = !node || record.node == node;
    switch (kind) {
        case Kind::Event:
            return nodeMatches && (record.event.index() == eventTypeIndex || zabEventTypeOf(record) == eventTypeIndex);
        case Kind::RoleChange: {
            // A replica enters these phases only when it takes on a new role.
            using enum trace::Phase;
            const auto* changed = trace::as<trace::RoleChanged>(record);
            if (!nodeMatches || !changed) return false;
            const trace::Phase phase = changed->phase;
            if (isRaftPhase(phase)) return !trace::establishesLeader(record);
            return phase == Election || phase == Discovery || phase == PreVote || phase == Recovery ||
                   (phase == Accept && changed->role != trace::Role::Leading);
        }
        case Kind::Committed: {
            const auto* committed = trace::as<trace::Committed>(record);
            return committed && committed->zxid == zxid;
        }
        case Kind::BlockedProposal: {
            const auto* sent = trace::as<trace::MessageSent>(record);
            return nodeMatches && sent &&
                   (sent->kind == MessageKind::Proposal || sent->kind == MessageKind::Accept ||
                    sent->kind == MessageKind::AppendEntries) &&
                   !sent->opensSession && sent->expectedAt.isNever();
        }
        case Kind::Time:
        case Kind::Violation:
        case Kind::ScenarioEnd:
            return false;
    }
    return false;
}

}  // namespace qs::app
