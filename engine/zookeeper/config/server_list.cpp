#include "engine/zookeeper/config/server_list.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"
#include "engine/zookeeper/config/properties.h"

namespace qs::config {

namespace {

constexpr std::int64_t MaxWeight = 1'000'000;
constexpr std::size_t MaxHostLength = 255;

/// Splits at `separator`, but not within brackets.
std::vector<std::string_view> split(std::string_view text, char separator) {
    std::vector<std::string_view> out;
    std::size_t begin = 0;
    int depth = 0;
    for (std::size_t i = 0; i <= text.size(); ++i) {
        if (i < text.size() && text[i] == '[') ++depth;
        if (i < text.size() && text[i] == ']') --depth;
        if (i < text.size() && (text[i] != separator || depth > 0)) continue;
        out.push_back(text.substr(begin, i - begin));
        begin = i + 1;
    }
    return out;
}

Error expected(std::string_view what, std::string_view found) {
    return {{}, fmt::format("expected {}, found \"{}\"", what, found)};
}

/// Whether `text` contains only characters that are valid in host names and addresses. Other characters could prevent a
/// peer from parsing the list.
bool isHost(std::string_view text) {
    constexpr std::string_view Punctuation = "-._:%";
    return !text.empty() && text.size() <= MaxHostLength && std::ranges::all_of(text, [&](char c) {
        const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
        return letter || Punctuation.contains(c);
    });
}

Result<HostPort> parseClient(std::string_view text) {
    const auto parts = split(text, ':');
    if (parts.size() == 2) return parseHostPort(text);
    if (parts.size() > 2) return expected("[HOST:]PORT", text);
    const auto port = parsePort(text);
    QS_TRY(port);
    return HostPort{"0.0.0.0", *port};
}

Result<NodeSet> parseGroup(std::string_view text) {
    NodeSet out;
    for (const std::string_view id : split(text, ':')) {
        const auto n = parseServerId(id);
        QS_TRY(n);
        out.insert(*n);
    }
    return out;
}

}  // namespace

std::string_view trimmed(std::string_view text) {
    const auto isSpace = [](char c) { return c >= 0 && c <= ' '; };
    while (!text.empty() && isSpace(text.back()))
        text.remove_suffix(1);
    while (!text.empty() && isSpace(text.front()))
        text.remove_prefix(1);
    return text;
}

std::string toLowerAscii(std::string_view text) {
    std::string out(text);
    for (char& c : out)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    return out;
}

std::optional<std::int64_t> parseJavaInteger(std::string_view text) {
    if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
    return parseInteger<std::int64_t>(text);
}

Result<std::uint16_t> parsePort(std::string_view text) {
    const auto n = parseJavaInteger(text);
    if (n && *n >= 1 && *n <= 65535) return static_cast<std::uint16_t>(*n);
    return expected("a port from 1 to 65535", text);
}

Result<HostPort> parseHostPort(std::string_view text) {
    const auto parts = split(text, ':');
    if (parts.size() != 2 || !isHost(withoutIpv6Brackets(parts[0]))) return expected("HOST:PORT", text);
    const auto port = parsePort(parts[1]);
    QS_TRY(port);
    return HostPort{std::string(withoutIpv6Brackets(parts[0])), *port};
}

std::string formatHostPort(const HostPort& at) {
    return fmt::format("{}:{}", withIpv6Brackets(at.host), at.port);
}

std::string withIpv6Brackets(const std::string& host) {
    return host.contains(':') ? '[' + host + ']' : host;
}

std::string_view withoutIpv6Brackets(std::string_view host) {
    const bool inBrackets = host.size() > 2 && host.front() == '[' && host.back() == ']';
    return inBrackets ? host.substr(1, host.size() - 2) : host;
}

Result<NodeId> parseServerId(std::string_view text) {
    const auto n = parseJavaInteger(text);
    if (n && *n >= 0 && *n <= NodeId::Max) return NodeId{static_cast<std::uint8_t>(*n)};
    return expected(fmt::format("a server ID from 0 to {}", NodeId::Max), text);
}

Result<ServerLine> parseServerLine(NodeId id, std::string_view value) {
    const auto halves = split(value, ';');
    const auto parts = split(halves.front(), ':');
    if (halves.size() > 2 || parts.size() < 3 || parts.size() > 4)
        return expected("server.N=HOST:PORT:PORT[:participant|:observer][;[HOST:]PORT]", value);
    if (value.contains('|')) return Error{{}, "multiple addresses per server are not supported"};
    const std::string host(withoutIpv6Brackets(parts[0]));
    if (!isHost(host)) return expected("a host name or IP address", host);
    const auto quorum = parsePort(parts[1]);
    QS_TRY(quorum);
    const auto election = parsePort(parts[2]);
    QS_TRY(election);
    if (*quorum == *election) return Error{{}, "the quorum port and the election port must differ"};
    const std::string role = toLowerAscii(parts.size() == 4 ? parts[3] : "participant");
    if (role != "participant" && role != "observer") return expected("participant or observer", parts[3]);
    ServerLine out{id, {host, *quorum}, {host, *election}, role == "observer", {}};
    if (halves.size() < 2) return out;
    auto client = parseClient(halves[1]);
    QS_TRY(client);
    out.clientAddress = std::move(client).value();
    return out;
}

bool ServerList::isServerListKey(std::string_view key) {
    return key.starts_with("server.") || key.starts_with("weight.") || key.starts_with("group.");
}

Result<void> ServerList::addEntry(std::string_view key, std::string_view value) {
    if (key.starts_with("group.")) {
        const auto group = parseGroup(value);
        QS_TRY(group);
        groups.push_back(*group);
        return {};
    }
    const auto id = parseServerId(key.substr(7));
    QS_TRY(id);
    if (key.starts_with("weight.")) {
        const auto n = parseJavaInteger(value);
        if (!n || *n < 0 || *n > MaxWeight)
            return Error{std::string(key),
                         fmt::format("expected a number from 0 to {}, found \"{}\"", MaxWeight, value)};
        weights[*id] = static_cast<std::uint32_t>(*n);
        return {};
    }
    const auto line = parseServerLine(*id, value);
    QS_TRY(line);
    return servers.emplace(*id, *line).second ? Result<void>()
                                              : Error{{}, "server " + toString(*id) + " is listed twice"};
}

Membership ServerList::membership() const {
    Membership out;
    for (const auto& [id, line] : servers)
        (line.isObserver ? out.observers : out.voters).insert(id);
    out.weights = weights;
    out.groups = groups;
    return out;
}

std::string ServerList::text() const {
    return fmt::format("{}version={:x}", lines(), version);
}

std::string ServerList::lines() const {
    std::string out;
    for (const auto& [id, line] : servers) {
        out += fmt::format("server.{}={}:{}:{}", id, formatHostPort(line.quorumAddress), line.electionAddress.port,
                           line.isObserver ? "observer" : "participant");
        if (line.clientAddress) out += ";" + formatHostPort(*line.clientAddress);
        out += "\n";
    }
    for (std::size_t i = 0; i < groups.size(); ++i)
        out += fmt::format("group.{}={}\n", i + 1, fmt::join(groups[i].nodes(), ":"));
    for (const auto& [id, each] : weights)
        out += fmt::format("weight.{}={}\n", id, each);
    return out;
}

std::string withoutServerList(std::string_view zooCfg, bool withoutClientPort) {
    std::string out;
    bool isDropped = false;
    bool isContinuation = false;  // This line continues the previous property.
    while (!zooCfg.empty()) {
        const std::string_view line = zooCfg.substr(0, zooCfg.find('\n'));
        zooCfg.remove_prefix(std::min(line.size() + 1, zooCfg.size()));
        const std::string_view rest = trimmed(line);
        const bool isComment = !isContinuation && (rest.starts_with('#') || rest.starts_with('!'));
        if (!isContinuation) {
            const std::string_view key = rest.substr(0, rest.find_first_of("= :\t\f"));
            isDropped = ServerList::isServerListKey(key) || key == "dynamicConfigFile" ||
                        (withoutClientPort && (key == "clientPort" || key == "clientPortAddress"));
        }
        isContinuation = !isComment && continuesOnNextLine(line.substr(0, line.rfind('\r')));
        if (!isDropped) out.append(line).push_back('\n');
    }
    return out;
}

Result<ServerList> parseServerList(std::string_view text) {
    ServerList out;
    for (const Property& p : readProperties(text)) {
        const std::string line = fmt::format("line {}", p.line);
        if (p.key == "version") {
            const auto version = parseInteger<std::uint64_t>(p.value, 16);
            if (!version) return Error{line, expected("a hexadecimal version", p.value).text};
            out.version = *version;
        } else if (!ServerList::isServerListKey(p.key)) {
            return Error{line, expected("server.N, group.N or weight.N", p.key).text};
        } else if (const auto error = out.addEntry(p.key, p.value).failure()) {
            return Error{line, error->message()};
        }
    }
    if (const Text problem = out.membership().validate(); !problem.empty()) return Error{{}, problem};
    return out;
}

}  // namespace qs::config
