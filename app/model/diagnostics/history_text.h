// Formats the times, durations and clients in the history of a run. The window and the shell share these texts.
#pragma once

#include <QCoreApplication>
#include <QDateTime>

#include "engine/analysis/history/wall_clock.h"
#include "engine/analysis/traced_session.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::analysis {
struct LogHistory;
}

namespace qs::model {

/// What the texts need to know about the run.
struct RunContext {
    trace::EnsembleSettings settings;
    analysis::WallClock clock = analysis::WallClock();
    VirtualTime now = {};  ///< The end of the recording. Whatever is still going on has lasted until then.
    bool isLive = false;   ///< The run continues, so that what has not ended is still going on.
    std::optional<VirtualTime> stopTime = {};               ///< See analysis::IncidentLog::stopTime().
    std::shared_ptr<const analysis::LogHistory> logs = {};  ///< Set if the run is known only from its servers' logs.
};

class HistoryText {
    Q_DECLARE_TR_FUNCTIONS(HistoryText)
public:
    enum class Precision : std::uint8_t { Seconds, Milliseconds };

    /// Returns the local time of day, such as "14:09:12". The date precedes it unless it is today. A run in virtual
    /// time has the time since its start instead, such as "12.345 s".
    static QString time(VirtualTime time, const analysis::WallClock& clock, Precision precision = Precision::Seconds);
    /// Returns the name that commands accept, such as "orders.py", or else the address. Empty if the owner is unknown.
    static QString program(const analysis::ClientProcess& client);
    /// Like program(), but without the suffix of a session, as in "orders.py-2". A name that a user gave is kept.
    static QString programOfProcess(const analysis::ClientProcess& client);
    /// Returns "orders.py (B)". Without a label of letters, this is program().
    static QString labeledProgram(const analysis::ClientProcess& client);
    /// Returns "orders.py (B, PID 8790)", the client's name or address if the process is unknown, or "an unknown
    /// client".
    static QString process(const analysis::ClientProcess& client);
    /// Returns the shortest text that identifies the client, such as "B".
    static QString handle(const analysis::ClientProcess& client);
    /// Like quoted(), but omits the middle of a long path, because paths mostly differ at their ends.
    static QString path(std::string_view path);
    /// Returns untrusted text without control characters, and shortened to a length that fits into a sentence.
    static QString quoted(std::string_view text, qsizetype maxLength = 120);
    /// Says which setting has changed a session's timeout. Returns an empty string if none has.
    static QString timeoutLimit(VirtualTime granted, VirtualTime requested);
    /// Describes the life of a session in sentences, without the cause of an expiry.
    static QStringList session(const analysis::TracedSession& session, const RunContext& run);
};

/// Parses a session ID in hexadecimal, as in "0x100000003a20001", or in decimal, as many clients log it.
std::optional<SessionId> parseLoggedSessionId(const QString& text);

/// A span of clock time, in milliseconds since 1970.
struct ClockSpan {
    qint64 firstUnixMs = 0;
    qint64 lastUnixMs = 0;
};

/// Parses a clock time as applications log it: "14:09", "14:09:12", "14:09:12.345" or "14:09:12,345", optionally after
/// a date as in "2027-01-02 14:09:12" or ISO 8601 with a zone. A time without a date is the latest one that is not
/// after `reference`. Returns the span that the text denotes, such as the whole minute for "14:09", or nullopt.
std::optional<ClockSpan> parseClockTime(const QString& text, const QDateTime& reference);

}  // namespace qs::model
