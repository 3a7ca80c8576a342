// Contender: a znode in the queue for a lock, as far as its name tells. Known are the names that this program, kazoo
// (UUID__lock__0000000003, UUID__rlock__...) and Curator (_c_UUID-lock-0000000003, -__READ__..., -__WRIT__...) give.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace qs::recipe {

struct Contender {
    enum class Kind : std::uint8_t {
        Unknown,
        Writer,  ///< holds the lock alone
        Reader,  ///< shares the lock with other readers, while no writer stands before it
    };
    /// The library that names znodes so. A lock of kazoo does not see the znodes of Curator. One of Curator sorts those
    /// of kazoo behind its own. So neither waits for the other.
    enum class Family : std::uint8_t { Other, Kazoo, Curator };
    std::int64_t number = 0;  ///< sequence number, by which the queue is ordered; negative after an overflow
    Kind kind = Kind::Unknown;
    Family family = Family::Other;
};

/// The contender with that name; none: the name has no sequence number at its end.
std::optional<Contender> parseContender(std::string_view name);

}  // namespace qs::recipe
