#include "app/model/clients/call_list.h"

#include "app/model/state/interval_index.h"
#include "engine/base/phrases.h"
#include "engine/trace/command/command.h"

namespace qs::app {

namespace {

std::uint32_t seqOf(const trace::Record& record) {
    return static_cast<std::uint32_t>(record.seq);
}

std::uint32_t msOf(VirtualTime span) {
    return static_cast<std::uint32_t>(span.ms());
}

}  // namespace

void CallList::observe(const trace::Batch& batch, const trace::Tables& tables, const RequestLedger& requests) {
    for (const trace::Record& record : batch.records) {
        m_applied.fold(record);
        if (const auto* call = trace::as<trace::ClientCall>(record)) {
            onCall(record, *call, requests);
        } else if (const auto* answer = trace::as<trace::ClientReturn>(record)) {
            onReturn(record, *answer, requests);
        } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
            onEnd(record, *gone, tables.said(gone->reason), requests);
        } else if (const auto* issued = trace::as<trace::CommandIssued>(record)) {
            onCommand(record, *issued, tables);
        } else if (trace::as<trace::NodeKilled>(record)) {
            lose(record, [&record](const auto& open) { return open.second.node == record.node; });
        } else if (const auto* link = trace::as<trace::ClientLinkChanged>(record)) {
            onFault(record, *link, tables.text(link->client), requests);
        } else if (trace::as<trace::WatchFired>(record) || trace::as<trace::SessionOpened>(record) ||
                   trace::as<trace::SessionExpired>(record)) {
            add(record);
        }
    }
}

void CallList::add(const trace::Record& record) {
    m_calls.push_back({seqOf(record), 0, m_applied.of(record.node), 0, 0});
}

void CallList::onCommand(const trace::Record& record, const trace::CommandIssued& issued, const trace::Tables& tables) {
    if (issued.source != trace::CommandSource::OutsideClient && tables.text(issued.text).starts_with("name "))
        m_naming = record.seq;
    const auto parsed = connectionResetOf(record, tables);
    if (!parsed) return;
    if (const auto* reset = std::get_if<command::ResetClient>(&*parsed)) m_breaking[reset->client] = seqOf(record);
    if (const auto* close = std::get_if<command::ConnectionClose>(&*parsed))
        m_breakingConnection[close->connection] = seqOf(record);
}

/// A client that finds no session tries again and again. It is listed only if it is told that its session has expired
/// or, once, if it has seen more than the node.
void CallList::onEnd(const trace::Record& record, const trace::ClientDisconnected& gone, const Text& why,
                     const RequestLedger& requests) {
    lose(record, [&gone](const auto& open) { return open.first.first == gone.connection; });
    const bool isBehind = why.phrase == Phrase::ClientHasSeenMore;
    const bool isNews = why.phrase == Phrase::SessionExpired || (isBehind && m_refused.insert(why.english).second);
    if (!gone.session && !isNews) return;
    add(record);
    if (why.phrase != Phrase::ClientClosed) return;
    if (const auto client = m_breaking.extract(requests.nameOf(gone.session))) m_calls.back().end = client.mapped();
    if (const auto connection = m_breakingConnection.extract(gone.connection)) m_calls.back().end = connection.mapped();
}

void CallList::onCall(const trace::Record& record, const trace::ClientCall& call, const RequestLedger& requests) {
    m_open[{call.connection, call.xid}] = {m_calls.size(), record.node, call.session, 0, {}};
    add(record);
    m_calls.back().thereMs = msOf(faultOf(call.session, requests).delay);
}

void CallList::onReturn(const trace::Record& record, const trace::ClientReturn& answer, const RequestLedger& requests) {
    const auto open = m_open.find({answer.connection, answer.xid});
    if (open == m_open.end()) return;
    Call& call = m_calls[open->second.call];
    call.seen = m_applied.of(record.node);
    const Fault fault = faultOf(answer.session, requests);
    if (fault.cutFrom.contains(record.node)) {
        open->second.returned = seqOf(record);
        open->second.returnedAt = record.at;
        return;
    }
    call.end = seqOf(record);
    call.backMs = msOf(fault.delay);
    m_open.erase(open);
}

/// Answers that a cut has held back arrive when it is healed.
void CallList::onFault(const trace::Record& record, const trace::ClientLinkChanged& changed, const std::string& client,
                       const RequestLedger& requests) {
    const Fault fault{NodeSet{changed.cutFrom}, changed.delay};
    const auto before = m_faults.find(client);
    const bool isMoved = m_naming != 0 && record.cause == m_naming;  // to the client's new name
    if (!isMoved && fault != (before == m_faults.end() ? Fault{} : before->second)) add(record);
    if (fault.cutFrom.empty() && fault.delay.us == 0) {
        m_faults.erase(client);
    } else {
        m_faults[client] = fault;
    }
    std::erase_if(m_open, [&](const auto& each) {
        const Open& open = each.second;
        const bool arrives =
            open.returned != 0 && !fault.cutFrom.contains(open.node) && requests.nameOf(open.session) == client;
        if (!arrives) return false;
        m_calls[open.call].end = open.returned;
        m_calls[open.call].backMs = msOf(record.at - open.returnedAt + fault.delay);
        return true;
    });
}

/// Ends the open requests for which `ends` is true without an answer.
template <class Ends>
void CallList::lose(const trace::Record& record, Ends ends) {
    std::erase_if(m_open, [&](const auto& each) {
        if (!ends(each)) return false;
        m_calls[each.second.call].end = seqOf(record);
        return true;
    });
}

CallList::Fault CallList::faultOf(SessionId session, const RequestLedger& requests) const {
    if (m_faults.empty()) return {};
    const auto fault = m_faults.find(requests.nameOf(session));
    return fault == m_faults.end() ? Fault{} : fault->second;
}

}  // namespace qs::app
