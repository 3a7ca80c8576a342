#include "engine/client/recipes/member.h"

#include <utility>

#include "engine/zookeeper/tree/tree.h"

namespace qs::recipe {

using client::Verb;
using tree::ErrorCode;

namespace {

/// Whether the ensemble forbids the request, as an ACL or a quota does. It would forbid it again.
bool isForbidden(const client::Response& response) {
    using enum ErrorCode;
    return !response.connectionLoss && response.error != Ok && response.error != NoNode &&
           response.error != NodeExists && response.error != BadVersion && response.error != NoWatcher;
}

}  // namespace

void Member::step(const client::Effect& effect, Actions& out) {
    if (const auto* session = std::get_if<client::SessionEstablished>(&effect)) {
        m_session = session->session;
        if (!session->resumed) begin(out);
    } else if (std::holds_alternative<client::SessionExpired>(effect)) {
        m_session = {};
        m_duty = Duty::None;
        m_awaited = 0;
        onEnd(out);
    } else if (const auto* response = std::get_if<client::Response>(&effect)) {
        response->request == m_awaited ? onReply(*response, out) : onTold(*response, out);
    } else if (const auto* event = std::get_if<client::WatchEvent>(&effect)) {
        if (isIdle()) onEvent(*event, out);
    }
}

void Member::onReply(const client::Response& response, Actions& out) {
    const Duty duty = std::exchange(m_duty, Duty::None);
    const bool lost = response.connectionLoss;
    m_awaited = 0;
    if (isForbidden(response)) return leave(out);
    switch (duty) {
        case Duty::None:
            return;
        case Duty::Request:
            return lost ? sync(out) : onResponse(response, out);
        case Duty::Syncing:
            return lost ? sync(out) : resume(out);
        case Duty::MakingPath:
            break;
    }
    if (response.error == ErrorCode::NoNode) return make(std::string(tree::parentPath(m_making)), out);
    if (lost || m_making != m_path) return makePath(out);
    begin(out);
}

void Member::leave(Actions& out) {
    onEnd(out);
    m_session = {};
    m_duty = Duty::None;
    tell({.verb = Verb::Close}, out);
    m_awaited = 0;
}

// --- Requests ------------------------------------------------------------------------------------------------------

std::uint64_t Member::tell(client::Request request, Actions& out) {
    out.emplace_back(SendRequest{std::move(request)});
    return ++m_submitted;
}

void Member::submit(Duty duty, client::Request request, Actions& out) {
    m_duty = duty;
    m_awaited = tell(std::move(request), out);
}

void Member::sendRequest(client::Request request, Actions& out) {
    submit(Duty::Request, std::move(request), out);
}

void Member::sendRequest(Verb verb, std::string path, Actions& out, bool watch) {
    sendRequest({.verb = verb, .path = std::move(path), .watch = watch}, out);
}

void Member::sync(Actions& out) {
    submit(Duty::Syncing, {.verb = Verb::Sync, .path = m_path}, out);
}

void Member::make(std::string path, Actions& out) {
    m_making = path;
    submit(Duty::MakingPath, {.verb = Verb::Create, .path = std::move(path)}, out);
}

}  // namespace qs::recipe
