#include "engine/analysis/logs/log_reader.h"

#include <algorithm>
#include <charconv>
#include <ranges>

#include "engine/base/containers.h"

namespace qs::analysis {

namespace {

constexpr std::size_t MaxLineLength = 4096;
constexpr std::size_t MaxQuotedLength = 280;
constexpr std::size_t MaxValueLength = 80;
constexpr std::size_t MaxOrigins = 256;
constexpr std::size_t MaxStreams = 2048;
constexpr std::size_t MaxUnknownPrefixes = 32;
constexpr std::size_t MaxPeriods = 1'000'000;
constexpr std::size_t MaxUnknownWarnings = 200;
constexpr VirtualTime ActivityResolution = VirtualTime::ofMs(1000);
/// Threads can log out of order by this much.
constexpr VirtualTime MaxDisorder = VirtualTime::ofMs(2000);
/// One entry stands for the repetitions of a refusal in this time.
constexpr VirtualTime MaxRepetitionTime = VirtualTime::ofMs(30'000);

/// Parses the number at the start of `text`.
std::optional<std::uint64_t> leadingNumber(std::string_view text) {
    const bool isHex = text.starts_with("0x");
    std::uint64_t out = 0;
    const auto result = std::from_chars(text.data() + (isHex ? 2 : 0), text.data() + text.size(), out, isHex ? 16 : 10);
    return result.ec == std::errc() ? std::optional(out) : std::nullopt;
}

NodeId nodeOf(std::optional<std::uint64_t> id) {
    return id && *id <= NodeId::Max ? NodeId{static_cast<std::uint16_t>(*id)} : NodeId{};
}

/// Returns the start of a message without its numbers, which is the same for repetitions.
std::string shapeOf(std::string_view message) {
    constexpr std::size_t Length = 24;
    std::string out;
    bool isInNumber = false;
    for (const char c : message) {
        isInNumber = (c >= '0' && c <= '9') || (isInNumber && c != ' ');
        if (!isInNumber) out += c;
        if (out.size() == Length) break;
    }
    return out;
}

/// Returns the index of the limit that applies. Each kind is a range of the enumerators.
std::size_t kindOf(Meaning meaning) {
    constexpr std::array Firsts{Meaning::SlowFsync, Meaning::Vote, Meaning::Expiring, Meaning::SessionOpened,
                                Meaning::ClientLeft};
    return static_cast<std::size_t>(std::ranges::upper_bound(Firsts, meaning) - Firsts.begin());
}

}  // namespace

std::uint64_t LogEntry::number(std::size_t index) const {
    return leadingNumber(values.at(index)).value_or(0);
}

NodeId LogEntry::node(std::size_t index) const {
    return nodeOf(leadingNumber(values.at(index)));
}

std::string LogEntry::host(std::size_t index) const {
    const std::string address = values.at(index).substr(values.at(index).find('/') + 1);
    return meaning == Meaning::ConnectionLimit ? address : address.substr(0, address.rfind(':'));
}

bool isFailure(const LogEntry& entry, const LogEntry* lastRoleChange) {
    if (entry.meaning != Meaning::Fatal && entry.meaning != Meaning::UntimedFatal) return false;
    if (!lastRoleChange || entry.mentions("No space left on device") || entry.mentions("OutOfMemoryError")) return true;

    // Threads also fail when their server gives up a role.
    const bool givesUp =
        lastRoleChange->meaning == Meaning::LeaderLost || lastRoleChange->meaning == Meaning::EpochExhausted;
    return !givesUp || entry.at - lastRoleChange->at > MaxDisorder;
}

// --- Lines -----------------------------------------------------------------------------------------------------------

void LogReader::beginFile(std::string name) {
    if (!m_partialLine.empty()) readLine(std::exchange(m_partialLine, {}));
    for (auto& [prefix, origin] : std::exchange(m_origins, {}))
        endWarning(origin);

    m_file = std::move(name);
    m_lineNumber = 0;
    m_lastLocalMs = 0;
}

void LogReader::read(std::string_view bytes) {
    for (std::size_t end = bytes.find('\n'); end != std::string_view::npos; end = bytes.find('\n')) {
        if (m_partialLine.empty()) {
            readLine(bytes.substr(0, std::min(end, MaxLineLength)));
        } else {
            m_partialLine += bytes.substr(0, std::min(end, MaxLineLength - m_partialLine.size()));
            readLine(std::exchange(m_partialLine, {}));
        }
        bytes.remove_prefix(end + 1);
    }
    m_partialLine += bytes.substr(0, MaxLineLength - m_partialLine.size());
}

std::vector<LogStream> LogReader::takeStreams() {
    for (auto& [prefix, origin] : m_origins) {
        endWarning(origin);
        origin.stream.reset();
    }

    m_entryCounts = {};
    m_periodCount = 0;
    m_repeatable.clear();
    return std::exchange(m_streams, {});
}

void LogReader::readLine(std::string_view text) {
    ++m_lineNumber;
    const LogLine line = parseLogLine(text);
    if (!line.time && line.origin.empty()) {
        // Only a line with a time shows where an unknown prefix ends.
        for (auto& [prefix, origin] : m_origins | std::views::take(MaxUnknownPrefixes))
            if (!prefix.empty() && text.starts_with(prefix))
                return readContinuation(origin, skipSpaces(text.substr(prefix.size())));
    }

    auto found = m_origins.find(line.origin);
    if (found == m_origins.end() && line.time && m_origins.size() < MaxOrigins)
        found = m_origins.emplace(line.origin, Origin{std::string(line.origin)}).first;
    if (found == m_origins.end()) {
        m_skipped.foreignCount += !line.message.empty();
        return;
    }

    Origin& origin = found->second;
    if (!line.time) return readContinuation(origin, line.message);

    endWarning(origin);
    const std::optional<LogMessage> message = line.isWarning ? std::nullopt : recognizeMessage(line.message, {}, false);
    const bool isStart = message && message->meaning == Meaning::Started;
    if (isStart && m_streams.size() < MaxStreams) origin.stream.reset();  // It may be another server that starts.
    chooseStream(origin, timeOf(*line.time), isStart ? NodeId{} : serverOf(line));

    LogStream& stream = m_streams[*origin.stream];
    stream.hasInfo = stream.hasInfo || !line.isWarning;

    // Between its elections, a follower may reveal its ID only in the name of this thread.
    constexpr std::string_view Thread = "[CommitProcessor:";
    if (const std::size_t at = stream.first.server ? std::string_view::npos : text.find(Thread);
        at != std::string_view::npos)
        stream.first.server = parseOwnId(text.substr(at + Thread.size()));

    if (line.isWarning) {
        origin.warning = cite(origin, line.message);
        stream.isOfServer = stream.isOfServer || text.contains("zookeeper.server.") || text.contains("o.a.z.s.");
    } else if (message) {
        const bool isNeeded = message->meaning != Meaning::Routine || !message->values[0].empty();
        addEntry(origin, isNeeded ? cite(origin, line.message) : Citation(), *message);
    } else if (line.message.starts_with("Client environment:") || line.message.starts_with("Opening socket conn")) {
        m_skipped.hasClientLines = true;
    }
}

void LogReader::readContinuation(Origin& origin, std::string_view text) {
    constexpr std::string_view CausedBy = "Caused by: ";
    if (text.empty() || text.starts_with('\t') || text.starts_with("at ") || text.starts_with("... ")) {
        // Only the stack trace shows that it is a file that has ended too early.
        if (origin.exception == "java.io.EOFException" || origin.exception == "java.io.EOFException: null")
            if (const std::size_t at = text.find("persistence.File"); at != std::string_view::npos)
                origin.exception +=
                    " at " + std::string(text.substr(at, text.find('(') - at).substr(0, MaxQuotedLength));
        return;
    }

    const bool isCause = text.starts_with(CausedBy);
    const bool isFromJvm = !isCause && text.contains(" java.lang.OutOfMemoryError");
    if (isFromJvm) {
        endWarning(origin);
        if (!origin.stream) chooseStream(origin, {}, {});
        addEntry(origin, cite(origin, text), {.meaning = Meaning::UntimedFatal, .isGeneric = true});
    } else if (origin.warning && (origin.exception.empty() || isCause)) {
        origin.exception = text.substr(isCause ? CausedBy.size() : 0, MaxQuotedLength);
    } else if (!origin.warning && !text.starts_with("java.")) {
        ++m_skipped.foreignCount;
    }
}

VirtualTime LogReader::timeOf(LogTime time) {
    constexpr std::int64_t MinuteMs = 60'000;
    constexpr std::int64_t HourMs = 60 * MinuteMs;
    if (time.hasZone) return VirtualTime::ofMs(time.ms);

    if (m_zoneOffset.first != time.ms / MinuteMs) m_zoneOffset = {time.ms / MinuteMs, m_toUnixMs(time.ms) - time.ms};
    const std::int64_t earliestMs = time.ms + m_zoneOffset.second;

    // When daylight saving time ends, an hour occurs twice.
    const bool goesBack = earliestMs < m_lastLocalMs - MaxDisorder.ms();
    m_lastLocalMs = goesBack ? std::max(earliestMs, m_toUnixMs(time.ms + HourMs) - HourMs) : earliestMs;
    return VirtualTime::ofMs(m_lastLocalMs);
}

// --- Servers ---------------------------------------------------------------------------------------------------------

NodeId LogReader::parseOwnId(std::string_view text) {
    const std::optional<std::uint64_t> id = leadingNumber(text);
    if (id > NodeId::Max) m_skipped.oversizedId = std::to_string(*id);
    return nodeOf(id);
}

/// Finds "[myid:3]", or a thread such as "QuorumPeer[myid=3]". Strimzi has the thread after the message.
NodeId LogReader::serverOf(const LogLine& line) {
    constexpr std::string_view Key = "myid";
    const std::size_t suffix = line.message.ends_with(']') ? line.message.rfind(") [") : std::string_view::npos;
    for (const std::string_view text : {line.header, line.message.substr(std::min(suffix, line.message.size()))}) {
        for (std::size_t at = text.find(Key); at != std::string_view::npos; at = text.find(Key, at + 1))
            if (const NodeId id = parseOwnId(text.substr(std::min(at + Key.size() + 1, text.size())))) return id;
    }
    return {};
}

/// Several logs may have been concatenated or merged, so another ID or an earlier time changes the stream.
void LogReader::chooseStream(Origin& origin, VirtualTime at, NodeId server) {
    const auto canContinue = [&](const LogStream& each) {
        const bool isOtherServer = server && each.first.server && server != each.first.server;
        return !isOtherServer && at >= each.span().end - MaxDisorder;
    };
    if (!origin.stream || (!canContinue(m_streams[*origin.stream]) && m_streams.size() < MaxStreams)) {
        const auto earlier = std::ranges::find_if(m_streams, [&](const LogStream& each) {
            return server && each.first.server == server && each.first.file == m_file && canContinue(each);
        });
        origin.stream = static_cast<std::size_t>(earlier - m_streams.begin());
        if (earlier == m_streams.end())
            m_streams.push_back(
                {.first = {m_file, m_lineNumber, {}, server, at}, .origin = origin.name, .activity = {{at, at}}});
    }

    LogStream& stream = m_streams[*origin.stream];
    if (!stream.first.server) stream.first.server = server;
    if (at - stream.span().end > ActivityResolution && m_periodCount < MaxPeriods) {
        stream.activity.push_back({at, at});
        ++m_periodCount;
    }
    stream.activity.back().end = std::max(stream.span().end, at);
}

// --- Entries ---------------------------------------------------------------------------------------------------------

Citation LogReader::cite(const Origin& origin, std::string_view message) const {
    return {m_file,
            m_lineNumber,
            std::string(message.substr(0, MaxQuotedLength)),
            {},
            m_streams[*origin.stream].span().end};
}

void LogReader::endWarning(Origin& origin) {
    if (!origin.warning) return;

    Citation warning = *std::exchange(origin.warning, std::nullopt);
    const std::string message = warning.text;
    const std::string exception = std::exchange(origin.exception, {});
    if (!exception.empty()) warning.text += (message.ends_with(' ') ? "" : " ") + exception;
    if (const auto known = recognizeMessage(message, exception, true))
        return addEntry(origin, std::move(warning), *known);

    // Another program may share the file.
    if (!m_streams[*origin.stream].isOfServer && m_origins.size() > 1) return;

    const std::string shape = shapeOf(message) + shapeOf(exception);
    if (m_warningsByShape.size() < MaxUnknownWarnings &&
        m_warningsByShape.try_emplace(shape, m_warningsByShape.size()).second)
        m_skipped.unknownWarnings.emplace_back(std::move(warning), 0);
    if (auto* known = findValue(m_warningsByShape, shape)) ++m_skipped.unknownWarnings[*known].second;
}

void LogReader::addEntry(const Origin& origin, Citation citation, const LogMessage& message) {
    LogStream& stream = m_streams[*origin.stream];
    const Meaning meaning = message.meaning;
    stream.isOfServer = stream.isOfServer || !message.isGeneric || stream.first.server;
    const bool namesServer =
        meaning <= Meaning::Identity || meaning == Meaning::Fatal || meaning == Meaning::PeerClosed;
    if (!stream.first.server && namesServer)
        stream.first.server = parseOwnId(message.values[meaning == Meaning::PeerClosed ? 1 : 0]);

    const bool lacksSession = meaning >= Meaning::Expiring && leadingNumber(message.values[0]).value_or(0) == 0;
    if (meaning == Meaning::Routine || lacksSession) return;

    LogEntry entry{std::move(citation), meaning};
    std::ranges::transform(message.values, entry.values.begin(),
                           [](std::string_view each) { return each.substr(0, MaxValueLength); });
    if (addRepetition(*origin.stream, entry)) return;

    if (m_entryCounts.at(kindOf(meaning))++ < MaxEntriesPerKind) return stream.entries.push_back(std::move(entry));
    const bool isOnlyListed = meaning == Meaning::SessionOpened || meaning == Meaning::SessionClosed;
    m_skipped.lacksSessions = m_skipped.lacksSessions || isOnlyListed;
    if (!isOnlyListed && m_skipped.droppedCount++ == 0) m_skipped.firstDropped = entry;
}

bool LogReader::addRepetition(std::size_t stream, const LogEntry& entry) {
    if (entry.meaning < Meaning::DuplicateId || entry.meaning > Meaning::AuthenticationFailed) return false;

    std::vector<LogEntry>& entries = m_streams[stream].entries;
    auto* latest = findValue(m_repeatable, {stream, entry.meaning, entry.subject()});
    if (latest && entry.at - entries[*latest].at < MaxRepetitionTime) {
        LogEntry& first = entries[*latest];
        ++first.count;
        first.duration = entry.at - first.at;
        return true;
    }

    if (m_entryCounts.at(kindOf(entry.meaning)) < MaxEntriesPerKind)
        m_repeatable[{stream, entry.meaning, entry.subject()}] = entries.size();
    return false;
}

}  // namespace qs::analysis
