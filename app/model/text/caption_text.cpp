#include "app/model/text/caption_text.h"

#include "app/model/text/caption_election_text.h"
#include "app/model/text/caption_fault_text.h"
#include "app/model/text/caption_recipe_text.h"
#include "app/model/text/caption_request_text.h"
#include "app/model/text/caption_session_text.h"
#include "app/model/text/protocol_presenter.h"
#include "engine/base/check.h"
#include "engine/base/overload.h"

namespace qs::model {

CaptionText captionText(const Caption& caption, const TraceIndex& index, const analysis::RequestTracker& requests) {
    if (const auto text = presenterOf(index).captionOf(caption, index)) return *text;

    const overload commonText{
        [&](const caption::Election& details) { return electionCaptionText(details, caption, index); },
        [&](const caption::Request& details) { return requestCaptionText(details, caption, index); },
        [&](const caption::Session& details) { return sessionCaptionText(details, caption, index, requests); },
        [&](const caption::Fault& details) { return faultCaptionText(details, caption, index); },
        [&](const caption::RecipeStep&) { return recipeCaptionText(caption, index, requests); },
        [](const OneOf<caption::PaxosStep, caption::SlotStep> auto&) {
            QS_CHECK(false);  // Only the presenter of the protocol has a text for these.
            return CaptionText();
        },
    };
    return std::visit(commonText, caption.details);
}

}  // namespace qs::model
