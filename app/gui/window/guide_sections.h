// Splits the Markdown pages of the guide into the sections and passages that the search finds.
#pragma once

#include "app/gui/tabs/learn/lesson_row.h"

namespace qs::window {

/// Returns the GitHub-style anchor for a heading: lowercase, with hyphens for spaces and no punctuation.
QString anchorOf(const QString& heading);

/// Returns an entry for each heading of the pages in `directory`, except for the index. Its only term is the title of
/// its page. Its text has no markup, and has a line for each paragraph, item, line of code or row of a table. Tabs
/// separate the cells of a row.
QList<tabs::LessonEntry> readGuideSections(const QString& directory);

}  // namespace qs::window
