// Computes checkpoints in the way that Kafka compacts a log: of all records that describe the same thing, only the
// latest is retained. Records about something that has ended, such as a delivered message, are dropped.
#pragma once

#include "engine/trace/recording/segment.h"

namespace qs::trace {

/// Returns the checkpoint that replaces the segment and everything before it. Its texts and transactions are in the
/// segment's tables. `initial` is the tree before the first transaction.
Checkpoint checkpointAfter(const Segment& segment, const tree::Tree& initial);
/// Returns the Checkpoint::divergedTrees of that checkpoint, which checkpointAfter() leaves empty.
DivergedTrees::Replicas divergedTreesAfter(const Segment& segment, const tree::Tree& initial);

}  // namespace qs::trace
