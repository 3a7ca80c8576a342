// A workshop is an agenda of timed steps with speaker notes. A page of the guide, en/workshops.md, is its only source:
//
//   # Title                   followed by the preparation, which all workshops share
//   ## Title of a workshop    followed by a table with a row for each step: | 0:15 | 10 | [Step](#step) | `target` |
//   ### Step                  followed by the notes, and by paragraphs of the form: > **Question** Answer
#pragma once

#include <QList>
#include <QString>

#include "engine/base/result.h"

class QTextDocument;

namespace qs::tabs {

/// Both texts are Markdown.
struct DiscussionQuestion {
    QString question;
    QString answer;
};

struct WorkshopStep {
    QString title;
    int startMinute = 0;  ///< As the agenda states it.
    int minutes = 0;
    QString target = {};  ///< The name of a built-in lesson or of a page of the window. Empty if nothing is opened.
    QString notes = {};   ///< Markdown.
    QList<DiscussionQuestion> questions = {};

    /// Returns the start and the end, such as "0:15 to 0:25", in the UI language.
    QString timeText() const;
    /// These return Markdown.
    QString questionsText() const;
    QString answersText() const;
};

struct Workshop {
    QString title;
    QString preparation;  ///< Markdown.
    QString agenda;       ///< Markdown.
    QList<WorkshopStep> steps;

    int minutes() const;
};

/// Returns the workshops of a page. Each has at least one step. A step without a section has no notes.
QList<Workshop> parseWorkshops(const QString& page);

/// Fills `document` with Markdown. Unlike QTextDocument::setMarkdown(), wraps long commands.
void setWorkshopText(QTextDocument& document, const QString& markdown);
/// Writes the preparation, the agenda, and the notes and answers of every step as an A4 PDF.
Result<void> saveWorkshopNotes(const Workshop& workshop, const QString& file);
/// Returns the Markdown that saveWorkshopNotes() prints.
QString printedNotes(const Workshop& workshop);

}  // namespace qs::tabs
