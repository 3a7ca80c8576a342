#include "app/gui/tabs/debug/programs/call_text.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/debug/programs/program.h"
#include "app/model/store/znode_text.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/keywords.h"
#include "engine/trace/record/multi_operations.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::tabs {

namespace {

struct CallStrings {
    Q_DECLARE_TR_FUNCTIONS(CallStrings)
};

QString verbOfCall(std::int32_t opcode) {
    const auto verb = analysis::verbForOpcode(opcode);
    for (const auto& [word, known] : command::ClientVerbKeywords)
        if (verb == known) return toQString(word);
    return toQString(trace::opcodeName(opcode));
}

QString watchEventText(tree::WatchEventType type) {
    switch (type) {
        case tree::WatchEventType::NodeCreated:
            return CallStrings::tr("created");
        case tree::WatchEventType::NodeDeleted:
            return CallStrings::tr("deleted");
        case tree::WatchEventType::NodeDataChanged:
            return CallStrings::tr("data changed");
        case tree::WatchEventType::NodeChildrenChanged:
            return CallStrings::tr("children changed");
        default:
            return toQString(type);
    }
}

QString callErrorText(tree::ErrorCode error) {
    switch (error) {
        case tree::ErrorCode::NoNode:
            return CallStrings::tr("no such znode");
        case tree::ErrorCode::NodeExists:
            return CallStrings::tr("already exists");
        case tree::ErrorCode::BadVersion:
            return CallStrings::tr("version mismatch");
        case tree::ErrorCode::SessionExpired:
            return CallStrings::tr("session expired");
        default:
            return model::errorReasonText(error);
    }
}

/// Returns the index and the error of the operation that made the multi fail.
std::pair<int, tree::ErrorCode> failureOf(const tree::MultiTxn& multi) {
    for (int i = 0; const tree::TxnPart& part : multi.parts) {
        const auto* refused = std::get_if<tree::ErrorTxn>(&part);
        if (refused && refused->code != tree::ErrorCode::Ok) return {i, refused->code};
        ++i;
    }
    return {-1, tree::ErrorCode::RuntimeInconsistency};
}

/// Returns the transaction with the given zxid, or null if it is not found. Searches only a limited number of
/// transactions, backward from `last`.
const tree::Txn* txnOf(Zxid zxid, trace::TxnRef last, const trace::Tables& tables) {
    constexpr int MaxSteps = 4096;
    int steps = 0;
    for (trace::TxnRef at = last; at && tables.zxid(at) >= zxid; at = tables.previous(at)) {
        if (++steps == MaxSteps) break;
        if (tables.zxid(at) == zxid) return tables.txn(at).get();
    }
    return nullptr;
}

/// Returns whether a newer leader had already taken over from the node that wrote the record.
bool isFromDeposedLeader(const trace::Record& record, const model::TraceIndex& index) {
    const analysis::RoleHistory& roles = index.intervals().roles();
    const NodeId leader = roles.actingLeaderAt(index.membership().voters, record.seq);
    return leader && roles.spanAt(leader, record.seq).term > roles.spanAt(record.node, record.seq).term;
}

/// Returns whether this proposal has ended the session by the cursor. Several leaders may propose the same expiry.
bool isCommittedExpiry(const trace::Record& proposal, SessionId session, const model::TraceIndex& index) {
    const VirtualTime expiredAt = index.clientDirectory().expiredAt(session);
    if (expiredAt < proposal.at || expiredAt > index.now() || isFromDeposedLeader(proposal, index)) return false;

    // A later proposal by a leader that was still in office takes precedence.
    const model::RecordStore& records = index.records();
    for (std::uint64_t seq = proposal.seq + 1; records.contains(seq) && records.at(seq).at <= expiredAt; ++seq) {
        const auto* later = trace::as<trace::SessionExpired>(records.at(seq));
        if (later && later->session == session && !isFromDeposedLeader(records.at(seq), index)) return false;
    }
    return true;
}

}  // namespace

