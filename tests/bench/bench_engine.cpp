// Measures the engine: trace records per second and virtual hours per CPU minute under load and faults, the time of a
// checkpoint, and the memory of an idle ensemble. One thread; times are CPU time.
#include <benchmark/benchmark.h>
#include <malloc.h>

#include <algorithm>
#include <cstdlib>
#include <new>

#include "engine/base/rng.h"
#include "engine/invariants/checker.h"
#include "engine/simulation/fuzz/fault_plan.h"
#include "engine/simulation/simulator/simulator.h"

// --- Allocated memory ----------------------------------------------------------------------------------------------

namespace {

std::size_t allocated = 0;  ///< usable size of all allocated blocks in bytes

void* counted(std::size_t size) {
    void* const p = std::malloc(size);
    if (!p) throw std::bad_alloc();
    allocated += malloc_usable_size(p);
    return p;
}

void release(void* p) noexcept {
    if (p) allocated -= malloc_usable_size(p);
    std::free(p);
}

}  // namespace

void* operator new(std::size_t size) {
    return counted(size);
}
void operator delete(void* p) noexcept {
    release(p);
}
void operator delete(void* p, std::size_t) noexcept {
    release(p);
}

namespace {

using namespace qs;

// --- Load and faults -----------------------------------------------------------------------------------------------

constexpr int Clients = 4;
constexpr VirtualTime Slice = VirtualTime::ofMs(200);  ///< interval between client operations
constexpr VirtualTime FaultInterval = VirtualTime::ofMs(20000);
constexpr VirtualTime FaultDuration = VirtualTime::ofMs(8000);

/// A simulated ensemble of three replicas under load. Clients send five operations per second, half of them writes.
/// Every twenty seconds a random fault is injected, and repaired eight seconds later.
class Load {
public:
    explicit Load(std::uint64_t seed, bool checksOn)
        : m_rng(seed), m_simulator(simulator::SimulatorConfig{.seed = seed}) {
        if (checksOn) m_suite.emplace(m_simulator.ensembleSettings());
        advance(VirtualTime::ofMs(2000));
        for (int i = 1; i <= Clients; ++i)
            execute("client c" + std::to_string(i) + " at all");
    }

    /// Sends one operation and advances virtual time by one Slice.
    void step() {
        const std::string client = "client c" + std::to_string(++m_operations % Clients + 1) + ": ";
        const std::string path = "/n" + std::to_string(m_rng.uniformBelow(200));
        if (m_operations % 2 == 0) {
            execute(client + "get " + path);
        } else if (!m_created[path]) {
            m_created[path] = true;
            execute(client + "create " + path + " some-bytes-of-data");
        } else {
            execute(client + "set " + path + " other-bytes-of-data");
        }
        if (m_simulator.now() >= m_nextFault) fault();
        if (m_simulator.now() >= m_repairAt) repair();
        advance(Slice);
    }

    std::uint64_t records() const { return m_records; }
    std::uint64_t committed() const { return m_committed; }
    std::uint64_t faults() const { return m_faults; }
    std::uint64_t violations() const { return m_suite ? m_suite->violationCount() : 0; }
    VirtualTime now() const { return m_simulator.now(); }

private:
    bool execute(const std::string& text) {
        const auto command = command::parse(text);
        return command && m_simulator.execute(*command, trace::CommandSource::Campaign).ok();
    }
    void fault() {
        m_nextFault = m_simulator.now() + FaultInterval;
        m_repairAt = m_simulator.now() + FaultDuration;
        const Membership& membership = m_simulator.membership();
        const bool isDiskFault = m_rng.withProbability(1, 3);
        m_faults += execute(isDiskFault ? fuzz::drawDiskFault(membership, m_rng) : fuzz::drawFault(membership, m_rng));
    }
    void repair() {
        m_repairAt = VirtualTime::never();
        for (const char* command : {"heal all", "disk all ok", "thaw all", "restart all"})
            execute(command);
    }
    void advance(VirtualTime span) {
        m_simulator.runUntil(m_simulator.now() + span);
        trace::Batch batch = m_simulator.takeBatch();
        if (m_suite) m_suite->observe(batch, m_simulator.tables());
        m_records += batch.records.size();
        m_committed += static_cast<std::uint64_t>(std::ranges::count_if(
            batch.records, [](const trace::Record& r) { return trace::as<trace::Committed>(r) != nullptr; }));
        m_simulator.takeClientResponses();
    }

