// The content of the Start tab, as plain values in the UI language.
#pragma once

#include <QList>
#include <QString>

namespace qs::app {

/// A built-in scenario.
struct BuiltInScenarioEntry {
    QString question;  ///< The question that the scenario answers.
    QString name;      ///< The scenario's name.
    QString filePath;
    QString keywords = {};       ///< Additional search keywords, separated by spaces.
    int stepCount = 0;           ///< The number of steps in a lesson, or 0 for a demo.
    QString progressLabel = {};  ///< The student's progress. Empty for a demo or a lesson that has not been started.
    bool isCompleted = false;    ///< The lesson has been completed.
};

/// A recently opened or saved scenario or run.
struct RecentFileEntry {
    QString name;
    QString detailsText;  ///< Type and duration, such as "run, 2 min".
    QString path;
};

struct StartPageContent {
    QList<BuiltInScenarioEntry> builtInScenarios;
    QList<RecentFileEntry> recentFiles;  ///< Most recent first.
};

}  // namespace qs::app
