// The latest requests of each client with their answers, as they stood at any moment; of long data only the beginning.
// A client is known by its name: "ada" is a client of this program, "client 1" an outside one.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>

#include "app/model/store/read_result.h"
#include "engine/trace/command/command.h"

namespace qs::app {

struct RequestOutcome {
    std::string client;
    command::ClientRequest request;  ///< of an outside client, verb and path alone are known
    bool isOutcomeKnown = true;      ///< false: the connection was lost, so whether the request took effect is unknown
    tree::ErrorCode error = tree::ErrorCode::Ok;  ///< for a multi: error of the part that made it fail
    /// The client withdrew the request before it was sent, for this reason. None: the request was sent.
    std::optional<trace::AbandonReason> canceled = {};
    std::optional<ReadResult> read = {};  ///< for a get without error
    NodeId node = {};                     ///< node that received the request, or did not serve the client
    VirtualTime requestedAt = {};
    VirtualTime at = VirtualTime::never();  ///< time of the answer; never(): there is none yet
    Zxid zxid = {};                         ///< zxid of the answer; for a write, that of its transaction
};

class RequestHistory {
public:
    /// Greatest number of requests that are kept for a client, and of outside clients of which requests are kept.
    static constexpr std::size_t MaxRequests = 32;
    static constexpr std::size_t MaxExternalClients = 64;

    /// Notes a request without an answer. `number`: greater than that of every earlier request of the client.
    void begin(std::uint64_t number, RequestOutcome request);
    /// Notes the answer to the request, or the node that has received it.
    void update(std::uint64_t number, const RequestOutcome& request);
    void rename(const std::string& client, const std::string& name);
    /// The client's last request up to `t`, as it stood then; none: it had made none, or it is no longer kept.
    std::optional<RequestOutcome> last(const std::string& client, VirtualTime t) const;

private:
    struct Entry {
        std::uint64_t number = 0;
        RequestOutcome request;
    };
    std::map<std::string, std::deque<Entry>> m_entries;  ///< by client, oldest first
};

}  // namespace qs::app
