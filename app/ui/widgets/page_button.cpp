#include "app/ui/widgets/page_button.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>
#include <QtMath>

#include "app/ui/style/flat_style.h"
#include "app/ui/style/theme.h"
#include "app/ui/style/type.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int ButtonHeight = 44;
constexpr int LowButtonHeight = 32;
constexpr int ButtonPadding = 16;
constexpr int MinPadding = 6;  ///< beside a text in the middle that needs the room
constexpr int ButtonGap = 8;   ///< between icon, text and note
constexpr int ButtonIconSide = 18;

int widthOf(const QFont& font, const QString& text) {
    return qCeil(QFontMetricsF(font).horizontalAdvance(text));
}

}  // namespace

PageButton::PageButton(const QString& plainText, QWidget* parent) : QPushButton(parent) {
    setPlainText(plainText);
    setFont(typeFont(Type::Button));
    setAutoDefault(true);  // Enter presses the button
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

QString PageButton::plainText() const {
    return text().replace(u"&&"_s, u"&"_s);
}

void PageButton::setPlainText(const QString& plainText) {
    if (plainText != this->plainText()) setText(QString(plainText).replace(u'&', u"&&"_s));
}

void PageButton::setLineIcon(Icon icon) {
    if (m_icon == icon) return;
    m_icon = icon;
    update();
    updateGeometry();
}

void PageButton::setPrimary(bool primary) {
    m_primary = primary;
    update();
}

void PageButton::setLow(bool low) {
    if (low == m_low) return;
    m_low = low;
    updateGeometry();
}

int PageButton::usualHeight() const {
    return scaled(m_low ? LowButtonHeight : ButtonHeight);
}

void PageButton::setNote(const QString& note) {
    if (note == m_note) return;
    m_note = note;
    update();
    setFont(typeFont(note.isEmpty() ? Type::Button : Type::Text));
    updateGeometry();
}

/// Width of all but the text.
int PageButton::besideText() const {
    const int icon = m_icon ? scaled(ButtonIconSide + ButtonGap) : 0;
    const int note = m_note.isEmpty() ? 0 : scaled(ButtonGap) + widthOf(typeFont(Type::Small), m_note);
    return 2 * scaled(ButtonPadding) + icon + note;
}

/// Greatest width of the text.
int PageButton::room() const {
    return width() - besideText() + (m_note.isEmpty() ? 2 * scaled(ButtonPadding - MinPadding) : 0);
}

bool PageButton::isElided() const {
    return widthOf(font(), plainText()) > room();
}

/// A button with a note has the name of a file, which may have any length.
QSize PageButton::sizeHint() const {
    if (!m_note.isEmpty()) return minimumSizeHint();
    return {besideText() + widthOf(font(), plainText()), usualHeight()};
}

QSize PageButton::minimumSizeHint() const {
    return {besideText() + widthOf(font(), u"…"_s), usualHeight()};
}

bool PageButton::event(QEvent* event) {
    if (event->type() == QEvent::ToolTip && isElided() && toolTip().isEmpty()) {
        QToolTip::showText(static_cast<QHelpEvent*>(event)->globalPos(), plainText(), this);
        return true;
    }
    return QPushButton::event(event);
}

void PageButton::paintEvent(QPaintEvent*) {
    const Theme theme = themeOf(palette());
    QPainter painter(this);
    const bool filled = m_primary && isEnabled();
    const QColor ink = filled        ? theme.onAccent
                       : isEnabled() ? theme.text
                                     : palette().color(QPalette::Disabled, QPalette::ButtonText);
    QColor fill = isDown() ? theme.soft : underMouse() ? theme.raised : theme.surface;
    if (filled) fill = isDown() || underMouse() ? theme.accent.darker(106) : theme.accent;
    if (!isEnabled()) fill = theme.background;
    const QColor line = isEnabled() ? theme.edge : theme.border;
    paintPlate(painter, rect(), fill, filled ? fill : hasFocus() ? theme.accent : line, hasFocus() ? 2 : 1);
    if (filled && hasFocus()) paintPlate(painter, rect().adjusted(3, 3, -3, -3), Qt::transparent, ink, 2);

    const int above = height() - usualHeight();
    if (above > 0) paintIllustration(painter, QRectF(0, scaled(ButtonGap), width(), above));
    QRect inside = rect().adjusted(scaled(ButtonPadding), above, -scaled(ButtonPadding), 0);
    if (!m_note.isEmpty()) {
        painter.setFont(typeFont(Type::Small));
        painter.setPen(theme.muted);
        painter.drawText(inside, Qt::AlignRight | Qt::AlignVCenter, m_note);
    }
    const QString shown = isElided() ? fontMetrics().elidedText(plainText(), Qt::ElideMiddle, room()) : plainText();
    if (m_note.isEmpty()) inside.adjust((width() - besideText() - widthOf(font(), shown)) / 2, 0, 0, 0);
    if (m_icon) {
        const int side = scaled(ButtonIconSide);
        paintIcon(painter, *m_icon, QRect(inside.left(), inside.center().y() - side / 2, side, side), ink);
        inside.adjust(side + scaled(ButtonGap), 0, 0, 0);
    }
    painter.setFont(font());
    painter.setPen(ink);
    painter.drawText(inside, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextDontClip, shown);
}

}  // namespace qs::app

#include "moc_page_button.cpp"
