// `quorumscope` without a subcommand, which opens the window or renders it to a file.
#pragma once

#include <QSize>

#include "app/cli/display_options.h"
#include "app/cli/ensemble_arguments.h"

namespace qs::cli {

struct WindowOptions {
    QString path;  ///< The file or data directory to open, or empty.
    EnsembleArguments ensemble;
    bool hasChosenEnsemble = false;  ///< --servers, --observers, --seed or --protocol was given.
    bool startsPaused = false;       ///< The run starts paused, at virtual time 0.

    QString screenshotPath;                     ///< The PNG file to write instead of opening the window, or empty.
    std::optional<VirtualTime> screenshotTime;  ///< Set if there is a `screenshotPath`.
    QSize screenshotSize{1440, 900};
    QString worksheetPath;  ///< The PDF file to write instead of opening the window, or empty.

    bool writesFile() const { return !screenshotPath.isEmpty() || !worksheetPath.isEmpty(); }
};

class WindowParser {
public:
    WindowParser(cli::Command program, DisplayOptions& display);
    Q_DISABLE_COPY_MOVE(WindowParser)

    cli::Command command() const { return m_command; }
    /// Returns the parsed options, or throws a UsageError.
    WindowOptions finish() const;

private:
    const cli::Command m_command;
    WindowOptions m_options;
};

}  // namespace qs::cli
