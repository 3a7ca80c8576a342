// Converts the engine's strings and values to QString.
#pragma once

#include <QString>
#include <QStringList>
#include <functional>
#include <string>
#include <string_view>

namespace qs {

/// Converts text that needs no translation, such as IDs, zxids, protocol names, error codes and user data.
inline QString toQString(std::string_view text) {
    return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
}
inline QString toQString(const std::string& text) {
    return toQString(std::string_view(text));
}
/// Returns toString(value) as a QString.
template <class T>
QString toQString(const T& value) {
    return toQString(std::string_view(toString(value)));
}

/// The view is valid as long as `bytes` is unchanged.
inline std::string_view toStringView(const QByteArray& bytes) {
    return {bytes.constData(), static_cast<std::size_t>(bytes.size())};
}

/// Returns one string per item. `textOf` is a function or a pointer to a member.
template <class Range, class TextOf>
QStringList toStringList(const Range& items, TextOf textOf) {
    QStringList out;
    for (const auto& item : items)
        out << std::invoke(textOf, item);
    return out;
}
template <class Range>
QStringList toStringList(const Range& items) {
    return toStringList(items, [](const auto& item) { return toQString(item); });
}

}  // namespace qs
