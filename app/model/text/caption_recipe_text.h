// Caption text for the built-in recipe clients.
#pragma once

#include "app/model/text/caption_text.h"

namespace qs::model {

/// Returns the text for a recipe caption. Requires: the caption is a caption::RecipeStep.
CaptionText recipeCaptionText(const Caption& caption, const TraceIndex& index,
                              const analysis::RequestTracker& requests);

}  // namespace qs::model
