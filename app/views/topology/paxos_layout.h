// Places of the nodes of a Paxos ensemble: three columns for the three roles, or a ring of boxes if each node plays all
// of them. Above the nodes stands a headline, below them the tallies of the ballots.
#pragma once

#include "app/views/topology/layout.h"
#include "engine/base/paxos_rules.h"

namespace qs::app {

/// Height of a line of the small text beside a node, at scale 1.
constexpr qreal PaxosLineHeight = 18;
/// Least height of an acceptor's box with a frame around the value, and with two lines of text, at scale 1. A lower one
/// has a single line.
constexpr qreal FullPaxosBoxHeight = 64;
constexpr qreal TwoLinePaxosBoxHeight = 2 * PaxosLineHeight + 4;

/// Acceptors are boxes; proposers and learners are discs with two lines of text below them.
Layout paxosLayoutOf(const PaxosRules& rules, QSizeF size, qreal scale);

}  // namespace qs::app
