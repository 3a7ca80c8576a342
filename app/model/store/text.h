// Converts texts of the engine to QString.
#pragma once

#include <QString>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/bilingual_text.h"
#include "engine/base/membership.h"
#include "engine/base/result.h"

namespace qs::trace {
struct Description;
}

namespace qs::app {

/// Converts ASCII text, such as names of packets and roles.
inline QString fromLatin1(std::string_view text) {
    return QString::fromLatin1(text.data(), static_cast<qsizetype>(text.size()));
}

/// Converts text that is the same in every language: ids, zxids, names of the protocol, error codes, and texts of the
/// run.
inline QString toQString(std::string_view text) {
    return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
}
inline QString toQString(const std::string& text) {
    return toQString(std::string_view(text));
}
/// The text that toString() gives for the value.
template <class T>
QString toQString(const T& value) {
    return toQString(std::string_view(toString(value)));
}

/// The text in the language of the window, as far as it has a translation.
QString translated(const BilingualText& bilingual);
/// The same text, made of the translation of its phrase.
QString translated(const Text& text);
/// Translates the description of a record or transaction.
QString translated(const trace::Description& description);
/// The error as text: its place, then what is wrong there.
QString translated(const Error& error);
/// Puts the parts in the places %1, %2 ... of the words. A part may itself contain a %1, which stays as it is.
QString substituteArgs(const QString& pattern, const std::vector<QString>& parts);

/// The ids of the nodes as text: "1, 2, 5". Empty if there are no nodes.
QString nodeListText(NodeSet nodes);
/// The ids of the nodes as they stand in a sentence: "1, 2 and 5". Empty if there are no nodes.
QString nodeListPhrase(NodeSet nodes);

/// The text with a capital at its begin and a full stop at its end, unless it ends with a mark of its own or the path
/// of a file.
QString asSentence(const QString& text);

}  // namespace qs::app
