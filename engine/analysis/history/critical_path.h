// Explains the latency of a request. Every record names the record that caused it. Following these links back from the
// response gives the critical path: the messages and fsyncs that the request really had to wait for. The links are the
// same in every protocol, and so is this code. Source: the critical path of a trace in Chow et al., "The Mystery
// Machine" (OSDI 2014), section 4.1.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "engine/analysis/history/request_scanner.h"
#include "engine/trace/record/event_type_set.h"

namespace qs::analysis {

enum class StepKind : std::uint8_t {
    Message,  ///< From the sending of a message until its receiver has processed it.
    Fsync,    ///< From the submission of a disk write until it is durable. This includes the wait for earlier fsyncs.
    Timer,    ///< The server waited for a timer, such as its next heartbeat or a retransmission.
    Wait,     ///< The request waited inside a server, for example behind earlier requests.
};

struct PathStep {
    StepKind kind = StepKind::Wait;
    VirtualTime start = {};
    VirtualTime end = {};
    NodeId node = {};          ///< For a message, the sender.
    NodeId receiver = {};      ///< Only for a message.
    MessageKind message = {};  ///< Only for a message.
    TimerKind timer = {};      ///< Only for a timer.
    std::uint64_t endSeq = 0;  ///< The record at which the step ends.

    VirtualTime duration() const { return end - start; }
};

/// One server's fsync of the request's transaction.
struct ReplicaFsync {
    PathStep step;
    bool isCritical = false;  ///< The fsync is a step of the critical path.
    bool isInQuorum = false;  ///< The commit counted this server. Otherwise, the write did not need this fsync.
};

struct RequestTimeline {
    TracedRequest request;
    /// The critical path. The steps follow each other without gaps, so their durations add up to the request's latency.
    /// A request without a response has a single step of the kind Wait.
    std::vector<PathStep> steps;
    std::vector<ReplicaFsync> fsyncs;  ///< In the order of their ends. Empty unless the request is an answered write.
};

/// Returns the record with this sequence number, or nullopt if it is not available.
using RecordLookup = std::function<std::optional<trace::Record>(std::uint64_t seq)>;

/// Returns RequestTimeline::steps. Time for which the records are not available becomes a step of the kind Wait.
std::vector<PathStep> criticalPathOf(const TracedRequest& request, const RecordLookup& records);
/// Returns the longest step. Requires: `steps` is not empty.
const PathStep& longestStep(const std::vector<PathStep>& steps);

RequestTimeline timelineOf(const TracedRequest& request, const RecordLookup& records);
/// Reads the request's records from the recording. Fails if they are damaged.
Result<RequestTimeline> timelineOf(const TracedRequest& request, trace::Recording& recording);

/// Returns the events that report that a disk write has become durable.
trace::EventTypeSet fsyncEvents();
bool reportsFsync(const trace::Record& record);

}  // namespace qs::analysis
