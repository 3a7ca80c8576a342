#include "app/testing/run/fault_audit.h"

#include <algorithm>
#include <span>

#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::app {

namespace {

constexpr std::ptrdiff_t MaxListedFaults = 1000;
/// An earlier response may have been on its way when the fault was injected.
constexpr VirtualTime MinReactionDelay = VirtualTime::ofMs(200);
/// The trace has no pings. An idle client sends at least this many per session timeout.
constexpr int PingsPerTimeout = 3;
constexpr VirtualTime TimeToFail = VirtualTime::ofMs(1000);
/// The Java client waits for up to two seconds before it reconnects.
constexpr VirtualTime MaxReconnectTime = VirtualTime::ofMs(5000);
constexpr VirtualTime MaxTeardownDuration = VirtualTime::ofMs(2000);

}  // namespace

std::vector<FaultAudit::InjectedFault> FaultAudit::follow(trace::Recording& recording) {
    const std::ptrdiff_t known = std::min(std::ssize(m_faults), MaxListedFaults);
    m_faults.erase(m_faults.begin(), m_faults.end() - known);
    const VirtualTime start = m_options.sharedSince.value_or(VirtualTime());
    const std::size_t first =
        m_lastSeq == 0 && m_options.sharedSince ? recording.segmentAt(start) : recording.segmentOf(m_lastSeq + 1);
    for (std::size_t number = first; number <= recording.lastSegment(); ++number) {
        const auto segment = recording.segment(number);
        if (!segment) continue;
        const std::vector<trace::Record>& all = (*segment)->records;
        for (const trace::Record& record :
             std::span(std::ranges::upper_bound(all, m_lastSeq, {}, &trace::Record::seq), all.end()))
            if (record.at >= start) observe(record, (*segment)->tables);
        m_lastSeq = (*segment)->summary.lastSeq;
    }
    return {m_faults.begin() + known, m_faults.end()};
}

void FaultAudit::observe(const trace::Record& record, const trace::SegmentTables& tables) {
    if (const auto* issued = trace::as<trace::CommandIssued>(record)) {
        onCommand(record, issued->source, tables.text(issued->text));
    } else if (const auto* opened = trace::as<trace::SessionOpened>(record)) {
        onSessionOpened(record, *opened);
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
        onDisconnected(record.at, *gone, tables.text(gone->reason));
    } else if (const auto* call = trace::as<trace::ClientCall>(record); call && m_sessions.contains(call->session)) {
        m_firstRequestTime = std::min(m_firstRequestTime, record.at);
        const bool isClose = call->opcode == static_cast<std::int32_t>(codec::Opcode::CloseSession);
        m_sessions.at(call->session).isClosing = isClose;
        m_teardownTime = isClose ? std::min(m_teardownTime, record.at) : VirtualTime::never();
        if (!isClose) onActivity(record.at);
    } else if (const auto* response = trace::as<trace::ClientReturn>(record)) {
        const auto session = m_sessions.find(response->session);
        if (session == m_sessions.end()) return;
        if (!session->second.isClosing) onActivity(record.at);
        if (!m_faults.empty() && record.at > m_faults.back().time + MinReactionDelay)
            onReaction(session->second.client, record.at);
    } else if (const auto* applied = trace::as<trace::Applied>(record); applied && !m_sessions.empty()) {
        const trace::TxnDefinition* txn = tables.find(applied->txn);
        if (!txn || !isOneOf<tree::CloseSessionTxn>(txn->entry.txn->body)) return;
        const auto ended = m_sessions.extract(txn->entry.txn->session);
        if (ended && !ended.mapped().isAbandoned) m_lastUseTime = record.at;
        if (!ended || ended.mapped().isClosing) return;
        std::erase_if(m_pending, [&](const PendingFault& each) { return each.session == ended.key(); });
        onActivity(record.at);
    } else if (const auto* link = trace::asFault(record, FaultKind::ClientLink)) {
        if (command::isProgramName(tables.text(link->text)))
            m_cuts[tables.text(link->text)] = link->clientFault().unreachableNodes;
        onEffect(record, *link, tables.text(link->text));
        checkCuts();
    } else if (const auto* change = trace::as<trace::FaultChanged>(record)) {
        onEffect(record, *change);
    } else if (trace::establishesLeader(record)) {
        onActivity(record.at);  // Otherwise, the verdict would depend on which server the client has chosen.
    } else if (trace::as<trace::NodeStarted>(record)) {
        onEffect(record, {FaultKind::Dead, false, record.node});
    } else if (trace::as<trace::NodeKilled>(record)) {
        onEffect(record, {FaultKind::Dead, true, record.node});
        for (const auto& [id, session] : m_sessions)
            if (session.server == record.node) onDisconnected(record.at, {session.connection, id, {}}, {});
    }
}

