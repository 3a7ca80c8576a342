#include "engine/zookeeper/config/stray_text.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <cstddef>
#include <optional>

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"
#include "engine/base/utf8.h"

namespace qs::config {

namespace {

constexpr auto PathKeys =
    std::to_array<std::string_view>({"dataDir", "dataLogDir", "dynamicConfigFile", "java.security.auth.login.config"});

/// The characters that text picks up from web pages, word processors and input methods.
constexpr auto InvisibleCharacters = std::to_array<std::string_view>(
    {"\u00a0", "\u2002", "\u2003", "\u2007", "\u2009", "\u200b", "\u200e", "\u202f", "\u2060", "\u3000", "\ufeff"});
constexpr std::string_view Latin1NoBreakSpace = "\xa0";
constexpr auto Quotes = std::to_array<std::string_view>({"\"", "'", "\u201c", "\u201d", "\u2018", "\u2019"});
constexpr auto CommentSigns = std::to_array<std::string_view>({"#", "!", ";", "//", "/*"});

struct StrayText {
    std::size_t offset = 0;  ///< Where the stray text starts in the value.
    std::string intended;    ///< The value without the stray text.
    std::string message;     ///< The cause and the fix. It does not quote the value, which can be a secret.
};

bool isPathKey(std::string_view key) {
    return std::ranges::contains(PathKeys, stripZooKeeperPrefix(key));
}

bool isSecretKey(std::string_view key) {
    const std::string lower = toLowerAscii(key);
    return lower.ends_with("secret") || lower.ends_with("password");
}

/// Returns the first of `candidates` with which `text` starts, or an empty view.
std::string_view prefixAmong(const auto& candidates, std::string_view text) {
    const auto found = std::ranges::find_if(candidates, [text](auto each) { return text.starts_with(each); });
    return found == candidates.end() ? std::string_view() : *found;
}

/// Returns the first of `candidates` with which `text` ends, or an empty view.
std::string_view suffixAmong(const auto& candidates, std::string_view text) {
    const auto found = std::ranges::find_if(candidates, [text](auto each) { return text.ends_with(each); });
    return found == candidates.end() ? std::string_view() : *found;
}

/// Finds the last comment, because a path can have a number sign of its own before it.
std::optional<StrayText> findComment(const Property& property) {
    const std::string_view text = property.maskedValue;
    const bool isHexadecimal = text.starts_with('#') && parseInteger<std::uint32_t>(text.substr(1), 16);
    if (isHexadecimal) return std::nullopt;

    for (std::size_t at = text.size(); at-- > 0;) {
        const std::string_view sign = prefixAmong(CommentSigns, text.substr(at));
        if (sign.empty()) continue;

        const std::string_view before = text.substr(0, at);
        const bool followsSpace =
            before.ends_with(' ') || before.ends_with('\t') || !suffixAmong(InvisibleCharacters, before).empty();
        const bool needsNoSpace = isPathKey(property.key) ? sign == "#" || sign == ";" : sign == "#" && at == 0;
        if (!followsSpace && !needsNoSpace) continue;

        return StrayText{.offset = at,
                         .intended = std::string(trimmed(std::string_view(property.value).substr(0, at))),
                         .message = fmt::format("a comment after a value is read as part of the value; move the "
                                                "comment to its own line, or write \\{} if it is no comment",
                                                sign)};
    }
    return std::nullopt;
}

std::optional<StrayText> findQuotes(const Property& property) {
    const std::size_t opening = prefixAmong(Quotes, property.maskedValue).size();
    if (opening == 0) return std::nullopt;

    std::string_view inner = std::string_view(property.value).substr(opening);
    inner.remove_suffix(suffixAmong(Quotes, inner).size());
    return StrayText{.intended = std::string(inner),
                     .message =
                         "quotes are read as part of the value; remove them, or write a backslash before the "
                         "first one to keep them"};
}

std::optional<StrayText> findInvisibleCharacter(const Property& property) {
    const std::string_view text = property.maskedValue;
    const std::size_t leading = prefixAmong(InvisibleCharacters, text).size();
    std::size_t trailing = suffixAmong(InvisibleCharacters, text.substr(leading)).size();
    if (text.ends_with(Latin1NoBreakSpace) && findInvalidUtf8(property.value)) trailing = std::max(trailing, 1UZ);
    if (leading == 0 && trailing == 0) return std::nullopt;

    return StrayText{.offset = trailing > 0 ? text.size() - trailing : 0,
                     .intended = property.value.substr(leading, text.size() - leading - trailing),
                     .message = fmt::format("the value {} with a no-break space or another invisible character; "
                                            "delete that character",
                                            trailing > 0 ? "ends" : "starts")};
}

/// Finds a path that only a shell understands.
std::optional<StrayText> findVariable(const Property& property) {
    const std::string_view text = property.maskedValue;
    const std::size_t offset = text.starts_with('~') || text.starts_with('%') ? 0 : text.find('$');
    if (!isPathKey(property.key) || offset == std::string_view::npos) return std::nullopt;

    return StrayText{
        .offset = offset, .intended = {}, .message = "~ and variables are not expanded; write the full path"};
}

/// Finds a drive, or a backslash before a name. The backslash is dropped, or makes a tab or a line break of the letter.
std::optional<StrayText> findWindowsPath(const Property& property) {
    if (!isPathKey(property.key)) return std::nullopt;

    const std::string& text = property.value;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const bool isEscaped = text[at] != property.maskedValue[at];
        const auto c = static_cast<unsigned char>(text[at]);
        const bool isDrive = at == 1 && c == ':';
        if (isDrive || (isEscaped && (std::isalnum(c) != 0 || std::iscntrl(c) != 0)))
            return StrayText{.offset = at,
                             .intended = {},
                             .message = "this is a Windows path; write a path such as /var/lib/zookeeper"};
    }
    return std::nullopt;
}

std::vector<StrayText> findStrayText(const Property& property) {
    std::vector<StrayText> out;
    for (const auto find : {findComment, findQuotes, findInvisibleCharacter, findVariable, findWindowsPath})
        if (const std::optional<StrayText> found = find(property)) out.push_back(*found);
    return out;
}

/// Whether the stray text is part of a name that exists. If the path without it has data, that data would be hidden.
bool isPartOfName(const std::string& path, const StrayText& stray, const PathTest& exists) {
    const bool hidesData = !stray.intended.empty() && exists(stray.intended + "/version-2");
    return exists(path.substr(0, path.find('/', stray.offset))) && !hidesData;
}

}  // namespace

