// Detects the paths at which clients may be using a recipe, based on the kinds of znodes they create.
#pragma once

#include <deque>
#include <map>
#include <string>

#include "engine/analysis/lock_tracker.h"
#include "engine/trace/record/tables.h"

namespace qs::model {

class RecipePaths {
public:
    static constexpr std::size_t MaxPathsPerRecipe = 50;

    /// Scans the transactions added since the last call.
    void scanNewTxns(const trace::Tables& tables, const analysis::LockTracker& locks);
    /// Makes the next scan start at the first transaction, after the tables have been replaced.
    void rewind() { m_seen = 1; }
    /// Returns up to MaxPathsPerRecipe paths at which the recipe may be in use, newest first.
    const std::deque<std::string>& pathsFor(command::Recipe recipe) const;

private:
    void addCreated(const tree::CreateTxn& create, bool isSequential);
    void addPath(command::Recipe recipe, std::string_view path);

    std::size_t m_seen = 1;  ///< The number of transactions scanned, including the null entry at index 0.
    std::map<command::Recipe, std::deque<std::string>> m_paths;
};

}  // namespace qs::model
