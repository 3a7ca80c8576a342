// A simulator that a test drives with commands. Virtual time passes only when the test says so.
#pragma once

#include <QStringList>

#include "engine/simulation/simulator/simulator.h"
#include "tests/support/durations.h"

namespace qs::test {

/// Returns the configuration of the rule's protocol with that rule turned off.
inline simulator::SimulatorConfig configWithout(Rule rule) {
    simulator::SimulatorConfig out{.protocol = typeOf(rule).protocol, .variant = ProtocolVariant::without({rule})};
    out.paxosSettings.rules.variant = out.variant;
    return out;
}

class SimulatedEnsemble {
public:
    /// Long enough for the first election of any protocol.
    static constexpr Time StartupTime = 3s;

    /// Starts the ensemble, and lets `startupTime` pass. Write the configuration as in `{.voterCount = 5}`.
    explicit SimulatedEnsemble(const simulator::SimulatorConfig& config = {}, Time startupTime = StartupTime)
        : simulator(config) {
        if (startupTime.us > 0) simulator.runUntil(startupTime);
    }
    virtual ~SimulatedEnsemble() = default;

    /// Returns the simulator's confirmation, or the reason why it rejected the command.
    Result<Text> tryExecute(const command::Command& command, trace::CommandSource source = trace::CommandSource::User) {
        Result<Text> response = simulator.execute(command, source);
        flush();
        return response;
    }
    Result<Text> tryExecute(const std::string& line, trace::CommandSource source = trace::CommandSource::User) {
        const auto command = command::parse(line);
        if (!command) qFatal("%s: %s", line.c_str(), command.error().message().c_str());
        return tryExecute(*command, source);
    }
    /// Executes a Command or its text. Aborts the test if the simulator rejects it.
    void execute(const auto& command, trace::CommandSource source = trace::CommandSource::User) {
        const Result<Text> response = tryExecute(command, source);
        if (!response) qFatal("the simulator rejected a command: %s", response.error().message().c_str());
    }
    /// Executes the commands in order, and lets `pause` pass after each.
    void executeEach(const std::vector<std::string>& lines, Time pause = {}) {
        for (const std::string& line : lines) {
            execute(line);
            if (pause.us > 0) pass(pause);
        }
    }

    void pass(Time span) {
        simulator.runUntil(simulator.now() + span);
        flush();
    }
    /// Handles one event at a time until `isDone` returns true. Returns false if that takes longer than `limit`.
    [[nodiscard]] bool passUntil(const std::function<bool()>& isDone, Time limit = 60s) {
        const VirtualTime deadline = simulator.now() + limit;
        while (!isDone()) {
            const std::optional<VirtualTime> next = simulator.nextEventAt();
            if (!next || *next > deadline) return false;

            simulator.step();
            flush();
        }
        return true;
    }
    /// Passes the new records to whatever reads the trace. Every function that executes a command or passes time calls
    /// it. By default, the records stay in the simulator.
    virtual void flush() {}

    NodeId leader() const { return simulator.leader(); }
    /// Returns the first node that a selector such as "follower" or "minority" matches.
    NodeId node(std::string_view selector) const {
        return simulator.selectNodes(command::parseNodeSelection(selector).value()).at(0);
    }
    const tree::Tree& leaderTree() const { return *simulator.treeOf(leader()); }
    /// Returns the children of `path` in the leader's tree.
    QStringList children(const char* path) const {
        QStringList out;
        for (const std::string& name : leaderTree().children(path))
            out << QString::fromStdString(name);
        return out;
    }
    /// Returns the records that the simulator has written since they were last taken.
    std::vector<trace::Record> takeRecords() { return simulator.takeBatch().records; }
    /// Takes the simulator's records, and returns the events of type E among them.
    template <class E>
    std::vector<E> takeEvents() {
        std::vector<E> out;
        for (const trace::Record& record : takeRecords())
            if (const auto* event = trace::as<E>(record)) out.push_back(*event);
        return out;
    }

    simulator::Simulator simulator;
};

}  // namespace qs::test
