#include "app/views/common/message_style.h"

namespace qs::app {

MessageCategory messageCategoryOf(MessageKind kind) {
    switch (kind) {
        case MessageKind::Notification:
        case MessageKind::Prepare:
        case MessageKind::Promise:
        case MessageKind::Reject:
            return MessageCategory::Vote;
        case MessageKind::FollowerInfo:
        case MessageKind::ObserverInfo:
        case MessageKind::LeaderInfo:
        case MessageKind::AckEpoch:
        case MessageKind::Diff:
        case MessageKind::Trunc:
        case MessageKind::Snap:
        case MessageKind::SnapData:
        case MessageKind::NewLeader:
        case MessageKind::UpToDate:
            return MessageCategory::Sync;
        case MessageKind::Proposal:
        case MessageKind::Inform:
        case MessageKind::Accept:
        case MessageKind::Write:
            return MessageCategory::Proposal;
        case MessageKind::Ack:
        case MessageKind::Accepted:
        case MessageKind::Kept:
            return MessageCategory::Ack;
        case MessageKind::Commit:
        case MessageKind::Chosen:
            return MessageCategory::Commit;
        case MessageKind::Request:
        case MessageKind::Ask:
        case MessageKind::Revalidate:
        case MessageKind::End:
        case MessageKind::Sync:
        case MessageKind::Read:
        case MessageKind::List:
            return MessageCategory::Request;
        case MessageKind::Digest:
        case MessageKind::Ping:
            return MessageCategory::Heartbeat;
    }
    return MessageCategory::Request;
}

QColor colorOf(MessageCategory shape, const Theme& t) {
    switch (shape) {
        case MessageCategory::Vote:
            return t.vote;
        case MessageCategory::Sync:
            return t.sync;
        case MessageCategory::Proposal:
            return t.proposal;
        case MessageCategory::Ack:
            return t.ack;
        case MessageCategory::Commit:
            return t.commit;
        case MessageCategory::Request:
            return t.request;
        case MessageCategory::Heartbeat:
            return t.heartbeat;
    }
    return t.mutedText;
}

QColor colorOf(trace::Role role, const Theme& t) {
    switch (role) {
        case trace::Role::Down:
            return t.downNode;
        case trace::Role::Looking:
            return t.lookingNode;
        case trace::Role::Following:
            return t.followerNode;
        case trace::Role::Leading:
            return t.leaderNode;
        case trace::Role::Observing:
            return t.observerNode;
    }
    return t.mutedText;
}

}  // namespace qs::app
