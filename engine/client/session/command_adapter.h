// Conversions for clients that are driven by commands: from a command to a client request, and from an answer to an
// answer with the name of the client.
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

/// Settings of a client that a command starts. `servers`: the client tries them in turn.
ClientConfig configOf(const command::ClientStart& start, std::vector<NodeId> servers, std::int32_t timeoutMs);

/// Answer to one request, with the name of the client.
struct NamedResponse {
    std::string client;
    std::uint64_t request = 0;  ///< number of the request: 1, 2 ... in the order of the client's commands
    tree::ErrorCode error = tree::ErrorCode::Ok;
    bool connectionLoss = false;        ///< the connection was lost, so the outcome is unknown
    std::string path;                   ///< path created or synced
    std::string data;                   ///< data from a get; for getACL the list as text
    std::vector<std::string> children;  ///< as in Answer
    Zxid zxid;
    std::int32_t version = 0;  ///< version in the stat of the reply; 0 if the reply has none
    bool withdrawn = false;    ///< the request was never sent, and never will be
    NodeId server = {};        ///< server in use, being dialled or next in turn when the request ended
};
/// Returns the memory that the data and the child names of `answer` occupy, in bytes.
std::size_t payloadBytes(const NamedResponse& response);
NamedResponse withClientName(const std::string& client, const Response& response);
/// Outcome of a request that ended without a reply. `running`: nodes whose processes run and are not frozen; `cuts`:
/// links that are cut, by direction. Requires: the answer is a withdrawal or a loss of the connection.
trace::AbandonReason outcomeOf(const NamedResponse& response, const Membership& membership, NodeSet running,
                               const std::set<std::pair<NodeId, NodeId>>& cuts);
/// The answer as one readable line. Names at most MaxListedChildren children, and counts the others.
inline constexpr std::size_t MaxListedChildren = 20;
Text formatResponse(const NamedResponse& response);

}  // namespace qs::client
