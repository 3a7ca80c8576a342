// The hash functions available for digest authentication. zoo.cfg refers to them by their Java names.
#pragma once

#include <cstdint>

namespace qs {

enum class PasswordHashAlgorithm : std::uint8_t { Sha1, Sha256, Sha512 };

}  // namespace qs
