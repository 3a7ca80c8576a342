// Search for words in the names and data of znodes; the hits are the rows of this model. A subclass brings the znodes:
// from a tree in memory, or from servers.
#pragma once

#include <QAbstractTableModel>
#include <QStringList>
#include <string>
#include <string_view>
#include <vector>

#include "engine/zookeeper/tree/tree.h"

class QTreeView;

namespace qs::app {

class ZnodeSearch : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Path, Content, ColumnCount };
    enum ExtraRole { PathRole = Qt::UserRole };
    /// The search ends at this number of matches.
    static constexpr int MostMatches = 10'000;

    using QAbstractTableModel::QAbstractTableModel;

    /// Stops the search; the matches found so far stay.
    void cancel() { finish(State::Stopped); }
    void clear();
    bool running() const { return m_state == State::Running; }
    /// The progress or the outcome as a sentence; empty: no search has begun since clear().
    QString stateInWords() const;
    /// The words of the search if it looks into the data; else none.
    QStringList soughtInData() const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

signals:
    /// More znodes were searched, or the search ended.
    void progressed();

protected:
    enum class State { None, Running, Stopped, Done };

    /// Begins a search for the znodes whose path has each of the words, one of them in the last name; without regard to
    /// case. With `inData` a word may also stand in the data, packed by gzip or not, without regard to the case of
    /// ASCII letters. Requires: `text` has a word.
    void begin(const QString& text, bool inData);
    /// Notes the znode if it matches. False: there are MostMatches now.
    bool look(std::string_view path, const tree::Data& data);
    /// Makes rows of the matches that were noted, and emits progressed().
    void report();
    /// Ends a running search.
    void finish(State state);
    /// Ends the work that brings znodes.
    virtual void stop() = 0;

private:
    struct Word {
        QString text;
        std::string bytes;  ///< as UTF-8, with ASCII letters in lower case
    };
    struct Hit {
        QString path;
        QString preview;
    };

    bool matches(const QString& path, std::string_view bytes) const;

    std::vector<Word> m_words;
    bool m_inData = false;
    State m_state = State::None;
    std::vector<Hit> m_found;
    int m_rows = 0;  ///< number of hits that have a row. Invariant: those are the first ones
    int m_visited = 0;
};

/// Makes the list that shows the hits of `search`.
QTreeView* makeHitList(ZnodeSearch& search, QWidget* parent);

}  // namespace qs::app