// --- Faults

void FaultAudit::onCommand(const trace::Record& record, trace::CommandSource source, const std::string& text) {
    if (text.starts_with("conn ") || text.starts_with("client ")) return;  // Requests are frequent, and can be large.
    const auto parsed = command::parse(text);
    if (!parsed) return;
    const auto* named = std::get_if<command::NameClient>(&*parsed);
    if (named && m_options.hasProgram && command::isProgramName(named->name)) {
        m_connecting[named->connection] = named->name;
        onContact(named->name);
    } else if (named && m_options.hasProgram) {
        m_otherPrograms.insert(named->name);
    }
    const bool isOwn = !m_options.sharedSince || source == trace::CommandSource::Scenario;
    if (!isOneOf<command::Inject>(*parsed)) {
        if (isOwn && command::injectsFault(*parsed)) onFault(record, *parsed, text);
    } else if (source == trace::CommandSource::ExternalClient) {
        const auto hasFired = [&text](const PendingFault& each) {
            return each.need == Need::Trigger && each.fault.command == text;
        };
        if (std::erase_if(m_pending, hasFired) > 0) onFault(record, *parsed, text);
    } else if (isOwn) {
        m_pending.push_back({{record.at, text}, record.seq, Need::Trigger, {}});
    }
}

void FaultAudit::onFault(const trace::Record& record, const command::Command& command, const std::string& text) {
    const std::string target = command::faultedClientOf(command);
    const bool hitsProgram = command::isProgramName(target);
    m_faults.push_back({record.at, text});
    m_lastTarget = hitsProgram ? target : std::string();
    m_expectsReconnect =
        hitsProgram && isOneOf<command::ExpireSession, command::ResetClient>(command) && m_cuts[target].empty();
    m_reactionTime = m_teardownTime = VirtualTime::never();
    std::erase_if(m_expiryDeadlines, [&](VirtualTime each) { return each <= record.at; });
    const auto add = [&](Need need) -> PendingFault& {
        return m_pending.emplace_back(PendingFault{m_faults.back(), record.seq, need, m_lastTarget});
    };
    if (m_otherPrograms.contains(target)) add(Need::OwnTarget);
    if (isOneOf<command::DropResponse>(command)) add(Need::DroppedResponse);
    if (isOneOf<command::DropResponse>(command) || !m_options.hasProgram) return;
    if (hitsProgram && command::injects(command, FaultKind::ClientCut)) add(Need::CutConnection);
    // Expiring the session of a crashed client is a fault for the other clients, whose watches fire.
    const bool isExpiry = isOneOf<command::ExpireSession>(command);
    const std::string audience = isExpiry ? std::string() : m_lastTarget;
    bool hasSession = false;
    bool isInUse = false;
    for (auto& [id, session] : m_sessions) {
        const bool isTarget = hitsProgram && session.client == target;
        if (isTarget && isExpiry) add(Need::EndedSession).session = id;
        if (isTarget && isExpiry && !session.isAbandoned && m_cuts[target].empty())
            m_expiryDeadlines.push_back(record.at + MaxReconnectTime);
        if (isTarget && isOneOf<command::ResetClient>(command)) session.isBeingDropped = true;
        if (!isTarget && !audience.empty()) continue;
        hasSession = true;
        isInUse = isInUse || !session.isAbandoned;
    }
    if (!isInUse) {
        PendingFault& pending = add(Need::Contact);
        pending.client = audience;
        // The effects of these two commands never end.
        pending.awaitsContact = hasSession || isOneOf<command::DiskFault, command::RemoveServer>(command);
    }
    if (isOneOf<command::SetFault>(command)) add(Need::Activity);
}

