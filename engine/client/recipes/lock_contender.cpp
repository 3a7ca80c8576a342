#include "engine/client/recipes/lock_contender.h"

#include <array>

#include "engine/base/parse_integer.h"

namespace qs::recipes {

namespace {

struct Marker {
    std::string_view text;  ///< the part of the znode name that precedes the sequence number
    LockContender::Kind kind;
    LockContender::Library library;
};
constexpr std::array<Marker, 6> Markers{{{"__rlock__", LockContender::Kind::Reader, LockContender::Library::Kazoo},
                                         {"__READ__", LockContender::Kind::Reader, LockContender::Library::Curator},
                                         {"__lock__", LockContender::Kind::Writer, LockContender::Library::Kazoo},
                                         {"__WRIT__", LockContender::Kind::Writer, LockContender::Library::Curator},
                                         {"-lock-", LockContender::Kind::Writer, LockContender::Library::Curator},
                                         {"-latch-", LockContender::Kind::Writer, LockContender::Library::Curator}}};
/// Minimum length of a sequence number, including any minus sign.
constexpr std::size_t MinSequenceLength = 10;

std::optional<std::int64_t> parseSequence(std::string_view text) {
    return text.size() >= MinSequenceLength ? parseInteger<std::int64_t>(text) : std::nullopt;
}

}  // namespace

std::optional<LockContender> parseContender(std::string_view name) {
    for (const Marker& marker : Markers) {
        const auto at = name.rfind(marker.text);
        if (at == std::string_view::npos) continue;
        if (const auto number = parseSequence(name.substr(at + marker.text.size())))
            return LockContender{*number, marker.kind, marker.library};
    }
    const auto last = name.find_last_not_of("0123456789");
    const std::size_t digits = last == std::string_view::npos ? 0 : last + 1;
    if (name.size() - digits > MinSequenceLength)
        return LockContender{.sequenceNumber = *parseSequence(name.substr(name.size() - MinSequenceLength)),
                             .hasLongerNumber = true};
    // A hyphen before the digits is a minus sign only if it follows '-' or '_'. Otherwise the hyphen separates the
    // prefix from the sequence number.
    const bool minus = digits >= 2 && name[digits - 1] == '-' && (name[digits - 2] == '-' || name[digits - 2] == '_');
    const auto number = parseSequence(name.substr(minus ? digits - 1 : digits));
    return number ? std::optional(LockContender{*number, LockContender::Kind::Unknown}) : std::nullopt;
}

}  // namespace qs::recipes
