#include "engine/analysis/incidents/symptom_codec.h"

#include "engine/trace/stream/member_codec.h"

namespace qs::analysis {

namespace {

bool areFinite(std::initializer_list<VirtualTime> times) {
    return std::ranges::none_of(times, &VirtualTime::isNever);
}

/// Checks what the diagnosis and the texts rely on.
struct Validator {
    bool operator()(const Downtime& e) const { return node && e.exit <= Downtime::Exit::FailedStart; }
    bool operator()(const Stall& e) const { return node && areFinite({e.lateness}); }
    bool operator()(const SlowDisk& e) const { return node && areFinite({e.longest, e.usual}); }
    bool operator()(const SlowLink& e) const { return node && e.receiver && areFinite({e.longest}); }
    bool operator()(const ConnectionReset& e) const { return node && e.peer; }
    bool operator()(const Distance& e) const { return node && e.peer && areFinite({e.oneWayTime}); }
    bool operator()(const FailedJoins& e) const { return node && e.peer && e.reason <= FailedJoins::Reason::Rejected; }
    bool operator()(const Expiry& e) const {
        return areFinite(
            {end, e.timeout, e.requestedTimeout, e.silence.start, e.silence.end, e.waitingTime, e.lastAttemptAt});
    }
    bool operator()(const Disruption& e) const {
        const auto isValid = [](const Holding& each) {
            const bool isLost = each.end != Claim::End::None;
            return each.role <= Holding::Role::Registration && each.end <= Claim::End::Expired &&
                   !each.since.isNever() && isLost != each.lostAt.isNever();
        };
        return !e.holdings.empty() && !e.timeout.isNever() && std::ranges::all_of(e.holdings, isValid);
    }
    bool operator()(const SlowRequests& e) const {
        const TracedRequest& request = e.slowest;
        const PathStep& step = e.bottleneck;
        const bool hasItsNodes =
            request.server && step.node && (step.kind == StepKind::Message) == static_cast<bool>(step.receiver);
        return hasItsNodes && request.end <= RequestEnd::Aborted && request.deletedWith == SessionEnd::None &&
               step.kind <= StepKind::Wait && step.start <= step.end &&
               areFinite({request.receivedAt, request.latency, step.end});
    }
    bool operator()(const Lag& e) const { return node && e.catchUp <= CatchUp::Entries; }
    bool operator()(const Growth& e) const { return e.resource <= Resource::Znodes; }
    bool operator()(const Refusals& e) const { return e.reason <= RefusalReason::MalformedRequest; }
    bool operator()(const Misconfiguration& e) const { return node && e.peer; }
    bool operator()(const HeldRole& e) const { return node && e.role <= trace::Role::Observing; }
    bool operator()(const OneOf<Gap, DataLoss, Disconnects> auto&) const { return static_cast<bool>(node); }
    bool operator()(const ClockJump& e) const {
        return e.startUnixMs >= 0 && e.startUnixMs <= trace::MemberReader::MaxMicroseconds / 1000;
    }
    bool operator()(const OneOf<Reconfiguration, Outage, Herd, FailedRequests, FaultCommand, Shutdown> auto&) const {
        return true;
    }

    NodeId node;
    VirtualTime end;
};

bool isValid(const Symptom& symptom) {
    if (symptom.start.isNever() || symptom.end < symptom.start) return false;
    return std::visit(Validator{symptom.node, symptom.end}, symptom.detail);
}

bool isValidSample(const Sample& sample) {
    const auto isValidFsync = [](const Sample::Fsync& fsync) { return fsync.node && areFinite({fsync.longest}); };
    return areFinite({sample.at, sample.medianLatency, sample.p99Latency, sample.maxLatency}) &&
           std::ranges::all_of(sample.fsyncs, isValidFsync);
}

}  // namespace

std::string encodeObservations(const Observations& observations) {
    std::string bytes;
    if (observations.symptoms.empty() && observations.samples.empty()) return bytes;

    trace::Encoder out(bytes);
    out.integer(SymptomFormat);
    trace::MemberWriter{out}(observations);
    return bytes;
}

std::optional<Observations> decodeObservations(std::string_view bytes) {
    Observations out;
    trace::Decoder in(bytes, 0);
    while (in.ok() && !in.atEnd()) {
        if (in.integer<std::uint8_t>() != SymptomFormat) return std::nullopt;
        trace::MemberReader{in}(out);  // Appends to the lists.
    }

    const bool areValid = std::ranges::all_of(out.symptoms, isValid) && std::ranges::all_of(out.samples, isValidSample);
    if (!in.ok() || !areValid) return std::nullopt;
    return out;
}

}  // namespace qs::analysis
