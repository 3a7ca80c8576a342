// The offers of the start page, as plain values in the language of the window.
#pragma once

#include <QList>
#include <QString>

namespace qs::app {

/// A scenario that comes with the program.
struct StartQuestion {
    QString question;  ///< question that the scenario answers
    QString name;      ///< name of the scenario
    QString file;
    QString topics = {};    ///< further words by which a search finds it, with blanks between them
    int steps = 0;          ///< number of questions that the scenario asks as a lesson; 0: it is a film, which plays
    QString progress = {};  ///< how far the pupil has come in a lesson; empty: not begun, or no lesson
    bool isDone = false;    ///< the lesson was played to its end
};

/// A scenario or saved run that was opened or saved before.
struct StartFile {
    QString name;
    QString note;  ///< kind and length, such as "run, 2 min"
    QString path;
};

struct StartContent {
    QList<StartQuestion> questions;
    QList<StartFile> files;  ///< latest first
};

}  // namespace qs::app
