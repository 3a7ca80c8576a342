#include "app/views/znodes/editor/text_encoding.h"

#include <QStringConverter>

namespace qs::views {

namespace {

/// A byte order mark is kept as a character, so that it survives a round trip.
constexpr auto ConverterFlags = QStringConverter::Flag::Stateless | QStringConverter::Flag::ConvertInitialBom;

QString decode(const std::string& bytes, const QByteArray& encoding) {
    return QStringDecoder(encoding.constData(), ConverterFlags).decode(bytes);
}

std::string encode(const QString& text, const QByteArray& encoding) {
    return QByteArray(QStringEncoder(encoding.constData(), ConverterFlags).encode(text)).toStdString();
}

}  // namespace

const QList<QByteArray>& textEncodings() {
    static const QList<QByteArray> supported = [] {
        QList<QByteArray> out{"UTF-16BE", "UTF-16LE", "ISO-8859-1", "windows-1252", "windows-1251",
                              "GB18030",  "Big5",     "Shift_JIS",  "EUC-KR"};
        out.removeIf([](const QByteArray& name) { return !QStringDecoder(name.constData()).isValid(); });
        return out;
    }();
    return supported;
}

std::optional<std::string> decodeText(const std::string& bytes, const QByteArray& encoding) {
    if (encoding.isEmpty()) return bytes;

    const QString text = decode(bytes, encoding);
    return encode(text, encoding) == bytes ? std::optional(text.toStdString()) : std::nullopt;
}

std::optional<std::string> encodeText(const std::string& utf8, const QByteArray& encoding) {
    if (encoding.isEmpty()) return utf8;

    const QString text = QString::fromStdString(utf8);
    const std::string bytes = encode(text, encoding);
    return decode(bytes, encoding) == text ? std::optional(bytes) : std::nullopt;
}

}  // namespace qs::views
