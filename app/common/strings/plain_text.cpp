#include "app/common/strings/plain_text.h"

#include <QRegularExpression>
#include <QTextBoundaryFinder>
#include <algorithm>

namespace qs {

namespace {

constexpr qsizetype MaxWordLength = 32;
constexpr qsizetype LineLength = 40;
constexpr QChar ZeroWidthSpace(0x200b);

bool isLineBreak(QChar c) {
    return c == u'\n' || c == QChar::LineSeparator;
}

}  // namespace

QString abbreviated(const QString& text, qsizetype maxLength) {
    if (text.size() <= maxLength) return text;

    QString head = text.left(maxLength / 2);
    QString tail = text.right(maxLength - head.size() - 1);
    if (!head.isEmpty() && head.back().isHighSurrogate()) head.chop(1);
    if (!tail.isEmpty() && tail.front().isLowSurrogate()) tail.remove(0, 1);
    return head + u'…' + tail;
}

QString toButtonText(const QString& name) {
    return abbreviated(name).simplified().replace(u'&', QLatin1String("&&"));
}

QString percentDecoded(const QString& name) {
    static const QRegularExpression strayPercent(QStringLiteral("%(?![0-9A-Fa-f]{2})"));
    if (!name.contains(u'%') || name.contains(strayPercent)) return name;

    const QByteArray bytes = QByteArray::fromPercentEncoding(name.toUtf8());
    const QString out = QString::fromUtf8(bytes);
    const bool isText =
        out.toUtf8() == bytes && std::ranges::all_of(out, [](QChar c) { return c.isPrint() || c.isSurrogate(); });
    return isText ? out : name;
}

QString toWrappableText(const QString& text, qsizetype maxLength) {
    // Limit the number of characters, and then the number of lines.
    QString shortened = abbreviated(QString(text).remove(ZeroWidthSpace), maxLength);
    qsizetype linesLeft = maxLength / LineLength;
    const auto excess =
        std::ranges::find_if(std::as_const(shortened), [&](QChar c) { return isLineBreak(c) && --linesLeft == 0; });
    if (excess != shortened.cend()) shortened = shortened.left(excess - shortened.cbegin()) + u'…';

    // Let a long word wrap after any character.
    QString out;
    QTextBoundaryFinder breaks(QTextBoundaryFinder::Line, shortened);
    qsizetype begin = 0;
    for (qsizetype end = breaks.toNextBoundary(); end > 0; end = breaks.toNextBoundary()) {
        const bool isLongWord = end - begin > MaxWordLength;
        for (qsizetype at = begin; at < end; ++at) {
            const QChar c = shortened.at(at);
            if (isLongWord && at > begin && !c.isLowSurrogate()) out += ZeroWidthSpace;
            out += c;
        }
        begin = end;
    }
    return out;
}

QString joinSentences(const QStringList& sentences) {
    return sentences.join(u' ').replace(QStringLiteral("。 "), QStringLiteral("。"));
}

QString shellCommand(QStringList words) {
    static const QRegularExpression plain(QStringLiteral(R"(\A[\w./:=,@+-]+\z)"));
    for (QString& word : words)
        if (!word.contains(plain)) word = u'\'' + QString(word).replace(u'\'', QStringLiteral(R"('\'')")) + u'\'';
    return words.join(u' ');
}

}  // namespace qs
