// A client that publishes configuration values. It uses conditional writes, so it never overwrites a value that it has
// not seen and never writes a value twice after a connection loss. Writes are pipelined.
// Source: ZooKeeper 3.8 documentation, setData with a version.
#pragma once

#include <set>
#include <string>

#include "engine/client/recipes/member.h"

namespace qs::recipes {

class ConfigPublisher final : public Member {
public:
    using Member::Member;

    /// Publishes the value, unless it is empty or the same as in the previous call.
    void publish(const std::string& value, Actions& out);

private:
    void begin(Actions& out) override;
    void resume(Actions& out) override { readCurrent(out); }
    void onResponse(const client::Response& response, Actions& out) override;
    void onAsyncResponse(const client::Response& response, Actions& out) override;
    void onSessionEnded(Actions& /*out*/) override { m_knowsVersion = false; }
    void writeValue(Actions& out);
    void readCurrent(Actions& out) { sendRequest(client::Verb::Get, path(), out); }

    std::string m_value;  ///< the latest value to publish, if any
    /// Values published before m_value, starting with the last one known to be written.
    std::set<std::string> m_earlier;
    bool m_isPublished = true;  ///< m_value was written, even if it has since been overwritten
    /// The znode's version once all of this client's writes have been applied.
    std::int32_t m_version = 0;
    bool m_knowsVersion = false;       ///< as far as the client knows, no other client has changed the znode
    std::uint64_t m_pendingWrite = 0;  ///< number of the in-flight request that writes m_value, or 0
    bool m_outcomeUnknown = false;     ///< the response to the write of m_value was lost
};

}  // namespace qs::recipes