void FaultAudit::onEffect(const trace::Record& record, const trace::FaultChanged& change, const std::string& client) {
    const std::tuple effect{typeOf(change.kind).group(), change.from, change.to, client};
    for (PendingFault& each : m_pending) {
        if (!change.on && each.activeEffects.erase(effect) > 0 && each.activeEffects.empty()) each.endTime = record.at;
        if (change.on && record.cause == each.seq) each.activeEffects.insert(effect);
    }
}

void FaultAudit::checkCuts() {
    for (const auto& entry : m_sessions) {
        const Session& session = entry.second;
        const NodeSet cut = m_cuts[session.client];
        if (cut.empty() || session.isAbandoned || (session.server && !cut.contains(session.server))) continue;
        std::erase_if(m_pending, [&](const PendingFault& each) {
            return each.need == Need::CutConnection && each.client == session.client;
        });
    }
}

// --- The program

void FaultAudit::onSessionOpened(const trace::Record& record, const trace::SessionOpened& opened) {
    if (const auto name = m_connecting.extract(opened.connection)) {
        for (auto& [id, session] : m_sessions)
            if (session.client == name.mapped()) session.client.clear();
        m_sessions[opened.session].client = name.mapped();
    }
    const auto found = m_sessions.find(opened.session);
    if (found == m_sessions.end()) return;
    Session& session = found->second;
    session = {session.client};
    checkCuts();  // The client has been looking for a server until now.
    session = {session.client, record.node, opened.connection};
    m_lastOpenTime = record.at;
    m_connectTime = std::min(m_connectTime, record.at);
    m_longestTimeout = std::max(m_longestTimeout, VirtualTime::ofMs(opened.timeoutMs));
    onContact(session.client);
    onActivity(record.at);
    onReaction(session.client, record.at);
}

void FaultAudit::onDisconnected(VirtualTime time, const trace::ClientDisconnected& gone, const std::string& reason) {
    m_connecting.erase(gone.connection);
    if (reason == makeText<Phrase::SessionExpired>().english && !m_expiryDeadlines.empty())
        m_expiryDeadlines.pop_front();
    const auto found = m_sessions.find(gone.session);
    if (reason == makeText<Phrase::ResponseDropped>().english) {
        const std::string client = found == m_sessions.end() ? std::string() : found->second.client;
        const auto armed = std::ranges::find_if(m_pending, [&](const PendingFault& each) {
            return each.need == Need::DroppedResponse && each.client == client;
        });
        if (armed != m_pending.end()) m_pending.erase(armed);
        m_reactionTime = VirtualTime::never();
    }
    if (found == m_sessions.end() || found->second.connection != gone.connection) return;
    Session& session = found->second;
    if (reason != makeText<Phrase::ClientClosed>().english && !session.isClosing) onActivity(time);
    m_lastUseTime = time;
    const bool isCutOff = m_cuts[session.client].contains(session.server);
    session = {
        .client = session.client,
        .isAbandoned = reason == makeText<Phrase::ClientClosed>().english && !session.isBeingDropped && !isCutOff,
        .isClosing = session.isClosing};
    checkCuts();
}

void FaultAudit::onContact(const std::string& client) {
    std::erase_if(m_pending, [&](const PendingFault& each) {
        return each.need == Need::Contact && (each.client.empty() || each.client == client) &&
               (each.awaitsContact || !each.activeEffects.empty());
    });
}

/// A request that a fault has held arrives just after the end of that fault.
void FaultAudit::onActivity(VirtualTime time) {
    std::erase_if(m_pending, [time](const PendingFault& each) {
        return each.need == Need::Activity && time - MinReactionDelay <= each.endTime;
    });
}

void FaultAudit::onReaction(const std::string& client, VirtualTime time) {
    if (m_lastTarget.empty() || m_lastTarget == client) m_reactionTime = std::min(m_reactionTime, time);
}

// --- Results

