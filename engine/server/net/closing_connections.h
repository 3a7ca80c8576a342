// The client connections that the server has closed, and that stay open until their remaining data is sent. They no
// longer count toward maxClientCnxns, so they need their own limits. Otherwise, clients that never read could exhaust
// the server's memory and file descriptors.
#pragma once

#include <deque>
#include <memory>

#include "engine/server/net/stream.h"

namespace qs::server {

class ClosingConnections {
public:
    /// `unsentBytes` is an upper bound on the data that remains to be sent.
    void add(const StreamPtr& stream, std::size_t unsentBytes);

    /// A cheap test for whether enforceBytesLimit() could close any connection.
    bool mayExceedBytesLimit() const { return m_unsentBytes > MaxUnsentBytes; }
    /// Counts the unsent bytes again, and closes all connections immediately if there are too many.
    void enforceBytesLimit();
    /// Closes the oldest connections immediately if there are too many. Flush the connections before calling this, so
    /// that the kernel can still send the data that it has accepted.
    void enforceCountLimit();

private:
    static constexpr std::size_t MaxUnsentBytes = 32UZ << 20U;
    static constexpr std::size_t MaxCount = 256;

    std::deque<std::weak_ptr<Stream>> m_streams;  ///< Oldest first.
    std::size_t m_unsentBytes = 0;                ///< An upper bound on the unsent bytes of m_streams.
};

}  // namespace qs::server
