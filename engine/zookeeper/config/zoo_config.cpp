#include "engine/zookeeper/config/zoo_config.h"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "engine/base/containers.h"
#include "engine/base/format.h"
#include "engine/base/parse_integer.h"
#include "engine/base/protocol.h"
#include "engine/zookeeper/config/properties.h"
#include "engine/zookeeper/config/stray_text.h"

namespace qs::config {

namespace {

constexpr std::string_view SystemPrefix = "zookeeper.";
constexpr std::int64_t MinRetainedSnapshots = 3;
constexpr std::int64_t MinSnapCount = 2;
constexpr std::int64_t MaxInt = std::numeric_limits<std::int32_t>::max();
constexpr std::int64_t MinBufferBytes = 1024;
// The upper limit for jute.maxbuffer. A transaction can be twice as large as a request, and its length must fit in an
// i32.
constexpr std::int64_t MaxBufferBytes = 1 << 30;

/// Apache ZooKeeper keys that are ignored because the feature is unsupported, always enabled or not configurable.
constexpr std::string_view IgnoredKeys[] = {
    "electionAlg",
    "peerType",
    "localSessionsEnabled",
    "localSessionsUpgradingEnabled",
    "syncEnabled",
    "digest.enabled",
    "cnxTimeout",
    "clientPortListenBacklog",
    "fastleader.minNotificationInterval",
    "fastleader.maxNotificationInterval",
    "metricsProvider.exportJvmInfo",
};

/// Settings that require authentication or encryption, which this server does not support. If one is enabled, the
/// server refuses to start rather than run unprotected without the operator's knowledge.
constexpr std::string_view ClientSecurityKeys[] = {"enforce.auth.enabled", "sessionRequireClientSASLAuth"};
/// The same for the links between servers. An Apache cluster refuses these too, because its proxies decode those links.
constexpr std::string_view PeerSecurityKeys[] = {
    "sslQuorum",
    "quorum.auth.enableSasl",
    "quorum.auth.learnerRequireSasl",
    "quorum.auth.serverRequireSasl",
};

/// Java's hash algorithm names, in lowercase and without hyphens.
struct HashName {
    std::string_view name;
    PasswordHashAlgorithm hash;
};
constexpr HashName PasswordHashes[] = {
    {"sha", PasswordHashAlgorithm::Sha1},
    {"sha1", PasswordHashAlgorithm::Sha1},
    {"sha256", PasswordHashAlgorithm::Sha256},
    {"sha512", PasswordHashAlgorithm::Sha512},
};

/// How a Boolean setting is parsed.
enum class BoolSyntax : std::uint8_t {
    TrueOrFalse,  ///< "true" or "false", case-insensitive; anything else is an error
    OnlyTrue,     ///< enabled only by "true", case-insensitive
    OnlyYes,      ///< enabled only by "yes"
    OnlyNo,       ///< disabled only by "no"
};
struct BoolSetting {
    std::string_view key;
    BoolSyntax syntax;
    bool ZooConfig::*member;
};
constexpr BoolSetting BoolSettings[] = {
    {"quorumListenOnAllIPs", BoolSyntax::TrueOrFalse, &ZooConfig::listenOnAllAddresses},
    {"standaloneEnabled", BoolSyntax::TrueOrFalse, &ZooConfig::standaloneEnabled},
    {"reconfigEnabled", BoolSyntax::TrueOrFalse, &ZooConfig::reconfigEnabled},
    {"readonlymode.enabled", BoolSyntax::OnlyTrue, &ZooConfig::readOnlyModeEnabled},
    {"extendedTypesEnabled", BoolSyntax::OnlyTrue, &ZooConfig::extendedTypesEnabled},
    {"enforceQuota", BoolSyntax::OnlyTrue, &ZooConfig::enforceQuota},
    {"snapshot.trust.empty", BoolSyntax::OnlyTrue, &ZooConfig::trustEmptySnapshot},
    {"skipACL", BoolSyntax::OnlyYes, &ZooConfig::skipAcl},
    {"forceSync", BoolSyntax::OnlyNo, &ZooConfig::forceSync},
    {"leaderServes", BoolSyntax::OnlyNo, &ZooConfig::leaderServes},
};

/// Parses a comma-separated list of four-letter words. Returns nullopt if it contains *, which means all.
std::optional<FourLetterWordSet> parseWhitelist(std::string_view list) {
    FourLetterWordSet out{"srvr"};  // As in Apache ZooKeeper, srvr is always enabled because zkServer.sh uses it.
    while (!list.empty()) {
        const std::size_t end = std::min(list.find(','), list.size());
        const std::string_view word = trimmed(list.substr(0, end));
        if (word == "*") return std::nullopt;
        if (!word.empty()) out.emplace(word);
        list.remove_prefix(std::min(end + 1, list.size()));
    }
    return out;
}

/// Parses a number like Java's Integer.decode(): decimal, hexadecimal with a 0x or # prefix, or octal with a leading 0.
std::optional<std::int64_t> decodeJavaInteger(std::string_view text) {
    const bool negative = text.starts_with('-');
    if (negative || text.starts_with('+')) text.remove_prefix(1);
    int base = 10;
    if (text.starts_with("0x") || text.starts_with("0X") || text.starts_with('#')) {
        text.remove_prefix(text.front() == '#' ? 1 : 2);
        base = 16;
    } else if (text.size() > 1 && text.front() == '0') {
        text.remove_prefix(1);
        base = 8;
    }
    const auto n = parseInteger<std::uint32_t>(text, base);
    if (!n || *n > MaxInt + (negative ? 1 : 0)) return std::nullopt;
    return negative ? -std::int64_t{*n} : std::int64_t{*n};
}

class Parser {
public:
    Parser(std::string file, const ConfigFileReader& read, bool isApache) : m_file(std::move(file)), m_read(read) {
        m_out.isApache = isApache;
    }

