#include "engine/client/recipes/member.h"

#include <utility>

#include "engine/zookeeper/tree/tree.h"

namespace qs::recipes {

using client::Verb;
using tree::ErrorCode;

namespace {

/// Returns true if the request was denied, for example by an ACL or a quota, so that a retry would also fail.
bool isForbidden(const client::Response& response) {
    using enum ErrorCode;
    return !response.connectionLoss && response.error != Ok && response.error != NoNode &&
           response.error != NodeExists && response.error != BadVersion && response.error != NoWatcher;
}

}  // namespace

void Member::step(const client::Effect& effect, Actions& out) {
    if (const auto* session = std::get_if<client::SessionEstablished>(&effect)) {
        m_session = session->session;
        if (!session->isResumed) begin(out);
    } else if (std::holds_alternative<client::SessionExpired>(effect)) {
        m_session = {};
        m_pendingOp = PendingOp::None;
        m_awaited = 0;
        onSessionEnded(out);
    } else if (const auto* response = std::get_if<client::Response>(&effect)) {
        response->requestNumber == m_awaited ? onReply(*response, out) : onAsyncResponse(*response, out);
    } else if (const auto* event = std::get_if<client::WatchEvent>(&effect)) {
        if (isIdle()) onWatchEvent(*event, out);
    }
}

void Member::onReply(const client::Response& response, Actions& out) {
    const PendingOp pendingOp = std::exchange(m_pendingOp, PendingOp::None);
    const bool lost = response.connectionLoss;
    m_awaited = 0;
    if (isForbidden(response)) return leave(out);
    switch (pendingOp) {
        case PendingOp::None:
            return;
        case PendingOp::Request:
            return lost ? sync(out) : onResponse(response, out);
        case PendingOp::Sync:
            return lost ? sync(out) : resume(out);
        case PendingOp::CreatePath:
            break;
    }
    if (response.error == ErrorCode::NoNode) return createZnode(std::string(tree::parentPath(m_creatingPath)), out);
    if (lost || m_creatingPath != m_path) return createPath(out);
    begin(out);
}

void Member::leave(Actions& out) {
    onSessionEnded(out);
    m_session = {};
    m_pendingOp = PendingOp::None;
    sendAsync({.verb = Verb::Close}, out);
    m_awaited = 0;
}

// --- Requests ------------------------------------------------------------------------------------------------------

std::uint64_t Member::sendAsync(client::Request request, Actions& out) {
    out.emplace_back(SendRequest{std::move(request)});
    return ++m_submitted;
}

void Member::submit(PendingOp pendingOp, client::Request request, Actions& out) {
    m_pendingOp = pendingOp;
    m_awaited = sendAsync(std::move(request), out);
}

void Member::sendRequest(client::Request request, Actions& out) {
    submit(PendingOp::Request, std::move(request), out);
}

void Member::sendRequest(Verb verb, std::string path, Actions& out, bool watch) {
    sendRequest({.verb = verb, .path = std::move(path), .watch = watch}, out);
}

void Member::sync(Actions& out) {
    submit(PendingOp::Sync, {.verb = Verb::Sync, .path = m_path}, out);
}

void Member::createZnode(std::string path, Actions& out) {
    m_creatingPath = path;
    submit(PendingOp::CreatePath, {.verb = Verb::Create, .path = std::move(path)}, out);
}

}  // namespace qs::recipes
