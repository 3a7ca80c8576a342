#include "app/workspaces/start/start_entry_model.h"

#include <QDir>
#include <algorithm>

#include "app/ui/style/icons.h"

namespace qs::app {

namespace {

/// Returns true if a word in `text` starts with `word`. A Chinese search term matches at any position, because Chinese
/// has no spaces between words.
bool hasWord(const QString& text, const QString& word) {
    const auto isLatin = [](QChar c) { return c.isLetterOrNumber() && c.unicode() < 0x2E80; };
    for (qsizetype at = 0; (at = text.indexOf(word, at, Qt::CaseInsensitive)) >= 0; ++at)
        if (at == 0 || !isLatin(text.at(at - 1)) || !isLatin(text.at(at))) return true;
    return false;
}

}  // namespace

void StartEntryModel::setContent(const StartPageContent& content) {
    m_all.clear();
    for (const BuiltInScenarioEntry& each : content.builtInScenarios)
        m_all.append({each.question, each.name, each.filePath, false, each.keywords.split(u' ', Qt::SkipEmptyParts),
                      each.stepCount, each.progressLabel, each.isCompleted});
    for (const RecentFileEntry& each : content.recentFiles)
        m_all.append({each.name, each.detailsText, each.path, true});
    search({});
}

/// Returns true if every search term occurs in the entry's title. If `includeNote` is true, a term may also occur in
/// the entry's note or topics.
bool StartEntryModel::matches(const Entry& entry, bool includeNote) const {
    return std::all_of(m_searchTerms.begin(), m_searchTerms.end(), [&](const QString& word) {
        const auto isTopic = [&word](const QString& topic) { return topic.startsWith(word, Qt::CaseInsensitive); };
        return hasWord(entry.title, word) ||
               (includeNote && (hasWord(entry.note, word) || std::ranges::any_of(entry.topics, isTopic)));
    });
}

void StartEntryModel::setShowsDemos(bool on) {
    m_showsDemos = on;
    search({});
}

int StartEntryModel::lessonCount() const {
    return static_cast<int>(std::ranges::count_if(m_all, [](const Entry& entry) { return entry.stepCount > 0; }));
}

int StartEntryModel::completedLessonCount() const {
    return static_cast<int>(std::ranges::count_if(m_all, &Entry::isDone));
}

int StartEntryModel::demoCount() const {
    return static_cast<int>(
        std::ranges::count_if(m_all, [](const Entry& entry) { return !entry.isFile && entry.stepCount == 0; }));
}

void StartEntryModel::search(const QString& text) {
    beginResetModel();
    m_searchTerms = text.split(u' ', Qt::SkipEmptyParts);
    m_shown.clear();
    const auto belongs = [this](const Entry& entry) {
        if (m_searchTerms.isEmpty()) return !entry.isFile && (entry.stepCount == 0) == m_showsDemos;
        return matches(entry, !entry.isFile);
    };
    std::ranges::copy_if(m_all, std::back_inserter(m_shown), belongs);
    std::stable_partition(m_shown.begin(), m_shown.end(), [this](const Entry& entry) { return matches(entry, false); });
    endResetModel();
}

/// Returns an entry's secondary text, normally a lesson's length or progress. If the search matched the scenario name
/// instead of the title, returns the scenario name. In search results, demos are labeled as demos.
QString StartEntryModel::noteOf(const Entry& entry) const {
    if (entry.isFile || !matches(entry, false)) return entry.note;
    if (entry.stepCount == 0) return m_searchTerms.isEmpty() ? QString() : tr("demo");
    return entry.progressLabel.isEmpty() ? tr("%n step(s)", nullptr, entry.stepCount) : entry.progressLabel;
}

int StartEntryModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_shown.size());
}

QVariant StartEntryModel::data(const QModelIndex& index, int role) const {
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

#include "moc_start_entry_model.cpp"
