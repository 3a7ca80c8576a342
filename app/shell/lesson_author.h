// Lets the user turn a simulated run into a lesson. It keeps the draft, which outlives a window, opens the dialogs, and
// has the thread pool play the lesson before it accepts a page, saves the lesson or copies its link.
#pragma once

#include <QObject>
#include <functional>

#include "app/shell/branch_controller.h"
#include "app/workspaces/authoring/lesson_draft.h"

namespace qs::workspaces {
class PageDialog;
}

namespace qs::shell {

class MainWindow;

class LessonAuthor : public QObject {
    Q_OBJECT
public:
    /// Passes the scenario text of the current branch to its argument, later.
    using RunSource = std::function<void(const std::function<void(const QString&)>&)>;

    /// All references must outlive this object.
    LessonAuthor(const BranchController& branches, model::Run& run, model::LiveStatus& live, RunSource requestRun);

    /// Handles the authoring actions of `window`, which replaces the previous one.
    void setWindow(MainWindow& window);
    /// Returns true if any branch has a page.
    bool hasDraft() const { return !m_draft.entries().empty(); }
    /// Returns true if the current branch has a page.
    bool hasLesson() const { return !m_draft.pagesOf(branch()).empty(); }

    /// Opens the list of pages, from which the user can save the lesson.
    void showDraft();
    /// Requires: hasLesson().
    void copyLink();

signals:
    void runSaveRequested();

private:
    using DraftPage = workspaces::DraftPage;
    using Index = std::optional<std::size_t>;

    std::size_t branch() const { return m_branches.tree().current(); }
    /// Opens the dialog for `page`, which replaces the draft's entry `index`, if that is set.
    workspaces::PageDialog* openPage(const DraftPage& page, Index index, QWidget& parent);
    workspaces::PageDialog* makeGoalDialog(const DraftPage& page, Index index, QWidget& parent);
    void submitPage(workspaces::PageDialog& dialog, const DraftPage& page, Index index);
    void save();
    /// Passes the text of the lesson in `draft`, or why it cannot be played, to `onDone`.
    void assemble(const workspaces::LessonDraft& draft, QObject& context,
                  const std::function<void(const Result<std::string>&)>& onDone);
    /// Calls `work` with the current branch in the thread pool, and then `onDone`, unless `context` has been deleted.
    template <class Value, class Work>
    void withRun(QObject& context, const Work& work, const std::function<void(const Result<Value>&)>& onDone);
    void onForked(std::size_t parent, const Cursor& moment);
    void onBranchRemoved(std::size_t index);
    void reportUnsavedPages();

    const BranchController& m_branches;
    model::Run& m_run;
    model::LiveStatus& m_live;
    const RunSource m_requestRun;
    MainWindow* m_window = nullptr;
    workspaces::LessonDraft m_draft;
};

}  // namespace qs::shell
