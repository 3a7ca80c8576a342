// Caption text for elections, and for learners that join a leader.
#pragma once

#include "app/model/text/caption_text.h"

namespace qs::model {

/// Returns an empty text for any other kind of caption.
CaptionText electionCaptionText(const Caption& caption, const TraceIndex& index);

}  // namespace qs::model
