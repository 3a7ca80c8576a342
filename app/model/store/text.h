// Converts engine strings to QString.
#pragma once

#include <QString>
#include <QStringList>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/bilingual_text.h"
#include "engine/base/membership.h"
#include "engine/base/result.h"
#include "engine/base/virtual_time.h"

namespace qs::trace {
struct Description;
}

namespace qs::model {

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

/// Returns describeDuration() as a QString, such as "215 ms" or "2 min 5 s".
QString durationText(VirtualTime span, SmallestUnit smallest = SmallestUnit::Millisecond);

/// Returns the text in the UI language if a translation exists.
QString translated(const BilingualText& bilingual);
/// Translates the text's phrase and substitutes its arguments.
QString translated(const Text& text);
/// Translates the description of a record or transaction.
QString translated(const trace::Description& description);
/// Translates an error as "location: message".
QString translated(const Error& error);
/// Replaces %1, %2 and so on in `pattern` with `parts`. Placeholders inside the parts are not expanded.
QString substituteArgs(const QString& pattern, const std::vector<QString>& parts);

/// Formats node IDs as a list, such as "1, 2, 5". Returns an empty string for an empty set.
QString nodeListText(NodeSet nodes);
/// Formats node IDs for use in a sentence, such as "1, 2 and 5". Returns an empty string for an empty set.
QString nodeListPhrase(NodeSet nodes);

/// Formats a time in a run. If `startUnixMs`, the wall-clock time at time 0, is known, the result is the local time of
/// day, such as "14:03:27.512". Otherwise it is the time since the start, such as "12.345 s".
QString timeText(VirtualTime time, std::int64_t startUnixMs);

/// Capitalizes the text and appends a period, unless it already ends with punctuation or a file path.
QString asSentence(const QString& text);

}  // namespace qs::model
