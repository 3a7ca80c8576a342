// The folder of the scenarios that come with the program.
#pragma once

#include <QHash>
#include <QString>

namespace qs::app {

/// The folder of the installed scenarios or, for a program that is not installed, of those in its source tree. Empty:
/// there is none.
QString builtInScenarioDirectory();

/// Further words by which a search finds each of these scenarios, by the path of its file. They come from search.txt in
/// the same folder.
QHash<QString, QString> searchKeywords();

}  // namespace qs::app
