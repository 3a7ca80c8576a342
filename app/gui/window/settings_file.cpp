#include "app/gui/window/settings_file.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSettings>
#include <iostream>

#include "engine/base/printable.h"
#include "engine/base/text_decoder.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

/// JSON has no binary type, so a QByteArray is stored as an object with this key.
constexpr QLatin1String Base64Key("base64");

Result<QJsonObject> parseJsonSettings(const QByteArray& bytes, const std::string& file) {
    const auto text = decodeText(bytes.toStdString(), file);
    QS_TRY(text);

    const QByteArray json = QByteArray::fromStdString(*text);
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(json, &error);
    if (document.isObject()) return document.object();
    if (error.error == QJsonParseError::NoError) return Error{file, "expected a JSON object"};

    const auto line = json.left(error.offset).count('\n') + 1;
    return Error{file + ':' + std::to_string(line), error.errorString().toStdString()};
}

/// QSettings replaces a file that it cannot read as soon as a setting changes.
void keepUnreadableSettings(const QString& file, const Error& error) {
    const QString copy = file + u".invalid"_s;
    QFile::remove(copy);
    std::string message = error.message() + "; using the default settings";
    if (QFile::copy(file, copy)) message += ", and keeping the file as " + copy.toStdString();
    std::cerr << "quorumscope: " << toPrintable(message) << '\n';
}

bool readJsonSettings(QIODevice& in, QSettings::SettingsMap& settings) {
    const QString file = static_cast<QFileDevice&>(in).fileName();
    const auto parsed = parseJsonSettings(in.readAll(), file.toStdString());
    if (!parsed) {
        keepUnreadableSettings(file, parsed.error());
        return false;
    }

    const QJsonObject& object = *parsed;
    for (auto entry = object.begin(); entry != object.end(); ++entry) {
        const QJsonValue value = entry.value();
        settings[entry.key()] =
            value.isObject() ? QByteArray::fromBase64(value[Base64Key].toString().toLatin1()) : value.toVariant();
    }
    return true;
}

bool writeJsonSettings(QIODevice& out, const QSettings::SettingsMap& settings) {
    QJsonObject object;
    for (const auto& [key, value] : settings.asKeyValueRange()) {
        if (value.typeId() == QMetaType::QByteArray) {
            object[key] = QJsonObject{{Base64Key, QString::fromLatin1(value.toByteArray().toBase64())}};
        } else {
            object[key] = QJsonValue::fromVariant(value);
        }
    }

    const QByteArray bytes = QJsonDocument(object).toJson();
    auto& file = static_cast<QFileDevice&>(out);
    file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
    return file.write(bytes) == bytes.size() && file.flush();
}

}  // namespace

void useJsonSettings() {
    QSettings::setDefaultFormat(QSettings::registerFormat(u"json"_s, readJsonSettings, writeJsonSettings));
}

}  // namespace qs::window
