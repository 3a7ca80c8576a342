// Measures the throughput of three Apache ZooKeeper servers alternately with and without the proxies of a local
// cluster. The proxied figures include the daemon, which records and checks the trace.
//   usage: bench_proxy QUORUMSCOPE [PAIRS [SECONDS]]
#include <algorithm>
#include <array>
#include <cstdio>

#include "engine/base/check.h"
#include "tests/bench/managed_cluster.h"
#include "tests/bench/servers/client.h"
#include "tests/bench/servers/load.h"

namespace {

using namespace qs::bench;

constexpr std::pair<const char*, Load> Loads[] = {
    {"pipelined 1 KiB writes", {.connections = 8, .window = 64}},
    {"pipelined 1 KiB reads", {.connections = 24, .window = 64, .reads = 1, .writes = 0}},
    {"writes of a single client", {}},
};
/// The operations per second of each run, by load.
using Samples = std::array<std::vector<double>, std::size(Loads)>;

double perSecond(const std::vector<std::uint16_t>& ports, Load load, double seconds) {
    load.seconds = seconds;
    const LoadFigures figures = runLoad(ports, load, [] { return 0.0; });
    if (!figures.problem.empty()) throw std::runtime_error(figures.problem);
    return figures.perSecond();
}

void measure(const std::vector<std::uint16_t>& ports, double seconds, Samples& samples) {
    // On two cores, the JIT compilers of three servers use a third of the CPU for about the first minute.
    constexpr double WarmUpSecondsPerLoad = 25;
    for (const std::uint16_t port : ports)
        QS_CHECK(firstWrite({port}, "/", std::chrono::seconds(60)));
    for (const auto& [name, load] : Loads)
        perSecond(ports, load, WarmUpSecondsPerLoad);
    for (std::size_t i = 0; i < samples.size(); ++i)
        samples.at(i).push_back(perSecond(ports, Loads[i].second, seconds));
}

void measureDirect(double seconds, Samples& samples) {
    Ensemble ensemble({.program = apacheProgram(), .settings = {}, .folder = Folder, .firstPort = freePorts(9)});
    ensemble.startAll();
    measure(ensemble.ports(), seconds, samples);
}

void measureProxied(const std::string& program, double seconds, Samples& samples) {
    const ManagedCluster cluster(program, "--production-times --set preAllocSize=65536 --apache");
    measure(cluster.ports(), seconds, samples);
    cluster.run("cluster status bench");  // This fails after an invariant violation.
    cluster.run("cluster remove bench");
}

double median(std::vector<double> values) {
    std::ranges::sort(values);
    return values[values.size() / 2];
}

}  // namespace

int main(int argc, char** argv) try {
    const int pairs = argc > 2 ? std::stoi(argv[2]) : 3;
    const double seconds = argc > 3 ? std::stod(argv[3]) : 5;
    if (argc < 2 || pairs < 1) throw std::runtime_error("usage: bench_proxy QUORUMSCOPE [PAIRS [SECONDS]]");
    Samples direct;
    Samples proxied;
    for (int pair = 0; pair < pairs; ++pair) {
        measureDirect(seconds, direct);
        measureProxied(argv[1], seconds, proxied);
    }
    std::puts("| operations per second | direct | proxied | ratio |\n|---|---|---|---|");
    for (std::size_t i = 0; i < direct.size(); ++i) {
        const double without = median(direct.at(i));
        const double with = median(proxied.at(i));
        std::printf("| %s | %.0f | %.0f | %.0f %% |\n", Loads[i].first, without, with, 100 * with / without);
    }
    return 0;
} catch (const std::exception& error) {
    std::fprintf(stderr, "bench_proxy: %s\n", error.what());
    return 1;
}
