// Checks whether a register's history is linearizable: some total order of its operations respects real time, and each
// read returns the latest preceding write. Source: Gibbons and Korach, "Testing Shared Memories" (SIAM J. Comput.,
// 1997), for registers with unique values.
#pragma once

#include <optional>
#include <utility>

#include "engine/simulation/compare/operation_history.h"

namespace qs::compare {

/// The value of a register before its first write.
inline constexpr const char* InitialRegisterValue = "0";

/// Two values that must each precede the other, which proves that a history is not linearizable. Value A must precede
/// value B if an operation on A completed before an operation on B began. The two values are equal if a read returned a
/// value that had not been written yet.
using OrderingContradiction = std::pair<std::string, std::string>;
/// Returns a contradiction, or nullopt if the history is linearizable. All operations must be on one register.
std::optional<OrderingContradiction> findContradiction(const OperationHistory& registerHistory);
/// Checks each register separately. A history is linearizable if and only if each register's history is.
std::optional<OrderingContradiction> findContradictionInAnyRegister(const OperationHistory& history);

}  // namespace qs::compare
