#include "app/model/recipes/recipe_paths.h"

#include "app/model/store/history_walk.h"
#include "engine/base/containers.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::model {

using command::Recipe;

void RecipePaths::scanNewTxns(const trace::Tables& tables, const analysis::LockTracker& locks) {
    for (; m_seen < tables.txnCount(); ++m_seen) {
        const tree::Txn& txn = *tables.txn({static_cast<std::uint32_t>(m_seen)});
        forEachChangeBackward(txn, [&](const tree::TxnBody& change) {
            if (const auto* set = std::get_if<tree::SetDataTxn>(&change)) addPath(Recipe::Config, set->path);
            if (const auto* create = std::get_if<tree::CreateTxn>(&change))
                addCreated(*create, locks.contenderOf(create->path, txn.zxid).has_value());
            return true;
        });
    }
}

void RecipePaths::addCreated(const tree::CreateTxn& create, bool isSequential) {
    const std::string_view parent = tree::parentPath(create.path);
    if (create.kind != tree::ZnodeKind::Ephemeral) {
        if (isSequential) addPath(Recipe::Names, parent);
        return;
    }

    addPath(Recipe::Registry, parent);
    // The instances of a large registry must not displace all other paths.
    constexpr std::ptrdiff_t MaxSiblings = 4;
    const auto isSibling = [parent](const std::string& path) { return tree::parentPath(path) == parent; };
    for (const Recipe recipe : {Recipe::Lock, Recipe::Election}) {
        if (isSequential) {
            addPath(recipe, parent);
        } else if (std::ranges::count_if(pathsFor(recipe), isSibling) < MaxSiblings) {
            addPath(recipe, create.path);
        }
    }
}

const std::deque<std::string>& RecipePaths::pathsFor(Recipe recipe) const {
    static const std::deque<std::string> none;
    auto* paths = findValue(m_paths, recipe);
    return paths ? *paths : none;
}

void RecipePaths::addPath(Recipe recipe, std::string_view path) {
    std::deque<std::string>& paths = m_paths[recipe];
    if (!paths.empty() && paths.front() == path) return;

    std::erase(paths, path);
    paths.emplace_front(path);
    if (paths.size() > MaxPathsPerRecipe) paths.pop_back();
}

}  // namespace qs::model
