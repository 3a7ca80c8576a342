// Shows a znode's data as text, JSON or hex. Provides the format selector, syntax messages and the find bar. Versions
// and saving are handled by the owner.
#pragma once

#include <QWidget>
#include <map>
#include <optional>
#include <string>

#include "app/gui/views/znodes/editor/znode_data_edit.h"

class QComboBox;
class QLabel;
class QToolButton;

namespace qs::views {

class DataHighlighter;
class FindBar;

class DataPane : public QWidget {
    Q_OBJECT
public:
    /// Places `button` beside the format selector and `notice` above the text, and takes ownership of both.
    DataPane(QWidget* button, QWidget* notice, QWidget* parent = nullptr);

    ZnodeDataEdit& editor() const { return *m_text; }
    /// Returns true if the data is too large for a write request to the current path.
    bool exceedsSizeLimit() const;

    /// Clears the pane and sets the path of the znode to be shown next.
    void reset(const std::string& path);
    /// Shows `bytes` in the format that the user selected for this path, or else in the most suitable format.
    void load(const std::string& bytes);
    /// Replaces the text as an edit that can be undone.
    void editBytes(const std::string& bytes);
    /// Updates the controls. Call this after changing the text or the format.
    void refresh(bool canChangeFormat);

    void setSearchTerms(const QStringList& terms) { m_searchTerms = terms; }
    /// Selects the first match of the search terms, and then clears the terms.
    void selectSearchTerms();

signals:
    void formatRejected(const QString& reason);
    /// Emitted when the user presses a printable key, even if the text is read-only.
    void characterTyped();

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    DataDisplayOptions viewFor(const std::string& bytes, std::optional<DataFormat> wanted = {}) const;
    void changeFormat();
    void changePretty(bool on);
    void showFormat();
    void showProblems();
    void goToProblem();
    void openFind();
    void findFrom(int position);

    std::string m_path;
    std::map<std::string, DataFormat> m_formats;  ///< The user's choice in the format selector for each path.
    bool m_prettyJson = true;
    QStringList m_searchTerms;

    QComboBox* m_formatBox;
    QToolButton* m_pretty;
    FindBar* m_find = nullptr;  ///< Created on first use.
    ZnodeDataEdit* m_text;
    QLabel* m_problem;
    DataHighlighter* m_highlighter;
};

}  // namespace qs::views
