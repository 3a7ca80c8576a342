// The protocols that the Start tab and the New ensemble dialog offer.
#pragma once

#include <QList>
#include <QPointF>
#include <QString>

#include "engine/base/protocol.h"

namespace qs::tabs {

/// A node in the small diagram of a protocol. The roles determine the shapes, the colors and the links.
struct SketchNode {
    enum Role { Leader, Follower, Proposer, Acceptor, Learner, Peer };
    Role role;
    QPointF position;  ///< Relative to the center. The diagram is two units high.
};

struct ProtocolChoice {
    Protocol protocol;
    QString name;
    QString summary;
    QList<SketchNode> sketch;
};

/// Returns the protocols in display order, in the UI language.
QList<ProtocolChoice> protocolChoices();

}  // namespace qs::tabs
