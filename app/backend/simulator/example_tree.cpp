#include "app/backend/simulator/example_tree.h"

#include <algorithm>
#include <array>

#include "engine/base/overload.h"

namespace qs::backend {

namespace {

/// The client of the Write button writes the znode that the button changes. Neither request depends on the other,
/// because another protocol repeats them at the same times, and may still be electing its leader.
constexpr const char* ExampleWrite = "client you: create /hello a";
constexpr const char* ExampleWatch = "client watcher: addwatch /hello";

/// A client starts on the lowest of its nodes. The watcher avoids the writer's node, so that the notification shows
/// when the write has reached another node.
constexpr const char* StartWriter = "client you at all";
constexpr const char* StartWatcher = "client watcher at all not 1";
constexpr const char* StartWatcherOnOnlyNode = "client watcher at all";

/// The commands of the example that need a session. Those of max and zoe are in the saved runs of earlier builds.
constexpr std::array SessionCommands{
    StartWatcher,
    StartWatcherOnOnlyNode,
    ExampleWatch,
    "client max: create -e -s /workers/w-",
    "client max: addwatch /hello",
    "client zoe: addwatch /workers",
    "client zoe: exists -w /hello",
};

bool supportsSessions(const simulator::SimulatorConfig& config) {
    return traitsOf(config.protocol).hasLeader && !config.variant.isBasic();
}

/// Gives up if the configuration keeps the ensemble from making progress.
template <class Condition>
void runExampleUntil(SimulatorRun& run, Condition isDone) {
    constexpr VirtualTime MaxDuration = VirtualTime::ofMs(30'000);
    constexpr std::uint64_t MaxEvents = 50'000;
    while (!isDone() && run.hasEventBy(MaxDuration) && run.simulator().handledEventCount() < MaxEvents)
        run.runUntil(*run.nextEventTime());
}

}  // namespace

void createExampleTree(SimulatorRun& run) {
    const simulator::Simulator& simulator = run.simulator();
    if (!traitsOf(simulator.config().protocol).hasLeader) return;

    runExampleUntil(run, [&] { return simulator.leader() && !simulator.activity().isActive(); });

    const auto execute = [&run](const char* text) {
        (void)run.execute(command::parse(text).value(), trace::CommandSource::Scenario);
    };
    const auto complete = [&](const char* request) {
        execute(request);
        runExampleUntil(run, [&run] { return !run.takeResponses().empty(); });
        runExampleUntil(run, [&] { return !simulator.activity().isActive(); });
    };

    execute(StartWriter);
    if (supportsSessions(simulator.config())) {
        const bool hasOneNode = simulator.config().membership().allMembers().size() == 1;
        execute(hasOneNode ? StartWatcherOnOnlyNode : StartWatcher);
    }

    // A watch that is set after the write has not fired yet.
    complete(ExampleWrite);
    if (supportsSessions(simulator.config())) complete(ExampleWatch);

    // The followers learn of the last commit only from the next heartbeat.
    if (simulator.config().variant.isBasic()) runExampleUntil(run, [&] { return simulator.hasConverged(); });
}

bool isUnsupportedExampleCommand(const command::Command& command, trace::CommandSource source,
                                 const simulator::SimulatorConfig& config) {
    if (source != trace::CommandSource::Scenario || supportsSessions(config)) return false;
    if (!isOneOf<command::StartClient, command::ClientRequest>(command)) return false;

    const auto isIt = [&command](const char* text) { return command::parse(text).value() == command; };
    return std::ranges::any_of(SessionCommands, isIt);
}

}  // namespace qs::backend
