#include "app/workspaces/debug/call_text.h"

#include <QCoreApplication>

#include "app/model/store/text.h"
#include "app/model/store/znode_text.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/keywords.h"

namespace qs::app {

namespace {

struct CallTexts {
    Q_DECLARE_TR_FUNCTIONS(CallTexts)
};

QString verbOfCall(std::int32_t opcode) {
    const auto verb = verbOf(opcode);
    for (const auto& [word, known] : command::ClientVerbs)
        if (verb == known) return latin(word);
    return latin(trace::opcodeName(opcode));
}

QString watchEventText(tree::WatchEventType type) {
    switch (type) {
        case tree::WatchEventType::NodeCreated:
            return CallTexts::tr("created");
        case tree::WatchEventType::NodeDeleted:
            return CallTexts::tr("deleted");
        case tree::WatchEventType::NodeDataChanged:
            return CallTexts::tr("data changed");
        case tree::WatchEventType::NodeChildrenChanged:
            return CallTexts::tr("children changed");
        default:
            return latin(tree::toString(type));
    }
}

QString callErrorText(tree::ErrorCode error) {
    switch (error) {
        case tree::ErrorCode::NoNode:
            return CallTexts::tr("no such znode");
        case tree::ErrorCode::NodeExists:
            return CallTexts::tr("already exists");
        case tree::ErrorCode::BadVersion:
            return CallTexts::tr("version mismatch");
        case tree::ErrorCode::SessionExpired:
            return CallTexts::tr("session expired");
        default:
            return errorReasonText(error);
    }
}

/// The first error in a multi that was not carried out.
tree::ErrorCode errorOf(const tree::MultiTxn& multi) {
    for (const tree::TxnPart& part : multi.parts) {
        const auto* refused = std::get_if<tree::ErrorTxn>(&part);
        if (refused && refused->code != tree::ErrorCode::Ok) return refused->code;
    }
    return tree::ErrorCode::RuntimeInconsistency;
}

/// The transaction of that zxid in the history up to `last`; null: it is not among the newest there.
const tree::Txn* txnOf(Zxid zxid, trace::TxnRef last, const trace::Tables& tables) {
    constexpr int MaxSteps = 64;
    int steps = 0;
    for (trace::TxnRef at = last; at && ++steps < MaxSteps && tables.zxid(at) >= zxid; at = tables.previous(at))
        if (tables.zxid(at) == zxid) return tables.txn(at).get();
    return nullptr;
}

}  // namespace

QString elapsedText(VirtualTime span) {
    constexpr std::int64_t Second = 1000;
    const std::int64_t ms = (span.us + 500) / 1000;
    if (ms < Second) return CallTexts::tr("%1 ms").arg(ms);
    return CallTexts::tr("%1 s").arg(static_cast<double>(ms) / Second, 0, 'f', 1);
}

const tree::Tree& CallReader::treeAfter(trace::TxnRef txn) {
    if (!m_tree || txn != m_txn) m_tree = m_run.index.treeAfter(txn);
    m_txn = txn;
    return *m_tree;
}

std::string CallReader::clientOf(const Call& call) const {
    const auto* fault = trace::as<trace::ClientLinkChanged>(m_run.index.records().at(call.begin));
    const RequestTracker& requests = m_run.clients.requests;
    return fault ? requests.presentName(m_run.index.tables().text(fault->client), call.begin)
                 : requests.nameOf(sessionOf(call));
}

SessionId CallReader::sessionOf(const Call& call) const {
    if (const SessionId refused = m_run.clients.expiries.refusedBy(call.begin)) return refused;
    return std::visit(
        [](const auto& event) {
            if constexpr (requires { event.session; }) return SessionId{event.session};
            return SessionId{};
        },
        m_run.index.records().at(call.begin).event);
}

QString CallReader::writtenAs(const tree::Txn& txn, const std::string& path) const {
    return std::visit(overload{
                          [&path](const tree::CreateTxn& create) {
                              return create.path == path ? CallTexts::tr("created")
                                                         : spelt(tree::baseName(create.path));
                          },
                          [](const tree::SetDataTxn& set) { return CallTexts::tr("version %1").arg(set.version); },
                          [](const tree::DeleteTxn&) { return CallTexts::tr("deleted"); },
                          [](const tree::MultiTxn& multi) {
                              return CallTexts::tr("%n operation(s)", nullptr, static_cast<int>(multi.parts.size()));
                          },
                          [](const auto&) { return CallTexts::tr("done"); },
                      },
                      txn.body);
}

QString CallReader::successText(const Call& call, const trace::ClientCall& clientCall,
                                const trace::ClientReturn& response) {
    using enum command::ClientVerb;
    const std::string& path = m_run.index.tables().text(clientCall.path);
    const auto verb = verbOf(clientCall.opcode);
    if (verb == Create || verb == Set || verb == Delete || verb == Multi) {
        const tree::Txn* txn = txnOf(response.zxid, call.seen, m_run.index.tables());
        return txn ? writtenAs(*txn, path) : CallTexts::tr("done");
    }
    if (verb != Get && verb != Exists && verb != List) return CallTexts::tr("done");
    const tree::Znode* znode = treeAfter(call.seen).find(path);
    if (!znode) return CallTexts::tr("done");
    return verb == List ? CallTexts::tr("%n child(ren)", nullptr, znode->childCount)
                        : CallTexts::tr("version %1").arg(znode->version);
}

void CallReader::readRequest(const Call& call, const trace::ClientCall& clientCall, CallText& out) {
    const RecordStore& records = m_run.index.records();
    const VirtualTime now = m_run.index.now();
    const VirtualTime sent = out.at - VirtualTime::ofMs(call.thereMs);
    out.verb = verbOfCall(clientCall.opcode);
    out.object = spelt(m_run.index.tables().text(clientCall.path));
    const bool isOver = call.end != 0 && call.end <= m_run.index.shown().seq();
    const VirtualTime had = isOver ? records.at(call.end).at + VirtualTime::ofMs(call.backMs) : VirtualTime::never();
    if (had > now) {
        out.result = isOver ? CallTexts::tr("in flight, delayed") : CallTexts::tr("pending");
        out.took = elapsedText(now - sent);
        return;
    }
    out.took = elapsedText(had - sent);
    const auto* response = trace::as<trace::ClientReturn>(records.at(call.end));
    if (!response) {
        out.sign = ResponseStatus::Unknown;
        out.result = CallTexts::tr("connection loss: unknown");
        return;
    }
    tree::ErrorCode error = response->error;
    if (error == tree::ErrorCode::Ok && verbOf(clientCall.opcode) == command::ClientVerb::Multi) {
        const tree::Txn* txn = txnOf(response->zxid, call.seen, m_run.index.tables());
        const auto* multi = txn ? std::get_if<tree::MultiTxn>(&txn->body) : nullptr;
        if (multi && multi->failed()) error = errorOf(*multi);
    }
    const bool isGood = error == tree::ErrorCode::Ok;
    out.sign = isGood ? ResponseStatus::Good : ResponseStatus::Bad;
    out.result = isGood ? successText(call, clientCall, *response) : callErrorText(error);
}

/// The trace holds no pings, so it does not tell when the leader heard of the session last.
void CallReader::readExpiry(const Call& call, const trace::SessionExpired& expired, CallText& out) {
    const RecordStore& records = m_run.index.records();
    const std::uint64_t cause = records.at(call.begin).cause;
    const bool isOrdered = records.contains(cause) && trace::as<trace::CommandIssued>(records.at(cause));
    const tree::SessionInfo* session = treeAfter(call.seen).sessions().find(expired.session);
    out.object = CallTexts::tr("leader expires the session");
    out.sign = ResponseStatus::Bad;
    out.result = isOrdered ? CallTexts::tr("forced by a command")
                 : session
                     ? CallTexts::tr("last ping over %1 ago").arg(elapsedText(VirtualTime::ofMs(session->timeoutMs)))
                     : CallTexts::tr("heartbeat timeout");
}

/// A connection that never got its session was an attempt to connect.
void CallReader::readEnd(const Call& call, const trace::ClientDisconnected& gone, CallText& out) const {
    const Text& why = m_run.index.tables().translatableText(gone.reason);
    const ConnectionSpan* span = m_run.clients.sessions.connection(gone.connection);
    const bool isAttempt = !gone.session || (span && !span->session);
    out.verb = isAttempt ? QStringLiteral("connect") : QStringLiteral("disconnect");
    out.sign = gone.session ? ResponseStatus::Past : ResponseStatus::Bad;
    if (!sessionOf(call)) out.client = CallTexts::tr("a program");
    if (const auto* broken =
            call.end != 0 ? trace::as<trace::CommandIssued>(m_run.index.records().at(call.end)) : nullptr) {
        out.result = broken->source == trace::CommandSource::User ? CallTexts::tr("dropped by you")
                                                                  : CallTexts::tr("dropped by the scenario");
    } else if (!gone.session) {
        out.result = why.phrase == Phrase::SessionExpired
                         ? CallTexts::tr("rejected: session expired")
                         : CallTexts::tr("rejected, restart the client: %1").arg(inWindowLanguage(why));
    } else if (isAttempt && (why.phrase == Phrase::SessionReconnected || why.phrase == Phrase::ClientClosed)) {
        out.result = CallTexts::tr("earlier attempt, abandoned");
    } else if (why.phrase == Phrase::ClientClosed) {
        out.result = CallTexts::tr("closed; session still alive");
    } else {
        out.result = inWindowLanguage(why);
    }
}

void CallReader::readFault(const trace::ClientLinkChanged& fault, CallText& out) const {
    const NodeSet cut{fault.cutFrom};
    const bool isOver = cut.empty() && fault.delay.us == 0;
    out.object = isOver ? CallTexts::tr("network restored") : CallTexts::tr("network fault");
    out.sign = isOver ? ResponseStatus::Good : ResponseStatus::Bad;
    const bool isAlone = m_run.index.membership().all().without(cut).empty();
    out.result = isOver        ? CallTexts::tr("can reach all servers")
                 : isAlone     ? CallTexts::tr("isolated from all servers")
                 : cut.empty() ? CallTexts::tr("delayed by %1").arg(elapsedText(fault.delay))
                               : CallTexts::tr("cannot reach %1").arg(listed(cut));
}

CallText CallReader::read(const Call& call) {
    const trace::Record& record = m_run.index.records().at(call.begin);
    const trace::Tables& tables = m_run.index.tables();
    CallText out;
    out.at = record.at;
    out.client = listedName(sessionOf(call), m_run.clients.requests);
    out.sign = ResponseStatus::Good;
    const QString node = record.node ? CallTexts::tr("node %1").arg(record.node.value) : QString();
    if (const auto* clientCall = trace::as<trace::ClientCall>(record)) {
        out.sign = ResponseStatus::Waits;
        readRequest(call, *clientCall, out);
    } else if (const auto* fired = trace::as<trace::WatchFired>(record)) {
        out.verb = QStringLiteral("event");
        out.object = spelt(tables.text(fired->path));
        out.result = watchEventText(fired->type);
    } else if (const auto* opened = trace::as<trace::SessionOpened>(record)) {
        out.verb = QStringLiteral("connect");
        out.object = node;
        out.result = opened->resumed ? CallTexts::tr("session resumed") : CallTexts::tr("new session");
    } else if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        readExpiry(call, *expired, out);
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
        out.object = node;
        readEnd(call, *gone, out);
    } else if (const auto* fault = trace::as<trace::ClientLinkChanged>(record)) {
        out.client = listedName(clientOf(call));
        readFault(*fault, out);
    }
    return out;
}

}  // namespace qs::app
