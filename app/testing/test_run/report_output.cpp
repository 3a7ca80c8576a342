#include "app/testing/test_run/report_output.h"

#include <QJsonDocument>
#include <csignal>
#include <utility>

#include "app/common/process/diagnostic.h"
#include "app/common/process/output_stream.h"
#include "engine/base/io/standard_streams.h"
#include "engine/base/printable.h"

namespace qs::testing {

void ReportOutput::print(const std::string& lines) {
    process::standardOutput().writeLine(QByteArray::fromStdString(toPrintableLines(lines)));
}

void ReportOutput::print(const char* type, QJsonObject object) {
    object.insert(u"type", QLatin1String(type));
    process::standardOutput().writeLine(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

int ReportOutput::abortCode() const {
    if (m_hasFailed) return process::ExitBadInput;
    if (process::standardOutput().error() == 0) return 0;
    return io::isOutputClosed() ? SignalExitBase + SIGPIPE : process::ExitBadInput;
}

void ReportOutput::fail(const std::string& message) {
    if (!std::exchange(m_hasFailed, true)) process::printError(message);
}

}  // namespace qs::testing
