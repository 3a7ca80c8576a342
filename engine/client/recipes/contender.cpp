#include "engine/client/recipes/contender.h"

#include <array>
#include <charconv>

namespace qs::recipe {

namespace {

struct Mark {
    std::string_view text;  ///< stands before the sequence number
    Contender::Kind kind;
    Contender::Family family;
};
constexpr std::array<Mark, 5> Marks{{{"__rlock__", Contender::Kind::Reader, Contender::Family::Kazoo},
                                     {"__READ__", Contender::Kind::Reader, Contender::Family::Curator},
                                     {"__lock__", Contender::Kind::Writer, Contender::Family::Kazoo},
                                     {"__WRIT__", Contender::Kind::Writer, Contender::Family::Curator},
                                     {"-lock-", Contender::Kind::Writer, Contender::Family::Curator}}};
/// Least number of signs of a sequence number, its minus included.
constexpr std::size_t Signs = 10;

std::optional<std::int64_t> numberOf(std::string_view text) {
    std::int64_t out = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
    const bool whole = error == std::errc{} && end == text.data() + text.size();
    return whole && text.size() >= Signs ? std::optional(out) : std::nullopt;
}

}  // namespace

std::optional<Contender> contenderOf(std::string_view name) {
    for (const Mark& mark : Marks) {
        const auto at = name.rfind(mark.text);
        if (at == std::string_view::npos) continue;
        if (const auto number = numberOf(name.substr(at + mark.text.size())))
            return Contender{*number, mark.kind, mark.family};
    }
    const auto last = name.find_last_not_of("0123456789");
    const std::size_t digits = last == std::string_view::npos ? 0 : last + 1;
    // Behind another separator a minus belongs to the number, else it separates the number itself.
    const bool minus = digits >= 2 && name[digits - 1] == '-' && (name[digits - 2] == '-' || name[digits - 2] == '_');
    const auto number = numberOf(name.substr(minus ? digits - 1 : digits));
    return number ? std::optional(Contender{*number, Contender::Kind::Unknown}) : std::nullopt;
}

}  // namespace qs::recipe
