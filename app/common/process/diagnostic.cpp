#include "app/common/process/diagnostic.h"

#include <cstdio>

#include "app/common/process/command_error.h"
#include "app/common/process/output_stream.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/printable.h"

namespace qs::process {

void printDiagnostic(const QString& line) {
    standardError().writeLine(QByteArray::fromStdString(toPrintable(line.toStdString())));
}

void printError(std::string_view message) {
    const std::string printable = toPrintable(message);
    const std::optional<QByteArray> structured = encodeStructuredError(toQString(printable));
    standardError().writeLine(structured.value_or(QByteArray::fromStdString("quorumscope: " + printable)));
}

int failWith(std::string_view message, int exitCode) {
    printError(message);
    return exitCode;
}

void escapeQtMessages() {
    qInstallMessageHandler([](QtMsgType type, const QMessageLogContext& context, const QString& message) {
        // A container usually has no UTF-8 locale. Qt then switches to one, which needs no warning.
        if (message.startsWith(u"Detected locale") && message.contains(u"has switched to")) return;
        std::fprintf(stderr, "%s\n", toPrintableLines(qFormatLogMessage(type, context, message).toStdString()).c_str());
    });
}

}  // namespace qs::process
