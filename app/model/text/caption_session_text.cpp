#include "app/model/text/caption_session_text.h"

#include <QCoreApplication>

#include "app/common/strings/to_qstring.h"
#include "app/model/clients/client_info.h"
#include "app/model/index/cause_index.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/caption_formatter.h"
#include "engine/analysis/incidents/fault_history.h"

namespace qs::model {

namespace {

class SessionCaptions : CaptionFormatter {
    Q_DECLARE_TR_FUNCTIONS(CaptionFormatter)
public:
    SessionCaptions(const Caption& caption, const TraceIndex& index, const analysis::RequestTracker& requests)
        : CaptionFormatter(caption, index), m_requests(requests) {}

    /// The expiry is only proposed. Its commit has a caption of its own.
    CaptionText operator()(const caption::SessionExpired& expired) const {
        const SessionId session = expired.expiry.session;
        const QString owner = shortSessionName(session, m_requests);
        if (!expired.reachesQuorum && !isOff(Rule::ZabCommitQuorum))
            return {tr("Node %1 cannot expire a session").arg(node()),
                    tr("It proposes to close the session of %1, but cannot reach a quorum.").arg(owner),
                    tr("An expiry has no effect unless it is committed.")};

        if (expired.expiry.isForced)
            return {tr("A command is expiring %1's session", "a client").arg(owner),
                    tr("The leader, node %1, proposes to close it as if it had timed out.").arg(node()),
                    tr("The client may still be running, unaware of the expiry.")};

        return {tr("%1 timed out", "a client").arg(client(session)), expiryReason(expired.expiry),
                tr("The session ends once its expiry is committed. Pending requests have unknown outcomes.")};
    }

    CaptionText operator()(const caption::SessionClosed& closed) const {
        const QString why = closed.expiry
                                ? expiryReason(*closed.expiry)
                                : tr("Every node deletes a session's ephemeral znodes in a single transaction.");
        if (m_caption.recordCount > 1)
            return {closed.expiry ? tr("%n session(s) expired", nullptr, m_caption.recordCount)
                                  : tr("%n session(s) closed", nullptr, m_caption.recordCount),
                    tr("Any ephemeral znodes that they owned were deleted."), why};

        const tree::Txn& txn = *m_tables.txn(event<trace::Committed>().txn);
        const QString title =
            (closed.expiry ? tr("%1 lost its session", "a client") : tr("%1 closed its session", "a client"))
                .arg(client(txn.session));

        const auto& deleted = std::get<tree::CloseSessionTxn>(txn.body).paths;
        if (deleted.empty() && closed.expiry) return {title, tr("It had no ephemeral znodes."), why};
        if (deleted.empty()) return {title, tr("The session ended normally."), tr("It had no ephemeral znodes.")};
        return {title,
                tr("This deleted %n ephemeral znode(s): %1.", nullptr, static_cast<int>(deleted.size()))
                    .arg(pathsText(deleted)),
                why};
    }

    CaptionText operator()(const caption::SessionMoved& moved) const {
        const QString clientLabel = client(event<trace::SessionOpened>().session);
        const int clientCount = static_cast<int>(moved.sessions.size());
        QString title = tr("%1 connected to node %2", "a client").arg(clientLabel, node());
        if (moved.previousServer == m_node)
            title = tr("%1 reconnected to node %2", "a client").arg(clientLabel, node());
        if (clientCount > 1) title = tr("%n client(s) moved to other nodes", nullptr, clientCount);

        if (moved.pendingWriteCount > 0)
            return {title,
                    tr("%n write(s) got no response, so the outcome is unknown.", nullptr, moved.pendingWriteCount),
                    status()};
        return {title, status(), sessionSurvivalNote()};
    }

    CaptionText operator()(const caption::ClientAdded& added) const {
        return {tr("%1 connected to node %2", "a client").arg(capitalizedClientName(added.client), node()),
                nodeService(), status()};
    }

    CaptionText operator()(const caption::ClientReset& reset) const {
        return {tr("%1 was disconnected from node %2", "a client").arg(client(reset.session), node()),
                tr("Its session is still valid, and it reconnects automatically."), sessionSurvivalNote()};
    }

