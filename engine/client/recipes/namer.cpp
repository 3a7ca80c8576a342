#include "engine/client/recipes/namer.h"

#include <algorithm>
#include <utility>

#include "engine/client/recipes/contender.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::recipe {

void Namer::setWanted(std::size_t count, Actions& out) {
    m_wanted = count;
    if (isIdle()) take(out);
}

void Namer::begin(Actions& out) {
    m_isTaking ? sync(out) : take(out);
}

void Namer::take(Actions& out) {
    m_isTaking = m_names.size() < m_wanted;
    if (!m_isTaking) return;
    sendRequest({.verb = client::Verb::Create, .path = pathOf(client() + "-"), .data = client(), .sequential = true},
                out);
}

void Namer::keep(std::string name, Actions& out) {
    out.emplace_back(Learn{pathOf(name)});
    m_names.push_back(std::move(name));
}

/// The answer tells the new name or, after the loss of that answer, the names of all znodes.
void Namer::onResponse(const client::Response& response, Actions& out) {
    if (response.error == tree::ErrorCode::NoNode) {
        m_isTaking = false;
        return makePath(out);
    }
    if (!response.path.empty()) keep(std::string(tree::baseName(response.path)), out);
    const auto found = std::ranges::find_if(response.children, [this](const std::string& name) {
        return isOwn(name) && std::ranges::find(m_names, name) == m_names.end();
    });
    if (found != response.children.end()) keep(*found, out);
    take(out);
}

/// Whether the name is this client's, with nothing but the sequence number behind it. The number may have a minus.
bool Namer::isOwn(const std::string& name) const {
    const std::string begin = client() + "-";
    return name.starts_with(begin) && contenderOf(name) &&
           name.find_first_not_of("0123456789", begin.size() + 1) == std::string::npos;
}

}  // namespace qs::recipe
