// The content of the Start tab, as plain values in the UI language.
#pragma once

#include <QList>
#include <QString>

namespace qs::app {

/// A built-in scenario.
struct StartQuestion {
    QString question;  ///< The question that the scenario answers.
    QString name;      ///< The scenario's name.
    QString file;
    QString topics = {};    ///< Additional search keywords, separated by spaces.
    int steps = 0;          ///< The number of steps in a lesson, or 0 for a demo.
    QString progress = {};  ///< The student's progress. Empty for a demo or a lesson that has not been started.
    bool isDone = false;    ///< The lesson has been completed.
};

/// A recently opened or saved scenario or run.
struct StartFile {
    QString name;
    QString note;  ///< Type and duration, such as "run, 2 min".
    QString path;
};

struct StartContent {
    QList<StartQuestion> questions;
    QList<StartFile> files;  ///< Most recent first.
};

}  // namespace qs::app
