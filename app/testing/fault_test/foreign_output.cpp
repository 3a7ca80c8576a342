#include "app/testing/fault_test/foreign_output.h"

#include <QRegularExpression>
#include <QStringList>
#include <utility>

#include "app/common/strings/plain_text.h"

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

QString shortened(const QString& line) {
    return abbreviated(line.simplified(), MaxLineLength);
}

QString lastOf(const QStringList& lines) {
    return shortened(lines.value(lines.size() - 1));
}

/// Returns the last uncaught exception, followed by its causes. Returns an empty list if there is no stack trace.
QStringList exceptionChainOf(const QString& output) {
    // Another thread can log in the middle of a traceback, and even of one of its lines.
    static const QRegularExpression kazooMessage(
        uR"((Session has expired|Transition to \w+|Connection dropped: .*)\n)"_s);
    static const QRegularExpression pythonException(uR"(^[A-Za-z_][\w.<>]*(: |:?$))"_s);
    static const QRegularExpression pytestError(uR"(^E {3,}(\S.*))"_s);
    static const QRegularExpression uncaught(uR"(^(?:Exception in thread "[^"]*" |(?=panic: ))(.*))"_s);  // Java and Go
    const QString javaCause = u"Caused by: "_s;

    QStringList out;
    bool isInTraceback = false;
    bool isInPytestError = false;
    bool hasPythonCause = false;
    bool hasJavaCauses = false;
    for (const QString& line : QString(output).remove(kazooMessage).split(u'\n')) {
        const QString reported = pytestError.match(line).captured(1);
        const bool endsTraceback = isInTraceback && line.contains(pythonException);
        const bool startsPytestError = !reported.isEmpty() && !isInPytestError;
        isInPytestError = line.startsWith(u"E ");

        if (endsTraceback || startsPytestError) {
            if (!std::exchange(hasPythonCause, false)) out.clear();
            out.prepend(startsPytestError ? reported : line);
            isInTraceback = false;
            hasJavaCauses = false;
        } else if (const QRegularExpressionMatch match = uncaught.match(line); match.hasMatch()) {
            out = {match.captured(1)};
            hasJavaCauses = true;
        } else if (hasJavaCauses && line.startsWith(javaCause)) {
            out << line.mid(javaCause.size());
        } else if (line.startsWith(u"Traceback (most recent call last)")) {
            isInTraceback = true;
        } else if (line.startsWith(u"The above exception was the direct cause")) {
            hasPythonCause = true;
        }
    }
    return out;
}

}  // namespace

bool isLogLine(const QString& line) {
    // Only whole words count, because a result can have a name such as max_connections.
    static const QRegularExpression log(
        uR"(\b(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|LOST)\b|\blevel"?[=:] ?"?(trace|debug|info|warn|error)|(?i)(?<![\w/-])()"_s
        uR"((re|dis)?connect(s|ed|ing|ion)?|session|suspended|retr(y|ies|ied|ying)|attempts?|waiting)(?![\w/-]))"_s);
    return line.contains(log);
}

QString lastExceptionOf(const QString& output) {
    return shortened(exceptionChainOf(output).value(0));
}

QString errorLineOf(const QString& output) {
    if (const QString exception = lastExceptionOf(output); !exception.isEmpty()) return exception;

    static const QRegularExpression error(uR"([Ee]xception|[Ee]rror|ERROR|FATAL|CRITICAL|ConnectionLoss)"_s);
    return lastOf(messagesOf(output).filter(error));
}

QString lastMessageOf(const QString& output) {
    return lastOf(messagesOf(output));
}

bool reportsLostConnection(const QString& output) {
    static const QRegularExpression lost(
        uR"((?i)connection.{0,12}(los[st]|closed|dropped|reset|time.?out)|lost.{0,20}connection)"_s
        uR"(|session.{0,12}(expired|moved)|(could not|cannot) connect|RetryFailed)"_s);
    QStringList lines = exceptionChainOf(output);
    if (lines.isEmpty()) lines << errorLineOf(output) << lastMessageOf(output);
    return !lines.filter(lost).isEmpty();
}

}  // namespace qs::testing
