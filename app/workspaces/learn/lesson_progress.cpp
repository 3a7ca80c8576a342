#include "app/workspaces/learn/lesson_progress.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QSettings>

namespace qs::app {

namespace {

QString keyOf(const QString& file) {
    return QStringLiteral("lessons/") + QFileInfo(file).completeBaseName();
}

/// Key of the list of pages whose last guess was right.
QString keyOfGuesses(const QString& file) {
    return QStringLiteral("guesses/") + QFileInfo(file).completeBaseName();
}

}  // namespace

int pagesDone(const QString& file) {
    return QSettings().value(keyOf(file)).toInt();
}

int pageToGoOn(const QString& file, int pages) {
    const int done = pagesDone(file);
    return done >= pages ? 1 : done + 1;
}

QString progressText(int done, int pages) {
    if (done == 0) return {};
    return done >= pages ? QCoreApplication::translate("LessonList", "done")
                         : QCoreApplication::translate("LessonList", "%1 of %2 steps").arg(done).arg(pages);
}

void keepPagesDone(const QString& file, int pages) {
    if (pages > pagesDone(file)) QSettings().setValue(keyOf(file), pages);
}

void keepGuess(const QString& file, int page, bool wasRight) {
    QStringList pages = QSettings().value(keyOfGuesses(file)).toStringList();
    pages.removeAll(QString::number(page));
    if (wasRight) pages << QString::number(page);
    QSettings().setValue(keyOfGuesses(file), pages);
}

int guessedRight(const QString& file) {
    return static_cast<int>(QSettings().value(keyOfGuesses(file)).toStringList().size());
}

}  // namespace qs::app
