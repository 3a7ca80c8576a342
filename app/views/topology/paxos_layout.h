// Node positions for a Paxos ensemble: one column per role, or a ring of boxes if every node plays all roles. The
// headline is above the nodes, and the ballot tallies are below them.
#pragma once

#include "app/views/topology/layout.h"
#include "engine/base/paxos_rules.h"

namespace qs::app {

/// Line height of the small text beside a node, at scale 1.
constexpr qreal PaxosLineHeight = 18;
/// Minimum heights of an acceptor's box at scale 1: one for the full layout with a framed value, and one for two lines
/// of text. A shorter box shows a single line.
constexpr qreal FullPaxosBoxHeight = 64;
constexpr qreal TwoLinePaxosBoxHeight = 2 * PaxosLineHeight + 4;

/// Computes the Paxos layout. Acceptors are boxes. Proposers and learners are discs with two lines of text below them.
Layout computePaxosLayout(const PaxosRules& rules, QSizeF size, qreal scale);

}  // namespace qs::app
