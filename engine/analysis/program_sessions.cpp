#include "engine/analysis/program_sessions.h"

#include <algorithm>

#include "engine/trace/command/command.h"

namespace qs::analysis {

void ProgramSessions::observe(const trace::Record& record, const trace::Tables& tables) {
    if (const auto* issued = trace::as<trace::CommandIssued>(record)) onCommand(record.seq, tables.text(issued->text));
    if (!m_hasConnected) return;
    if (const auto* opened = trace::as<trace::SessionOpened>(record)) {
        if (const auto name = m_connecting.extract(opened->connection)) m_sessions[opened->session] = {name.mapped()};
        if (const auto found = m_sessions.find(opened->session); found != m_sessions.end())
            found->second = {found->second.client, record.node, opened->connection};
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
        m_connecting.erase(gone->connection);
        const auto found = m_sessions.find(gone->session);
        if (found != m_sessions.end() && found->second.connection == gone->connection) found->second.server = {};
    } else if (trace::as<trace::NodeKilled>(record)) {
        for (auto& [id, session] : m_sessions)
            if (session.server == record.node) session.server = {};
    } else if (const auto* link = trace::asFault(record, FaultKind::ClientLink)) {
        m_isolatedClients.erase(tables.text(link->text));
        if (!link->clientFault().unreachableNodes.empty()) m_isolatedClients.insert(tables.text(link->text));
    } else if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        for (auto& [client, expiry] : m_expiries)
            if (record.cause == expiry.commandSeq) expiry.session = expired->session;
    }
}

void ProgramSessions::onCommand(std::uint64_t seq, const std::string& text) {
    // Requests are frequent, and can be large.
    if (!text.starts_with("name ") && !text.starts_with("expire ") && !text.starts_with("reset ")) return;
    const auto parsed = command::parse(text);
    if (!parsed) return;
    const auto* named = std::get_if<command::NameClient>(&*parsed);
    const std::string client = named ? named->name : command::faultedClientOf(*parsed);
    if (!command::isProgramName(client)) return;
    m_hasConnected = true;
    if (named) {
        m_connecting[named->connection] = client;
        m_expiries.erase(client);
    } else if (const auto* reset = std::get_if<command::ResetClient>(&*parsed)) {
        // A busy server may report the end of the connection only after the next step has begun.
        for (auto& [id, session] : m_sessions)
            if (session.client == client && reset->afterBytes == 0) session.server = {};
    } else {
        m_expiries[client].commandSeq = seq;
    }
}

void ProgramSessions::onSessionEnded(SessionId session) {
    constexpr std::size_t MaxEndedSessions = 1000;
    if (m_sessions.erase(session) > 0) m_ended.push_back(session);
    if (m_ended.size() > MaxEndedSessions) m_ended.erase(m_ended.begin());
}

std::string ProgramSessions::nameOf(SessionId session) const {
    const auto found = m_sessions.find(session);
    return found == m_sessions.end() ? std::string() : found->second.client;
}

bool ProgramSessions::isDeserted(SessionId session) const {
    const auto found = m_sessions.find(session);
    if (found == m_sessions.end()) return std::ranges::count(m_ended, session) > 0;
    return !found->second.server && !m_isolatedClients.contains(found->second.client);
}

}  // namespace qs::analysis
