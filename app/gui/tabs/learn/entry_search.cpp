#include "app/gui/tabs/learn/entry_search.h"

#include <QRegularExpression>

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype MaxSearchResults = 12;

double searchWeightOf(const LessonEntry& entry, bool startsChapter) {
    /// Most sections of the guide are about the product, so a lesson that matches nearly as well is the better answer.
    constexpr double GuideWeight = 0.75;
    /// The notes of the workshops mention every subject, but explain how to do little.
    constexpr double WorkshopNotesWeight = 0.4;
    /// Exercises and demos expect the student to know their subject already.
    constexpr double PracticeWeight = 0.85;
    /// Many lessons match a broad question equally well. The first of a chapter is the one to start with.
    constexpr double IntroductionWeight = 1.1;

    if (entry.isInGuide()) return entry.filePath.startsWith(u"/workshops.md") ? WorkshopNotesWeight : GuideWeight;
    if (!entry.isLesson() || entry.isExercise) return PracticeWeight;
    return startsChapter ? IntroductionWeight : 1;
}

/// The first cell of a row is its label.
SearchDocument::Passage passageOfGuideLine(const QString& line) {
    return {.label = line.contains(u'\t') ? line.section(u'\t', 0, 0) : QString(), .text = line};
}

/// Only the quoted texts of a scenario are for the student. Every scenario has much the same commands.
SearchDocument::Passage passageOfScenarioLine(const QString& line) {
    static const QRegularExpression quoted(u"\"(?:[^\"\\\\]|\\\\.)*\""_s);
    SearchDocument::Passage out;
    for (const QRegularExpressionMatch& match : quoted.globalMatch(line))
        out.text += match.captured();
    return out;
}

}  // namespace

void EntrySearch::add(const LessonEntry& entry, const QString& context) {
    const bool startsChapter = m_entries.isEmpty() || m_entries.last().chapter != entry.chapter;
    SearchDocument document{.title = entry.question,
                            .keywords = entry.keywords,
                            .context = context,
                            .weight = searchWeightOf(entry, startsChapter)};
    for (const QString& line : entry.text.split(u'\n'))
        document.passages.push_back(entry.isInGuide() ? passageOfGuideLine(line) : passageOfScenarioLine(line));

    // A lesson defines its terms, and the first one also stands for its chapter. A section's term is only its page.
    QStringList topics = entry.isInGuide() ? QStringList() : entry.terms;
    if (entry.isLesson() && startsChapter) topics << context;
    document.keywords += u' ' + topics.join(u' ');
    for (const QString& topic : std::as_const(topics))
        document.passages.push_back({.label = topic, .text = {}});

    m_index.add(document);
    m_entries << entry;
}

QList<EntrySearch::Result> EntrySearch::find(const QString& question) const {
    QList<Result> out;
    for (const SearchMatch& match : m_index.find(question)) {
        if (out.size() == MaxSearchResults) break;

        const LessonEntry& entry = m_entries.at(static_cast<qsizetype>(match.document));
        Result result{.entry = entry, .isAboutQuestion = match.fit != SearchMatch::Fit::Related};
        if (match.passage) result.passage = entry.text.split(u'\n').value(static_cast<qsizetype>(*match.passage));
        out << result;
    }
    return out;
}

}  // namespace qs::tabs
