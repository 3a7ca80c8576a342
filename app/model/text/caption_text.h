// Formats a caption as text: what happened, and why it is or is not safe. The text must not claim more than the trace
// shows. For example, a write with no response has an unknown outcome, an uncommitted proposal may survive, and a disk
// may have ignored fsync.
//
// The text of each family of captions is in a separate file, such as caption_election_text.cpp. The presenter of a
// protocol may replace that text (ProtocolPresenter::captionOf()).
#pragma once

#include <QString>

#include "app/model/index/caption.h"
#include "app/model/index/trace_index.h"
#include "engine/analysis/request_tracker.h"

namespace qs::model {

struct CaptionText {
    QString title;    ///< A short headline with no final period.
    QString summary;  ///< What happened, in one sentence.
    /// Why the event is or is not safe. For a fault or an election, the text instead lists the nodes that currently
    /// accept writes. May be empty.
    QString explanation;
};

/// Returns the display text for the caption. `requests` provides the client names.
CaptionText captionText(const Caption& caption, const TraceIndex& index, const analysis::RequestTracker& requests);

}  // namespace qs::model
