// The pages that an author has added to a simulated run. A page belongs to a moment of the trace, so it belongs to
// every branch that shares the trace up to that moment. The window calls a page a step.
#pragma once

#include <set>
#include <variant>
#include <vector>

#include "app/common/history_extent.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::workspaces {

/// A task whose solution is what the author did between `start` and the moment of its page.
struct DraftGoal {
    Cursor start;
    scenario::AssignTask task;
    std::vector<scenario::GoalCondition> conditions;
};

struct DraftPage {
    Cursor moment;  ///< Where the question is asked, or where the author has reached the goal.
    std::variant<scenario::AskQuestion, DraftGoal> content;
    BilingualText explanation = {};

    const DraftGoal* goal() const { return std::get_if<DraftGoal>(&content); }
    /// Returns the moment at which the student first sees the page.
    const Cursor& start() const { return goal() ? goal()->start : moment; }
    /// Returns the question or the task.
    const BilingualText& text() const;
};

/// Requires: both moments are in one branch.
bool isEarlier(const Cursor& moment, const Cursor& other);

class LessonDraft {
public:
    struct Entry {
        DraftPage page;
        std::set<std::size_t> branches;  ///< Empty if they have all been deleted.
        bool isSaved = false;
    };

    const std::string& title() const { return m_title; }
    void setTitle(const std::string& title);
    /// Returns the summary that follows the last page. It may be empty.
    const std::string& recap() const { return m_recap; }
    void setRecap(const std::string& recap);
    /// Returns the pages of all branches, in the order of their starts.
    const std::vector<Entry>& entries() const { return m_entries; }
    /// Returns the lesson of one branch.
    std::vector<DraftPage> pagesOf(std::size_t branch) const;

    void add(const DraftPage& page, std::size_t branch);
    /// If the page has moved, it then belongs only to `branch`.
    void replace(std::size_t index, const DraftPage& page, std::size_t branch);
    void remove(std::size_t index);

    /// Gives the new branch `child` the pages of `parent` up to `moment`. Returns the number of later pages.
    std::size_t fork(std::size_t parent, const Cursor& moment, std::size_t child);
    /// Renumbers the later branches, as BranchTree does. Returns the number of pages that have lost their last branch.
    std::size_t removeBranch(std::size_t branch);

    void markSaved(std::size_t branch);
    std::size_t unsavedCount() const;

private:
    void insert(Entry entry);
    void markModified();

    std::string m_title;
    std::string m_recap;
    std::vector<Entry> m_entries;
};

}  // namespace qs::workspaces
