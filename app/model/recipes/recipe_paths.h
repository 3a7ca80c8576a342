// The paths at which the clients of a run may use a recipe, by the kinds of znodes that they have made there.
#pragma once

#include <deque>
#include <map>
#include <string>

#include "engine/trace/record/tables.h"

namespace qs::app {

class RecipePaths {
public:
    static constexpr std::size_t MaxPaths = 50;

    /// Looks at the transactions that the trace has named since the last call.
    void scanNewTxns(const trace::Tables& tables);
    /// The newest path first, at most MaxPaths. Locks and elections look the same: ephemeral sequential znodes.
    const std::deque<std::string>& pathsFor(command::Recipe recipe) const;

private:
    void addPath(command::Recipe recipe, std::string_view path);

    std::size_t m_seen = 1;  ///< number of transactions looked at, with the empty history
    std::map<command::Recipe, std::deque<std::string>> m_paths;
};

}  // namespace qs::app