    Result<ZooConfig> parse(std::string_view text) {
        for (const Property& property : readProperties(text)) {
            setLocation(property);
            check(checkKey(property));
            if (m_error) break;

            // Stray text explains a failure better than the invalid value that it causes.
            const bool isUsed = parseProperty(property) || m_out.isApache;
            if (const auto stray = checkValue(property).failure(); stray && isUsed) {
                m_error.reset();
                fail(stray->message());
            }
        }
        if (m_dynamicFile && !m_error) loadDynamicConfig();
        finish();
        m_out.filePath = m_file;
        if (m_error) return *m_error;
        return std::move(m_out);
    }

private:
    /// Sets the location of subsequent errors and warnings to `p`.
    void setLocation(const Property& p) {
        m_line = p.line;
        m_lines[std::string(stripZooKeeperPrefix(p.key))] = p.line;
        if (!ServerList::isServerListKey(p.key)) return;
        for (const int line : p.overriddenLines)
            m_out.warnings.push_back({m_file, line, fmt::format("{} is overridden on line {}", p.key, p.line)});
    }
    void fail(std::string text) {
        if (!m_error) m_error = Error{fmt::format("{}:{}", m_file, m_line), std::move(text)};
    }
    void check(const Result<void>& result) {
        if (!result) fail(result.error().message());
    }
    void failValue(const Property& p, std::string_view wanted) {
        fail(fmt::format("{}: expected {}, found \"{}\"", p.key, wanted, p.value));
    }
    void failForFile(std::string text) {
        if (!m_error) m_error = Error{m_file, std::move(text)};
    }
    /// Reports an error at the line that sets `key`, or for the whole file if there is no such line.
    void failAt(const std::string& key, std::string text) {
        auto* line = findValue(m_lines, key);
        if (!line) return failForFile(std::move(text));
        m_line = *line;
        fail(std::move(text));
    }
    void warn(std::string text) { m_out.warnings.push_back({m_file, m_line, std::move(text)}); }

