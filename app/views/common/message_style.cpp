#include "app/views/common/message_style.h"

namespace qs::app {

MessageShape messageShapeOf(MessageKind kind) {
    switch (kind) {
        case MessageKind::Notification:
        case MessageKind::Prepare:
        case MessageKind::Promise:
        case MessageKind::Reject:
            return MessageShape::Vote;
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
            return MessageShape::Sync;
        case MessageKind::Proposal:
        case MessageKind::Inform:
        case MessageKind::Accept:
        case MessageKind::Write:
            return MessageShape::Proposal;
        case MessageKind::Ack:
        case MessageKind::Accepted:
        case MessageKind::Kept:
            return MessageShape::Ack;
        case MessageKind::Commit:
        case MessageKind::Chosen:
            return MessageShape::Commit;
        case MessageKind::Request:
        case MessageKind::Ask:
        case MessageKind::Revalidate:
        case MessageKind::End:
        case MessageKind::Sync:
        case MessageKind::Read:
        case MessageKind::List:
            return MessageShape::Request;
        case MessageKind::Digest:
        case MessageKind::Ping:
            return MessageShape::Heartbeat;
    }
    return MessageShape::Request;
}

QColor colorOf(MessageShape shape, const Theme& t) {
    switch (shape) {
        case MessageShape::Vote:
            return t.vote;
        case MessageShape::Sync:
            return t.sync;
        case MessageShape::Proposal:
            return t.proposal;
        case MessageShape::Ack:
            return t.ack;
        case MessageShape::Commit:
            return t.commit;
        case MessageShape::Request:
            return t.request;
        case MessageShape::Heartbeat:
            return t.heartbeat;
    }
    return t.mutedText;
}

QColor colorOf(trace::Role role, const Theme& t) {
    switch (role) {
        case trace::Role::Down:
            return t.down;
        case trace::Role::Looking:
            return t.looking;
        case trace::Role::Following:
            return t.following;
        case trace::Role::Leading:
            return t.leading;
        case trace::Role::Observing:
            return t.observing;
    }
    return t.mutedText;
}

}  // namespace qs::app
