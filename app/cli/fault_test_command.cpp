#include "app/cli/fault_test_command.h"

#include "app/cli/ensemble_arguments.h"
#include "app/cli/option_values.h"
#include "app/cli/usage.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/enum_names.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* FaultTestHelp =
    "Examples:\n"
    "  quorumscope fault-test -- ./my-program\n"
    "  quorumscope fault-test --faults response-lost --junit result.xml -- ./my-program\n"
    "  quorumscope fault-test --instances 2 --is-leader 'sh leads.sh' -- python3 worker.py\n\n"
    "The program after \"--\" must connect to the servers in ZOOKEEPER_HOSTS. It runs once\n"
    "for each pair of a request and a fault, each time on a new cluster. A run fails if\n"
    "the program leaves different data, prints a different result, hangs, or exits with\n"
    "an error. For a service that never exits, use --ready, --znode or --is-leader.\n\n"
    "Each run gives the program and its commands a private directory in QUORUMSCOPE_RUN_DIR\n"
    "and a private loopback address in QUORUMSCOPE_RUN_ADDRESS.\n\n"
    "In a PATTERN, * matches any text, and # matches a number.\n\n"
    "Exit codes:\n"
    "  0  There are no findings\n"
    "  1  There are findings\n"
    "  2  The test could not run, or reached too few of its faults\n"
    "  3  An invariant was violated";

OptionValue znodePatterns(std::vector<std::string>& out) {
    return {[&out](const std::string& text) { return tree::validatePath(out.emplace_back(text)) == nullptr; },
            "a path such as /services/*"};
}

/// Accepts a positive time of at most a day.
template <class Out>
OptionValue timeLimit(Out& out) {
    return durationValue(out, "a duration such as 90s or 10m", 1, 86'400'000);
}

}  // namespace

