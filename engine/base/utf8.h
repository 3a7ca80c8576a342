// UTF-8 validation according to table 3-7 of the Unicode standard.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace qs {

/// Returns the offset of the first invalid byte sequence, or nullopt if the text is valid UTF-8.
std::optional<std::size_t> findInvalidUtf8(std::string_view text);

}  // namespace qs
