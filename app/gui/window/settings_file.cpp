#include "app/gui/window/settings_file.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSettings>

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

/// JSON has no binary type, so a QByteArray is stored as an object with this key.
constexpr QLatin1String Base64Key("base64");

bool readJsonSettings(QIODevice& in, QSettings::SettingsMap& settings) {
    const QJsonDocument document = QJsonDocument::fromJson(in.readAll());
    const QJsonObject object = document.object();
    for (auto entry = object.begin(); entry != object.end(); ++entry) {
        const QJsonValue value = entry.value();
        settings[entry.key()] =
            value.isObject() ? QByteArray::fromBase64(value[Base64Key].toString().toLatin1()) : value.toVariant();
    }
    return document.isObject();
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
