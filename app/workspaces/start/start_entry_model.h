// List model of the lessons, demos and files on the Start tab. Without a search, it lists either the interactive
// lessons or the demos. During a search, it lists all matching entries.
#pragma once

#include <QAbstractListModel>

#include "app/ui/widgets/entry_list.h"
#include "app/workspaces/start/start_page_content.h"

namespace qs::app {

class StartEntryModel : public QAbstractListModel {
    Q_OBJECT
public:
    /// NoteRole is the secondary text at the right of a row: a file's type and duration, or a lesson's length or
    /// progress. If a search matched the scenario name instead of the title, NoteRole is the scenario name. PathRole is
    /// the path of the scenario or run to open.
    enum Role { NoteRole = EntryList::NoteRole, PathRole = EntryList::FirstCustomRole, IsFileRole };

    using QAbstractListModel::QAbstractListModel;

    /// Replaces all entries and clears the search.
    void setContent(const StartPageContent& content);

    /// Selects whether demos or lessons are listed when there is no search.
    void setShowsDemos(bool on);
    bool showsDemos() const { return m_showsDemos; }
    /// Returns the number of interactive lessons.
    int lessonCount() const;
    int completedLessonCount() const;
    int demoCount() const;

    /// Shows the entries that match every word of `text`, ignoring case. A word matches if it is a prefix of a word in
    /// the entry's question, name or topics. Matches in the visible title come first.
    void search(const QString& text);

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

private:
    struct Entry {
        QString title;
        QString note;
        QString path;
        bool isFile = false;
        QStringList topics = {};
        int stepCount = 0;
        QString progressLabel = {};
        bool isDone = false;
    };

    bool matches(const Entry& entry, bool includeNote) const;
    QString noteOf(const Entry& entry) const;

    QList<Entry> m_all;
    QStringList m_searchTerms;
    QList<Entry> m_shown;
    bool m_showsDemos = false;
};

}  // namespace qs::app
