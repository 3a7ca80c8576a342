#include "app/model/recipes/registry_state.h"

#include <algorithm>
#include <iterator>

#include "app/model/recipes/beliefs.h"
#include "app/model/store/text.h"

namespace qs::app {

namespace {

constexpr std::size_t MaxServices = 200;

/// The names in order.
QStringList listedIn(const tree::Tree& tree, const std::string& path) {
    QStringList out;
    tree.forEachChild(path, [&](std::string_view name, const tree::Znode& znode) {
        if (znode.kind == tree::ZnodeKind::Ephemeral) out << spelt(name);
        return static_cast<std::size_t>(out.size()) < MaxServices;
    });
    out.sort();
    return out;
}

QStringList without(const QStringList& names, const QStringList& others) {
    QStringList out;
    std::ranges::set_difference(names, others, std::back_inserter(out));
    return out;
}

ListedService serviceOf(std::string_view name, const tree::Znode& znode, const NodeView& node, const TraceIndex& index,
                        const ClientInfo& clients) {
    ListedService out;
    out.name = spelt(name);
    out.session = znode.owner;
    const tree::SessionInfo* session = node.tree.sessions().find(znode.owner);
    out.timeoutMs = session ? session->timeoutMs : 0;
    out.life = lifeOf(znode.owner, out.timeoutMs, index, clients);
    if (const RecipeClient* own = index.shown().recipes().clientOf(znode.owner)) out.state = own->state;
    if (out.life.state != SessionLife::State::Renewed) out.silentFor = VirtualTime::ofMs(out.timeoutMs) - out.life.left;
    return out;
}

}  // namespace

RegistryState registryStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients) {
    RegistryState out;
    out.path = path;
    const NodeView* node = newestNode(index);
    if (!node) return out;
    node->tree.forEachChild(path, [&](std::string_view name, const tree::Znode& znode) {
        if (znode.kind == tree::ZnodeKind::Ephemeral)
            out.services.push_back(serviceOf(name, znode, *node, index, clients));
        return out.services.size() < MaxServices;
    });
    const QStringList listed = listedIn(node->tree, path);
    for (const Belief& belief : beliefsAbout(path, tree::WatchKind::ChildWatch, index, clients)) {
        const QStringList known = listedIn(index.treeAfter(belief.readings.front()), path);
        out.consumers.push_back({belief.who, static_cast<std::size_t>(known.size()), without(known, listed),
                                 without(listed, known), belief.isFrozen});
    }
    return out;
}

}  // namespace qs::app
