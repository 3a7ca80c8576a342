// Measures what the daemon of a named cluster costs.
//   bench_daemon QUORUMSCOPE throughput [PAIRS [SECONDS]]
//       Compares pipelined writes with and without the daemon, alternately.
//   bench_daemon QUORUMSCOPE soak [SMALL [LARGE]]
//       Makes that many writes of 100 bytes and of 1 MB, restarts the cluster, and reports the daemon's memory, the
//       size of the history and the time for `run --cluster`. Fails unless `verify` has checked the invariants.
#include <fcntl.h>

#include <algorithm>
#include <cstdio>
#include <fstream>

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
            const ManagedCluster cluster(program, "");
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

/// Returns a line of the daemon's /proc/PID/status, such as "VmRSS:", in MB.
double daemonMemory(const ManagedCluster& cluster, const std::string& name) {
    const int file = ::open((cluster.directory() + "/daemon.lock").c_str(), O_RDONLY);
    flock holder{};
    holder.l_type = F_WRLCK;
    QS_CHECK(::fcntl(file, F_GETLK, &holder) == 0 && holder.l_type != F_UNLCK);
    ::close(file);
    std::ifstream status(fmt::format("/proc/{}/status", holder.l_pid));
    for (std::string word; status >> word && word != name;) {
    }
    double kibibytes = 0;
    status >> kibibytes;
    return kibibytes * 1024 / 1e6;
}

double historyMiB(const ManagedCluster& cluster) {
    std::uintmax_t bytes = 0;
    for (const fs::directory_entry& file : fs::directory_iterator(cluster.directory() + "/history"))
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
    const ManagedCluster cluster(program, "");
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

}  // namespace

int main(int argc, char** argv) try {
    const std::string mode = argc > 2 ? argv[2] : "";
    const auto number = [&](int index, int usual) {
        return argc > index ? std::max(1, std::stoi(argv[index])) : usual;
    };
    if (mode == "throughput") return compareThroughput(argv[1], number(3, 5), number(4, 4)), 0;
    if (mode == "soak") return soak(argv[1], number(3, 3'000'000), number(4, 3'000)), 0;
    throw std::runtime_error("usage: bench_daemon QUORUMSCOPE (throughput [PAIRS [SECONDS]] | soak [SMALL [LARGE]])");
} catch (const std::exception& error) {
    std::fprintf(stderr, "bench_daemon: %s\n", error.what());
    return 1;
}
