// The command arguments that also appear in trace records. They are defined in base so that record.h does not depend on
// the command language (engine/trace/command/command.h).
#pragma once

#include <cstdint>
#include <string_view>

namespace qs::command {

/// The distribution of a latency around its mean: constant, exponential, or Pareto with shape 3/2.
enum class Spread : std::uint8_t { None, Exponential, Pareto };
std::string_view toString(Spread spread);  ///< "exactly", "exp", "pareto"

/// A ZooKeeper recipe that the built-in clients can run (engine/client/recipes/member.h).
enum class Recipe : std::uint8_t { Lock, Election, Registry, Config, Names };
std::string_view toString(Recipe recipe);  ///< the keyword in a command: "lock", "election", "registry" ...

}  // namespace qs::command
