#include "engine/client/session/command_adapter.h"

#include <algorithm>

#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/client/session/client.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::client {

namespace {

/// Formats a reply, for example "ok /a zxid 1:5".
std::string resultOf(const ResponseWithClientName& response) {
    std::string out = tree::toString(response.error);
    if (!response.path.empty()) out += " " + response.path;
    if (!response.data.empty()) out += fmt::format(" \"{}\"", response.data);
    const std::size_t named = std::min(response.children.size(), MaxListedChildren);
    for (std::size_t i = 0; i < named; ++i)
        out += (i == 0 ? " [" : ", ") + response.children[i];
    if (named < response.children.size()) out += fmt::format(", and {} more", response.children.size() - named);
    if (named > 0) out += "]";
    return fmt::format("{} zxid {}", out, response.zxid);
}

}  // namespace

Request requestOf(const command::ClientRequest& source) {
    Request out;
    out.verb = source.verb;
    out.path = source.path;
    out.data = source.data;
    out.isPasswordHashed = source.isPasswordHashed;
    out.version = source.version;
    out.ephemeral = source.ephemeral;
    out.sequential = source.sequential;
    out.watch = source.watch;
    out.container = source.container;
    out.ttlMs = source.ttlMs;
    out.recursive = source.recursive;
    // No entries would mean the open ACL. Every server rejects an entry without a scheme.
    if (!source.acl.empty()) out.acl = tree::parseAcl(source.acl).value_or(std::vector{tree::Acl{}});
    for (const command::MultiOperation& p : source.parts) {
        out.operations.push_back({.verb = p.verb,
                                  .path = p.path,
                                  .data = p.data,
                                  .version = p.version,
                                  .ephemeral = p.ephemeral,
                                  .sequential = p.sequential});
    }
    return out;
}

ClientConfig configOf(const command::StartClient& start, std::vector<NodeId> servers, std::int32_t timeoutMs) {
    ClientConfig out;
    out.servers = std::move(servers);
    out.chroot = start.chroot;
    out.allowReadOnly = start.allowReadOnly;
    out.emulateBuggyClient = start.misbehaving;
    out.timeoutMs = timeoutMs;
    if (start.sendTimeout.us == 0) return out;
    out.sendTimeout = start.sendTimeout;
    // Limit the backoff so that a queued request gets at least two connection attempts before it times out.
    out.reconnectBackoff = std::min(VirtualTime{start.sendTimeout.us / 2}, VirtualTime::ofMs(500));
    return out;
}

ResponseWithClientName withClientName(const std::string& client, const Response& response) {
    return {client,         response.requestNumber, response.error, response.connectionLoss, response.path,
            response.data,  response.children,      response.zxid,  response.stat.version,   response.withdrawn,
            response.server};
}

trace::AbandonReason abandonReasonOf(const ResponseWithClientName& response, const Membership& membership,
                                     NodeSet running, const std::set<std::pair<NodeId, NodeId>>& cuts) {
    if (!response.withdrawn) return trace::AbandonReason::OutcomeUnknown;
    if (!running.contains(response.server)) return trace::AbandonReason::ServerUnresponsive;
    NodeSet reached;
    for (const NodeId n : running.nodes()) {
        if (!cuts.contains({response.server, n}) && !cuts.contains({n, response.server})) reached.insert(n);
    }
    return membership.isQuorum(reached) ? trace::AbandonReason::NoLeader : trace::AbandonReason::NoQuorum;
}

std::size_t payloadBytes(const ResponseWithClientName& response) {
    std::size_t bytes = response.data.size();
    for (const std::string& child : response.children)
        bytes += sizeof(std::string) + child.size();
    return bytes;
}

Text formatResponse(const ResponseWithClientName& response) {
    const Text result = response.withdrawn        ? makeText<Phrase::NeverSent>()
                        : response.connectionLoss ? makeText<Phrase::OutcomeUnknown>()
                                                  : Text(resultOf(response));
    return makeText<Phrase::ClientResponse>(response.client, response.requestNumber, result);
}

}  // namespace qs::client
