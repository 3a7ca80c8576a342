#include "app/workspaces/start/entry_model.h"

#include <QDir>
#include <algorithm>

#include "app/ui/style/icons.h"

namespace qs::app {

namespace {

/// Returns true if a word in `text` starts with `word`. Chinese has no spaces between words, so it matches at any
/// position.
bool hasWord(const QString& text, const QString& word) {
    const auto isLatin = [](QChar c) { return c.isLetterOrNumber() && c.unicode() < 0x2E80; };
    for (qsizetype at = 0; (at = text.indexOf(word, at, Qt::CaseInsensitive)) >= 0; ++at)
        if (at == 0 || !isLatin(text.at(at - 1)) || !isLatin(text.at(at))) return true;
    return false;
}

}  // namespace

void EntryModel::setContent(const StartContent& content) {
    m_all.clear();
    for (const BuiltInScenarioEntry& each : content.builtInScenarios)
        m_all.append({each.question, each.name, each.filePath, false, each.keywords.split(u' ', Qt::SkipEmptyParts),
                      each.stepCount, each.progressLabel, each.isDone});
    for (const RecentFileEntry& each : content.recentFiles)
        m_all.append({each.name, each.note, each.path, true});
    search({});
}

/// Returns true if every search term is in the entry's title or, with `includeNote`, in its note or topics.
bool EntryModel::matches(const Entry& entry, bool includeNote) const {
    return std::all_of(m_searchTerms.begin(), m_searchTerms.end(), [&](const QString& word) {
        const auto isTopic = [&word](const QString& topic) { return topic.startsWith(word, Qt::CaseInsensitive); };
        return hasWord(entry.title, word) ||
               (includeNote && (hasWord(entry.note, word) || std::ranges::any_of(entry.topics, isTopic)));
    });
}

void EntryModel::setShowsDemos(bool on) {
    m_showsDemos = on;
    search({});
}

int EntryModel::lessonCount() const {
    return static_cast<int>(std::ranges::count_if(m_all, [](const Entry& entry) { return entry.stepCount > 0; }));
}

int EntryModel::completedLessonCount() const {
    return static_cast<int>(std::ranges::count_if(m_all, &Entry::isDone));
}

int EntryModel::demoCount() const {
    return static_cast<int>(
        std::ranges::count_if(m_all, [](const Entry& entry) { return !entry.isFile && entry.stepCount == 0; }));
}

void EntryModel::search(const QString& text) {
    beginResetModel();
    m_searchTerms = text.split(u' ', Qt::SkipEmptyParts);
    m_shown.clear();
    const auto belongs = [this](const Entry& entry) {
        if (m_searchTerms.isEmpty()) return !entry.isFile && (entry.stepCount == 0) == m_showsDemos;
        return matches(entry, !entry.isFile);
    };
    std::ranges::copy_if(m_all, std::back_inserter(m_shown), belongs);
    std::ranges::stable_partition(m_shown, [this](const Entry& entry) { return matches(entry, false); });
    endResetModel();
}

/// Returns the scenario name if the search matched that instead of the question, and otherwise a lesson's length or
/// progress. Demos are labeled as such in search results.
QString EntryModel::noteOf(const Entry& entry) const {
    if (entry.isFile || !matches(entry, false)) return entry.note;
    if (entry.stepCount == 0) return m_searchTerms.isEmpty() ? QString() : tr("demo");
    return entry.progressLabel.isEmpty() ? tr("%n step(s)", nullptr, entry.stepCount) : entry.progressLabel;
}

int EntryModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_shown.size());
}

QVariant EntryModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Entry& entry = m_shown.at(index.row());
    switch (role) {
        case Qt::DisplayRole:
            return entry.title;
        case Qt::ToolTipRole:
            return entry.isFile ? QDir::toNativeSeparators(entry.path) : entry.title + u'\n' + entry.note;
        case Qt::AccessibleDescriptionRole:
        case NoteRole:
            return noteOf(entry);
        case PathRole:
            return entry.path;
        case EntryList::IconRole:
            return static_cast<int>(entry.isFile                    ? Icon::File
                                    : entry.stepCount == 0          ? Icon::Resume
                                    : entry.isDone                  ? Icon::Checkmark
                                    : entry.progressLabel.isEmpty() ? Icon::Question
                                                                    : Icon::InProgress);
        case IsFileRole:
            return entry.isFile;
        default:
            return {};
    }
}

}  // namespace qs::app

#include "moc_entry_model.cpp"
