// Caption text for reads and writes, and for their outcomes.
#pragma once

#include "app/model/text/caption_text.h"

namespace qs::model {

/// `details` are those of `caption`.
CaptionText requestCaptionText(const caption::Request& details, const Caption& caption, const TraceIndex& index);

}  // namespace qs::model
