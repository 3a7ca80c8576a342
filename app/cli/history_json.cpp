#include "app/cli/history_json.h"

#include <QJsonArray>

#include "app/cli/history_output.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/diagnostics/incident_text.h"
#include "engine/trace/record/multi_operations.h"
#include "engine/zookeeper/codec/frame.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

QJsonValue jsonOfTime(std::optional<qint64> ms, bool isClockTime) {
    if (!ms) return {};
    if (!isClockTime) return *ms;
    return isoTime(QDateTime::fromMSecsSinceEpoch(*ms));
}

QJsonValue jsonOfTime(VirtualTime time, const HistoryRun& run) {
    if (time.isNever() || run.context().clock.countsLines()) return {};
    return jsonOfTime(run.msAt(time), run.hasClockTimes());
}

QJsonValue jsonOfDuration(VirtualTime duration) {
    return static_cast<double>(duration.us) / 1000;
}

QJsonValue jsonOfTimeout(VirtualTime timeout) {
    return timeout == VirtualTime{} ? QJsonValue() : jsonOfDuration(timeout);
}

QJsonValue jsonOfCount(std::uint64_t count) {
    return static_cast<qint64>(count);
}

QJsonValue jsonOfNode(NodeId node) {
    return node ? QJsonValue(node.value) : QJsonValue();
}

QJsonValue jsonOfText(const std::string& text) {
    return text.empty() ? QJsonValue() : QJsonValue(toQString(text));
}

/// `names` are in the order of the enumerators.
template <class Enum>
QJsonValue jsonOfEnum(Enum value, std::initializer_list<const char*> names) {
    QS_CHECK(static_cast<std::size_t>(value) < names.size());
    return QLatin1String(std::data(names)[static_cast<std::size_t>(value)]);
}

void addOwner(QJsonObject& out, const analysis::ClientProcess& client) {
    out.insert(u"client"_s, jsonOfText(client.name));
    out.insert(u"label"_s, jsonOfText(client.label));
    out.insert(u"program"_s, jsonOfText(client.program));
    out.insert(u"pid"_s, client.processId == 0 ? QJsonValue() : QJsonValue(qint64{client.processId}));
    out.insert(u"address"_s, jsonOfText(client.address));
}

QJsonObject jsonOfOwner(const analysis::ClientProcess& client) {
    QJsonObject out;
    addOwner(out, client);
    return out;
}

void addDisruption(QJsonObject& out, const analysis::Disruption& disruption, const HistoryRun& run) {
    QJsonArray holdings;
    for (const analysis::Holding& each : disruption.holdings) {
        const bool isDeleted = each.end == analysis::Claim::End::Deleted;
        holdings << QJsonObject{
            {u"role"_s, jsonOfEnum(each.role, {"leadership", "lock", "registration"})},
            {u"path"_s, toQString(each.path)},
            {u"znode"_s, toQString(each.znode)},
            {u"fate"_s, jsonOfEnum(each.end, {"kept", "released", "deleted", "closed", "expired"})},
            {u"lostAt"_s, jsonOfTime(each.lostAt, run)},
            {u"deletedBy"_s, isDeleted ? jsonOfOwner(each.deleter) : QJsonValue()},
            {u"takenOverAt"_s, jsonOfTime(each.takenOverAt, run)},
            {u"successor"_s, each.takenOverAt.isNever() ? QJsonValue() : jsonOfOwner(each.successor)}};
    }

    out.insert(u"session"_s, toQString(disruption.session));
    out.insert(u"holdings"_s, holdings);
    out.insert(u"disconnectedAt"_s, jsonOfTime(disruption.disconnectedAt, run));
    out.insert(u"resumedAt"_s, jsonOfTime(disruption.resumedAt, run));
    out.insert(u"overlap"_s, QJsonValue());
    if (const std::optional<analysis::Period> both = disruption.overlap())
        out.insert(u"overlap"_s,
                   QJsonObject{{u"start"_s, jsonOfTime(both->start, run)}, {u"end"_s, jsonOfTime(both->end, run)}});
    addOwner(out, disruption.client);
}

