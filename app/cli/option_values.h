// The kinds of value that the options of several commands accept.
#pragma once

#include <QStringList>
#include <functional>
#include <optional>

#include "app/testing/test_run/probe_command.h"
#include "engine/base/cli/command_line.h"
#include "engine/base/virtual_time.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::cli {

/// `store` returns false if the value is invalid.
OptionValue storedBy(std::function<bool(const QString&)> store, const QString& expected = {});
OptionValue anyText(QString& out);
OptionValue fileName(QString& out);
OptionValue probeCommand(testing::ProbeCommands& out, testing::Probe probe);
/// Adds --instances, --is-leader, --step-down and --invariant, which `run` and `fault-test` share.
void addInstanceOptions(Command command, std::size_t& count, std::optional<VirtualTime>& stepDownTime,
                        testing::ProbeCommands& probes);
/// Throws a usage error if those options do not fit together.
void checkInstanceOptions(std::size_t count, const testing::ProbeCommands& probes);
OptionValue appendedTo(QStringList& out);
OptionValue oneOf(QString& out, const QStringList& choices);
OptionValue processId(qint64& out);

/// Returns a function like Command::addOption() that lists its options under the heading `group`.
inline auto groupAdder(Command command, const char* group) {
    return [command, group](const auto&... arguments) { return command.addOption(arguments...).group(group); };
}

/// Accepts a duration whose whole milliseconds are in the given range.
template <class Out>
OptionValue durationValue(Out& out, const char* expected, std::int64_t minMs = 0, std::int64_t maxMs = INT64_MAX) {
    const auto store = [&out, minMs, maxMs](const std::string& text) {
        const std::optional<VirtualTime> time = parseDuration(text);
        if (time) out = *time;
        return time && time->ms() >= minMs && time->ms() <= maxMs;
    };
    return {store, expected};
}

template <class Out, class Number>
OptionValue integer(Out& out, simulator::Bounds<Number> bounds) {
    return integer([&out](std::uint64_t value) { out = static_cast<Number>(value); },
                   static_cast<std::uint64_t>(bounds.min), static_cast<std::uint64_t>(bounds.max));
}

}  // namespace qs::cli
