#include <map>
#include <set>

#include "engine/base/format.h"
#include "engine/invariants/committed_order.h"
#include "engine/simulation/fuzz/fault_injection_run.h"
#include "engine/simulation/fuzz/fault_plan.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::fuzz {

using command::Recipe;

namespace {

constexpr const char* Lock = "/lock";
constexpr int NamesPerClient = 8;
/// Client names in start order: three for configuration management, five for the registry, three for the naming
/// service, four for the lock and three for leader election.
constexpr const char* ClientNames[] = {"ada",      "bob",      "cem", "web-1", "web-2", "orders-1",
                                       "orders-2", "orders-3", "dan", "eve",   "fay",   "gus",
                                       "ida",      "jan",      "kim", "leo",   "mia",   "ada2"};

simulator::SimulatorConfig drawRecipeConfig(const SeedOptions& options, Rng& rng) {
    simulator::SimulatorConfig c = drawBaseConfig(options.protocol, options, rng);
    c.snapCount = static_cast<std::size_t>(rng.uniformBetween(20, 400));
    drawServerSettings(c, options, rng);
    return c;
}

class RecipeRun : FaultInjectionRun {
public:
    explicit RecipeRun(const SeedOptions& options) : FaultInjectionRun(options, 7, drawRecipeConfig) {}

    SeedResult run() {
        SeedResult out = runChecked([this] {
            startRecipes();
            runFaultPhase();
            runRecoveryPhase();
        });
        out.useRecipes = true;
        return out;
    }

private:
    // --- Invariants ------------------------------------------------------------------------------------------------

    void onRecord(const trace::Record& r) override {
        for (const trace::TxnRef txn : m_order.advance(r, m_simulator.tables()))
            m_committed.apply(*m_simulator.tables().txn(txn));
        if (trace::as<trace::Committed>(r)) ++m_result.totals.committedOperations;
        if (trace::establishesLeader(r)) ++m_result.totals.epochChanges;
        if (const auto* written = trace::as<trace::ResourceWritten>(r)) onWritten(*written);
        if (const auto* learned = trace::as<trace::ClientLearned>(r)) onLearned(*learned);
    }

    /// Checks that the fenced resource accepts fencing tokens only in order and never rejects the current lock holder.
    void onWritten(const trace::ResourceWritten& e) {
        const std::string& client = m_simulator.tables().text(e.client);
        if (e.refused) {
            if (e.token == firstInLine())
                reportViolation("lock", "the fenced resource rejected " + client + ", which holds the lock");
            return;
        }
        ++m_result.totals.acknowledgedOperations;
        if (e.token < m_newest) reportViolation("lock", client + " wrote with a stale fencing token");
        m_newest = std::max(m_newest, e.token);
    }

    /// Returns the czxid of the first znode in the lock queue, or 0 if the queue is empty.
    Zxid firstInLine() const {
        std::pair<std::string, Zxid> first;
        m_committed.forEachChild(Lock, [&](std::string_view name, const tree::Znode& znode) {
            const std::string number(name.substr(name.size() - 10));
            if (first.first.empty() || number < first.first) first = {number, znode.czxid};
            return true;
        });
        return first.second;
    }

    void onLearned(const trace::ClientLearned& e) {
        ++m_result.totals.acknowledgedOperations;
        const std::string& client = m_simulator.tables().text(e.client);
        const std::string& what = m_simulator.tables().text(e.cachedValue);
        m_known[client] = what;
        if (e.recipe != Recipe::Names) return;
        const std::string number = what.substr(what.find('-') + 1);
        if (!m_numbers.insert(number).second) reportViolation("names", "the name " + number + " was assigned twice");
    }

    // --- Phases ----------------------------------------------------------------------------------------------------

    void startRecipes() {
        for (const char* recipe : {"config /config clients=3 value=v0", "registry /services clients=5",
                                   "names /names clients=3", "lock /lock clients=4", "election /election clients=3"})
            execute(std::string("recipe ") + recipe);
    }

