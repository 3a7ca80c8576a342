#include "engine/trace/record/fields.h"

#include <type_traits>
#include <utility>

namespace qs::trace {

void forEachReference(Event& event, const std::function<void(TextRef&)>& onText,
                      const std::function<void(TxnRef&)>& onTxn) {
    visitFields(event, [&]<class Field>(const char*, Field& field) {
        if constexpr (std::is_same_v<Field, TextRef>) onText(field);
        if constexpr (std::is_same_v<Field, TxnRef>) onTxn(field);
    });
}

Event internEvent(const EmittedEvent& emitted, Interner& tables, TxnRef previous) {
    Event out = emitted.event;
    const auto fill = [&](const char*, auto& field) {
        using Field = std::remove_reference_t<decltype(field)>;
        if constexpr (std::is_same_v<Field, TextRef>) {
            field = emitted.text ? tables.intern(*emitted.text) : TextRef{};
        } else if constexpr (std::is_same_v<Field, TxnRef>) {
            if (emitted.txn) field = tables.intern(emitted.txn, previous);
        }
    };
    visitFields(out, fill);
    return out;
}

Event withTexts(Event event, TextRef first, TextRef second) {
    const auto fill = [&](TextRef& ref) { ref = std::exchange(first, second); };
    forEachReference(event, fill, [](TxnRef) {});
    return event;
}

void ensureContentMatchesKind(MessageSent& message) {
    const auto ensureContent = [&]<class Content>(Content) {
        if (!std::holds_alternative<Content>(message.content)) message.content = Content{};
    };
    switch (message.kind) {
        case MessageKind::Notification:
            return ensureContent(SentVote{});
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
            return ensureContent(SentPacket{});
        case MessageKind::Prepare:
        case MessageKind::Promise:
        case MessageKind::Reject:
        case MessageKind::Accept:
        case MessageKind::Accepted:
        case MessageKind::Chosen:
        case MessageKind::Ask:
            return message.slot() ? void() : ensureContent(SentBallot{});
        case MessageKind::Write:
        case MessageKind::Kept:
        case MessageKind::Read:
        case MessageKind::Digest:
        case MessageKind::List:
            return ensureContent(SentVersion{});
        case MessageKind::PreVote:
        case MessageKind::Forward:
        case MessageKind::Heartbeat:
        case MessageKind::Entries:
        case MessageKind::Snapshot:
        case MessageKind::PreVoted:
        case MessageKind::RequestVote:
        case MessageKind::Voted:
        case MessageKind::Denied:
        case MessageKind::AppendEntries:
        case MessageKind::Appended:
        case MessageKind::Rejected:
        case MessageKind::InstallSnapshot:
            return ensureContent(SentSlot{});
    }
}

std::string_view eventName(const Event& event) {
    return std::visit([](const auto& e) { return typeName(e); }, event);
}

}  // namespace qs::trace
