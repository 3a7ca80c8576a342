// Caption text for reads and writes, and for their outcomes.
#pragma once

#include "app/model/text/caption_text.h"

namespace qs::model {

/// Returns an empty text for any other kind of caption.
CaptionText requestCaptionText(const Caption& caption, const TraceIndex& index);

}  // namespace qs::model
