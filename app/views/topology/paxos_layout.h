// Node positions for a Paxos ensemble: one column per role, or a ring of boxes if every node plays all roles. The
// headline is above the nodes, and the ballot tallies are below them.
#pragma once

#include "app/views/topology/layout.h"
#include "engine/base/paxos_rules.h"

namespace qs::app {

/// Line height of the small text beside a node, at scale 1.
constexpr qreal PaxosLineHeight = 18;
/// Minimum heights, at scale 1, of an acceptor's box with a framed value and of one with two lines of text. A shorter
/// box has a single line.
constexpr qreal FullPaxosBoxHeight = 64;
constexpr qreal TwoLinePaxosBoxHeight = 2 * PaxosLineHeight + 4;

/// Acceptors are boxes; proposers and learners are discs with two lines of text below them.
Layout paxosLayoutOf(const PaxosRules& rules, QSizeF size, qreal scale);

}  // namespace qs::app
