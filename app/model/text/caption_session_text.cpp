#include "app/model/text/caption_session_text.h"

#include <QCoreApplication>

#include "app/common/strings/to_qstring.h"
#include "app/model/clients/client_info.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::model {

namespace {

class SessionCaptions {
    Q_DECLARE_TR_FUNCTIONS(CaptionFormatter)
public:
    SessionCaptions(const Caption& caption, const TraceIndex& index, const analysis::RequestTracker& requests)
        : m_c(caption), m_index(index), m_tables(index.tables()), m_requests(requests) {}

    CaptionText format() const {
        switch (m_c.kind) {
            case CaptionKind::SessionClosed:
                return sessionClosed();
            case CaptionKind::SessionExpired:
                return expired();
            case CaptionKind::SessionMoved:
                return moved();
            case CaptionKind::ClientAdded:
                return clientAdded();
            case CaptionKind::ClientReset:
                return {tr("%1 was disconnected from node %2", "a client").arg(client(*m_c.sessions.begin()), node()),
                        tr("Its session is still valid, and it reconnects automatically."), sessionSurvivalNote()};
            case CaptionKind::WatchFired:
                return watchFired();
            default:
                return {};
        }
    }

private:
    QString node() const { return toQString(m_c.node); }
    QString otherNode() const { return toQString(m_c.otherNode); }
    QString status() const { return presenterOf(m_index).statusText(m_index); }

    /// Returns the name of the session's client for the start of a sentence.
    QString client(SessionId session) const {
        QString name = clientName(session, m_requests);
        if (name.isEmpty()) return tr("Client %1").arg(toQString(session));
        if (name.startsWith(QLatin1String("client "))) name[0] = QLatin1Char('C');
        return name;
    }

    int clients() const { return static_cast<int>(m_c.sessions.size()); }

    CaptionText sessionClosed() const {
        if (m_c.recordCount > 1)
            return {m_c.isSessionExpired ? tr("%n session(s) expired", nullptr, m_c.recordCount)
                                         : tr("%n session(s) closed", nullptr, m_c.recordCount),
                    tr("Any ephemeral znodes that they owned were deleted."),
                    m_c.isSessionExpired ? expiryReason() : ephemeralsNote()};
        const tree::Txn& txn = *m_tables.txn(m_c.event<trace::Committed>().txn);
        const auto& deleted = std::get<tree::CloseSessionTxn>(txn.body).paths;
        const QString title =
            (m_c.isSessionExpired ? tr("%1 lost its session", "a client") : tr("%1 closed its session", "a client"))
                .arg(client(txn.session));
        const QString why = m_c.isSessionExpired ? expiryReason() : ephemeralsNote();
        if (deleted.empty() && m_c.isSessionExpired) return {title, tr("It had no ephemeral znodes."), why};
        if (deleted.empty()) return {title, tr("The session ended normally."), tr("It had no ephemeral znodes.")};
        return {title,
                tr("This deleted %n ephemeral znode(s): %1.", nullptr, static_cast<int>(deleted.size()))
                    .arg(pathsText(deleted)),
                why};
    }

    static QString ephemeralsNote() {
        return tr("Every node deletes a session's ephemeral znodes in a single transaction.");
    }

    static QString pathsText(const std::vector<std::string>& paths) {
        constexpr std::size_t MaxPaths = 3;
        QStringList out;
        for (std::size_t i = 0; i < paths.size() && i < MaxPaths; ++i)
            out << TxnText::elidedPath(paths[i]);
        if (paths.size() > MaxPaths) out << QStringLiteral("...");
        return out.join(tr(", "));
    }

    /// States what was true of the session's server at the expiry. Only the incident can tell whether that was the
    /// cause. The text uses the past tense because it may still be shown after the fault is healed.
    QString expiryReason() const {
        switch (m_c.expiryCause) {
            case ExpiryCause::ClientSilent:
                break;
            case ExpiryCause::Forced:
                return tr("A command forced the session to expire.");
            case ExpiryCause::NodeDown:
                return tr("Its server, node %1, was down. The client did not reconnect in time.").arg(otherNode());
            case ExpiryCause::NodeFrozen:
                return tr("Its server, node %1, was frozen. The client did not reconnect in time.").arg(otherNode());
            case ExpiryCause::NodePartitioned:
                return tr("Its server, node %1, was partitioned from the leader, node %2.").arg(otherNode(), node());
        }
        return tr("The leader, node %1, got no heartbeat within the session timeout.").arg(node());
    }