    std::string drawClientFault() {
        const std::string client = ClientNames[m_rng.uniformBelow(std::size(ClientNames))];
        const std::uint64_t roll = m_rng.uniformBelow(12);
        if (roll < 2) return "freeze client " + client;
        if (roll < 5) return "thaw client " + client;
        if (roll < 6) return fmt::format("reset client {} after {}", client, m_rng.uniformBelow(200));
        if (roll < 8) return "release lock";
        if (roll < 9) return "freeze holder";
        if (roll < 10) return fmt::format("recipe names /names each={}", m_rng.uniformBetween(1, NamesPerClient));
        if (roll < 11) return fmt::format("recipe lock /lock wake={}", m_rng.withProbability(1, 2) ? "all" : "next");
        return fmt::format("recipe config /config value=v{}", ++m_values);
    }

    std::string drawAnyFault() {
        const Membership& membership = m_simulator.membership();
        if (m_rng.withProbability(1, 2)) return drawClientFault();
        if (m_usesMessageFaults && m_rng.withProbability(1, 3)) return drawPeerMessageFault();
        if (m_usesDiskFaults && m_rng.withProbability(1, 4)) return fuzz::drawDiskFault(membership, m_rng);
        if (m_usesMachineFaults && m_rng.withProbability(1, 4)) return fuzz::drawMachineFault(membership, m_rng);
        return fuzz::drawFault(membership, m_rng);
    }

    void runFaultPhase() {
        const VirtualTime end = VirtualTime::ofMs(m_rng.uniformBetween(5000, 30'000));
        while (!hasFailed() && m_simulator.now() < end) {
            if (m_rng.withProbability(1, 6) && execute(drawAnyFault())) ++m_result.totals.faultCommandCount;
            advance(VirtualTime::ofMs(m_rng.uniformBetween(10, 200)));
        }
    }

    void runRecoveryPhase() {
        if (hasFailed()) return;
        clearFaults();
        for (const char* text : {"restart all", "recipe names /names each=8", "recipe config /config value=end"})
            execute(text);
        for (const char* client : ClientNames)
            execute(std::string("thaw client ") + client);
        const VirtualTime end = m_simulator.now() + VirtualTime::ofMs(60'000);
        while (!hasFailed() && m_simulator.now() < end && !disagreement().empty())
            advance(VirtualTime::ofMs(100));
        if (!disagreement().empty()) reportViolation("liveness", disagreement());
    }

    /// Describes the first piece of recipe state on which the clients disagree, or returns an empty string if they have
    /// converged. Client "ada" publishes the configuration that clients "bob" and "cem" read. The web clients discover
    /// the instances of the orders service.
    std::string disagreement() {
        if (!m_simulator.hasConverged()) return "the servers have different data: " + m_simulator.status();
        for (const char* reader : {"bob", "cem"})
            if (m_known[reader] != "end") return std::string(reader) + " has the value " + m_known[reader];
        for (const char* consumer : {"web-1", "web-2"})
            if (m_known[consumer] != "orders-1 orders-2 orders-3")
                return std::string(consumer) + " sees these instances: " + m_known[consumer];
        if (m_numbers.size() != 3UZ * NamesPerClient)
            return "unexpected number of names assigned: " + std::to_string(m_numbers.size());
        return m_simulator.lockHolder().empty() ? "no client holds the lock" : "";
    }

    invariants::CommittedOrder m_order;
    tree::Tree m_committed;                      ///< The committed state, whether or not every server has applied it.
    Zxid m_newest;                               ///< The highest fencing token used in a write.
    std::set<std::string> m_numbers;             ///< The sequence numbers of all assigned names.
    std::map<std::string, std::string> m_known;  ///< The last value that each client learned.
    int m_values = 0;
};

}  // namespace

SeedResult fuzzRecipesWithSeed(const SeedOptions& options) {
    return RecipeRun(options).run();
}

}  // namespace qs::fuzz
