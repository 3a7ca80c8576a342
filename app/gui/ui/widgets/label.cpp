#include "app/gui/ui/widgets/label.h"

#include <QHelpEvent>
#include <QPainter>
#include <QScrollArea>
#include <QStyle>
#include <QToolTip>

#include "app/common/strings/plain_text.h"
#include "app/gui/ui/style/fonts.h"

namespace qs::ui {

namespace {

constexpr qsizetype MaxLineLength = 400;
constexpr qsizetype MaxWrappedLength = 480;
constexpr qsizetype MaxScrolledLength = 8'000;

// Limits on the label's width, in average character widths.
constexpr int MaxMinimumColumns = 32;
constexpr int MaxPreferredColumns = 90;
constexpr int RewrittenColumns = 56;
constexpr int MinRewrittenColumns = 8;

}  // namespace

Label::Label(QWidget* parent) : Label(QString(), parent) {}

Label::Label(const QString& text, QWidget* parent) : QLabel(parent) {
    setTextFormat(Qt::PlainText);
    if (!text.isEmpty()) setText(text);
}

qsizetype Label::maxLength() const {
    if (!wordWrap()) return MaxLineLength;

    for (const QWidget* outer = this; !outer->isWindow(); outer = outer->parentWidget()) {
        if (qobject_cast<const QScrollArea*>(outer)) return MaxScrolledLength;
    }
    return MaxWrappedLength;
}

const QString& Label::shownText() const {
    if (const qsizetype limit = maxLength(); limit != m_sourceLimit || text() != m_source) {
        m_source = text();
        m_sourceLimit = limit;
        m_shown = wordWrap() ? toWrappableText(m_source, limit)
                             : abbreviated(m_source, limit).replace(u'\n', u' ').replace(QChar::LineSeparator, u' ');
    }
    return m_shown;
}

bool Label::isRewritten() const {
    return textFormat() == Qt::PlainText && shownText() != text();
}

bool Label::isElided() const {
    if (textFormat() != Qt::PlainText) return false;
    if (text().size() > maxLength()) return true;

    const int flags = buddy() ? Qt::TextShowMnemonic : 0;
    return !wordWrap() && fontMetrics().size(flags, shownText()).width() > contentsRect().width() + 1;
}

int Label::columns(int count) const {
    return count * fontMetrics().averageCharWidth();
}

QSize Label::sizeOfShownText(int width) const {
    const QMargins frame = contentsMargins() + margin();
    const QRect bounds = QRect(0, 0, width, QWIDGETSIZE_MAX).marginsRemoved(frame);
    return fontMetrics().boundingRect(bounds, wordWrap() ? Qt::TextWordWrap : 0, shownText()).size().grownBy(frame);
}

QSize Label::sizeHint() const {
    const QSize size = isRewritten() ? sizeOfShownText(columns(RewrittenColumns)) : QLabel::sizeHint();
    return size.boundedTo({columns(MaxPreferredColumns), size.height()});
}

QSize Label::minimumSizeHint() const {
    if (isRewritten()) return {columns(MinRewrittenColumns), fontMetrics().height() + 2 * margin()};

    const QSize size = QLabel::minimumSizeHint();
    return size.boundedTo({columns(MaxMinimumColumns), size.height()});
}

int Label::heightForWidth(int width) const {
    return isRewritten() ? sizeOfShownText(width).height() : QLabel::heightForWidth(width);
}

bool Label::event(QEvent* event) {
    const bool showsFullText = event->type() == QEvent::ToolTip && toolTip().isEmpty() && isElided();
    if (!showsFullText) return QLabel::event(event);

    QToolTip::showText(static_cast<QHelpEvent*>(event)->globalPos(), abbreviated(text(), MaxScrolledLength), this);
    return true;
}

void Label::paintEvent(QPaintEvent* event) {
    // Let QLabel paint the text if it is unmodified or has a selection, which only QLabel can draw.
    if (hasSelectedText() || !(isRewritten() || isElided())) return QLabel::paintEvent(event);

    QPainter painter(this);
    drawFrame(&painter);
    const QRect inside = contentsRect().marginsRemoved(QMargins() + margin());

    const QString shown = wordWrap() ? shownText() : elideWords(shownText(), font(), inside.width());
    if (shown.size() <= 3 && shown != shownText()) return;  // Such a remnant says nothing.
    const int flags =
        static_cast<int>(alignment()) | (wordWrap() ? Qt::TextWordWrap : 0) | (buddy() ? Qt::TextShowMnemonic : 0);
    style()->drawItemText(&painter, inside, flags, palette(), isEnabled(), shown, foregroundRole());
}

}  // namespace qs::ui
