// Searches the names and data of the znodes in a ZnodeSource. The results are the rows of this model.
#pragma once

#include <QStringList>
#include <string>
#include <string_view>
#include <vector>

#include "app/gui/ui/widgets/table_model.h"
#include "app/gui/views/znodes/browser/znode_source.h"

namespace qs::views {

class ZnodeSearch : public ui::TableModel {
    Q_OBJECT
public:
    enum Column { Path, Content };
    /// The search stops after this many matches.
    static constexpr int MaxMatches = 10'000;

    explicit ZnodeSearch(ZnodeSource& source, QObject* parent = nullptr);

    /// Searches the subtree at `root` for paths that contain every word of `text`, ignoring case. At least one word
    /// must match the znode's own name. `text` must not be blank.
    ///
    /// If `inData` is true, a word may match the data instead. In data, case is ignored only for ASCII letters.
    void start(const std::string& root, const QString& text, bool inData);
    /// Stops the search and keeps the matches found so far.
    void cancel() { finish(State::Stopped); }
    void clear();
    bool isRunning() const { return m_state == State::Running; }
    /// Returns the progress or outcome for display, or an empty string if no search has started since clear().
    QString statusText() const;
    /// Returns the search terms if the search includes data, or an empty list otherwise.
    QStringList dataSearchTerms() const;
    std::string pathOf(const QModelIndex& row) const {
        return row.siblingAtColumn(Path).data().toString().toStdString();
    }

    std::size_t size() const override { return static_cast<std::size_t>(m_rows); }
    QVariant data(const QModelIndex& index, int role) const override;

signals:
    /// Emitted when more znodes have been searched or the search has ended.
    void searchProgressed();

private:
    enum class State { None, Running, Stopped, Done };
    struct Word {
        QString text;
        std::string bytes;  ///< The search term in UTF-8, with ASCII letters in lowercase.
    };
    struct Hit {
        QString path;
        QString preview;
    };

    void visit(const std::string& path, const tree::Znode& znode);
    bool matches(const QString& path, std::string_view bytes) const;
    /// Adds rows for the new matches and emits searchProgressed().
    void report();
    void finish(State state);
    void stopWalk();

    ZnodeSource& m_source;
    model::ZnodeWalk* m_walk = nullptr;  ///< Null unless a search is running.
    std::vector<Word> m_words;
    bool m_inData = false;
    State m_state = State::None;
    std::vector<Hit> m_found;
    int m_rows = 0;  ///< Number of leading entries of m_found that are exposed as rows.
    int m_visited = 0;
    int m_skipped = 0;  ///< ZnodeWalk::skippedCount() of the finished walk.
    QString m_problem;  ///< The error that ended the walk, if any.
};

}  // namespace qs::views
