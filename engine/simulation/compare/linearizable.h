// Whether the history of a register is linearizable: there is one order of its operations that agrees with real time,
// and in which each read returns the last write before it. Source: Gibbons and Korach, "Testing Shared Memories" (SIAM
// J. Comput., 1997), for registers whose values are unique.
#pragma once

#include <optional>
#include <utility>

#include "engine/simulation/compare/history.h"

namespace qs::compare {

/// Value of a register before its first write.
inline constexpr const char* InitialValue = "0";

/// Two values that contradict each other: of each of them an operation ended before one of the other began. Both are
/// the same if a read returned a value before it was written, or one that never was written.
using Contradiction = std::pair<std::string, std::string>;
/// Requires: all operations are on one register. nullopt: the history is linearizable.
std::optional<Contradiction> findContradiction(const History& registerHistory);
/// The same for a history of many registers. A history is linearizable if that of each register is.
std::optional<Contradiction> findContradictionInAnyRegister(const History& history);

}  // namespace qs::compare
