// `quorumscope export`, which renders a run to a file.
#pragma once

#include <optional>

#include "app/cli/display_options.h"
#include "engine/base/virtual_time.h"

namespace qs::cli {

struct ExportOptions {
    QString inputPath;
    QString outputPath;  ///< Its extension selects the format.
    std::optional<VirtualTime> time;
    std::optional<VirtualTime> from;
    std::optional<VirtualTime> to;
    bool isSequenceDiagram = false;
    QString incident;      ///< The ID of the incident to explain, or empty.
    QString branch;        ///< Empty selects the saved view's branch, or the first one.
    QString besideBranch;  ///< The branch to show side by side, or empty.
};

class ExportParser {
public:
    ExportParser(cli::Command program, DisplayOptions& display);
    Q_DISABLE_COPY_MOVE(ExportParser)

    cli::Command command() const { return m_command; }
    /// Returns the parsed options, or throws a UsageError.
    ExportOptions finish() const;

private:
    const cli::Command m_command;
    ExportOptions m_options;
};

}  // namespace qs::cli