bool FaultAudit::hasInjected(VirtualTime time) const {
    constexpr VirtualTime MaxEffectDelay = VirtualTime::ofMs(30);
    const auto isWaiting = [](const PendingFault& each) {
        return each.need == Need::Trigger || each.need == Need::EndedSession;
    };
    return !m_faults.empty() && time >= m_faults.back().time + MaxEffectDelay &&
           std::ranges::none_of(m_pending, isWaiting);
}

bool FaultAudit::isArmed() const {
    return std::ranges::count(m_pending, Need::Trigger, &PendingFault::need) > 0;
}

bool FaultAudit::isUsingCluster(VirtualTime now) const {
    return now < m_lastUseTime + MaxReconnectTime ||
           std::ranges::any_of(m_sessions, [](const auto& each) { return !each.second.isAbandoned; });
}

bool FaultAudit::isConnected() const {
    return std::ranges::any_of(m_sessions, [](const auto& each) { return static_cast<bool>(each.second.server); });
}

bool FaultAudit::wasConnectedAfter(VirtualTime time, VirtualTime now) const {
    return m_lastOpenTime > time || (isConnected() ? now : m_lastUseTime) - MinReactionDelay > time;
}

bool FaultAudit::hasVanished() const {
    return m_expectsReconnect && m_teardownTime.isNever() && !isConnected();
}

bool FaultAudit::hasLostClient() const {
    const auto isAway = [](const auto& each) { return !each.second.server && !each.second.isClosing; };
    return !m_faults.empty() && (hasVanished() || std::ranges::any_of(m_sessions, isAway));
}

bool FaultAudit::hasUnnoticedExpiry(VirtualTime now) const {
    return !m_expiryDeadlines.empty() && now < m_expiryDeadlines.back();
}

VirtualTime FaultAudit::timeBeforeTeardown(VirtualTime now) const {
    const bool isRecent = m_teardownTime <= now && now - m_teardownTime < MaxTeardownDuration;
    return isRecent ? m_teardownTime - VirtualTime{1} : now;
}

VirtualTime FaultAudit::settleTime() const {
    if (m_connectTime.isNever()) return {};
    const bool awaitsWrite = std::ranges::count(m_pending, Need::DroppedResponse, &PendingFault::need) > 0;
    if (m_faults.empty()) return m_connectTime + TimeToFail;
    return (m_reactionTime.isNever() || awaitsWrite ? m_faults.back().time + m_longestTimeout : m_reactionTime) +
           TimeToFail;
}

std::optional<trace::Verdict> FaultAudit::problem(VirtualTime now) const {
    if (m_options.hasProgram && m_connectTime.isNever())
        return trace::Verdict{now, "nothing was tested: the program never connected"};
    const auto missed = [](const InjectedFault& fault, std::string_view reason) {
        return trace::Verdict{fault.time, fmt::format("\"{}\" reached nobody: {}", fault.command, reason)};
    };
    for (const InjectedFault& fault : m_faults)
        if (fault.time > m_exitTime) return missed(fault, "the program had already exited");
    const std::int64_t pingIntervalMs = m_longestTimeout.ms() / PingsPerTimeout;
    for (const PendingFault& each : m_pending) {
        const VirtualTime duration = std::min({each.endTime, m_exitTime, now}) - each.fault.time;
        switch (each.need) {
            case Need::OwnTarget:
                return missed(each.fault, "that client is another program; this run's program is called \"program\"");
            case Need::Trigger:
                return missed(each.fault, "it never fired, because that request or its watch event did not occur");
            case Need::DroppedResponse:
                return missed(each.fault, "it never fired, because no later write succeeded on that connection");
            case Need::CutConnection:
                return missed(each.fault, "the client was not using those servers");
            case Need::EndedSession:
                return missed(each.fault, "the program or the leader was gone before the session could expire");
            case Need::Contact:
                return missed(each.fault, each.fault.time < m_connectTime ? "it was over before the program connected"
                                                                          : "the program had already disconnected");
            case Need::Activity:
                if (duration.ms() >= pingIntervalMs) break;
                return missed(
                    each.fault,
                    fmt::format("it lasted only {} ms, and no request arrived; an idle client can be silent for {} ms",
                                duration.ms(), pingIntervalMs));
        }
    }
    return std::nullopt;
}

}  // namespace qs::app