    std::int64_t number(const Property& p, std::int64_t minimum, std::int64_t maximum) {
        const auto n = parseJavaInteger(p.value);
        if (n && *n >= minimum && *n <= maximum) return *n;
        failValue(p, fmt::format("a number from {} to {}", minimum, maximum));
        return minimum;
    }
    /// Returns `parsed`, or warns and returns `defaultValue`. Apache ZooKeeper also falls back to the default if a
    /// system property is not a number.
    std::int64_t numberOr(std::int64_t defaultValue, std::optional<std::int64_t> parsed, const Property& p) {
        if (!parsed) warn(fmt::format("{}: invalid value \"{}\"; using {}", p.key, p.value, defaultValue));
        return parsed.value_or(defaultValue);
    }
    std::optional<std::uint16_t> port(std::string_view text) {
        const auto parsed = parsePort(text);
        if (parsed) return *parsed;
        fail(parsed.error().message());
        return std::nullopt;
    }
    /// Returns false if the setting is ignored, whatever its value.
    bool parseProperty(const Property& p) {
        const std::string_view key = stripZooKeeperPrefix(p.key);
        if (parseMember(key, p)) return true;
        if (key == "dynamicConfigFile") {
            m_dynamicFile = {m_line, p.value};
            return true;
        }
        if (key == "consensus") {
            m_out.protocol = parseProtocol(p.value).value_or(Protocol::Paxos);
            if (!traitsOf(m_out.protocol).hasLeader) failValue(p, protocolKeywords(&ProtocolTraits::hasLeader));
            return true;
        }
        if (parseTimeSetting(key, p) || parseStorageSetting(key, p) || parseClientSetting(key, p) ||
            parseHttpSetting(key, p) || parseBoolSetting(key, p))
            return true;

        const bool securesPeers = std::ranges::contains(PeerSecurityKeys, key);
        const bool isSecurityKey = securesPeers || std::ranges::contains(ClientSecurityKeys, key);
        const bool isEnabled = toLowerAscii(p.value) == "true";
        if (m_out.isApache && securesPeers && isEnabled)
            fail(p.key + ": an Apache cluster does not support SASL or TLS between its servers");
        if (!m_out.isApache && isSecurityKey && isEnabled)
            fail(p.key + ": SASL and TLS are not supported; remove this setting to run without that protection");
        const bool ignored = isSecurityKey || std::ranges::contains(IgnoredKeys, key);
        warn(ignored ? p.key + " is not supported and is ignored" : p.key + " is an unknown key and is ignored");
        return isSecurityKey;
    }
    bool parseMember(std::string_view key, const Property& p) {
        if (!ServerList::isServerListKey(key)) return false;
        if (const auto error = m_out.ensemble.addEntry(key, p.value).failure()) fail(error->message());
        return true;
    }
    /// Reads the ensemble's servers from the dynamicConfigFile.
    void loadDynamicConfig() {
        m_line = m_dynamicFile->line;
        if (!m_out.ensemble.servers.empty())
            return fail("dynamicConfigFile cannot be combined with server entries in this file");
        const std::string& path = m_dynamicFile->path;
        const auto text = m_read ? m_read(path) : Error{path, "cannot be loaded in this context"};
        if (!text) return fail("dynamicConfigFile: " + text.error().message());
        m_out.ensemble.version = parseInteger<std::uint64_t>(path.substr(path.rfind('.') + 1), 16).value_or(0);
        const std::string mainFile = std::exchange(m_file, path);
        for (const Property& p : readProperties(*text)) {
            setLocation(p);
            check(checkKey(p));
            check(checkValue(p));
            if (!parseMember(p.key, p)) fail("expected server.N, group.N or weight.N, found \"" + p.key + "\"");
        }
        m_file = mainFile;
    }
    bool parseTimeSetting(std::string_view key, const Property& p) {
        if (key == "tickTime") {
            m_out.tickTime = VirtualTime::ofMs(number(p, 1, MaxInt / 20));
        } else if (key == "initLimit") {
            m_out.initLimit = static_cast<int>(number(p, 0, 100'000));
        } else if (key == "syncLimit") {
            m_out.syncLimit = static_cast<int>(number(p, 0, 100'000));
        } else if (key == "finalizeWait") {
            m_out.finalizeWait = VirtualTime::ofMs(number(p, 0, 60'000));
        } else if (key == "minSessionTimeout") {
            m_out.minSessionTimeoutMs = sessionTimeout(p);
        } else if (key == "maxSessionTimeout") {
            m_out.maxSessionTimeoutMs = sessionTimeout(p);
        } else if (key == "fsync.warningthresholdms") {
            const auto ms = decodeJavaInteger(p.value);
            m_out.fsyncWarningThreshold =
                VirtualTime::ofMs(numberOr(m_out.fsyncWarningThreshold.ms(), ms >= 0 ? ms : std::nullopt, p));
        } else if (key == "znode.container.checkIntervalMs") {
            const auto ms = decodeJavaInteger(p.value);
            m_out.containerCheckInterval =
                VirtualTime::ofMs(numberOr(m_out.containerCheckInterval.ms(), ms > 0 ? ms : std::nullopt, p));
        } else {
            return false;
        }
        return true;
    }
    /// Returns a session timeout in ms, or nullopt for -1, which selects the tick-based default.
    std::optional<std::int32_t> sessionTimeout(const Property& p) {
        const auto ms = static_cast<std::int32_t>(number(p, -1, MaxInt));
        return ms < 0 ? std::nullopt : std::optional(ms);
    }
    bool parseStorageSetting(std::string_view key, const Property& p) {
        if (key == "dataDir") {
            m_out.dataDir = p.value;
        } else if (key == "dataLogDir") {
            m_out.dataLogDir = p.value;
        } else if (key == "snapCount") {
            const std::int64_t count =
                numberOr(static_cast<std::int64_t>(m_out.snapCount), decodeJavaInteger(p.value), p);
            if (count < MinSnapCount)
                warn(fmt::format("{}: value is too small; using the minimum of {}", p.key, MinSnapCount));
            m_out.snapCount = static_cast<std::size_t>(std::max(count, MinSnapCount));
        } else if (key == "autopurge.snapRetainCount") {
            const std::int64_t count = number(p, -MaxInt, MaxInt);
            m_retain = static_cast<std::size_t>(std::max<std::int64_t>(count, MinRetainedSnapshots));
            if (count < MinRetainedSnapshots)
                warn(fmt::format("{}: value is too small; retaining {} snapshots", p.key, MinRetainedSnapshots));
        } else if (key == "autopurge.purgeInterval") {
            m_purges = number(p, -MaxInt, MaxInt) > 0;
        } else if (key == "preAllocSize") {
            const std::int64_t kib = numberOr(std::int64_t{64} * 1024, parseJavaInteger(p.value), p);
            m_out.preAllocBytes = static_cast<std::uint64_t>(std::clamp<std::int64_t>(kib, 0, MaxInt)) * 1024;
        } else if (key == "jute.maxbuffer") {
            const auto bytes = decodeJavaInteger(p.value);
            const auto defaultValue = static_cast<std::int64_t>(m_out.maxBufferBytes);
            m_out.maxBufferBytes = static_cast<std::size_t>(
                std::min(numberOr(defaultValue, bytes >= MinBufferBytes ? bytes : std::nullopt, p), MaxBufferBytes));
        } else {
            return false;
        }
        return true;
    }
    bool parseClientSetting(std::string_view key, const Property& p) {
        if (key == "clientPort") {
            m_clientPort = parseJavaInteger(p.value) == 0 ? std::nullopt : port(p.value);
        } else if (key == "clientPortAddress") {
            m_clientAddress = p.value.empty() ? "127.0.0.1" : std::string(withoutIpv6Brackets(p.value));
        } else if (key == "maxClientCnxns") {
            m_out.maxClientConnections = static_cast<int>(number(p, -MaxInt, MaxInt));
        } else if (key == "globalOutstandingLimit") {
            const auto defaultValue = static_cast<std::int64_t>(m_out.globalOutstandingLimit);
            m_out.globalOutstandingLimit = static_cast<std::size_t>(
                std::max<std::int64_t>(0, numberOr(defaultValue, decodeJavaInteger(p.value), p)));
        } else if (key == "4lw.commands.whitelist") {
            m_out.enabledFourLetterWords = parseWhitelist(p.value);
        } else if (key == "DigestAuthenticationProvider.superDigest") {
            m_out.superDigest = p.value;
        } else if (key == "sessionSecret") {
            m_out.sessionSecret = p.value;
        } else if (key == "DigestAuthenticationProvider.digestAlg" && !m_out.isApache) {
            parsePasswordHash(p);
        } else {
            return false;
        }
        return true;
    }
    bool parseHttpSetting(std::string_view key, const Property& p) {
        HttpEndpoint& endpoint = key.starts_with("admin.") ? m_admin : m_metrics;
        if (key == "admin.enableServer") {
            endpoint.isEnabled = p.value != "false";
            if (*endpoint.isEnabled && p.value != "true") failValue(p, "true or false");
        } else if (key == "metricsProvider.className") {
            endpoint.isEnabled = p.value.ends_with(".PrometheusMetricsProvider");
        } else if (key == "admin.serverPort" || key == "metricsProvider.httpPort") {
            endpoint.port = parseJavaInteger(p.value) == 0 ? std::nullopt : port(p.value);
        } else if (key == "admin.serverAddress" || key == "metricsProvider.httpHost") {
            endpoint.host = withoutIpv6Brackets(p.value);
        } else {
            return false;
        }
        return true;
    }
    /// An unknown algorithm is an error. Falling back to another one would lock clients out of their znodes.
    void parsePasswordHash(const Property& p) {
        std::string name = toLowerAscii(p.value);
        std::erase(name, '-');
        const auto* const known = std::ranges::find(PasswordHashes, name, &HashName::name);
        if (known == std::end(PasswordHashes)) return failValue(p, "SHA1, SHA-256 or SHA-512");
        m_out.passwordHashAlgorithm = known->hash;
    }
    bool parseBoolSetting(std::string_view key, const Property& p) {
        const auto* const known = std::ranges::find(BoolSettings, key, &BoolSetting::key);
        if (known == std::end(BoolSettings)) return false;
        const std::string word = toLowerAscii(p.value);
        const bool isTrue = word == "true";
        const bool isFalse = word == "false";
        bool& on = m_out.*known->member;
        switch (known->syntax) {
            case BoolSyntax::TrueOrFalse:
                if (!isTrue && !isFalse) failValue(p, "true or false");
                on = isTrue;
                return true;
            case BoolSyntax::OnlyTrue:
                on = isTrue;
                break;
            case BoolSyntax::OnlyYes:
                on = p.value == "yes";
                break;
            case BoolSyntax::OnlyNo:
                on = p.value != "no";
                break;
        }
        const bool isAsIntended = on ? isTrue || word == "yes" : isFalse || word == "no";
        const char* const disabledHint = known->syntax == BoolSyntax::OnlyYes ? "disabled; only \"yes\" enables it"
                                                                              : "disabled; only \"true\" enables it";
        if (!isAsIntended)
            warn(fmt::format("{}: \"{}\" leaves this setting {}", p.key, p.value,
                             on ? "enabled; only \"no\" disables it" : disabledHint));
        return true;
    }

    void finish() {
        if (m_error) return;
        if (m_out.dataDir.empty()) return failForFile("dataDir is not set");
        m_out.adminAddress = m_admin.address(DefaultAdminPort);
        m_out.metricsAddress = m_metrics.address(DefaultMetricsPort);
        if (m_purges) m_out.snapshotsToKeep = m_retain;
        if (m_clientPort) m_out.clientAddress = HostPort{m_clientAddress.value_or("0.0.0.0"), *m_clientPort};
        if (!m_clientPort && m_clientAddress)
            return failAt("clientPortAddress", "clientPortAddress is set but clientPort is not");
        const auto minimum = m_out.minSessionTimeoutMs.value_or(static_cast<std::int32_t>(m_out.tickTime.ms() * 2));
        const auto maximum = m_out.maxSessionTimeoutMs.value_or(static_cast<std::int32_t>(m_out.tickTime.ms() * 20));
        if (minimum > maximum) {
            return failAt(m_out.minSessionTimeoutMs ? "minSessionTimeout" : "maxSessionTimeout",
                          "minSessionTimeout is larger than maxSessionTimeout");
        }
        if (!m_out.isEnsemble()) {
            for (const auto& [id, line] : m_out.ensemble.servers)
                if (line.clientAddress) m_out.clientAddress = line.clientAddress;
            return;
        }
        if (m_out.initLimit == 0) return failAt("initLimit", "initLimit is not set");
        if (m_out.syncLimit == 0) return failAt("syncLimit", "syncLimit is not set");
        const Membership membership = m_out.ensemble.membership();
        if (membership.voters.empty()) return failForFile("at least one server must be a participant");
        if (const Text problem = membership.validate(); !problem.empty()) return failForFile(problem.english);
    }

    struct DynamicFile {
        int line;
        std::string path;
    };

    struct HttpEndpoint {
        std::optional<bool> isEnabled;
        std::optional<std::uint16_t> port;
        std::string host = "127.0.0.1";

        std::optional<HostPort> address(std::uint16_t defaultPort) const {
            if (!isEnabled.value_or(port.has_value())) return std::nullopt;
            return HostPort{host, port.value_or(defaultPort)};
        }
    };

    std::string m_file;
    const ConfigFileReader& m_read;
    HttpEndpoint m_admin;
    HttpEndpoint m_metrics;
    int m_line = 0;
    std::map<std::string, int> m_lines;  ///< line of each key
    std::optional<DynamicFile> m_dynamicFile;
    ZooConfig m_out;
    std::optional<Error> m_error;
    std::optional<std::uint16_t> m_clientPort;
    std::optional<std::string> m_clientAddress;
    bool m_purges = false;
    std::size_t m_retain = MinRetainedSnapshots;
};

}  // namespace

Result<ZooConfig> parseZooConfig(std::string_view text, const std::string& file, const ConfigFileReader& read,
                                 bool isApache) {
    return Parser(file, read, isApache).parse(text);
}

std::string_view stripZooKeeperPrefix(std::string_view key) {
    return key.starts_with(SystemPrefix) ? key.substr(SystemPrefix.size()) : key;
}

Result<ParsedMyId> parseMyId(std::string_view text, const std::string& file) {
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    const bool more = !trimmed(text.substr(end)).empty();
    text = trimmed(text.substr(0, end));
    if (const auto id = parseServerId(text)) {
        ParsedMyId out{*id, {}};
        if (more) out.warning = ConfigWarning{file, 1, "only the first line is used; the rest is ignored"};
        return out;
    }

    const Property value{
        .key = "server ID", .value = std::string(text), .maskedValue = std::string(text), .overriddenLines = {}};
    if (!checkValue(value))
        return Error{file, "expected only the server ID, found a comment, quotes or an invisible character"};
    return Error{file, fmt::format("expected a server ID from 0 to {}, found \"{}\"", NodeId::Max, text.substr(0, 40))};
}

}  // namespace qs::config
