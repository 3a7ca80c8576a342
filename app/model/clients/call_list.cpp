#include "app/model/clients/call_list.h"

#include "engine/base/phrases.h"
#include "engine/trace/command/command.h"

namespace qs::app {

namespace {

std::uint32_t msOf(VirtualTime span) {
    return static_cast<std::uint32_t>(span.ms());
}

}  // namespace

void CallList::apply(const trace::Record& record) {
    if (const auto* call = trace::as<trace::ClientCall>(record)) {
        m_pending[{call->connection, call->xid}] = {m_calls.size(), record.node, call->session, 0, {}};
        add(record);
        m_calls.back().requestDelayMs = msOf(faultOf(call->session, record).delay);
    } else if (const auto* response = trace::as<trace::ClientReturn>(record)) {
        onReturn(record, *response);
    } else if (const auto* disconnected = trace::as<trace::ClientDisconnected>(record)) {
        onDisconnected(record, *disconnected);
    } else if (const auto command = connectionResetOf(record, m_index->tables())) {
        if (const auto* reset = std::get_if<command::ResetClient>(&*command))
            m_resetCommands[reset->client] = record.seq;
        if (const auto* close = std::get_if<command::CloseClientConnection>(&*command))
            m_closeCommands[close->connection] = record.seq;
    } else if (trace::as<trace::NodeKilled>(record)) {
        abortPending(record, [&record](const auto& open) { return open.second.node == record.node; });
    } else if (const auto* link = trace::asFault(record, FaultKind::ClientLink)) {
        onFault(record, m_index->tables().text(link->text));
    } else if (trace::as<trace::WatchFired>(record) || trace::as<trace::SessionOpened>(record) ||
               trace::as<trace::SessionExpired>(record)) {
        add(record);
    }
}

void CallList::add(const trace::Record& record) {
    m_calls.push_back({record.seq, 0, m_index->clientIndex().lastApplied(record.node), 0, 0});
}

/// Lists a disconnect. Clients retry failed connection attempts indefinitely, so most failed attempts are omitted. An
/// attempt is listed if the session has expired, or if it is the first one rejected because the client has seen a newer
/// zxid than the node.
void CallList::onDisconnected(const trace::Record& record, const trace::ClientDisconnected& disconnected) {
    const Text& reason = m_index->tables().translatableText(disconnected.reason);
    abortPending(record, [&disconnected](const auto& open) { return open.first.first == disconnected.connection; });
    const bool isBehind = reason.phrase == Phrase::ClientIsAhead;
    const bool isNotable =
        reason.phrase == Phrase::SessionExpired || (isBehind && m_listedRejections.insert(reason.english).second);
    if (!disconnected.session && !isNotable) return;
    add(record);
    if (reason.phrase != Phrase::ClientClosed) return;
    if (const auto client = m_resetCommands.extract(m_requests->clientNameOf(disconnected.session)))
        m_calls.back().endSeq = client.mapped();
    if (const auto connection = m_closeCommands.extract(disconnected.connection))
        m_calls.back().endSeq = connection.mapped();
}

void CallList::onReturn(const trace::Record& record, const trace::ClientReturn& response) {
    const auto open = m_pending.find({response.connection, response.xid});
    if (open == m_pending.end()) return;
    ClientCallEntry& call = m_calls[open->second.callIndex];
    call.lastApplied = m_index->clientIndex().lastApplied(record.node);
    const ClientFault fault = faultOf(response.session, record);
    if (fault.unreachableNodes.contains(record.node)) {
        open->second.blockedResponseSeq = record.seq;
        open->second.returnedAt = record.at;
        return;
    }
    call.endSeq = record.seq;
    call.responseDelayMs = msOf(fault.delay);
    m_pending.erase(open);
}

/// When a client's link is healed, delivers the responses that the link was blocking.
void CallList::onFault(const trace::Record& record, const std::string& client) {
    const ClientFault fault = m_index->intervals().clientFaults().faultAt(client, record.seq);
    const bool hasChanged = fault != m_index->intervals().clientFaults().faultAt(client, record.seq - 1);
    if (hasChanged && !isCausedByRename(record, m_index->records())) add(record);
    std::erase_if(m_pending, [&](const auto& each) {
        const PendingCall& open = each.second;
        const bool arrives = open.blockedResponseSeq != 0 && !fault.unreachableNodes.contains(open.node) &&
                             m_requests->clientNameOf(open.session) == client;
        if (!arrives) return false;
        m_calls[open.callIndex].endSeq = open.blockedResponseSeq;
        m_calls[open.callIndex].responseDelayMs = msOf(record.at - open.returnedAt + fault.delay);
        return true;
    });
}

/// Aborts the pending requests that match the predicate.
template <class Predicate>
void CallList::abortPending(const trace::Record& record, Predicate shouldAbort) {
    std::erase_if(m_pending, [&](const auto& each) {
        if (!shouldAbort(each)) return false;
        m_calls[each.second.callIndex].endSeq = record.seq;
        return true;
    });
}

ClientFault CallList::faultOf(SessionId session, const trace::Record& record) const {
    return m_index->intervals().clientFaults().faultAt(m_requests->clientNameOf(session), record.seq);
}

}  // namespace qs::app
