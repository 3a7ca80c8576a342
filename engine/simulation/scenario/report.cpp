#include "engine/simulation/scenario/report.h"

#include "engine/base/printable.h"
#include "engine/simulation/scenario/judge.h"

namespace qs::scenario {

namespace {

/// Escapes `text` for use as the value of an XML attribute.
std::string escaped(const std::string& text) {
    std::string out;
    for (const char c : printable(text)) {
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

struct Suite {
    std::string cases;
    int tests = 0;
    int failures = 0;
    int skipped = 0;

    /// `inside`: elements of the test case; empty: it has passed.
    void add(const std::string& suite, const std::string& name, const std::string& inside) {
        ++tests;
        cases += "  <testcase classname=\"" + escaped(suite) + "\" name=\"" + escaped(name) + "\"";
        cases += inside.empty() ? "/>\n" : ">" + inside + "</testcase>\n";
    }
    void fail(const std::string& suite, const std::string& name, const std::string& why) {
        ++failures;
        add(suite, name, "<failure message=\"" + escaped(why) + "\"/>");
    }
    void skip(const std::string& suite, const std::string& name) {
        ++skipped;
        add(suite, name, "<skipped/>");
    }
};

}  // namespace

std::string withoutPassword(const std::string& command) {
    const auto parsed = command::parse(command);
    const auto* request = parsed ? std::get_if<command::ClientRequest>(&*parsed) : nullptr;
    return request && request->verb == command::ClientVerb::Auth ? command::recordText(*parsed) : command;
}

std::string stateWord(const trace::CheckStatus& c) {
    return c.violations > 0 ? "VIOLATED" : c.premiseTrue == 0 ? "not exercised" : "holds";
}

std::string lampLine(const trace::CheckStatus& c) {
    return std::string(c.id) + " " + std::string(c.name) + ": " + stateWord(c) + " (premise true " +
           std::to_string(c.premiseTrue) + ")";
}

std::string inWords(const Scenario& scenario, const Report& report) {
    std::string out;
    // The reason comes first, because test programs show the first line of what they caught.
    if (report.failure) out += printable(report.failure->message()) + "\n";
    for (const trace::CheckStatus& check : report.checks)
        if (!report.failure || check.violations > 0) out += lampLine(check) + "\n";
    const std::string name = printable(scenario.name.text);
    return out +
           (report.exitCode() == 0  ? "ok: "
            : report.violations > 0 ? "violated: "
                                    : "failed: ") +
           name + (name.empty() ? "" : ", ") + toString(report.end) + (report.isRealTime ? "\n" : " of virtual time\n");
}

namespace {

std::string suiteOf(const Scenario& scenario, const Report& report) {
    const std::string name = scenario.name.text.empty() ? scenario.file : scenario.name.text;
    Suite suite;
    for (std::size_t i = 0; i < scenario.steps.size(); ++i) {
        const Action& action = scenario.steps[i].action;
        const bool hasFailed = i == report.done && report.failure;
        if (!hasFailed && !Judge::decides(action)) continue;
        if (hasFailed) {
            const auto* deed = std::get_if<Do>(&action);
            suite.fail(name, format(deed ? Do{withoutPassword(deed->text), deed->times} : action),
                       report.failure->message());
        } else if (i < report.done) {
            suite.add(name, format(action), {});
        } else {
            suite.skip(name, format(action));
        }
    }
    for (const trace::CheckStatus& check : report.checks)
        if (check.violations > 0 && report.violations > 0)
            suite.fail(name, std::string(check.id) + " " + std::string(check.name),
                       std::to_string(check.violations) + " violations");
    const auto count = [](const char* what, int number) {
        return std::string(" ") + what + "=\"" + std::to_string(number) + "\"";
    };
    return "<testsuite name=\"" + escaped(name) + "\"" + count("tests", suite.tests) +
           count("failures", suite.failures) + count("skipped", suite.skipped) + " errors=\"0\" time=\"" +
           std::to_string(static_cast<double>(report.end.us) / 1e6) + "\">\n" + suite.cases + "</testsuite>\n";
}

}  // namespace

std::string inJunit(const std::vector<Played>& runs) {
    std::string suites;
    for (const Played& run : runs)
        suites += suiteOf(run.scenario, run.report);
    if (runs.size() > 1) suites = "<testsuites>\n" + suites + "</testsuites>\n";
    return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + suites;
}

}  // namespace qs::scenario
