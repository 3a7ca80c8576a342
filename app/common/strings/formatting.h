// Formats durations, times, sets of nodes and sentences for display, in the UI language.
#pragma once

#include <QString>

#include "engine/base/membership.h"
#include "engine/base/virtual_time.h"

namespace qs {

/// Returns describeDuration() as a QString, such as "215 ms" or "2 min 5 s".
QString durationText(VirtualTime span, SmallestUnit smallest = SmallestUnit::Millisecond);

/// Formats node IDs as a list, such as "1, 2, 5". Returns an empty string for an empty set.
QString nodeListText(NodeSet nodes);
/// Formats node IDs for use in a sentence, such as "1, 2 and 5". Returns an empty string for an empty set.
QString nodeListPhrase(NodeSet nodes);

/// Formats a time in a run. If `startUnixMs`, the wall-clock time at time 0, is known, the result is the local time of
/// day, such as "14:03:27.512". Otherwise it is the time since the start, such as "12.345 s".
QString timeText(VirtualTime time, std::int64_t startUnixMs);

/// Capitalizes the text and appends a period, unless it already ends with punctuation or a file path.
QString asSentence(const QString& text);

}  // namespace qs
