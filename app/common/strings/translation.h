// Translates the engine's texts, descriptions and errors into the UI language.
#pragma once

#include <QString>
#include <vector>

#include "engine/base/bilingual_text.h"
#include "engine/base/result.h"

namespace qs::trace {
struct Description;
}

namespace qs {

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

}  // namespace qs
