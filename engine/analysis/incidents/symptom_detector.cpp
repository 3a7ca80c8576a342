#include "engine/analysis/incidents/symptom_detector.h"

#include "engine/analysis/incidents/symptom_codec.h"

namespace qs::analysis {

namespace {

constexpr VirtualTime CheckInterval = VirtualTime::ofMs(250);
constexpr VirtualTime RepetitionInterval = VirtualTime::ofMs(60'000);

template <class Monitor>
const trace::EventTypeSet EventTypesOf = Monitor::eventTypes();

VirtualTime roundDown(VirtualTime time, VirtualTime interval) {
    return VirtualTime{time.us - time.us % interval.us};
}

}  // namespace

void SymptomDetector::restore(const trace::Checkpoint& checkpoint, TableView tables) {
    m_sessions.restore(checkpoint, tables);
    m_holders.restore(checkpoint, tables);

    // The records in between are missing, so the times of the retained ones would suggest stalls.
    for (trace::Record record : checkpoint.retained) {
        applyClockJump(record);
        if (isOneOf<trace::TimerSet, trace::TimerFired>(record.event)) continue;

        record.at = checkpoint.time;
        m_processes.apply(record, tables);
        m_ensemble.restore(record, tables);
        if (trace::as<trace::SitesChanged>(record)) m_links.apply(record, tables);
    }

    m_ensemble.begin(checkpoint);
    m_usage.begin(checkpoint.time);
    m_nextCheck = roundDown(checkpoint.time, CheckInterval) + CheckInterval;
}

void SymptomDetector::apply(const trace::Record& record, TableView tables) {
    if (record.at >= m_nextCheck) advance(record.at, tables);
    if (m_hasShutDown) return;

    if (trace::as<trace::ClusterStopping>(record) || record.seq == m_stopSeq) {
        check(record.at, tables);
        m_sink.report({.start = record.at, .end = record.at, .detail = Shutdown{}});
        m_hasShutDown = true;
        return;
    }

    // A busy cluster has half a million records per second, so each monitor gets only those that it needs.
    const auto needs = [kind = record.event.index()]<class Monitor>(const Monitor&) {
        return EventTypesOf<Monitor>.contains(kind);
    };
    m_sessions.apply(record, tables);
    if (needs(m_processes)) m_processes.apply(record, tables);
    if (needs(m_links)) m_links.apply(record, tables);
    if (needs(m_disks)) m_disks.apply(record);
    if (needs(m_ensemble)) m_ensemble.apply(record, tables);
    if (needs(m_joins)) m_joins.apply(record, tables);
    m_usage.apply(record, tables);
    if (needs(m_commands)) m_commands.apply(record, tables);
    m_requests.apply(record, tables);
    m_expiries.apply(record, tables);
    m_holders.apply(record, tables);
    if (needs(m_failures)) m_failures.apply(record, tables);
    applyClockJump(record);
}

void SymptomDetector::annotate(trace::Batch& batch, TableView tables) {
    for (const trace::Record& record : batch.records)
        apply(record, tables);
    advance(batch.endTime, tables);

    const Observations observations = take();
    if (!observations.symptoms.empty())
        m_carried = std::make_shared<const std::string>(encodeObservations(m_sink.carried()));
    batch.symptoms = encodeObservations(observations);
    batch.carriedSymptoms = m_carried;
}

void SymptomDetector::applyClockJump(const trace::Record& record) {
    const auto* changed = trace::as<trace::WallClockChanged>(record);
    if (!changed) return;

    m_sink.finish(m_clockJump, record.at);
    m_sink.begin(m_clockJump, {}, record.at, ClockJump{changed->startUnixMs});
}

void SymptomDetector::advance(VirtualTime time, TableView tables) {
    // After a long silence, the first checks show what has begun, and the last one how long it has lasted.
    constexpr VirtualTime MaxCheckedSilence = VirtualTime::ofMs(60'000);
    const VirtualTime skipAt = m_nextCheck + MaxCheckedSilence;
    while (m_nextCheck <= time && !m_hasShutDown) {
        if (m_nextCheck >= skipAt) m_nextCheck = roundDown(time, CheckInterval);
        check(m_nextCheck, tables);
        m_nextCheck = m_nextCheck + CheckInterval;
    }
}

void SymptomDetector::check(VirtualTime now, TableView tables) {
    m_processes.check(now);
    m_links.check(now);
    m_disks.check(now);
    m_ensemble.check(now);
    m_requests.check(now, tables);
    m_joins.check(now);
    m_failures.check(now);
    m_usage.check(now);
    m_holders.check(now);

    if (now >= m_nextSample) {
        takeSample(now);
        m_nextSample = roundDown(now, Sample::Interval) + Sample::Interval;
    }
}

void SymptomDetector::takeSample(VirtualTime now) {
    Sample sample{.at = now, .fsyncs = m_disks.takeFsyncTimes()};
    m_requests.addLatenciesTo(sample);
    m_usage.sample(sample);

    const bool hasActivity = sample.requestCount > 0 || !sample.fsyncs.empty();
    const bool haveCountsChanged =
        sample.sessionCount != m_lastSample.sessionCount || sample.watchCount != m_lastSample.watchCount;
    const bool isRepeated = sample.sessionCount > 0 && now - m_lastSample.at >= RepetitionInterval;
    if (!hasActivity && !haveCountsChanged && !isRepeated) return;

    m_lastSample = sample;
    m_sink.add(std::move(sample));
}

}  // namespace qs::analysis
