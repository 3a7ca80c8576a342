// Stops the traffic of one client connection at an exact message, for the `inject` command. Our servers and the proxy
// of an Apache server both use it.
//
// The server holds each request that matches a pattern, and asks its supervisor, which counts the occurrences on all
// servers. The supervisor admits the request, and says which message is to be lost. At that message, the gate shuts and
// the server asks again. Nothing passes from then on, so the client cannot tell how long the fault takes to inject.
#pragma once

#include <optional>
#include <utility>

#include "engine/base/request_fault.h"
#include "engine/base/text.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::replica {

class RequestGate {
public:
    /// Keeps a copy of the request's payload and returns true if the request matches the pattern.
    bool hold(const std::string& payload, const RequestPattern& pattern);
    /// Returns the held payload, or nullopt if there is none. LostMessage::Request shuts the gate.
    std::optional<std::string> release(LostMessage lost);
    /// Each of these returns true if the message shuts the gate.
    bool shutsAtResponse(std::int32_t xid);
    bool shutsAtEvent(std::string_view path);

    bool blocksRequests() const { return m_held || m_isShut; }
    bool isShut() const { return m_isShut; }
    /// Returns the reason that the trace gives for the end of the connection. Requires: isShut().
    Text closeReason() const;

private:
    std::optional<std::string> m_held;
    LostMessage m_lost = LostMessage::None;
    std::int32_t m_xid = 0;
    std::string m_path;
    bool m_isRecursiveWatch = false;
    bool m_hasResponded = false;  ///< An earlier event belongs to another watch.
    bool m_isShut = false;
};

}  // namespace qs::replica
