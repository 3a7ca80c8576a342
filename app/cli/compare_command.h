// `quorumscope compare`. The engine prints the result as text, and this file adds the slide that the GUI draws.
#pragma once

#include "app/cli/display_options.h"
#include "engine/simulation/cli/subcommand.h"

namespace qs::cli {

struct CompareOptions {
    std::vector<std::string> deployments;  ///< The values of --sites.
    QString slidePath;                     ///< The slide to write, or empty to print the result.
    Action printResult;
};

class CompareParser {
public:
    CompareParser(Command program, DisplayOptions& display);
    Q_DISABLE_COPY_MOVE(CompareParser)

    Command command() const { return m_text.subcommand.command; }
    /// Returns the parsed options, or throws a UsageError.
    CompareOptions finish() const;

private:
    const CompareCommand m_text;
    QString m_slidePath;
};

}  // namespace qs::cli
