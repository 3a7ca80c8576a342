// List model of the questions and files on the Start tab. Without a search, it lists either the interactive lessons or
// the demos. During a search, it lists all matching questions and files.
#pragma once

#include <QAbstractListModel>

#include "app/ui/widgets/entry_list.h"
#include "app/workspaces/start/start_content.h"

namespace qs::app {

class EntryModel : public QAbstractListModel {
    Q_OBJECT
public:
    /// NoteRole is the secondary text at the right of a row. For a file, it is the type and duration. For a lesson, it
    /// is the length or progress. If the search matched the scenario name instead of the question, it is that name.
    /// PathRole is the scenario or run to open.
    enum Role { NoteRole = EntryList::NoteRole, PathRole = EntryList::FirstCustomRole, IsFileRole };

    using QAbstractListModel::QAbstractListModel;

    /// Replaces all entries and clears the search.
    void setContent(const StartContent& content);

    /// Selects whether demos or lessons are listed when there is no search.
    void setShowsDemos(bool on);
    bool showsDemos() const { return m_showsDemos; }
    /// The numbers of lessons, completed lessons and demos.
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
