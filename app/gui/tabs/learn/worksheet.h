// A printable worksheet for a lesson. Each question has a diagram of the ensemble and space for writing. The answer key
// and the recap follow on a new page.
#pragma once

#include <QTextDocument>

#include "engine/simulation/scenario/scenario.h"

namespace qs::tabs {

/// Fills `document` with the worksheet in the UI language. Plays the lesson to draw the diagrams. Requires a
/// QApplication. Fails if the lesson does.
Result<void> buildWorksheet(const scenario::Scenario& lesson, QTextDocument& document);

/// Writes the worksheet as an A4 PDF.
Result<void> saveWorksheet(const scenario::Scenario& lesson, const QString& file);

/// Gives a document the font size for paper. Call it before filling the document.
void setPrintFont(QTextDocument& document);
/// Writes a document as an A4 PDF.
Result<void> savePdf(const QTextDocument& document, const QString& title, const QString& file);

}  // namespace qs::tabs
