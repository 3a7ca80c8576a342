#include "app/common/plain_text.h"

#include <QTextBoundaryFinder>
#include <algorithm>

namespace qs::app {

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

QString toWrappableText(const QString& text, qsizetype maxLength) {
    QString shortened = abbreviated(QString(text).remove(ZeroWidthSpace), maxLength);
    qsizetype linesLeft = maxLength / LineLength;
    const auto excess =
        std::ranges::find_if(std::as_const(shortened), [&](QChar c) { return isLineBreak(c) && --linesLeft == 0; });
    if (excess != shortened.cend()) shortened = shortened.left(excess - shortened.cbegin()) + u'…';

    QString out;
    QTextBoundaryFinder breaks(QTextBoundaryFinder::Line, shortened);
    for (qsizetype begin = 0, end = 0; (end = breaks.toNextBoundary()) > 0; begin = end) {
        for (qsizetype at = begin; at < end; ++at) {
            const QChar c = shortened.at(at);
            if (end - begin > MaxWordLength && at > begin && !c.isLowSurrogate()) out += ZeroWidthSpace;
            out += c;
        }
    }
    return out;
}

}  // namespace qs::app