    /// The expiry is only proposed. Its commit has a caption of its own.
    CaptionText expired() const {
        const SessionId session = m_c.event<trace::SessionExpired>().session;
        const QString owner = shortSessionName(session, m_requests);
        if (!m_c.hasQuorum && !m_index.settings().variant.isOff(Rule::ZabCommitQuorum))
            return {tr("Node %1 cannot expire a session").arg(node()),
                    tr("It proposes to close the session of %1, but cannot reach a quorum.").arg(owner),
                    tr("An expiry has no effect unless it is committed.")};
        if (m_c.expiryCause == ExpiryCause::Forced)
            return {tr("A command is expiring %1's session", "a client").arg(owner),
                    tr("The leader, node %1, proposes to close it as if it had timed out.").arg(node()),
                    tr("The client may still be running, unaware of the expiry.")};
        return {tr("%1 timed out", "a client").arg(client(session)), expiryReason(),
                tr("The session ends once its expiry is committed. Pending requests have unknown outcomes.")};
    }

    CaptionText moved() const {
        const QString clientLabel = client(m_c.event<trace::SessionOpened>().session);
        QString title = tr("%1 connected to node %2", "a client").arg(clientLabel, node());
        if (m_c.otherNode == m_c.node) title = tr("%1 reconnected to node %2", "a client").arg(clientLabel, node());
        if (m_c.sessions.size() > 1) title = tr("%n client(s) moved to other nodes", nullptr, clients());
        if (m_c.pendingWriteCount > 0)
            return {title,
                    tr("%n write(s) got no response, so the outcome is unknown.", nullptr, m_c.pendingWriteCount),
                    status()};
        return {title, status(), sessionSurvivalNote()};
    }

    /// Returns a note on what survives a reconnect. The note is empty for an AP store, which has neither watches nor
    /// ephemeral znodes.
    QString sessionSurvivalNote() const {
        if (m_index.shownState().isLeaderless()) return {};
        return tr("A session and its ephemeral znodes survive a reconnect. Most clients restore watches.");
    }

    CaptionText clientAdded() const {
        const QString clientLabel =
            capitalizedClientName(toQString(m_tables.text(m_c.text)).section(u' ', 1, 1).toStdString());
        return {tr("%1 connected to node %2", "a client").arg(clientLabel, node()), nodeService(), status()};
    }

    /// Describes how the node serves its clients at the displayed time.
    QString nodeService() const {
        const NodeState& view = m_index.node(m_c.node);
        if (!view.isAlive || view.isFrozen) return tr("Node %1 is not responding.").arg(node());
        if (view.isReadOnly) return tr("Node %1 has no leader and serves only reads.").arg(node());
        if (!view.isServing) return tr("Node %1 has no leader and is not serving clients.").arg(node());
        if (m_index.shownState().isLeaderless())
            return (m_index.shownState().storeRules().isAlwaysAvailable()
                        ? tr("Node %1 responds without contacting other nodes.")
                        : tr("Node %1 responds after contacting other replicas."))
                .arg(node());
        if (view.leader == m_c.node) return tr("Node %1 is the leader and orders all writes.").arg(node());
        return tr("Node %1 serves reads and forwards writes to the leader, node %2.")
            .arg(node(), toQString(view.leader));
    }

    CaptionText watchFired() const {
        const auto& e = m_c.event<trace::WatchFired>();
        const QString path = TxnText::elidedPath(m_tables.text(e.path));
        const QString type = toQString(e.type);
        return {tr("Watch fired on %1").arg(path),
                m_c.sessions.size() == 1
                    ? tr("%1 was notified by node %2 (%3).", "a client").arg(client(e.session), node(), type)
                    : tr("Notified %n client(s) (%1).", nullptr, clients()).arg(type),
                tr("The event carries no data. The client must read again and may miss some changes.")};
    }

    const Caption& m_c;
    const TraceIndex& m_index;
    const trace::Tables& m_tables;
    const analysis::RequestTracker& m_requests;
};

}  // namespace

CaptionText sessionCaptionText(const Caption& caption, const TraceIndex& index,
                               const analysis::RequestTracker& requests) {
    return SessionCaptions(caption, index, requests).format();
}

}  // namespace qs::model
