#include "app/common/strings/search_index.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "app/common/strings/search_terms.h"

namespace qs {

namespace {

// Whether a document fits. The values were chosen with the tuning questions in search_questions.txt of the tests.
/// The share of a question that a document must have to be about it.
constexpr double MinSubjectCoverage = 0.65;
/// The share that must then be in the title, the keywords or a label.
constexpr double MinSubjectHeadingCoverage = 0.4;
/// A document that is not about the question is related if one passage has nearly all of it, or the headings have half.
constexpr double MinRelatedCoverage = 0.9;
constexpr double MinRelatedHeadingCoverage = 0.45;
/// A term counts less outside the passage that has the other terms, because a long text has most words somewhere.
constexpr double ScatteredTermCredit = 0.5;
/// The weights of a question's terms, where one that no document has weighs 1.
constexpr double VagueTermWeight = 0.04;
constexpr double MaxKnownTermWeight = 0.55;
/// A document is also about a term that its body has this often, at the mean length.
constexpr double MinSubjectOccurrences = 4;

// The ranking.
constexpr double TitleMatchWeight = 6;
constexpr double KeywordMatchWeight = 3;
constexpr double LabelMatchWeight = 5;
constexpr double ContextMatchWeight = 2;
/// BM25's k1: the weighted count at which a term has half of its greatest effect.
constexpr double TermSaturation = 3;
/// BM25's b: how much less an occurrence counts in a long body.
constexpr double LengthPenalty = 0.75;
/// What a document gains if its title or a label has no other terms than those of the question.
constexpr double FocusedTitleBonus = 0.3;
/// A match is dropped if its score is below this share of the best one.
constexpr double MinScoreShare = 0.5;

constexpr qsizetype MinIncompleteWordLength = 3;
/// Among shorter words, one changed letter often gives another word.
constexpr qsizetype MinMistypedWordLength = 6;

/// Whether two words differ by one added, missing or changed letter, or by the order of two neighbors.
bool differByOneTypingError(QStringView a, QStringView b) {
    while (!a.isEmpty() && !b.isEmpty() && a.front() == b.front()) {
        a = a.sliced(1);
        b = b.sliced(1);
    }
    while (!a.isEmpty() && !b.isEmpty() && a.back() == b.back()) {
        a.chop(1);
        b.chop(1);
    }

    const bool areSwapped = a.size() == 2 && b.size() == 2 && a.front() == b.back() && a.back() == b.front();
    return areSwapped || (a.size() <= 1 && b.size() <= 1);
}

}  // namespace

QString lettersOf(const QString& text) {
    QString out;
    for (const QChar each : text.normalized(QString::NormalizationForm_KC))
        if (each.isLetterOrNumber()) out += each.toLower();
    return out;
}

SearchIndex::Terms SearchIndex::addTerms(const QString& text) {
    Terms out;
    for (const QString& word : searchWordsOf(text)) {
        if (!isChineseWord(word)) ++m_englishWords[word];

        for (const QString& term : searchTermsOfWord(word)) {
            if (!m_termIds.contains(term)) {
                m_termIds.insert(term, static_cast<int>(m_documentCounts.size()));
                m_documentCounts.push_back(0);
            }
            out.push_back(m_termIds.value(term));
        }
    }
    return out;
}

void SearchIndex::add(const SearchDocument& document) {
    std::set<int> distinct;
    const auto termsOf = [&](const QString& text) {
        Terms terms = addTerms(text);
        distinct.insert(terms.begin(), terms.end());
        return terms;
    };

    Document added{.titleLetters = lettersOf(document.title),
                   .title = termsOf(document.title),
                   .keywords = termsOf(document.keywords),
                   .context = termsOf(document.context),
                   .passages = {},
                   .weight = document.weight};
    for (const SearchDocument::Passage& passage : document.passages) {
        added.passages.push_back({.label = termsOf(passage.label), .text = termsOf(passage.text)});
        added.length += static_cast<double>(added.passages.back().text.size());
    }

    for (const int id : distinct)
        ++m_documentCounts.at(static_cast<std::size_t>(id));
    m_totalLength += added.length;
    m_documents.push_back(std::move(added));
}

/// The inverse document frequency, from 0 for a term of all documents to 1 for a term of none.
double SearchIndex::rarityOf(const QString& term) const {
    const int id = m_termIds.value(term, UnknownTerm);
    const int count = id == UnknownTerm ? 0 : m_documentCounts.at(static_cast<std::size_t>(id));
    const double total = static_cast<double>(m_documents.size()) + 1;
    return std::log(total / (count + 0.5)) / std::log(total / 0.5);
}

/// Most Chinese words have two characters. A pair that spans two words is rare, so this returns the most common pairs
/// that do not overlap. A character between them is dropped.
QStringList SearchIndex::splitChinese(const QString& run) const {
    struct Split {
        double cost = 0;
        QStringList pairs = {};
    };
    // An unknown pair costs 1, and is dropped only if it has a function character.
    const auto dropCostAt = [&run](qsizetype at) { return isFunctionCharacter(run.at(at)) ? 0.3 : 0.6; };

    Split beforePrevious;
    Split previous{.cost = dropCostAt(0)};
    for (qsizetype end = 2; end <= run.size(); ++end) {
        const QString pair = run.sliced(end - 2, 2);
        const Split withPair{beforePrevious.cost + rarityOf(pair), beforePrevious.pairs + QStringList{pair}};
        const Split withDrop{previous.cost + dropCostAt(end - 1), previous.pairs};
        beforePrevious = previous;
        previous = withPair.cost <= withDrop.cost ? withPair : withDrop;
    }
    return previous.pairs;
}

/// Returns the most common word that the user may have meant, or `word` if there is none.
QString SearchIndex::correctEnglish(const QString& word, bool mayBeIncomplete) const {
    const bool completes = mayBeIncomplete && word.size() >= MinIncompleteWordLength;
    const bool corrects = word.size() >= MinMistypedWordLength;

    QString best = word;
    int bestCount = 0;
    for (const auto& [known, count] : m_englishWords.asKeyValueRange()) {
        const bool isMeant = (completes && known.startsWith(word)) || (corrects && differByOneTypingError(known, word));
        if (!isMeant || count <= bestCount) continue;

        best = known;
        bestCount = count;
    }
    return best;
}

std::vector<SearchIndex::QuestionTerm> SearchIndex::termsOfQuestion(const QString& question) const {
    const QStringList words = searchWordsOf(question);
    QStringList terms;
    for (const QString& word : words) {
        const QStringList own = searchTermsOfWord(word);
        if (own.isEmpty()) continue;

        if (isChineseWord(own.first()) && word.size() > 1 && !isVagueTerm(word)) {
            terms << splitChinese(word);
        } else if (isChineseWord(word) || m_termIds.contains(own.first())) {
            terms << own;
        } else {
            terms << searchTermsOfWord(correctEnglish(word, &word == &words.last()));
        }
    }
    terms.removeDuplicates();

    std::vector<QuestionTerm> out;
    double total = 0;
    for (const QString& term : std::as_const(terms)) {
        // That a word is very rare here does not make it the subject. That it is missing suggests another subject.
        double weight = m_termIds.contains(term) ? std::min(rarityOf(term), MaxKnownTermWeight) : 1;
        if (isVagueTerm(term)) weight = VagueTermWeight;
        out.push_back({.id = m_termIds.value(term, UnknownTerm), .share = weight});
        total += weight;
    }
    for (QuestionTerm& term : out)
        term.share /= total;
    return out;
}

/// Returns how often the body would have the term if it had the mean length.
double SearchIndex::occurrencesIn(const Document& document, int term) const {
    double count = 0;
    for (const Passage& passage : document.passages)
        count += static_cast<double>(std::ranges::count(passage.text, term));

    const double meanLength = std::max(1.0, m_totalLength / static_cast<double>(m_documents.size()));
    return count / (1 - LengthPenalty + LengthPenalty * document.length / meanLength);
}

/// Returns the fit and the best passage, or nullopt if the document does not fit.
std::optional<SearchMatch> SearchIndex::fitOf(const Document& document,
                                              const std::vector<QuestionTerm>& question) const {
    using std::ranges::contains;
    struct Coverage {
        double total = 0;
        double inHeadings = 0;

        bool isSubject() const { return total >= MinSubjectCoverage && inHeadings >= MinSubjectHeadingCoverage; }
        auto rank() const { return std::pair(isSubject(), total + inHeadings); }
    };

    // What the document has of each term, whichever passage is chosen.
    std::vector<Coverage> credits;
    for (const QuestionTerm& term : question) {
        const double occurrences = occurrencesIn(document, term.id);
        Coverage& credit = credits.emplace_back();
        if (contains(document.title, term.id) || contains(document.keywords, term.id)) {
            credit = {.total = 1, .inHeadings = 1};
        } else if (contains(document.context, term.id)) {
            credit.total = 1;
        } else if (occurrences > 0) {
            credit = {.total = ScatteredTermCredit, .inHeadings = occurrences >= MinSubjectOccurrences ? 1.0 : 0.0};
        }
    }

    const auto coverageWith = [&](const Passage& passage) {
        Coverage out;
        for (std::size_t i = 0; i < question.size(); ++i) {
            const bool isInLabel = contains(passage.label, question[i].id);
            const bool isInPassage = isInLabel || contains(passage.text, question[i].id);
            out.total += question[i].share * (isInPassage ? 1 : credits[i].total);
            out.inHeadings += question[i].share * (isInLabel ? 1 : credits[i].inHeadings);
        }
        return out;
    };

    SearchMatch match;
    Coverage best = coverageWith({});
    for (std::size_t i = 0; i < document.passages.size(); ++i) {
        const Coverage coverage = coverageWith(document.passages[i]);
        if (coverage.rank() <= best.rank()) continue;

        best = coverage;
        match.passage = i;
    }

    const bool isRelated = best.total >= MinRelatedCoverage || best.inHeadings >= MinRelatedHeadingCoverage;
    if (!best.isSubject() && !isRelated) return std::nullopt;

    match.fit = best.isSubject() ? SearchMatch::Fit::Subject : SearchMatch::Fit::Related;
    return match;
}

double SearchIndex::scoreOf(const Document& document, const std::vector<QuestionTerm>& question) const {
    using std::ranges::contains;
    double score = 0;
    for (const QuestionTerm& term : question) {
        double inHeadings = 0;
        if (contains(document.context, term.id)) inHeadings = ContextMatchWeight;
        if (contains(document.keywords, term.id)) inHeadings = KeywordMatchWeight;
        if (contains(document.title, term.id)) inHeadings = TitleMatchWeight;

        for (const Passage& passage : document.passages)
            if (contains(passage.label, term.id)) inHeadings = std::max(inHeadings, LabelMatchWeight);

        const double weight = inHeadings + occurrencesIn(document, term.id);
        score += term.share * weight / (weight + TermSaturation);
    }

    const auto isAsked = [&question](int id) { return contains(question, id, &QuestionTerm::id); };
    const auto askedShareOf = [&isAsked](const Terms& name) {
        return static_cast<double>(std::ranges::count_if(name, isAsked)) /
               std::max(1.0, static_cast<double>(name.size()));
    };
    double focus = askedShareOf(document.title);
    for (const Passage& passage : document.passages)
        focus = std::max(focus, askedShareOf(passage.label));
    return document.weight * score * (1 + FocusedTitleBonus * focus * focus);
}

std::vector<SearchMatch> SearchIndex::find(const QString& question) const {
    // A pasted text must not block the window. No title is as long.
    constexpr qsizetype MaxQuestionLength = 200;
    if (m_documents.empty()) return {};

    const QString letters = lettersOf(question);
    const std::vector<QuestionTerm> terms = termsOfQuestion(question.left(MaxQuestionLength));

    std::vector<SearchMatch> out;
    for (std::size_t i = 0; i < m_documents.size(); ++i) {
        const Document& document = m_documents[i];
        const bool isTitle = !letters.isEmpty() && letters == document.titleLetters;
        std::optional<SearchMatch> match =
            isTitle ? SearchMatch{.fit = SearchMatch::Fit::Title} : fitOf(document, terms);
        if (!match) continue;

        match->document = i;
        match->score = scoreOf(document, terms);
        out.push_back(*match);
    }
    if (out.empty()) return out;

    std::ranges::stable_sort(out, std::greater(),
                             [](const SearchMatch& each) { return std::pair(each.fit, each.score); });
    const double minScore = MinScoreShare * out.front().score;
    std::erase_if(out, [minScore](const SearchMatch& each) {
        return each.fit != SearchMatch::Fit::Title && each.score < minScore;
    });
    return out;
}

}  // namespace qs
