// Searches lessons, demos, workshops and sections of the guide. The Learn tab and the guide both use it.
#pragma once

#include "app/common/strings/search_index.h"
#include "app/gui/tabs/learn/lesson_row.h"

namespace qs::tabs {

class EntrySearch {
public:
    struct Result {
        LessonEntry entry;
        bool isAboutQuestion = false;  ///< Otherwise, the entry is only related to the question.
        QString passage = {};          ///< The line of the entry's text that matches. Empty if the headings suffice.
    };

    /// `context` is the title of the entry's chapter, or of its page in the guide.
    void add(const LessonEntry& entry, const QString& context);
    bool isEmpty() const { return m_entries.isEmpty(); }
    /// Returns the entries that fit, the best first. Those that are about the question precede the others.
    QList<Result> find(const QString& question) const;

private:
    QList<LessonEntry> m_entries;
    SearchIndex m_index;
};

}  // namespace qs::tabs