void addEvidence(QJsonObject& out, const std::vector<analysis::Citation>& citations, const HistoryRun& run) {
    QJsonArray evidence;
    for (const analysis::Citation& each : citations) {
        evidence << QJsonObject{{u"file"_s, toQString(each.file)},
                                {u"line"_s, jsonOfCount(each.line)},
                                {u"server"_s, jsonOfNode(each.server)},
                                {u"time"_s, jsonOfTime(each.at, run)},
                                {u"text"_s, toQString(each.text)}};
    }
    if (!evidence.isEmpty()) out.insert(u"evidence"_s, evidence);
}

QJsonArray jsonOfCauses(const std::vector<analysis::Cause>& causes, const HistoryRun& run) {
    QJsonArray out;
    for (const analysis::Cause& cause : causes) {
        QJsonObject json{{u"kind"_s, toQString(cause.kind)},     {u"node"_s, jsonOfNode(cause.node)},
                         {u"peer"_s, jsonOfNode(cause.peer)},    {u"start"_s, jsonOfTime(cause.start, run)},
                         {u"end"_s, jsonOfTime(cause.end, run)}, {u"alternative"_s, QJsonValue()}};
        if (cause.alternative) {
            json.insert(u"alternative"_s, QJsonObject{{u"kind"_s, toQString(*cause.alternative)},
                                                      {u"node"_s, jsonOfNode(cause.alternativeNode)}});
        }
        if (cause.longest != VirtualTime{}) json.insert(u"longestMs"_s, jsonOfDuration(cause.longest));
        if (!cause.error.empty()) json.insert(u"error"_s, toQString(cause.error));
        if (cause.isCommanded) json.insert(u"byCommand"_s, true);
        if (cause.mayBeCutOff) json.insert(u"mayBeCutOff"_s, true);
        addEvidence(json, cause.citations, run);
        out << json;
    }
    return out;
}

void addDetails(QJsonObject& out, const analysis::Symptom& symptom, const HistoryRun& run) {
    if (const auto* outage = symptom.as<analysis::Outage>()) {
        out.insert(u"nextLeader"_s, jsonOfNode(outage->nextLeader));
    } else if (const auto* start = symptom.as<analysis::Downtime>()) {
        out.insert(u"error"_s, toQString(start->error));
        out.insert(u"count"_s, jsonOfCount(start->attemptCount));
        if (start->mayRetry) out.insert(u"mayRetry"_s, true);
    } else if (const auto* loss = symptom.as<analysis::DataLoss>()) {
        out.insert(u"zxid"_s, toQString(toHex(loss->lastWrite)));
    } else if (const auto* expiry = symptom.as<analysis::Expiry>()) {
        out.insert(u"session"_s, toQString(expiry->session));
        out.insert(u"ephemeralCount"_s, jsonOfCount(expiry->ephemeralCount));
        out.insert(u"timeoutMs"_s, jsonOfTimeout(expiry->timeout));
        out.insert(u"requestedTimeoutMs"_s, jsonOfTimeout(expiry->requestedTimeout));
        out.insert(u"count"_s, jsonOfCount(expiry->count));
        out.insert(u"ephemerals"_s, QJsonArray::fromStringList(toStringList(expiry->ephemerals)));
        addOwner(out, expiry->client);
    } else if (const auto* disruption = symptom.as<analysis::Disruption>()) {
        addDisruption(out, *disruption, run);
    } else if (const auto* slow = symptom.as<analysis::SlowRequests>()) {
        out.insert(u"count"_s, jsonOfCount(slow->writeCount + slow->otherCount));
        out.insert(u"slowest"_s, requestJson(slow->slowest, run));
    } else if (const auto* lag = symptom.as<analysis::Lag>()) {
        out.insert(u"catchUp"_s, jsonOfEnum(lag->catchUp, {"none", "backlog", "diff", "trunc", "snapshot", "entries"}));
    } else if (const auto* wrong = symptom.as<analysis::Misconfiguration>()) {
        out.insert(u"peer"_s, jsonOfNode(wrong->peer));
    } else if (const auto* herd = symptom.as<analysis::Herd>()) {
        out.insert(u"path"_s, toQString(herd->path));
        out.insert(u"count"_s, jsonOfCount(herd->sessionCount));
    } else if (const auto* growth = symptom.as<analysis::Growth>()) {
        out.insert(u"resource"_s, jsonOfEnum(growth->resource, {"sessions", "watches", "znodes"}));
        out.insert(u"count"_s, jsonOfCount(growth->added));
        addOwner(out, growth->client);
    } else if (const auto* refusals = symptom.as<analysis::Refusals>()) {
        out.insert(u"reason"_s,
                   jsonOfEnum(refusals->reason, {"sasl", "tls", "authentication", "connection-limit", "watch-limit",
                                                 "foreign-zxid", "oversized-request", "malformed-request"}));
        out.insert(u"count"_s, jsonOfCount(refusals->count));
        if (refusals->size != 0) out.insert(u"bytes"_s, jsonOfCount(refusals->size));
        if (refusals->limit != 0) out.insert(u"limit"_s, jsonOfCount(refusals->limit));
        addOwner(out, refusals->client);
    } else if (const auto* failed = symptom.as<analysis::FailedRequests>()) {
        out.insert(u"count"_s, jsonOfCount(failed->count));
        out.insert(u"operation"_s, toQString(trace::opcodeName(failed->opcode)));
        out.insert(u"path"_s, jsonOfText(failed->path));
        out.insert(u"result"_s, failed->error == tree::ErrorCode::Ok ? u"too-large"_s : toQString(failed->error));
        if (failed->oversizedBytes != 0) {
            out.insert(u"bytes"_s, jsonOfCount(failed->oversizedBytes));
            out.insert(u"limit"_s, jsonOfCount(codec::MaxRequestFrameBytes));
        }
        addOwner(out, failed->client);
    }
}

