#include "engine/client/session/connect_string.h"

#include "engine/base/parse_integer.h"
#include "engine/base/phrases.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::client {

namespace {

Error parseError(std::string_view text, Text message) {
    return {"\"" + std::string(text) + "\"", std::move(message)};
}

std::string_view trimmed(std::string_view text) {
    while (!text.empty() && text.front() == ' ')
        text.remove_prefix(1);
    while (!text.empty() && text.back() == ' ')
        text.remove_suffix(1);
    return text;
}

Result<ServerAddress> parseServer(std::string_view text) {
    ServerAddress out;
    if (text.find_first_of(" ;\t") != std::string_view::npos)
        return parseError(text, makeText<Phrase::ServersNeedComma>());
    const bool bracketed = text.starts_with('[');
    const auto close = text.find(']');
    if (bracketed && close == std::string_view::npos) return parseError(text, makeText<Phrase::BracketNotClosed>());
    const auto colon = bracketed ? text.find(':', close) : text.rfind(':');
    out.host = bracketed ? text.substr(1, close - 1) : text.substr(0, colon);
    if (out.host.empty()) return parseError(text, makeText<Phrase::HostMissing>());
    if (bracketed && close + 1 < text.size() && colon != close + 1)
        return parseError(text, makeText<Phrase::PortMissing>());
    if (colon == std::string_view::npos) return out;
    out.port = parseInteger<std::uint16_t>(text.substr(colon + 1)).value_or(0);
    if (out.port == 0) return parseError(text, makeText<Phrase::PortOutOfRange>());
    return out;
}

}  // namespace

Result<ConnectString> parseConnectString(std::string_view text) {
    ConnectString out;
    if (const auto scheme = text.find("://"); scheme != std::string_view::npos)
        return parseError(text.substr(0, scheme + 3), makeText<Phrase::UnexpectedUrlScheme>());
    const auto slash = text.find('/');
    if (slash != std::string_view::npos) {
        const std::string_view chroot = trimmed(text.substr(slash));
        if (const char* wrong = tree::validatePath(chroot)) return parseError(chroot, wrong);
        if (chroot != "/") out.chroot = chroot;
        text = text.substr(0, slash);
    }
    while (!text.empty()) {
        const auto comma = text.find(',');
        const std::string_view one = trimmed(text.substr(0, comma));
        if (!one.empty()) {
            const auto server = parseServer(one);
            QS_TRY(server);
            out.servers.push_back(*server);
        }
        text = comma == std::string_view::npos ? std::string_view() : text.substr(comma + 1);
    }
    if (out.servers.empty()) return parseError(text, makeText<Phrase::ServerMissing>());
    return out;
}

std::string withChroot(std::string_view chroot, std::string_view path) {
    if (chroot.empty() || !path.starts_with('/')) return std::string(path);
    return path == "/" ? std::string(chroot) : std::string(chroot) + std::string(path);
}

std::string withoutChroot(std::string_view chroot, std::string_view path) {
    if (chroot.empty() || !path.starts_with(chroot)) return std::string(path);
    const std::string_view rest = path.substr(chroot.size());
    if (rest.empty()) return "/";
    return std::string(rest.front() == '/' ? rest : path);
}

}  // namespace qs::client
