#include "app/gui/tabs/learn/lesson_progress.h"

#include <QFileInfo>
#include <QSettings>

namespace qs::tabs {

namespace {

constexpr QLatin1StringView LastLessonKey("window/lastLesson");

QString progressKey(const QString& file) {
    return QStringLiteral("lessons/") + QFileInfo(file).completeBaseName();
}

/// Returns the settings key for the list of correctly answered pages.
QString answersKey(const QString& file) {
    return QStringLiteral("guesses/") + QFileInfo(file).completeBaseName();
}

}  // namespace

int completedPageCount(const QString& file) {
    return QSettings().value(progressKey(file)).toInt();
}

int pageToResume(const QString& file, int pages) {
    const int done = completedPageCount(file);
    return done >= pages ? 1 : done + 1;
}

void saveCompletedPageCount(const QString& file, int pages) {
    if (pages > completedPageCount(file)) QSettings().setValue(progressKey(file), pages);
}

QString lastOpenedLesson() {
    return QSettings().value(LastLessonKey).toString();
}

void saveLastOpenedLesson(const QString& file) {
    QSettings().setValue(LastLessonKey, file);
}

void saveAnswerResult(const QString& file, int page, bool wasCorrect) {
    QStringList pages = QSettings().value(answersKey(file)).toStringList();
    pages.removeAll(QString::number(page));
    if (wasCorrect) pages << QString::number(page);
    QSettings().setValue(answersKey(file), pages);
}

int correctAnswerCount(const QString& file) {
    return static_cast<int>(QSettings().value(answersKey(file)).toStringList().size());
}

}  // namespace qs::tabs
