#include "app/model/text/caption_recipe_text.h"

#include <QCoreApplication>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/clients/client_info.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/protocol_presenter.h"
#include "engine/base/containers.h"

namespace qs::model {

namespace {

class RecipeCaptions {
    Q_DECLARE_TR_FUNCTIONS(RecipeCaptions)
public:
    static CaptionText format(const trace::ClientLockChanged& e, const QString& client, bool hasExpired,
                              TxnNotation notation) {
        const QString token = txnIdText(e.token, notation);
        if (hasExpired)
            return {(e.recipe == command::Recipe::Election ? tr("%1 believes it is the leader", "a client")
                                                           : tr("%1 believes it holds the lock", "a client"))
                        .arg(client),
                    tr("Its session expired while the response was in flight, so its znode is gone."),
                    tr("Its writes can be stopped only by checking fencing token %1.").arg(token)};

        const QString what = tr("Its znode has the lowest sequence number. Its token is %1.").arg(token);
        if (e.recipe == command::Recipe::Election)
            return {tr("%1 is the leader", "a client").arg(client), what,
                    tr("If it is partitioned, it may act as leader after another client takes over.")};
        return {tr("%1 holds the lock", "a client").arg(client), what,
                tr("It first sends its token to the shared resource so that older tokens can be rejected.")};
    }

    static CaptionText format(const trace::ClientLearned& e, const QString& client, const QString& what) {
        switch (e.recipe) {
            case command::Recipe::Registry:
                return {tr("%1 read the registry", "a client").arg(client),
                        what.isEmpty() ? tr("No instances were registered.")
                                       : tr("It believes these instances are up: %1.").arg(what),
                        tr("When the list changes, a watch fires and the client reads it again.")};
            case command::Recipe::Config:
                return {tr("%1 read the configuration", "a client").arg(client),
                        what.isEmpty() ? tr("No value was set.") : tr("It now uses %1.").arg(what),
                        tr("A watch notification does not include the new value, so the client reads again.")};
            default:
                break;
        }
        return {tr("%1 received a name", "a client").arg(client), tr("It was assigned %1.").arg(what),
                tr("Sequence numbers are unique unless the parent is deleted or committed writes are lost.")};
    }

    static CaptionText format(const trace::ResourceWritten& e, const QString& client, TxnNotation notation) {
        const QString token = txnIdText(e.token, notation);
        const QString highest = txnIdText(e.highest, notation);

        if (e.refused)
            return {tr("Stale token rejected"),
                    tr("%1 wrote with token %2, but the resource has seen token %3.", "a client")
                        .arg(client, token, highest),
                    tr("A token is rejected once the shared resource has seen a higher one.")};
        if (e.token == e.highest)
            return {tr("Write without the lock"),
                    tr("%1 wrote with token %2, the newest the resource has seen.", "a client").arg(client, token),
                    tr("The next holder has not written yet, so fencing cannot tell the lock was lost.")};
        return {
            tr("Newer data overwritten"),
            tr("%1 wrote with token %2 after the resource had seen token %3.", "a client").arg(client, token, highest),
            tr("Both clients believed they held the lock. Fencing would have rejected the old token.")};
    }

    static CaptionText format(const trace::RecipeChanged& e) {
        if (e.usesFencing)
            return {tr("Fencing is on"), tr("The shared resource rejects writes with stale tokens."), {}};
        return {tr("Fencing is off"), tr("The shared resource accepts writes with any token."), {}};
    }

    static CaptionText format(const trace::ClientChanged& e, const QString& client, bool isLeaderless) {
        switch (e.state) {
            case trace::ClientProcessState::Frozen:
                return {tr("%1 is frozen", "a client").arg(client),
                        tr("Its process is paused, but its connection stays open."),
                        isLeaderless ? tr("The servers are not affected.")
                                     : tr("It sends no heartbeats, so an active leader will expire its session.")};
            case trace::ClientProcessState::Dead:
                return {tr("%1 crashed", "a client").arg(client),
                        isLeaderless ? tr("The data that it wrote remains.")
                                     : tr("Its ephemeral znodes remain until a leader expires its session."),
                        tr("The ensemble cannot tell a crash from a slow network.")};
            case trace::ClientProcessState::Running:
                break;
        }
        return {tr("%1 resumed", "a client").arg(client), tr("It continues where it left off."),
                tr("It is unaware of what happened while it was frozen.")};
    }

    static CaptionText format(const ClientFault& e, const QString& client, const TraceIndex& index) {
        if (const NodeSet cut = e.unreachableNodes; !cut.empty()) {
            const bool isIsolated = index.membership().allMembers().without(cut).empty();
            const QString title =
                isIsolated ? tr("%1 is isolated", "a client") : tr("%1 is partly isolated", "a client");
            QString outlook =
                isIsolated ? tr("If the fault outlasts the session timeout, the session expires.")
                           : tr("To keep its session, it must reach a server that is in contact with the leader.");
            if (index.shownState().isLeaderless()) outlook = tr("It can use any server that it can still reach.");
            return {title.arg(client),
                    tr("It cannot communicate with %1.", "nodes").arg(nodesPhrase(cut, index.tables())), outlook};
        }

        if (e.delay.us != 0)
            return {tr("%1 has a slow link", "a client").arg(client),
                    tr("Its messages are delayed by %1 in each direction.").arg(durationText(e.delay)),
                    tr("It cannot tell a slow network from a slow server.")};
        return {tr("%1's link is back to normal", "a client").arg(client),
                tr("Its links to the nodes are back to normal."),
                {}};
    }
};

}  // namespace

CaptionText recipeCaptionText(const Caption& caption, const TraceIndex& index,
                              const analysis::RequestTracker& requests) {
    const trace::Tables& tables = index.tables();
    const auto nameOf = [&](const auto& event) {
        return toQString(requests.directory().currentName(tables.text(event.client), caption.record.seq));
    };

    if (const auto* lock = trace::as<trace::ClientLockChanged>(caption.record)) {
        const auto& clients = index.shownState().recipes().clients();
        auto* client = findValue(clients, tables.text(lock->client));
        // The displayed state may be later than the caption, so check that it still refers to the same lock
        // acquisition.
        const bool hasExpired = client && client->hasSessionExpired && client->heldSince == caption.record.at;
        return RecipeCaptions::format(*lock, nameOf(*lock), hasExpired, presenterOf(index).txnNotation());
    }

    if (const auto* group = trace::as<trace::RecipeChanged>(caption.record)) return RecipeCaptions::format(*group);
    if (const auto* written = trace::as<trace::ResourceWritten>(caption.record))
        return RecipeCaptions::format(*written, nameOf(*written), presenterOf(index).txnNotation());
    if (const auto* learned = trace::as<trace::ClientLearned>(caption.record))
        return RecipeCaptions::format(*learned, nameOf(*learned), toQString(tables.text(learned->cachedValue)));
    if (const auto* link = trace::asFault(caption.record, FaultKind::ClientLink))
        return RecipeCaptions::format(
            link->clientFault(),
            capitalizedClientName(requests.directory().currentName(tables.text(link->text), caption.record.seq)),
            index);

    const auto& changed = caption.event<trace::ClientChanged>();
    return RecipeCaptions::format(changed, capitalizedClientName(nameOf(changed).toStdString()),
                                  index.shownState().isLeaderless());
}

}  // namespace qs::model
