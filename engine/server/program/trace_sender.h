// Writes a server's trace to its TraceQueue, and keeps that queue bounded without ever blocking the event loop.
//
// While the supervisor is behind, the server slows its clients. If the supervisor stalls, the clients run at full speed
// again and the queue grows. At a limit, the trace has a gap (trace::TraceGap). When the supervisor has caught up, the
// gap ends with the server's tree, which another thread encodes.
#pragma once

#include <asio/steady_timer.hpp>
#include <functional>
#include <future>

#include "engine/server/control/trace_queue.h"
#include "engine/server/program/trace_recorder.h"

namespace qs::server {

class TraceSender {
public:
    /// Returns a tree, or null if the tree is not available. It runs on another thread.
    using TreeLoader = std::function<trace::TreePtr()>;

    struct Callbacks {
        /// Returns a loader for the tree after the last applied transaction, which has this zxid.
        std::function<TreeLoader(Zxid)> captureTree;
        /// Called when the state changes, and four times a second while the state is not Current.
        std::function<void(control::RecorderState)> onRecorderState;
        /// Called once if the trace ends permanently.
        std::function<void()> onTraceEnded;
    };

    /// `queue` and `recorder` must outlive the sender.
    TraceSender(asio::io_context& loop, control::TraceQueue& queue, TraceRecorder& recorder, Callbacks callbacks);

    /// Sends what the recorder has written since the last call. Unless the trace has had a gap, the supervisor receives
    /// those records even if this process is killed.
    void flush();

private:
    using Clock = std::chrono::steady_clock;

    void append(std::string_view sections);
    std::uint64_t backlogBytes() const { return m_queue.writtenBytes() - m_readBytes; }
    void schedulePoll();
    void poll();
    void measureProgress();
    void reportState();
    void enforceLimits();
    void beginResumption();
    void finishResumption();
    void endTrace(const std::string& reason);

    control::TraceQueue& m_queue;
    TraceRecorder& m_recorder;
    const Callbacks m_callbacks;
    asio::steady_timer m_timer;
    control::RecorderState m_state = control::RecorderState::Current;
    Clock::time_point m_lastReport;
    Clock::time_point m_lastPoll = Clock::now();
    Clock::duration m_withoutProgress{};
    std::uint64_t m_readBytes = 0;  ///< What the supervisor had read at the last measurement.
    /// The limits allow for this in addition, because one frame can have the whole tree.
    std::uint64_t m_largestFrameBytes = 0;
    /// The beginning of the stream after a gap, while it is being encoded. It is empty if the tree is not available.
    std::future<std::string> m_resumption;
    std::string m_heldSections;  ///< The sections that follow m_resumption.
    bool m_hasEnded = false;
};

}  // namespace qs::server
