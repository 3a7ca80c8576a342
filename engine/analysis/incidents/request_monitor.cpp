#include "engine/analysis/incidents/request_monitor.h"

#include <algorithm>
#include <utility>

#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::analysis {

namespace {

constexpr VirtualTime MaxRequestPause = VirtualTime::ofMs(2000);
/// About 12 MiB, and the records of 4,000 writes on three servers.
constexpr std::size_t MaxRememberedRecords = 131'072;
constexpr std::size_t MaxThroughputChecks = 1024;
/// Finding a critical path takes time, so between two checks it is repeated only for a request that is slower by this
/// many percent.
constexpr std::int64_t MinGrowthPercent = 25;

}  // namespace

RequestMonitor::RequestMonitor(const ClientDirectory& sessions, const EnsembleMonitor& ensemble, SymptomSink& sink)
    : m_sessions(sessions), m_ensemble(ensemble), m_slowRequests(sink, MaxRequestPause) {}

void RequestMonitor::apply(const trace::Record& record, TableView tables) {
    for (const trace::TxnRef txn : m_sessions.newTxns()) {
        ++m_committed.txnCount;
        m_committed.byteCount += trace::contentSize(*tables.txn(txn));
    }

    const bool concernsRequests =
        isOneOf<trace::ClientCall, trace::ClientReturn, trace::ClientDisconnected, trace::NodeKilled>(record.event);
    if (!concernsRequests) {
        if (m_firstSeq != 0) remember(record);
        return;
    }

    remember(record);
    if (m_sessions.pendingRequests().answered()) onEnded(*m_sessions.pendingRequests().answered(), record, tables);
    for (const ReceivedRequest& request : m_sessions.pendingRequests().aborted())
        onEnded(request, record, tables);

    if (m_sessions.pendingRequests().all().empty()) m_firstSeq = 0;
}

void RequestMonitor::remember(const trace::Record& record) {
    if (m_firstSeq == 0) m_firstSeq = record.seq;
    if (record.seq - m_firstSeq == m_records.size()) {
        if (m_records.size() < MaxRememberedRecords) {
            growRing();
        } else {
            ++m_firstSeq;
        }
    }

    m_records[record.seq & (m_records.size() - 1)] = record;
    m_lastSeq = record.seq;
}

void RequestMonitor::growRing() {
    std::vector<trace::Record> larger(2 * m_records.size());
    for (const trace::Record& record : m_records)
        larger[record.seq % larger.size()] = record;
    m_records = std::move(larger);
}

/// A program that ends after a slow request closes its session about as slowly. That says nothing new.
bool RequestMonitor::isSideEffect(const ReceivedRequest& request, VirtualTime latency, const SlowRequests& slow) {
    const bool closesSession = request.opcode == std::to_underlying(codec::Opcode::CloseSession);
    return closesSession && slow.slowest.end == RequestEnd::Answered && latency.us < 2 * slow.slowest.latency.us;
}

void RequestMonitor::onEnded(const ReceivedRequest& request, const trace::Record& end, TableView tables) {
    const VirtualTime latency = end.at - request.receivedAt;
    m_latencies.push_back(latency);
    if (latency < SlowRequestTime) return;

    SlowRequests& slow = m_slowRequests.add({}, {}, request.receivedAt, end.at);
    if (isSideEffect(request, latency, slow)) return;

    ++(request.isWrite ? slow.writeCount : slow.otherCount);
    if (latency >= slow.slowest.latency) setSlowest(slow, describeEnded(request, end, m_sessions, tables));
}

void RequestMonitor::setSlowest(SlowRequests& slow, TracedRequest request) {
    const bool isExplained = slow.slowest.end == RequestEnd::Answered && request.end == RequestEnd::Answered &&
                             request.latency.us * 100 < m_explainedLatency.us * (100 + MinGrowthPercent);
    slow.slowest = std::move(request);
    if (isExplained) return;

    const auto lookup = [this](std::uint64_t seq) -> std::optional<trace::Record> {
        if (m_firstSeq == 0 || seq < m_firstSeq || seq > m_lastSeq) return std::nullopt;
        return m_records[seq % m_records.size()];
    };
    slow.bottleneck = longestStep(criticalPathOf(slow.slowest, lookup));
    slow.leader = m_ensemble.lastLeader();
    m_explainedLatency = slow.slowest.latency;

    // The rates leave out the last moments, in which a cluster that was blocked commits everything at once.
    // A short request gets the rates between the last two checks.
    const bool isMeasured = m_throughput.size() >= 2;
    auto first = std::ranges::lower_bound(m_throughput, slow.slowest.receivedAt, {}, &Throughput::at);
    if (isMeasured) first = std::min(first, m_throughput.end() - 2);
    const auto perSecond = [&](std::uint64_t Throughput::*count) -> std::uint64_t {
        if (!isMeasured) return 0;
        const auto elapsedMs = static_cast<std::uint64_t>((m_throughput.back().at - first->at).ms());
        return (m_throughput.back().*count - *first.*count) * 1000 / elapsedMs;
    };
    slow.commitRate = perSecond(&Throughput::txnCount);
    slow.byteRate = perSecond(&Throughput::byteCount);
}

void RequestMonitor::check(VirtualTime now, TableView tables) {
    m_explainedLatency = {};
    m_committed.at = now;
    if (m_throughput.size() == MaxThroughputChecks) m_throughput.pop_front();
    m_throughput.push_back(m_committed);

    const auto callSeqOf = [](const auto& each) { return each.second.callSeq; };
    const auto oldest = std::ranges::min_element(m_sessions.pendingRequests().all(), {}, callSeqOf);
    if (oldest != m_sessions.pendingRequests().all().end()) {
        const ReceivedRequest& request = oldest->second;
        if (m_firstSeq != 0) m_firstSeq = std::max(m_firstSeq, request.callSeq);

        if (now - request.receivedAt >= SlowRequestTime) {
            SlowRequests& slow = m_slowRequests.add({}, {}, request.receivedAt, VirtualTime::never());
            const VirtualTime waited = now - request.receivedAt;
            if (waited > slow.slowest.latency && !isSideEffect(request, waited, slow))
                setSlowest(slow, describePending(request, now, m_sessions, tables));
        }
    }
    m_slowRequests.flush(now);
}

void RequestMonitor::addLatenciesTo(Sample& sample) {
    sample.requestCount = m_latencies.size();
    if (m_latencies.empty()) return;

    const auto percentile = [this](std::size_t percent) {
        const std::size_t rank = (m_latencies.size() * percent + 99) / 100;  // The nearest-rank method.
        const auto nth = m_latencies.begin() + static_cast<std::ptrdiff_t>(rank - 1);
        std::ranges::nth_element(m_latencies, nth);
        return *nth;
    };
    sample.medianLatency = percentile(50);
    sample.p99Latency = percentile(99);
    sample.maxLatency = percentile(100);
    m_latencies.clear();
}

}  // namespace qs::analysis
