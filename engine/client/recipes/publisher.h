// Publisher: a client that sets the value of a configuration centre. It says by its version which value it replaces, so
// it overwrites nothing that it has not seen, and sets no value a second time after a lost answer. It does not wait for
// one value to be written before it sets the next. Source: ZooKeeper 3.8 documentation, setData with a version.
#pragma once

#include <set>
#include <string>

#include "engine/client/recipes/member.h"

namespace qs::recipe {

class Publisher final : public Member {
public:
    using Member::Member;

    /// Publishes the value, if it is another one than that of the last call. Empty: none.
    void publish(const std::string& value, Actions& out);

private:
    void begin(Actions& out) override;
    void resume(Actions& out) override { readCurrent(out); }
    void onResponse(const client::Response& response, Actions& out) override;
    void onAsyncResponse(const client::Response& response, Actions& out) override;
    void onSessionEnded(Actions& /*out*/) override { m_knowsVersion = false; }
    void writeValue(Actions& out);
    void readCurrent(Actions& out) { sendRequest(client::Verb::Get, path(), out); }

    std::string m_value;              ///< newest value to publish; empty: none
    std::set<std::string> m_earlier;  ///< values before it, since the last one that was written for sure
    bool m_isPublished = true;        ///< m_value was written, whether or not somebody has replaced it since
    /// Version of the znode once everything is written that this client has set.
    std::int32_t m_version = 0;
    bool m_knowsVersion = false;       ///< nobody else has changed the znode, as far as the client knows
    std::uint64_t m_pendingWrite = 0;  ///< number of the request that sets m_value; 0: it is not under way
    bool m_outcomeUnknown = false;     ///< the answer to that request was lost
};

}  // namespace qs::recipe
