// Parses quorumscope's command line. Each command declares its options in its own file, here or in
// engine/simulation/cli. Parsing changes nothing on disk.
#pragma once

#include <QStringList>
#include <string>
#include <variant>

#include "app/cli/cluster_command.h"
#include "app/cli/compare_command.h"
#include "app/cli/connect_command.h"
#include "app/cli/export_command.h"
#include "app/cli/fault_test_command.h"
#include "app/cli/history_command.h"
#include "app/cli/run_command.h"
#include "app/cli/window_command.h"
#include "app/cli/znode_command.h"

namespace qs::cli {

/// A valid command line.
struct Invocation {
    /// A cli::Action is a subcommand that needs only the engine, together with its options.
    std::variant<WindowOptions, ClusterOptions, ZnodeOptions, HistoryOptions, testing::RunOptions, FastRunOptions,
                 testing::FaultTestOptions, ExportOptions, ConnectOptions, CompareOptions, Action>
        options;
    DisplayOptions display;
    QString junitReportPath;  ///< The value of --junit, or empty.
};

/// Help, the version or shell completions.
struct TextRequested {
    std::string text;
};
struct BadArguments {
    QString message;          ///< the error message, not yet escaped for the terminal
    QString junitReportPath;  ///< the value of --junit, needed to move a stale report aside
};
using ParsedArguments = std::variant<Invocation, TextRequested, BadArguments>;

/// `arguments` starts with the program name, as argv does. If the first argument is --complete, the result lists the
/// completions of the last argument, one per line.
ParsedArguments parseArguments(const QStringList& arguments);

}  // namespace qs::cli
