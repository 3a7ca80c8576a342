// Measures what the daemon of a named cluster costs.
//   bench_daemon QUORUMSCOPE throughput [PAIRS [SECONDS]]
//       Compares pipelined writes with and without the daemon, alternately.
//   bench_daemon QUORUMSCOPE soak [SMALL [LARGE]]
//       Makes that many writes of 100 bytes and of 1 MB, restarts the cluster, and reports the daemon's memory, the
//       size of the history and the time for `run --cluster`. Fails unless `verify` has checked the invariants.
//   bench_daemon QUORUMSCOPE incidents [WRITES]
//       Makes that many writes, with a slow disk in the middle, and reports the time and the memory that listing the
//       incidents takes while the cluster runs and after it has stopped.
//   bench_daemon QUORUMSCOPE large-tree [WRITES_PER_SECOND [SECONDS]]
//       Overwrites a tree of 100 MB at a fixed rate with each protocol, and reports the latency without a history, with
//       one, and with one that is too small. Then stops the daemon for 30 s. Fails after an election or a lost
//       connection.
#include <fcntl.h>
#include <sys/resource.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <fstream>
#include <thread>

#include "engine/base/check.h"
#include "engine/base/rng.h"
#include "tests/bench/managed_cluster.h"
#include "tests/bench/servers/client.h"
#include "tests/bench/servers/load.h"

