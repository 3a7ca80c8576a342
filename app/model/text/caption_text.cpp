#include "app/model/text/caption_text.h"

#include "app/model/text/caption_election_text.h"
#include "app/model/text/caption_fault_text.h"
#include "app/model/text/caption_recipe_text.h"
#include "app/model/text/caption_request_text.h"
#include "app/model/text/caption_session_text.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::model {

CaptionText captionText(const Caption& caption, const TraceIndex& index, const analysis::RequestTracker& requests) {
    if (const auto text = presenterOf(index).captionOf(caption, index)) return *text;

    switch (caption.kind) {
        case CaptionKind::ElectionStarted:
        case CaptionKind::VotesChanged:
        case CaptionKind::LeaderElected:
        case CaptionKind::LeaderFound:
        case CaptionKind::EpochEstablished:
        case CaptionKind::SyncChosen:
        case CaptionKind::LearnersJoined:
            return electionCaptionText(caption, index);
        case CaptionKind::FirstProposal:
        case CaptionKind::ProposalWithoutQuorum:
        case CaptionKind::Committed:
        case CaptionKind::ReadServed:
        case CaptionKind::WriteAcknowledged:
        case CaptionKind::WriteLost:
        case CaptionKind::RequestAbandoned:
        case CaptionKind::ResponsesLost:
            return requestCaptionText(caption, index);
        case CaptionKind::SessionClosed:
        case CaptionKind::SessionExpired:
        case CaptionKind::SessionMoved:
        case CaptionKind::ClientAdded:
        case CaptionKind::ClientReset:
        case CaptionKind::WatchFired:
            return sessionCaptionText(caption, index, requests);
        case CaptionKind::RecipeStep:
            return recipeCaptionText(caption, index, requests);
        case CaptionKind::Killed:
        case CaptionKind::Restarted:
        case CaptionKind::Frozen:
        case CaptionKind::Thawed:
        case CaptionKind::LinksCut:
        case CaptionKind::LinksHealed:
        case CaptionKind::HoldStarted:
        case CaptionKind::HoldEnded:
        case CaptionKind::MessageLost:
        case CaptionKind::MessageDuplicated:
        case CaptionKind::FaultInjected:
        case CaptionKind::FaultCleared:
        case CaptionKind::DiskCrash:
        case CaptionKind::DiskAltered:
        case CaptionKind::ReadOnly:
        case CaptionKind::TraceGap:
        case CaptionKind::MembershipStep:
        case CaptionKind::PaxosStep:  // handled by paxosCaptionText()
        case CaptionKind::SlotStep:   // handled by slotCaptionText()
            return faultCaptionText(caption, index);
    }
    return {};
}

}  // namespace qs::model
