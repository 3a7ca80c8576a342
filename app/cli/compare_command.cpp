#include "app/cli/compare_command.h"

#include "app/cli/option_values.h"
#include "app/cli/usage.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

CompareParser::CompareParser(Command program, DisplayOptions& display) : m_text(addCompareCommand(program)) {
    command().addOption("--output", "FILE", "Write the report for --sites as a slide in PNG, SVG or PDF format",
                        fileName(m_slidePath));
    addLanguageOption(command(), display);
}

CompareOptions CompareParser::finish() const {
    if (!m_slidePath.isEmpty()) {
        forbid(command(), {"--json"}, u"--output"_s);
        requireThat(!m_text.deployments->empty(), u"--output needs --sites"_s);
    }

    return {.deployments = *m_text.deployments, .slidePath = m_slidePath, .printResult = m_text.subcommand.action};
}

}  // namespace qs::cli
