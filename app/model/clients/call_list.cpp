#include "app/model/clients/call_list.h"

#include <algorithm>

#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/command.h"

namespace qs::model {

namespace {

std::uint32_t msOf(VirtualTime span) {
    return static_cast<std::uint32_t>(span.ms());
}

}  // namespace

void CallList::apply(const trace::Record& record) {
    if (const auto* call = trace::as<trace::ClientCall>(record)) {
        add(record);
        m_calls.back().requestDelayMs = msOf(faultOf(call->session, record).delay);
    } else if (const auto* response = trace::as<trace::ClientReturn>(record)) {
        onReturn(record, *response);
    } else if (const auto* disconnected = trace::as<trace::ClientDisconnected>(record)) {
        endAbortedCalls(record);
        onDisconnected(record, *disconnected);
    } else if (const command::Command* command = connectionResetOf(record, m_index->tables())) {
        if (const auto* reset = std::get_if<command::ResetClient>(command)) m_resetCommands[reset->client] = record.seq;
        if (const auto* close = std::get_if<command::CloseClientConnection>(command))
            m_closeCommands[close->connection] = record.seq;
    } else if (trace::as<trace::NodeKilled>(record)) {
        endAbortedCalls(record);
    } else if (const auto* link = trace::asFault(record, FaultKind::ClientLink)) {
        onFault(record, m_index->tables().text(link->text));
    } else if (isOneOf<trace::WatchFired, trace::SessionOpened, trace::SessionExpired>(record.event)) {
        add(record);
    }
}

ClientCallEntry* CallList::entryOf(const analysis::ReceivedRequest& request) {
    const auto entry = std::ranges::lower_bound(m_calls, request.callSeq, {}, &ClientCallEntry::beginSeq);
    return entry != m_calls.end() && entry->beginSeq == request.callSeq ? &*entry : nullptr;
}

void CallList::add(const trace::Record& record) {
    m_calls.push_back({record.seq, 0, m_index->clientDirectory().lastApplied(record.node), 0, 0});
}

/// Lists a disconnect. Clients retry failed connection attempts indefinitely, so most failed attempts are omitted. An
/// attempt is listed if the session has expired, or if it is the first one rejected because the client has seen a newer
/// zxid than the node.
void CallList::onDisconnected(const trace::Record& record, const trace::ClientDisconnected& disconnected) {
    const Text& reason = m_index->tables().translatableText(disconnected.reason);
    const bool isBehind = reason.phrase == Phrase::ClientIsAhead;
    const bool isNotable =
        reason.phrase == Phrase::SessionExpired || (isBehind && m_listedRejections.insert(reason.english).second);
    if (!disconnected.session && !isNotable) return;

    add(record);
    if (reason.phrase != Phrase::ClientClosed && reason.phrase != Phrase::ClosedByCommand) return;

    // A command may have closed the connection.
    if (const auto client = m_resetCommands.extract(m_requests->clientNameOf(disconnected.session)))
        m_calls.back().endSeq = client.mapped();
    if (const auto connection = m_closeCommands.extract(disconnected.connection))
        m_calls.back().endSeq = connection.mapped();
}

void CallList::onReturn(const trace::Record& record, const trace::ClientReturn& response) {
    const std::optional<analysis::ReceivedRequest>& request = m_index->clientDirectory().pendingRequests().answered();
    ClientCallEntry* call = request ? entryOf(*request) : nullptr;
    if (!call) return;

    call->lastApplied = m_index->clientDirectory().lastApplied(record.node);
    const ClientFault fault = faultOf(response.session, record);
    if (fault.unreachableNodes.contains(record.node)) {
        m_blockedResponses.push_back({*request, response.session, record.seq, record.at});
        return;
    }

    call->endSeq = record.seq;
    call->responseDelayMs = msOf(fault.delay);
}

/// When a client's link is healed, delivers the responses that the link was blocking.
void CallList::onFault(const trace::Record& record, const std::string& client) {
    const analysis::ClientFaultHistory& faults = m_index->intervals().clientFaults();
    const ClientFault fault = faults.faultAt(client, record.seq);
    const bool hasChanged = fault != faults.faultAt(client, record.seq - 1);
    if (hasChanged && !isCausedByRename(record, m_index->records())) add(record);
    m_faultedSessions[record.seq] = m_index->clientDirectory().newestSessionOf(client);

    std::erase_if(m_blockedResponses, [&](const BlockedResponse& blocked) {
        const bool isReachable = !fault.unreachableNodes.contains(blocked.request.node);
        if (!isReachable || m_requests->clientNameOf(blocked.session) != client) return false;

        ClientCallEntry& call = *entryOf(blocked.request);
        call.endSeq = blocked.returnSeq;
        call.responseDelayMs = msOf(record.at - blocked.returnedAt + fault.delay);
        return true;
    });
}

/// Handles a closed connection or a killed node. Either one also discards the responses that are blocked.
void CallList::endAbortedCalls(const trace::Record& record) {
    for (const analysis::ReceivedRequest& request : m_index->clientDirectory().pendingRequests().aborted())
        if (ClientCallEntry* call = entryOf(request)) call->endSeq = record.seq;

    std::erase_if(m_blockedResponses, [&](const BlockedResponse& blocked) {
        if (!blocked.request.isCutOffBy(record)) return false;

        entryOf(blocked.request)->endSeq = record.seq;
        return true;
    });
}

ClientFault CallList::faultOf(SessionId session, const trace::Record& record) const {
    return m_index->intervals().clientFaults().faultAt(m_requests->clientNameOf(session), record.seq);
}

}  // namespace qs::model
