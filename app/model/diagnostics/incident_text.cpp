#include "app/model/diagnostics/incident_text.h"

#include <algorithm>
#include <utility>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/diagnostics/request_text.h"

namespace qs::model {

using namespace Qt::StringLiterals;
using namespace analysis;

namespace {

/// An incident can have thousands of effects, such as the sessions that one outage has expired.
constexpr std::size_t MaxDescribedExpiries = 2;
constexpr std::size_t MaxDescribedEffects = 6;
constexpr std::size_t MaxMentionedFaults = 5;

/// The argument of a plural form.
int countOf(std::uint64_t count) {
    return static_cast<int>(std::min<std::uint64_t>(count, INT_MAX));
}

/// Chinese has no spaces between sentences.
QString joinSentences(QStringList sentences) {
    sentences.removeAll(QString());
    QString out;
    for (const QString& sentence : sentences) {
        if (!out.isEmpty() && !out.endsWith(u'。')) out += u' ';
        out += sentence;
    }
    return out;
}

/// Whether there are several causes, and all are disks that were about equally slow.
bool areAlikeDisks(const std::vector<Cause>& causes) {
    const auto isAlike = [&causes](const Cause& each) {
        const std::int64_t first = causes.front().longest.us;
        const bool isCertain = each.kind == CauseKind::SlowDisk && !each.alternative && each.usual != VirtualTime{};
        return isCertain && 2 * std::abs(each.longest.us - first) < first;
    };
    return causes.size() > 1 && std::ranges::all_of(causes, isAlike);
}

/// Whether the effect is only the slow disk that is among the causes of `main` anyway.
bool restatesCause(const Effect& effect, const Effect& main) {
    const auto* lag = effect.symptom.as<Lag>();
    const auto isItsDisk = [&effect](const Cause& each) {
        return each.kind == CauseKind::SlowDisk && each.node == effect.symptom.node;
    };
    return lag && !lag->leader && std::ranges::any_of(main.causes, isItsDisk);
}

/// Whether the recording shows the end of the outage, but not when the writes stopped.
bool isUntimedElection(const Effect& effect) {
    const Symptom& symptom = effect.symptom;
    if (!symptom.as<Outage>() || symptom.isOngoing()) return false;
    return effect.isInGap || symptom.start == symptom.end;
}

/// Whether `links` also has the opposite direction of `link`.
bool hasReverse(const std::vector<Cause>& links, const Cause& link) {
    return std::ranges::any_of(links,
                               [&link](const Cause& each) { return each.node == link.peer && each.peer == link.node; });
}

QString programOrClient(const ClientProcess& client, const QString& unknown) {
    const QString program = HistoryText::program(client);
    return program.isEmpty() ? unknown : program;
}

}  // namespace

QString IncidentText::label(IncidentKind kind) {
    switch (kind) {
        case IncidentKind::NoQuorum:
            return tr("No quorum");
        case IncidentKind::LeaderChanged:
            return tr("Leader changed");
        case IncidentKind::NoLeader:
            return tr("No leader");
        case IncidentKind::SessionExpired:
            return tr("Session expired");
        case IncidentKind::SlowRequests:
            return tr("Slow requests");
        case IncidentKind::ServerBehind:
            return tr("Server behind");
        case IncidentKind::Herd:
            return tr("Herd");
        case IncidentKind::Growth:
            return tr("Growth");
        case IncidentKind::Refusals:
            return tr("Client refused");
        case IncidentKind::Gap:
            break;
    }
    return tr("Not recorded");
}

QString IncidentText::durationOf(VirtualTime start, VirtualTime end) const {
    return durationText(std::max(std::min(end, m_run.now) - start, VirtualTime{}));
}

QString IncidentText::periodOf(VirtualTime start, VirtualTime end) const {
    if (end.isNever()) return tr("Since %1").arg(time(start));
    if (time(start) == time(end)) return tr("At %1").arg(time(start));
    return tr("From %1 to %2").arg(time(start), time(end));
}

std::vector<const Effect*> IncidentText::effectsLike(const Effect& effect) const {
    std::vector<const Effect*> out;
    for (const Effect& each : m_incident.effects)
        if (each.symptom.detail.index() == effect.symptom.detail.index()) out.push_back(&each);
    return out;
}

bool IncidentText::hasKnownDuration() const {
    return !isUntimedElection(m_incident.mainEffect());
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
    const QString duration = durationOf(symptom.start, symptom.end);
    if (symptom.as<Outage>()) {
        const std::size_t count = effectsLike(m_incident.mainEffect()).size();
        if (!hasKnownDuration()) return tr("There was an election");
        if (symptom.isOngoing()) return tr("No writes since %1").arg(time(symptom.start));
        return count == 1 ? tr("No writes for %1").arg(duration)
                          : tr("%1 outages of up to %2").arg(QString::number(count), duration);
    }

    if (symptom.as<Expiry>()) return titleOfExpiries();
    if (symptom.as<SlowRequests>()) return titleOfSlowRequests();
    if (symptom.as<Lag>()) return titleOfLags();
    if (symptom.as<Growth>()) return titleOfGrowth();

    if (const auto* herd = symptom.as<Herd>()) {
        if (herd->changeCount == 1) return tr("One change notified %1 sessions").arg(herd->sessionCount);
        return tr("%1 changes each notified up to %2 sessions").arg(herd->changeCount).arg(herd->sessionCount);
    }
    if (const auto* refusals = symptom.as<Refusals>())
        return tr("%1 was refused %2 times")
            .arg(programOrClient(refusals->client, tr("A client")), QString::number(refusals->count));

    return tr("The recording has a gap of %1").arg(durationOf(m_incident.start, m_incident.end));
}

QString IncidentText::titleOfExpiries() const {
    const std::vector<const Effect*> effects = effectsLike(m_incident.mainEffect());
    const Expiry& expiry = *effects.front()->symptom.as<Expiry>();
    const QString program = HistoryText::program(expiry.client);

    if (effects.size() > 1) {
        const auto isOfSameProcess = [&expiry](const Effect* each) {
            return each->symptom.as<Expiry>()->client.key() == expiry.client.key();
        };
        const QString count = QString::number(effects.size());
        if (program.isEmpty() || !std::ranges::all_of(effects, isOfSameProcess))
            return tr("%1 sessions expired").arg(count);
        return tr("%1 sessions of %2 expired").arg(count, program);
    }

    if (program.isEmpty()) return tr("Session %1 expired").arg(toQString(expiry.session));
    if (expiry.ephemeralCount == 1) return tr("%1 lost %2").arg(program, HistoryText::quoted(expiry.firstEphemeral));
    return tr("The session of %1 expired").arg(program);
}

QString IncidentText::titleOfSlowRequests() const {
    std::uint64_t writeCount = 0;
    std::uint64_t otherCount = 0;
    for (const Effect* effect : effectsLike(m_incident.mainEffect())) {
        writeCount += effect->symptom.as<SlowRequests>()->writeCount;
        otherCount += effect->symptom.as<SlowRequests>()->otherCount;
    }

    const TracedRequest& slowest = *slowestRequest();
    if (slowest.end == RequestEnd::Pending)
        return tr("Requests have been waiting since %1").arg(time(slowest.receivedAt));

    const QString latency = durationText(slowest.latency);
    const QString count = QString::number(writeCount + otherCount);
    if (writeCount + otherCount == 1)
        return (writeCount == 1 ? tr("One write took %1") : tr("One request took %1")).arg(latency);
    return (otherCount == 0 ? tr("%1 writes took up to %2") : tr("%1 requests took up to %2")).arg(count, latency);
}

QString IncidentText::titleOfLags() const {
    NodeSet servers;
    for (const Effect* effect : effectsLike(m_incident.mainEffect()))
        servers.insert(effect->symptom.node);

    const Symptom& symptom = m_incident.mainEffect().symptom;
    const QString list = nodeListPhrase(servers);
    if (servers.size() > 1) return tr("Servers %1 fell behind").arg(list);
    if (symptom.isOngoing()) return tr("Server %1 has been behind since %2").arg(list, time(symptom.start));
    return tr("Server %1 was behind for %2").arg(list, durationOf(symptom.start, symptom.end));
}

QString IncidentText::titleOfGrowth() const {
    const Growth& growth = *m_incident.mainEffect().symptom.as<Growth>();
    const QString program = HistoryText::program(growth.client);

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

// --- Causes in brief -------------------------------------------------------------------------------------------------

QString IncidentText::summary() const {
    const Effect& effect = m_incident.mainEffect();
    const Symptom& symptom = effect.symptom;
    if (const auto* herd = symptom.as<Herd>()) return describeHerd(*herd);
    if (symptom.as<Growth>()) return describeGrowth(symptom);
    if (const auto* refusals = symptom.as<Refusals>()) return describeRefusals(*refusals);
    if (symptom.as<Gap>()) return tr("The recorder had stalled. Incidents of this time may be missing.");

    QStringList sentences = causesInBrief(effect);
    if (effect.causes.empty())
        sentences << (effect.isInGap ? tr("The cause was not recorded.") : tr("The cause is unknown."));

    const auto* outage = symptom.as<Outage>();
    if (outage && outage->nextLeader) {
        const bool isSame = outage->nextLeader == symptom.node;
        sentences << (isSame ? tr("Server %1 was elected again.") : tr("Server %1 took over."))
                         .arg(toQString(outage->nextLeader));
    }
    if (symptom.as<Lag>() && effectsLike(effect).size() == 1) sentences << catchUpOf(*symptom.as<Lag>());
    return joinSentences(sentences);
}

QStringList IncidentText::causesInBrief(const Effect& effect) const {
    QStringList out;
    std::vector<Cause> links;
    std::vector<Cause> slowLinks;
    NodeSet slowDisks;
    for (const Cause& cause : effect.causes) {
        if (cause.kind == CauseKind::FailedLink && !cause.alternative) {
            links.push_back(cause);
        } else if (cause.kind == CauseKind::SlowLink && !cause.alternative) {
            slowLinks.push_back(cause);
        } else if (cause.kind == CauseKind::SlowDisk && !cause.alternative) {
            slowDisks.insert(cause.node);
        } else {
            out << inBrief(cause, effect);
        }
    }

    if (!links.empty()) out << linksInBrief(links);
    if (slowLinks.size() == 1) out << inBrief(slowLinks.front(), effect);
    if (slowLinks.size() > 1) out << slowLinksInBrief(slowLinks);
    if (slowDisks.size() == 1) out << tr("Server %1 had a slow disk.").arg(nodeListPhrase(slowDisks));
    if (slowDisks.size() > 1) out << tr("Servers %1 had slow disks.").arg(nodeListPhrase(slowDisks));
    out.removeDuplicates();
    return out;
}

QString IncidentText::slowLinksInBrief(const std::vector<Cause>& links) {
    QStringList names;
    for (const Cause& link : links) {
        const bool isTwoWay = hasReverse(links, link);
        if (!isTwoWay || link.node < link.peer)
            names << toQString(link.node) + (isTwoWay ? u'↔' : u'→') + toQString(link.peer);
    }

    names.sort();
    return (names.size() == 1 ? tr("The link %1 was slow.") : tr("The links %1 were slow.")).arg(names.join(u", "_s));
}

QString IncidentText::linksInBrief(const std::vector<Cause>& links) const {
    std::map<NodeId, NodeSet> oneWay;  // By sender.
    std::map<NodeId, NodeSet> bothWays;
    for (const Cause& link : links) {
        auto& group = hasReverse(links, link) ? bothWays : oneWay;
        group[link.node].insert(link.peer);
    }

    // Name the server with the most failed links first, so that an isolated server needs only one sentence.
    QStringList out;
    while (!bothWays.empty()) {
        const auto [server, peers] =
            *std::ranges::max_element(bothWays, {}, [](const auto& each) { return each.second.size(); });
        const QString pattern = peers.size() == 1 ? tr("The link between servers %1 and %2 failed in both directions.")
                                                  : tr("Server %1 was cut off from servers %2.");
        out << pattern.arg(toQString(server), nodeListPhrase(peers));

        bothWays.erase(server);
        for (auto& [other, itsPeers] : bothWays)
            itsPeers.erase(server);
        std::erase_if(bothWays, [](const auto& each) { return each.second.empty(); });
    }
    for (const auto& [sender, receivers] : oneWay) {
        const QString pattern = receivers.size() == 1 ? tr("Messages from server %1 did not reach server %2 in time.")
                                                      : tr("Messages from server %1 did not reach servers %2 in time.");
        out << pattern.arg(toQString(sender), nodeListPhrase(receivers));
    }
    return joinSentences(out);
}

QString IncidentText::ofServerInBrief(const Cause& cause, const Effect& effect) const {
    const bool isLeader = effect.symptom.as<Outage>() && cause.node == effect.symptom.node;
    const QString server = (isLeader ? tr("Server %1, the leader,") : tr("Server %1")).arg(toQString(cause.node));

    switch (cause.kind) {
        case CauseKind::Crashed:
            return tr("%1 exited unexpectedly.").arg(server);
        case CauseKind::Stopped:
            return tr("%1 was stopped.").arg(server);
        case CauseKind::DiskFull:
            return tr("%1 exited because its disk was full.").arg(server);
        case CauseKind::Stalled:
            if (cause.isIntermittent) return tr("%1 ran too slowly to keep up.").arg(server);
            if (cause.end.isNever()) return tr("%1 has been stalled since %2.").arg(server, time(cause.start));
            return tr("%1 stalled for %2.").arg(server, durationOf(cause.start, cause.end));
        case CauseKind::SlowDisk:
            return tr("%1 had a slow disk, or stalled.").arg(server);
        case CauseKind::EpochExhausted:
            return tr("%1 used the last zxid of its epoch.").arg(server);
        default:
            return tr("%1 was not running.").arg(server);
    }
}

QString IncidentText::inBrief(const Cause& cause, const Effect& effect) const {
    const QString from = toQString(cause.node);
    const QString to = toQString(cause.peer);

    switch (cause.kind) {
        case CauseKind::SlowLink:
        case CauseKind::FailedLink:
            if (cause.alternative == CauseKind::Stalled)
                return tr("The link from server %1 to server %2 was slow, or server %3 stalled.")
                    .arg(from, to, toQString(cause.alternativeNode));
            if (cause.alternative)
                return tr("Server %2 was overloaded, or the link from server %1 was slow.").arg(from, to);
            return tr("The link from server %1 to server %2 was slow.").arg(from, to);
        case CauseKind::ConnectionReset:
            return tr("The connection between servers %1 and %2 broke.").arg(from, to);
        case CauseKind::MembersChanged:
            return cause.node ? tr("Server %1 was removed from the ensemble.").arg(from)
                              : tr("The members of the ensemble changed.");
        case CauseKind::Election:
            return tr("There was no leader.");
        case CauseKind::Queue:
            return tr("The servers were busy with earlier requests.");
        case CauseKind::LargeWrites:
            return tr("The servers were busy with large writes.");
        case CauseKind::ClientSilent:
            return tr("The connection was open, but silent for %1. The process was paused or cut off.")
                .arg(durationOf(cause.start, cause.end));
        case CauseKind::ClientLeft:
            if (effect.symptom.as<Expiry>()->wasDisconnectedByServer)
                return tr("The client did not reconnect. It may have been paused or cut off.");
            if (!effect.symptom.node) return tr("No client has connected with this session since the recording began.");
            return tr("The client disconnected without closing its session, and has not returned.");
        case CauseKind::ClientLate:
            if (effect.symptom.as<Expiry>()->wasDisconnectedByServer)
                return tr("The client reconnected too late. It may have been paused or cut off.");
            return tr("The client disconnected, and returned too late.");
        case CauseKind::ForcedExpiry:
            return tr("A command expired the session.");
        default:
            return ofServerInBrief(cause, effect);
    }
}

// --- Evidence --------------------------------------------------------------------------------------------------------

QString IncidentText::evidenceOf(const Cause& cause, const Effect& effect) const {
    const QString server = toQString(cause.node);
    const QString start = time(cause.start);
    const QString period = periodOf(cause.start, cause.end);
    const QString longest = durationText(cause.longest);
    const QString restart =
        cause.end.isNever() ? tr("It has not been restarted.") : tr("It was restarted at %1.").arg(time(cause.end));

    switch (cause.kind) {
        case CauseKind::Crashed:
        case CauseKind::DiskFull:
            if (cause.error.empty())
                return joinSentences({tr("At %1, the process of server %2 ended without a shutdown, as it does after "
                                         "kill -9 or a crash.")
                                          .arg(start, server),
                                      restart});
            return joinSentences({tr("At %1, server %2 exited with the error \"%3\".")
                                      .arg(start, server, HistoryText::quoted(cause.error)),
                                  restart});
        case CauseKind::Stopped:
            return joinSentences({tr("At %1, server %2 was shut down.").arg(start, server), restart});
        case CauseKind::NotRunning:
            return tr("%1, server %2 had no process.").arg(period, server);
        case CauseKind::Stalled:
            if (m_run.settings.coverage.timers != trace::Evidence::Recorded)
                return tr("%1, the process of server %2 was running but sent nothing, not even its heartbeats.")
                    .arg(period, server);
            if (cause.isIntermittent) {
                return tr("%1, the timers of server %2 were late by up to %3. This happens when a process is "
                          "overloaded, or gets too little CPU time.")
                    .arg(period, server, longest);
            }
            return tr("%1, server %2 was running but did nothing, although its timers were due. This happens when a "
                      "process is stopped, is swapped out, or gets no CPU time.")
                .arg(period, server);
        case CauseKind::SlowDisk:
            if (m_run.settings.coverage.disk != trace::Evidence::Recorded)
                return tr("%1, server %2 took up to %3 to acknowledge a write.").arg(period, server, longest);
            if (cause.usual == VirtualTime{})
                return tr("%1, an fsync on server %2 took up to %3.").arg(period, server, longest);
            return tr("%1, an fsync on server %2 took up to %3, instead of the usual %4.")
                .arg(period, server, longest, durationText(cause.usual));
        case CauseKind::SlowLink:
            return tr("%1, messages from server %2 to server %3 took up to %4.")
                .arg(period, server, toQString(cause.peer), longest);
        case CauseKind::FailedLink:
            return tr("%1, messages from server %2 to server %3 were held up for as long as %4, or were lost.")
                .arg(period, server, toQString(cause.peer), longest);
        case CauseKind::ConnectionReset:
            return tr("At %1, the connection between servers %2 and %3 broke, although neither server had closed it.")
                .arg(start, server, toQString(cause.peer));
        case CauseKind::Queue:
            return tr("The servers were committing %1 transactions per second, and requests arrived faster than that.")
                .arg(effect.symptom.as<SlowRequests>()->commitRate);
        case CauseKind::LargeWrites:
            return tr("The servers were committing %1 MiB of data per second.")
                .arg(effect.symptom.as<SlowRequests>()->byteRate >> 20U);
        default:
            return effect.symptom.as<Expiry>() ? evidenceOfClient(cause, effect) : inBrief(cause, effect);
    }
}

/// Requires: `disks` has several causes.
QString IncidentText::evidenceOfDisks(const std::vector<Cause>& disks) const {
    NodeSet servers;
    for (const Cause& disk : disks)
        servers.insert(disk.node);

    const auto highest = [&disks](VirtualTime Cause::*time) { return std::ranges::max(disks, {}, time).*time; };
    const QString period = periodOf(std::ranges::min(disks, {}, &Cause::start).start, highest(&Cause::end));
    return tr("%1, an fsync took up to %2 on servers %3, instead of the usual %4.")
        .arg(period, durationText(highest(&Cause::longest)), nodeListPhrase(servers),
             durationText(highest(&Cause::usual)));
}

QString IncidentText::evidenceOfClient(const Cause& cause, const Effect& effect) const {
    const Expiry& expiry = *effect.symptom.as<Expiry>();
    const QString server = toQString(effect.symptom.node);
    if (cause.kind == CauseKind::ForcedExpiry)
        return tr("The leader did not wait for the timeout, which it does only on command.");
    if (cause.kind == CauseKind::ClientSilent) {
        return tr("The client's connection to server %1 was open, but nothing arrived on it for the whole timeout of "
                  "%2, not even a ping. No fault of the servers explains that. The process was paused, for example by "
                  "a signal, a debugger or garbage collection, or the network cut it off.")
            .arg(server, durationText(expiry.timeout));
    }

    if (!effect.symptom.node) return tr("No client has connected with this session since the recording began.");
    const QString pattern = expiry.wasDisconnectedByServer ? tr("At %1, server %2 dropped the client's connection.")
                                                           : tr("At %1, the client's connection to server %2 closed.");
    return joinSentences(
        {pattern.arg(time(expiry.disconnectedAt), server), tr("The client neither closed nor resumed its session. The "
                                                              "timeout of %1 counts from its last request or ping.")
                                                               .arg(durationText(expiry.timeout))});
}

QString IncidentText::doubtOf(const Cause& cause) const {
    if (cause.alternative == CauseKind::Stalled)
        return tr("Server %1 did nothing else during that time, so its process may have stalled instead.")
            .arg(toQString(cause.alternativeNode));
    if (cause.alternative)
        return tr("Server %1 was very busy, so the messages may have waited in its queue instead.")
            .arg(toQString(cause.peer));
    return {};
}

// --- Effects ---------------------------------------------------------------------------------------------------------

QString IncidentText::describe(const Effect& effect) const {
    const Symptom& symptom = effect.symptom;
    if (symptom.as<Outage>()) return describeOutage(effect);
    if (symptom.as<Expiry>()) return describeExpiry(effect);
    if (symptom.as<Lag>()) return describeLag(effect);

    const QString start = time(symptom.start);
    const QString period = periodOf(symptom.start, symptom.end);
    if (const auto* slow = symptom.as<SlowRequests>()) return describeSlowRequests(*slow, period);
    if (const auto* herd = symptom.as<Herd>()) {
        return joinSentences(
            {tr("At %1, one change by %2 sent a watch event to %3 sessions.")
                 .arg(start, HistoryText::process(herd->writer), QString::number(herd->sessionCount)),
             describeHerd(*herd),
             tr("All of these clients wake up at once, and usually send new requests. In a lock or an election, "
                "each client should watch only the znode before its own.")});
    }
    if (symptom.as<Growth>()) return joinSentences({tr("The growth began at %1.").arg(start), describeGrowth(symptom)});
    if (const auto* refusals = symptom.as<Refusals>()) {
        return joinSentences(
            {tr("%1, the servers refused %2 at least %3 times.")
                 .arg(period, HistoryText::process(refusals->client), QString::number(refusals->count)),
             describeRefusals(*refusals),
             tr("The last reason was \"%1\".").arg(HistoryText::quoted(refusals->message))});
    }
    return tr("%1, the messages, fsyncs and requests of server %2 were not recorded, because the recorder had stalled. "
              "Incidents of this time may be missing.")
        .arg(period, toQString(symptom.node));
}

QString IncidentText::describeOutage(const Effect& effect) const {
    const Symptom& symptom = effect.symptom;
    const Outage& outage = *symptom.as<Outage>();
    QStringList out;
    if (symptom.isOngoing()) {
        out << tr("The cluster has not been able to commit a write since %1.").arg(time(symptom.start));
    } else if (isUntimedElection(effect)) {
        out << tr("An election ended at %1.").arg(time(symptom.end));
    } else {
        out << tr("%1, the cluster could not commit a write for about %2.")
                   .arg(periodOf(symptom.start, symptom.end), durationOf(symptom.start, symptom.end));
    }

    if (outage.lacksQuorum)
        out << tr("Too few of the %n voter(s) could reach each other to form a quorum.", nullptr, outage.voters.size());
    if (!outage.nextLeader) return joinSentences(out);

    const QString next = toQString(outage.nextLeader);
    if (!symptom.node) return joinSentences(out << tr("Server %1 became the first leader.").arg(next));
    if (outage.nextLeader == symptom.node) return joinSentences(out << tr("Server %1 was elected again.").arg(next));
    return joinSentences(out << tr("Server %1 replaced server %2 as the leader.").arg(next, toQString(symptom.node)));
}

QString IncidentText::describeExpiry(const Effect& effect) const {
    const Symptom& symptom = effect.symptom;
    const Expiry& expiry = *symptom.as<Expiry>();
    QStringList out{tr("At %1, the leader expired session %2 of %3.")
                        .arg(time(symptom.end), toQString(expiry.session), HistoryText::process(expiry.client))};

    const bool isServersFault = !effect.causes.empty() && effect.causes.back().node;
    if (isServersFault) {
        out << tr("Its server, %1, could not renew the session, and the client did not reach another server within %2.")
                   .arg(toQString(symptom.node), durationText(expiry.timeout));
    }

    const QString ephemeral = HistoryText::quoted(expiry.firstEphemeral);
    if (expiry.ephemeralCount == 1) out << tr("Its ephemeral znode %1 was deleted.").arg(ephemeral);
    if (expiry.ephemeralCount > 1)
        out << tr("Its %1 ephemeral znodes, such as %2, were deleted.")
                   .arg(QString::number(expiry.ephemeralCount), ephemeral);
    if (!expiry.returnedAt.isNever())
        out << tr("The client learned of the expiry when it reconnected at %1.").arg(time(expiry.returnedAt));
    return joinSentences(out);
}

QString IncidentText::describeLag(const Effect& effect) const {
    const Symptom& symptom = effect.symptom;
    const QString server = toQString(symptom.node);
    if (symptom.isOngoing()) return tr("Server %1 has been behind since %2.").arg(server, time(symptom.start));

    return joinSentences({tr("%1, server %2 was behind.").arg(periodOf(symptom.start, symptom.end), server),
                          catchUpOf(*symptom.as<Lag>())});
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

QString IncidentText::describeSlowRequests(const SlowRequests& slow, const QString& period) {
    const QString operation = RequestText::operation(slow.slowest);
    const QString client = HistoryText::process(slow.slowest.client);
    if (slow.slowest.end == RequestEnd::Pending)
        return tr("%1, %2 from %3 has had no response.").arg(period, operation, client);

    QStringList out;
    const std::uint64_t count = slow.writeCount + slow.otherCount;
    if (count == 1) {
        out << tr("%1, %2 from %3 took %4.").arg(period, operation, client, durationText(slow.slowest.latency));
    } else {
        out << tr("%1, %2 requests took at least %3.")
                   .arg(period, QString::number(count), durationText(SlowRequestTime))
            << tr("The slowest was %1 from %2.").arg(operation, client);
    }

    if (slow.slowest.end == RequestEnd::Aborted) out << tr("It lost its connection without a response.");
    return joinSentences(out);
}

QString IncidentText::describeHerd(const Herd& herd) {
    const bool isAboutChildren = herd.event == tree::WatchEventType::NodeChildrenChanged;
    const QString pattern =
        isAboutChildren ? tr("All of them watched the children of %1.") : tr("All of them watched %1.");
    QString watched = pattern.arg(HistoryText::quoted(herd.path));
    if (herd.watcher.key().empty()) return watched;
    return joinSentences({watched, tr("They belong to %1.").arg(HistoryText::process(herd.watcher))});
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

QString IncidentText::describeRefusals(const Refusals& refusals) {
    switch (refusals.reason) {
        case RefusalReason::Sasl:
            return tr("It asked for SASL, which Quorumscope's servers do not support.");
        case RefusalReason::Tls:
            return tr("It asked for TLS, which Quorumscope's servers do not support.");
        case RefusalReason::Authentication:
            return tr("Its authentication failed.");
        case RefusalReason::ConnectionLimit:
            return tr("It exceeded the limit on connections.");
        case RefusalReason::WatchLimit:
            return tr("It exceeded the limit on watches.");
        case RefusalReason::ForeignZxid:
            return tr(
                "It has seen a zxid that this cluster has not reached, so it was connected to another cluster, or to "
                "this one before its data was reset. Restart the client.");
        case RefusalReason::MalformedRequest:
            break;
    }
    return tr("Its requests were too large or malformed.");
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
    return joinSentences(out);
}

QStringList IncidentText::paragraphs(const Effect& effect) const {
    QStringList evidence;
    std::vector<Cause> causes = effect.causes;
    if (m_run.settings.coverage.isComplete() && areAlikeDisks(causes))
        evidence << evidenceOfDisks(std::exchange(causes, {}));
    for (const Cause& cause : causes)
        evidence << evidenceOf(cause, effect) << doubtOf(cause);

    const bool needsCause = isOneOf<Outage, Expiry, SlowRequests, Lag>(effect.symptom.detail);
    if (needsCause && effect.isInGap) {
        evidence << tr(
            "The recording has a gap at that time, so it shows neither the cause nor when the trouble began.");
    } else if (needsCause && effect.causes.empty()) {
        evidence << tr("The cause is unknown. No process, disk or link shows a fault that explains it.");
    }

    QStringList out{describe(effect), joinSentences(evidence)};
    if (needsCause) out << injectedFaults();
    if (needsCause && !m_run.settings.coverage.isComplete()) {
        out << tr(
            "These are Apache ZooKeeper's servers, of which Quorumscope sees only the processes and the network "
            "traffic. It cannot see their fsyncs, timers, garbage collection or error messages. Their logs may say "
            "more.");
    }
    out.removeAll(QString());
    return out;
}

QStringList IncidentText::paragraphs() const {
    std::vector<const Effect*> others;
    std::vector<const Effect*> expiries;
    for (const Effect& effect : std::span(m_incident.effects).subspan(1)) {
        if (restatesCause(effect, m_incident.mainEffect())) continue;
        auto& group = effect.symptom.as<Expiry>() ? expiries : others;
        group.push_back(&effect);
    }

    QStringList consequences;
    const auto describeFirst = [&](const std::vector<const Effect*>& effects, std::size_t limit) {
        const std::size_t count = std::min(effects.size(), limit);
        for (const Effect* effect : std::span(effects).first(count))
            consequences << describe(*effect);
        return countOf(effects.size() - count);
    };
    if (const int rest = describeFirst(expiries, MaxDescribedExpiries))
        consequences << tr("%n more session(s) expired.", nullptr, rest);
    if (const int rest = describeFirst(others, MaxDescribedEffects))
        consequences << tr("The incident had %n more effect(s).", nullptr, rest);

    // The consequences follow the main effect and its causes.
    QStringList out = paragraphs(m_incident.mainEffect());
    if (!consequences.isEmpty()) out.insert(std::min<qsizetype>(2, out.size()), joinSentences(consequences));
    return out;
}

}  // namespace qs::model
