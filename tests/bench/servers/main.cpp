// bench_servers measures quorumscope-replica and Apache ZooKeeper alternately and prints a table of the results. With
// --protocol, it compares two of the replica's protocols instead. Exit status: 0 on success, 1 if a server fails, 2 for
// invalid arguments.
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <stdexcept>

#include "engine/base/cli/command_line.h"
#include "tests/bench/servers/figures.h"

namespace {

using namespace qs::bench;

/// Maximum number of failed Apache ZooKeeper measurements that are retried in one run. A failed measurement of
/// quorumscope-replica aborts the run immediately.
constexpr std::size_t MaxRetries = 5;

struct Options {
    std::string replica;
    std::string folder = "/var/tmp";
    std::vector<std::string> groups;
    int pairs = 5;
    bool withoutApache = false;
    std::string protocol;  ///< The protocol to compare with ZAB, if any.
    Durations durations;
};

using Samples = std::map<std::string, std::vector<double>>;

double median(std::vector<double> values) {
    std::sort(values.begin(), values.end());
    const std::size_t middle = values.size() / 2;
    return values.size() % 2 == 1 ? values[middle] : (values[middle - 1] + values[middle]) / 2;
}

std::string number(double value) {
    char out[32];
    std::snprintf(out, sizeof out, value >= 100 ? "%.0f" : value >= 10 ? "%.1f" : "%.2f", value);
    return out;
}

/// Runs one measurement and appends the results to `into`. Throws std::runtime_error if a server fails, leaving `into`
/// unchanged.
void take(const Program& program, const Group& group, const Options& options, Samples& into,
          const std::string& settings = {}) {
    EnsembleOptions ensemble;
    ensemble.settings = settings;
    ensemble.program = program;
    ensemble.folder = options.folder;
    ensemble.firstPort = freePorts(9);
    for (const auto& [key, value] : group.measure(ensemble, options.durations))
        into[key].push_back(value);
}

void print(const Samples& ours, const Samples& baseline, const std::string& protocol) {
    std::printf("| figure | unit | %s | ratio | bar |\n|---|---|---|---|---|---|\n",
                protocol.empty() ? "ours | Apache" : (protocol + " | zab").c_str());
    for (const Figure& f : allFigures()) {
        const auto mine = ours.find(f.key);
        if (mine == ours.end()) continue;
        const double value = median(mine->second);
        const auto theirs = baseline.find(f.key);
        std::string other = "-";
        std::string ratio = "-";
        if (theirs != baseline.end()) {
            const double with = median(theirs->second);
            other = number(with);
            if (value > 0 && with > 0) ratio = number(f.higherIsBetter ? value / with : with / value) + "x";
        }
        const std::string bar =
            f.targetRatio > 0 ? "at least " + number(f.targetRatio) + "x" : "at most " + number(f.limit);
        std::printf("| %s | %s | %s | %s | %s | %s |\n", f.description, f.unit, number(value).c_str(), other.c_str(),
                    ratio.c_str(), protocol.empty() ? bar.c_str() : "-");
    }
}

int measure(const Options& options) {
    const Program apacheServer = options.withoutApache ? Program() : apacheProgram();
    Samples ours;
    Samples baseline;
    int skipped = 0;
    std::vector<std::string> failures;
    const auto takeApache = [&](const Group& group) {
        for (;;) {
            try {
                return take(apacheServer, group, options, baseline);
            } catch (const std::runtime_error& problem) {
                failures.push_back(std::string(group.description) + ": " + problem.what());
                std::fprintf(stderr, "retrying the Apache measurement: %s\n", problem.what());
                if (failures.size() > MaxRetries) throw;
            }
        }
    };
    for (const Group& group : allGroups()) {
        const auto& wanted = options.groups;
        if (!wanted.empty() && std::find(wanted.begin(), wanted.end(), group.name) == wanted.end()) continue;
        for (int pair = 0; pair < options.pairs; ++pair) {
            std::fprintf(stderr, "%s, pair %d of %d\n", group.description, pair + 1, options.pairs);
            take({options.replica}, group, options, ours,
                 options.protocol.empty() ? "" : "consensus=" + options.protocol + "\n");
            if (!options.protocol.empty()) {
                take({options.replica}, group, options, baseline);
            } else if (apacheServer.empty()) {
                ++skipped;
            } else {
                takeApache(group);
            }
        }
    }
    print(ours, baseline, options.protocol);
    if (skipped > 0)
        std::printf("\nApache: %d measurements skipped, %s\n", skipped,
                    options.withoutApache ? "as requested" : "Java or zookeeper.jar was not found");
    for (const std::string& each : failures)
        std::printf("\nApache: a measurement was retried; %s\n", each.c_str());
    return 0;
}

qs::cli::OptionValue program(std::string& out) {
    return {[&out](const std::string& path) { return ::access((out = path).c_str(), X_OK) == 0; }, "a program"};
}

qs::cli::OptionValue directory(std::string& out) {
    return {[&out](const std::string& path) { return std::filesystem::is_directory(out = path); }, "a directory"};
}

qs::cli::OptionValue seconds(double& out, double min) {
    const auto store = [&out, min](const std::string& text) {
        char* end = nullptr;
        out = std::strtod(text.c_str(), &end);
        return !text.empty() && *end == '\0' && out >= min && out <= 600;
    };
    return {store, "a number from " + number(min) + " to 600"};
}

}  // namespace

int main(int argc, char** argv) {
    Options options;
    qs::cli::CommandLine line("bench_servers", "Measures quorumscope-replica side by side with Apache ZooKeeper.");
    const qs::cli::Command app = line.root();
    Durations& durations = options.durations;
    app.addOption("REPLICA", "", "Path to quorumscope-replica", program(options.replica)).required();
    app.addOption("--pairs", "N", "Number of measurements per implementation", qs::cli::integer(options.pairs, 1, 100));
    app.addOption("--seconds", "S", "Duration of each load", seconds(durations.seconds, 0.2));
    app.addOption("--warm", "S", "Warm up in intervals of this length until the rate is steady",
                  seconds(durations.warmSeconds, 0));
    app.addOption("--idle", "S", "Duration of the idle measurement", seconds(durations.idleSeconds, 1));
    app.addOption("--folder", "DIR", "Directory on the disk to measure; server data goes in a new subdirectory",
                  directory(options.folder));
    app.addOption("--group", "NAME", "serving, nosync, many or million (default: all); may be repeated",
                  qs::cli::appendedTo(options.groups))
        .repeatable();
    app.addFlag("--without-apache", "Measure only quorumscope-replica", options.withoutApache);
    app.addOption("--protocol", "NAME", "Compare multipaxos or raft with ZAB, both in quorumscope-replica",
                  qs::cli::oneOf(options.protocol, {"multipaxos", "raft"}));
    if (const auto exitCode = line.parseOrReport(argc, argv)) return *exitCode;
    try {
        return measure(options);
    } catch (const std::runtime_error& problem) {
        std::fprintf(stderr, "bench_servers: %s\n", problem.what());
        return 1;
    }
}
