// Caption text for clients, their sessions and their watches.
#pragma once

#include "app/model/text/caption_text.h"

namespace qs::model {

/// Returns an empty text for any other kind of caption.
CaptionText sessionCaptionText(const Caption& caption, const TraceIndex& index,
                               const analysis::RequestTracker& requests);

}  // namespace qs::model
