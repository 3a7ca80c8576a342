#include "app/model/clients/gui_client.h"

#include <utility>

#include "engine/base/containers.h"

namespace qs::model {

// Views show the requests of the history with elidedCommandText().
static_assert(std::size_t{MaxCommandLength} <= analysis::RequestHistory::MaxTextLength);

using command::ClientRequest;
using command::ClientVerb;

namespace {

ClientRequest requestFor(ClientVerb verb, const std::string& path) {
    ClientRequest request;
    request.client = GuiClient::ClientName;
    request.verb = verb;
    request.path = path;
    return request;
}

bool isSequential(CreateMode mode) {
    return mode == CreateMode::PersistentSequential || mode == CreateMode::EphemeralSequential ||
           mode == CreateMode::TtlSequential;
}

ClientVerb oneTimeWatchVerb(tree::WatchKind kind) {
    if (kind == tree::WatchKind::DataWatch) return ClientVerb::Get;
    return kind == tree::WatchKind::ExistsWatch ? ClientVerb::Exists : ClientVerb::List;
}

}  // namespace

ClientRequest createRequest(const std::string& path, const std::string& data, CreateMode mode, std::int64_t ttlMs,
                            const std::string& acl) {
    ClientRequest request = requestFor(ClientVerb::Create, path);
    request.data = data;
    request.acl = acl;
    request.ephemeral = mode == CreateMode::Ephemeral || mode == CreateMode::EphemeralSequential;
    request.sequential = isSequential(mode);
    request.container = mode == CreateMode::Container;
    if (mode == CreateMode::Ttl || mode == CreateMode::TtlSequential) request.ttlMs = ttlMs;
    return request;
}

ClientRequest setRequest(const std::string& path, const std::string& data, std::int32_t version) {
    ClientRequest request = requestFor(ClientVerb::Set, path);
    request.data = data;
    request.version = version;
    return request;
}

ClientRequest deleteRequest(const std::string& path, std::int32_t version) {
    ClientRequest request = requestFor(ClientVerb::Delete, path);
    request.version = version;
    return request;
}

ClientRequest setAclRequest(const std::string& path, const std::string& acl, std::int32_t aversion) {
    ClientRequest request = requestFor(ClientVerb::SetAcl, path);
    request.acl = acl;
    request.version = aversion;
    return request;
}

ClientRequest authRequest(const std::string& userAndPassword) {
    ClientRequest request = requestFor(ClientVerb::Auth, {});
    request.data = userAndPassword;
    return request;
}

ClientRequest watchRequest(const std::string& path, tree::WatchKind kind) {
    using tree::WatchKind;
    const bool isPersistent = kind == WatchKind::Persistent || kind == WatchKind::PersistentRecursive;
    ClientRequest request = requestFor(isPersistent ? ClientVerb::AddWatch : oneTimeWatchVerb(kind), path);
    request.watch = !isPersistent;
    request.recursive = kind == WatchKind::PersistentRecursive;
    return request;
}

ClientRequest unwatchRequest(const std::string& path) {
    return requestFor(ClientVerb::RemoveWatches, path);
}

ClientRequest closeRequest(const std::string& client) {
    ClientRequest request = requestFor(ClientVerb::Close, {});
    request.client = client;
    return request;
}

command::Command resetConnectionCommand(const std::string& client, ConnectionId externalConnection) {
    if (externalConnection && !command::isValidClientName(client))
        return command::CloseClientConnection{externalConnection};
    return command::ResetClient{client};
}

bool isGuiClient(const std::string& name) {
    const std::string first = GuiClient::ClientName;
    if (name == first) return true;
    if (!name.starts_with(first + '-')) return false;

    const std::string number = name.substr(first.size() + 1);
    return !number.empty() && number.find_first_not_of("0123456789") == std::string::npos;
}

std::string guiClientName(const analysis::RequestTracker& requests) {
    std::string name = GuiClient::ClientName;
    for (int count = 2;; ++count) {
        auto* known = findValue(requests.clients(), name);
        if (!known || !known->isClosing) return name;
        name = GuiClient::ClientName + ("-" + std::to_string(count));
    }
}

void GuiClient::send(ClientRequest request) {
    m_sink.whenLive([this, request = std::move(request)]() mutable {
        request.client = guiClientName(m_requests);
        const std::pair started(request.client, m_sink.runNumber());
        const bool isFirstRequest = std::exchange(m_startedClient, started) != started;
        if (isFirstRequest && !m_requests.hasClientStarted(request.client))
            m_sink.submit(command::StartClient{request.client, {command::NodeSelector::all()}});
        m_sink.submit(request);
    });
}

QString GuiClient::requestPreviewText(ClientRequest request) {
    request.client = ClientName;
    return elidedCommandText(commandText(request));
}

}  // namespace qs::model
