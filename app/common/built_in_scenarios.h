// The lessons and demos, which are embedded in the program as Qt resources.
#pragma once

#include <QHash>
#include <QString>

namespace qs {

/// Returns the resource directory that contains the files of resources/scenarios.
QString builtInScenarioDirectory();
/// Returns the resource path for a name such as "herd" or "apache/zookeeper_4394". The resource need not exist.
QString builtInScenarioFile(const QString& name);

/// Returns extra search keywords for each built-in scenario, keyed by file path. They are read from search.txt in the
/// same directory.
QHash<QString, QString> searchKeywords();

}  // namespace qs
