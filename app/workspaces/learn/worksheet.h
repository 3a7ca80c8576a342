// The worksheet of a lesson, for a class: its questions with room to write, and from a new page on the answers.
#pragma once

#include <QString>

#include "app/common/lesson_state.h"

namespace qs::app {

/// The worksheet as HTML, in the language of the window.
QString worksheetHtml(const Lesson& lesson);
/// Writes the worksheet as PDF, on A4. Returns the reason for which the file cannot be written; empty: it is written.
/// Requires: a QGuiApplication.
QString saveWorksheet(const Lesson& lesson, const QString& file);

}  // namespace qs::app
