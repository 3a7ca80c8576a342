#include "app/model/clients/client_facts.h"
#include "app/model/store/text.h"
#include "app/model/text/paxos_words.h"
#include "app/model/text/record_words.h"
#include "engine/zookeeper/tree/content_hash.h"

namespace qs::app {

QString RecordWords::nameOf(SessionId session) const {
    return m_clients && session ? clientName(session, m_clients->requests) : QString();
}

QString RecordWords::client(ConnectionId connection) const {
    const ConnectionSpan* span = m_clients ? m_clients->sessions.connection(connection) : nullptr;
    const QString name = span ? nameOf(span->session) : QString();
    return name.isEmpty() ? tr("client connection %1").arg(connection.value) : name;
}

QString RecordWords::sessionOf(SessionId session) const {
    const QString name = nameOf(session);
    return name.isEmpty() ? tr("session %1").arg(spelt(session)) : tr("session of %1").arg(name);
}

QString RecordWords::asked(trace::TxnRef ref) const {
    const QString name = nameOf(ref ? m_tables.txn(ref)->session : SessionId{});
    return name.isEmpty() ? txn(ref) : tr("%1, for %2", "a transaction, a client").arg(txn(ref), name);
}

QString RecordWords::words(const trace::ClientConnected& e) const {
    return (e.outside ? tr("%1 arrives from outside") : tr("%1 arrives")).arg(client(e.connection));
}

QString RecordWords::words(const trace::ClientDisconnected& e) const {
    const QString why = inWindowLanguage(m_tables.said(e.reason));
    const QString name = nameOf(e.session);
    return name.isEmpty() ? tr("client connection %1 ends: %2").arg(QString::number(e.connection.value), why)
                          : tr("the connection of %1 ends: %2").arg(name, why);
}

QString RecordWords::words(const trace::ClientCall& e) const {
    const QString what = spelt(trace::opcodeName(e.opcode));
    if (e.path.index == 0) return tr("%1 asks %2").arg(client(e.connection), what);
    return tr("%1 asks %2 %3").arg(client(e.connection), what, spelt(m_tables.text(e.path)));
}

QString RecordWords::words(const trace::ClientReturn& e) const {
    return tr("%1 gets %2 for %3 at %4")
        .arg(client(e.connection), spelt(e.error), spelt(trace::opcodeName(e.opcode)), spelt(e.zxid));
}

QString RecordWords::words(const trace::UnsupportedOpcode& e) const {
    return tr("%1 asks %2, which is not served here: error -6")
        .arg(client(e.connection), spelt(trace::opcodeName(e.opcode)));
}

QString RecordWords::words(const trace::Authenticated& e) const {
    return (e.identity == tree::superuserHash() ? tr("%1 is bound by no ACL") : tr("%1 has proved an identity"))
        .arg(client(e.connection));
}

QString RecordWords::words(const trace::AnswerArrived& e) const {
    return tr("%1 has its answer: %2 at %3").arg(sessionOf(e.session), spelt(e.error), spelt(e.zxid));
}

QString RecordWords::words(const trace::RequestGivenUp& e) const {
    const auto sentence = [&] {
        switch (e.outcome) {
            case trace::GivenUp::Unknown:
                return tr("client %1 has no answer to its request %2: it may or may not be done");
            case trace::GivenUp::NoServer:
                return tr("client %1 withdraws its request %2, which was never sent: this node does not answer");
            case trace::GivenUp::NoQuorum:
                return tr("client %1 withdraws its request %2, which was never sent: this node reaches no quorum");
            case trace::GivenUp::NoLeader:
                return tr("client %1 withdraws its request %2, which was never sent: this node has no leader yet");
        }
        return QString();
    };
    return sentence().arg(spelt(m_tables.text(e.client)), QString::number(e.request));
}

QString RecordWords::words(const trace::SessionOpened& e) const {
    return (e.resumed ? tr("%1 moves here (%2 ms)") : tr("%1 opens (%2 ms)"))
        .arg(sessionOf(e.session), QString::number(e.timeoutMs));
}

QString RecordWords::words(const trace::SessionExpired& e) const {
    return tr("%1 expires").arg(sessionOf(e.session));
}

QString RecordWords::words(const trace::WatchSet& e) const {
    return tr("watch on %1 for %2").arg(spelt(m_tables.text(e.path)), sessionOf(e.session));
}

QString RecordWords::words(const trace::WatchFired& e) const {
    return tr("watch fires: %1 %2 for %3").arg(spelt(e.type), spelt(m_tables.text(e.path)), sessionOf(e.session));
}

QString RecordWords::words(const trace::WatchRemoved& e) const {
    return tr("watches on %1 are removed for %2").arg(spelt(m_tables.text(e.path)), sessionOf(e.session));
}

QString RecordWords::words(const trace::WatchRestored& e) const {
    return tr("%1 still watches %2, seen up to %3")
        .arg(sessionOf(e.session), spelt(m_tables.text(e.path)), spelt(e.zxid));
}

QString RecordWords::words(const trace::ClientLinkChanged& e) const {
    const std::string& then = m_tables.text(e.client);
    const QString client = spelt(m_clients ? m_clients->requests.presentName(then, m_seq) : then);
    const QString by = spelt(formatDuration(e.delay));
    const NodeSet cut{e.cutFrom};
    if (cut.empty() && e.delay.us == 0) return tr("client %1 is no longer cut off or delayed").arg(client);
    if (cut.empty()) return tr("client %1 takes %2 longer").arg(client, by);
    QStringList names;
    for (const NodeId node : cut.nodes())
        names << qs::app::nameOf(node, m_tables);
    const QString nodes = names.join(QStringLiteral(", "));
    if (e.delay.us == 0) return tr("client %1 is cut off from %2").arg(client, nodes);
    return tr("client %1 is cut off from %2, and takes %3 longer").arg(client, nodes, by);
}

}  // namespace qs::app
