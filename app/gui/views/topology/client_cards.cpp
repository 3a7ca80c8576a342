#include "app/gui/views/topology/client_cards.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/clients/gui_client.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/txn_text.h"
#include "app/model/store/znode_text.h"
#include "engine/trace/command/tokens.h"

namespace qs::views {

namespace {

/// How long a card stays visible after the response. The card then collapses into the client's symbol.
constexpr VirtualTime RecentDuration = VirtualTime::ofMs(8000);

/// How long a watch notification stays on the line to the card.
constexpr VirtualTime NotificationDuration = VirtualTime::ofMs(1000);

/// The latency on a card leaves out the wait for a connection, unless that takes longer than this.
constexpr VirtualTime UsualConnectDuration = VirtualTime::ofMs(250);

struct CardText {
    Q_DECLARE_TR_FUNCTIONS(CardText)
};

VirtualTime lastResponseAt(const model::PlacedClient& client) {
    if (client.sessionLostAt) return *client.sessionLostAt;
    if (!client.lastRequest) return VirtualTime{};
    return client.lastRequest->respondedAt.isNever() ? client.lastRequest->requestedAt
                                                     : client.lastRequest->respondedAt;
}

/// Returns true if a watch has fired since the client's last request.
bool wasNotified(const model::PlacedClient& client) {
    return client.watches.lastEvent && client.watches.lastEvent->at >= lastResponseAt(client);
}

/// Returns true if a watch notification is on the line to the client's card, or has only just arrived.
bool hasFreshNotification(const model::PlacedClient& client, VirtualTime now) {
    return client.watches.lastEvent && now - client.watches.lastEvent->at < NotificationDuration;
}

VirtualTime lastActivityAt(const model::PlacedClient& client) {
    return wasNotified(client) ? client.watches.lastEvent->at : lastResponseAt(client);
}

/// Returns the request's command without the client name, such as `set /hello "c"`.
QString requestText(const analysis::RequestOutcome& response, bool external) {
    const command::ClientRequest& request = response.request;
    const bool isDataUnknown = external && request.verb == command::ClientVerb::Set && request.data.empty();
    const std::string text =
        isDataUnknown ? "set " + command::quoteIfNeeded(request.path) : command::formatOperation(request);
    return model::elidedCommandText(toQString(text));
}

/// Returns the text for a refused request. The text uses the past tense if `hasRecovered` is true, which means that the
/// client is being served again.
QString refusalText(trace::AbandonReason reason, bool hasRecovered) {
    switch (reason) {
        case trace::AbandonReason::ServerUnresponsive:
            return hasRecovered ? CardText::tr("was refused: node unreachable")
                                : CardText::tr("refused: node unreachable");
        case trace::AbandonReason::NoQuorum:
            return hasRecovered ? CardText::tr("was refused: no quorum") : CardText::tr("refused: no quorum");
        case trace::AbandonReason::NoLeader:
            return hasRecovered ? CardText::tr("was refused: no leader") : CardText::tr("refused: no leader yet");
        case trace::AbandonReason::OutcomeUnknown:
            break;
    }
    return CardText::tr("outcome unknown");
}

/// Returns the data of a read as one line. Multi-line data, such as concurrent versions of a value, is joined.
QString readDataText(const analysis::ReadResult& read) {
    const QString text = toQString(read.data.value_or("")).replace(u'\n', QStringLiteral(" | ")).left(40);
    return read.data ? QStringLiteral("\"%1\"").arg(text) : CardText::tr("a value");
}

QString readResultText(const analysis::ReadResult& read) {
    const QString data = readDataText(read);
    if (read.unappliedWriteCount == 0) return CardText::tr("read %1").arg(data);
    return CardText::tr("read %1: %n write(s) behind", nullptr, read.unappliedWriteCount).arg(data);
}

bool isWrite(command::ClientVerb verb) {
    using enum command::ClientVerb;
    return verb == Create || verb == Set || verb == Delete || verb == Multi || verb == SetAcl;
}

bool hasWrittenRecently(const model::PlacedClient& client, VirtualTime now) {
    const std::optional<analysis::RequestOutcome>& last = client.lastRequest;
    return last && isWrite(last->request.verb) && now - last->respondedAt < RecentDuration;
}

/// Returns true if the client was refused, and its service has been restored since.
bool hasRecovered(const model::PlacedClient& client) {
    return client.lastRequest->cancelReason && client.connectedSince > client.lastRequest->respondedAt;
}

CardResponseStatus statusOf(const analysis::RequestOutcome& last) {
    if (last.respondedAt.isNever()) return CardResponseStatus::Pending;
    if (!last.isOutcomeKnown) return CardResponseStatus::Unknown;
    return last.cancelReason || last.error != tree::ErrorCode::Ok ? CardResponseStatus::Failure
                                                                  : CardResponseStatus::Success;
}

QString responseText(const model::PlacedClient& client, bool isPaused) {
    const analysis::RequestOutcome& last = *client.lastRequest;
    constexpr tree::ErrorCode NotReadOnly{-119};
    switch (statusOf(last)) {
        case CardResponseStatus::Pending:
            return isPaused ? CardText::tr("pending (paused)") : CardText::tr("pending");
        case CardResponseStatus::Unknown:
            return CardText::tr("outcome unknown");
        case CardResponseStatus::Outdated:
        case CardResponseStatus::Failure:
            if (last.cancelReason) return refusalText(*last.cancelReason, hasRecovered(client));
            return last.error == NotReadOnly ? CardText::tr("refused: read-only") : model::errorReasonText(last.error);
        case CardResponseStatus::Success:
        case CardResponseStatus::StaleRead:
        case CardResponseStatus::EarlierRead:
            break;
    }
    if (last.getResult) return readResultText(*last.getResult);
    return isWrite(last.request.verb) ? CardText::tr("written") : CardText::tr("done");
}

void setCardTitles(ClientCard& card, const model::PlacedClient& client) {
    const bool isYou = !client.isExternal && client.name == model::GuiClient::ClientName;
    const QString bareName = isYou ? CardText::tr("you") : toQString(client.name);
    const QString name = client.isExternal || isYou ? bareName : CardText::tr("client %1").arg(bareName);
    const QString node = QString::number(client.node.value);
    const bool isConnecting = client.isPinned && !client.sessionLostAt;
    if (client.hasCrashed || (!client.connection && !isConnecting)) {
        const QString text = client.hasCrashed ? CardText::tr("%1, crashed") : CardText::tr("%1, not connected");
        card.title = text.arg(name);
        card.shortTitle = text.arg(bareName);
    } else if (client.linkState == model::ClientLinkState::Cut) {
        card.title = CardText::tr("%1, cut off from node %2").arg(name, node);
        card.shortTitle = CardText::tr("%1, cut off").arg(bareName);
    } else if (client.linkState == model::ClientLinkState::Delayed) {
        card.title = CardText::tr("%1, on node %2, delayed").arg(name, node);
        card.shortTitle = CardText::tr("%1, delayed").arg(bareName);
    } else {
        card.title = CardText::tr("%1, on node %2").arg(name, node);
        card.shortTitle = name;
    }
}

ClientCard cardOf(const model::PlacedClient& client, const ClientCardContext& context) {
    ClientCard out;
    out.node = client.node;
    out.clientName = client.name;
    out.symbol = clientSymbolOf(client);
    setCardTitles(out, client);
    if (client.lastRequest) out.requestText = requestText(*client.lastRequest, client.isExternal);
    const bool isWritten = client.lastRequest && statusOf(*client.lastRequest) == CardResponseStatus::Success &&
                           isWrite(client.lastRequest->request.verb);
    if (isWritten && context.isTransactionLost && context.isTransactionLost(client.lastRequest->zxid)) {
        out.responseText = CardText::tr("acknowledged, then lost");
        out.status = CardResponseStatus::Failure;
        return out;
    }
    if (client.sessionLostAt && client.lastRequest && statusOf(*client.lastRequest) == CardResponseStatus::Unknown) {
        out.responseText = CardText::tr("unknown; session lost");
        out.status = CardResponseStatus::Unknown;
        return out;
    }
    if (client.sessionLostAt) {
        out.responseText = isWritten && !client.lastRequest->request.ephemeral ? CardText::tr("written; session lost")
                                                                               : CardText::tr("session lost");
        out.status = CardResponseStatus::Failure;
        return out;
    }
    if (client.isFrozen) {
        out.responseText = CardText::tr("frozen", "a client");
        return out;
    }
    if (!client.lastRequest) return out;

    const analysis::RequestOutcome& last = *client.lastRequest;
    // Label a write that was sent before the last link cut. Otherwise the user might think that the write succeeded
    // during the partition.
    if (isWritten && std::max(last.requestedAt, last.receivedAt) < context.lastLinkCutTime) {
        const bool wasAnswered = last.respondedAt < context.lastLinkCutTime;
        out.responseText = wasAnswered ? CardText::tr("written before cut") : CardText::tr("written; sent before cut");
        out.status = CardResponseStatus::Success;
        return out;
    }
    // Likewise, a write on an earlier connection says nothing about the node that the card now names.
    if (isWritten && client.connection && client.connectedSince > last.respondedAt) {
        out.responseText = CardText::tr("written earlier");
        out.status = CardResponseStatus::Success;
        return out;
    }
    out.responseText = responseText(client, context.isPaused);
    out.status = hasRecovered(client) ? CardResponseStatus::Outdated : statusOf(*client.lastRequest);
    if (last.error != tree::ErrorCode::Ok && !last.cancelReason) out.shortResponseText = toQString(last.error);
    if (out.status != CardResponseStatus::Success) return out;
    const VirtualTime start =
        last.receivedAt - last.requestedAt > UsualConnectDuration ? last.requestedAt : last.receivedAt;
    if (!client.isExternal) out.latencyText = durationText(last.respondedAt - start);
    if (last.getResult && last.getResult->unappliedWriteCount > 0) out.status = CardResponseStatus::StaleRead;
    return out;
}

/// An exists request on a missing znode can set a watch, although it returns an error.
bool hasFoundNoZnode(const analysis::RequestOutcome& outcome) {
    return outcome.request.verb == command::ClientVerb::Exists && outcome.error == tree::ErrorCode::NoNode;
}

/// Returns true if the last request of a built-in client has set a watch.
bool hasSetWatch(const model::PlacedClient& client) {
    const std::optional<analysis::RequestOutcome>& last = client.lastRequest;
    if (client.isExternal || client.hasCrashed || !last) return false;

    const bool asksForWatch = last->request.watch || last->request.verb == command::ClientVerb::AddWatch;
    return asksForWatch && (statusOf(*last) == CardResponseStatus::Success || hasFoundNoZnode(*last));
}

/// Keeps an old response from looking like the present state once the card no longer shows a watch.
void markPastResponse(ClientCard& card, const model::PlacedClient& client, VirtualTime now) {
    if (card.showsWatch || client.sessionLostAt || client.isFrozen) return;

    if (!client.connection && hasSetWatch(client)) {
        card.responseText = CardText::tr("watch suspended");
        card.status = CardResponseStatus::Pending;
        card.showsWatch = true;
        return;
    }

    if (card.status != CardResponseStatus::Success || !client.lastRequest->getResult) return;
    const analysis::RequestOutcome& read = *client.lastRequest;
    const bool isSameConnection = client.connection && client.connectedSince <= read.respondedAt;
    if (isSameConnection && now - read.respondedAt < RecentDuration) return;

    card.responseText = CardText::tr("read %1 earlier").arg(readDataText(*read.getResult));
    card.status = CardResponseStatus::EarlierRead;
    card.latencyText.clear();
}

/// Shows the client's watch, or its last notification, in place of a response that needs no attention.
void showWatches(ClientCard& card, const model::PlacedClient& client, VirtualTime now) {
    const model::ClientWatches& watches = client.watches;
    const QString type = watches.lastEvent ? toQString(watches.lastEvent->type) : QString();
    if (client.sessionLostAt || client.isFrozen) return;
    const std::optional<analysis::RequestOutcome>& last = client.lastRequest;
    const bool isMissing = last && hasFoundNoZnode(*last);
    const bool isRefreshed = card.status == CardResponseStatus::StaleRead && wasNotified(client);
    const bool hasSucceeded = !last || card.status == CardResponseStatus::Success || isRefreshed || isMissing;
    const bool isRecentWrite = hasWrittenRecently(client, now);
    if (!hasSucceeded || (!wasNotified(client) && (watches.newestPath.empty() || isRecentWrite))) return;
    if (last && last->getResult && last->getResult->data)
        card.requestText += QStringLiteral(" → ") + readDataText(*last->getResult);
    card.showsWatch = true;
    const QString path = model::TxnText::elidedPath(watches.newestPath);
    if (wasNotified(client)) {
        card.responseText = type + u' ' + model::TxnText::elidedPath(watches.lastEventPath);
    } else if (watches.hasOthers) {
        card.responseText = CardText::tr("watching %1 and more").arg(path);
    } else {
        card.responseText = CardText::tr("watching %1").arg(path);
    }
}

/// Returns the request or response of a built-in client that is in flight at `now`, if any.
std::optional<ClientMessage> messageInFlight(const model::PlacedClient& client, VirtualTime now) {
    const std::optional<analysis::RequestOutcome>& last = client.lastRequest;
    const bool hasWorkingLink = client.connection && client.linkState == model::ClientLinkState::Good;
    const bool hasResponse = last && !last->cancelReason && last->isOutcomeKnown;
    if (client.isExternal || !hasWorkingLink || !hasResponse) return {};

    ClientMessage out{ClientMessage::Kind::Response, QStringLiteral("RESPONSE"), last->respondedAt};
    if (last->respondedAt.isNever()) {
        if (last->receivedAt != VirtualTime()) return {};

        // A client without a session sends its request once the response to its connect request has arrived.
        const ClientMessage connectResponse{out.kind, {}, client.connectedSince};
        out = {ClientMessage::Kind::Request, toQString(command::verbKeyword(last->request.verb)).toUpper(),
               std::max(last->requestedAt, connectResponse.arrivesAt())};
    } else if (!client.hasResponseInFlight) {
        return {};
    }
    return out.sentAt <= now && now < out.arrivesAt() ? std::optional(out) : std::nullopt;
}

/// Returns the watch notification on the line to a connected client, if any.
std::optional<ClientMessage> notificationOf(const model::PlacedClient& client, VirtualTime now) {
    if (!client.connection || !hasFreshNotification(client, now)) return {};

    const analysis::WatchEvent& event = *client.watches.lastEvent;
    return ClientMessage{ClientMessage::Kind::Notification, toQString(event.type), event.at};
}

/// Returns true if the client was active recently enough to get a card. An error does not keep an external client's
/// card open, because external clients handle errors themselves.
bool hasRecentActivity(const model::PlacedClient& client, VirtualTime now) {
    if (client.sessionLostAt)
        return client.connectedSince <= *client.sessionLostAt || now - client.connectedSince < RecentDuration;
    if (client.isFrozen || client.linkState != model::ClientLinkState::Good || !client.watches.newestPath.empty())
        return true;
    if (hasSetWatch(client)) return true;
    if (wasNotified(client) && now - lastActivityAt(client) < RecentDuration) return true;
    if (!client.lastRequest) return false;
    const VirtualTime answered = client.lastRequest->respondedAt;
    const CardResponseStatus status = statusOf(*client.lastRequest);
    if (status == CardResponseStatus::Pending || status == CardResponseStatus::Unknown ||
        now - answered < RecentDuration)
        return true;
    if (status == CardResponseStatus::Success || client.isExternal) return false;
    return client.connectedSince <= answered || now - client.connectedSince < RecentDuration;
}

/// Returns true if `a` rather than `b` gets the card of their node.
bool hasCardPrecedence(const model::PlacedClient& a, const model::PlacedClient& b, VirtualTime now) {
    const auto hasStaleRead = [](const model::PlacedClient& reader, const model::PlacedClient& other) {
        const std::optional<analysis::RequestOutcome>& last = reader.lastRequest;
        const bool isStale = last && last->getResult && last->getResult->unappliedWriteCount > 0;
        if (!isStale || !other.lastRequest) return false;

        const bool requestsOverlap =
            other.lastRequest->requestedAt <= last->respondedAt && last->requestedAt <= other.lastRequest->respondedAt;
        return requestsOverlap && !wasNotified(other);
    };
    if (hasStaleRead(a, b) != hasStaleRead(b, a)) return hasStaleRead(a, b);

    const auto outlastsNotification = [now](const model::PlacedClient& writer, const model::PlacedClient& watcher) {
        return model::isGuiClient(writer.name) && hasWrittenRecently(writer, now) && wasNotified(watcher) &&
               !hasFreshNotification(watcher, now);
    };
    if (outlastsNotification(a, b) != outlastsNotification(b, a)) return outlastsNotification(a, b);

    return lastActivityAt(b) < lastActivityAt(a);
}

enum class ReplayPart { None, Waiting, HasMessageInFlight };

ReplayPart replayPartOf(const model::PlacedClient& client, const ClientCardContext& context) {
    if (!context.replayed || !context.replayed->contains(client.connection)) return ReplayPart::None;
    return context.replayed->at(client.connection) ? ReplayPart::HasMessageInFlight : ReplayPart::Waiting;
}

ClientCard cardWithMessage(model::PlacedClient client, const ClientCardContext& context) {
    std::optional<ClientMessage> message;
    if (!context.replayed) message = messageInFlight(client, context.now);
    if (replayPartOf(client, context) != ReplayPart::None) message = context.replayed->at(client.connection);

    // An external client's request is known only once it has arrived.
    if (message && message->kind == ClientMessage::Kind::Request && client.isExternal) client.lastRequest.reset();
    // The client does not know the outcome until the response has arrived.
    if (message && message->kind != ClientMessage::Kind::Notification && client.lastRequest)
        client.lastRequest->respondedAt = VirtualTime::never();

    // Likewise, the client is still watching until the notification has arrived.
    const auto notification = context.replayed ? std::nullopt : notificationOf(client, context.now);
    const bool isNotifying = notification ? context.now < notification->arrivesAt()
                                          : message && message->kind == ClientMessage::Kind::Notification;
    if (isNotifying) {
        client.watches.lastEvent.reset();
        if (client.watches.newestPath.empty()) client.watches.newestPath = client.watches.lastEventPath;
    }

    ClientCard card = cardOf(client, context);
    showWatches(card, client, context.now);
    markPastResponse(card, client, context.now);

    card.message = message;
    if (notification && (isNotifying || !message)) card.message = notification;
    return card;
}

}  // namespace

ClientSymbol clientSymbolOf(const model::PlacedClient& client) {
    return {client.connection, client.isExternal, model::isGuiClient(client.name), !client.watches.newestPath.empty()};
}

std::vector<ClientCard> extractClientCards(std::vector<model::PlacedClient>& clients, const ClientCardContext& context,
                                           NodeId selected) {
    std::map<NodeId, std::size_t> chosen;  // index of the client that gets each node's card
    std::map<NodeId, int> count;
    for (std::size_t i = 0; i < clients.size(); ++i) {
        const model::PlacedClient& client = clients[i];
        const ReplayPart part = replayPartOf(client, context);
        const bool isNotable =
            part != ReplayPart::None || hasRecentActivity(client, context.now) || client.node == selected;
        if (client.name.empty() || !isNotable) continue;

        ++count[client.node];
        std::size_t& best = chosen.try_emplace(client.node, i).first->second;
        const ReplayPart bestPart = replayPartOf(clients[best], context);
        if (part > bestPart || (part == bestPart && hasCardPrecedence(client, clients[best], context.now))) best = i;
    }
    std::vector<ClientCard> out;
    for (const auto& [node, i] : chosen) {
        out.push_back(cardWithMessage(clients[i], context));
        out.back().otherClientCount = count[node] - 1;
        clients[i].name.clear();
        clients[i].node = {};
    }
    std::erase_if(clients, [](const model::PlacedClient& client) { return !client.node; });
    return out;
}

}  // namespace qs::views
