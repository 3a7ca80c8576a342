// A simulator whose clients run recipes, driven by text commands.
#pragma once

#include <QStringList>
#include <string>
#include <vector>

#include "engine/simulation/simulator/simulator.h"

namespace qs::test {

struct RecipeFixture {
    simulator::Simulator simulator{simulator::SimulatorConfig{}};

    RecipeFixture() { pass(2000); }

    Result<Text> tryCommand(const std::string& line) {
        const auto command = command::parse(line);
        if (!command) qFatal("%s: %s", line.c_str(), command.error().message().c_str());
        return simulator.execute(*command, trace::CommandSource::User);
    }
    void executeCommand(const std::string& line) {
        const auto response = tryCommand(line);
        if (!response) qFatal("%s: %s", line.c_str(), response.error().message().c_str());
    }
    void pass(int ms) { simulator.runUntil(simulator.now() + VirtualTime::ofMs(ms)); }

    /// Returns the events of type E since the last call. Events of other types are discarded.
    template <class E>
    std::vector<E> events() {
        std::vector<E> out;
        for (const trace::Record& r : simulator.takeBatch().records)
            if (const auto* event = trace::as<E>(r)) out.push_back(*event);
        return out;
    }
    /// Returns the children of `path` in the leader's tree.
    QStringList children(const char* path) const {
        QStringList out;
        for (const std::string& name : simulator.treeOf(simulator.leader())->children(path))
            out << QString::fromStdString(name);
        return out;
    }
};

}  // namespace qs::test
