// `quorumscope connect`, which shows any running ensemble in the window.
#pragma once

#include "app/cli/display_options.h"

namespace qs::cli {

struct ConnectOptions {
    QString connectString;
};

class ConnectParser {
public:
    ConnectParser(Command program, DisplayOptions& display);
    Q_DISABLE_COPY_MOVE(ConnectParser)

    Command command() const { return m_command; }
    /// Returns the parsed options, or throws a UsageError.
    ConnectOptions finish() const;

private:
    const Command m_command;
    ConnectOptions m_options;
};

}  // namespace qs::cli
