#include "app/testing/run/report_output.h"

#include <QJsonDocument>
#include <cstring>
#include <utility>

#include "app/process/diagnostic.h"
#include "app/process/output_stream.h"
#include "engine/base/format.h"
#include "engine/base/printable.h"

namespace qs::testing {

void ReportOutput::print(const std::string& lines) {
    write(QByteArray::fromStdString(toPrintableLines(lines)));
}

void ReportOutput::print(const char* type, QJsonObject object) {
    object.insert(u"type", QLatin1String(type));
    write(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

void ReportOutput::write(const QByteArray& bytes) {
    process::standardOutput().writeLine(bytes);
    if (const int error = process::standardOutput().error())
        fail(fmt::format("cannot write to standard output: {}", std::strerror(error)));
}

void ReportOutput::fail(const std::string& message) {
    if (!std::exchange(m_hasFailed, true)) process::printError(message);
}

}  // namespace qs::testing
