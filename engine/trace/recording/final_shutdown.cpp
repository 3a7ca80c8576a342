#include "engine/trace/recording/final_shutdown.h"

namespace qs::trace {

std::optional<std::uint64_t> findFinalShutdown(Recording& recording) {
    // Stopping a cluster stops all of its servers within this time, and the recording then ends. Java takes longer.
    constexpr VirtualTime MaxShutdownTime = VirtualTime::ofMs(1000);
    constexpr VirtualTime MaxApacheShutdownTime = VirtualTime::ofMs(4000);

    const bool hasRealServers = recording.header().startUnixMs != 0;
    if (!hasRealServers) return std::nullopt;
    const Result<SegmentPtr> segment = recording.segment(recording.lastSegment());
    if (!segment) return std::nullopt;

    const Segment& last = **segment;
    const bool isApache = !recording.header().settings.coverage.isComplete();
    const VirtualTime earliest = last.summary.endTime - (isApache ? MaxApacheShutdownTime : MaxShutdownTime);

    NodeSet running;
    std::optional<std::uint64_t> firstExit;
    for (const auto* records : {&last.checkpoint.retained, &last.records}) {
        for (const Record& record : *records) {
            if (as<NodeStarted>(record)) {
                running.insert(record.node);
                firstExit.reset();
            } else if (const auto* killed = as<NodeKilled>(record)) {
                running.erase(record.node);
                if (!firstExit && killed->how == ExitKind::Shutdown && record.at >= earliest) firstExit = record.seq;
            }
        }
    }
    return running.empty() ? firstExit : std::nullopt;
}

}  // namespace qs::trace
