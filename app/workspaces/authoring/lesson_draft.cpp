#include "app/workspaces/authoring/lesson_draft.h"

#include <algorithm>
#include <tuple>

namespace qs::workspaces {

const BilingualText& DraftPage::text() const {
    return goal() ? goal()->task.text : std::get<scenario::AskQuestion>(content).question;
}

bool isEarlier(const Cursor& moment, const Cursor& other) {
    return std::tie(moment.time, moment.recordSeq) < std::tie(other.time, other.recordSeq);
}

void LessonDraft::setTitle(const std::string& title) {
    if (std::exchange(m_title, title) != title) markModified();
}

void LessonDraft::setRecap(const std::string& recap) {
    if (std::exchange(m_recap, recap) != recap) markModified();
}

std::vector<DraftPage> LessonDraft::pagesOf(std::size_t branch) const {
    std::vector<DraftPage> pages;
    for (const Entry& entry : m_entries)
        if (entry.branches.contains(branch)) pages.push_back(entry.page);
    return pages;
}

void LessonDraft::add(const DraftPage& page, std::size_t branch) {
    insert({page, {branch}});
}

void LessonDraft::replace(std::size_t index, const DraftPage& page, std::size_t branch) {
    Entry& entry = m_entries[index];
    const bool hasMoved = entry.page.moment != page.moment || !entry.branches.contains(branch);
    const Entry changed{page, hasMoved ? std::set{branch} : entry.branches};

    // Two questions at one moment keep their order.
    if (entry.page.start() == page.start() && entry.page.moment == page.moment) {
        entry = changed;
        return markModified();
    }

    remove(index);
    insert(changed);
}

void LessonDraft::remove(std::size_t index) {
    m_entries.erase(m_entries.begin() + static_cast<std::ptrdiff_t>(index));
    markModified();
}

void LessonDraft::insert(Entry entry) {
    // A question precedes a goal that starts at the same moment.
    const auto isBefore = [](const Entry& a, const Entry& b) {
        if (a.page.start() != b.page.start()) return isEarlier(a.page.start(), b.page.start());
        return isEarlier(a.page.moment, b.page.moment);
    };

    const auto position = std::ranges::upper_bound(m_entries, entry, isBefore);
    m_entries.insert(position, std::move(entry));
    markModified();
}

std::size_t LessonDraft::fork(std::size_t parent, const Cursor& moment, std::size_t child) {
    std::size_t laterCount = 0;
    for (Entry& entry : m_entries) {
        if (!entry.branches.contains(parent)) continue;

        if (isEarlier(moment, entry.page.moment)) {
            ++laterCount;
        } else {
            entry.branches.insert(child);
        }
    }
    return laterCount;
}

std::size_t LessonDraft::removeBranch(std::size_t branch) {
    std::size_t orphanCount = 0;
    for (Entry& entry : m_entries) {
        if (entry.branches == std::set{branch}) ++orphanCount;

        std::set<std::size_t> renumbered;
        for (const std::size_t each : entry.branches)
            if (each != branch) renumbered.insert(each > branch ? each - 1 : each);
        entry.branches = std::move(renumbered);
    }
    return orphanCount;
}

void LessonDraft::markSaved(std::size_t branch) {
    for (Entry& entry : m_entries)
        if (entry.branches.contains(branch)) entry.isSaved = true;
}

std::size_t LessonDraft::unsavedCount() const {
    return static_cast<std::size_t>(std::ranges::count(m_entries, false, &Entry::isSaved));
}

void LessonDraft::markModified() {
    for (Entry& entry : m_entries)
        entry.isSaved = false;
}

}  // namespace qs::workspaces
