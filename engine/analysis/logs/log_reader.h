// Reads the logs of Apache ZooKeeper's servers in one pass and with bounded memory. It keeps the entries that the table
// of messages knows, and finds out which server wrote each.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "engine/analysis/incidents/symptom.h"
#include "engine/analysis/logs/log_line.h"
#include "engine/analysis/logs/log_messages.h"

namespace qs::analysis {

/// A message with its stack trace. The base says where and when it was logged.
struct LogEntry : Citation {
    Meaning meaning = Meaning::Routine;
    std::array<std::string, LogMessage::MaxValues> values = {};
    /// How often the message was repeated, and for how long.
    std::uint64_t count = 1;
    VirtualTime duration = {};

    /// Returns the value as a decimal number, or as a hexadecimal one if it starts with 0x. Returns 0 if it is neither.
    std::uint64_t number(std::size_t index) const;
    /// Returns None if the value is no ID of a server.
    NodeId node(std::size_t index) const;
    /// Turns a value such as "/10.0.4.31:52114" into "10.0.4.31".
    std::string host(std::size_t index) const;
    /// Returns what the repetitions of a message have in common.
    std::string subject() const { return meaning == Meaning::NewerZxid ? host(0) + ' ' + values[1] : host(0); }
    bool mentions(std::string_view part) const { return text.contains(part); }
    bool isAboutRole() const { return meaning >= Meaning::Started && meaning <= Meaning::EpochRejected; }
};

/// Whether the entry reports an error that the server does not survive. `lastRoleChange` is the server's latest entry
/// about its role, or null.
bool isFailure(const LogEntry& entry, const LogEntry* lastRoleChange);

/// Consecutive lines of one process in one file. Times count from 1970.
struct LogStream {
    Citation first;           ///< Its server is None if no line has the ID.
    std::string origin;       ///< See LogLine::origin.
    bool isOfServer = false;  ///< The table knows one of its messages.
    bool hasInfo = false;     ///< A line is no warning or error.
    /// When the server wrote a line at least every second, oldest first. Never empty.
    std::vector<Period> activity = {};
    std::vector<LogEntry> entries = {};

    Period span() const { return {activity.front().start, activity.back().end}; }
};

/// What a reader has left out.
struct SkippedLines {
    std::uint64_t foreignCount = 0;  ///< The lines that belong to no entry.
    std::uint64_t droppedCount = 0;  ///< The entries beyond LogReader::MaxEntriesPerKind.
    Citation firstDropped = {};
    bool lacksSessions = false;  ///< Starts and normal ends of sessions were dropped too. No incident depends on them.
    /// The first of each warning or error that the table does not know, with the number of similar ones.
    std::vector<std::pair<Citation, std::uint64_t>> unknownWarnings = {};
    bool hasClientLines = false;
    std::string oversizedId = {};  ///< A server ID that NodeId cannot hold, or empty.
};

class LogReader {
public:
    /// Votes, sessions and so on each have this limit, so that a flood of one kind does not hide the others.
    static constexpr std::size_t MaxEntriesPerKind = 40'000;

    /// `toUnixMs` converts a local time, and returns its first occurrence. See LogTime.
    explicit LogReader(std::function<std::int64_t(std::int64_t)> toUnixMs = std::identity())
        : m_toUnixMs(std::move(toUnixMs)) {}

    /// Ends the previous file. The name appears in citations, and says nothing about the server.
    void beginFile(std::string name);
    /// Adds the next bytes of the file, which may end anywhere.
    void read(std::string_view bytes);
    /// Removes and returns what has been read, except for an incomplete last line. The file may continue.
    std::vector<LogStream> takeStreams();
    const SkippedLines& skipped() const { return m_skipped; }

private:
    /// The writer of the lines with one prefix.
    struct Origin {
        std::string name;
        std::optional<std::size_t> stream = {};
        /// The last warning, which waits for its stack trace.
        std::optional<Citation> warning = {};
        std::string exception = {};
    };

    void readLine(std::string_view text);
    void readContinuation(Origin& origin, std::string_view text);
    VirtualTime timeOf(LogTime time);
    NodeId parseOwnId(std::string_view text);
    NodeId serverOf(const LogLine& line);
    void chooseStream(Origin& origin, VirtualTime at, NodeId server);
    Citation cite(const Origin& origin, std::string_view message) const;
    void endWarning(Origin& origin);
    void addEntry(const Origin& origin, Citation citation, const LogMessage& message);
    bool addRepetition(std::size_t stream, const LogEntry& entry);

    const std::function<std::int64_t(std::int64_t)> m_toUnixMs;
    std::pair<std::int64_t, std::int64_t> m_zoneOffset{-1, 0};  ///< A local minute, and its offset in milliseconds.

    std::string m_file;
    std::uint64_t m_lineNumber = 0;
    std::int64_t m_lastLocalMs = 0;  ///< The last time without a zone, since 1970.
    std::string m_partialLine;
    std::map<std::string, Origin, std::less<>> m_origins;

    std::vector<LogStream> m_streams;
    std::array<std::size_t, 6> m_entryCounts = {};  ///< By kind.
    std::size_t m_periodCount = 0;
    /// The index of the latest entry that may be repeated, by stream, meaning and subject.
    std::map<std::tuple<std::size_t, Meaning, std::string>, std::size_t> m_repeatable;
    std::map<std::string, std::size_t> m_warningsByShape;
    SkippedLines m_skipped;
};

}  // namespace qs::analysis
