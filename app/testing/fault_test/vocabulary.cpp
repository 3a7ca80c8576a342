#include "app/testing/fault_test/vocabulary.h"

#include <QDateTime>
#include <QSysInfo>
#include <algorithm>

#include "app/testing/test_run/value_pattern.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype SequenceDigits = 10;

/// A part of a text. Texts are Latin-1 here, which preserves arbitrary bytes.
struct Word {
    qsizetype start = 0;
    QString text;
    Wildcard type = Wildcard::Word;
    bool isHostName = false;
};

/// Returns the expression for this machine's name. A short name is too likely to be an ordinary word.
QString hostNameExpression() {
    constexpr qsizetype MinLength = 4;
    const QString name = QSysInfo::machineHostName();
    return name.size() >= MinLength ? QRegularExpression::escape(name) : u"(?!)"_s;
}

const QRegularExpression& wordExpression() {
    static const QRegularExpression expression = [] {
        const auto group = [](const QString& name, const QString& text) { return u"(?<%1>%2)"_s.arg(name, text); };
        const QString end = uR"((?![A-Za-z\d]))"_s;
        const QString number = u"(?!-)"_s + expressionOf(Wildcard::Number).pattern();

        const QStringList choices{group(u"host"_s, hostNameExpression()) + end,
                                  group(u"uuid"_s, expressionOf(Wildcard::Uuid).pattern()),
                                  group(u"time"_s, expressionOf(Wildcard::Time).pattern()),
                                  group(u"address"_s, expressionOf(Wildcard::Address).pattern()) + end,
                                  group(u"duration"_s, expressionOf(Wildcard::Duration).pattern()),
                                  group(u"number"_s, number) + end,
                                  group(u"hex"_s, uR"((?:0x)?[\da-fA-F]{8,})"_s) + end,
                                  uR"([A-Za-z\d]+)"_s};
        return QRegularExpression(choices.join(u'|'));
    }();
    return expression;
}

Word wordOf(const QRegularExpressionMatch& match) {
    Word out{.start = match.capturedStart(), .text = match.captured(), .isHostName = match.hasCaptured(u"host")};
    if (out.isHostName) out.type = Wildcard::Value;
    if (match.hasCaptured(u"uuid")) out.type = Wildcard::Uuid;
    if (match.hasCaptured(u"time")) out.type = Wildcard::Time;
    if (match.hasCaptured(u"address")) out.type = Wildcard::Address;
    if (match.hasCaptured(u"duration")) out.type = Wildcard::Duration;
    if (match.hasCaptured(u"number")) out.type = Wildcard::Number;
    if (match.hasCaptured(u"hex")) out.type = Wildcard::Hex;
    return out;
}

/// Returns true if the text ends with ten digits, of which the first are zeros.
bool endsLikeSequenceNumber(const QString& text) {
    constexpr std::int64_t Limit = 1'000'000;
    return sequenceSuffixOf(text.toStdString()).value_or(Limit) < Limit;
}

std::vector<Word> wordsOf(const QString& text) {
    std::vector<Word> out;
    for (const QRegularExpressionMatch& match : wordExpression().globalMatch(text)) {
        Word word = wordOf(match);
        // A server appends the sequence number directly to a name.
        const qsizetype nameLength = word.text.size() - SequenceDigits;
        if (nameLength > 0 && word.type != Wildcard::Uuid && endsLikeSequenceNumber(word.text)) {
            out.push_back({.start = word.start, .text = word.text.first(nameLength)});
            word = {.start = word.start + nameLength, .text = word.text.last(SequenceDigits), .type = Wildcard::Number};
        }
        out.push_back(word);
    }
    return out;
}

/// Replaces each word for which `wildcardFor` returns a text, and escapes the rest.
template <class WildcardFor>
QString replaceWords(const std::string& bytes, WildcardFor wildcardFor) {
    std::string out;
    std::size_t copied = 0;
    for (const Word& word : wordsOf(QString::fromLatin1(bytes))) {
        const std::string_view wildcard = wildcardFor(word);
        if (wildcard.empty()) continue;

        const auto start = static_cast<std::size_t>(word.start);
        out.append(escapePattern(std::string_view(bytes).substr(copied, start - copied))).append(wildcard);
        copied = start + static_cast<std::size_t>(word.text.size());
    }
    return QString::fromLatin1(out + escapePattern(std::string_view(bytes).substr(copied)));
}

std::string bytesOf(const QString& latin1) {
    return latin1.toLatin1().toStdString();
}

// --- Words that vary although all runs may agree

