#include "app/model/diagnostics/incident_text.h"

#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/diagnostics/advice_text.h"
#include "app/model/diagnostics/cause_text.h"
#include "app/model/diagnostics/disruption_text.h"
#include "app/model/diagnostics/error_text.h"
#include "app/model/diagnostics/request_text.h"
#include "engine/analysis/incidents/fault_history.h"
#include "engine/zookeeper/codec/frame.h"

namespace qs::model {

using namespace Qt::StringLiterals;
using namespace analysis;

namespace {

/// An incident can have thousands of effects, such as the sessions that one outage has expired.
constexpr std::size_t MaxDescribedExpiries = 2;
constexpr std::size_t MaxDescribedDisruptions = 3;
constexpr std::size_t MaxDescribedEffects = 6;
constexpr std::size_t MaxMentionedFaults = 5;

/// The argument of a plural form.
int countOf(std::uint64_t count) {
    return static_cast<int>(std::min<std::uint64_t>(count, INT_MAX));
}

/// Returns the client's name for the start of a title.
QString subjectOf(const ClientProcess& client) {
    const QString program = HistoryText::labeledProgram(client);
    if (program.isEmpty()) return IncidentText::tr("A client");
    return client.name.empty() && client.program.empty() ? IncidentText::tr("A client at %1").arg(program) : program;
}

/// An alert comes from the other side.
bool isRejectedByClient(const Refusals& refusals) {
    return refusals.reason == RefusalReason::Tls && refusals.message.contains("Received fatal alert");
}

/// Whether the effect is only the slow disk that is among the causes of `main` anyway.
bool restatesCause(const Effect& effect, const Effect& main) {
    const auto* lag = effect.symptom.as<Lag>();
    const auto isItsDisk = [&effect](const Cause& each) {
        return each.kind == CauseKind::SlowDisk && each.node == effect.symptom.node;
    };
    return lag && !lag->leader && std::ranges::any_of(main.causes, isItsDisk);
}

/// Any other cause of a Disruption is a part of its own text, or of that of the expiry.
bool hasServerCause(const Effect& disruption) {
    const bool hasExpired = disruption.symptom.as<Disruption>()->mainHolding().end == Claim::End::Expired;
    return !hasExpired && !disruption.causes.empty() && disruption.causes.front().kind < CauseKind::ClientSilent;
}

/// Whether the recording shows the end of the outage, but not when the writes stopped.
bool isUntimedElection(const Effect& effect) {
    const Symptom& symptom = effect.symptom;
    if (!symptom.as<Outage>() || symptom.isOngoing()) return false;
    return effect.isInGap || symptom.start == symptom.end;
}

}  // namespace

QString IncidentText::label(IncidentKind kind) {
    using enum IncidentKind;
    switch (kind) {
        case DataLoss:
            return tr("Data loss");
        case NoQuorum:
            return tr("No quorum");
        case LeaderChanged:
            return tr("Leader changed");
        case NoLeader:
            return tr("No leader");
        case FailedStart:
            return tr("Failed start");
        case SessionExpired:
            return tr("Session expired");
        case Handover:
            return tr("Handover");
        case ZnodeLost:
            return tr("Znode lost");
        case HolderDisconnected:
            return tr("Disconnected");
        case SlowRequests:
            return tr("Slow requests");
        case ServerBehind:
            return tr("Server behind");
        case Misconfiguration:
            return tr("Misconfigured");
        case Herd:
            return tr("Herd");
        case Growth:
            return tr("Growth");
        case Refusals:
            return tr("Client refused");
        case FailedRequests:
            return tr("Failed requests");
        case Gap:
            break;
    }
    return tr("Not recorded");
}

std::vector<const Effect*> IncidentText::effectsOfMainType() const {
    std::vector<const Effect*> out;
    for (const Effect& each : m_incident.effects)
        if (each.symptom.detail.index() == m_incident.mainEffect().symptom.detail.index()) out.push_back(&each);
    return out;
}

const Symptom& IncidentText::longestOfMainType() const {
    const auto lengthOf = [this](const Effect* each) {
        return std::min(each->symptom.certainEnd(), endOfRun()) - each->symptom.start;
    };
    return std::ranges::max(effectsOfMainType(), {}, lengthOf)->symptom;
}

VirtualTime IncidentText::longestEffect() const {
    if (m_incident.kind() == IncidentKind::SlowRequests) return slowestRequest()->latency;

    const Symptom& longest = longestOfMainType();
    const bool isSlowDisk = longest.as<Lag>() && !longest.as<Lag>()->leader && !m_incident.mainEffect().causes.empty();
    if (isSlowDisk) return m_incident.mainEffect().causes.front().longest;
    return std::min(longest.certainEnd(), endOfRun()) - longest.start;
}

QString IncidentText::duration() const {
    // A server may stay down long after the outage that its crash has caused.
    Period period{m_incident.start, {}};
    VirtualTime certainEnd;
    bool isLowerBound = false;
    for (const Effect& effect : m_incident.effects) {
        const bool isAside = m_incident.mainEffect().symptom.as<Outage>() && !m_incident.isRollingRestart &&
                             !effect.symptom.as<Outage>();
        if (isAside) continue;

        period.start =
            period.end == VirtualTime{} ? effect.symptom.start : std::min(period.start, effect.symptom.start);
        period.end = std::max(period.end, effect.symptom.end);
        certainEnd = std::max(certainEnd, effect.symptom.certainEnd());
        isLowerBound = isLowerBound || effect.symptom.isOngoing() || !effect.symptom.knownUntil.isNever();

        // The silence of a client may have begun before the logs.
        if (m_run.logs && effect.symptom.as<Expiry>() && effect.symptom.start == VirtualTime{}) isLowerBound = true;
    }

    if (lasts(period.end)) return tr("ongoing");
    const bool isUnknown = m_incident.kind() == IncidentKind::DataLoss || isUntimedElection(m_incident.mainEffect()) ||
                           m_run.clock.countsLines() || (m_run.logs && certainEnd == period.start);
    if (isUnknown) return u"-"_s;
    return (isLowerBound ? u">"_s : QString()) + durationOf(period.start, certainEnd);
}

const TracedRequest* IncidentText::slowestRequest() const {
    const TracedRequest* out = nullptr;
    for (const Effect& effect : m_incident.effects) {
        const auto* slow = effect.symptom.as<SlowRequests>();
        if (slow && (!out || slow->slowest.latency > out->latency)) out = &slow->slowest;
    }
    return out;
}

// --- Titles ----------------------------------------------------------------------------------------------------------

QString IncidentText::title() const {
    const Symptom& symptom = m_incident.mainEffect().symptom;
    if (m_incident.isRollingRestart) return tr("All servers were restarted, one at a time");
    if (symptom.as<Outage>()) return titleOfOutages();
    if (const auto* start = symptom.as<Downtime>())
        return (start->mayRetry ? tr("%1 could not open its election port") : tr("%1 could not start"))
            .arg(serverName(symptom.node));
    if (symptom.as<DataLoss>()) return tr("Acknowledged writes were lost");
    if (const Effect* disruption = titleDisruption()) return DisruptionText(*disruption, m_run).title();
    if (symptom.as<Expiry>()) return titleOfExpiries();
    if (symptom.as<SlowRequests>()) return titleOfSlowRequests();
    if (symptom.as<Lag>()) return titleOfLags();
    if (symptom.as<Growth>()) return titleOfGrowth();

    if (const auto* wrong = symptom.as<Misconfiguration>()) {
        if (wrong->peer == symptom.node) return tr("Two servers have the ID %1").arg(toQString(symptom.node));
        return tr("The lists of servers disagree");
    }
    if (const auto* herd = symptom.as<Herd>()) {
        if (herd->changeCount == 1) return tr("One change notified %1 sessions").arg(herd->sessionCount);
        return tr("%1 changes each notified up to %2 sessions").arg(herd->changeCount).arg(herd->sessionCount);
    }
    if (const auto* refusals = symptom.as<Refusals>()) {
        const int count = countOf(refusals->count);
        if (refusals->isAtPeerPort && !refusals->client.address.empty())
            return tr("Connections from %1 were refused").arg(HistoryText::program(refusals->client));
        if (isRejectedByClient(*refusals)) return tr("%1 broke off the TLS handshake").arg(subjectOf(refusals->client));
        if (m_run.logs && count == 1) return tr("%1 was refused").arg(subjectOf(refusals->client));
        return (m_run.logs ? tr("%1 was refused at least %n time(s)", nullptr, count)
                           : tr("%1 was refused %n time(s)", nullptr, count))
            .arg(subjectOf(refusals->client));
    }
    if (const auto* failed = symptom.as<FailedRequests>())
        return tr("%1 had %2 failed requests").arg(subjectOf(failed->client), QString::number(failed->count));

    return tr("The recording has a gap of %1").arg(durationOf(m_incident.start, m_incident.end));
}

const Effect* IncidentText::titleDisruption() const {
    const std::vector<const Effect*> disruptions = m_incident.disruptions();
    const Symptom& main = m_incident.mainEffect().symptom;
    return disruptions.empty() || !isOneOf<Expiry, Disruption>(main.detail) ? nullptr : disruptions.front();
}

QString IncidentText::titleOfOutages() const {
    const Symptom& symptom = m_incident.mainEffect().symptom;
    const std::size_t count = effectsOfMainType().size();
    if (isUntimedElection(m_incident.mainEffect()) && symptom.knownUntil.isNever()) return tr("There was an election");
    if (lasts(symptom.end)) return tr("No writes since %1").arg(time(symptom.start));

    const Symptom& longest = longestOfMainType();
    if (count > 1)
        return (longest.knownUntil.isNever() ? tr("%1 outages of up to %2") : tr("%1 outages, one of them for %2"))
            .arg(QString::number(count), durationOf(longest));
    if (!m_run.logs) return tr("No writes for %1").arg(durationOf(symptom));
    return isOnlyGlimpsed(symptom) ? tr("There was no leader") : tr("No leader for %1").arg(durationOf(symptom));
}

bool IncidentText::isOnlyGlimpsed(const Symptom& symptom) const {
    return m_run.clock.countsLines() || symptom.knownUntil - symptom.start < VirtualTime::ofMs(1000);
}

QString IncidentText::titleOfExpiries() const {
    const std::vector<const Effect*> effects = effectsOfMainType();
    std::uint64_t expiryCount = 0;
    for (const Effect* each : effects)
        expiryCount += each->symptom.as<Expiry>()->count;

    const Expiry& expiry = *effects.front()->symptom.as<Expiry>();
    const QString program = HistoryText::labeledProgram(expiry.client);

    if (expiryCount > 1) {
        const auto isOfSameProcess = [&expiry](const Effect* each) {
            return each->symptom.as<Expiry>()->client.key() == expiry.client.key();
        };
        const QString count = QString::number(expiryCount);
        if (program.isEmpty() || expiryCount > effects.size() || !std::ranges::all_of(effects, isOfSameProcess))
            return tr("%1 sessions expired").arg(count);
        return tr("%1 sessions of %2 expired").arg(count, program);
    }

    if (program.isEmpty()) return tr("Session %1 expired").arg(toQString(expiry.session));
    if (expiry.ephemerals.size() != 1) return tr("The session of %1 expired").arg(program);

    // Had it held the lock, the incident would be named after that.
    const std::string& znode = expiry.ephemerals.front();
    const auto contender = recipes::parseContender(tree::baseName(znode));
    if (contender && contender->kind != recipes::LockContender::Kind::Unknown)
        return tr("%1 lost its place in the queue for %2")
            .arg(program, HistoryText::path(std::string(tree::parentPath(znode))));
    return tr("%1 lost %2").arg(program, HistoryText::path(znode));
}

QString IncidentText::titleOfSlowRequests() const {
    std::uint64_t writeCount = 0;
    std::uint64_t otherCount = 0;
    for (const Effect* effect : effectsOfMainType()) {
        writeCount += effect->symptom.as<SlowRequests>()->writeCount;
        otherCount += effect->symptom.as<SlowRequests>()->otherCount;
    }

    const TracedRequest& slowest = *slowestRequest();
    if (slowest.end == RequestEnd::Pending) {
        if (lasts(m_incident.end)) return tr("Requests have been waiting since %1").arg(time(slowest.receivedAt));
        return tr("Requests waited for %1 without a response").arg(durationOf(slowest.receivedAt, m_incident.end));
    }

    const QString latency = durationText(slowest.latency);
    const QString count = QString::number(writeCount + otherCount);
    if (writeCount + otherCount == 1)
        return (writeCount == 1 ? tr("One write took %1") : tr("One request took %1")).arg(latency);
    return (otherCount == 0 ? tr("%1 writes took up to %2") : tr("%1 requests took up to %2")).arg(count, latency);
}

/// Whether the server lags because its process was not running.
static bool isDueToDowntime(const Effect* lag) {
    return std::ranges::any_of(lag->causes, [lag](const Cause& cause) {
        return cause.node == lag->symptom.node && cause.kind <= CauseKind::BadConfiguration;
    });
}

QString IncidentText::titleOfLags() const {
    NodeSet servers;
    for (const Effect* effect : effectsOfMainType())
        servers.insert(effect->symptom.node);

    const Symptom& symptom = m_incident.mainEffect().symptom;
    const QString list = nodeListPhrase(servers);
    if (m_run.logs && servers.size() == 1) {
        const QString server = serverName(symptom.node);
        const std::vector<Cause>& causes = m_incident.mainEffect().causes;
        const auto isUnreachable = [&symptom](const Cause& each) {
            return each.kind == CauseKind::PeerUnreachable && each.node == symptom.node;
        };
        if (!symptom.as<Lag>()->leader)
            return tr("%1 had fsyncs of up to %2").arg(server, durationText(longestEffect()));
        if (!causes.empty() && std::ranges::all_of(causes, isUnreachable))
            return tr("%1 was not seen in service").arg(server);
        if (symptom.isOngoing()) return tr("%1 was not seen in service after %2").arg(server, time(symptom.start));
        if (isOnlyGlimpsed(symptom)) return tr("%1 was out of service").arg(server);
        return tr("%1 was out of service for %2").arg(server, durationOf(longestOfMainType()));
    }
    if (m_run.logs || std::ranges::all_of(effectsOfMainType(), isDueToDowntime)) {
        if (servers.size() > 1 && m_run.logs) return tr("Servers %1 were not seen in service").arg(list);
        if (servers.size() > 1) return tr("Servers %1 went out of service").arg(list);
        if (lasts(symptom.end)) return tr("Server %1 has been out of service since %2").arg(list, time(symptom.start));
        return tr("Server %1 was out of service for %2").arg(list, durationOf(symptom.start, symptom.end));
    }

    if (servers.size() > 1) return tr("Servers %1 fell behind").arg(list);
    if (lasts(symptom.end)) return tr("Server %1 has been behind since %2").arg(list, time(symptom.start));
    return tr("Server %1 was behind for %2").arg(list, durationOf(symptom.start, symptom.end));
}

QString IncidentText::titleOfGrowth() const {
    const Growth& growth = *m_incident.mainEffect().symptom.as<Growth>();
    const QString program = HistoryText::labeledProgram(growth.client);

    switch (growth.resource) {
        case Resource::Sessions:
            return tr("%1 kept opening sessions").arg(program);
        case Resource::Watches:
            return tr("%1 kept adding watches").arg(program);
        case Resource::Znodes:
            break;
    }
    return tr("%1 kept creating znodes").arg(program);
}

// --- Summary ---------------------------------------------------------------------------------------------------------

QString IncidentText::summary() const {
    const Effect& effect = m_incident.mainEffect();
    const Symptom& symptom = effect.symptom;
    if (const auto* loss = symptom.as<DataLoss>()) {
        return tr("The cluster has lost its last write, %1. Earlier writes may be missing too.")
            .arg(RequestText::txnId(loss->lastWrite, m_run));
    }
    if (m_incident.isRollingRestart) {
        const QString planned = tr("That is a planned rolling restart.");
        if (!symptom.as<Outage>()) return planned;
        return paragraphOf({planned, tr("Writes stopped for up to %1.").arg(durationOf(longestOfMainType()))});
    }
    if (const auto* start = symptom.as<Downtime>()) return describeFailedStart(*start);
    if (const auto* herd = symptom.as<Herd>()) return describeHerd(*herd);
    if (symptom.as<Misconfiguration>()) return describeMisconfiguration(symptom);
    if (symptom.as<Growth>()) return describeGrowth(symptom);
    if (const auto* refusals = symptom.as<Refusals>()) return describeRefusals(*refusals);
    if (const auto* failed = symptom.as<FailedRequests>()) return describeFailures(*failed);
    if (symptom.as<Gap>()) return tr("The recorder had stalled. Incidents of this time may be missing.");

    if (m_run.logs && symptom.as<Lag>() && !symptom.as<Lag>()->leader) return tr("Its disk was slow.");

    if (const Effect* disruption = titleDisruption()) return summaryOfDisruption(*disruption);

    QStringList sentences = CauseText(effect, m_run).summary();
    if (symptom.as<Outage>() && effectsOfMainType().size() > 1)
        sentences.prepend(tr("One began at %1.").arg(time(symptom.start)));
    if (effect.causes.empty()) sentences << unknownCause(effect);
    if (effect.outlastsCauses) sentences << tr("That does not explain the duration.");
    if (const auto* expiry = symptom.as<Expiry>();
        expiry && !expiry->isForced && expiry->requestedTimeout > expiry->timeout)
        sentences << HistoryText::timeoutLimit(expiry->timeout, expiry->requestedTimeout);

    const auto* outage = symptom.as<Outage>();
    if (outage && outage->nextLeader) {
        const bool isSame = outage->nextLeader == symptom.node;
        sentences << (isSame ? tr("Server %1 was elected again.") : tr("Server %1 took over."))
                         .arg(toQString(outage->nextLeader));
    }
    if (symptom.as<Lag>() && effectsOfMainType().size() == 1) sentences << catchUpOf(*symptom.as<Lag>());

    const std::vector<const Effect*> disruptions = m_incident.disruptions();
    if (!disruptions.empty())
        sentences << tr("%1.", "a sentence").arg(DisruptionText(*disruptions.front(), m_run).title());
    return paragraphOf(outage ? sentences + aftermath() : sentences);
}

QString IncidentText::summaryOfDisruption(const Effect& effect) const {
    const DisruptionText text(effect, m_run);
    const Effect* expiry = m_incident.expiryOf(effect.symptom.as<Disruption>()->session);

    QStringList out = text.reason();
    if (expiry && expiry->causes.empty()) out << unknownCause(*expiry);
    if (expiry) out << CauseText(*expiry, m_run).summary();
    if (!expiry && hasServerCause(effect)) out = CauseText(effect, m_run).summary() + out;
    out << text.overlapInBrief();

    const int otherCount = static_cast<int>(m_incident.disruptions().size()) - 1;
    if (otherCount > 0) out << tr("The incident has %n more such event(s).", nullptr, otherCount);
    return paragraphOf(out);
}

QString IncidentText::disconnectedClients() const {
    constexpr qsizetype MaxNamed = 10;
    QStringList names;
    for (const ClientProcess& client : m_incident.disconnected.clients)
        names << HistoryText::process(client);
    if (names.isEmpty()) return {};

    const QString list = QLocale().createSeparatedList(names.mid(0, MaxNamed));
    if (names.size() <= MaxNamed) return tr("It disconnected %1.").arg(list);
    return (m_incident.disconnected.hasMore ? tr("It disconnected more than %1 clients, including %2.")
                                            : tr("It disconnected %1 clients, including %2."))
        .arg(QString::number(names.size()), list);
}

/// A server can stay away long after an outage, and for another reason.
QStringList IncidentText::aftermath() const {
    constexpr std::size_t MaxOtherCauses = 2;
    const Effect& main = m_incident.mainEffect();
    QStringList out;
    std::vector<Cause> causes = main.causes;
    for (const Effect& other : m_incident.effects) {
        if (!other.symptom.as<Lag>()) continue;

        if (m_run.logs) addNew(causes, other.causes);
        if (!main.symptom.isOngoing() && lasts(other.symptom.end))
            out << tr("Writes work again, but server %1 is still out of service.").arg(toQString(other.symptom.node));
    }

    causes.erase(causes.begin(), causes.begin() + std::ssize(main.causes));
    causes.resize(std::min(causes.size(), MaxOtherCauses));
    if (!causes.empty())
        out << tr("Also around that time: %1").arg(paragraphOf(CauseText(main, m_run).summaryOf(causes)));
    return out;
}

/// Without a cause, the line that shows the effect is still the most that can be said.
QString IncidentText::unknownCause(const Effect& effect) const {
    const Symptom& symptom = effect.symptom;
    if (symptom.citations.empty())
        return effect.isInGap ? tr("The cause was not recorded.") : tr("The cause is unknown.");
    if (const auto* expiry = symptom.as<Expiry>())
        return tr("Nothing was heard from the client for %1. The logs do not show whether it or a server was at fault.")
            .arg(durationText(expiry->timeout));

    const auto weightOf = [](const Citation& each) {
        return std::pair(each.reportsTrouble, !rootCauseOf(each.text).empty());
    };
    const Citation& line = *std::ranges::max_element(symptom.citations, {}, weightOf);

    const QString unknown = tr("The logs do not show the cause.");
    if (!line.reportsTrouble)
        return paragraphOf({tr("%1 kept looking for a leader.").arg(serverName(line.server)), unknown});

    constexpr qsizetype MaxQuoteLength = 240;
    const bool isItsOwnCause = line.text.contains("accepted epoch");
    return paragraphOf(
        {tr("%1 logged \"%2\".").arg(serverName(line.server), HistoryText::quoted(line.text, MaxQuoteLength).trimmed()),
         isItsOwnCause ? ErrorText::explanation(line.text) : unknown});
}

QString IncidentText::describeFailedStart(const Downtime& start) {
    QStringList out{ErrorText::meaning(errorKindOf(start.error)),
                    tr("The error is \"%1\".").arg(ErrorText::decidingPart(start.error))};
    if (start.mayRetry) out << tr("The log does not show whether a later attempt succeeded.");
    if (start.attemptCount > 1) out << tr("That happened at %1 starts in a row.").arg(start.attemptCount);
    return paragraphOf(out);
}

// --- Effects ---------------------------------------------------------------------------------------------------------

QString IncidentText::describe(const Effect& effect) const {
    const Symptom& symptom = effect.symptom;
    if (symptom.as<Outage>()) return describeOutage(effect);
    if (symptom.as<Expiry>()) return describeExpiry(effect);
    if (symptom.as<Disruption>()) return DisruptionText(effect, m_run).story();
    if (symptom.as<Lag>()) return describeLag(effect);
    if (symptom.as<SlowRequests>()) return describeSlowRequests(symptom);

    const QString start = time(symptom.start);
    const QString period = periodOf(symptom.start, symptom.end);
    if (const auto* failure = symptom.as<Downtime>())
        return paragraphOf(
            {tr("%1 logged the error at %2, before it served any client.").arg(serverName(symptom.node), start),
             describeFailedStart(*failure)});
    if (const auto* loss = symptom.as<DataLoss>()) {
        return paragraphOf(
            {tr("At %1, server %2 became the leader without %3, the cluster's last write. Earlier "
                "writes may be missing too.")
                 .arg(start, toQString(symptom.node), RequestText::txnId(loss->lastWrite, m_run)),
             tr("This happens if the data files of a quorum are deleted, damaged or replaced with an older "
                "backup. If that was not intended, stop the cluster before clients write to it, and restore the "
                "files. Otherwise, stop and start the cluster to accept the loss.")});
    }
    if (const auto* herd = symptom.as<Herd>()) {
        return paragraphOf(
            {tr("At %1, one change by %2 sent a watch event to %3 sessions.")
                 .arg(start, HistoryText::process(herd->writer), QString::number(herd->sessionCount)),
             describeHerd(*herd),
             tr("All of these clients wake up at once, and usually send new requests. In a lock or an election, "
                "each client should watch only the znode before its own.")});
    }
    if (symptom.as<Misconfiguration>())
        return paragraphOf({describeMisconfiguration(symptom), tr("That first showed at %1.").arg(start)});
    if (symptom.as<Growth>()) return paragraphOf({tr("The growth began at %1.").arg(start), describeGrowth(symptom)});
    if (const auto* refusals = symptom.as<Refusals>()) {
        const QString pattern =
            isRejectedByClient(*refusals)
                ? tr("%1, %2 did not accept the server's side of the TLS handshake.")
                : tr("%1, the servers refused %2 at least %n time(s).", nullptr, countOf(refusals->count));
        return paragraphOf({pattern.arg(period, HistoryText::process(refusals->client)), describeRefusals(*refusals),
                            tr("The last reason was \"%1\".").arg(HistoryText::quoted(refusals->message))});
    }
    if (const auto* failed = symptom.as<FailedRequests>()) {
        return paragraphOf({tr("%1, at least %2 requests of %3 failed.")
                                .arg(period, QString::number(failed->count), HistoryText::process(failed->client)),
                            describeFailures(*failed)});
    }
    return tr("%1, the messages, fsyncs and requests of server %2 were not recorded, because the recorder had stalled. "
              "Incidents of this time may be missing.")
        .arg(period, toQString(symptom.node));
}

QString IncidentText::describeOutage(const Effect& effect) const {
    const Symptom& symptom = effect.symptom;
    const Outage& outage = *symptom.as<Outage>();
    QStringList out;
    if (lasts(symptom.end)) {
        out << tr("The cluster has not been able to commit a write since %1.").arg(time(symptom.start));
    } else if (!symptom.knownUntil.isNever()) {
        out << tr("%1, the cluster could not commit a write. The logs do not show whether that lasted longer.")
                   .arg(periodOf(symptom.start, symptom.knownUntil));
    } else if (isUntimedElection(effect)) {
        out << tr("An election ended at %1.").arg(time(symptom.end));
    } else {
        out << tr("%1, the cluster could not commit a write for about %2.")
                   .arg(periodOf(symptom.start, symptom.end), durationOf(symptom.start, symptom.end));
    }

    if (outage.lacksQuorum && m_run.logs) out << tr("Too few voters could reach each other to form a quorum.");
    if (outage.lacksQuorum && !m_run.logs)
        out << tr("Too few of the %n voter(s) could reach each other to form a quorum.", nullptr, outage.voters.size());
    if (!outage.nextLeader) return paragraphOf(out);

    const QString next = toQString(outage.nextLeader);
    if (!symptom.node && m_run.logs) return paragraphOf(out << tr("Server %1 took over.").arg(next));
    if (!symptom.node) return paragraphOf(out << tr("Server %1 became the first leader.").arg(next));
    if (outage.nextLeader == symptom.node) return paragraphOf(out << tr("Server %1 was elected again.").arg(next));
    return paragraphOf(out << tr("Server %1 replaced server %2 as the leader.").arg(next, toQString(symptom.node)));
}

QString IncidentText::describeExpiry(const Effect& effect) const {
    const Symptom& symptom = effect.symptom;
    const Expiry& expiry = *symptom.as<Expiry>();
    // A follower expires its local sessions itself.
    const QString pattern =
        m_run.logs ? tr("At %1, session %2 of %3 expired.") : tr("At %1, the leader expired session %2 of %3.");
    QStringList out{pattern.arg(time(symptom.end), toQString(expiry.session), HistoryText::process(expiry.client))};
    if (expiry.count > 1) out << tr("%n more session(s) expired.", nullptr, countOf(expiry.count - 1));

    const bool isServersFault = std::ranges::any_of(effect.causes, [](const Cause& each) { return bool(each.node); });
    if (!expiry.triedServers.empty()) {
        out << (expiry.triedServers.size() == 1 ? tr("The client failed to resume the session on server %1.")
                                                : tr("The client failed to resume the session on servers %1."))
                   .arg(nodeListPhrase(expiry.triedServers));
    } else if (isServersFault && m_run.logs) {
        out << tr("A fault of the servers coincided with its timeout of %1.").arg(durationText(expiry.timeout));
    } else if (isServersFault) {
        out << tr("Its server, %1, could not renew the session, and the client did not reach another server within %2.")
                   .arg(toQString(symptom.node), durationText(expiry.timeout));
    }
    if (!expiry.isForced) out << HistoryText::timeoutLimit(expiry.timeout, expiry.requestedTimeout);

    const QString ephemeral = expiry.ephemerals.empty() ? QString() : HistoryText::path(expiry.ephemerals.front());
    if (expiry.ephemeralCount == 1) out << tr("Its ephemeral znode %1 was deleted.").arg(ephemeral);
    if (expiry.ephemeralCount > 1)
        out << tr("Its %1 ephemeral znodes, such as %2, were deleted.")
                   .arg(QString::number(expiry.ephemeralCount), ephemeral);
    if (!expiry.returnedAt.isNever())
        out << tr("The client learned of the expiry when it reconnected at %1.").arg(time(expiry.returnedAt));
    return paragraphOf(out);
}

QString IncidentText::describeLag(const Effect& effect) const {
    const Symptom& symptom = effect.symptom;
    const QString server = toQString(symptom.node);
    const bool hasLeft = m_run.logs ? static_cast<bool>(symptom.as<Lag>()->leader) : isDueToDowntime(&effect);
    if (lasts(symptom.end)) {
        const QString state =
            hasLeft ? tr("Server %1 has been out of service since %2.") : tr("Server %1 has been behind since %2.");
        return state.arg(server, time(symptom.start));
    }

    if (m_run.logs && hasLeft && symptom.isOngoing())
        return tr("%1, no log shows server %2 in service.").arg(periodOf(symptom.start, symptom.end), server);
    if (!symptom.knownUntil.isNever())
        return tr("%1, server %2 was out of service. The logs do not show whether that lasted longer.")
            .arg(periodOf(symptom.start, symptom.knownUntil), server);

    const QString pattern = hasLeft ? tr("%1, server %2 was out of service.") : tr("%1, server %2 was behind.");
    return paragraphOf({pattern.arg(periodOf(symptom.start, symptom.end), server), catchUpOf(*symptom.as<Lag>())});
}

QString IncidentText::catchUpOf(const Lag& lag) {
    const int count = countOf(lag.missedTxns);
    switch (lag.catchUp) {
        case CatchUp::Backlog:
            return tr("It caught up without leaving the ensemble.");
        case CatchUp::Diff:
            return tr("It caught up with a DIFF of %n transaction(s).", nullptr, count);
        case CatchUp::Trunc:
            return tr("It discarded uncommitted transactions (TRUNC), and received %n newer one(s).", nullptr, count);
        case CatchUp::Snapshot:
            return tr("It caught up with a snapshot of the whole tree.");
        case CatchUp::Entries:
            return tr("It rejoined, and caught up from the leader's log.");
        case CatchUp::None:
            break;
    }
    return {};
}

QString IncidentText::describeSlowRequests(const Symptom& symptom) const {
    const SlowRequests& slow = *symptom.as<SlowRequests>();
    const QString period = periodOf(symptom.start, symptom.end);
    const QString operation = RequestText::operation(slow.slowest);
    const QString client = HistoryText::process(slow.slowest.client);
    if (slow.slowest.end == RequestEnd::Pending)
        return (lasts(symptom.end) ? tr("%1, %2 from %3 has had no response.") : tr("%1, %2 from %3 had no response."))
            .arg(period, operation, client);

    QStringList out;
    const std::uint64_t count = slow.writeCount + slow.otherCount;
    if (count == 1) {
        out << tr("%1, %2 from %3 took %4.")
                   .arg(periodOf(slow.slowest.receivedAt, slow.slowest.endTime()), operation, client,
                        durationText(slow.slowest.latency));
    } else {
        out << tr("%1, %2 requests took at least %3.")
                   .arg(period, QString::number(count), durationText(SlowRequestTime))
            << tr("The slowest was %1 from %2.").arg(operation, client);
    }

    if (slow.slowest.end == RequestEnd::Aborted) out << tr("It lost its connection without a response.");
    return paragraphOf(out);
}

QString IncidentText::describeMisconfiguration(const Symptom& symptom) {
    const NodeId peer = symptom.as<Misconfiguration>()->peer;
    if (peer == symptom.node)
        return tr("A second server uses the myid %1, or the address of another server leads back to server %1.")
            .arg(toQString(peer));
    return tr("Server %1 does not have server %2 in its list, but another server does.")
        .arg(toQString(symptom.node), toQString(peer));
}

QString IncidentText::describeHerd(const Herd& herd) {
    const bool isAboutChildren = herd.event == tree::WatchEventType::NodeChildrenChanged;
    const QString pattern =
        isAboutChildren ? tr("All of them watched the children of %1.") : tr("All of them watched %1.");
    QString watched = pattern.arg(HistoryText::quoted(herd.path));
    if (herd.watcher.key().empty()) return watched;
    return paragraphOf({watched, tr("They belong to %1.").arg(HistoryText::process(herd.watcher))});
}

QString IncidentText::describeGrowth(const Symptom& symptom) const {
    const Growth& growth = *symptom.as<Growth>();
    const QString process = HistoryText::process(growth.client);
    const QString added = QString::number(growth.added);
    const QString duration = durationOf(symptom.start, symptom.end);
    const QString total = QString::number(growth.total);

    switch (growth.resource) {
        case Resource::Sessions:
            return tr("%1 opened %2 sessions in %3 without closing them, for a total of %4.")
                .arg(process, added, duration, total);
        case Resource::Watches:
            return tr("%1 added %2 watches in %3 that did not fire, for a total of %4.")
                .arg(process, added, duration, total);
        case Resource::Znodes:
            break;
    }
    return tr("%1 created %2 znodes in %3 that nobody deleted.").arg(process, added, duration);
}

QString IncidentText::describeRefusals(const Refusals& refusals) const {
    using enum RefusalReason;
    switch (refusals.reason) {
        case Sasl:
            return tr("It asked for SASL, which Quorumscope's servers do not support.");
        case Tls:
            if (m_run.logs && refusals.message.contains("NotSslRecord"))
                return tr("It did not use TLS on a port that requires it.");
            if (m_run.logs)
                return tr("Its TLS handshake failed with \"%1\".").arg(ErrorText::decidingPart(refusals.message));
            return tr("It asked for TLS, which Quorumscope's servers do not support.");
        case Authentication:
            if (!m_run.logs) return tr("Its authentication failed.");
            return tr("Its authentication failed with \"%1\".").arg(ErrorText::decidingPart(refusals.message));
        case ConnectionLimit:
            if (refusals.limit == 0) return tr("It exceeded the limit on connections.");
            return tr("Its address had reached maxClientCnxns, which is %1.").arg(refusals.limit);
        case OversizedRequest:
            if (refusals.limit == 0)
                return tr("It sent a request of %1 bytes, which is more than jute.maxbuffer.").arg(refusals.size);
            return tr("It sent a request of %1 bytes, but the server's jute.maxbuffer is %2 bytes.")
                .arg(refusals.size)
                .arg(refusals.limit);
        case WatchLimit:
            return tr("It exceeded the limit on watches.");
        case ForeignZxid:
            return tr(
                "It has seen a zxid that this cluster has not reached, so it was connected to another cluster, or to "
                "this one before its data was reset. Restart the client.");
        case MalformedRequest:
            break;
    }

    const QString sender = ErrorText::senderOf(refusals.size);
    if (refusals.isAtPeerPort)
        return paragraphOf({tr("It is no ZooKeeper server, but connected to the election port."), sender});
    return sender.isEmpty() ? tr("Its requests were malformed.") : sender;
}

QString IncidentText::describeFailures(const FailedRequests& failed) {
    const QString operation = RequestText::operation({.opcode = failed.opcode, .path = failed.path});
    if (failed.error != tree::ErrorCode::Ok)
        return tr("They returned %1. The last was %2.").arg(toQString(failed.error), operation);

    return tr("The response to %1 had %2 bytes, and the client dropped its connection each time. A Java client accepts "
              "only "
              "jute.maxbuffer bytes, which is %3 by default.")
        .arg(operation, QString::number(failed.oversizedBytes), QString::number(codec::MaxRequestFrameBytes));
}

// --- The whole explanation -------------------------------------------------------------------------------------------

QString IncidentText::injectedFaults() const {
    if (m_incident.injectedFaults.empty()) return tr("Quorumscope injected no related fault.");

    QStringList out;
    const std::size_t count = std::min(m_incident.injectedFaults.size(), MaxMentionedFaults);
    for (const Symptom& fault : std::span(m_incident.injectedFaults).first(count)) {
        const QString command = HistoryText::quoted(fault.as<FaultCommand>()->command);
        out << tr("Quorumscope ran the command \"%1\" at %2.").arg(command, time(fault.start));
    }
    if (const std::size_t rest = m_incident.injectedFaults.size() - count)
        out << tr("It injected %n more fault(s).", nullptr, countOf(rest));
    return paragraphOf(out);
}

QString IncidentText::limitsOfEvidence(const Effect& effect) const {
    if (m_run.logs)
        return effect.symptom.as<Outage>() ? tr("Logs do not show requests, so the effect on clients is unknown.")
                                           : QString();
    if (m_run.settings.coverage.isComplete()) return {};

    return tr(
        "These are Apache ZooKeeper's servers. Quorumscope sees their processes, their network traffic and the "
        "errors in their logs, but not their fsyncs, timers or garbage collection.");
}

QStringList IncidentText::paragraphs(const Effect& effect, const std::vector<Citation>& cited) const {
    const bool explainsItself =
        effect.symptom.as<Downtime>() || (effect.symptom.as<Disruption>() && !hasServerCause(effect));
    QStringList evidence = explainsItself ? QStringList() : CauseText(effect, m_run).evidence(cited);
    const bool needsCause = isOneOf<Outage, Expiry, SlowRequests, Lag>(effect.symptom.detail);
    if (needsCause && effect.isInGap) {
        evidence << tr(
            "The recording has a gap at that time, so it shows neither the cause nor when the trouble began.");
    } else if (needsCause && m_run.logs && (effect.causes.empty() || effect.outlastsCauses)) {
        evidence << (effect.causes.empty() ? tr("The logs do not show the cause.")
                                           : tr("The logs do not show why the servers did not recover sooner."));
    } else if (needsCause && effect.causes.empty()) {
        evidence << tr("The cause is unknown. No process, disk or link shows a fault that explains it.");
    } else if (effect.outlastsCauses) {
        evidence << tr("The servers should have recovered sooner. The recording does not show why they did not.");
    }

    QStringList out{paragraphOf({describe(effect), marksOf(effect.symptom.citations, cited)}), paragraphOf(evidence)};
    if (!m_incident.alsoPresent.empty() && &effect == &m_incident.mainEffect())
        out << tr("Also present: %1").arg(paragraphOf(CauseText(effect, m_run).summaryOf(m_incident.alsoPresent)));
    if ((needsCause || effect.symptom.as<Disruption>()) && !m_run.logs) out << injectedFaults();
    if (needsCause) out << limitsOfEvidence(effect);

    const bool isApacheFault =
        !m_run.settings.coverage.isComplete() && m_incident.injectedFaults.empty() && !m_incident.isRollingRestart;
    if (isApacheFault) out << paragraphOf(AdviceText::of(effect));
    out.removeAll(QString());
    return out;
}

std::vector<const Effect*> IncidentText::describedConsequences() const {
    std::vector<const Effect*> out;
    std::vector<const Effect*> others;
    for (const Effect& effect : std::span(m_incident.effects).subspan(1)) {
        if (effect.symptom.as<Disruption>()) continue;

        if (effect.symptom.as<Expiry>()) {
            if (out.size() < MaxDescribedExpiries) out.push_back(&effect);
        } else if (others.size() < MaxDescribedEffects && !restatesCause(effect, m_incident.mainEffect())) {
            others.push_back(&effect);
        }
    }
    out.append_range(others);
    return out;
}

std::vector<Citation> IncidentText::citations(const Effect* effect) const {
    const Effect& main = effect ? *effect : m_incident.mainEffect();
    std::vector<Citation> out;
    const auto add = [&out](const std::vector<Citation>& more) {
        for (const Citation& each : more)
            if (!std::ranges::contains(out, each)) out.push_back(each);
    };

    add(main.symptom.citations);
    for (const Cause& cause : main.causes)
        add(cause.citations);
    for (const Effect* consequence : effect ? std::vector<const Effect*>() : describedConsequences())
        add(consequence->symptom.citations);

    std::ranges::stable_sort(out, {}, &Citation::at);
    return out;
}

IncidentReport IncidentText::report(const Effect* effect) const {
    IncidentReport out{.citations = citations(effect)};
    out.paragraphs = effect ? paragraphs(*effect, out.citations) : paragraphsOfAll(out.citations);

    const Expiry* expiry = effect ? effect->symptom.as<Expiry>() : nullptr;
    for (const Effect* each : m_incident.disruptions())
        if (expiry && each->symptom.as<Disruption>()->session == expiry->session)
            out.paragraphs.prepend(describe(*each));
    return out;
}

QStringList IncidentText::paragraphsOfAll(const std::vector<Citation>& cited) const {
    const std::vector<const Effect*> described = describedConsequences();
    QStringList consequences;
    for (const Effect* effect : described)
        consequences << describe(*effect) << marksOf(effect->symptom.citations, cited);

    std::vector<const Effect*> disruptions = m_incident.disruptions();
    disruptions.resize(std::min(disruptions.size(), MaxDescribedDisruptions));

    int expiryCount = 0;
    int otherCount = 0;
    for (const Effect& effect : std::span(m_incident.effects).subspan(1)) {
        if (std::ranges::contains(described, &effect) || restatesCause(effect, m_incident.mainEffect())) continue;
        if (std::ranges::contains(disruptions, &effect)) continue;

        const auto* expiry = effect.symptom.as<Expiry>();
        if (expiry) expiryCount += countOf(expiry->count);
        if (!expiry) ++otherCount;
    }
    if (expiryCount > 0) consequences << tr("%n more session(s) expired.", nullptr, expiryCount);
    if (otherCount > 0) consequences << tr("The incident had %n more effect(s).", nullptr, otherCount);

    // The consequences follow the main effect and its causes.
    constexpr qsizetype MainParagraphCount = 2;
    QStringList out = paragraphs(m_incident.mainEffect(), cited);
    QString leading;
    QStringList added{disconnectedClients(), paragraphOf(consequences)};
    for (const Effect* effect : disruptions) {
        if (effect == &m_incident.mainEffect()) continue;

        // The story of the title comes first.
        if (effect == titleDisruption()) leading = describe(*effect);
        if (effect != titleDisruption()) added << describe(*effect);
    }

    const qsizetype place = std::min(MainParagraphCount, out.size());
    out = QStringList{leading} + out.first(place) + added + out.sliced(place);
    out.removeAll(QString());
    return out;
}

}  // namespace qs::model
