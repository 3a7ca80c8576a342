// The interface of every fuzz target: one function that accepts arbitrary bytes. Rejecting the input is fine. A crash,
// a sanitizer report or a failed QS_CHECK is a bug.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "engine/base/check.h"

namespace fuzz {

void run(std::string_view bytes);

}  // namespace fuzz
