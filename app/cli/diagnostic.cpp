#include "app/cli/diagnostic.h"

#include <cstdio>

#include "engine/base/printable.h"

namespace qs::app {

void printDiagnostic(const QString& line) {
    std::fprintf(stderr, "%s\n", toPrintable(line.toStdString()).c_str());
}

void printError(std::string_view message) {
    std::fprintf(stderr, "quorumscope: %s\n", toPrintable(message).c_str());
}

int failWith(std::string_view message, int exitCode) {
    printError(message);
    return exitCode;
}

void escapeQtMessages() {
    qInstallMessageHandler([](QtMsgType type, const QMessageLogContext& context, const QString& message) {
        std::fprintf(stderr, "%s\n", toPrintableLines(qFormatLogMessage(type, context, message).toStdString()).c_str());
    });
}

}  // namespace qs::app
