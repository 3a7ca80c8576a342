// Writes test results as JUnit XML, which CI systems read. The format has no specification. This is the subset that
// Ant, Maven Surefire and pytest share.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/virtual_time.h"

namespace qs::junit {

/// A Failure is a finding of the test. An Error means that the test could not run.
enum class Outcome { Passed, Failure, Error, Skipped };

struct TestCase {
    std::string name;
    Outcome outcome = Outcome::Passed;
    std::string message = {};  ///< A summary of the reason for the outcome. Ignored if the test passed.
    std::string details = {};  ///< The full explanation. Ignored if the test passed.
};

struct TestSuite {
    std::string name;  ///< Also the class name of each case.
    std::vector<TestCase> cases = {};
    std::optional<VirtualTime> duration = {};
};

/// Returns an XML document in UTF-8. Its root is <testsuite> if there is exactly one suite, and <testsuites> otherwise.
/// The texts may contain any bytes, because they pass through toPrintableLines().
std::string toXml(const std::vector<TestSuite>& suites);

}  // namespace qs::junit
