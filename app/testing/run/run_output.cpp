#include "app/testing/run/run_output.h"

#include <QFileInfo>
#include <QJsonArray>

#include "app/common/plain_text.h"
#include "app/process/diagnostic.h"
#include "engine/base/format.h"

namespace qs::app {

using namespace Qt::StringLiterals;

void RunOutput::printServing(const QString& hosts) {
    if (m_options.printsJson) return print("serving", {{u"hosts"_s, hosts}});
    if (m_options.program.isEmpty() || m_options.readsStatements() || m_options.isVerbose)
        print("serving " + hosts.toStdString());
}

void RunOutput::printResponse(bool ok, const QString& text, QJsonObject details) {
    if (!m_options.printsJson)
        return print(QString((ok ? u"ok "_s : u"error "_s) + text).replace(u'\n', u' ').trimmed().toStdString());
    details.insert(u"ok", ok);
    details.insert(u"text", text);
    print("response", details);
}

void RunOutput::printFault(VirtualTime time, const std::string& command, bool precedesFirstRequest) {
    if (m_options.printsJson || m_options.readsStatements()) return;
    print(fmt::format("fault at {}: {}{}", time, command,
                      precedesFirstRequest ? " (before the program's first request)" : ""));
}

void RunOutput::printOutcome(const RunOutcome& outcome, const std::optional<scenario::ScenarioResult>& result) {
    if (!outcome.areInvariantsChecked)
        printDiagnostic(u"warning: the invariants were not checked, because the cluster's trace is incomplete"_s);

    const bool isKept = !outcome.recording.isEmpty();
    if (m_options.printsJson) {
        QJsonArray faults;
        for (const auto& each : outcome.verdict.faults)
            faults.append(QString::fromStdString(each.command));
        return print("verdict", {{u"exitCode"_s, outcome.exitCode},
                                 {u"message"_s, QString::fromStdString(outcome.verdict.message)},
                                 {u"faults"_s, faults},
                                 {u"programFailed"_s, outcome.hasProgramFailed},
                                 {u"failedStep"_s, QString::fromStdString(outcome.failedStep)},
                                 {u"invariantsChecked"_s, outcome.areInvariantsChecked},
                                 {u"recording"_s, isKept ? QJsonValue(QFileInfo(outcome.recording).absoluteFilePath())
                                                         : QJsonValue()}});
    }
    const QString hint = u"To see what happened, run: quorumscope "_s + shellCommand({outcome.recording});
    if (!result) {  // Standard output has exactly one line for each statement.
        if (!outcome.verdict.message.empty()) printError(outcome.verdict.message);
        if (isKept) printDiagnostic(hint);
        return;
    }
    scenario::ScenarioReport report = result->report;
    const auto holds = [](const trace::CheckerStatus& check) { return check.violationCount == 0; };
    for (const trace::CheckerStatus& check : report.checkerStatuses)
        if (m_options.isVerbose && holds(check)) print(scenario::formatCheckStatus(check));
    std::erase_if(report.checkerStatuses, holds);
    print(QString::fromStdString(scenario::toText(result->scenario, report)).trimmed().toStdString());
    if (isKept) print(hint.toStdString());
}

}  // namespace qs::app
