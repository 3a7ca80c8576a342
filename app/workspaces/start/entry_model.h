// The questions and files of the start page as a list. Without a search it has the questions of one kind: lessons,
// which ask and wait, or films, which play. With a search it has the questions and files that match.
#pragma once

#include <QAbstractListModel>

#include "app/ui/widgets/entry_list.h"
#include "app/workspaces/start/start_content.h"

namespace qs::app {

class EntryModel : public QAbstractListModel {
    Q_OBJECT
public:
    /// NoteRole: smaller text at the right end of the row: kind and length of a file, the name of an example if the
    /// search found that and not the question, or the length of a lesson and the progress in it. PathRole: the scenario
    /// or run to open.
    enum Role { NoteRole = EntryList::NoteRole, PathRole = EntryList::FirstFreeRole, IsFileRole };

    using QAbstractListModel::QAbstractListModel;

    /// Replaces all entries, and ends a search.
    void setContent(const StartContent& content);

    /// Chooses the kind of questions that are listed without a search.
    void setShowsDemos(bool on);
    bool showsDemos() const { return m_showsDemos; }
    /// Number of the lessons, of those that were played to their end, and of the films.
    int lessonCount() const;
    int completedLessonCount() const;
    int demoCount() const;

    /// Keeps the entries that have each word of `text` in their question or name, or at the begin of one of their
    /// topics. Those that have them in what can be read come first. Case does not matter.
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
        int steps = 0;
        QString progress = {};
        bool isDone = false;
    };

    bool matches(const Entry& entry, bool includeNote) const;
    QString noteOf(const Entry& entry) const;

    QList<Entry> m_all;
    QStringList m_searchTerms;  ///< words of the search
    QList<Entry> m_shown;
    bool m_showsDemos = false;
};

}  // namespace qs::app
