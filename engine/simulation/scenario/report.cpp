#include "engine/simulation/scenario/report.h"

#include "engine/base/format.h"
#include "engine/base/printable.h"
#include "engine/simulation/scenario/step_evaluator.h"

namespace qs::scenario {

namespace {

/// Escapes `text` for use as the value of an XML attribute.
std::string escaped(const std::string& text) {
    std::string out;
    for (const char c : toPrintable(text)) {
        if (c == '&') {
            out += "&amp;";
        } else if (c == '<') {
            out += "&lt;";
        } else if (c == '>') {
            out += "&gt;";
        } else if (c == '"') {
            out += "&quot;";
        } else {
            out += c;
        }
    }
    return out;
}

std::string junitSuite(const Scenario& scenario, const ScenarioReport& report) {
    const std::string suite = escaped(scenario.name.text.empty() ? scenario.file : scenario.name.text);
    std::string cases;
    int tests = 0;
    int failures = 0;
    int skipped = 0;
    const auto add = [&](const std::string& name, const std::string& content) {
        ++tests;
        cases += fmt::format(R"(  <testcase classname="{}" name="{}")", suite, escaped(name));
        cases += content.empty() ? "/>\n" : ">" + content + "</testcase>\n";
    };
    const auto fail = [&](const std::string& name, const std::string& message) {
        ++failures;
        add(name, fmt::format(R"(<failure message="{}"/>)", escaped(message)));
    };
    for (std::size_t i = 0; i < scenario.steps.size(); ++i) {
        const StepAction& action = scenario.steps[i].action;
        if (i == report.completedStepCount && report.failure) {
            const auto* commandStep = std::get_if<RunCommand>(&action);
            fail(
                format(commandStep ? RunCommand{withoutPassword(commandStep->text), commandStep->repeatCount} : action),
                report.failure->message());
        } else if (StepEvaluator::canEvaluate(action)) {
            if (i >= report.completedStepCount) ++skipped;
            add(format(action), i >= report.completedStepCount ? "<skipped/>" : "");
        }
    }
    for (const trace::CheckerStatus& check : report.checkerStatuses)
        if (check.violationCount > 0 && report.unexpectedViolationCount > 0)
            fail(fmt::format("{} {}", check.id, check.name), fmt::format("{} violations", check.violationCount));
    return fmt::format(R"(<testsuite name="{}" tests="{}" failures="{}" skipped="{}" errors="0" time="{}">)", suite,
                       tests, failures, skipped, std::to_string(static_cast<double>(report.endTime.us) / 1e6)) +
           "\n" + cases + "</testsuite>\n";
}

}  // namespace

std::string withoutPassword(const std::string& command) {
    const auto parsed = command::parse(command);
    const auto* request = parsed ? std::get_if<command::ClientRequest>(&*parsed) : nullptr;
    return request && request->verb == command::ClientVerb::Auth ? command::formatRedacted(*parsed) : command;
}

std::string statusText(const trace::CheckerStatus& c) {
    if (!c.isObservable) return "not observable";
    return c.violationCount > 0 ? "VIOLATED" : c.exercisedCount == 0 ? "not exercised" : "holds";
}

std::string formatCheckStatus(const trace::CheckerStatus& c) {
    if (!c.isObservable) return fmt::format("{} {}: {}", c.id, c.name, statusText(c));
    return fmt::format("{} {}: {} (premise true {})", c.id, c.name, statusText(c), c.exercisedCount);
}

std::string toText(const Scenario& scenario, const ScenarioReport& report) {
    std::string out;
    // Put the reason first, because test runners show only the first line of the output.
    if (report.failure) out += toPrintable(report.failure->message()) + "\n";
    for (const trace::CheckerStatus& check : report.checkerStatuses)
        if (!report.failure || check.violationCount > 0) out += formatCheckStatus(check) + "\n";
    const std::string name = toPrintable(scenario.name.text);
    const char* verdict = report.exitCode() == 0 ? "ok" : report.unexpectedViolationCount > 0 ? "violated" : "failed";
    return fmt::format("{}{}: {}{}{}{}\n", out, verdict, name, name.empty() ? "" : ", ", report.endTime,
                       report.isRealTime ? "" : " of virtual time");
}

std::string toJunitXml(const std::vector<ScenarioResult>& runs) {
    std::string suites;
    for (const ScenarioResult& run : runs)
        suites += junitSuite(run.scenario, run.report);
    if (runs.size() > 1) suites = "<testsuites>\n" + suites + "</testsuites>\n";
    return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + suites;
}

}  // namespace qs::scenario
