// The lessons and demos, which are embedded in the program as Qt resources.
#pragma once

#include <QHash>
#include <QString>

namespace qs::app {

/// Returns the resource directory that contains the files of resources/scenarios.
QString builtInScenarioDirectory();

/// Returns extra search keywords for each built-in scenario, keyed by file path. They are read from search.txt in the
/// same directory.
QHash<QString, QString> searchKeywords();

}  // namespace qs::app
