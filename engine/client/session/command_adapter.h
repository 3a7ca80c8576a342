// Adapters for clients that are driven by commands. They convert commands to client requests, and label responses with
// the client's name.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/membership.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/record.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::client {

struct Response;
struct ClientConfig;
struct Request;

Request requestOf(const command::ClientRequest& source);

/// Returns the configuration for a client that a command starts. The client tries `servers` in order.
ClientConfig configOf(const command::StartClient& start, std::vector<NodeId> servers, std::int32_t timeoutMs);

/// The response to one request, labeled with the client's name.
struct ResponseWithClientName {
    std::string client;
    std::uint64_t requestNumber = 0;  ///< request number, counted from 1 in the order of the client's commands
    tree::ErrorCode error = tree::ErrorCode::Ok;
    bool connectionLoss = false;        ///< the connection was lost, so the outcome is unknown
    std::string path;                   ///< path created or synced
    std::string data;                   ///< the data read, or for getACL the ACL as text
    std::vector<std::string> children;  ///< child names, or for a multi the created paths in order
    Zxid zxid;
    std::int32_t version = 0;  ///< the version in the reply's stat, or 0 if it has none
    bool withdrawn = false;    ///< the request was never sent and never will be
    NodeId server = {};        ///< the current or next server at the time the request completed
};
/// Returns the total size of the response's data and child names, in bytes.
std::size_t payloadBytes(const ResponseWithClientName& response);
ResponseWithClientName withClientName(const std::string& client, const Response& response);
/// Returns why a request was abandoned, either unsent or because of a connection loss. `running` is the set of nodes
/// that are alive and not frozen. `cuts` is the set of directed links that are cut.
trace::AbandonReason abandonReasonOf(const ResponseWithClientName& response, const Membership& membership,
                                     NodeSet running, const std::set<std::pair<NodeId, NodeId>>& cuts);
/// The maximum number of children that formatResponse() lists. The rest are only counted.
inline constexpr std::size_t MaxListedChildren = 20;
Text formatResponse(const ResponseWithClientName& response);

}  // namespace qs::client
