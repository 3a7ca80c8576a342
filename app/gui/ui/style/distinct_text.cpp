#include "app/gui/ui/style/distinct_text.h"

#include <QAbstractItemView>
#include <QFontMetricsF>
#include <QRegularExpression>
#include <algorithm>

#include "app/gui/ui/style/fonts.h"

namespace qs::ui {

namespace {

constexpr QChar Ellipsis = u'…';
constexpr int MaxDifferences = 4;
/// The number of characters that are kept from a difference on, if there is room.
constexpr qsizetype DifferenceLength = 8;

/// Returns the characters at the `differences` and at both ends, with an ellipsis for each part in between.
QString excerptOf(const QString& text, const QList<qsizetype>& differences, qsizetype context) {
    const qsizetype length = std::min(context + 1, DifferenceLength);

    // The beginning does not end in a few letters of a word.
    qsizetype head = context / 2;
    while (head > 0 && text[head].isLetter() && text[head - 1].isLetter())
        --head;
    if (context / 2 - head >= DifferenceLength) head = context / 2;

    const auto isKept = [&](qsizetype at) {
        const auto isNear = [&](qsizetype difference) {
            return at >= difference - length / 4 && at < difference + length;
        };
        return at < head || at >= text.size() - context / 2 || std::ranges::any_of(differences, isNear);
    };

    QString out;
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (isKept(text[at].isLowSurrogate() ? at - 1 : at)) {
            out += text[at];
        } else if (!out.endsWith(Ellipsis)) {
            out += Ellipsis;
        }
    }
    return out;
}

/// Returns the longest excerpt that fits, or else the shortest.
QString fittingExcerpt(const QString& text, const QList<qsizetype>& differences, const QFont& font, qreal width) {
    const QFontMetricsF metrics(font);
    qsizetype fitting = 0;
    for (qsizetype tooLong = text.size(); tooLong - fitting > 1;) {
        const qsizetype middle = (fitting + tooLong) / 2;
        (metrics.horizontalAdvance(excerptOf(text, differences, middle)) <= width ? fitting : tooLong) = middle;
    }
    return excerptOf(text, differences, fitting);
}

}  // namespace

bool canStandFor(const QString& elided, const QString& text) {
    const QList<QStringView> parts = QStringView(elided).split(Ellipsis);
    if (parts.size() == 1) return elided == text;
    if (!text.startsWith(parts.first())) return false;

    qsizetype at = parts.first().size();
    for (const QStringView part : parts.sliced(1, parts.size() - 2)) {
        at = text.indexOf(part, at);
        if (at < 0) return false;
        at += part.size();
    }
    return QStringView(text).sliced(at).endsWith(parts.last());
}

QString elideAmong(const QString& text, const QStringList& others, const QFont& font, qreal width,
                   Qt::TextElideMode mode) {
    QString out = elideCell(text, font, width, mode);

    // Plain words are better left out than cut.
    static const QRegularExpression nameOrPath(QStringLiteral(R"([/\d]|\S{20})"));
    if (!text.contains(nameOrPath)) return out;

    QList<qsizetype> differences;
    while (out != text && differences.size() < MaxDifferences) {
        const auto firstDifference = [&text](const QString& other) {
            return std::min<qsizetype>(std::ranges::mismatch(text, other).in1 - text.begin(), text.size() - 1);
        };
        const auto rival = std::ranges::find_if(others, [&](const QString& other) {
            return other != text && canStandFor(out, other) && !differences.contains(firstDifference(other));
        });
        if (rival == others.end()) break;

        differences << firstDifference(*rival);
        out = fittingExcerpt(text, differences, font, width);
    }
    return out;
}

QStringList visibleTextsInColumn(const QAbstractItemView& view, const QModelIndex& cell, int role) {
    QStringList out;
    const int x = std::clamp(view.visualRect(cell).center().x(), 0, std::max(view.viewport()->width() - 1, 0));
    for (QModelIndex each = view.indexAt({x, 0}); each.isValid();) {
        out << each.data(role).toString();

        const int nextY = view.visualRect(each).bottom() + 2;
        const QModelIndex next = nextY < view.viewport()->height() ? view.indexAt({x, nextY}) : QModelIndex();
        each = next == each ? QModelIndex() : next;
    }
    return out;
}

QString elideInColumn(const QString& text, const QStyleOptionViewItem& cell, const QFont& font, qreal width,
                      Qt::TextElideMode mode, int role) {
    const auto* view = qobject_cast<const QAbstractItemView*>(cell.widget);
    const bool fits = QFontMetricsF(font).horizontalAdvance(text) <= width;
    if (fits || !view || !cell.index.isValid()) return elideCell(text, font, width, mode);

    return elideAmong(text, visibleTextsInColumn(*view, cell.index, role), font, width, mode);
}

}  // namespace qs::ui
