#include "app/gui/tabs/learn/lesson_progress.h"

#include <QFileInfo>
#include <QSettings>

#include "app/common/strings/to_qstring.h"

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

/// Returns the settings key for the list of pages that were completed before an earlier one.
QString laterPagesKey(const QString& file) {
    return QStringLiteral("laterSteps/") + QFileInfo(file).completeBaseName();
}

/// Returns the settings key for a list of lines "PAGE COMMAND".
QString ownCommandsKey(const QString& file) {
    return QStringLiteral("moves/") + QFileInfo(file).completeBaseName();
}

void saveOrRemoveList(const QString& key, const QStringList& list) {
    if (list.isEmpty()) return QSettings().remove(key);
    QSettings().setValue(key, list);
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

void saveCompletedPage(const QString& file, int page) {
    int count = completedPageCount(file);
    if (page <= count) return;

    QStringList later = QSettings().value(laterPagesKey(file)).toStringList() << QString::number(page);
    later.removeDuplicates();
    while (later.removeOne(QString::number(count + 1)))
        ++count;

    saveCompletedPageCount(file, count);
    saveOrRemoveList(laterPagesKey(file), later);
}

CommandsByPage savedOwnCommands(const QString& file, std::size_t page) {
    CommandsByPage out;
    for (const QString& line : QSettings().value(ownCommandsKey(file)).toStringList()) {
        const std::size_t number = line.section(u' ', 0, 0).toUInt();
        if (number < page) out[number].push_back(line.section(u' ', 1).toStdString());
    }
    return out;
}

void saveOwnCommands(const QString& file, const CommandsByPage& commands) {
    QStringList lines;
    for (const auto& [page, texts] : commands)
        for (const std::string& text : texts)
            lines << QString::number(page) + u' ' + toQString(text);
    saveOrRemoveList(ownCommandsKey(file), lines);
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
