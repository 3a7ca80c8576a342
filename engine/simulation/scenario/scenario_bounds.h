// Limits and defaults of the scenario language that the editors of lessons also need. GRAMMAR.md lists them.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/simulation/scenario/scenario.h"

namespace qs::scenario {

/// The timeout of a step that has no `within`.
inline constexpr VirtualTime DefaultTimeout = VirtualTime::ofMs(10'000);
inline constexpr std::size_t MaxHints = 8;
/// The trace that a lesson may produce while it skips to a page or restores moves. About an hour of heartbeats.
inline constexpr std::uint64_t MaxSkippedRecords = 1'000'000;

}  // namespace qs::scenario
