#include "app/backend/simulator/example_tree.h"

#include <algorithm>
#include <array>

namespace qs::backend {

namespace {

/// No request depends on the other client, because another protocol repeats them at the same times, and may still be
/// electing its leader.
constexpr std::array ExampleRequests{
    "client max: create /workers",   "client max: create -e -s /workers/w-", "client zoe: create /hello a",
    "client zoe: addwatch /workers", "client max: addwatch /hello",          "client zoe: exists -w /hello",
};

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
    // The clients start on different nodes, and can fail over. A client starts on the lowest of its nodes, so only a
    // large ensemble can leave node 1, and its one client card, to the client of the Write button.
    const int nodeCount = simulator.config().membership().allMembers().size();
    execute(nodeCount >= 5 ? "client zoe at all not 1,2,3" : "client zoe at all");
    execute(nodeCount == 1 ? "client max at all" : "client max at all not 1");
    for (const char* request : ExampleRequests) {
        const command::Command parsed = command::parse(request).value();
        if (isUnsupportedExampleRequest(parsed, trace::CommandSource::Scenario, simulator.config())) continue;

        execute(request);
        runExampleUntil(run, [&run] { return !run.takeResponses().empty(); });
        runExampleUntil(run, [&] { return !simulator.activity().isActive(); });
    }

    // The followers learn of the last commit only from the next heartbeat.
    if (simulator.config().variant.isBasic()) runExampleUntil(run, [&] { return simulator.hasConverged(); });
}

bool isUnsupportedExampleRequest(const command::Command& command, trace::CommandSource source,
                                 const simulator::SimulatorConfig& config) {
    const auto* request = std::get_if<command::ClientRequest>(&command);
    if (!request || source != trace::CommandSource::Scenario) return false;

    const bool hasSessions = traitsOf(config.protocol).hasLeader && !config.variant.isBasic();
    if (hasSessions) return false;

    const bool needsSession = request->verb != command::ClientVerb::Create || request->ephemeral;
    const auto isIt = [&command](const char* text) { return command::parse(text).value() == command; };
    return needsSession && std::ranges::any_of(ExampleRequests, isIt);
}

}  // namespace qs::backend
