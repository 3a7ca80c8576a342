// Node positions for a Paxos ensemble: one column per role, or a ring of boxes if every node plays all roles. The
// headline is above the nodes, and the ballot tallies are below them.
#pragma once

#include "app/gui/views/topology/topology_layout.h"
#include "engine/base/paxos_rules.h"

namespace qs::views {

/// Line height of the small text beside a node, at scale 1.
constexpr qreal PaxosLineHeight = 18;
/// Minimum height of an acceptor's box for the full layout with a framed value, at a font scale of 1. A shorter box
/// shows two lines of text, or one line if it is also shorter than TwoLinePaxosBoxHeight.
constexpr qreal FullPaxosBoxHeight = 64;
constexpr qreal TwoLinePaxosBoxHeight = 2 * PaxosLineHeight + 4;

/// Computes the Paxos layout. Acceptors are boxes. Proposers and learners are discs with two lines of text below them.
TopologyLayout computePaxosLayout(const PaxosRules& rules, QSizeF size, qreal scale);

}  // namespace qs::views
