#include "app/cli/export_command.h"

#include "app/cli/option_values.h"
#include "app/cli/scenario_argument.h"
#include "app/cli/usage.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* ExportHelp =
    "Examples:\n"
    "  quorumscope export run.scenario slide.png --at 4.2s\n"
    "  quorumscope export run.scenario election.svg --sequence --from 4s --to 4.5s\n"
    "  quorumscope export failed.qsrec report.html\n\n"
    "The extension of OUT selects the format:\n"
    "  .png .svg .pdf  The view with its caption, or with --sequence the sequence diagram\n"
    "  .mmd            The sequence diagram as Mermaid text\n"
    "  .html           A page for a bug report about a failed test or an incident";

}  // namespace

ExportParser::ExportParser(cli::Command program, DisplayOptions& display)
    : m_command(program.addCommand("export", "Export a picture, diagram or bug report from a run", ExportHelp)) {
    ExportOptions& out = m_options;
    m_command.addOption("FILE", "", "Scenario, lesson, saved run or recording", fileName(out.inputPath)).required();
    m_command.addOption("OUT", "", "The file to write", fileName(out.outputPath)).required();
    m_command.addOption("--at", "T", "The time of the view (default: as saved, or the end)", virtualTime(out.time));
    m_command.addFlag("--sequence", "Export the sequence diagram of the span", out.isSequenceDiagram);
    m_command.addOption("--from", "T", "The start of the span (default: 0s)", virtualTime(out.from));
    m_command.addOption("--to", "T", "The end of the span (default: the end of the run)", virtualTime(out.to));
    m_command.addOption("--branch", "NAME", "The branch to export (default: as saved, or the first)",
                        anyText(out.branch));
    m_command.addOption("--beside", "NAME", "Show this branch side by side", anyText(out.besideBranch));
    m_command.addOption("--incident", "ID", "Explain this incident of a recording", anyText(out.incident));
    addThemeOption(m_command, display);
    addLanguageOption(m_command, display);
}

ExportOptions ExportParser::finish() const {
    ExportOptions out = m_options;
    out.inputPath = resolveScenario(out.inputPath);
    forbidOverwriting(m_command, {"OUT"}, out.inputPath);
    return out;
}

}  // namespace qs::cli
