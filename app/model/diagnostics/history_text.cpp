#include "app/model/diagnostics/history_text.h"

#include <QRegularExpression>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "engine/base/printable.h"
#include "engine/trace/command/command.h"
#include "engine/trace/command/process_label.h"

namespace qs::model {

using namespace Qt::StringLiterals;

QString HistoryText::time(VirtualTime time, const analysis::WallClock& clock, Precision precision) {
    if (clock.countsLines()) return tr("line %1").arg(clock.lineAt(time));
    if (!clock.isReal()) return toQString(time);

    const QDateTime clockTime = QDateTime::fromMSecsSinceEpoch(clock.toUnixMs(time));
    QString format = precision == Precision::Seconds ? u"HH:mm:ss"_s : u"HH:mm:ss.zzz"_s;
    if (clockTime.date() != QDate::currentDate()) format.prepend(u"yyyy-MM-dd "_s);
    return clockTime.toString(format);
}

QString HistoryText::quoted(std::string_view text, qsizetype maxLength) {
    const QString out = toQString(toPrintable(text));
    return out.size() <= maxLength ? out : out.left(maxLength) + u'…';
}

QString HistoryText::program(const analysis::ClientProcess& client) {
    // A test gives all programs the same names.
    const bool hasOwnName = !client.name.empty() && !command::isProgramName(client.name);
    if (!hasOwnName && !client.program.empty()) return quoted(client.program);
    return quoted(client.name.empty() ? client.address : client.name);
}

QString HistoryText::programOfProcess(const analysis::ClientProcess& client) {
    const bool isNamedAfterProgram = client.name.starts_with(client.program);
    return program(isNamedAfterProgram ? client.process() : client);
}

QString HistoryText::labeledProgram(const analysis::ClientProcess& client) {
    if (command::processNumberOf(client.label) == 0) return program(client);
    return tr("%1 (%2)", "a program and its label").arg(programOfProcess(client), toQString(client.label));
}

QString HistoryText::handle(const analysis::ClientProcess& client) {
    return client.handle().empty() ? process(client) : quoted(client.handle());
}

QString HistoryText::path(std::string_view path) {
    constexpr qsizetype KeptLength = 80;
    const QString out = toQString(toPrintable(path));
    return out.size() <= 2 * KeptLength ? out : out.left(KeptLength) + u'…' + out.right(KeptLength);
}

QString HistoryText::process(const analysis::ClientProcess& client) {
    if (command::processNumberOf(client.label) != 0)
        return tr("%1 (%2, PID %3)")
            .arg(programOfProcess(client), toQString(client.label), QString::number(client.processId));
    if (client.processId != 0) return tr("%1 (PID %2)").arg(program(client), QString::number(client.processId));
    if (!client.name.empty() || !client.program.empty()) return program(client);
    return client.address.empty() ? tr("an unknown client") : tr("a client at %1").arg(program(client));
}

QString HistoryText::timeoutLimit(VirtualTime granted, VirtualTime requested) {
    if (requested == VirtualTime{} || requested == granted) return {};

    const QString pattern = requested > granted
                                ? tr("The client asked for a timeout of %1, but maxSessionTimeout limited it to %2.")
                                : tr("The client asked for a timeout of %1, but minSessionTimeout raised it to %2.");
    return pattern.arg(durationText(requested), durationText(granted));
}

QStringList HistoryText::session(const analysis::TracedSession& session, const RunContext& run) {
    const auto at = [&run](VirtualTime when) { return time(when, run.clock, Precision::Milliseconds); };
    QStringList out{tr("Session %1 belongs to %2.").arg(toQString(session.id), process(session.client))};
    if (const QString limit = timeoutLimit(session.timeout, session.requestedTimeout); !limit.isEmpty()) {
        out << limit;
    } else if (session.timeout != VirtualTime{}) {
        out << tr("Its timeout is %1.").arg(durationText(session.timeout));
    }
    if (!session.openedAt.isNever()) out << tr("It was opened at %1.").arg(at(session.openedAt));

    for (const analysis::ConnectionSpan& connection : session.connections) {
        const QString server = toQString(connection.node);
        if (connection.isOpen()) {
            out << tr("It connected to server %1 at %2.").arg(server, at(connection.servedAt));
            continue;
        }
        const QString reason =
            connection.closeReason.empty() ? tr("the server exited") : translated(connection.closeReason);
        out << tr("It was connected to server %1 from %2 to %3 (%4).")
                   .arg(server, at(connection.servedAt), at(connection.closedAt), reason);
    }

    switch (session.end) {
        case analysis::SessionEnd::None:
            if (run.logs) return out << tr("The logs do not show its end.");
            return out
                   << (run.isLive ? tr("It is still open at %1.") : tr("It was still open at %1.")).arg(at(run.now));
        case analysis::SessionEnd::Closed:
            return out << tr("Its client closed it at %1.").arg(at(session.endedAt));
        case analysis::SessionEnd::Expired:
            break;
    }
    return out << tr("It expired at %1.").arg(at(session.endedAt));
}

std::optional<SessionId> parseLoggedSessionId(const QString& text) {
    // An ID has the server and a timestamp in its high bits, so that a short number is something else.
    constexpr qsizetype MinDecimalLength = 10;
    if (text.startsWith(u"0x", Qt::CaseInsensitive)) return parseSessionId(text.toLower().toStdString());

    const auto value = text.startsWith(u'-') ? text.toLongLong() : static_cast<qint64>(text.toULongLong());
    return text.size() >= MinDecimalLength && value != 0 ? std::optional(SessionId{value}) : std::nullopt;
}

std::optional<ClockSpan> parseClockTime(const QString& text, const QDateTime& reference) {
    static const QRegularExpression pattern(
        uR"(^(?:(?<date>\d{4}-\d\d-\d\d)[T ])?(?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>\d\d)(?:[.,](?<fraction>\d{1,9}))?)?)"
        uR"( ?(?<zone>Z|[+-]\d\d:?\d\d)?$)"_s);
    const QRegularExpressionMatch match = pattern.match(text.trimmed());
    if (!match.hasMatch()) return std::nullopt;

    const QString second = match.captured(u"second");
    const QString fraction = match.captured(u"fraction").left(3);
    const QString timeOfDay = u"%1:%2:%3.%4%5"_s.arg(match.captured(u"hour").rightJustified(2, u'0'),
                                                     match.captured(u"minute"), second.rightJustified(2, u'0'),
                                                     fraction.leftJustified(3, u'0'), match.captured(u"zone"));
    const auto onDay = [&timeOfDay](const QString& date) {
        return QDateTime::fromString(date + u'T' + timeOfDay, Qt::ISODateWithMs);
    };

    QDateTime start = onDay(match.captured(u"date"));
    if (match.captured(u"date").isEmpty()) {
        // In another zone, it can already be tomorrow.
        for (const int days : {1, 0, -1, -2}) {
            start = onDay(reference.date().addDays(days).toString(Qt::ISODate));
            if (start.isValid() && start <= reference) break;
        }
    }
    if (!start.isValid()) return std::nullopt;

    qint64 lengthMs = second.isEmpty() ? 60'000 : 1000;
    for (qsizetype digit = 0; digit < fraction.size(); ++digit)
        lengthMs /= 10;
    return ClockSpan{start.toMSecsSinceEpoch(), start.toMSecsSinceEpoch() + lengthMs - 1};
}

}  // namespace qs::model
