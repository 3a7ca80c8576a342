// Finds the documents that answer a question in plain English or Chinese, or finds that none does.
//
// Whether a document fits, and how it ranks, are separate decisions. A score only says that one document is better than
// another, so some document always has the best one. A document fits if it has most of the question, where a rare word
// counts more than a common one, and a word that no document has counts most. Those that fit are ranked by BM25F
// (Robertson and Zaragoza, "The Probabilistic Relevance Framework", 2009).
#pragma once

#include <QHash>
#include <QMap>
#include <QStringList>
#include <cstdint>
#include <optional>
#include <vector>

namespace qs {

struct SearchDocument {
    /// A paragraph, or a row of a table.
    struct Passage {
        QString label;  ///< What the passage describes, such as the first cell of its row. May be empty.
        QString text;
    };

    QString title;
    QString keywords = {};  ///< Other words for what the document is about.
    QString context = {};   ///< The title of the chapter or the page that contains the document.
    std::vector<Passage> passages = {};
    double weight = 1;  ///< Multiplies the score. It does not decide whether the document fits.
};

struct SearchMatch {
    /// From the weakest to the strongest.
    enum class Fit : std::uint8_t {
        Related,  ///< The document only mentions the question's words, or is about only a part of it.
        Subject,  ///< The document, or a passage with a label, is about the question.
        Title,    ///< The question is the title, apart from case, spaces and punctuation.
    };

    std::size_t document = 0;  ///< In the order of SearchIndex::add().
    Fit fit = Fit::Related;
    /// The passage that adds most to the title and the keywords, or nullopt if none adds anything.
    std::optional<std::size_t> passage = {};
    double score = 0;
};

/// Returns the letters and digits of a text in lowercase, by which two spellings of a title are compared.
QString lettersOf(const QString& text);

class SearchIndex {
public:
    void add(const SearchDocument& document);
    bool isEmpty() const { return m_documents.empty(); }

    /// Returns the documents that fit, the best first. An English word that no document has may have one typing error,
    /// and the last one may be incomplete.
    std::vector<SearchMatch> find(const QString& question) const;

private:
    /// Indexes into m_documentCounts.
    using Terms = std::vector<int>;
    static constexpr int UnknownTerm = -1;

    struct Passage {
        Terms label;
        Terms text;
    };
    struct Document {
        QString titleLetters;
        Terms title;
        Terms keywords;
        Terms context;
        std::vector<Passage> passages;
        double weight = 1;
        double length = 0;  ///< The number of terms in the passages.
    };
    struct QuestionTerm {
        int id = UnknownTerm;
        double share = 0;  ///< Of the whole question. The shares add up to 1.
    };

    Terms addTerms(const QString& text);
    double rarityOf(const QString& term) const;
    QStringList splitChinese(const QString& run) const;
    QString correctEnglish(const QString& word, bool mayBeIncomplete) const;
    std::vector<QuestionTerm> termsOfQuestion(const QString& question) const;
    double occurrencesIn(const Document& document, int term) const;
    std::optional<SearchMatch> fitOf(const Document& document, const std::vector<QuestionTerm>& question) const;
    double scoreOf(const Document& document, const std::vector<QuestionTerm>& question) const;

    std::vector<Document> m_documents;
    QHash<QString, int> m_termIds;
    std::vector<int> m_documentCounts;  ///< For each term, how many documents have it.
    QMap<QString, int> m_englishWords;  ///< How often each word occurs, as it is spelled.
    double m_totalLength = 0;
};

}  // namespace qs
