#include "app/gui/views/common/message_style.h"

#include <QCoreApplication>
#include <cmath>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/paint_cache.h"
#include "app/gui/ui/style/painting.h"

namespace qs::views {

namespace {

QString slotMessageLabel(const MessageType& type, const QString& name, const trace::SentSlot& content) {
    if (type.subject == MessageSubject::Ballot) return name + u' ' + toQString(content.ballot);

    if (type.subject == MessageSubject::Entries && content.count == 0)
        return QCoreApplication::translate("MessageLabel", "%1 (empty)").arg(name);
    if (type.subject == MessageSubject::Entries && content.count > 1)
        return QStringLiteral("%1 #%2-%3").arg(name).arg(content.slot + 1 - content.count).arg(content.slot);

    // Of the heartbeats that carry a term instead of a ballot, only the replies name an entry.
    const bool namesEntryOfTerm = !content.ballot.proposer() && content.slot != 0;
    if (type.purpose == MessagePurpose::Heartbeat && namesEntryOfTerm)
        return QCoreApplication::translate("MessageLabel", "%1 reply").arg(name);

    if (type.subject == MessageSubject::None || content.slot == 0) return name;
    return QStringLiteral("%1 #%2").arg(name).arg(content.slot);
}

}  // namespace

QColor colorOf(MessagePurpose purpose, const Theme& theme) {
    switch (purpose) {
        case MessagePurpose::Vote:
            return theme.vote;
        case MessagePurpose::Sync:
            return theme.sync;
        case MessagePurpose::Proposal:
            return theme.proposal;
        case MessagePurpose::Ack:
            return theme.ack;
        case MessagePurpose::Commit:
            return theme.commit;
        case MessagePurpose::Request:
            return theme.request;
        case MessagePurpose::Heartbeat:
            return theme.heartbeat;
    }
    return theme.mutedText;
}

QColor colorOf(trace::Role role, const Theme& theme) {
    switch (role) {
        case trace::Role::Down:
            return theme.downNode;
        case trace::Role::Looking:
            return theme.lookingNode;
        case trace::Role::Following:
            return theme.followerNode;
        case trace::Role::Leading:
            return theme.leaderNode;
        case trace::Role::Observing:
            return theme.observerNode;
    }
    return theme.mutedText;
}

QColor candidateColor(NodeId candidate, const Theme& theme) {
    const std::array hues{theme.request, theme.followerNode, theme.vote, theme.accent, theme.sync};
    return hues[candidate.value % hues.size()];
}

NodeId candidateOf(const trace::MessageSent& message) {
    if (message.slot() && typeOf(message.kind).phase == SequencePhase::Prepare)
        return message.slot()->ballot.proposer();

    const trace::SentVote* vote = message.vote();
    return vote && vote->senderRole == trace::Role::Looking ? vote->voteFor : NodeId();
}

QString messageName(const trace::MessageSent& message) {
    const bool isReply = message.vote() && message.vote()->senderRole != trace::Role::Looking;
    return isReply ? QStringLiteral("REPLY") : messageName(message.kind);
}

QString messageName(MessageKind kind) {
    return typeOf(kind).payload == MessagePayload::Vote ? QStringLiteral("VOTE") : toQString(kind);
}

QString messagePosition(const trace::MessageSent& message) {
    if (const trace::SentBallot* ballot = message.ballot())
        return ballot->ballot ? toQString(ballot->ballot) : QString();
    if (message.vote() || message.zxid() == Zxid{}) return {};

    const MessageSubject subject = typeOf(message.kind).subject;
    const bool namesZxid = subject == MessageSubject::Position || subject == MessageSubject::LastZxid;
    return namesZxid ? toQString(message.zxid()) : QString();
}

QString messageLabel(const trace::MessageSent& message) {
    const QString name = messageName(message.kind);
    if (message.slot()) return slotMessageLabel(typeOf(message.kind), name, *message.slot());

    if (const trace::SentVote* vote = message.vote(); vote && vote->voteFor) {
        const QString pattern = candidateOf(message) ? QCoreApplication::translate("MessageLabel", "VOTE for %1")
                                                     : QCoreApplication::translate("MessageLabel", "REPLY: %1 leads");
        return pattern.arg(vote->voteFor.value);
    }

    const QString position = messagePosition(message);
    return position.isEmpty() ? name : name + u' ' + position;
}

QString moreMessagesSuffix(int count) {
    return u' ' + QCoreApplication::translate("MessageLabel", "+%n message(s)", nullptr, count);
}

void paintArrowhead(QPainter& p, QPointF middle, qreal angle, qreal length, const QColor& color) {
    const QPointF ahead = QPointF(std::cos(angle), std::sin(angle)) * length / 2;
    const QPointF aside = QPointF(-ahead.y(), ahead.x()) * 1.2;
    ui::drawPolygon(p, Qt::NoPen, color, QPolygonF{middle + ahead, middle - ahead + aside, middle - ahead - aside});
}

void paintNodeBadge(QPainter& p, const QRectF& box, const QString& name, const QColor& color, const Theme& theme) {
    QFont font = ui::boldFont(ui::FontSize::Small);
    font.setPixelSize(std::max(font.pixelSize(), qRound(box.height() * 0.42)));
    ui::paintCached(p, box, qHashMulti(0, name, font, color.rgba(), theme.surface.rgba()),
                    [&](QPainter& cache, const QRectF& at) {
                        ui::drawEllipse(cache, Qt::NoPen, color, at);
                        ui::drawText(cache, font, theme.surface, at, Qt::AlignCenter | Qt::TextDontClip, name);
                    });
}

}  // namespace qs::views
