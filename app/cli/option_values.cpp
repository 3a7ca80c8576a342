#include "app/cli/option_values.h"

#include "app/cli/usage.h"
#include "app/common/strings/to_qstring.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

OptionValue storedBy(std::function<bool(const QString&)> store, const QString& expected) {
    return {[store = std::move(store)](const std::string& text) { return store(toQString(text)); },
            expected.toStdString()};
}

OptionValue anyText(QString& out) {
    return storedBy([&out](const QString& text) {
        out = text;
        return true;
    });
}

OptionValue fileName(QString& out) {
    return storedBy([&out](const QString& text) { return !(out = text).isEmpty(); }, u"a file name"_s);
}

OptionValue probeCommand(testing::ProbeCommands& out, testing::Probe probe) {
    const auto store = [&out, probe](const QString& text) {
        out[probe] = text.trimmed();
        return !out[probe].isEmpty();
    };
    return storedBy(store, u"a shell command"_s);
}

void addInstanceOptions(Command command, std::size_t& count, std::optional<VirtualTime>& stepDownTime,
                        testing::ProbeCommands& probes) {
    constexpr std::uint64_t MaxInstances = 9;
    const auto add = groupAdder(command, "Several instances");
    add("--instances", "N", "Start N copies of the program, each with its number in QUORUMSCOPE_INSTANCE",
        integer(count, 1, MaxInstances));
    const Option isLeader =
        add("--is-leader", "COMMAND",
            "A shell command that succeeds if the instance in QUORUMSCOPE_INSTANCE leads. Two leaders fail the test",
            probeCommand(probes, testing::Probe::IsLeader));

    add("--step-down", "DURATION",
        "How long an instance may still lead after a pause, a restart or a forced expiry (default: its session "
        "timeout)",
        durationValue(stepDownTime, "a duration such as 3s or 2500ms"))
        .needs(isLeader);
    add("--invariant", "COMMAND",
        "A shell command that runs repeatedly and must never fail. Exit code 125 means that it could not tell",
        probeCommand(probes, testing::Probe::Invariant));
}

void checkInstanceOptions(std::size_t count, const testing::ProbeCommands& probes) {
    requireThat(count > 1 || !probes.contains(testing::Probe::IsLeader),
                u"--is-leader requires --instances 2 or more"_s);
}

OptionValue appendedTo(QStringList& out) {
    return storedBy([&out](const QString& text) {
        out.append(text);
        return true;
    });
}

OptionValue oneOf(QString& out, const QStringList& choices) {
    return storedBy([&out, choices](const QString& text) { return choices.contains(out = text); },
                    choices.join(u" or "_s));
}

OptionValue processId(qint64& out) {
    return integer(out, simulator::Bounds<qint64>{1, std::numeric_limits<int>::max()});
}

}  // namespace qs::cli