namespace {

using namespace qs;
using namespace qs::bench;
namespace fs = std::filesystem;

constexpr std::pair<const char*, Load> Loads[] = {
    {"100 B, 1 connection with 100 in flight", {.connections = 1, .window = 100, .bytes = 100}},
    {"100 B, 8 connections with 64 in flight", {.connections = 8, .window = 64, .bytes = 100}},
    {"1 KiB, 8 connections with 64 in flight", {.connections = 8, .window = 64}},
};

void waitUntilServing(const std::vector<std::uint16_t>& ports) {
    for (const std::uint16_t port : ports)
        QS_CHECK(firstWrite({port}, "/", std::chrono::seconds(60)));
}

double perSecond(const std::vector<std::uint16_t>& ports, Load load, double seconds) {
    waitUntilServing(ports);
    load.seconds = seconds;
    load.warmSeconds = 0;
    const LoadFigures figures = runLoad(ports, load, [] { return 0.0; });
    if (!figures.problem.empty()) throw std::runtime_error(figures.problem);
    return figures.perSecond();
}

double median(std::vector<double> values) {
    std::ranges::sort(values);
    return values[values.size() / 2];
}

void compareThroughput(const std::string& program, int pairs, double seconds) {
    const std::string replica = fs::path(program).replace_filename("quorumscope-replica");
    std::puts("| writes per second | without the daemon | with it | ratio |\n|---|---|---|---|");
    for (const auto& [name, load] : Loads) {
        std::vector<double> direct;
        std::vector<double> managed;
        for (int pair = 0; pair < pairs; ++pair) {
            Ensemble ensemble({.program = {replica}, .settings = {}, .folder = Folder, .firstPort = freePorts(9)});
            ensemble.startAll();
            direct.push_back(perSecond(ensemble.ports(), load, seconds));
            ensemble.killAll();
            const ManagedCluster cluster(program, "--production-times");
            managed.push_back(perSecond(cluster.ports(), load, seconds));
            cluster.run("cluster status bench");  // This fails after an invariant violation.
            cluster.run("cluster remove bench");
        }
        std::printf("| %s | %.0f | %.0f | %.0f %% |\n", name, median(direct), median(managed),
                    100 * median(managed) / median(direct));
    }
}

// --- Soak

/// Overwrites `znodes` znodes in turn with random data, with `window` requests in flight.
void write(std::uint16_t port, int count, int znodes, std::size_t bytes, int window) {
    Client client;
    QS_CHECK(client.connect(port, std::chrono::seconds(60)));
    Rng rng(1);
    std::string data(bytes, '\0');
    const auto pathOf = [&](int number) { return fmt::format("/{}-{}", bytes, number % znodes); };
    for (int znode = 0; znode < znodes; ++znode)
        QS_CHECK(client.call(createRequest(pathOf(znode), 0)));
    for (int sent = 0, done = 0; done < count; ++done) {
        for (; sent < std::min(count, done + window); ++sent) {
            std::ranges::generate(data, [&rng] { return static_cast<char>(rng.uniformBelow(256)); });
            client.send(tree::SetDataRequest{pathOf(sent), tree::Data(data), -1});
        }
        if (client.receiveReply() != tree::ErrorCode::Ok) throw std::runtime_error("a write has failed");
    }
}

pid_t daemonOf(const ManagedCluster& cluster) {
    const int file = ::open((cluster.directory() + "/daemon.lock").c_str(), O_RDONLY);
    flock holder{};
    holder.l_type = F_WRLCK;
    QS_CHECK(::fcntl(file, F_GETLK, &holder) == 0 && holder.l_type != F_UNLCK);
    ::close(file);
    return holder.l_pid;
}

/// Returns a line of the daemon's /proc/PID/status, such as "VmRSS:", in MB.
double daemonMemory(const ManagedCluster& cluster, const std::string& name) {
    std::ifstream status(fmt::format("/proc/{}/status", daemonOf(cluster)));
    for (std::string word; status >> word && word != name;) {
    }
    double kibibytes = 0;
    status >> kibibytes;
    return kibibytes * 1024 / 1e6;
}

double historyMiB(const ManagedCluster& cluster) {
    std::uintmax_t bytes = 0;
    std::error_code missing;
    for (const fs::directory_entry& file : fs::directory_iterator(cluster.directory() + "/history", missing))
        bytes += file.file_size();
    return static_cast<double>(bytes) / (1U << 20U);
}

/// Prints one row. Naming invariants makes `verify` fail unless they are being checked.
void report(const ManagedCluster& cluster, const std::string& moment) {
    const Clock::time_point start = Clock::now();
    cluster.run("run - --cluster bench <<END\nverify Z-03 Z-11 S-01 S-06\nEND");
    const std::chrono::duration<double> elapsed = Clock::now() - start;
    std::printf("| %s | %.0f | %.0f | %.0f | %.2f |\n", moment.c_str(), daemonMemory(cluster, "VmRSS:"),
                daemonMemory(cluster, "VmHWM:"), historyMiB(cluster), elapsed.count());
    std::fflush(stdout);
}

void soak(const std::string& program, int smallCount, int largeCount) {
    const ManagedCluster cluster(program, "--production-times");
    const std::uint16_t port = cluster.ports().front();
    std::puts("| after | daemon, MB | its peak, MB | history, MiB | run and verify, s |\n|---|---|---|---|---|");
    write(port, smallCount, 1000, 100, 100);
    report(cluster, fmt::format("{} small writes", smallCount));
    write(port, largeCount, 1, 1'000'000, 4);
    report(cluster, fmt::format("{} large writes", largeCount));
    cluster.run("cluster restart bench");
    write(port, 1000, 1000, 100, 100);
    report(cluster, "a restart and 1000 small writes");
    cluster.run("cluster remove bench");
}

// --- Incidents

/// The memory is the peak of all commands so far, and therefore an upper bound.
void timeListing(const ManagedCluster& cluster, const char* state) {
    const Clock::time_point start = Clock::now();
    cluster.run("history incidents bench");
    const std::chrono::duration<double> elapsed = Clock::now() - start;

    rusage usage{};
    ::getrusage(RUSAGE_CHILDREN, &usage);
    const double megabytes = static_cast<double>(usage.ru_maxrss) * 1024 / 1e6;
    std::printf("| %s | %.0f | %.2f | %.0f |\n", state, historyMiB(cluster), elapsed.count(), megabytes);
}

void listIncidents(const std::string& program, int writeCount) {
    const ManagedCluster cluster(program, "");
    const std::uint16_t port = cluster.ports().front();
    write(port, writeCount / 2, 1000, 100, 100);
    cluster.run(
        "run - --cluster bench <<END\ndisk all slow 600ms\nclient ann at 1\nclient ann: create /slow\nexpect response "
        "ann ok\ndisk all ok\nEND");
    write(port, writeCount - writeCount / 2, 1000, 101, 100);

    std::puts("| cluster | history, MiB | time, s | memory, MB |\n|---|---|---|---|");
    timeListing(cluster, "running");
    cluster.run("cluster stop bench");
    timeListing(cluster, "stopped");
}

// --- Large tree

constexpr int LargeZnodes = 200;
constexpr std::size_t LargeValueBytes = 500'000;

/// Returns the sorted latencies in milliseconds. Each counts from the time at which its write was due.
std::vector<double> writeAtFixedRate(Client& client, int perSecond, int seconds) {
    Rng rng(2);
    std::string data(LargeValueBytes, '\0');
    std::ranges::generate(data, [&rng] { return static_cast<char>(rng.uniformBelow(256)); });

    std::vector<double> latencies;
    const Clock::time_point start = Clock::now();
    for (int i = 0; i < perSecond * seconds; ++i) {
        const Clock::time_point due = start + std::chrono::microseconds(1'000'000) * i / perSecond;
        std::this_thread::sleep_until(due);
        const std::string path = fmt::format("/{}-{}", LargeValueBytes, i % LargeZnodes);
        if (client.call(tree::SetDataRequest{path, tree::Data(data), -1}) != tree::ErrorCode::Ok)
            throw std::runtime_error("the connection was lost");
        latencies.push_back(std::chrono::duration<double, std::milli>(Clock::now() - due).count());
    }
    std::ranges::sort(latencies);
    return latencies;
}

/// Counts the lines in which a server has logged that it leads.
int countLeaderLines(const ManagedCluster& cluster) {
    int out = 0;
    for (const fs::directory_entry& file : fs::recursive_directory_iterator(cluster.directory())) {
        if (file.path().filename() != "log") continue;
        std::ifstream log(file.path());
        for (std::string line; std::getline(log, line);)
            out += line.contains("LEADING") ? 1 : 0;
    }
    return out;
}

void measureLargeTree(const std::string& program, const char* protocol, int limitMiB, int perSecond, int seconds) {
    constexpr int DefaultLimitMiB = 512;
    constexpr int StopSeconds = 30;
    const ManagedCluster cluster(program, fmt::format("--protocol {} --history-size {}", protocol, limitMiB));
    waitUntilServing(cluster.ports());
    const int leaderLines = countLeaderLines(cluster);
    QS_CHECK(leaderLines > 0);
    write(cluster.ports().front(), LargeZnodes, LargeZnodes, LargeValueBytes, 1);

    Client client;
    QS_CHECK(client.connect(cluster.ports().front(), std::chrono::seconds(10)));
    const auto measure = [&](const std::string& history, int duration) {
        const std::vector<double> ms = writeAtFixedRate(client, perSecond, duration);
        std::printf("| %s | %s | %.1f | %.1f | %.0f | %.0f | %.0f |\n", protocol, history.c_str(), median(ms),
                    ms[ms.size() * 99 / 100], ms.back(), daemonMemory(cluster, "VmHWM:"), historyMiB(cluster));
        std::fflush(stdout);
    };
    measure(fmt::format("{} MiB", limitMiB), seconds);

    if (limitMiB == DefaultLimitMiB) {
        ::kill(daemonOf(cluster), SIGSTOP);
        const std::jthread resume([daemon = daemonOf(cluster)] {
            std::this_thread::sleep_for(std::chrono::seconds(+StopSeconds));
            ::kill(daemon, SIGCONT);
        });
        measure("daemon stopped", StopSeconds + 10);
    }
    if (countLeaderLines(cluster) != leaderLines) throw std::runtime_error("there was an election");
    cluster.run("cluster status bench");  // This fails after an invariant violation.
    cluster.run("cluster remove bench");
}

void compareLargeTrees(const std::string& program, int perSecond, int seconds) {
    std::puts(
        "| protocol | history | median, ms | 99 %, ms | longest, ms | daemon's peak, MB | history, MiB |\n"
        "|---|---|---|---|---|---|---|");
    for (const char* protocol : {"zab", "multipaxos", "raft"})
        for (const int limitMiB : {0, 512, 64})
            measureLargeTree(program, protocol, limitMiB, perSecond, seconds);
}

}  // namespace

int main(int argc, char** argv) try {
    const std::string mode = argc > 2 ? argv[2] : "";
    const auto number = [&](int index, int usual) {
        return argc > index ? std::max(1, std::stoi(argv[index])) : usual;
    };
    if (mode == "throughput") return compareThroughput(argv[1], number(3, 5), number(4, 4)), 0;
    if (mode == "soak") return soak(argv[1], number(3, 3'000'000), number(4, 3'000)), 0;
    if (mode == "incidents") {
        listIncidents(argv[1], number(3, 1'000'000));
        return 0;
    }
    if (mode == "large-tree") {
        compareLargeTrees(argv[1], number(3, 20), number(4, 30));
        return 0;
    }
    throw std::runtime_error(
        "usage: bench_daemon QUORUMSCOPE (throughput [PAIRS [SECONDS]] | soak [SMALL [LARGE]] | "
        "incidents [WRITES] | large-tree [WRITES_PER_SECOND [SECONDS]])");
} catch (const std::exception& error) {
    std::fprintf(stderr, "bench_daemon: %s\n", error.what());
    return 1;
}
