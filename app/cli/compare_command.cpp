#include "app/cli/compare_command.h"

#include "app/cli/option_values.h"
#include "app/cli/usage.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

CompareParser::CompareParser(cli::Command program, DisplayOptions& display) : m_text(cli::addCompareCommand(program)) {
    command().addOption(
        "--report", "OUT",
        "Write a report with charts instead, as HTML or PDF. With --sites, write a slide as PNG, SVG or PDF",
        fileName(m_reportPath));
    addLanguageOption(command(), display);
}

CompareOptions CompareParser::finish() const {
    const QString comparisonPath = QString::fromStdString(command().valueOf("FILE").value_or(""));
    forbidOverwriting(command(), {"--report"}, comparisonPath);
    if (!m_reportPath.isEmpty()) {
        forbid(command(), {"--json", "--jepsen"}, u"--report"_s);
        requireThat(!comparisonPath.isEmpty() || !m_text.deployments->empty(), u"--report needs a FILE or --sites"_s);
    }

    return {.comparisonPath = comparisonPath,
            .deployments = *m_text.deployments,
            .reportPath = m_reportPath,
            .printResult = m_text.subcommand.action};
}

}  // namespace qs::cli