QJsonObject jsonOfEffect(const analysis::Effect& effect, const HistoryRun& run) {
    const analysis::Symptom& symptom = effect.symptom;
    QJsonObject out{{u"id"_s, toQString(effect.id)},          {u"kind"_s, toQString(analysis::kindOf(effect))},
                    {u"node"_s, jsonOfNode(symptom.node)},    {u"start"_s, jsonOfTime(symptom.start, run)},
                    {u"end"_s, jsonOfTime(symptom.end, run)}, {u"causes"_s, jsonOfCauses(effect.causes, run)}};
    if (!symptom.knownUntil.isNever()) out.insert(u"knownUntil"_s, jsonOfTime(symptom.knownUntil, run));
    addDetails(out, symptom, run);
    addEvidence(out, symptom.citations, run);
    return out;
}

QJsonObject jsonOfStep(const analysis::PathStep& step, VirtualTime origin) {
    QJsonObject out{{u"kind"_s, jsonOfEnum(step.kind, {"message", "fsync", "timer", "wait"})},
                    {u"node"_s, jsonOfNode(step.node)},
                    {u"startUs"_s, qint64{(step.start - origin).us}},
                    {u"durationUs"_s, qint64{step.duration().us}}};
    if (step.kind == analysis::StepKind::Message) {
        out.insert(u"peer"_s, jsonOfNode(step.receiver));
        out.insert(u"message"_s, toQString(step.message));
    }
    return out;
}

}  // namespace

SessionSummary SessionSummary::of(const analysis::TracedSession& session, const HistoryRun& run) {
    SessionSummary out{.id = session.id,
                       .client = session.client,
                       .end = session.end,
                       .timeout = session.timeout,
                       .requestCount = session.requestCount};
    if (!session.openedAt.isNever()) out.openedMs = run.msAt(session.openedAt);
    if (!session.endedAt.isNever()) out.endedMs = run.msAt(session.endedAt);
    if (!session.connections.empty()) out.server = session.connections.back().node;
    if (run.context().logs) {
        out.isLost = session.end == analysis::SessionEnd::None;
        out.requestCount.reset();
    }
    return out;
}

QString SessionSummary::state() const {
    return isLost ? u"unknown"_s : jsonOfEnum(end, {"open", "closed", "expired"}).toString();
}