QString CallText::operationList() const {
    constexpr qsizetype MaxLines = 20;
    constexpr qsizetype MaxLineLength = 160;
    const qsizetype first =
        std::max<qsizetype>(0, std::min(failedOperation - MaxLines / 2, operations.size() - MaxLines));

    QStringList lines{CallStrings::tr("%n operation(s)", nullptr, static_cast<int>(operations.size()))};
    for (qsizetype i = first; i < std::min(first + MaxLines, operations.size()); ++i) {
        const QString pattern = i == failedOperation ? CallStrings::tr("%1. %2 (failed)") : QStringLiteral("%1. %2");
        lines << pattern.arg(QString::number(i + 1), abbreviated(operations[i], MaxLineLength));
    }
    return lines.join(u'\n');
}

const tree::Tree& CallFormatter::treeAfter(trace::TxnRef txn) {
    if (!m_tree || txn != m_txn) m_tree = m_run->index.treeAfter(txn);
    m_txn = txn;
    return *m_tree;
}

std::string CallFormatter::programOf(const model::ClientCallEntry& call) const {
    const analysis::TracedSession* session = m_run->clients.sessions.find(sessionOf(call));
    if (session) return programKeyOf(*session);

    const auto* fault = trace::asFault(m_run->index.records().at(call.beginSeq), FaultKind::ClientLink);
    return fault ? m_run->clients.sessions.currentName(m_run->index.tables().text(fault->text), call.beginSeq) : "";
}

SessionId CallFormatter::sessionOf(const model::ClientCallEntry& call) const {
    const trace::Record& record = m_run->index.records().at(call.beginSeq);
    if (trace::asFault(record, FaultKind::ClientLink)) return m_run->clients.calls.sessionOfFault(call.beginSeq);

    return std::visit(
        [](const auto& event) {
            if constexpr (requires { event.session; }) return SessionId{event.session};
            return SessionId{};
        },
        record.event);
}

QString CallFormatter::writeResultText(const tree::Txn& txn, const std::string& path) const {
    return std::visit(overload{
                          [&path](const tree::CreateTxn& create) {
                              return create.path == path ? CallStrings::tr("created")
                                                         : toQString(tree::baseName(create.path));
                          },
                          [](const tree::SetDataTxn& set) { return CallStrings::tr("version %1").arg(set.version); },
                          [](const tree::DeleteTxn&) { return CallStrings::tr("deleted"); },
                          [](const tree::MultiTxn& multi) {
                              return CallStrings::tr("%n operation(s)", nullptr, static_cast<int>(multi.parts.size()));
                          },
                          [](const auto&) { return CallStrings::tr("done"); },
                      },
                      txn.body);
}

QString CallFormatter::successText(const model::ClientCallEntry& call, const trace::ClientCall& clientCall,
                                   const trace::ClientReturn& response) {
    using enum command::ClientVerb;
    const std::string& path = m_run->index.tables().text(clientCall.path);
    const auto verb = analysis::verbForOpcode(clientCall.opcode);
    if (verb == Create || verb == Set || verb == Delete || verb == Multi) {
        const tree::Txn* txn = txnOf(response.zxid, call.lastApplied, m_run->index.tables());
        return txn ? writeResultText(*txn, path) : CallStrings::tr("done");
    }
    if (verb != Get && verb != Exists && verb != List) return CallStrings::tr("done");

    const tree::Znode* znode = treeAfter(call.lastApplied).find(path);
    if (!znode) return CallStrings::tr("done");
    return verb == List ? CallStrings::tr("%n child(ren)", nullptr, znode->childCount)
                        : CallStrings::tr("version %1").arg(znode->version);
}

