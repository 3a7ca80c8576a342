#include "app/testing/campaign/foreign_output.h"

#include <QRegularExpression>
#include <QStringList>

#include "app/common/plain_text.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype MaxLineLength = 240;

/// Returns the lines that are not indented, without what Quorumscope and the client libraries log by themselves.
QStringList messagesOf(const QString& output) {
    static const QRegularExpression routine(
        uR"(^(\s|$|quorumscope:|SLF4J:)|\b(TRACE|DEBUG|INFO|WARN|WARNING)\b|ZOO_[A-Z]+@)"_s
        uR"(|^(Connection (dropped|time-?out)|Transition to |Session has expired$|Failed connecting))"_s  // kazoo
        uR"(|\d ((recv|send) loop terminated|[Cc]onnected to|[Aa]uthenticat|[Rr]e-submitting|[Ff]ailed to connect to))"_s);  // Go
    QStringList out = output.split(u'\n');
    out.removeIf([](const QString& line) { return line.contains(routine); });
    return out;
}

QString lastOf(const QStringList& lines) {
    return abbreviated(lines.value(lines.size() - 1).simplified(), MaxLineLength);
}

}  // namespace

bool isLogLine(const QString& line) {
    static const QRegularExpression log(
        uR"(\b(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|LOST)\b|(?i)connect|session|suspend|retr(y|ie)|attempt|waiting)"_s);
    return line.contains(log);
}

QString errorLineOf(const QString& output) {
    // pytest marks the lines of an exception with E. The first line of a block is its message.
    static const QRegularExpression pytestError(uR"((?m)^(?!E  ).*\nE {3,}(\S.*))"_s);
    QStringList reported;
    for (const QRegularExpressionMatch& match : pytestError.globalMatch(output))
        reported << match.captured(1);
    if (!reported.isEmpty()) return lastOf(reported);

    static const QRegularExpression uncaught(uR"(^(Exception in thread "|panic: ))"_s);
    static const QRegularExpression error(uR"([Ee]xception|[Ee]rror|ERROR|FATAL|CRITICAL|ConnectionLoss)"_s);
    const QStringList messages = messagesOf(output);
    const QStringList fatal = messages.filter(uncaught);
    return lastOf(fatal.isEmpty() ? messages.filter(error) : fatal);
}

QString lastMessageOf(const QString& output) {
    return lastOf(messagesOf(output));
}

bool reportsLostConnection(const QString& line) {
    static const QRegularExpression lost(
        uR"((?i)connection.{0,12}(los[st]|closed|dropped|reset|time.?out)|lost.{0,20}connection)"_s
        uR"(|session.{0,12}(expired|moved)|(could not|cannot) connect|RetryFailed)"_s);
    return line.contains(lost);
}

}  // namespace qs::testing
