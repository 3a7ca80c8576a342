// Translates the texts of the fault table (engine/base/faults.def), and fills in their placeholders.
#pragma once

#include <QString>

#include "app/model/index/trace_index.h"

namespace qs::model {

/// Translates a text of the table, and replaces %1 and %2 with `first` and `second`.
QString faultTableText(const char* english, const QString& first = {}, const QString& second = {});
/// Returns the entry in the list of active faults, such as "Messages from 1 to 2 are delayed by 200ms".
QString activeFaultText(const Fault& fault, const TraceIndex& index);
/// Returns the label on a node or link, such as "1→2 +200 ms", or an empty string if the fault has none.
QString faultBadgeText(const Fault& fault, const TraceIndex& index);
/// Returns the labels of all active faults of a node or link.
QStringList faultBadgeTexts(NodeId from, NodeId to, const TraceIndex& index);

}  // namespace qs::model
