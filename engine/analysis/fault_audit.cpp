#include "engine/analysis/fault_audit.h"

#include <algorithm>
#include <span>

#include "engine/base/format.h"
#include "engine/base/phrases.h"

namespace qs::analysis {

namespace {

constexpr std::ptrdiff_t MaxListedFaults = 1000;
/// An earlier response may have been on its way when the fault was injected.
constexpr VirtualTime MinReactionDelay = VirtualTime::ofMs(200);
/// An idle client sends at least this many pings per session timeout.
constexpr int PingsPerTimeout = 3;
constexpr VirtualTime TimeToFail = VirtualTime::ofMs(1000);
/// The Java client waits for up to two seconds before it reconnects.
constexpr VirtualTime MaxReconnectTime = VirtualTime::ofMs(5000);
constexpr VirtualTime MaxTeardownDuration = VirtualTime::ofMs(2000);

/// Returns the name by which a command reaches the session, or an empty string if none does.
std::string addressOf(const ProgramSession& session) {
    return session.isSuperseded ? std::string() : session.client;
}

std::string describeReason(const MissedFault& missed) {
    using enum MissedFault::Reason;
    switch (missed.reason) {
        case OtherProgram:
            return "that client is another program; this run's program is called \"program\"";
        case NeverTriggered:
            return "it never fired, because that request or its watch event did not occur";
        case NoWriteFollowed:
            return "it never fired, because no later write succeeded on that connection";
        case UnusedServers:
            return "the client was not using those servers";
        case SessionSurvived:
            return "the program or the leader was gone before the session could expire";
        case BeforeConnect:
            return "it was over before the program connected";
        case AfterDisconnect:
            return "the program had already disconnected";
        case AfterExit:
            return "the program had already exited";
        case TooShort:
            break;
    }
    return fmt::format("it lasted only {} ms, and no request arrived; an idle client can be silent for {} ms",
                       missed.duration.ms(), missed.pingInterval.ms());
}

}  // namespace

std::string MissedFault::describe() const {
    return fmt::format("\"{}\" reached nobody: {}", fault.command, describeReason(*this));
}

std::vector<InjectedFault> FaultAudit::follow(trace::Recording& recording, const RecordObserver& observer) {
    forgetOldFaults();
    const std::ptrdiff_t knownCount = std::ssize(m_faults);

    const VirtualTime start = m_options.sharedSince.value_or(VirtualTime());
    const bool skipsEarlierHistory = m_lastSeq == 0 && m_options.sharedSince;
    const std::size_t first = skipsEarlierHistory ? recording.segmentAt(start) : recording.segmentOf(m_lastSeq + 1);
    for (std::size_t number = first; number <= recording.lastSegment(); ++number) {
        const auto segment = recording.segment(number);
        if (!segment) continue;

        const std::vector<trace::Record>& records = (*segment)->records;
        const auto firstNew = std::ranges::upper_bound(records, m_lastSeq, {}, &trace::Record::seq);
        for (const trace::Record& record : std::span(firstNew, records.end())) {
            if (record.at < start) continue;
            observe(record, (*segment)->tables);
            if (observer) observer(record, (*segment)->tables);
        }
        m_lastSeq = (*segment)->summary.lastSeq;
    }
    return {m_faults.begin() + knownCount, m_faults.end()};
}

void FaultAudit::follow(const std::vector<trace::Record>& records, const trace::Tables& tables) {
    forgetOldFaults();
    for (const trace::Record& record : records)
        observe(record, tables);
}

void FaultAudit::beginTest(VirtualTime now, bool expectsClient) {
    m_expectsClient = expectsClient;
    m_faults.clear();
    m_pending.clear();
    m_lastTarget.clear();
    m_expectsReconnect = false;
    m_expiryDeadlines.clear();
    m_reactionTime = VirtualTime::never();
    m_teardownTime = VirtualTime::never();

    m_connectTime = m_sessions.isAnyConnected() ? now : VirtualTime::never();
    m_longestTimeout = {};
    for (const auto& [id, session] : m_sessions.openSessions())
        m_longestTimeout = std::max(m_longestTimeout, session.timeout);
}

void FaultAudit::forgetOldFaults() {
    m_faults.erase(m_faults.begin(), m_faults.end() - std::min(std::ssize(m_faults), MaxListedFaults));
}

template <class AnyTables>
void FaultAudit::observe(const trace::Record& record, const AnyTables& tables) {
    // On a shared cluster, a run without a program sees the sessions of another run's program.
    const auto changes = m_options.hasProgram ? m_sessions.observe(record, tables) : std::vector<SessionChange>();

    if (const auto* issued = trace::as<trace::CommandIssued>(record)) {
        if (const command::Command* command = tables.command(*issued))
            onCommand(record, issued->source, *command, tables.text(issued->text));
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
        onConnectionClosed(gone->session, tables.translatableText(gone->reason).phrase);
    } else if (const auto* call = trace::as<trace::ClientCall>(record)) {
        if (const ProgramSession* session = findOpenSession(call->session)) onRequest(record.at, *session);
    } else if (const auto* response = trace::as<trace::ClientReturn>(record)) {
        if (const ProgramSession* session = findOpenSession(response->session)) onResponse(record.at, *session);
    } else if (const auto* link = trace::asFault(record, FaultKind::ClientLink)) {
        onEffect(record, *link, tables.text(link->text));
        checkCuts();
    } else if (const auto* change = trace::as<trace::FaultChanged>(record)) {
        onEffect(record, *change);
    } else if (trace::establishesLeader(record)) {
        onActivity(record.at);  // Otherwise, the verdict would depend on which server the client has chosen.
    } else if (trace::as<trace::NodeStarted>(record)) {
        onEffect(record, {.kind = FaultKind::Dead, .on = false, .from = record.node});
    } else if (trace::as<trace::NodeKilled>(record)) {
        onEffect(record, {.kind = FaultKind::Dead, .on = true, .from = record.node});
    }

    for (const SessionChange& change : changes)
        onSessionChanged(record.at, change);
}

const ProgramSession* FaultAudit::findOpenSession(SessionId id) const {
    const ProgramSession* session = m_sessions.find(id);
    return session && !session->hasEnded ? session : nullptr;
}

bool FaultAudit::isPending(Need need) const {
    return std::ranges::contains(m_pending, need, &PendingFault::need);
}

// --- Faults

void FaultAudit::onCommand(const trace::Record& record, trace::CommandSource source, const command::Command& command,
                           const std::string& text) {
    if (const auto* named = std::get_if<command::NameClient>(&command); named && m_options.hasProgram) {
        if (command::isProgramName(named->name)) {
            onContact(named->name);
        } else {
            m_otherPrograms.insert(named->name);
        }
    }

    const bool isOwn = !m_options.sharedSince || source == trace::CommandSource::Scenario;
    if (!isOneOf<command::Inject>(command)) {
        if (isOwn && command::injectsFault(command)) onFault(record, command, text);
        return;
    }

    // An `inject` command appears twice: when it is armed, and again when the request of a client fires it.
    if (source == trace::CommandSource::ExternalClient) {
        const auto hasFired = [&text](const PendingFault& each) {
            return each.need == Need::Trigger && each.fault.command == text;
        };
        if (std::erase_if(m_pending, hasFired) > 0) onFault(record, command, text);
    } else if (isOwn) {
        m_pending.push_back({.fault = {record.at, text}, .seq = record.seq, .need = Need::Trigger});
    }
}

void FaultAudit::onFault(const trace::Record& record, const command::Command& command, const std::string& text) {
    const std::string target = command::faultedClientOf(command);
    const bool hitsProgram = command::isProgramName(target);
    const bool breaksConnection = isOneOf<command::ExpireSession, command::ResetClient>(command);
    m_faults.push_back({record.at, text});
    m_lastTarget = hitsProgram ? target : std::string();
    m_expectsReconnect = hitsProgram && breaksConnection && m_sessions.unreachableServers(target).empty();
    m_reactionTime = VirtualTime::never();
    m_teardownTime = VirtualTime::never();
    std::erase_if(m_expiryDeadlines, [&](VirtualTime each) { return each <= record.at; });

    if (m_otherPrograms.contains(target)) require(Need::OwnTarget, record);
    if (isOneOf<command::DropResponse>(command)) {
        require(Need::DroppedResponse, record);
        return;
    }
    if (!m_options.hasProgram) return;

    if (hitsProgram && command::injects(command, FaultKind::ClientCut)) require(Need::CutConnection, record);
    if (hitsProgram && isOneOf<command::ExpireSession>(command)) requireExpiry(record);
    requireAudience(record, command);
    if (isOneOf<command::SetFault>(command)) require(Need::Activity, record);
}

FaultAudit::PendingFault& FaultAudit::require(Need need, const trace::Record& record) {
    m_pending.push_back({.fault = m_faults.back(), .seq = record.seq, .need = need, .client = m_lastTarget});
    return m_pending.back();
}

void FaultAudit::requireExpiry(const trace::Record& record) {
    for (const auto& [id, session] : m_sessions.openSessions()) {
        if (addressOf(session) != m_lastTarget) continue;
        require(Need::EndedSession, record).session = id;

        const bool canReconnect = !session.isAbandoned() && m_sessions.unreachableServers(m_lastTarget).empty();
        if (canReconnect) m_expiryDeadlines.push_back(record.at + MaxReconnectTime);
    }
}

/// A fault needs a client that can notice it. If there is none now, one must appear.
void FaultAudit::requireAudience(const trace::Record& record, const command::Command& command) {
    // Expiring the session of a crashed client is a fault for the other clients, whose watches fire.
    const std::string audience = isOneOf<command::ExpireSession>(command) ? std::string() : m_lastTarget;
    bool hasAbandonedSession = false;
    for (const auto& [id, session] : m_sessions.openSessions()) {
        if (!audience.empty() && addressOf(session) != audience) continue;
        if (!session.isAbandoned()) return;
        hasAbandonedSession = true;
    }

    const bool neverEnds = isOneOf<command::DiskFault, command::RemoveServer>(command);
    PendingFault& pending = require(Need::Contact, record);
    pending.client = audience;
    pending.awaitsContact = hasAbandonedSession || neverEnds;
}

void FaultAudit::onEffect(const trace::Record& record, const trace::FaultChanged& change, const std::string& client) {
    const std::tuple effect{typeOf(change.kind).group(), change.from, change.to, client};
    for (PendingFault& each : m_pending) {
        if (change.on) {
            if (record.cause == each.seq) each.activeEffects.insert(effect);
        } else if (each.activeEffects.erase(effect) > 0 && each.activeEffects.empty()) {
            each.endTime = record.at;
        }
    }
}

void FaultAudit::checkCuts() {
    for (const auto& [id, session] : m_sessions.openSessions()) {
        const NodeSet unreachable = m_sessions.unreachableServers(addressOf(session));
        if (unreachable.empty() || session.isAbandoned()) continue;

        const bool isLookingForServer = !session.server;
        if (isLookingForServer || unreachable.contains(session.server)) onCutReached(session.client);
    }
}

void FaultAudit::onCutReached(const std::string& client) {
    std::erase_if(m_pending,
                  [&](const PendingFault& each) { return each.need == Need::CutConnection && each.client == client; });
}

// --- The program

void FaultAudit::onSessionChanged(VirtualTime time, const SessionChange& change) {
    using enum SessionChange::Kind;
    const ProgramSession& session = change.session;
    switch (change.kind) {
        case Opened:
        case Resumed:
        case Moved:
            if (!session.hasEnded) onConnected(time, session);
            return;
        case Disconnected:
            if (session.hasEnded) return;
            if (session.state == ConnectionState::Broken && !session.isClosing) onActivity(time);
            m_lastUseTime = time;
            checkCuts();
            return;
        case Ended:
            if (!session.isAbandoned()) m_lastUseTime = time;
            if (session.isClosing) return;
            std::erase_if(m_pending, [&](const PendingFault& each) { return each.session == change.id; });
            onActivity(time);
            return;
    }
}

void FaultAudit::onConnected(VirtualTime time, const ProgramSession& session) {
    m_lastOpenTime = time;
    m_connectTime = std::min(m_connectTime, time);
    m_longestTimeout = std::max(m_longestTimeout, session.timeout);

    // The client has been looking for a server until now, so any cut has limited its choice.
    const std::string client = addressOf(session);
    if (!m_sessions.unreachableServers(client).empty()) onCutReached(client);
    onContact(client);
    onActivity(time);
    onReaction(client, time);
}

/// Handles the connections of all clients, because `drop response` can also address a built-in one.
void FaultAudit::onConnectionClosed(SessionId id, Phrase reason) {
    if (reason == Phrase::SessionExpired && !m_expiryDeadlines.empty()) m_expiryDeadlines.pop_front();
    if (reason != Phrase::ResponseDropped) return;

    const ProgramSession* session = findOpenSession(id);
    const std::string client = session ? addressOf(*session) : std::string();
    const auto armed = std::ranges::find_if(m_pending, [&](const PendingFault& each) {
        return each.need == Need::DroppedResponse && each.client == client;
    });
    if (armed != m_pending.end()) m_pending.erase(armed);
    m_reactionTime = VirtualTime::never();
}

void FaultAudit::onRequest(VirtualTime time, const ProgramSession& session) {
    m_firstRequestTime = std::min(m_firstRequestTime, time);
    if (session.isClosing) {
        m_teardownTime = std::min(m_teardownTime, time);
    } else {
        m_teardownTime = VirtualTime::never();
        onActivity(time);
    }
}

void FaultAudit::onResponse(VirtualTime time, const ProgramSession& session) {
    if (!session.isClosing) onActivity(time);
    const bool followsFault = !m_faults.empty() && time > m_faults.back().time + MinReactionDelay;
    if (followsFault) onReaction(addressOf(session), time);
}

void FaultAudit::onContact(const std::string& client) {
    std::erase_if(m_pending, [&](const PendingFault& each) {
        const bool isAudience = each.client.empty() || each.client == client;
        const bool isNoticeable = each.awaitsContact || !each.activeEffects.empty();
        return each.need == Need::Contact && isAudience && isNoticeable;
    });
}

/// A request that a fault has held arrives just after the end of that fault.
void FaultAudit::onActivity(VirtualTime time) {
    std::erase_if(m_pending, [time](const PendingFault& each) {
        return each.need == Need::Activity && time - MinReactionDelay <= each.endTime;
    });
}

void FaultAudit::onReaction(const std::string& client, VirtualTime time) {
    if (m_lastTarget.empty() || m_lastTarget == client) addReaction(time);
}

// --- Results

bool FaultAudit::hasInjected(VirtualTime time) const {
    if (m_faults.empty() || time < m_faults.back().time) return false;
    return !isPending(Need::Trigger) && !isPending(Need::EndedSession);
}

bool FaultAudit::isUsingCluster(VirtualTime now) const {
    if (now < m_lastUseTime + MaxReconnectTime) return true;
    return std::ranges::any_of(m_sessions.openSessions(), [](const auto& each) { return !each.second.isAbandoned(); });
}

bool FaultAudit::wasConnectedAfter(VirtualTime time, VirtualTime now) const {
    if (m_lastOpenTime > time) return true;
    const VirtualTime connectedUntil = m_sessions.isAnyConnected() ? now : m_lastUseTime;
    return connectedUntil - MinReactionDelay > time;
}

bool FaultAudit::hasVanished() const {
    return m_expectsReconnect && m_teardownTime.isNever() && !m_sessions.isAnyConnected();
}

bool FaultAudit::hasLostClient() const {
    if (m_faults.empty()) return false;
    const auto isAway = [](const auto& each) { return !each.second.isConnected() && !each.second.isClosing; };
    return hasVanished() || std::ranges::any_of(m_sessions.openSessions(), isAway);
}

std::set<std::string> FaultAudit::clientsAwaitingDrop() const {
    std::set<std::string> out;
    for (const PendingFault& each : m_pending)
        if (each.need == Need::DroppedResponse && !each.client.empty()) out.insert(each.client);
    return out;
}

bool FaultAudit::hasUnnoticedExpiry(VirtualTime now) const {
    return !m_expiryDeadlines.empty() && now < m_expiryDeadlines.back();
}

VirtualTime FaultAudit::timeBeforeTeardown(VirtualTime now) const {
    const bool isRecent = m_teardownTime <= now && now - m_teardownTime < MaxTeardownDuration;
    return isRecent ? m_teardownTime - VirtualTime{1} : now;
}

VirtualTime FaultAudit::settleTime() const {
    if (!hasConnected()) return {};
    if (m_faults.empty()) return m_connectTime + TimeToFail;

    const bool hasReacted = !m_reactionTime.isNever() && !isPending(Need::DroppedResponse);
    if (hasReacted) return m_reactionTime + TimeToFail;
    return m_faults.back().time + m_longestTimeout + TimeToFail;
}

std::optional<MissedFault> FaultAudit::missedFault(VirtualTime now) const {
    if (!m_expectsClient && !hasConnected()) return std::nullopt;

    for (const InjectedFault& fault : m_faults)
        if (fault.time > m_exitTime) return MissedFault{fault, MissedFault::Reason::AfterExit};
    for (const PendingFault& pending : m_pending)
        if (auto missed = explain(pending, now)) return missed;
    return std::nullopt;
}

/// Returns nullopt if the fault has lasted long enough to reach even an idle client.
std::optional<MissedFault> FaultAudit::explain(const PendingFault& pending, VirtualTime now) const {
    using enum MissedFault::Reason;
    const InjectedFault& fault = pending.fault;
    switch (pending.need) {
        case Need::OwnTarget:
            return MissedFault{fault, OtherProgram};
        case Need::Trigger:
            return MissedFault{fault, NeverTriggered};
        case Need::DroppedResponse:
            return MissedFault{fault, NoWriteFollowed};
        case Need::CutConnection:
            return MissedFault{fault, UnusedServers};
        case Need::EndedSession:
            return MissedFault{fault, SessionSurvived};
        case Need::Contact:
            return MissedFault{fault, fault.time < m_connectTime ? BeforeConnect : AfterDisconnect};
        case Need::Activity:
            break;
    }
    const VirtualTime duration = std::min({pending.endTime, m_exitTime, now}) - fault.time;
    const VirtualTime pingInterval = VirtualTime::ofMs(m_longestTimeout.ms() / PingsPerTimeout);
    if (duration >= pingInterval) return std::nullopt;
    return MissedFault{.fault = fault, .reason = TooShort, .duration = duration, .pingInterval = pingInterval};
}

}  // namespace qs::analysis
