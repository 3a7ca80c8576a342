// The progress of the pupil in each lesson. The settings keep it by the name of the lesson's file.
#pragma once

#include <QString>

namespace qs::app {

/// Number of pages that were explained; 0: the lesson was never begun.
int pagesDone(const QString& file);
/// The first page that is not done yet; 1 if all `pages` are.
int resumePage(const QString& file, int pages);
/// The number of explained pages in words: "done", "2 of 4 steps"; empty: the lesson was never begun.
QString progressText(int done, int pages);
/// Keeps the number if it is greater than the one before.
void savePagesDone(const QString& file, int pages);
/// Keeps whether the last guess on a page was right. `page` counts from 1.
void saveAnswerResult(const QString& file, int page, bool wasCorrect);
/// Number of pages whose last guess was right.
int correctAnswerCount(const QString& file);

}  // namespace qs::app
