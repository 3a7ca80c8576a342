#include "engine/client/recipes/name_allocator.h"

#include <algorithm>
#include <utility>

#include "engine/client/recipes/lock_contender.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::recipes {

void NameAllocator::setTargetCount(std::size_t count, Actions& out) {
    m_targetCount = count;
    if (isIdle()) requestName(out);
}

void NameAllocator::begin(Actions& out) {
    if (m_requestPending) {
        sync(out);
    } else {
        requestName(out);
    }
}

void NameAllocator::requestName(Actions& out) {
    m_requestPending = m_names.size() < m_targetCount;
    if (!m_requestPending) return;
    sendRequest(
        {.verb = client::Verb::Create, .path = childPath(clientName() + "-"), .data = clientName(), .sequential = true},
        out);
}

void NameAllocator::addName(std::string name, Actions& out) {
    out.emplace_back(ValueObserved{childPath(name)});
    m_names.push_back(std::move(name));
}

/// The response contains the new name or, after a connection loss, the list of all children.
void NameAllocator::onResponse(const client::Response& response, Actions& out) {
    if (response.error == tree::ErrorCode::NoNode) {
        m_requestPending = false;
        return createPath(out);
    }
    if (!response.path.empty()) addName(std::string(tree::baseName(response.path)), out);
    const auto found = std::ranges::find_if(response.children, [this](const std::string& name) {
        return isOwn(name) && !std::ranges::contains(m_names, name);
    });
    if (found != response.children.end()) addName(*found, out);
    requestName(out);
}

/// Returns true if the name is this client's name followed only by a sequence number, which may be negative.
bool NameAllocator::isOwn(const std::string& name) const {
    const std::string begin = clientName() + "-";
    return name.starts_with(begin) && parseContender(name) &&
           name.find_first_not_of("0123456789", begin.size() + 1) == std::string::npos;
}

}  // namespace qs::recipes
