// Command argument types that trace records and clients also use. They are defined in base so that those headers do not
// depend on the command language (engine/trace/command/command.h).
#pragma once

#include <cstdint>
#include <string_view>

namespace qs::command {

/// The distribution of a latency around its mean: constant, exponential, or Pareto with shape 3/2.
enum class LatencyDistribution : std::uint8_t { None, Exponential, Pareto };
std::string_view toString(LatencyDistribution distribution);  ///< Returns "exactly", "exp" or "pareto".

/// A ZooKeeper recipe that the built-in clients can run (engine/client/recipes/member.h).
enum class Recipe : std::uint8_t { Lock, Election, Registry, Config, Names };
std::string_view toString(Recipe recipe);  ///< Returns the recipe's command keyword, such as "lock" or "election".

/// Client operations. Check is valid only inside a multi.
enum class ClientVerb : std::uint8_t {
    Create,
    Set,
    Delete,
    Get,
    Exists,
    List,
    Sync,
    Close,
    Multi,
    Check,
    SetAcl,
    GetAcl,
    Auth,
    AddWatch,
    RemoveWatches,
};

}  // namespace qs::command
