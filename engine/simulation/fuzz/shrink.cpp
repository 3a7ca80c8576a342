#include "engine/simulation/fuzz/shrink.h"

#include <algorithm>

#include "engine/base/mutant.h"
#include "engine/invariants/checker.h"

namespace qs::fuzz {

namespace {

struct Item {
    VirtualTime at;
    std::string command;
};
using Items = std::vector<Item>;

class Shrinker {
public:
    Shrinker(const scenario::Scenario& failing, const std::string& check, std::uint64_t budget)
        : m_scenario(failing), m_check(check), m_budget(budget) {
        VirtualTime at;
        for (const scenario::ScenarioStep& step : failing.steps) {
            if (const auto* delay = std::get_if<scenario::DelayStep>(&step.action)) at = delay->time;
            if (const auto* command = std::get_if<scenario::RunCommand>(&step.action))
                m_items.push_back({at, command->text});
            m_until = std::max(m_until, at);
        }
    }

    bool fails() { return reproduces(m_items, m_scenario.config.seed); }

    scenario::Scenario run() {
        if (!fails()) return m_scenario;
        for (m_otherSeeds = 2; m_otherSeeds <= 32 && m_spent <= m_budget; m_otherSeeds *= 4)
            reduce();
        return buildScenario();
    }

private:
    /// Returns true if the commands violate the check with the current seed or an alternative one. Removing a command
    /// changes all later latencies, so a smaller run may fail only with a different seed.
    bool violates(const Items& items) {
        if (reproduces(items, m_scenario.config.seed)) return true;
        for (std::uint64_t seed = 1; seed <= m_otherSeeds; ++seed)
            if (reproduces(items, seed)) return true;
        return false;
    }

    /// Returns true if the commands violate the check with this seed. In that case, updates m_items, m_until and the
    /// seed of m_scenario to describe this run. An assertion failure in the engine does not count as a violation.
    bool reproduces(const Items& items, std::uint64_t seed) try {
        simulator::SimulatorConfig config = m_scenario.config;
        config.seed = seed;
        simulator::Simulator simulator(config);
        invariants::CheckerSuite suite(simulator.ensembleSettings());
        Items done;
        const auto runAndCheck = [&](VirtualTime until) {
            simulator.runUntil(until);
            trace::Batch batch = simulator.takeBatch();
            suite.observe(batch, simulator.tables());
            m_spent += batch.records.size();
            const auto violation = QS_MUTANT(ShrinksToAnything) && m_otherSeeds != 0
                                       ? batch.violations.begin()
                                       : std::ranges::find(batch.violations, m_check, &trace::Violation::checkerId);
            if (violation == batch.violations.end()) return false;
            const auto record = std::ranges::find(batch.records, violation->recordSeq, &trace::Record::seq);
            m_until = record == batch.records.end() ? until : record->at;
            m_items = done;
            m_scenario.config.seed = seed;
            return true;
        };
        for (const Item& item : items) {
            if (item.at > m_until || m_spent > m_budget) break;
            if (runAndCheck(item.at)) return true;
            const auto command = command::parse(item.command);
            if (command && simulator.execute(*command, trace::CommandSource::Campaign).ok()) done.push_back(item);
        }
        return m_spent <= m_budget && runAndCheck(m_until);
    } catch (const CheckFailed&) {
        return false;
    }

    /// Removes smaller and smaller chunks until every remaining command is needed.
    void reduce() {
        for (std::size_t chunkSize = m_items.size() / 2; m_spent <= m_budget; chunkSize /= 2) {
            chunkSize = std::max<std::size_t>(chunkSize, 1);
            if (!removeChunks(chunkSize) && chunkSize == 1) return;
        }
    }

    /// Tries once to remove each chunk of `chunkSize` commands. Returns true if any chunk was removed.
    bool removeChunks(std::size_t chunkSize) {
        bool any = false;
        // Start at the end of the run, because the last commands are the least likely to be needed.
        for (std::size_t end = m_items.size(); end > 0 && m_spent <= m_budget;) {
            const std::size_t begin = end - std::min(end, chunkSize);
            Items rest = m_items;
            rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(begin),
                       rest.begin() + static_cast<std::ptrdiff_t>(end));
            const bool removed = violates(rest);
            any = any || removed;
            end = std::min(begin, m_items.size());
        }
        return any;
    }

    scenario::Scenario buildScenario() const {
        scenario::Scenario out = m_scenario;
        out.name = {out.name.text + ", shrunk"};
        out.steps = {};
        VirtualTime last;
        for (const Item& item : m_items) {
            if (item.at != last || out.steps.empty()) out.steps.add(scenario::DelayStep{true, item.at});
            out.steps.add(scenario::RunCommand{item.command, 1});
            last = item.at;
        }
        out.steps.add(scenario::DelayStep{true, m_until});
        out.steps.add(scenario::VerifyInvariants{});
        return out;
    }

    scenario::Scenario m_scenario;
    std::string m_check;
    std::uint64_t m_budget;
    std::uint64_t m_spent = 0;
    std::uint64_t m_otherSeeds = 0;  ///< 0 until the search begins.
    VirtualTime m_until;
    Items m_items;
};

}  // namespace

bool violatesCheck(const scenario::Scenario& scenario, const std::string& check) {
    return Shrinker(scenario, check, ShrinkRecordBudget).fails();
}

scenario::Scenario shrinkScenario(const scenario::Scenario& failing, const std::string& check, std::uint64_t budget) {
    return Shrinker(failing, check, budget).run();
}

}  // namespace qs::fuzz
