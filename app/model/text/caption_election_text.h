// Caption text for elections, and for learners that join a leader.
#pragma once

#include "app/model/text/caption_text.h"

namespace qs::model {

/// `details` are those of `caption`.
CaptionText electionCaptionText(const caption::Election& details, const Caption& caption, const TraceIndex& index);

}  // namespace qs::model
