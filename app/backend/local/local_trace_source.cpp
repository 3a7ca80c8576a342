#include "app/backend/local/local_trace_source.h"

#include <algorithm>

#include "app/common/monotonic_clock.h"
#include "engine/analysis/incidents/symptom_detector.h"
#include "engine/base/phrases.h"

namespace qs::backend {

LocalTraceSource::LocalTraceSource(const trace::EnsembleSettings& settings, Sink sink, QObject* parent)
    : QObject(parent),
      m_sink(std::move(sink)),
      m_collector(monotonicNow()),
      m_suite(settings),
      m_symptoms(std::make_unique<analysis::SymptomDetector>(settings)),
      m_startUnixMs(unixMsAt(origin())) {}

LocalTraceSource::~LocalTraceSource() = default;

std::uint64_t LocalTraceSource::write(NodeId server, const trace::EmittedEvent& event) {
    return m_collector.addEvent(monotonicNow(), server, event, m_cause);
}

void LocalTraceSource::onServerStarting(NodeId server) {
    m_servers[server].hasTraceEnded = false;
    m_collector.onProcessStarting(monotonicNow(), server, m_cause);
}

void LocalTraceSource::feed(NodeId server, std::string_view sections) {
    if (m_servers[server].hasTraceEnded) return;
    if (const auto error = m_collector.feed(server, sections).failure())
        endTrace(server, makeText<Phrase::ServerTraceUnreadable>(server, error->message()));
}

/// The checkers would take the missing records for violations, so the gap begins where the server's trace ends.
void LocalTraceSource::endTrace(NodeId server, const Text& message) {
    m_servers[server].hasTraceEnded = true;
    m_collector.onTraceEnded(server);
    emit messageLogged(message);
}

bool LocalTraceSource::isBacklogged(NodeId server) const {
    constexpr std::size_t MaxWaitingRecords = 100'000;
    return m_collector.pendingRecordCount(server) >= MaxWaitingRecords;
}

VirtualTime LocalTraceSource::publish(VirtualTime upTo) {
    recordClockJump();
    trace::Batch batch = m_collector.takeRecords(upTo);
    const VirtualTime reached = origin() + batch.endTime;
    measureRate(batch.records.size());

    static const auto tracked =
        trace::EventTypeSet::of<trace::ClientConnected, trace::ClientDisconnected, trace::NodeKilled, trace::TxnLogged,
                                trace::Persisted, trace::SlotExecuted, trace::TreeReset, trace::DiskLost>();
    for (const trace::Record& record : batch.records)
        if (tracked.contains(record.event.index())) trackServer(record);

    const Phrase reasonBefore = m_suite.uncheckedReason().phrase;
    m_suite.observe(batch, m_collector.tables());
    detectLoss(batch);
    m_violationCount += batch.violations.size();
    if (m_suite.uncheckedReason().phrase != reasonBefore) emit messageLogged(m_suite.uncheckedReason());

    m_symptoms->annotate(batch, m_collector.tables());
    m_sink(std::make_shared<const trace::Batch>(std::move(batch)));
    return reached;
}

void LocalTraceSource::detectLoss(trace::Batch& batch) {
    const trace::Tables& tables = m_collector.tables();
    for (const trace::Record& record : batch.records) {
        if (const std::optional<Text> loss = m_losses.apply(record, tables))
            m_collector.addEvent(monotonicNow(), record.node, {.event = trace::Notice{}, .text = loss});

        // The checkers miss the notice if they have given up, as they do after a restore from unrelated snapshots.
        const bool isUnreported = DataLossMonitor::reportsLoss(record, tables) &&
                                  !std::ranges::contains(batch.violations, record.seq, &trace::Violation::recordSeq);
        if (isUnreported)
            batch.violations.push_back(
                {"S-05", record.seq, tables.translatableText(trace::as<trace::Notice>(record)->text)});
    }
}

void LocalTraceSource::recordClockJump() {
    constexpr std::int64_t MinJumpMs = 500;
    const std::int64_t startUnixMs = unixMsAt(origin());
    if (std::abs(startUnixMs - m_startUnixMs) < MinJumpMs) return;

    m_startUnixMs = startUnixMs;
    m_collector.addEvent(monotonicNow(), {}, {trace::WallClockChanged{m_startUnixMs}});
}

void LocalTraceSource::trackServer(const trace::Record& record) {
    Server& server = m_servers[record.node];
    if (const auto* opened = trace::as<trace::ClientConnected>(record)) server.connections.insert(opened->connection);
    if (const auto* closed = trace::as<trace::ClientDisconnected>(record)) server.connections.erase(closed->connection);
    if (trace::as<trace::NodeKilled>(record)) server.connections.clear();

    Zxid& last = server.lastZxid;
    if (const auto* txn = trace::as<trace::TxnLogged>(record)) last = txn->zxid;
    if (const auto* durable = trace::as<trace::Persisted>(record))
        last = durable->what == trace::PersistedKind::Truncation ? durable->zxid : std::max(last, durable->zxid);
    if (const auto* executed = trace::as<trace::SlotExecuted>(record)) last = Zxid{executed->slot};
    if (const auto* reset = trace::as<trace::TreeReset>(record)) last = std::max(last, reset->zxid);
    if (trace::as<trace::DiskLost>(record)) last = {};
}

void LocalTraceSource::measureRate(std::size_t records) {
    constexpr VirtualTime Interval = VirtualTime::ofMs(500);
    m_rateRecords += records;
    const VirtualTime elapsed = monotonicNow() - m_rateSince;
    if (elapsed < Interval) return;

    emit rateMeasured(static_cast<double>(m_rateRecords) * 1e6 / static_cast<double>(elapsed.us));
    m_rateSince = monotonicNow();
    m_rateRecords = 0;
}

}  // namespace qs::backend

#include "moc_local_trace_source.cpp"
