// Exports the activity of a run as CSV (RFC 4180), with one row per bucket and one column per metric. The output is
// machine-readable, so it always uses English names and decimal points.
#pragma once

#include <QByteArray>

#include "app/model/history/activity_history.h"

namespace qs::views {

/// Returns a header row and one row for each bucket that is complete at `now`. The columns are begin_s, width_s,
/// committed, elections, writes, write_p50_ms, write_p90_ms, write_p99_ms, write_max_ms and open_proposals. They are
/// followed by lag_N, in_flight_N and served_N (the fraction of the bucket spent in ServiceState::Serving) for each
/// node N. The last column, faults, lists the faults active during the bucket, such as "dead 3; cut 1->2". Latencies
/// are empty if no write completed in the bucket.
QByteArray activityToCsv(const model::ActivityHistory& activity, VirtualTime now);

}  // namespace qs::views
