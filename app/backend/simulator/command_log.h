// Logs every command that the simulator executed, with its position in the run. The log and the configuration fully
// determine the run, so toScenarioText() returns a scenario that reproduces the same trace. The log is used to save a
// run and to report a failed assertion.
//
// Keep-alive pings for external clients are logged because a replay needs them. A comment marks each one.
#pragma once

#include <QString>
#include <optional>
#include <string>

#include "app/backend/simulator/spooled_text.h"
#include "engine/simulation/scenario/scenario_runner.h"

namespace qs::app {

class CommandLog {
public:
    /// `question` is the scenario's `question` line, and may be empty.
    explicit CommandLog(const sim::SimulatorConfig& config, const BilingualText& question = {});

    void add(const scenario::ExecutedCommand& executed, bool keepAlive = false);
    /// Removes the last command, which the simulator rejected. Call this at most once per add().
    void dropLast();
    /// Turns recording on or off. While recording is on, toScenarioText() inserts a comment that marks where the
    /// recording starts. The comment precedes the first later command that is not from an external client.
    void setRecording(bool on);

    /// Returns the run as a scenario called `name`, which may be empty. The scenario runs up to the position of `end`;
    /// the command in `end` is ignored.
    std::string toScenarioText(const BilingualText& name, const scenario::ExecutedCommand& end) const;
    /// Writes the run so far to a new file in the temporary directory, with `headline` as a leading comment. Returns
    /// the file name, or an empty string on failure.
    QString writeFailureReport(const std::string& headline) const;

private:
    /// The position and source of the last command.
    struct Position {
        VirtualTime at;
        std::uint64_t events = 0;
        trace::CommandSource source = trace::CommandSource::Scenario;
    };
    /// State before the last command, for dropLast().
    struct UndoState {
        std::size_t size = 0;
        Position last;
        std::optional<std::size_t> recorded;
    };
    std::string textWithEnd(const BilingualText& name, const std::string& end) const;

    std::string m_header;  ///< the scenario's `question` and `ensemble` lines
    SpooledText m_steps;
    Position m_last;
    UndoState m_undo;
    bool m_recording = false;
    /// Offset in m_steps of the comment that marks the start of the recording, or nullopt if no command has been
    /// recorded yet.
    std::optional<std::size_t> m_recorded;
};

}  // namespace qs::app
