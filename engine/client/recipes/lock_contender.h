// A znode in a lock queue, as parsed from its name. Recognizes the names used by Quorumscope, kazoo
// (UUID__lock__0000000003, UUID__rlock__...) and Curator (_c_UUID-lock-0000000003, -__READ__..., -__WRIT__...,
// -latch-...).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace qs::recipes {

struct LockContender {
    enum class Kind : std::uint8_t {
        Unknown,
        Writer,  ///< holds the lock exclusively
        Reader,  ///< shares the lock with other readers if no writer is ahead of it
    };
    /// The library whose naming scheme is used. kazoo ignores Curator's znodes, and Curator sorts kazoo's after its
    /// own, so their locks do not exclude each other.
    enum class Library : std::uint8_t { Other, Kazoo, Curator };
    std::int64_t sequenceNumber = 0;  ///< the sequence number that orders the queue; negative after an overflow
    Kind kind = Kind::Unknown;
    Library library = Library::Other;
    /// Further digits precede the sequence number. The name more likely ends in a timestamp or an ID.
    bool hasLongerNumber = false;
};

/// Parses a znode name. Returns nullopt if it does not end in a sequence number.
std::optional<LockContender> parseContender(std::string_view name);

}  // namespace qs::recipes
