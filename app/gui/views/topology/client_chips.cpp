#include "app/gui/views/topology/client_chips.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/clients/client_info.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/txn_text.h"
#include "app/model/store/znode_text.h"
#include "engine/base/containers.h"
#include "engine/trace/command/tokens.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// How long a response or a notification stays on a chip.
constexpr VirtualTime SubjectDuration = VirtualTime::ofMs(8000);
/// The trace does not record when a response or a notification arrives. This is the latency of a simulated client.
constexpr VirtualTime ClientLatency = VirtualTime::ofMs(1);
/// The latency on a chip leaves out the wait for a connection, unless that takes longer than this.
constexpr VirtualTime UsualConnectDuration = VirtualTime::ofMs(250);

bool isWrite(command::ClientVerb verb) {
    using enum command::ClientVerb;
    switch (verb) {
        case Create:
        case Set:
        case Delete:
        case Multi:
        case SetAcl:
            return true;
        default:
            return false;
    }
}

VirtualTime lastRequestTime(const model::PlacedClient& client) {
    if (client.sessionLostAt) return *client.sessionLostAt;
    if (!client.lastRequest) return {};

    const analysis::RequestOutcome& last = *client.lastRequest;
    return last.respondedAt.isNever() ? last.requestedAt : last.respondedAt;
}

/// Returns true if a watch has fired since the client's last request.
bool wasNotified(const model::PlacedClient& client) {
    return client.watches.lastEvent && client.watches.lastEvent->at >= lastRequestTime(client);
}

bool hasReadStaleValue(const model::PlacedClient& client) {
    const std::optional<analysis::RequestOutcome>& last = client.lastRequest;
    return last && last->getResult && last->getResult->unappliedWriteCount > 0;
}

VirtualTime lastActivityTime(const model::PlacedClient& client) {
    return wasNotified(client) ? client.watches.lastEvent->at : lastRequestTime(client);
}

bool isReplayed(const model::PlacedClient& client, const ChipContext& context) {
    return context.replayed && context.replayed->contains(client.connection);
}

ClientFlight flightOf(const model::PlacedClient& client, const ChipContext& context) {
    if (context.replayed) return valueOr(*context.replayed, client.connection);
    if (!client.connection || context.now >= lastActivityTime(client) + ClientLatency) return ClientFlight::None;
    if (wasNotified(client)) return ClientFlight::Notification;
    return client.hasResponseInFlight ? ClientFlight::Response : ClientFlight::None;
}

/// Removes what the client does not know yet, because it is still in flight.
void forgetFlight(model::PlacedClient& client, ClientFlight flight) {
    if (flight == ClientFlight::None) return;

    if (flight == ClientFlight::Notification) {
        client.watches.lastEvent.reset();
        if (client.watches.newestPath.empty()) client.watches.newestPath = client.watches.lastEventPath;
    } else if (flight == ClientFlight::Request && client.isExternal) {
        client.lastRequest.reset();  // The trace has the request only once it has arrived.
    } else if (client.lastRequest) {
        client.lastRequest->respondedAt = VirtualTime::never();
    }
}

class ChipBuilder {
    Q_DECLARE_TR_FUNCTIONS(ClientChip)
public:
    ChipBuilder(const model::PlacedClient& client, const ChipContext& context) : m_client(client), m_context(context) {}

    ClientChip chip() const {
        ClientChip out{.client = m_client.name,
                       .externalConnection = m_client.isExternal ? m_client.connection : ConnectionId(),
                       .name = m_client.name.empty() ? tr("client") : model::clientListName(m_client.name),
                       .state = m_client.watches.newestPath.empty() ? State::Idle : State::Watching,
                       .isConnected = m_client.connection && m_client.linkState != model::ClientLinkState::Cut,
                       .isSelected = !m_client.name.empty() && m_client.name == m_context.selectedClient};
        out.details = details(out.name);

        if (const std::optional<Event> event = subject()) {
            out.state = event->state;
            out.event = event->wordings;
        }
        return out;
    }

private:
    using State = ClientChip::State;
    struct Event {
        State state;
        QStringList wordings;
    };

    const analysis::RequestOutcome& last() const { return *m_client.lastRequest; }
    bool isRecent(VirtualTime time) const { return m_context.now - time < SubjectDuration; }

    bool wasServedSince(VirtualTime time) const {
        return m_client.connectedSince > time || (m_context.hasServedSince && m_context.hasServedSince(time));
    }

