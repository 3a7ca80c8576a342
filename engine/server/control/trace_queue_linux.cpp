#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>

#include "engine/server/control/trace_queue.h"

namespace qs::control {

namespace {

using FrameLength = std::uint64_t;

constexpr std::size_t ChunkBytes = 64UZ << 10U;
/// Freeing memory locks the file, so it happens only after this much has been read.
constexpr std::uint64_t FreeIntervalBytes = std::uint64_t{1} << 20U;
constexpr std::size_t MaxIdleBufferBytes = 4UZ << 20U;

std::uint64_t sizeOfFile(int descriptor) {
    struct stat status {};
    return ::fstat(descriptor, &status) == 0 ? static_cast<std::uint64_t>(status.st_size) : 0;
}

}  // namespace

Result<std::unique_ptr<TraceQueue>> TraceQueue::create() {
    const int descriptor = ::memfd_create("quorumscope-trace", MFD_CLOEXEC);
    if (descriptor < 0) return Error{"cannot create the trace queue", std::strerror(errno)};
    return std::make_unique<TraceQueue>(descriptor);
}

TraceQueue::TraceQueue(int descriptor) : m_descriptor(descriptor), m_writtenBytes(sizeOfFile(descriptor)) {}

TraceQueue::~TraceQueue() {
    ::close(m_descriptor);
}

Result<void> TraceQueue::append(std::string_view frame) {
    FrameLength length = frame.size();
    std::array<iovec, 2> parts{{{&length, sizeof length}, {const_cast<char*>(frame.data()), frame.size()}}};

    // One call writes at most 2 GiB, and the first frame has the whole tree.
    while (parts[0].iov_len + parts[1].iov_len > 0) {
        const ssize_t count = ::pwritev(m_descriptor, parts.data(), parts.size(), static_cast<off_t>(m_writtenBytes));
        if (count < 0) return Error{"cannot write to the trace queue", std::strerror(errno)};

        auto unassigned = static_cast<std::size_t>(count);
        m_writtenBytes += unassigned;
        for (iovec& part : parts) {
            const std::size_t done = std::min(unassigned, part.iov_len);
            part = {static_cast<char*>(part.iov_base) + done, part.iov_len - done};
            unassigned -= done;
        }
    }
    return {};
}

std::uint64_t TraceQueue::readBytes() const {
    return static_cast<std::uint64_t>(::lseek(m_descriptor, 0, SEEK_CUR));
}

bool TraceQueue::read(std::size_t enoughBytes, const std::function<void(std::string_view)>& onFrame) {
    for (std::size_t passed = 0; passed < enoughBytes; passed += passCompleteFrames(onFrame))
        if (!readChunk()) return false;
    return true;
}

bool TraceQueue::readChunk() {
    char chunk[ChunkBytes];
    const ssize_t count = ::read(m_descriptor, chunk, sizeof chunk);
    if (count <= 0) return false;
    m_unparsed.append(chunk, static_cast<std::size_t>(count));

    m_unfreedBytes += static_cast<std::uint64_t>(count);
    if (m_unfreedBytes >= FreeIntervalBytes) {
        m_unfreedBytes = 0;
        ::fallocate(m_descriptor, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, static_cast<off_t>(readBytes()));
    }
    return true;
}

std::size_t TraceQueue::passCompleteFrames(const std::function<void(std::string_view)>& onFrame) {
    std::string_view rest = m_unparsed;
    while (rest.size() >= sizeof(FrameLength)) {
        FrameLength length = 0;
        std::memcpy(&length, rest.data(), sizeof length);
        if (rest.size() - sizeof length < length) break;

        onFrame(rest.substr(sizeof length, length));
        rest.remove_prefix(sizeof length + length);
    }

    const std::size_t passed = m_unparsed.size() - rest.size();
    m_unparsed.erase(0, passed);
    if (passed > 0 && m_unparsed.capacity() > MaxIdleBufferBytes) m_unparsed.shrink_to_fit();
    return passed;
}

}  // namespace qs::control
