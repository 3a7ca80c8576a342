#include "app/gui/window/rule_switch.h"

#include <algorithm>

#include "app/common/strings/translation.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/run_files.h"
#include "engine/simulation/scenario/ensemble_line.h"

namespace qs::window {

namespace {

/// Returns an error if the settings do not suit the rules.
Result<simulator::SimulatorConfig> validatedConfig(const simulator::SimulatorConfig& config) {
    const auto parsed = scenario::parse(scenario::formatEnsemble(config) + "wait 0ms\n", {});
    QS_TRY(parsed);
    return parsed->config;
}

/// Also turns off each of `rules` without which the exercise still starts and its solution still works.
scenario::Scenario withMoreRulesOff(scenario::Scenario exercise, const std::vector<Rule>& rules) {
    for (const Rule rule : rules) {
        if (typeOf(rule).isExtension && exercise.config.variant.isBasic()) continue;

        scenario::Scenario candidate = exercise;
        candidate.config = withRule(exercise.config, rule, false);
        const bool isSolvable = validatedConfig(candidate.config) && backend::playLessonQuestions(candidate);
        if (isSolvable) exercise = std::move(candidate);
    }
    return exercise;
}

/// Returns false if the rule has no exercise.
bool openExerciseOf(MainWindow& window, Rule rule) {
    const QString file = backend::exerciseFileOf(rule);
    if (file.isEmpty()) return false;

    const std::vector<Rule> alreadyOff = window.context().run.index.settings().variant.disabledRules();
    window.runFiles().requestOpen(ScenarioFile{withMoreRulesOff(backend::readScenario(file).value(), alreadyOff)});
    return true;
}

void restartEnsemble(MainWindow& window, Rule rule, bool isOn) {
    RunFiles& files = window.runFiles();
    simulator::SimulatorConfig current;
    current.protocol = typeOf(rule).protocol;
    if (files.initialOptions()) current = files.initialOptions()->simulatorConfig;

    const auto config = validatedConfig(withRule(current, rule, isOn));
    if (config) return files.startSimulator(*config);
    emit files.noticePosted(MainWindow::tr("Failed: %1").arg(translated(config.error().text)));
}

}  // namespace

simulator::SimulatorConfig withRule(const simulator::SimulatorConfig& config, Rule rule, bool isOn) {
    ProtocolVariant variant = config.variant;
    variant.setOff(rule, !isOn);
    return scenario::withProtocol(config, {config.protocol, variant});
}

void switchRule(MainWindow& window, Rule rule, bool isOn) {
    LessonState* lesson = window.lesson();
    const RuleKind kind = typeOf(rule).kind;

    if (lesson && lesson->hasAttempt() && kind != RuleKind::Availability) {
        if (isOn) return lesson->replayWith({rule}, window.context().run.index.liveState().now());

        const bool isOwnRule = std::ranges::contains(lesson->attempt().restoredRules, rule);
        if (isOwnRule) return lesson->startOver();
    }

    // A student who has entered a state wants to see that state without the rule.
    const auto& options = window.runFiles().initialOptions();
    const bool hasOwnState = !lesson && options && !options->simulatorConfig.given.empty();
    if (!isOn && kind == RuleKind::Safety && !hasOwnState && openExerciseOf(window, rule)) return;
    restartEnsemble(window, rule, isOn);
}

}  // namespace qs::window
