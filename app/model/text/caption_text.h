// Puts a caption into plain words: what happened, and why that is, or is not, safe. The text claims no more than the
// caption's facts: a write without an answer has an unknown outcome and has not failed, an uncommitted proposal may
// survive, and disks may have lied.
#pragma once

#include <QString>

#include "app/model/clients/request_tracker.h"
#include "app/model/history/caption.h"
#include "app/model/history/trace_index.h"

namespace qs::app {

struct CaptionText {
    QString title;    ///< the event in a few words, without a full stop
    QString summary;  ///< the event in one sentence
    /// A sentence on why the event is safe, or is not; after a fault or an election, the one that says who can write at
    /// the moment that `index` shows. May be empty.
    QString explanation;
};

/// `requests`: names of the clients.
CaptionText captionText(const Caption& caption, const TraceIndex& index, const RequestTracker& requests);

}  // namespace qs::app
