#include "engine/zookeeper/tree/acl_text.h"

#include "engine/base/format.h"

namespace qs::tree {

namespace {

std::optional<std::int32_t> parsePerms(std::string_view text) {
    std::int32_t out = 0;
    for (const char c : text) {
        std::int32_t bit = 0;
        for (const auto& [letter, perm] : PermissionLetters)
            if (c == letter) bit = static_cast<std::int32_t>(perm);
        if (bit == 0) return std::nullopt;
        out |= bit;
    }
    return out;
}

/// Removes "PERMS" from the start of `text`, up to the next comma. Spaces may follow the letters.
std::optional<std::int32_t> takePerms(std::string_view& text) {
    const std::string_view letters = text.substr(0, text.find(','));
    text.remove_prefix(letters.size());
    return parsePerms(letters.substr(0, letters.find_last_not_of(" \t\r") + 1));
}

/// Removes a quoted text and the colon after it from the start of `text`.
std::optional<std::string> takeQuotedField(std::string_view& text) {
    if (!text.starts_with('"')) return std::nullopt;

    std::string out;
    std::size_t at = 1;
    for (; at < text.size() && text[at] != '"'; ++at) {
        const bool isEscape = text.substr(at).starts_with("\\\"") || text.substr(at).starts_with("\\\\");
        if (isEscape) ++at;
        out += text[at];
    }
    if (!text.substr(at).starts_with("\":")) return std::nullopt;

    text.remove_prefix(at + 2);
    return out;
}

std::optional<Acl> takeQuotedEntry(std::string_view& text) {
    auto scheme = takeQuotedField(text);
    auto id = scheme ? takeQuotedField(text) : std::nullopt;
    const auto perms = id ? takePerms(text) : std::nullopt;
    if (!perms) return std::nullopt;
    return Acl{.perms = *perms, .scheme = std::move(*scheme), .id = std::move(*id)};
}

std::optional<Acl> takePlainEntry(std::string_view& text) {
    const std::string_view beforeComma = text.substr(0, text.find(','));
    const std::size_t schemeEnd = beforeComma.find(':');
    if (schemeEnd == 0 || schemeEnd == std::string_view::npos) return std::nullopt;
    const std::string_view scheme = text.substr(0, schemeEnd);

    // Without a second colon, the entry is incomplete, so the comma is part of the ID.
    std::size_t idEnd = beforeComma.rfind(':');
    if (idEnd == schemeEnd) {
        idEnd = text.find(':', schemeEnd + 1);
        if (scheme == "digest" && idEnd != std::string_view::npos) idEnd = text.find(':', idEnd + 1);
        if (idEnd == std::string_view::npos) return std::nullopt;
    }
    const std::string_view id = text.substr(schemeEnd + 1, idEnd - schemeEnd - 1);

    text.remove_prefix(idEnd + 1);
    const auto perms = takePerms(text);
    if (!perms) return std::nullopt;
    return Acl{.perms = *perms, .scheme = std::string(scheme), .id = std::string(id)};
}

std::string quotedField(std::string_view text) {
    std::string out = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') out += '\\';
        out += c;
    }
    return out + '"';
}

/// Returns the entry without its permissions.
std::string formatIdentity(const Acl& entry) {
    std::string plain = fmt::format("{}:{}:", entry.scheme, entry.id);
    std::string_view rest = plain;
    const std::optional<Acl> read = takePlainEntry(rest);
    const bool isReadBack = read && read->scheme == entry.scheme && read->id == entry.id;
    if (isReadBack && !plain.starts_with('"')) return plain;
    return fmt::format("{}:{}:", quotedField(entry.scheme), quotedField(entry.id));
}

}  // namespace

std::optional<Acl> takeAclEntry(std::string_view& text) {
    for (const auto take : {takeQuotedEntry, takePlainEntry}) {
        std::string_view rest = text;
        std::optional<Acl> out = take(rest);
        if (!out) continue;
        text = rest;
        return out;
    }
    return std::nullopt;
}

std::optional<std::vector<Acl>> parseAcl(std::string_view text) {
    std::vector<Acl> out;
    while (std::optional<Acl> entry = takeAclEntry(text)) {
        out.push_back(std::move(*entry));
        if (text.empty()) return out;
        text.remove_prefix(1);
    }
    return std::nullopt;
}

std::string formatAcl(const std::vector<Acl>& acl, std::string_view separator) {
    std::string out;
    for (const Acl& entry : acl) {
        if (!out.empty()) out += separator;
        out += formatIdentity(entry);
        for (const auto& [letter, perm] : PermissionLetters)
            if ((entry.perms & static_cast<std::int32_t>(perm)) != 0) out += letter;
    }
    return out;
}

}  // namespace qs::tree
