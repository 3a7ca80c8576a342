// Locates the built-in scenarios.
#pragma once

#include <QHash>
#include <QString>

namespace qs::app {

/// Returns the directory of the installed scenarios, or the one in the source tree if Quorumscope is not installed.
/// Returns an empty string if neither exists.
QString builtInScenarioDirectory();

/// Returns extra search keywords for each built-in scenario, keyed by file path. They are read from search.txt in the
/// same directory.
QHash<QString, QString> searchKeywords();

}  // namespace qs::app
