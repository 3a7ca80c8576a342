#include "engine/analysis/incidents/failure_monitor.h"

#include <utility>

#include "engine/base/parse_integer.h"
#include "engine/base/phrases.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::analysis {

namespace {

/// Clients wait longer and longer between their attempts.
constexpr VirtualTime MaxAttemptPause = VirtualTime::ofMs(60'000);
/// A client that gets nothing but routine errors is failing once they are this many, and have lasted this long.
constexpr std::uint64_t MinStreakLength = 10;
constexpr VirtualTime MinStreakTime = VirtualTime::ofMs(2000);
/// The log of an Apache server is read within this time.
constexpr VirtualTime MaxLogDelay = VirtualTime::ofMs(500);

/// Correct programs also get these errors, for example when they compete for a znode.
bool isRoutine(tree::ErrorCode error) {
    using enum tree::ErrorCode;
    return error == NoNode || error == BadVersion || error == NotEmpty || error == NoWatcher;
}

/// Whether the request only maintains the session, so that its success says nothing about the client's work.
bool isHousekeeping(std::int32_t opcode) {
    using enum codec::Opcode;
    const auto known = static_cast<codec::Opcode>(opcode);
    return known == CloseSession || known == Auth || known == SetWatches || known == SetWatches2;
}

/// A program that exits after its failure has another process for each attempt.
std::string programOf(const ClientProcess& client) {
    return client.program.empty() ? client.key() : client.program;
}

/// Returns the owner of `count` earlier failures and another one. It has no PID if they are those of several processes.
ClientProcess commonOwner(const ClientProcess& earlier, std::uint64_t count, const ClientProcess& latest) {
    ClientProcess out = latest.process();
    if (count > 0 && earlier.processId != latest.processId) {
        out.processId = 0;
        out.label.clear();
    }
    return out;
}

/// Returns nullopt if the reason is not the client's fault. `lastZxid` is the cluster's highest.
std::optional<Refusals> refusalOf(const Text& reason, Zxid lastZxid) {
    using enum RefusalReason;
    const auto number = [&reason](std::size_t index) {
        return parseInteger<std::uint64_t>(reason.parts.at(index).english).value_or(0);
    };

    switch (reason.phrase) {
        case Phrase::SaslUnsupported:
            return Refusals{Sasl};
        case Phrase::TlsUnsupported:
            return Refusals{Tls};
        case Phrase::AuthenticationFailed:
            return Refusals{Authentication};
        case Phrase::TooManyConnections:
            return Refusals{ConnectionLimit};
        case Phrase::TooManyConnectionsFromHost:
            return Refusals{.reason = ConnectionLimit, .limit = number(0)};
        case Phrase::TooManyWatches:
        case Phrase::TooManyEvents:
            return Refusals{WatchLimit};
        case Phrase::RequestTooLarge:
            return Refusals{.reason = OversizedRequest, .size = number(0), .limit = number(1)};
        case Phrase::InvalidFrameLength:
        case Phrase::UnknownOpcode:
            return Refusals{MalformedRequest};
        case Phrase::ClientIsAhead:
            // A server that merely lags behind the others refuses clients for the same reason.
            if (parseZxid(reason.parts.front().english) > lastZxid) return Refusals{ForeignZxid};
            return std::nullopt;
        default:
            return std::nullopt;
    }
}

}  // namespace

FailureMonitor::FailureMonitor(const trace::EnsembleSettings& settings, const ClientDirectory& sessions,
                               SymptomSink& sink)
    : m_settings(settings),
      m_sessions(sessions),
      m_refusals(sink, MaxAttemptPause),
      m_failures(sink, MaxAttemptPause) {}

trace::EventTypeSet FailureMonitor::eventTypes() {
    using namespace trace;
    return EventTypeSet::of<ClientReturn, ClientDisconnected, Notice>();
}

void FailureMonitor::apply(const trace::Record& record, TableView tables) {
    if (const auto* response = trace::as<trace::ClientReturn>(record)) {
        onResponse(record, *response, tables);
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
        onDisconnected(record, *gone, tables.text(gone->reason));
    } else if (const auto* notice = trace::as<trace::Notice>(record)) {
        const Text& text = tables.text(notice->text);
        if (text.phrase == Phrase::ServerRefusedClient) {
            const TurnedAway& last = m_turnedAway[record.node];
            addRefusal(record, text.parts.front(),
                       record.at - last.at < MaxLogDelay && !last.isAmbiguous ? last.client : ClientProcess());
        }
        if (text.phrase != Phrase::RefusingClient) return;

        // The other refusals also have a record that names their connection.
        const Phrase reason = text.parts.back().phrase;
        const bool isAtLimit = reason == Phrase::TooManyConnections || reason == Phrase::TooManyConnectionsFromHost;
        if (isAtLimit) addRefusal(record, text.parts.back(), {.name = {}, .address = text.parts.front().english});
    }
}

void FailureMonitor::onResponse(const trace::Record& record, const trace::ClientReturn& response, TableView tables) {
    const bool isSasl = response.opcode == std::to_underlying(codec::Opcode::Sasl);
    if (isSasl && m_settings.coverage.isComplete())
        return addRefusal(record, makeText<Phrase::SaslUnsupported>(), m_sessions.ownerOf(response.session));
    if (!m_sessions.pendingRequests().answered() || isHousekeeping(response.opcode)) return;

    const auto describe = [&] {
        return describeEnded(*m_sessions.pendingRequests().answered(), record, m_sessions, tables);
    };
    if (response.oversizedBytes != 0) m_dropped.add(response.connection, describe());

    const tree::ErrorCode error = m_sessions.errorOfResponse(response);
    if (error == tree::ErrorCode::Ok && !m_streaks.empty()) m_streaks.erase(m_sessions.ownerOf(response.session).key());
    // A standby gets NodeExists for as long as it polls for the leader's znode.
    if (!codec::isFailure(response.opcode, error) || error == tree::ErrorCode::NodeExists) return;

    const TracedRequest request = describe();
    if (!isRoutine(error)) return addFailures(request, record.at, 1);

    Streak& streak = m_streaks.try_emplace(request.client.key(), Streak{record.at}).first->second;
    streak.end = record.at;
    const std::uint64_t unreported = ++streak.unreportedCounts[error];
    if (++streak.count < MinStreakLength || streak.end - streak.start < MinStreakTime) return;

    addFailures(request, unreported > 1 ? streak.start : record.at, unreported);
    streak.unreportedCounts.erase(error);
}

void FailureMonitor::onDisconnected(const trace::Record& record, const trace::ClientDisconnected& gone,
                                    const Text& reason) {
    if (const std::optional<TracedRequest> request = m_dropped.takeDropped(record, reason))
        addFailures(*request, request->receivedAt, 1);

    const TracedSession* session = m_sessions.find(gone.session ? gone.session : gone.unresumedSession);
    ClientProcess client = m_sessions.justClosed().empty() ? ClientProcess() : m_sessions.justClosed().front().client;
    if (session) client = session->client;
    addRefusal(record, reason, client);
    if (reason.phrase != Phrase::ServerClosed) return;

    TurnedAway& last = m_turnedAway[record.node];
    const bool isAmbiguous =
        record.at - last.at < MaxLogDelay && (last.isAmbiguous || programOf(last.client) != programOf(client));
    last = {client, record.at, isAmbiguous};
}

void FailureMonitor::addRefusal(const trace::Record& record, const Text& reason, const ClientProcess& client) {
    std::optional<Refusals> refusal = refusalOf(reason, m_sessions.lastZxid());
    if (!refusal) return;

    Refusals& all = m_refusals.add({refusal->reason, programOf(client)}, record.node, record.at, record.at);
    refusal->client = commonOwner(all.client, all.count, client);
    refusal->count = all.count + 1;
    refusal->message = reason.english;
    all = std::move(*refusal);
}

void FailureMonitor::addFailures(const TracedRequest& last, VirtualTime start, std::uint64_t count) {
    FailedRequests& all = m_failures.add({last.error, programOf(last.client)}, last.server, start, last.endTime());
    all = {.client = commonOwner(all.client, all.count, last.client),
           .count = all.count + count,
           .opcode = last.opcode,
           .path = last.path,
           .error = last.error,
           .oversizedBytes = last.oversizedBytes};
}

void FailureMonitor::check(VirtualTime now) {
    m_dropped.takeAccepted(now);
    std::erase_if(m_streaks, [now](const auto& each) { return now - each.second.end > MaxAttemptPause; });
    m_refusals.flush(now);
    m_failures.flush(now);
}

}  // namespace qs::analysis
