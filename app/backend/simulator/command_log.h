// The log of all commands that an ensemble of the Lab executed, each with its place in the run. With the configuration,
// the log determines the run: text() writes a scenario that yields the same trace when it is played. The log serves to
// save a run, and to report a failed internal check. The pings that the gateway sends for outside clients (keep-alive)
// are marked, because a replay needs them and a reader does not.
#pragma once

#include <QString>
#include <optional>
#include <string>

#include "app/backend/simulator/spooled_text.h"
#include "engine/simulation/scenario/runner.h"

namespace qs::app {

class CommandLog {
public:
    /// `question`: the question that the run answers; may be empty.
    explicit CommandLog(const sim::SimulatorConfig& config, const BilingualText& question = {});

    void add(const scenario::ExecutedCommand& executed, bool keepAlive = false);
    /// Removes the command added last, because the Lab refused it. To be called once for a command.
    void dropLast();
    /// `on`: text() writes a comment before the first command that follows this call and is not an outside client's.
    /// Off: it writes no such comment.
    void setRecording(bool on);

    /// The run as a scenario called `name`, or without a name if that is empty. The scenario plays up to the place of
    /// `end`; the command in `end` is ignored.
    std::string text(const BilingualText& name, const scenario::ExecutedCommand& end) const;
    /// Writes the run so far to a new file in the temporary folder, with `headline` as a comment above it. Returns the
    /// name of the file, or an empty string if it cannot be written.
    QString writeReport(const std::string& headline) const;

private:
    /// Place and source of the last command.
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

    std::string m_header;  ///< the lines of the question and the ensemble
    SpooledText m_steps;
    Position m_last;
    UndoState m_undo;
    bool m_recording = false;
    std::optional<std::size_t> m_recorded;  ///< place of the comment in m_steps; none: no command has followed yet
};

}  // namespace qs::app
