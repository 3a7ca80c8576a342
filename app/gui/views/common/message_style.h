// The colors, labels and symbols of roles and messages, shared by all views.
#pragma once

#include <QRectF>
#include <QString>
#include "app/gui/ui/style/theme.h"
#include "engine/trace/record/record.h"

class QPainter;

namespace qs::views {

QColor colorOf(MessagePurpose purpose, const Theme& theme);
QColor colorOf(trace::Role role, const Theme& theme);
/// Returns the color of the votes for a candidate.
QColor candidateColor(NodeId candidate, const Theme& theme);
/// Returns the candidate that the message votes for. The ID is null for any other message, including the reply of a
/// node that already has a leader.
NodeId candidateOf(const trace::MessageSent& message);

/// Returns the wire name of a message kind, except that an election NOTIFICATION is called VOTE.
QString messageName(MessageKind kind);
/// The NOTIFICATION with which a node that already has a leader answers a vote is called REPLY.
QString messageName(const trace::MessageSent& message);
/// Returns the ballot or zxid that follows the name in messageLabel(), or an empty string. Requires: the message has no
/// slot.
QString messagePosition(const trace::MessageSent& message);
/// Returns a short label, such as "PROPOSAL 1:5" or "PREPARE 1.2". A vote names its candidate: "VOTE for 3".
QString messageLabel(const trace::MessageSent& message);
/// Returns what follows the label of a message that shares its pill with `count` others, such as " +2 messages". A bare
/// number would read as a part of the message's content.
QString moreMessagesSuffix(int count);

/// Paints a small arrowhead. `angle` is in radians, clockwise from the right. `length` is the distance from its base to
/// its tip.
void paintArrowhead(QPainter& p, QPointF middle, qreal angle, qreal length, const QColor& color);
/// Paints a filled circle with a node's name.
void paintNodeBadge(QPainter& p, const QRectF& box, const QString& name, const QColor& color, const Theme& theme);

}  // namespace qs::views
