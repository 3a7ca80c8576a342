#include "engine/trace/record/fields.h"

#include <type_traits>
#include <utility>

#include "engine/base/overload.h"

namespace qs::trace {

Event resolve(const Emitted& emitted, Interner& tables, TxnRef previous) {
    Event out = emitted.event;
    const auto fill = [&](const char*, auto& field) {
        using Field = std::remove_reference_t<decltype(field)>;
        if constexpr (std::is_same_v<Field, TextRef>) {
            field = emitted.text ? tables.intern(*emitted.text) : TextRef{};
        } else if constexpr (std::is_same_v<Field, TxnRef>) {
            if (emitted.txn) field = tables.intern(emitted.txn, previous);
        }
    };
    std::visit([&](auto& event) { fields(fill, event); }, out);
    return out;
}

Event withTexts(Event event, TextRef first, TextRef second) {
    const auto fill = [&](const char*, auto& field) {
        if constexpr (std::is_same_v<std::remove_reference_t<decltype(field)>, TextRef>)
            field = std::exchange(first, second);
    };
    std::visit([&](auto& e) { fields(fill, e); }, event);
    return event;
}

void setContentFor(MessageSent& message) {
    const auto needs = [&]<class Content>(Content) {
        if (!std::holds_alternative<Content>(message.content)) message.content = Content{};
    };
    switch (message.kind) {
        case MessageKind::Notification:
            return needs(SentVote{});
        case MessageKind::FollowerInfo:
        case MessageKind::ObserverInfo:
        case MessageKind::LeaderInfo:
        case MessageKind::AckEpoch:
        case MessageKind::Diff:
        case MessageKind::Trunc:
        case MessageKind::Snap:
        case MessageKind::NewLeader:
        case MessageKind::Ack:
        case MessageKind::UpToDate:
        case MessageKind::Proposal:
        case MessageKind::Commit:
        case MessageKind::Inform:
        case MessageKind::Request:
        case MessageKind::Ping:
        case MessageKind::Revalidate:
        case MessageKind::Sync:
        case MessageKind::SnapData:
        case MessageKind::End:
            return needs(SentPacket{});
        case MessageKind::Prepare:
        case MessageKind::Promise:
        case MessageKind::Reject:
        case MessageKind::Accept:
        case MessageKind::Accepted:
        case MessageKind::Chosen:
        case MessageKind::Ask:
            return needs(SentBallot{});
        case MessageKind::Write:
        case MessageKind::Kept:
        case MessageKind::Read:
        case MessageKind::Digest:
        case MessageKind::List:
            return needs(SentVersion{});
    }
}

std::string_view eventName(const Event& event) {
    return std::visit(overload{
                          [](const CommandIssued&) { return "CommandIssued"; },
                          [](const NodeStarted&) { return "NodeStarted"; },
                          [](const NodeKilled&) { return "NodeKilled"; },
                          [](const NodeFrozen&) { return "NodeFrozen"; },
                          [](const NodeThawed&) { return "NodeThawed"; },
                          [](const LinkChanged&) { return "LinkChanged"; },
                          [](const MessageSent&) { return "MessageSent"; },
                          [](const MessageHeld&) { return "MessageHeld"; },
                          [](const MessageReleased&) { return "MessageReleased"; },
                          [](const MessageReceived&) { return "MessageReceived"; },
                          [](const MessageDropped&) { return "MessageDropped"; },
                          [](const ConnectionOpened&) { return "ConnectionOpened"; },
                          [](const ConnectionClosed&) { return "ConnectionClosed"; },
                          [](const TimerSet&) { return "TimerSet"; },
                          [](const TimerFired&) { return "TimerFired"; },
                          [](const TxnLogged&) { return "TxnLogged"; },
                          [](const Persisted&) { return "Persisted"; },
                          [](const RoleChanged&) { return "RoleChanged"; },
                          [](const VoteChanged&) { return "VoteChanged"; },
                          [](const EpochProposed&) { return "EpochProposed"; },
                          [](const EpochEstablished&) { return "EpochEstablished"; },
                          [](const SyncChosen&) { return "SyncChosen"; },
                          [](const Proposed&) { return "Proposed"; },
                          [](const ProposalAcked&) { return "ProposalAcked"; },
                          [](const Committed&) { return "Committed"; },
                          [](const Applied&) { return "Applied"; },
                          [](const TreeReset&) { return "TreeReset"; },
                          [](const ServingStarted&) { return "ServingStarted"; },
                          [](const ServingStopped&) { return "ServingStopped"; },
                          [](const ClientConnected&) { return "ClientConnected"; },
                          [](const ClientDisconnected&) { return "ClientDisconnected"; },
                          [](const ClientCall&) { return "ClientCall"; },
                          [](const ClientReturn&) { return "ClientReturn"; },
                          [](const UnsupportedOpcode&) { return "UnsupportedOpcode"; },
                          [](const WatchSet&) { return "WatchSet"; },
                          [](const WatchFired&) { return "WatchFired"; },
                          [](const WatchRemoved&) { return "WatchRemoved"; },
                          [](const SessionOpened&) { return "SessionOpened"; },
                          [](const SessionExpired&) { return "SessionExpired"; },
                          [](const AnswerArrived&) { return "AnswerArrived"; },
                          [](const Noted&) { return "Noted"; },
                          [](const DiskRead&) { return "DiskRead"; },
                          [](const DiskFailed&) { return "DiskFailed"; },
                          [](const DiskLost&) { return "DiskLost"; },
                          [](const DiskChanged&) { return "DiskChanged"; },
                          [](const SnapshotBegun&) { return "SnapshotBegun"; },
                          [](const HoldChanged&) { return "HoldChanged"; },
                          [](const LinkDelayed&) { return "LinkDelayed"; },
                          [](const LinkClogged&) { return "LinkClogged"; },
                          [](const NodeSlowed&) { return "NodeSlowed"; },
                          [](const ClockChanged&) { return "ClockChanged"; },
                          [](const PacketRefused&) { return "PacketRefused"; },
                          [](const Authenticated&) { return "Authenticated"; },
                          [](const WatchRestored&) { return "WatchRestored"; },
                          [](const ReadOnlyChanged&) { return "ReadOnlyChanged"; },
                          [](const DiskDamaged&) { return "DiskDamaged"; },
                          [](const TimersHeld&) { return "TimersHeld"; },
                          [](const MessageRepeated&) { return "MessageRepeated"; },
                          [](const RequestGivenUp&) { return "RequestGivenUp"; },
                          [](const ValueOffered&) { return "ValueOffered"; },
                          [](const BallotBegun&) { return "BallotBegun"; },
                          [](const ValueProposed&) { return "ValueProposed"; },
                          [](const BallotAbandoned&) { return "BallotAbandoned"; },
                          [](const BallotPromised&) { return "BallotPromised"; },
                          [](const ValueAccepted&) { return "ValueAccepted"; },
                          [](const ValueChosen&) { return "ValueChosen"; },
                          [](const ValueLearned&) { return "ValueLearned"; },
                          [](const VotesRead&) { return "VotesRead"; },
                          [](const SessionNamed&) { return "SessionNamed"; },
                          [](const RecipeChanged&) { return "RecipeChanged"; },
                          [](const LockBelieved&) { return "LockBelieved"; },
                          [](const ClientLearned&) { return "ClientLearned"; },
                          [](const FileWritten&) { return "FileWritten"; },
                          [](const ClientChanged&) { return "ClientChanged"; },
                          [](const VersionKept&) { return "VersionKept"; },
                          [](const DeletionForgotten&) { return "DeletionForgotten"; },
                          [](const VersionsRead&) { return "VersionsRead"; },
                          [](const HandoffChanged&) { return "HandoffChanged"; },
                          [](const RequestDeclined&) { return "RequestDeclined"; },
                          [](const ClientLinkChanged&) { return "ClientLinkChanged"; },
                      },
                      event);
}

}  // namespace qs::trace