    std::optional<Event> subject() const {
        if (m_client.hasCrashed) return Event{State::Failed, {tr("crashed")}};
        if (m_client.isFrozen) return Event{State::Frozen, {tr("frozen", "a client")}};

        if (const std::optional<VirtualTime> lostAt = m_client.sessionLostAt) {
            if (wasServedSince(*lostAt) && !isRecent(*lostAt)) return std::nullopt;
            if (m_client.lastRequest && !last().isOutcomeKnown)
                return Event{State::Uncertain, {tr("unknown; session lost"), tr("session lost")}};
            return Event{State::Failed, {tr("session lost")}};
        }

        if (wasNotified(m_client)) {
            const VirtualTime at = m_client.watches.lastEvent->at;
            if (isRecent(at) && at >= std::max(m_context.lastCutTime, m_context.lastRoleChangeTime))
                return notification();
        } else if (m_client.lastRequest && isResponseTheSubject()) {
            return response();
        }

        if (m_client.linkState == model::ClientLinkState::Cut) return Event{State::Failed, {tr("cut off")}};
        if (m_client.linkState == model::ClientLinkState::Delayed) return Event{State::Pending, {tr("delayed")}};

        // An unknown outcome never resolves by itself, so its icon stays.
        if (m_client.lastRequest && !last().isOutcomeKnown) return Event{State::Uncertain, {}};
        return std::nullopt;
    }

    bool isResponseTheSubject() const {
        if (last().respondedAt.isNever() || isWriteLost()) return true;
        if (!last().isOutcomeKnown) return isRecent(last().respondedAt);
        if (last().cancelReason) return !wasServedSince(last().respondedAt);
        if (hasReadStaleValue(m_client)) return isRecent(last().respondedAt);

        // Beside a partition or another node, an earlier success would look as if it had happened there.
        const bool precedesCut = std::max(last().requestedAt, last().receivedAt) < m_context.lastCutTime;
        const bool precedesChange =
            last().respondedAt < std::max(m_client.connectedSince, m_context.lastRoleChangeTime);
        return isRecent(last().respondedAt) && !precedesCut && !precedesChange;
    }

    bool isWriteLost() const {
        const bool wasAcknowledged =
            last().isOutcomeKnown && !last().cancelReason && last().error == tree::ErrorCode::Ok;
        if (!wasAcknowledged || !isWrite(last().request.verb)) return false;
        return m_context.isTransactionLost && m_context.isTransactionLost(last().zxid);
    }

    Event notification() const {
        const QString path = model::TxnText::elidedPath(m_client.watches.lastEventPath);
        const tree::WatchEventType type = m_client.watches.lastEvent->type;

        QString text = tr("%1 changed");
        if (type == tree::WatchEventType::NodeCreated) text = tr("%1 created");
        if (type == tree::WatchEventType::NodeDeleted) text = tr("%1 deleted");
        if (type == tree::WatchEventType::NodeChildrenChanged) text = tr("children of %1 changed");
        return {State::Notified, {text.arg(path), tr("notified")}};
    }

    Event response() const {
        constexpr tree::ErrorCode NotReadOnly{-119};
        const QString request = requestText();
        const QString verb = toQString(command::verbKeyword(last().request.verb));

        if (last().respondedAt.isNever()) return {State::Pending, {request, verb}};
        if (!last().isOutcomeKnown) return {State::Uncertain, {tr("outcome unknown"), tr("unknown")}};
        if (last().cancelReason) return {State::Failed, {refusalText(*last().cancelReason), tr("refused")}};
        if (last().error == NotReadOnly) return {State::Failed, {tr("refused: read-only"), tr("refused")}};
        if (isWriteLost()) return {State::Failed, {tr("acknowledged, then lost"), tr("write lost")}};
        if (last().getResult) return readResult(*last().getResult);

        // An exists request on a missing znode sets its watch, although it returns an error.
        const bool isAnswered = last().error == tree::ErrorCode::Ok || last().error == tree::ErrorCode::NoNode;
        const bool asksForWatch = last().request.watch || last().request.verb == command::ClientVerb::AddWatch;
        if (isAnswered && asksForWatch && m_client.watches.newestPath == last().request.path)
            return {State::Watching, {watchText()}};

        if (last().error != tree::ErrorCode::Ok)
            return {State::Failed, {model::errorReasonText(last().error), toQString(last().error)}};

        QStringList wordings{request, isWrite(last().request.verb) ? tr("written") : tr("done")};
        if (!m_client.isExternal) wordings.prepend(tr("%1, %2").arg(request, durationText(latency())));
        return {State::Succeeded, wordings};
    }

