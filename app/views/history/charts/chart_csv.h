// The whole activity of a run as comma-separated values (RFC 4180): one line per bucket, one column per quantity, names
// in English and numbers with a point, for other programs to read.
#pragma once

#include <QByteArray>

#include "app/model/history/activity.h"

namespace qs::app {

/// A header line, then one line for each bucket that has ended by `now`. Columns: begin_s, width_s, committed,
/// elections, writes, write_p50_ms, write_p90_ms, write_p99_ms, write_max_ms, open_proposals; for each node N lag_N,
/// in_flight_N and served_N (fraction of the bucket in which the node was Service::Serving); faults: all faults that
/// lasted at any moment of the bucket, as "dead 3; cut 1->2". A bucket without an answered write has empty latencies.
QByteArray csvOf(const Activity& activity, VirtualTime now);

}  // namespace qs::app