QJsonObject incidentJson(const analysis::Incident& incident, const HistoryRun& run) {
    QJsonArray effects;
    for (const analysis::Effect& effect : incident.effects)
        effects << jsonOfEffect(effect, run);

    QJsonArray faults;
    for (const analysis::Symptom& fault : incident.injectedFaults) {
        faults << QJsonObject{{u"time"_s, jsonOfTime(fault.start, run)},
                              {u"command"_s, toQString(fault.as<analysis::FaultCommand>()->command)}};
    }

    QJsonArray disconnected;
    for (const analysis::ClientProcess& client : incident.disconnected.clients)
        disconnected << jsonOfOwner(client);

    const model::IncidentText text(incident, run.context());
    return {{u"id"_s, toQString(incident.id)},
            {u"kind"_s, toQString(incident.kind())},
            {u"start"_s, jsonOfTime(incident.start, run)},
            {u"end"_s, jsonOfTime(incident.end, run)},
            {u"title"_s, text.title()},
            {u"summary"_s, text.summary()},
            {u"causes"_s, jsonOfCauses(incident.mainEffect().causes, run)},
            {u"alsoPresent"_s, jsonOfCauses(incident.alsoPresent, run)},
            {u"effects"_s, effects},
            {u"disconnected"_s, disconnected},
            {u"planned"_s, incident.isRollingRestart},
            {u"injectedFaults"_s, faults}};
}

QJsonObject requestJson(const analysis::TracedRequest& request, const HistoryRun& run) {
    QJsonValue result = jsonOfEnum(request.end, {"pending", "ok", "unknown", "too-large"});
    if (request.error != tree::ErrorCode::Ok) result = toQString(request.error);

    QJsonObject out{{u"time"_s, jsonOfTime(request.receivedAt, run)},
                    {u"latencyMs"_s, jsonOfDuration(request.latency)},
                    {u"server"_s, jsonOfNode(request.server)},
                    {u"session"_s, toQString(request.session)},
                    {u"operation"_s, toQString(trace::opcodeName(request.opcode))},
                    {u"path"_s, jsonOfText(request.path)},
                    {u"result"_s, result},
                    {u"zxid"_s, request.zxid == Zxid{} ? QJsonValue() : jsonOfText(toHex(request.zxid))}};
    if (trace::hasOperations(request.opcode)) {
        out.insert(u"path"_s, QJsonValue());
        out.insert(u"operations"_s,
                   QJsonArray::fromStringList(toQString(request.path).split(u'\n', Qt::SkipEmptyParts)));
    }
    if (request.deletedWith != analysis::SessionEnd::None)
        out.insert(u"sessionEnd"_s, jsonOfEnum(request.deletedWith, {"open", "closed", "expired"}));
    addOwner(out, request.client);
    return out;
}

QJsonObject timelineJson(const analysis::RequestTimeline& timeline, const HistoryRun& run) {
    const analysis::TracedRequest& request = timeline.request;
    QJsonArray steps;
    for (const analysis::PathStep& step : timeline.steps)
        steps << jsonOfStep(step, request.receivedAt);

    QJsonArray fsyncs;
    for (const analysis::ReplicaFsync& fsync : timeline.fsyncs) {
        QJsonObject json = jsonOfStep(fsync.step, request.receivedAt);
        json.insert(u"critical"_s, fsync.isCritical);
        json.insert(u"inQuorum"_s, fsync.isInQuorum);
        fsyncs << json;
    }

    QJsonObject out = requestJson(request, run);
    out.insert(u"latencyUs"_s, qint64{request.latency.us});
    out.insert(u"steps"_s, steps);
    out.insert(u"fsyncs"_s, fsyncs);
    return out;
}

QJsonObject sessionJson(const SessionSummary& session, bool hasClockTimes) {
    QJsonObject out{{u"session"_s, toQString(session.id)},
                    {u"state"_s, session.state()},
                    {u"start"_s, jsonOfTime(session.openedMs, hasClockTimes)},
                    {u"end"_s, jsonOfTime(session.endedMs, hasClockTimes)},
                    {u"server"_s, jsonOfNode(session.server)},
                    {u"timeoutMs"_s, jsonOfTimeout(session.timeout)},
                    {u"requestCount"_s, session.requestCount ? jsonOfCount(*session.requestCount) : QJsonValue()}};
    addOwner(out, session.client);
    return out;
}

QJsonObject transactionJson(const tree::Txn& txn, VirtualTime appliedAt, const HistoryRun& run) {
    return {{u"zxid"_s, toQString(toHex(txn.zxid))},
            {u"time"_s, jsonOfTime(appliedAt, run)},
            {u"session"_s, txn.session ? QJsonValue(toQString(txn.session)) : QJsonValue()}};
}

}  // namespace qs::cli