void CallFormatter::formatRequest(const model::ClientCallEntry& call, const trace::ClientCall& clientCall,
                                  CallText& out) {
    const model::RecordStore& records = m_run->index.records();
    const VirtualTime now = m_run->index.now();
    const VirtualTime sent = out.time - VirtualTime::ofMs(call.requestDelayMs);

    out.verb = verbOfCall(clientCall.opcode);
    const std::string& path = m_run->index.tables().text(clientCall.path);
    const bool hasOperations = trace::hasOperations(clientCall.opcode);
    out.target = toQString(hasOperations ? trace::summarizeOperations(path) : path);
    if (hasOperations) out.operations = toQString(path).split(u'\n', Qt::SkipEmptyParts);

    const bool isFinished = call.endSeq != 0 && call.endSeq <= m_run->index.shownState().seq();
    const VirtualTime receivedAt =
        isFinished ? records.at(call.endSeq).at + VirtualTime::ofMs(call.responseDelayMs) : VirtualTime::never();
    out.latency = std::min(receivedAt, now) - sent;
    out.latencyText = durationText(out.latency);

    if (receivedAt > now) {
        out.result = isFinished ? CallStrings::tr("in flight, delayed") : CallStrings::tr("pending");
        return;
    }

    const auto* response = trace::as<trace::ClientReturn>(records.at(call.endSeq));
    if (!response) {
        out.status = CallStatus::Unknown;
        out.result = CallStrings::tr("connection lost; outcome unknown");
        return;
    }

    if (codec::isWriteOpcode(clientCall.opcode)) out.zxid = response->zxid;
    tree::ErrorCode error = response->error;

    // The response to a failed multi has no error in its header, so only the transaction shows the outcome.
    if (error == tree::ErrorCode::Ok && analysis::verbForOpcode(clientCall.opcode) == command::ClientVerb::Multi) {
        const tree::Txn* txn = txnOf(response->zxid, call.lastApplied, m_run->index.tables());
        if (!txn) {
            out.status = CallStatus::Neutral;
            out.result = CallStrings::tr("result not recorded");
            return;
        }

        const auto* multi = std::get_if<tree::MultiTxn>(&txn->body);
        if (multi && multi->hasFailed()) std::tie(out.failedOperation, error) = failureOf(*multi);
    }

    const bool succeeded = error == tree::ErrorCode::Ok;
    out.status = succeeded ? CallStatus::Success : CallStatus::Failure;
    out.result = succeeded ? successText(call, clientCall, *response) : callErrorText(error);

    if (out.failedOperation < 0 || out.failedOperation >= out.operations.size()) return;
    out.result = CallStrings::tr("%1: %2 (operation %3 of %4)")
                     .arg(out.operations[out.failedOperation], out.result, QString::number(out.failedOperation + 1),
                          QString::number(out.operations.size()));
}

/// Formats a session expiry. The trace does not record pings, so the text gives only a lower bound on the time since
/// the last heartbeat.
void CallFormatter::formatExpiry(const model::ClientCallEntry& call, const trace::SessionExpired& expired,
                                 CallText& out) {
    const model::RecordStore& records = m_run->index.records();
    const std::uint64_t cause = records.at(call.beginSeq).cause;
    const bool isByCommand = records.contains(cause) && trace::as<trace::CommandIssued>(records.at(cause));
    const tree::SessionInfo* session = treeAfter(call.lastApplied).sessions().find(expired.session);
    const bool isCommitted = isCommittedExpiry(records.at(call.beginSeq), expired.session, m_run->index);

    out.target =
        isCommitted ? CallStrings::tr("leader expires the session") : CallStrings::tr("leader proposes an expiry");
    out.status = isCommitted ? CallStatus::Failure : CallStatus::Unknown;

    if (isByCommand) {
        out.result = CallStrings::tr("forced by a command");
    } else if (session) {
        out.result = CallStrings::tr("last ping over %1 ago").arg(durationText(VirtualTime::ofMs(session->timeoutMs)));
    } else {
        out.result = CallStrings::tr("heartbeat timeout");
    }
}