    CaptionText operator()(const caption::WatchFired& fired) const {
        const auto& e = event<trace::WatchFired>();
        const QString path = TxnText::elidedPath(m_tables.text(e.path));
        const QString type = toQString(e.type);
        const int clientCount = static_cast<int>(fired.sessions.size());

        return {tr("Watch fired on %1").arg(path),
                clientCount == 1
                    ? tr("%1 was notified by node %2 (%3).", "a client").arg(client(e.session), node(), type)
                    : tr("Notified %n client(s) (%1).", nullptr, clientCount).arg(type),
                tr("The event carries no data. The client must read again and may miss some changes.")};
    }

private:
    /// Returns the name of the session's client for the start of a sentence.
    QString client(SessionId session) const {
        const std::string& builtIn = m_requests.builtInClientNameOf(session);
        if (!builtIn.empty()) return capitalizedClientName(builtIn);

        QString name = toQString(m_requests.externalName(session));
        if (m_requests.directory().hasDefaultName(session)) name[0] = name[0].toUpper();
        return name.isEmpty() ? tr("Client %1").arg(toQString(session)) : name;
    }

    static QString pathsText(const std::vector<std::string>& paths) {
        constexpr std::size_t MaxPaths = 3;
        QStringList out;
        for (std::size_t i = 0; i < paths.size() && i < MaxPaths; ++i)
            out << TxnText::elidedPath(paths[i]);
        out.removeDuplicates();  // Different paths can be shortened alike.
        if (std::cmp_greater(paths.size(), out.size())) out << QStringLiteral("...");
        return out.join(tr(", "));
    }

    /// The text uses the past tense because it may still be shown after the fault is healed.
    QString expiryReason(const caption::Expiry& expiry) const {
        if (expiry.isForced) return tr("A command forced the session to expire.");

        const analysis::Effect* effect =
            m_caption.is<caption::SessionClosed>() ? m_index.causes().expiryOf(expiry.session) : nullptr;
        const analysis::Cause* cause = effect && !effect->causes.empty() ? &effect->causes.front() : nullptr;
        const NodeId server = effect ? effect->symptom.node : NodeId();
        if (cause && !cause->alternative && analysis::hinders(*cause, server, m_node)) {
            if (analysis::isExit(*cause))
                return tr("Its server, node %1, was down. The client did not reconnect in time.")
                    .arg(toQString(server));
            if (cause->kind == analysis::CauseKind::Stalled && !cause->isIntermittent)
                return tr("Its server, node %1, was frozen. The client did not reconnect in time.")
                    .arg(toQString(server));
            if (cause->kind == analysis::CauseKind::FailedLink)
                return tr("Its server, node %1, was partitioned from the leader, node %2.")
                    .arg(toQString(server), node());
        }
        return tr("The leader, node %1, got no heartbeat within the session timeout.").arg(node());
    }

    /// Returns a note on what survives a reconnect. The note is empty for an AP store, which has neither watches nor
    /// ephemeral znodes.
    QString sessionSurvivalNote() const {
        if (m_state.isLeaderless()) return {};
        return tr("A session and its ephemeral znodes survive a reconnect. Most clients restore watches.");
    }

    /// Describes how the node serves its clients at the displayed time.
    QString nodeService() const {
        const NodeState& server = m_index.node(m_node);
        if (!server.isAlive || server.isFrozen) return tr("Node %1 is not responding.").arg(node());
        if (server.isReadOnly) return tr("Node %1 has no leader and serves only reads.").arg(node());
        if (!server.isServing) return tr("Node %1 has no leader and is not serving clients.").arg(node());

        if (m_state.isLeaderless())
            return (m_state.storeRules().isAlwaysAvailable() ? tr("Node %1 responds without contacting other nodes.")
                                                             : tr("Node %1 responds after contacting other replicas."))
                .arg(node());

        const bool isDeposed = m_index.leader() && m_index.leader() != server.leader;
        if (isDeposed && server.leader == m_node) return tr("Node %1 still believes that it leads.").arg(node());
        if (isDeposed && server.leader)
            return tr("Node %1 serves reads and forwards writes to node %2, an earlier leader.")
                .arg(node(), toQString(server.leader));
        if (server.leader == m_node) return tr("Node %1 is the leader and orders all writes.").arg(node());
        return tr("Node %1 serves reads and forwards writes to the leader, node %2.")
            .arg(node(), toQString(server.leader));
    }

    const analysis::RequestTracker& m_requests;
};

}  // namespace

CaptionText sessionCaptionText(const caption::Session& details, const Caption& caption, const TraceIndex& index,
                               const analysis::RequestTracker& requests) {
    return std::visit(SessionCaptions(caption, index, requests), details);
}

}  // namespace qs::model
