// Caption text for clients, their sessions and their watches.
#pragma once

#include "app/model/text/caption_text.h"

namespace qs::model {

/// `details` are those of `caption`.
CaptionText sessionCaptionText(const caption::Session& details, const Caption& caption, const TraceIndex& index,
                               const analysis::RequestTracker& requests);

}  // namespace qs::model
