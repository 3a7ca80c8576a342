#include "app/testing/test_run/statement_reader.h"

#include <unistd.h>

#include <QRegularExpression>
#include <algorithm>

#include "app/common/process/diagnostic.h"
#include "app/common/strings/to_qstring.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/trace/command/keywords.h"
#include "engine/trace/command/tokens.h"

namespace qs::testing {

using namespace Qt::StringLiterals;
using process::AsyncLineReader;

namespace {

constexpr int MaxWaitingLines = 1000;

qsizetype indentOf(const QByteArray& line) {
    return std::ranges::find_if(line, [](char c) { return c != ' ' && c != '\t'; }) - line.begin();
}

bool isTrigger(const QByteArray& line) {
    static const QRegularExpression pattern(uR"(^\s*((at|after)\s+\S+\s+)*on\s)"_s);
    return QString::fromUtf8(line).contains(pattern);
}

bool dropsResponse(const QByteArray& line) {
    const auto command = command::parse(line.toStdString());
    return command && isOneOf<command::DropResponse>(*command);
}

/// Returns true for a line that is neither a command nor a step.
bool isReaderCommand(const QByteArray& line) {
    static const QByteArrayList statements{
        "quit", "help", "status", "sessions", "audit", "begin", "begin client=optional", "end"};
    static const QByteArrayList keywordsWithArguments{"ensemble ", "fail ", "end "};
    const auto isStart = [&line](const QByteArray& keyword) { return line.startsWith(keyword); };
    return statements.contains(line) || std::ranges::any_of(keywordsWithArguments, isStart);
}

/// Returns true if the run itself has a part in the command. It then has to wait for the trace, as a step does.
bool involvesRun(const command::Command& command) {
    const auto* action = std::get_if<command::ClientAction>(&command);
    const std::string client = action ? action->client : command::faultedClientOf(command);
    if (command::isRoleName(client)) return true;
    return action && command::isProgramName(client);
}

/// Returns the argument of `fail` or `end`, which may be quoted.
std::string argumentOf(const QByteArray& line) {
    const auto words = command::tokenize(line.toStdString(), false);
    if (words && words->size() == 2) return words->back().text;
    return line.mid(line.indexOf(' ') + 1).toStdString();
}

}  // namespace

QString commandHelp(FaultSupport backend) {
    QStringList usages{u"kill NODES, stop NODES, restart NODES, add-server [observer], remove-server NODE"_s};
    usages << toStringList(command::faultUsages(backend));
    usages << u"heal all, reset LINK, disk NODES wipe"_s;
    if (backend == FaultSupport::Simulator) {
        usages << u"release all, deliver [KIND] LINK, drop [KIND] LINK, duplicate [KIND] LINK"_s
               << u"poweroff NODES, disk NODES sync|crash N|poweroff N|rot, fire TIMER NODES"_s;
    }
    usages << u"drop client NAME, drop response client NAME, expire client NAME"_s
           << u"kill|freeze|thaw|restart client NAME"_s
           << u"inject FAULT client NAME [on OPERATION PATH [occurrence=N] [after TIME]] [for TIME]"_s
           << u"sites NAME=NODES... [NAME<->NAME=TIME...], client NAME at NODES, client NAME: REQUEST, status, help"_s;

    return usages.join(u", ") +
           u". NODES is [any] SET [not SET]. SET is a node ID, leader, follower, followers, observers, minority, "
           "majority, all, or a comma-separated list of these. LINK is SET->SET or SET<->SET"_s;
}

std::string withProgramName(const std::string& statement, const QString& program) {
    if (program.isEmpty()) return statement;

    static const QRegularExpression invalid(u"[^A-Za-z0-9_-]"_s);
    const QString name = program.section(u'/', -1).replace(invalid, u"-"_s);
    const QRegularExpression pattern(uR"(^([\w\s]*\w\s+client\s+)%1(?:-(\d+))?(?!\S))"_s.arg(name));
    const auto match = pattern.match(QString::fromLatin1(statement));
    if (!match.hasMatch()) return statement;

    return match.captured(1).toStdString() + command::programName(std::max(1U, match.captured(2).toUInt())) +
           statement.substr(static_cast<std::size_t>(match.capturedEnd()));
}

StatementReader::StatementReader(simulator::SimulatorConfig ensemble, FaultSupport backend,
                                 backend::CommandDispatcher& dispatcher, QString program)
    : m_ensemble(std::move(ensemble)),
      m_backend(backend),
      m_dispatcher(dispatcher),
      m_program(std::move(program)),
      m_input(STDIN_FILENO) {
    connect(&m_input, &AsyncLineReader::lineRead, this, &StatementReader::enqueue);
    connect(&m_input, &AsyncLineReader::lineTooLong, this,
            [this] { enqueue(QByteArray(AsyncLineReader::MaxLineBytes + 1, '.')); });
    connect(&m_input, &AsyncLineReader::readFailed, this, &StatementReader::readFailed);
    connect(&m_input, &AsyncLineReader::inputEnded, this, [this] {
        m_hasInputEnded = true;
        proceed();
    });
}

void StatementReader::start() {
    m_isRunning = true;
    proceed();
}

void StatementReader::stop() {
    m_isRunning = false;
    m_input.setEnabled(false);
}

int StatementReader::exitCode() const {
    return std::ranges::includes(m_expectedViolations, m_violated) ? m_exitCode : process::ExitViolation;
}

void StatementReader::enqueue(const QByteArray& line) {
    const QByteArray trimmed = line.trimmed();
    if (trimmed.startsWith('#')) return;

    const std::string statement = trimmed.isEmpty() ? std::string() : withProgramName(line.toStdString(), m_program);
    m_lines.enqueue(QByteArray::fromStdString(statement));
    if (m_lines.size() >= MaxWaitingLines) m_input.setEnabled(false);

    // Deferred, so that all lines that arrived together are queued first.
    QMetaObject::invokeMethod(this, &StatementReader::proceed, Qt::QueuedConnection);
}

qsizetype StatementReader::statementLength(qsizetype first) const {
    if (!isTrigger(m_lines.at(first))) return 1;

    const auto isInBlock = [&](const QByteArray& line) {
        return line.isEmpty() || indentOf(line) > indentOf(m_lines.at(first));
    };
    qsizetype end = first + 1;
    while (end < m_lines.size() && isInBlock(m_lines.at(end)))
        ++end;

    const bool hasEnded = end < m_lines.size() || m_lines.last().isEmpty();
    const bool cannotGrow = m_hasInputEnded || m_lines.size() >= MaxWaitingLines;
    return hasEnded || cannotGrow ? end - first : 0;
}

/// A trigger must be armed before the preceding commands take effect, so they are played together with it. A trigger
/// without a block also takes the statements up to the next command, as it does in a scenario file.
QList<qsizetype> StatementReader::statementsWithTriggers() const {
    QList<qsizetype> lengths;
    qsizetype count = 0;
    bool needsCommand = false;
    for (qsizetype next = 0; next < m_lines.size(); next += lengths.last()) {
        const QByteArray& line = m_lines.at(next);
        if (isReaderCommand(line.trimmed())) break;
        lengths << statementLength(next);
        if (lengths.last() == 0) break;

        const bool targetsFirstWrite = line.startsWith("wait client ") && dropsResponse(m_lines.value(next + 1));
        const bool armsTrigger = isTrigger(line) || targetsFirstWrite;
        if (!needsCommand && !armsTrigger) continue;

        count = lengths.size();
        const bool hasBlock = lengths.last() > 1;
        needsCommand = armsTrigger ? !hasBlock : !command::parse(line.toStdString());
    }
    return lengths.mid(0, count);
}

void StatementReader::proceed() {
    while (m_isRunning && !m_isBusy && !m_lines.isEmpty()) {
        if (m_lines.head().isEmpty()) {
            m_lines.dequeue();
            continue;
        }

        const qsizetype length = statementLength(0);
        if (length == 0) break;

        const QList<qsizetype> group = statementsWithTriggers();
        if (group.size() > 1 && play(group).ok()) continue;
        if (handleDirectly(m_lines.head().trimmed())) continue;
        if (const auto error = play({length}).failure()) {
            m_lines.remove(0, length);
            respond(process::ExitBadInput, toQString(error->text.english));
        }
    }
    if (!m_isRunning) return;

    m_input.setEnabled(m_lines.size() < MaxWaitingLines);
    if (m_isBusy || !m_lines.isEmpty() || !m_hasInputEnded) return;

    stop();
    emit ended(false);
}

bool StatementReader::handleDirectly(const QByteArray& line) {
    const auto command = command::parse(line.toStdString());
    const bool isTooLong = line.size() > AsyncLineReader::MaxLineBytes;
    const bool isDirectCommand = command && !involvesRun(*command);
    if (!isDirectCommand && !isTooLong && !isReaderCommand(line)) return false;

    m_lines.dequeue();
    if (isTooLong) {
        respond(process::ExitBadInput, u"command too long (limit: %1 bytes)"_s.arg(AsyncLineReader::MaxLineBytes));
    } else if (isReaderCommand(line)) {
        handleReaderCommand(line);
    } else {
        m_isBusy = true;
        m_dispatcher.execute(*command, trace::CommandSource::User,
                             [this, executed = *command](bool ok, const Text& text) {
                                 if (ok) emit commandExecuted(executed);
                                 onBackendResponse(ok, text);
                             });
    }
    return true;
}

void StatementReader::handleReaderCommand(const QByteArray& line) {
    if (line.startsWith("ensemble ")) return checkEnsembleLine(line);
    if (line == "help")
        return respond(
            0,
            commandHelp(m_backend) +
                u". The statements on, wait, expect, verify, sessions, audit, fail, begin, end and quit are also available"_s);
    if (line == "quit") {
        respond(0, u"quit"_s);
        stop();
        return emit ended(true);
    }

    // The remaining commands get their responses later.
    m_isBusy = true;
    if (line == "sessions") return emit queryReceived(Query::Sessions, {});
    if (line == "audit") return emit queryReceived(Query::Audit, {});
    if (line.startsWith("fail ")) return emit queryReceived(Query::Fail, argumentOf(line));
    if (line == "begin") return emit queryReceived(Query::Begin, {});
    if (line.startsWith("begin ")) return emit queryReceived(Query::BeginWithOptionalClient, {});
    if (line == "end") return emit queryReceived(Query::End, {});
    if (line.startsWith("end ")) return emit queryReceived(Query::End, argumentOf(line));
    m_dispatcher.reportStatus(std::bind_front(&StatementReader::onBackendResponse, this));
}

/// The ensemble is already running, so the line can only confirm it.
void StatementReader::checkEnsembleLine(const QByteArray& line) {
    const auto wanted = scenario::parseEnsembleLine(line.toStdString());
    const std::string running = scenario::formatEnsembleLine(m_ensemble);
    if (wanted && scenario::formatEnsembleLine(*wanted) == running) return respond(0, {});
    respond(process::ExitBadInput, toQString("this run has " + running));
}

void StatementReader::onBackendResponse(bool ok, const Text& text) {
    m_isBusy = false;
    respond(ok ? 0 : process::ExitRefused, toQString(text.english));
    proceed();
}

/// Starts to play the first statements of the queue. Returns an error if they are not valid steps.
Result<void> StatementReader::play(const QList<qsizetype>& lineCounts) {
    QByteArrayList lines{QByteArray::fromStdString(scenario::formatEnsembleLine(m_ensemble)), "by user"};
    lines += m_definitions;
    const qsizetype skipped = lines.size();
    for (const qsizetype count : lineCounts) {
        const QByteArrayList statement = m_lines.mid(lines.size() - skipped, count);
        for (const QByteArray& line : statement)
            lines << line.mid(indentOf(statement.first()));
    }

    using enum scenario::EnsembleCheck;
    const auto check = traitsOf(m_ensemble.protocol).hasReconfiguration ? Keywords : KeywordsAndNodes;
    auto parsed = scenario::parse(lines.join('\n').toStdString(), "stdin", {}, check);
    QS_TRY(parsed);
    if (!parsed->branches.empty()) return Error{{}, "branches require a scenario file"};

    m_steps = std::move(parsed).value();
    std::erase_if(m_steps.steps.detach(), [skipped](const auto& step) { return step.line <= skipped; });
    qsizetype lastLine = skipped;
    for (const qsizetype count : lineCounts) {
        lastLine += count;
        const auto isIncluded = [lastLine](const auto& step) { return step.line <= lastLine; };
        m_playing.append({count, static_cast<std::size_t>(std::ranges::count_if(m_steps.steps, isIncluded))});
    }

    m_isBusy = true;
    if (m_steps.steps.empty()) {
        onStepsEnded({});
    } else {
        emit stepsRequested(m_steps);
    }
    return {};
}

void StatementReader::refuseSteps(const QString& reason) {
    const std::string prefix = m_playing.size() > 1 ? "the statements up to the last trigger cannot run: " : "";
    scenario::ScenarioReport report;
    report.failure = Error{{}, prefix + reason.toStdString()};
    onStepsEnded(report);
}

/// Responds to each statement up to the one that failed. Any later ones stay in the queue.
void StatementReader::onStepsEnded(const scenario::ScenarioReport& report) {
    static const QRegularExpression definition(uR"(^param\s|\bexpect\s+leader\b.*\sas\s)"_s);
    for (std::size_t i = 0; i < report.completedStepCount; ++i)
        if (const auto* expected = std::get_if<scenario::ExpectViolation>(&m_steps.steps[i].action))
            m_expectedViolations.insert(expected->checkId);

    for (const Playing& statement : std::exchange(m_playing, {})) {
        const QByteArrayList lines = m_lines.mid(0, statement.lineCount);
        m_lines.remove(0, statement.lineCount);
        if (report.failure && report.completedStepCount < statement.endStep) {
            respond(process::ExitRefused, toQString(report.failure->text.english));
            break;
        }

        for (const QByteArray& line : lines)
            if (QString::fromUtf8(line.trimmed()).contains(definition) && !m_definitions.contains(line.trimmed()))
                m_definitions << line.trimmed();
        if (!lines.first().isEmpty()) respond(0, {});
    }

    m_isBusy = false;
    QMetaObject::invokeMethod(this, &StatementReader::proceed, Qt::QueuedConnection);
}

void StatementReader::respondToQuery(bool ok, const QString& text, const QJsonObject& details) {
    m_isBusy = false;
    respond(ok ? 0 : process::ExitRefused, text, details);
    QMetaObject::invokeMethod(this, &StatementReader::proceed, Qt::QueuedConnection);
}

void StatementReader::respond(int exitCode, const QString& text, const QJsonObject& details) {
    m_exitCode = std::max(m_exitCode, exitCode);
    emit responseReady(exitCode == 0, text, details);
}

}  // namespace qs::testing

#include "moc_statement_reader.cpp"
