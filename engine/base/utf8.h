// Well-formed UTF-8, as the Unicode standard's table 3-7 defines it.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace qs {

/// Offset of the first invalid byte sequence; nullopt if the whole text is well-formed UTF-8.
std::optional<std::size_t> findInvalidUtf8(std::string_view text);

}  // namespace qs