/// Returns true if the text has the date of the run, or a time of day within a minute of the run.
bool isDuringRun(const QString& text, const QDateTime& start, const ProgramHistory& run) {
    constexpr int SlackMs = 60'000;
    static const QRegularExpression clock(uR"(\d\d:\d\d)"_s);
    if (text.startsWith(start.date().toString(Qt::ISODate))) return true;

    const QTime time = QTime::fromString(clock.match(text).captured(), u"HH:mm"_s);
    const int offsetMs = start.time().msecsTo(time);
    return time.isValid() && offsetMs >= -SlackMs && offsetMs <= run.endTime.ms() + SlackMs;
}

bool isCurrentTime(const Word& word, const ProgramHistory& run) {
    const QDateTime start = QDateTime::fromMSecsSinceEpoch(run.startUnixMs);
    if (word.type == Wildcard::Time)
        return isDuringRun(word.text, start, run) || isDuringRun(word.text, start.toUTC(), run);

    constexpr double SecondsPerDay = 86'400;
    const auto isNow = [&](double unitsPerSecond) {
        const double seconds = word.text.toDouble() / unitsPerSecond;
        return std::abs(seconds - static_cast<double>(start.toSecsSinceEpoch())) < SecondsPerDay;
    };
    return word.text.size() >= SequenceDigits && std::ranges::any_of(std::array{1.0, 1e3, 1e6, 1e9}, isNow);
}

/// A small zxid, which only the other protocols have, cannot be told from an ordinary number.
bool isIdentifier(const Word& word, const ProgramHistory& run) {
    const auto isKnown = [&](int base) {
        const std::uint64_t value = word.text.toULongLong(nullptr, base);
        return value > UINT32_MAX && run.identifiers.contains(value);
    };
    return isKnown(10) || isKnown(16);
}

bool isSequenceNumber(const Word& word, const ProgramHistory& run, bool includesShortForm) {
    bool isInteger = false;
    const std::int64_t value = word.text.toLongLong(&isInteger);
    if (!isInteger || !run.sequenceNumbers.contains(value)) return false;
    return includesShortForm || word.text.size() == SequenceDigits;
}

bool isAlwaysVariable(const Word& word, const ProgramHistory& run, const Vocabulary::Rules& rules) {
    if (word.isHostName) return rules.hostNameVaries;
    if (word.type == Wildcard::Duration && rules.durationsVary) return true;
    return isCurrentTime(word, run) || isIdentifier(word, run) ||
           isSequenceNumber(word, run, rules.sequenceNumbersVary);
}

}  // namespace

Vocabulary::Vocabulary(const std::vector<ProgramHistory>& runs, const TextsOfRun& textsOf, const Rules& rules) {
    for (const ProgramHistory& run : runs) {
        QSet<QString> words;
        for (const std::string& text : textsOf(run)) {
            for (const Word& word : wordsOf(QString::fromLatin1(text)))
                if (!isAlwaysVariable(word, run, rules)) words.insert(word.text);
        }

        const bool isFirst = &run == &runs.front();
        m_constantWords = isFirst ? words : m_constantWords & words;
    }
}

std::string Vocabulary::patternOf(const std::string& bytes, Precision precision) const {
    if (precision == Precision::Text && !bytes.empty()) return std::string(toString(Wildcard::Text));

    QString out = replaceWords(bytes, [&](const Word& word) -> std::string_view {
        if (m_constantWords.contains(word.text)) return {};
        const bool mayContainSpace = word.type == Wildcard::Time || word.type == Wildcard::Duration;
        if (precision == Precision::Types || mayContainSpace) return toString(word.type);
        if (precision == Precision::Values) return toString(Wildcard::Value);

        const bool isAlphanumeric = word.type >= Wildcard::Number && !word.text.contains(u'.');
        return toString(isAlphanumeric ? Wildcard::Word : word.type);
    });

    static const QRegularExpression variableValue(uR"([^"',; \t\n]*(?<!\\)<value>[^"',; \t\n]*)"_s);
    if (precision == Precision::Values) out.replace(variableValue, u"<value>"_s);
    return bytesOf(out);
}

std::string Vocabulary::roleOf(const std::string& path) const {
    QString out = replaceWords(path, [this](const Word& word) -> std::string_view {
        if (m_constantWords.contains(word.text)) return {};
        return word.text.size() == SequenceDigits && endsLikeSequenceNumber(word.text) ? "#" : "*";
    });

    // A random name may or may not contain punctuation.
    static const QRegularExpression adjacentWildcards(uR"((?<!\\)\*(?:[-_+.]*\*)*#?)"_s);
    return bytesOf(out.replace(adjacentWildcards, u"*"_s));
}

std::string guessPattern(const std::string& bytes) {
    constexpr qsizetype MinVariableDigits = 4;  // Ports and process IDs have that many.
    return bytesOf(replaceWords(bytes, [](const Word& word) -> std::string_view {
        const bool isShortNumber = word.type == Wildcard::Number && word.text.size() < MinVariableDigits;
        if (word.type == Wildcard::Word || isShortNumber) return {};
        return toString(word.type);
    }));
}

}  // namespace qs::testing
