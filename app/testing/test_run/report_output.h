// The standard output of a test: lines of text, or one JSON object per line.
#pragma once

#include <QJsonObject>
#include <string>

namespace qs::testing {

/// A shell reports a process that a signal has ended with this exit code plus the number of the signal.
inline constexpr int SignalExitBase = 128;

class ReportOutput {
public:
    /// Escapes control characters, and appends a line feed.
    void print(const std::string& lines);
    /// Adds the member "type" to the object.
    void print(const char* type, QJsonObject object);
    /// Reports the first failure of a file. io::finishStandardOutput() reports that of standard output.
    void fail(const std::string& message);
    bool hasFailed() const { return m_hasFailed; }
    /// Returns the exit code for a test that ends early because its output is lost, or 0 if nothing is lost. Such a
    /// test has not passed, so a closed pipe counts as the signal SIGPIPE.
    int abortCode() const;

private:
    bool m_hasFailed = false;
};

}  // namespace qs::testing
