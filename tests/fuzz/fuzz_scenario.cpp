// Fuzzes the scenario parser. An input must either be rejected with a location or round-trip. Short scenarios are also
// run for two virtual seconds.
#include "engine/simulation/scenario/scenario_runner.h"
#include "tests/fuzz/target.h"

using namespace qs;

namespace {

constexpr std::size_t ShortText = 400;
constexpr std::size_t FewSteps = 12;

void runAWhile(const scenario::Scenario& s) {
    for (const scenario::ScenarioStep& step : s.steps) {
        const auto* command = std::get_if<scenario::RunCommand>(&step.action);
        if (command && command->repeatCount > 10) return;  // many repetitions are slow, which is not a bug
    }
    if (s.steps.size() > FewSteps || s.config.voterCount + s.config.observerCount > 5) return;
    if (s.config.latency < VirtualTime::ofMs(1) || s.config.tickTime < VirtualTime::ofMs(50)) return;
    scenario::ScenarioRunner(s).runUntil(VirtualTime::ofMs(2000));
}

}  // namespace

void fuzz::run(std::string_view text) {
    const auto parsed = scenario::parse(text, "f");
    if (!parsed) {
        QS_CHECK(parsed.error().location.english.starts_with("f") && !parsed.error().text.empty());
        return;
    }
    const std::string written = scenario::format(*parsed);
    const auto again = scenario::parse(written, "f");
    QS_CHECK(again.ok());
    QS_CHECK(again->steps == parsed->steps && again->branches == parsed->branches && again->view == parsed->view);
    QS_CHECK(scenario::format(*again) == written);
    if (text.size() <= ShortText) runAWhile(scenario::expandBranches(*parsed).front());
}
