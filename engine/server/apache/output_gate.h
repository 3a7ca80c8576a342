// Holds everything that a proxy forwards until the trace describes it and no trigger has matched. This makes triggers
// exact: a fault at a trigger's event takes effect before the message of that event arrives anywhere.
#pragma once

#include <functional>
#include <vector>

#include "engine/server/net/stream.h"

namespace qs::apache {

class OutputGate {
public:
    /// `onHeld` is called whenever something is added.
    explicit OutputGate(std::function<void()> onHeld) : m_onHeld(std::move(onHeld)) {}

    /// `isToPeer` is true if the stream leads to another server.
    void write(const server::StreamPtr& stream, std::string_view bytes, bool isToPeer) {
        if (!stream->hasBufferedData()) (isToPeer ? m_toPeers : m_toOthers).push_back(stream);
        stream->write(bytes);
        m_onHeld();
    }
    /// Closes the stream gracefully, after its held bytes.
    void close(server::StreamPtr stream) {
        m_closing.push_back(std::move(stream));
        m_onHeld();
    }

    void releaseToPeers() { server::flushAll(m_toPeers); }
    void releaseAll() {
        releaseToPeers();
        server::flushAll(m_toOthers);
        for (const server::StreamPtr& stream : std::exchange(m_closing, {}))
            stream->closeGracefully();
    }

private:
    std::function<void()> m_onHeld;
    std::vector<server::StreamPtr> m_toPeers;
    std::vector<server::StreamPtr> m_toOthers;
    std::vector<server::StreamPtr> m_closing;
};

}  // namespace qs::apache