/// Formats a disconnect. A connection that never established a session is shown as a connection attempt.
void CallFormatter::formatDisconnect(const model::ClientCallEntry& call, const trace::ClientDisconnected& disconnected,
                                     CallText& out) const {
    const Text& why = m_run->index.tables().translatableText(disconnected.reason);
    const analysis::ConnectionSpan* span = m_run->clients.sessions.connection(disconnected.connection);
    const bool isAttempt = !disconnected.session || (span && !span->session);
    const bool isExpired = why.phrase == Phrase::SessionExpired;
    const bool isRefused = !disconnected.session || isExpired;

    out.verb = isAttempt ? QStringLiteral("connect") : QStringLiteral("disconnect");
    out.status = isRefused ? CallStatus::Failure : CallStatus::Neutral;
    if (!sessionOf(call)) out.clientName = CallStrings::tr("a program");

    const auto* dropCommand =
        call.endSeq != 0 ? trace::as<trace::CommandIssued>(m_run->index.records().at(call.endSeq)) : nullptr;
    if (dropCommand) {
        out.result = dropCommand->source == trace::CommandSource::User ? CallStrings::tr("dropped by you")
                                                                       : CallStrings::tr("dropped by the scenario");
    } else if (isExpired) {
        out.result = CallStrings::tr("refused: session expired");
    } else if (isRefused) {
        out.result = CallStrings::tr("refused (restart the client): %1").arg(translated(why));
    } else if (isAttempt && (why.phrase == Phrase::SessionReconnected || why.phrase == Phrase::ClientClosed)) {
        out.result = CallStrings::tr("earlier attempt, abandoned");
    } else if (why.phrase == Phrase::ClientClosed) {
        out.result = CallStrings::tr("closed; session still alive");
    } else {
        out.result = translated(why);
    }
}

void CallFormatter::formatFault(const ClientFault& fault, CallText& out) const {
    const NodeSet cut = fault.unreachableNodes;
    const bool isCleared = cut.empty() && fault.delay.us == 0;
    out.target = isCleared ? CallStrings::tr("network restored") : CallStrings::tr("network fault");
    out.status = isCleared ? CallStatus::Success : CallStatus::Failure;
    const bool isIsolated = m_run->index.membership().allMembers().without(cut).empty();

    if (isCleared) {
        out.result = CallStrings::tr("can reach all servers");
    } else if (isIsolated) {
        out.result = CallStrings::tr("isolated from all servers");
    } else if (cut.empty()) {
        out.result = CallStrings::tr("delayed by %1").arg(durationText(fault.delay));
    } else {
        out.result = CallStrings::tr("cannot reach %1").arg(nodeListText(cut));
    }
}

CallText CallFormatter::format(const model::ClientCallEntry& call) {
    const trace::Record& record = m_run->index.records().at(call.beginSeq);

    CallText out;
    out.time = record.at;
    out.session = sessionOf(call);
    const std::string program = programOf(call);
    out.clientName = program.empty() ? toQString(out.session) : model::clientListName(program);
    out.status = CallStatus::Success;
    const QString node = record.node ? CallStrings::tr("server %1").arg(record.node.value) : QString();

    if (const auto* clientCall = trace::as<trace::ClientCall>(record)) {
        out.status = CallStatus::Pending;
        formatRequest(call, *clientCall, out);
    } else if (const auto* fired = trace::as<trace::WatchFired>(record)) {
        out.verb = QStringLiteral("event");
        out.target = m_run->index.textOf(fired->path);
        out.result = watchEventText(fired->type);
    } else if (const auto* opened = trace::as<trace::SessionOpened>(record)) {
        out.verb = QStringLiteral("connect");
        out.target = node;
        out.result = opened->resumed ? CallStrings::tr("session resumed") : CallStrings::tr("new session");
    } else if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        formatExpiry(call, *expired, out);
    } else if (const auto* disconnected = trace::as<trace::ClientDisconnected>(record)) {
        out.target = node;
        formatDisconnect(call, *disconnected, out);
    } else if (const auto* fault = trace::asFault(record, FaultKind::ClientLink)) {
        formatFault(fault->clientFault(), out);
    }
    return out;
}

}  // namespace qs::tabs
