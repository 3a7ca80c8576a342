// Turns English and Chinese text into the terms that the search compares, with the vocabulary in search_words.txt.
#pragma once

#include <QStringList>

namespace qs {

/// Returns the lowercase English words of a text, and its runs of Chinese characters. A Chinese word of the vocabulary
/// is a run of its own.
QStringList searchWordsOf(const QString& text);

/// Returns the terms of one of searchWordsOf(): the stem of an English word, or each pair of adjacent Chinese
/// characters. Synonyms give the same term. Words such as "what" give none.
QStringList searchTermsOfWord(const QString& word);

/// Returns the terms of all words of a text.
QStringList searchTermsOf(const QString& text);

/// Whether a term says little about the subject of a question, as "explain" or a single Chinese character does.
bool isVagueTerm(const QString& term);

/// Whether a Chinese character is often a word of its own that only serves the grammar, as "in" and "can" do.
bool isFunctionCharacter(QChar character);

/// Whether a word or a term starts with a Chinese character. It must not be empty.
bool isChineseWord(const QString& word);

}  // namespace qs
