#include "engine/server/net/closing_connections.h"

namespace qs::server {

void ClosingConnections::add(const StreamPtr& stream, std::size_t unsentBytes) {
    m_streams.push_back(stream);
    m_unsentBytes += unsentBytes;
}

void ClosingConnections::enforceBytesLimit() {
    std::erase_if(m_streams, [](const auto& each) { return each.expired(); });

    m_unsentBytes = 0;
    for (const auto& each : m_streams)
        if (const StreamPtr stream = each.lock()) m_unsentBytes += stream->unsentBytes();
    if (m_unsentBytes <= MaxUnsentBytes) return;

    for (const auto& each : m_streams)
        if (const StreamPtr stream = each.lock()) stream->close();
    m_streams.clear();
    m_unsentBytes = 0;
}

void ClosingConnections::enforceCountLimit() {
    if (m_streams.size() <= MaxCount) return;

    const auto isClosed = [](const auto& each) { return each.expired() || each.lock()->descriptor() < 0; };
    std::erase_if(m_streams, isClosed);

    while (m_streams.size() > MaxCount) {
        if (const StreamPtr oldest = m_streams.front().lock()) oldest->close();
        m_streams.pop_front();
    }
}

}  // namespace qs::server