    Rng m_rng;
    simulator::Simulator m_simulator;
    std::optional<invariants::CheckerSuite> m_suite;
    std::map<std::string, bool> m_created;
    std::uint64_t m_operations = 0;
    std::uint64_t m_records = 0;
    std::uint64_t m_committed = 0;
    std::uint64_t m_faults = 0;
    VirtualTime m_nextFault = VirtualTime::ofMs(10000);
    VirtualTime m_repairAt = VirtualTime::never();
};

/// Runs load and faults for a quarter of a virtual hour per iteration.
void loadAndFaults(benchmark::State& state, bool checksOn) {
    constexpr VirtualTime Span = VirtualTime::ofMs(900'000);
    std::uint64_t records = 0;
    std::uint64_t committed = 0;
    std::uint64_t faults = 0;
    double hours = 0;
    std::uint64_t seed = 0;
    for (auto _ : state) {
        Load load(++seed, checksOn);
        while (load.now() < Span)
            load.step();
        if (load.violations() > 0) state.SkipWithError("an invariant was violated");
        records += load.records();
        committed += load.committed();
        faults += load.faults();
        hours += static_cast<double>(load.now().ms()) / 3'600'000;
    }
    state.counters["records/s"] = benchmark::Counter(static_cast<double>(records), benchmark::Counter::kIsRate);
    state.counters["hours/CPU-min"] = benchmark::Counter(hours * 60, benchmark::Counter::kIsRate);
    // Per virtual second; 2.5 are sent.
    state.counters["committed/s"] = static_cast<double>(committed) / (hours * 3600);
    state.counters["faults/h"] = static_cast<double>(faults) / hours;
}
BENCHMARK_CAPTURE(loadAndFaults, checks_off, false)->Unit(benchmark::kMillisecond)->MinTime(4);
BENCHMARK_CAPTURE(loadAndFaults, all_checks_on, true)->Unit(benchmark::kMillisecond)->MinTime(4);

// --- Checkpoints and memory ----------------------------------------------------------------------------------------

simulator::Simulator settled(int voters) {
    simulator::Simulator simulator(simulator::SimulatorConfig{.voterCount = voters});
    simulator.runUntil(VirtualTime::ofMs(3000));
    return simulator;
}

void checkpoint(benchmark::State& state) {
    simulator::Simulator simulator = settled(5);
    const auto execute = [&](const std::string& text) {
        (void)simulator.execute(command::parse(text).value(), trace::CommandSource::Campaign).ok();
    };
    execute("client c at all");
    for (int i = 0; i < 1000; ++i) {
        execute("client c: create /n" + std::to_string(i) + " some-bytes-of-data");
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(100));
    }
    if (simulator.treeOf(simulator.leader())->size() < 1000) state.SkipWithError("the znodes were not created");
    (void)simulator.takeBatch();
    for (auto _ : state) {
        simulator::Simulator copy(simulator);
        benchmark::DoNotOptimize(copy);
    }
}
BENCHMARK(checkpoint)->Unit(benchmark::kMicrosecond);

/// Measures the memory of an ensemble that has been idle for 10 s of virtual time, excluding its trace records.
void idleEnsemble(benchmark::State& state) {
    constexpr std::size_t Count = 50;
    double each = 0;
    for (auto _ : state) {
        const std::size_t before = allocated;
        std::vector<simulator::Simulator> simulators;
        for (std::size_t i = 0; i < Count; ++i) {
            simulators.push_back(settled(3));
            simulators.back().runUntil(VirtualTime::ofMs(10000));
            (void)simulators.back().takeBatch();
        }
        each = static_cast<double>(allocated - before) / Count;
    }
    state.counters["bytes"] = each;
}
BENCHMARK(idleEnsemble)->Unit(benchmark::kMillisecond)->Iterations(1);

}  // namespace

BENCHMARK_MAIN();