FaultTestParser::FaultTestParser(Command program, DisplayOptions& display, QString& junitReportPath)
    : m_command(program.addCommand(
          "fault-test", "Try every fault at every request of a program, and report what breaks it", FaultTestHelp)) {
    testing::FaultTestOptions& out = m_options;
    addFailureOptions();
    addServiceOptions();
    addInstanceOptions(m_command, out.instanceCount, out.stepDownTime, out.probes);
    addLimits();

    m_command.addOption(
        "--failure-files", "DIR",
        "Keep the scenarios, recordings and output of failed runs in DIR (default: in ./quorumscope-failures)",
        fileName(out.outputDirectory));
    m_command.addOption("--junit", "FILE", "Write the results as JUnit XML", fileName(junitReportPath));

    m_command.addFlag("--json", "Print one JSON object per line", out.printsJson);

    m_command
        .addOption("--session-timeout", "DURATION",
                   "The longest session timeout that the servers grant (default: 4s, or any for a service)",
                   durationValue(out.sessionTimeout, "a duration from 1s to 120s", 1000, 120'000))
        .group("Ensemble");
    addListenOption(m_command, out.listenAddress);
    addServerOptions(m_command, out.apacheHome, out.settings);

    // The window and the pytest plugin use these options.
    addLanguageOption(m_command, display).group("");
    m_command.addOption("--owner", "PID", "", processId(out.ownerPid)).group("");
    m_command.addFlag("--pytest", "", out.usesFixture).group("");
}

void FaultTestParser::addFailureOptions() {
    constexpr const char* Group = "What counts as a failure";
    testing::FaultTestOptions& out = m_options;
    const auto judging = groupAdder(m_command, Group);
    judging("--check", "COMMAND",
            "A shell command that must succeed after the program has exited, even with an error, or while a service is "
            "working",
            probeCommand(out.probes, testing::Probe::Check));
    judging("--ignore", "PATTERN", "Do not compare these znodes and their descendants; may be repeated",
            znodePatterns(out.ignoredZnodes))
        .repeatable();
    judging("--ignore-output", "PATTERN", "Do not compare these lines of the standard output; may be repeated",
            appendedTo(out.ignoredLines))
        .repeatable();

    const Option accepted =
        judging("--accepted", "FILE", "The findings in FILE do not fail the test", fileName(out.acceptedFile));
    m_command.addFlag("--accept", "Add all findings to the --accepted file", out.acceptsFindings)
        .needs(accepted)
        .group(Group);
    m_command
        .addFlag("--allow-errors",
                 "A program or a workload that exits with an error does not fail the test, unless --check fails",
                 out.allowsErrors)
        .group(Group);
}

void FaultTestParser::addServiceOptions() {
    testing::FaultTestOptions& out = m_options;
    const auto add = groupAdder(m_command, "Services");
    add("--ready", "COMMAND", "Test a service, which is ready when this shell command succeeds",
        probeCommand(out.probes, testing::Probe::Ready));
    add("--znode", "PATTERN", "Test a service, which is ready when this znode exists; may be repeated",
        znodePatterns(out.requiredZnodes))
        .repeatable();
    add("--workload", "COMMAND", "A shell command that uses the service. If possible, it runs again after the fault",
        probeCommand(out.probes, testing::Probe::Workload));
    add("--observe", "DURATION",
        "How long to watch the service without faults, and after it has recovered (default: 12s)",
        timeLimit(out.observationTime));
}

void FaultTestParser::addLimits() {
    testing::FaultTestOptions& out = m_options;
    const auto faults = [&out](const QString& text) {
        return std::ranges::all_of(text.split(u','), [&out](const QString& name) {
            const auto fault = parseEnum<RequestFault>(name.toStdString());
            if (fault) out.faults.insert(*fault);
            return fault.has_value();
        });
    };

    const auto shard = [&out](const QString& text) {
        out.shard = text.section(u'/', 0, 0).toUInt();
        out.shardCount = text.section(u'/', 1).toUInt();
        return out.shard >= 1 && out.shard <= out.shardCount;
    };

    const auto add = groupAdder(m_command, "Limits");
    add("--only", "PATTERN",
        "Test only these requests, such as setData, '/lock/*' or 'delete /lock/*', or the moments start, ready, leader "
        "and standby; may be repeated",
        appendedTo(out.only))
        .repeatable();
    add("--faults", "LIST",
        "Inject only these faults: request-lost, response-lost, disconnect, session-expired, leader-crash, outage, "
        "crash, restart, isolate, pause, slow-response, stale-read",
        storedBy(faults, u"a list of faults, such as request-lost,response-lost"_s));
    add("--max-runs", "N", "Try at most N pairs of a request and a fault (default: 1000)",
        integer(out.maxRuns, 1, 100'000));
    add("--max-time", "DURATION",
        "Plan the runs to fit into this time, the most valuable first. A run with a fault finishes once it has started",
        timeLimit(out.maxTime));
    add("--shard", "I/N", "Split the runs into N parts, and make only those of part I",
        storedBy(shard, u"a part such as 1/4"_s));
    add("--jobs", "N", "Make at most N runs at a time (default: four per core, because most runs wait)",
        integer(out.jobs, 1, 64));
    add("--timeout", "DURATION",
        "How long the program may take (default: 60s without faults; after a fault, derived from those runs)",
        timeLimit(out.timeout));
    m_command
        .addFlag("--housekeeping", "Also test closeSession and the requests for /zookeeper", out.includesHousekeeping)
        .group("Limits");
    m_command
        .addFlag("--dry-run",
                 "Run the program only without faults, and list the planned runs with an estimate of their time",
                 out.isDryRun)
        .group("Limits");
}

std::string FaultTestParser::spellOption(const std::string& option) const {
    if (!isGiven(m_command, "--pytest")) return option;
    return testing::spellOption(toQString(option).mid(2), true).toStdString();
}

testing::FaultTestOptions FaultTestParser::finish(const QStringList& program) const {
    requireThat(!program.isEmpty(),
                u"expected a program after --, as in 'quorumscope fault-test -- python3 worker.py'"_s);
    testing::FaultTestOptions out = m_options;
    out.program = program;

    if (!out.isService())
        forbid(m_command, {"--workload", "--observe"}, u"a program that exits; add --ready or --znode"_s);
    if (out.isDryRun) forbid(m_command, {"--accept", "--junit"}, u"--dry-run"_s);
    for (const std::string& pattern : out.only) {
        const bool isRole = pattern == "leader" || pattern == "standby";
        requireThat(!isRole || out.hasLeader(), u"--only %1 requires --is-leader"_s.arg(toQString(pattern)));
    }
    checkInstanceOptions(out.instanceCount, out.probes);
    checkListenAddress(m_command, out.listenAddress);
    return out;
}

}  // namespace qs::cli