    Event readResult(const analysis::ReadResult& read) const {
        constexpr qsizetype MaxDataLength = 40;
        // The concurrent versions of a value are on separate lines.
        const QString data = toQString(read.data.value_or("").substr(0, 4 * MaxDataLength)).replace(u'\n', u" | "_s);
        const QString text = tr("read %1").arg(read.data ? u'"' + data.left(MaxDataLength) + u'"' : tr("a value"));

        if (read.unappliedWriteCount > 0) {
            const QString behind = tr("%1, %n write(s) behind", nullptr, read.unappliedWriteCount).arg(text);
            return {State::Uncertain, {behind, tr("%1, stale").arg(text), tr("stale read")}};
        }
        return {m_client.watches.newestPath.empty() ? State::Succeeded : State::Watching, {text, tr("done")}};
    }

    static QString refusalText(trace::AbandonReason reason) {
        if (reason == trace::AbandonReason::ServerUnresponsive) return tr("refused: node unreachable");
        return reason == trace::AbandonReason::NoQuorum ? tr("refused: no quorum") : tr("refused: no leader yet");
    }

    /// Returns the request's command without the client name, such as `set /hello "c"`.
    QString requestText() const {
        const command::ClientRequest& request = last().request;
        const bool isDataUnknown =
            m_client.isExternal && request.verb == command::ClientVerb::Set && request.data.empty();
        const std::string text =
            isDataUnknown ? "set " + command::quoteIfNeeded(request.path) : command::formatOperation(request);
        return model::elidedCommandText(toQString(text));
    }

    VirtualTime latency() const {
        const bool hasWaited = last().receivedAt - last().requestedAt > UsualConnectDuration;
        return last().respondedAt - (hasWaited ? last().requestedAt : last().receivedAt);
    }

    QString watchText() const {
        const QString text = m_client.watches.hasOthers ? tr("watching %1 and more") : tr("watching %1");
        return text.arg(model::TxnText::elidedPath(m_client.watches.newestPath));
    }

    QString linkText() const {
        if (!m_client.connection) return tr("not connected");

        QString text = tr("on node %1");
        if (m_client.linkState == model::ClientLinkState::Cut) text = tr("cut off from node %1");
        if (m_client.linkState == model::ClientLinkState::Delayed) text = tr("on node %1, delayed");
        return text.arg(m_client.node.value);
    }

    QString details(const QString& name) const {
        QStringList parts{name, linkText()};
        if (m_client.lastRequest) {
            const Event result = response();
            QString outcome = result.state == State::Pending ? tr("pending") : result.wordings.first();
            if (result.state == State::Succeeded && !last().getResult) outcome = result.wordings.last();
            parts << tr("last request: %1 (%2)").arg(requestText(), outcome);
        }

        if (!m_client.watches.newestPath.empty()) parts << watchText();
        if (const std::optional<analysis::WatchEvent>& event = m_client.watches.lastEvent) {
            const QString path = model::TxnText::elidedPath(m_client.watches.lastEventPath);
            parts << tr("last event: %1 %2").arg(toQString(event->type), path);
        }
        return parts.join(u" · ");
    }

    const model::PlacedClient& m_client;
    const ChipContext& m_context;
};

}  // namespace

NodeClients chipsOf(std::vector<model::PlacedClient> clients, const ChipContext& context) {
    for (model::PlacedClient& client : clients)
        forgetFlight(client, flightOf(client, context));

    // A stale read is what a lesson is about, although other clients write at the same time.
    const auto notability = [&context](const model::PlacedClient& client) {
        const bool isRecentlyStale =
            hasReadStaleValue(client) && context.now - lastRequestTime(client) < SubjectDuration;
        const bool isImpaired = client.isFrozen || client.linkState != model::ClientLinkState::Good;
        return std::tuple(client.name == context.selectedClient, isReplayed(client, context), !client.hasCrashed,
                          isRecentlyStale, isImpaired, lastActivityTime(client));
    };
    std::ranges::stable_sort(clients, std::greater(), notability);

    NodeClients out;
    for (const model::PlacedClient& client : clients) {
        if (out.chips.size() < NodeClients::MaxChips) {
            out.chips.push_back(ChipBuilder(client, context).chip());
        } else {
            ++out.otherCount;
        }
    }
    return out;
}

}  // namespace qs::views
