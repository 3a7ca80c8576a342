#include "app/common/process/command_error.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace qs::process {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* RequestVariable = "QUORUMSCOPE_STRUCTURED_ERROR";

}  // namespace

void requestStructuredError(QProcess& command) {
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QLatin1StringView(RequestVariable), u"1"_s);
    command.setProcessEnvironment(environment);
}

std::optional<QByteArray> encodeStructuredError(const QString& message) {
    if (!qEnvironmentVariableIsSet(RequestVariable)) return std::nullopt;
    return QJsonDocument(QJsonObject{{u"error"_s, message}}).toJson(QJsonDocument::Compact);
}

QString readStructuredError(QProcess& command) {
    const QByteArray output = command.readAllStandardError();
    QString out = QString::fromUtf8(output).trimmed();
    for (const QByteArray& line : output.split('\n'))
        out = QJsonDocument::fromJson(line).object().value(u"error"_s).toString(out);
    return out;
}

}  // namespace qs::process
