#include "app/common/strings/search_terms.h"

#include <QFile>
#include <QHash>
#include <QRegularExpression>
#include <QSet>
#include <algorithm>

namespace qs {

using namespace Qt::StringLiterals;

namespace {

/// Removes the endings of inflections. The result need not be a word.
QString stemOf(QString word) {
    static const QRegularExpression ending(
        u"(?<=...)(at(e[ds]?|ing|ions?)|ions?|ability|able|en(cy|ts?)|ing|e[ds]?|ies|y|(?<!s)s)$"_s);
    word.remove(ending);
    if (word.size() > 3 && word.back() == word.at(word.size() - 2)) word.chop(1);
    return word;
}

/// The contents of search_words.txt.
struct SearchVocabulary {
    QHash<QString, QString> terms;  ///< The term of each word, which is empty for a stop word.
    QSet<QString> vagueTerms;
    QString functionCharacters;
    QRegularExpression chineseWords;  ///< Matches the Chinese words, which no spaces separate in a text.
};

SearchVocabulary readSearchVocabulary() {
    SearchVocabulary out;
    QStringList chinese;
    QFile file(u":/scenarios/search_words.txt"_s);
    const QByteArray text = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    for (const QString& line : QString::fromUtf8(text).split(u'\n', Qt::SkipEmptyParts)) {
        if (line.startsWith(u'#')) continue;

        const QStringList words = line.split(u' ', Qt::SkipEmptyParts);
        const QString& first = words.first();
        if (first == u"+") {
            out.functionCharacters += words.sliced(1).join(QString());
            continue;
        }

        for (const QString& word : words.sliced(1)) {
            if (isChineseWord(word)) chinese << word;
            if (first == u"~") {
                out.vagueTerms << stemOf(word);
            } else {
                out.terms[word] = first == u"-" ? QString() : stemOf(first);
            }
        }
    }

    std::ranges::sort(chinese, std::greater(), &QString::size);
    out.chineseWords.setPattern(u'(' + chinese.join(u'|') + u')');
    return out;
}

const SearchVocabulary& searchVocabulary() {
    static const SearchVocabulary vocabulary = readSearchVocabulary();
    return vocabulary;
}

}  // namespace

bool isChineseWord(const QString& word) {
    return word.front().script() == QChar::Script_Han;
}

QStringList searchWordsOf(const QString& text) {
    static const QRegularExpression wordPattern(uR"([a-z0-9]+|[\x{4e00}-\x{9fff}]+)"_s);

    // A Chinese input method may type full-width letters and digits.
    QString separated = text.normalized(QString::NormalizationForm_KC).toLower();
    separated.replace(searchVocabulary().chineseWords, uR"( \1 )"_s);

    QStringList out;
    for (const QRegularExpressionMatch& match : wordPattern.globalMatch(separated))
        out << match.captured();
    return out;
}

QStringList searchTermsOfWord(const QString& word) {
    const auto known = searchVocabulary().terms.constFind(word);
    if (known != searchVocabulary().terms.cend()) return known->isEmpty() ? QStringList() : QStringList{*known};
    if (!isChineseWord(word)) return {stemOf(word)};
    if (word.size() == 1 && isFunctionCharacter(word.front())) return {};

    QStringList out;
    for (qsizetype at = 0; at == 0 || at + 1 < word.size(); ++at)
        out << word.mid(at, 2);
    return out;
}

QStringList searchTermsOf(const QString& text) {
    QStringList out;
    for (const QString& word : searchWordsOf(text))
        out << searchTermsOfWord(word);
    return out;
}

bool isVagueTerm(const QString& term) {
    return (term.size() == 1 && isChineseWord(term)) || searchVocabulary().vagueTerms.contains(term);
}

bool isFunctionCharacter(QChar character) {
    return searchVocabulary().functionCharacters.contains(character);
}

}  // namespace qs
