#include "app/views/common/message_style.h"

#include <QCoreApplication>
#include <cmath>

#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/paint_cache.h"
#include "app/ui/style/painting.h"

namespace qs::app {

MessageCategory messageCategoryOf(MessageKind kind) {
    switch (kind) {
        case MessageKind::Notification:
        case MessageKind::PreVote:
        case MessageKind::Prepare:
        case MessageKind::Promise:
        case MessageKind::Reject:
        case MessageKind::PreVoted:
        case MessageKind::RequestVote:
        case MessageKind::Voted:
        case MessageKind::Denied:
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
        case MessageKind::Entries:
        case MessageKind::Snapshot:
        case MessageKind::Rejected:
        case MessageKind::InstallSnapshot:
            return MessageCategory::Sync;
        case MessageKind::Proposal:
        case MessageKind::Inform:
        case MessageKind::Accept:
        case MessageKind::AppendEntries:
        case MessageKind::Write:
            return MessageCategory::Proposal;
        case MessageKind::Ack:
        case MessageKind::Accepted:
        case MessageKind::Appended:
        case MessageKind::Kept:
            return MessageCategory::Ack;
        case MessageKind::Commit:
        case MessageKind::Chosen:
            return MessageCategory::Commit;
        case MessageKind::Request:
        case MessageKind::Forward:
        case MessageKind::Ask:
        case MessageKind::Revalidate:
        case MessageKind::End:
        case MessageKind::Sync:
        case MessageKind::Read:
        case MessageKind::List:
            return MessageCategory::Request;
        case MessageKind::Digest:
        case MessageKind::Ping:
        case MessageKind::Heartbeat:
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

QColor candidateColor(NodeId candidate, const Theme& t) {
    const std::array hues{t.request, t.followerNode, t.vote, t.accent, t.sync};
    return hues[candidate.value % hues.size()];
}

NodeId candidateOf(const trace::MessageSent& message) {
    if (message.slot() && (message.kind == MessageKind::Prepare || message.kind == MessageKind::Promise))
        return message.slot()->ballot.proposer();
    const trace::SentVote* vote = message.vote();
    return vote && vote->senderRole == trace::Role::Looking ? vote->voteFor : NodeId();
}

QString messageName(const trace::MessageSent& message) {
    return message.vote() && message.vote()->senderRole != trace::Role::Looking ? QStringLiteral("REPLY")
                                                                                : messageName(message.kind);
}

QString messageName(MessageKind kind) {
    return kind == MessageKind::Notification ? QStringLiteral("VOTE") : toQString(kind);
}

QString messageLabel(const trace::MessageSent& message) {
    QString name = messageName(message.kind);
    if (const trace::SentBallot* ballot = message.ballot())
        return ballot->ballot ? name + u' ' + toQString(ballot->ballot) : name;
    if (const trace::SentSlot* content = message.slot()) {
        using enum MessageKind;
        if (message.kind == Prepare || message.kind == Promise || message.kind == Reject)
            return name + u' ' + toQString(content->ballot);
        if (message.kind == AppendEntries && content->count == 0)
            return QCoreApplication::translate("MessageLabel", "%1 (empty)").arg(name);
        if (message.kind == AppendEntries && content->count > 1)
            return QStringLiteral("%1 #%2-%3").arg(name).arg(content->slot + 1 - content->count).arg(content->slot);
        if (message.kind == Heartbeat && !content->ballot.proposer() && content->slot != 0)
            return QCoreApplication::translate("MessageLabel", "%1 reply").arg(name);
        const bool namesSlot = content->slot != 0 && message.kind != PreVote && message.kind != Heartbeat;
        return namesSlot ? QStringLiteral("%1 #%2").arg(name).arg(content->slot) : name;
    }
    if (const trace::SentVote* vote = message.vote(); vote && vote->voteFor)
        return (candidateOf(message) ? QCoreApplication::translate("MessageLabel", "VOTE for %1")
                                     : QCoreApplication::translate("MessageLabel", "REPLY: %1 leads"))
            .arg(vote->voteFor.value);
    if (message.vote()) return name;
    // The zxid of a DIFF is the leader's commit point, which would read as a transaction that the DIFF carries.
    if (message.kind == MessageKind::Diff) return name;
    // The zxid field of these packets holds an epoch.
    const bool holdsEpoch = message.kind == MessageKind::FollowerInfo || message.kind == MessageKind::ObserverInfo ||
                            message.kind == MessageKind::LeaderInfo;
    return holdsEpoch || trace::isHeartbeat(message.kind) || message.zxid() == Zxid{}
               ? name
               : name + u' ' + toQString(message.zxid());
}

QString moreMessagesSuffix(int count) {
    return u' ' + QCoreApplication::translate("MessageLabel", "+%n message(s)", nullptr, count);
}

void paintArrowhead(QPainter& p, QPointF middle, qreal angle, qreal length, const QColor& color) {
    const QPointF ahead = QPointF(std::cos(angle), std::sin(angle)) * length / 2;
    const QPointF aside = QPointF(-ahead.y(), ahead.x()) * 1.2;
    drawPolygon(p, Qt::NoPen, color, QPolygonF{middle + ahead, middle - ahead + aside, middle - ahead - aside});
}

void paintNodeBadge(QPainter& p, const QRectF& box, const QString& name, const QColor& color, const Theme& theme) {
    QFont font = uiFont(FontSize::Small, true);
    font.setPixelSize(std::max(font.pixelSize(), qRound(box.height() * 0.42)));
    paintCached(p, box, qHashMulti(0, name, font, color.rgba(), theme.surface.rgba()),
                [&](QPainter& cache, const QRectF& at) {
                    drawEllipse(cache, Qt::NoPen, color, at);
                    drawText(cache, font, theme.surface, at, Qt::AlignCenter | Qt::TextDontClip, name);
                });
}

}  // namespace qs::app
