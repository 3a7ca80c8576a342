#include "app/model/recipes/recipe_paths.h"

#include "engine/client/recipes/lock_contender.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

using command::Recipe;

namespace {

/// Returns the recipe that creates this kind of znode.
Recipe recipeOf(const tree::CreateTxn& create) {
    const bool isNumbered = recipe::parseContender(tree::baseName(create.path)).has_value();
    if (create.kind == tree::ZnodeKind::Ephemeral) return isNumbered ? Recipe::Lock : Recipe::Registry;
    return isNumbered ? Recipe::Names : Recipe::Config;
}

}  // namespace

void RecipePaths::scanNewTxns(const trace::Tables& tables) {
    for (; m_seen < tables.txnCount(); ++m_seen) {
        const tree::TxnBody& body = tables.txn({static_cast<std::uint32_t>(m_seen)})->body;
        if (const auto* set = std::get_if<tree::SetDataTxn>(&body)) addPath(Recipe::Config, set->path);
        const auto* create = std::get_if<tree::CreateTxn>(&body);
        if (!create) continue;
        const Recipe recipe = recipeOf(*create);
        if (recipe != Recipe::Config) addPath(recipe, tree::parentPath(create->path));
    }
}

const std::deque<std::string>& RecipePaths::pathsFor(Recipe recipe) const {
    static const std::deque<std::string> none;
    const auto paths = m_paths.find(recipe == Recipe::Election ? Recipe::Lock : recipe);
    return paths == m_paths.end() ? none : paths->second;
}

void RecipePaths::addPath(Recipe recipe, std::string_view path) {
    std::deque<std::string>& paths = m_paths[recipe];
    if (!paths.empty() && paths.front() == path) return;
    std::erase(paths, path);
    paths.emplace_front(path);
    if (paths.size() > MaxPathsPerRecipe) paths.pop_back();
}

}  // namespace qs::app
