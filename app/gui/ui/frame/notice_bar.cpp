#include "app/gui/ui/frame/notice_bar.h"

#include <QAccessible>
#include <QEvent>
#include <QToolButton>
#include <algorithm>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int OneLineHeight = 32;
constexpr int TwoLineHeight = 36;
constexpr int NoticeMargin = 12;
constexpr int CloseButtonSize = 24;
constexpr int MinLineWidth = 120;
constexpr int MaxLineWidth = 400;  ///< A longer notice wraps to two lines.
constexpr int WrapSlack = 60;      ///< Space that word wrapping may leave unused on the first line.

QFont noticeFont() {
    return uiFont(FontSize::Small);
}

/// Elides the text so that it fits in two lines of the given width.
QString elideToTwoLines(const QString& text, int width) {
    const QFontMetrics metrics(noticeFont());

    const auto heightOf = [&](const QString& candidate, int available) {
        return metrics.boundingRect(QRect(0, 0, available, 10'000), Qt::TextWordWrap, candidate).height();
    };

    // Measure the height of one line, because Chinese text is taller than the font metrics report.
    const int line = heightOf(text, 100'000);
    const auto fits = [&](const QString& candidate) { return heightOf(candidate, width) <= 2 * line; };

    QString out = text;
    for (int available = 2 * width; !fits(out) && available > 0; available -= width / 16 + 1)
        out = elideWords(text, noticeFont(), available);
    return out;
}

}  // namespace

NoticeBar::NoticeBar(QWidget* parent)
    : QWidget(parent), m_close(makeToolButton(u"noticeClose"_s, {}, tr("Dismiss notice (Esc)"), this)) {
    setObjectName(u"notice"_s);

    m_close->setIcon(lineIcon(Icon::Close));
    m_close->setAutoRaise(true);
    m_close->setAccessibleName(tr("Dismiss notice"));
    m_close->hide();
    connect(m_close, &QToolButton::clicked, this, &NoticeBar::closeRequested);

    onFontChange(this, [this] {
        updateGeometry();
        updateLayout();
    });
    onEvent(this, QEvent::Resize, [this] { updateLayout(); });
    onToolTip(this, [this](QPoint position) { return noticeRect().contains(position) ? m_message : QString(); });
}

void NoticeBar::setNotice(const QString& message) {
    if (message == m_message) return;

    m_message = message;
    setAccessibleName(message);
    m_close->setVisible(!message.isEmpty());
    updateLayout();

    if (message.isEmpty()) return;
    QAccessibleEvent alert(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
}

bool NoticeBar::hasTwoLines() const {
    return height() >= scaled(TwoLineHeight);
}

int NoticeBar::textWidth() const {
    const int unwrapped = QFontMetrics(noticeFont()).horizontalAdvance(m_message) + 1;
    const bool wraps = hasTwoLines() && unwrapped > scaled(MaxLineWidth);
    return wraps ? unwrapped / 2 + scaled(WrapSlack) : unwrapped;
}

int NoticeBar::preferredWidth() const {
    return m_message.isEmpty() ? 0 : textWidth() + scaled(2 * NoticeMargin + CloseButtonSize);
}

bool NoticeBar::fitsIn(int width) const {
    const int available = width - scaled(2 * NoticeMargin + CloseButtonSize);
    return available >= scaled(MinLineWidth) && elideToTwoLines(m_message, available) == m_message;
}

QRect NoticeBar::noticeRect() const {
    const int boxWidth = std::min(width(), preferredWidth());
    const bool isLong =
        boxWidth < preferredWidth() || QFontMetrics(noticeFont()).horizontalAdvance(m_message) >= textWidth();
    const int boxHeight = std::min(height(), scaled(isLong ? TwoLineHeight : OneLineHeight));
    return {width() - boxWidth, (height() - boxHeight) / 2, boxWidth, boxHeight};
}

QSize NoticeBar::minimumSizeHint() const {
    return {0, scaled(TwoLineHeight)};
}

void NoticeBar::updateLayout() {
    const QRect box = noticeRect();
    const int side = scaled(CloseButtonSize);
    m_close->setIconSize({scaled(14), scaled(14)});
    m_close->setGeometry(box.right() + 1 - side - scaled(6), box.center().y() - side / 2 + 1, side, side);
    update();
}

void NoticeBar::paintEvent(QPaintEvent*) {
    if (m_message.isEmpty()) return;

    QPainter p(this);
    const Theme theme = themeOf(palette());
    const QRect box = noticeRect();
    paintRoundedBox(p, box, theme.surface, theme.mutedText);

    const QRect textRect = box.adjusted(scaled(NoticeMargin), 0, -scaled(NoticeMargin + CloseButtonSize), 0);
    drawText(p, noticeFont(), theme.text, textRect, Qt::AlignVCenter | Qt::TextWordWrap | Qt::TextDontClip,
             hasTwoLines() ? elideToTwoLines(m_message, textRect.width())
                           : elideWords(m_message, noticeFont(), textRect.width()));
}

}  // namespace qs::ui

#include "moc_notice_bar.cpp"
