// Carries the trace of a server to its supervisor, as frames in a memory file that both processes have open. Unlike a
// socket, the file never makes the server wait, and it keeps every written frame if the server is killed.
//   queue = (u64 length, then that many bytes)*
// The processes share the file offset, which only the reader moves. The writer can therefore see how far behind the
// reader is. The reader frees what it has read, and the writer must bound the rest
// (engine/server/program/trace_sender.h).
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "engine/base/result.h"

namespace qs::control {

/// How well the supervisor keeps up with a server's trace.
enum class RecorderState : std::uint8_t {
    Current,
    Behind,   ///< The server slows its clients, so that the supervisor can catch up.
    Stalled,  ///< The supervisor has stopped reading. The server's clients no longer wait for it.
};

class TraceQueue {
public:
    /// Creates an empty queue. Its descriptor is closed on exec.
    static Result<std::unique_ptr<TraceQueue>> create();
    /// Takes ownership of a queue's descriptor. New frames follow those that the queue already has.
    explicit TraceQueue(int descriptor);
    ~TraceQueue();
    TraceQueue(const TraceQueue&) = delete;
    TraceQueue& operator=(const TraceQueue&) = delete;

    int descriptor() const { return m_descriptor; }

    /// Fails only at a limit of the operating system. The queue then ends with an incomplete frame.
    Result<void> append(std::string_view frame);
    /// The following functions return the totals since the queue was created. Only the writer may call the first one.
    std::uint64_t writtenBytes() const { return m_writtenBytes; }
    std::uint64_t readBytes() const;

    /// Passes the next complete frames to `onFrame`, and stops after about `enoughBytes`. Returns false if it has
    /// reached the end of the queue.
    bool read(std::size_t enoughBytes, const std::function<void(std::string_view)>& onFrame);

private:
    /// Appends to m_unparsed. Returns false at the end of the queue.
    bool readChunk();
    /// Returns the number of bytes that it has passed on.
    std::size_t passCompleteFrames(const std::function<void(std::string_view)>& onFrame);

    const int m_descriptor;
    std::uint64_t m_writtenBytes;
    std::uint64_t m_unfreedBytes = 0;  ///< Bytes that have been read, but still occupy memory in the file.
    std::string m_unparsed;
};

}  // namespace qs::control
