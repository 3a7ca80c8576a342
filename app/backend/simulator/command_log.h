// Logs every command that the simulator executed, with its position in the run. The log and the configuration fully
// determine the run, so toScenarioText() returns a scenario that reproduces the same trace. The log is used to save a
// run and to report a failed assertion.
//
// Keep-alive pings for external clients are logged because a replay needs them. A comment marks each one.
#pragma once

#include <QString>
#include <string>

#include "app/backend/simulator/spooled_text.h"
#include "engine/simulation/scenario/scenario_runner.h"

namespace qs::backend {

class CommandLog {
public:
    /// The end of the log: its length, and the position and source of its last command.
    struct Mark {
        std::size_t bytes = 0;
        std::size_t stepCount = 0;
        VirtualTime at;
        std::uint64_t events = 0;
        trace::CommandSource source = trace::CommandSource::Scenario;
    };

    /// `question` is the scenario's `question` line, and may be empty.
    explicit CommandLog(const simulator::SimulatorConfig& config, const BilingualText& question = {});

    void add(const scenario::ExecutedCommand& executed, bool keepAlive = false);
    const Mark& mark() const { return m_end; }
    /// Removes everything that was added after mark() returned `mark`.
    void truncate(const Mark& mark);

    /// Returns the run as a scenario called `name`, which may be empty. The scenario runs up to the position of `end`;
    /// the command in `end` is ignored.
    std::string toScenarioText(const BilingualText& name, const scenario::ExecutedCommand& end) const;
    /// Writes the run so far to a new file in the temporary directory, with `headline` as a leading comment. Returns
    /// the file name, or an empty string on failure.
    QString writeFailureReport(const std::string& headline) const;

private:
    std::string textWithEnd(const BilingualText& name, const std::string& end) const;

    std::string m_header;  ///< the scenario's `question` and `ensemble` lines
    SpooledText m_steps;
    Mark m_end;
};

}  // namespace qs::backend
