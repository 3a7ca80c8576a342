#include "engine/base/junit_xml.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/base/printable.h"

namespace qs::junit {

namespace {

std::string escapeContent(std::string_view text) {
    std::string out;
    for (const char c : toPrintableLines(text)) {
        if (c == '&') {
            out += "&amp;";
        } else if (c == '<') {
            out += "&lt;";
        } else if (c == '>') {
            out += "&gt;";
        } else {
            out += c;
        }
    }
    return out;
}

std::string escapeAttribute(std::string_view text) {
    std::string out;
    for (const char c : escapeContent(text)) {
        if (c == '"') {
            out += "&quot;";
        } else if (c == '\n') {
            out += "&#10;";  // A parser would replace a literal line feed with a space.
        } else {
            out += c;
        }
    }
    return out;
}

/// Returns the element that reports the outcome, or an empty string if the test passed.
std::string formatOutcome(const TestCase& test) {
    const auto element = [&test](std::string_view tag) {
        std::string start(tag);
        if (!test.message.empty()) start += fmt::format(" message=\"{}\"", escapeAttribute(test.message));

        if (test.details.empty()) return fmt::format("<{}/>", start);
        return fmt::format("<{}>{}</{}>", start, escapeContent(test.details), tag);
    };

    switch (test.outcome) {
        case Outcome::Failure:
            return element("failure");
        case Outcome::Error:
            return element("error");
        case Outcome::Skipped:
            return element("skipped");
        case Outcome::Passed:
            break;
    }
    return {};
}

std::string formatCase(const TestSuite& suite, const TestCase& test) {
    const std::string attributes =
        fmt::format(R"(classname="{}" name="{}")", escapeAttribute(suite.name), escapeAttribute(test.name));
    const std::string outcome = formatOutcome(test);

    if (outcome.empty()) return fmt::format("  <testcase {}/>\n", attributes);
    return fmt::format("  <testcase {}>{}</testcase>\n", attributes, outcome);
}

std::string formatSuite(const TestSuite& suite) {
    constexpr std::int64_t UsPerSecond = 1'000'000;

    const auto count = [&suite](Outcome outcome) {
        return std::ranges::count(suite.cases, outcome, &TestCase::outcome);
    };
    std::string out = fmt::format(R"(<testsuite name="{}" tests="{}" failures="{}" skipped="{}" errors="{}")",
                                  escapeAttribute(suite.name), suite.cases.size(), count(Outcome::Failure),
                                  count(Outcome::Skipped), count(Outcome::Error));
    if (suite.duration)
        out += fmt::format(R"( time="{}.{:06}")", suite.duration->us / UsPerSecond, suite.duration->us % UsPerSecond);
    out += ">\n";

    for (const TestCase& test : suite.cases)
        out += formatCase(suite, test);
    return out + "</testsuite>\n";
}

}  // namespace

std::string toXml(const std::vector<TestSuite>& suites) {
    std::string body;
    for (const TestSuite& suite : suites)
        body += formatSuite(suite);
    if (suites.size() != 1) body = "<testsuites>\n" + body + "</testsuites>\n";

    return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + body;
}

}  // namespace qs::junit
