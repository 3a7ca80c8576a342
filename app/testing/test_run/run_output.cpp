#include "app/testing/test_run/run_output.h"

#include "app/common/process/diagnostic.h"
#include "app/common/process/output_stream.h"
#include "app/common/save_file.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/format.h"

namespace qs::testing {

using namespace Qt::StringLiterals;
using process::printDiagnostic;

void RunOutput::printServing(const QString& hosts) {
    if (m_options.printsJson) return print("serving", {{u"hosts"_s, hosts}});
    if (m_options.program.isEmpty() || m_options.readsStatements() || m_options.isVerbose)
        print("serving " + hosts.toStdString());
}

void RunOutput::printResponse(bool ok, const QString& text, QJsonObject details) {
    if (m_options.printsJson) {
        details.insert(u"ok", ok);
        details.insert(u"text", text);
        return print("response", details);
    }

    QString line = (ok ? u"ok "_s : u"error "_s) + text;
    print(line.replace(u'\n', u' ').trimmed().toStdString());
}

void RunOutput::printFault(VirtualTime time, const std::string& command, bool precedesFirstRequest) {
    if (m_options.printsJson || m_options.readsStatements()) return;
    const char* note = precedesFirstRequest ? " (before the program's first request)" : "";
    print(fmt::format("fault at {}: {}{}", time, command, note));
}

void RunOutput::printProgramOutput(const QByteArray& bytes) {
    if (!m_options.programOutputFile.isEmpty()) {
        const Result<void> saved = saveFile(m_options.programOutputFile, bytes, io::FileAccess::OwnerOnly);
        if (const auto error = saved.failure()) fail(error->message());
        return;
    }

    if (bytes.isEmpty()) return;
    process::OutputStream& stream = m_options.printsJson ? process::standardError() : process::standardOutput();
    stream.writeLine(bytes.endsWith('\n') ? bytes.chopped(1) : bytes);
}

/// Prints what the verdict does not say: what could not be checked, and the output of the probes that have failed.
void RunOutput::printWarnings(const RunOutcome& outcome) {
    if (outcome.instances.wasWorkloadInterrupted)
        printDiagnostic(
            u"warning: the --workload command failed while an instance was killed or frozen, which is not an error"_s);
    if (outcome.instances.undecidedProbes.contains(Probe::IsLeader))
        printDiagnostic(
            u"warning: the --is-leader command did not always answer, so two leaders may have gone unseen"_s);
    if (outcome.instances.undecidedProbes.contains(Probe::Invariant))
        printDiagnostic(u"warning: at the end, the --invariant command could not tell"_s);

    if (outcome.instances.failedInstance != 0 && outcome.faults.empty())
        printDiagnostic(u"if the instances need different ports or files, derive those from QUORUMSCOPE_INSTANCE"_s);

    for (const auto& [probe, output] : outcome.failedProbes) {
        if (probe == Probe::Invariant && !output.contains(u'\n')) continue;  // The verdict quotes the last line.

        const QString heading = u"the %1 command failed"_s.arg(optionOf(probe));
        printDiagnostic(output.isEmpty() ? heading : heading + u':');
        for (const QString& line : output.split(u'\n', Qt::SkipEmptyParts))
            printDiagnostic(u"  "_s + line);
    }
}

void RunOutput::printOutcome(const RunOutcome& outcome, const std::optional<scenario::ScenarioResult>& result) {
    if (!outcome.areInvariantsChecked)
        printDiagnostic(u"warning: the invariants were not checked, because the cluster's trace is incomplete"_s);
    if (m_options.printsJson) return print("verdict", outcome.toJson());

    printWarnings(outcome);

    const bool hasRecording = !outcome.recording.isEmpty();
    const QString hint = u"To see what happened, run: quorumscope "_s + shellCommand({outcome.recording});
    if (!result) {  // Standard output has exactly one line for each statement.
        if (!outcome.verdict.message.empty()) process::printError(outcome.verdict.message);
        if (hasRecording) printDiagnostic(hint);
        return;
    }

    scenario::ScenarioReport report = result->report;
    const auto holds = [](const trace::CheckerStatus& check) { return check.violationCount == 0; };
    for (const trace::CheckerStatus& check : report.checkerStatuses)
        if (m_options.isVerbose && holds(check)) print(scenario::formatCheckStatus(check));
    std::erase_if(report.checkerStatuses, holds);

    print(toQString(scenario::toText(result->scenario, report)).trimmed().toStdString());
    const Lanes& lanes = outcome.instances.lanes;
    if ((outcome.exitCode != 0 || m_options.isVerbose) && !lanes.isEmpty()) print(lanes.toText().toStdString());
    if (hasRecording) print(hint.toStdString());
}

}  // namespace qs::testing
