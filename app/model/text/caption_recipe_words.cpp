#include "app/model/text/caption_recipe_words.h"

#include <QCoreApplication>

#include "app/model/store/text.h"
#include "app/model/text/paxos_words.h"

namespace qs::app {

namespace {

class RecipeCaptions {
    Q_DECLARE_TR_FUNCTIONS(RecipeCaptions)
public:
    static CaptionText say(const trace::LockBelieved& e, const QString& client, bool hasExpired) {
        if (hasExpired)
            return {(e.recipe == command::Recipe::Election ? tr("%1 believes that it leads", "a client")
                                                           : tr("%1 believes that it holds the lock", "a client"))
                        .arg(client),
                    tr("Its session expired while the response was in flight, so its znode is gone."),
                    tr("Only a check of its fencing token, %1, can reject its writes.").arg(spelt(e.token))};
        if (e.recipe == command::Recipe::Election)
            return {tr("%1 leads", "a client").arg(client),
                    tr("Its znode has the lowest number. Its token is %1.").arg(spelt(e.token)),
                    tr("If it is cut off, it may take itself for the leader when another one leads already.")};
        return {tr("%1 holds the lock", "a client").arg(client),
                tr("Its znode has the lowest number. Its token is %1.").arg(spelt(e.token)),
                tr("It shows the token to the file before anything else, so that a fence can refuse older ones.")};
    }

    static CaptionText say(const trace::ClientLearned& e, const QString& client, const QString& what) {
        switch (e.recipe) {
            case command::Recipe::Registry:
                return {tr("%1 has read who is listed", "a client").arg(client),
                        what.isEmpty() ? tr("Nobody was when it read.") : tr("It takes these for there: %1.").arg(what),
                        tr("A watch tells it when the list changes, and then it reads again.")};
            case command::Recipe::Config:
                return {tr("%1 has read the value", "a client").arg(client),
                        what.isEmpty() ? tr("There was none when it read.")
                                       : tr("It works with %1 from here on.").arg(what),
                        tr("A watch tells it that the value has changed, and not to what. So it reads again.")};
            default:
                break;
        }
        return {tr("%1 received a name", "a client").arg(client), tr("It has got %1.").arg(what),
                tr("Sequence numbers are unique unless the parent is deleted or committed writes are lost.")};
    }

    static CaptionText say(const trace::FileWritten& e, const QString& client) {
        const QString token = spelt(e.token);
        const QString highest = spelt(e.highest);
        if (e.refused)
            return {tr("Refused by the fence"),
                    tr("%1 writes with token %2, but the file has seen %3.", "a client").arg(client, token, highest),
                    tr("A token is rejected once the shared resource has seen a higher one.")};
        if (e.token == e.highest)
            return {tr("Written without the lock"),
                    tr("%1 writes with token %2, and the file has seen no newer one.", "a client").arg(client, token),
                    tr("The lock is lost, but the next holder has not written yet: a fence could not tell.")};
        return {tr("Written over the work of another"),
                tr("%1 writes with token %2, and the file has seen %3.", "a client").arg(client, token, highest),
                tr("Both take the lock for their own. A fence would keep the old token out.")};
    }

    static CaptionText say(const trace::ClientChanged& e, const QString& client, bool isLeaderless) {
        switch (e.state) {
            case trace::ClientState::Frozen:
                return {tr("%1 is frozen", "a client").arg(client),
                        tr("Its process stands still, and its connection stays open."),
                        isLeaderless ? tr("No server waits for it.")
                                     : tr("It sends no heartbeats, so its session expires if a leader is serving.")};
            case trace::ClientState::Dead:
                return {tr("%1 has crashed", "a client").arg(client),
                        isLeaderless ? tr("What it has written stays.")
                                     : tr("Its ephemeral znodes remain until a leader expires its session."),
                        tr("The ensemble cannot tell a crash from a slow network.")};
            case trace::ClientState::Running:
                break;
        }
        return {tr("%1 runs again", "a client").arg(client), tr("It goes on in the middle of what it did."),
                tr("It does not know yet what has happened meanwhile.")};
    }

    static CaptionText say(const trace::ClientLinkChanged& e, const QString& client, const TraceIndex& index) {
        if (const NodeSet cut{e.cutFrom}; !cut.empty()) {
            const bool isAlone = index.membership().all().without(cut).empty();
            return {(isAlone ? tr("%1 is cut off", "a client") : tr("%1 is cut off in part", "a client")).arg(client),
                    tr("Nothing passes between it and %1.", "nodes").arg(spokenNames(cut, index.tables())),
                    index.shown().isLeaderless() ? tr("It can use each server that it still reaches.")
                    : isAlone ? tr("If that lasts longer than its timeout, the leader ends its session.")
                              : tr("To keep its session, it must reach a server that is in contact with the leader.")};
        }
        if (e.delay.us != 0)
            return {tr("%1 is far away", "a client").arg(client),
                    tr("What it sends takes %1 longer, and so does what it gets.").arg(spelt(formatDuration(e.delay))),
                    tr("It cannot tell a slow network from a slow server.")};
        return {tr("%1 is no longer cut off or delayed", "a client").arg(client),
                tr("What passes between it and the nodes takes its usual time."),
                {}};
    }
};

}  // namespace

CaptionText recipeWordsOf(const Caption& caption, const TraceIndex& index, const RequestLedger& requests) {
    const trace::Tables& tables = index.tables();
    const auto nameOf = [&](const auto& event) {
        return spelt(requests.presentName(tables.text(event.client), caption.record.seq));
    };
    if (const auto* believed = trace::as<trace::LockBelieved>(caption.record)) {
        const auto& clients = index.shown().recipes().clients();
        const auto client = clients.find(tables.text(believed->client));
        // The picture can be ahead of the caption, so check that it still shows this attempt.
        const bool hasExpired =
            client != clients.end() && client->second.hasExpired && client->second.heldSince == caption.record.at;
        return RecipeCaptions::say(*believed, nameOf(*believed), hasExpired);
    }
    if (const auto* written = trace::as<trace::FileWritten>(caption.record))
        return RecipeCaptions::say(*written, nameOf(*written));
    if (const auto* learned = trace::as<trace::ClientLearned>(caption.record))
        return RecipeCaptions::say(*learned, nameOf(*learned), spelt(tables.text(learned->what)));
    if (const auto* link = trace::as<trace::ClientLinkChanged>(caption.record))
        return RecipeCaptions::say(*link, RecipeCaptions::tr("Client %1").arg(nameOf(*link)), index);
    const auto& changed = caption.event<trace::ClientChanged>();
    return RecipeCaptions::say(changed, RecipeCaptions::tr("Client %1").arg(nameOf(changed)),
                               index.shown().isLeaderless());
}

}  // namespace qs::app
