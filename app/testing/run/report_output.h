// The standard output of a test: lines of text, or one JSON object per line.
#pragma once

#include <QJsonObject>
#include <string>

namespace qs::testing {

class ReportOutput {
public:
    /// Escapes control characters, and appends a line feed.
    void print(const std::string& lines);
    /// Adds the member "type" to the object.
    void print(const char* type, QJsonObject object);
    /// Reports the first failure of a stream or a file.
    void fail(const std::string& message);
    bool hasFailed() const { return m_hasFailed; }

private:
    void write(const QByteArray& bytes);

    bool m_hasFailed = false;
};

}  // namespace qs::testing
