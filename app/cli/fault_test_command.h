// `quorumscope fault-test`, which app/testing/fault_test implements.
#pragma once

#include "app/cli/display_options.h"
#include "app/testing/fault_test/fault_test_options.h"

namespace qs::cli {

class FaultTestParser {
public:
    FaultTestParser(Command program, DisplayOptions& display, QString& junitReportPath);
    Q_DISABLE_COPY_MOVE(FaultTestParser)

    Command command() const { return m_command; }
    /// Returns the parsed options, or throws a UsageError. `program` is what follows "--".
    testing::FaultTestOptions finish(const QStringList& program) const;
    /// Returns how the user has written an option such as "--jobs". The pytest plugin passes on the arguments of a
    /// marker.
    std::string spellOption(const std::string& option) const;

private:
    void addFailureOptions();
    void addServiceOptions();
    void addLimits();

    const Command m_command;
    testing::FaultTestOptions m_options;
};

}  // namespace qs::cli
