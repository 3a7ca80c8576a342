// The argument of the window, `run` and `export` that names a file or a built-in scenario.
#pragma once

#include <QString>

#include "engine/base/result.h"

namespace qs::cli {

/// Returns the resource path of the built-in scenario `typed`, unless there is none or a file has that name.
QString resolveScenario(const QString& typed);
/// Returns true if `path` has no directory or extension, and is neither a file nor "-".
bool isUnknownWord(const QString& path);
/// Fails if a resolved path is an unknown word. Other paths get their errors when they are read. `otherKinds` says
/// what else than a built-in scenario the word could have named.
Result<void> checkScenarioName(const QString& path, const std::string& otherKinds = "file");

}  // namespace qs::cli
