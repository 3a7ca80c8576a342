// The user guide at the right of the window: the Markdown pages in resources/docs/guide, in the UI language, with their
// table of contents and a search field. A narrow panel shows either the list or the page.
#pragma once

#include <QWidget>

#include "app/gui/tabs/learn/entry_search.h"
#include "app/gui/ui/widgets/master_list.h"

class QToolButton;

namespace qs::ui {
class SearchField;
}  // namespace qs::ui

namespace qs::window {

class GuidePage;

class GuidePanel : public QWidget {
    Q_OBJECT
public:
    /// In pixels at a font scale of 1.
    static constexpr int PreferredWidth = 900;

    GuidePanel();
    /// Returns the resource directory of the pages in the UI language.
    static QString directory();
    static QList<tabs::LessonEntry> sections();

    /// Opens one of sections() or a page, and marks the words of `question`. If a passage of the section answers it,
    /// scrolls far enough to show that passage.
    void showSection(const QString& link, const QString& question = {});
    /// Returns the path of the open page in directory(), such as "/raft.md". It is the same in every language.
    QString pageName() const;

protected:
    bool event(QEvent* event) override;

private:
    void listContents();
    QList<tabs::EntrySearch::Result> findSections(const QString& question);
    void search(const QString& question);
    void openSelectedEntry();
    void arrange();

    const QString m_directory = directory();
    tabs::EntrySearch m_index;  ///< Filled by the first search.
    ui::SearchField* m_search;
    QToolButton* m_contents;  ///< Checked while the list replaces the page.
    ui::MasterList* m_list;
    GuidePage* m_page;
};

}  // namespace qs::window