Result<void> checkKey(const Property& property) {
    const auto isAscii = [](char c) { return static_cast<unsigned char>(c) < 0x80; };
    if (std::ranges::all_of(property.key, isAscii)) return {};

    // A line that sets nothing even without those characters is only an unknown key.
    const std::string line = property.key + property.value;
    const auto first = std::ranges::find_if(line, isAscii);
    if (first == line.end() || *first == '#' || *first == '!') return {};

    return Error{{},
                 "the key contains a character that is not ASCII, such as a no-break space, a byte order mark or a "
                 "full-width sign; type the line again"};
}

Result<void> checkValue(const Property& property) {
    if (isPathKey(property.key) || isSecretKey(property.key)) return {};

    const std::vector<StrayText> found = findStrayText(property);
    if (found.empty()) return {};
    return Error{{}, property.key + ": " + found.front().message};
}

Result<std::vector<ConfigWarning>> checkPathsAndSecrets(std::string_view text, const std::string& file,
                                                        const PathTest& exists) {
    std::vector<ConfigWarning> out;
    for (const Property& property : readProperties(text)) {
        for (const StrayText& stray : findStrayText(property)) {
            const std::string message = property.key + ": " + stray.message;
            if (isSecretKey(property.key)) out.push_back({.file = file, .line = property.line, .text = message});
            if (isPathKey(property.key) && !isPartOfName(property.value, stray, exists))
                return Error{fmt::format("{}:{}", file, property.line), message};
        }
    }
    return out;
}

}  // namespace qs::config
