#include "engine/client/recipes/contender.h"

#include <array>
#include <charconv>

namespace qs::recipe {

namespace {

struct Marker {
    std::string_view text;  ///< precedes the sequence number
    Contender::Kind kind;
    Contender::Library library;
};
constexpr std::array<Marker, 5> Markers{{{"__rlock__", Contender::Kind::Reader, Contender::Library::Kazoo},
                                         {"__READ__", Contender::Kind::Reader, Contender::Library::Curator},
                                         {"__lock__", Contender::Kind::Writer, Contender::Library::Kazoo},
                                         {"__WRIT__", Contender::Kind::Writer, Contender::Library::Curator},
                                         {"-lock-", Contender::Kind::Writer, Contender::Library::Curator}}};
/// Minimum length of a sequence number, including any minus sign.
constexpr std::size_t MinSequenceLength = 10;

std::optional<std::int64_t> parseSequence(std::string_view text) {
    std::int64_t out = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
    const bool whole = error == std::errc{} && end == text.data() + text.size();
    return whole && text.size() >= MinSequenceLength ? std::optional(out) : std::nullopt;
}

}  // namespace

std::optional<Contender> parseContender(std::string_view name) {
    for (const Marker& marker : Markers) {
        const auto at = name.rfind(marker.text);
        if (at == std::string_view::npos) continue;
        if (const auto number = parseSequence(name.substr(at + marker.text.size())))
            return Contender{*number, marker.kind, marker.library};
    }
    const auto last = name.find_last_not_of("0123456789");
    const std::size_t digits = last == std::string_view::npos ? 0 : last + 1;
    // A hyphen that follows another separator is a minus sign. Otherwise it is the separator.
    const bool minus = digits >= 2 && name[digits - 1] == '-' && (name[digits - 2] == '-' || name[digits - 2] == '_');
    const auto number = parseSequence(name.substr(minus ? digits - 1 : digits));
    return number ? std::optional(Contender{*number, Contender::Kind::Unknown}) : std::nullopt;
}

}  // namespace qs::recipe
