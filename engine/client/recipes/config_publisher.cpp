#include "engine/client/recipes/config_publisher.h"

#include <utility>

namespace qs::recipes {

void ConfigPublisher::publish(const std::string& value, Actions& out) {
    if (value.empty() || value == m_value) return;
    if (m_isPublished) m_earlier.clear();
    if (!m_value.empty()) m_earlier.insert(m_value);
    m_earlier.erase(value);
    m_value = value;
    m_isPublished = m_outcomeUnknown = false;
    if (m_knowsVersion) writeValue(out);
}

void ConfigPublisher::begin(Actions& out) {
    if (m_outcomeUnknown) {
        sync(out);
    } else {
        readCurrent(out);
    }
}

void ConfigPublisher::writeValue(Actions& out) {
    m_pendingWrite =
        sendAsync({.verb = client::Verb::Set, .path = path(), .data = m_value, .version = m_version++}, out);
}

/// Handles the response to a write. Only the write of the latest value matters, because it supersedes all earlier
/// writes.
void ConfigPublisher::onAsyncResponse(const client::Response& response, Actions& out) {
    if (response.requestNumber != m_pendingWrite) return;
    m_pendingWrite = 0;
    m_isPublished = response.error == tree::ErrorCode::Ok && !response.connectionLoss;
    if (m_isPublished) return;
    m_knowsVersion = false;
    m_outcomeUnknown = response.connectionLoss;
    if (isIdle()) begin(out);
}

/// Decides whether to retry a write whose response was lost. If the znode has reached the expected version, either this
/// client's write succeeded or another client wrote first, so the write is not retried. The exception is a znode that
/// still holds one of this client's earlier values. The expected version then came from a stale server, so the write is
/// retried.
void ConfigPublisher::onResponse(const client::Response& response, Actions& out) {
    if (response.error == tree::ErrorCode::NoNode) return createPath(out);
    const bool isSettled = std::exchange(m_outcomeUnknown, false) && response.stat.version >= m_version &&
                           !m_earlier.contains(response.data);
    m_isPublished = m_isPublished || isSettled || response.data == m_value;
    m_version = response.stat.version;
    m_knowsVersion = true;
    if (!m_isPublished) writeValue(out);
}

}  // namespace qs::recipes
