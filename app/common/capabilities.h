// The features that a backend supports. The UI checks capabilities and never the backend's type.
#pragma once

namespace qs {

struct Capabilities {
    /// Time is virtual, so the user can pause it, step through it and change its speed (TimeControl).
    bool hasTimeControl = false;
    /// The run can be saved as a scenario that reproduces it (RunRecorder).
    bool canSaveRuns = false;
    /// The backend executes a scenario itself. Otherwise the caller must send the steps as commands.
    bool canPlayScenarios = false;
    /// The trace contains every client request, including reads that set no watch.
    bool tracesAllReads = false;
    /// The nodes and their data exist only in memory, so a crash or a write needs no confirmation.
    bool isInMemory = false;
    /// A daemon runs the servers, so they keep running when the backend stops.
    bool runsInBackground = false;
    /// The trace comes from a file, so there is no ensemble that could execute a command.
    bool isReadOnly = false;

    bool operator==(const Capabilities&) const = default;
};

/// The simulator's capabilities. They also apply to views that show a simulated run without a backend, such as
/// screenshots.
inline constexpr Capabilities SimulatorCapabilities{
    .hasTimeControl = true, .canSaveRuns = true, .canPlayScenarios = true, .tracesAllReads = true, .isInMemory = true};

}  // namespace qs
