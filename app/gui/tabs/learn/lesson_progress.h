// The student's progress in each lesson, stored in the settings under the lesson's file name.
#pragma once

#include <QString>

#include "engine/base/lesson.h"

namespace qs::tabs {

/// Returns the number of pages before the first one that is not completed.
int completedPageCount(const QString& file);
/// Returns the first unfinished page, or 1 if all `pages` are complete.
int pageToResume(const QString& file, int pages);
/// Saves the number of completed pages if it is greater than the stored number.
void saveCompletedPageCount(const QString& file, int pages);
/// Saves that the 1-based `page` is completed. It counts once all earlier pages are completed too.
void saveCompletedPage(const QString& file, int page);
/// Returns the commands with which the student has last done the tasks before `page`.
CommandsByPage savedOwnCommands(const QString& file, std::size_t page);
void saveOwnCommands(const QString& file, const CommandsByPage& commands);
/// Returns the file of the lesson that was opened last, or an empty string if there is none.
QString lastOpenedLesson();
void saveLastOpenedLesson(const QString& file);
/// Saves whether the latest answer on a page was correct. `page` is 1-based.
void saveAnswerResult(const QString& file, int page, bool wasCorrect);
/// Returns the number of pages whose latest answer was correct.
int correctAnswerCount(const QString& file);

}  // namespace qs::tabs
