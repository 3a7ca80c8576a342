// A printable worksheet for a lesson: the questions with space for writing, followed by an answer key on a new page.
#pragma once

#include <QString>

#include "app/common/lesson_state.h"

namespace qs::app {

/// Returns the worksheet as HTML in the UI language.
QString worksheetHtml(const Lesson& lesson);
/// Writes the worksheet as an A4 PDF. Returns an error message, or an empty string on success. Requires a
/// QGuiApplication.
QString saveWorksheet(const Lesson& lesson, const QString& file);

}  // namespace qs::app
