#include "app/workspaces/learn/choice_button.h"

#include <QPainter>
#include <algorithm>

#include "app/ui/style/flat_style.h"
#include "app/ui/style/icons.h"
#include "app/ui/style/theme.h"
#include "app/ui/style/type.h"

namespace qs::app {

namespace {

constexpr int MinChoiceHeight = 48;
constexpr int ChoicePadding = 14;  ///< above and below the words
constexpr int CircleSide = 18;
constexpr int BesideCircle = 16;  ///< between frame and circle
constexpr int AfterCircle = 12;
constexpr int MarkSide = 18;
constexpr int ChoiceText = Qt::TextWordWrap | Qt::AlignLeft | Qt::AlignVCenter;

}  // namespace

ChoiceButton::ChoiceButton(const QString& label, QWidget* parent) : QAbstractButton(parent) {
    setText(label);
    setShortcut({});  // An ampersand in a lesson's text is not a mnemonic.
    setCheckable(true);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void ChoiceButton::setVerdict(Verdict verdict) {
    m_verdict = verdict;
    setAccessibleDescription(verdict == Verdict::Right   ? tr("correct")
                             : verdict == Verdict::Wrong ? tr("incorrect")
                                                         : QString());
    update();
}

/// The words have the same room with and without a mark, so that a verdict moves nothing.
QRect ChoiceButton::textBox(const QRect& whole) const {
    const int left = scaled(BesideCircle + CircleSide + AfterCircle);
    return whole.adjusted(left, 0, -scaled(AfterCircle + MarkSide), 0);
}

QSize ChoiceButton::sizeHint() const {
    const QRect room = textBox(QRect(0, 0, std::max(width(), scaled(200)), 1 << 16));
    const int textHeight = QFontMetrics(typeFont(Type::Text)).boundingRect(room, ChoiceText, text()).height();
    return {scaled(200), std::max(scaled(MinChoiceHeight), textHeight + 2 * scaled(ChoicePadding))};
}

/// The height follows from the width, which decides how many lines the words take.
void ChoiceButton::resizeEvent(QResizeEvent* event) {
    QAbstractButton::resizeEvent(event);
    setFixedHeight(sizeHint().height());
}

void ChoiceButton::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Theme theme = themeOf(palette());
    const bool right = m_verdict == Verdict::Right;
    const bool wrong = m_verdict == Verdict::Wrong;
    const QColor mark = right ? theme.good : wrong ? theme.bad : theme.accent;
    const bool stands = right || wrong || isChecked();
    QColor fill = right ? theme.goodSoft : wrong ? theme.badSoft : isChecked() ? theme.soft : theme.surface;
    if (!stands && underMouse() && isEnabled()) fill = theme.raised;
    paintPlate(p, rect(), fill, stands ? mark : theme.edge, stands ? 2 : 1);
    if (hasFocus()) paintPlate(p, rect().adjusted(3, 3, -3, -3), Qt::transparent, theme.accent, 1);

    const int side = scaled(CircleSide);
    const QRectF circle(scaled(BesideCircle), (height() - side) / 2.0, side, side);
    p.setBrush(Qt::NoBrush);
    p.setPen(QPen(isChecked() ? mark : theme.muted, 1.6));
    p.drawEllipse(circle.adjusted(1, 1, -1, -1));
    if (isChecked()) {
        p.setPen(Qt::NoPen);
        p.setBrush(mark);
        p.drawEllipse(circle.center(), side * 0.26, side * 0.26);
    }
    p.setFont(typeFont(Type::Text));
    p.setPen(theme.text);
    const QRect textRect = textBox(rect());
    p.drawText(textRect, ChoiceText, text());
    if (!right && !wrong) return;
    const int size = scaled(MarkSide);
    paintIcon(p, right ? Icon::Tick : Icon::Close, QRectF(textRect.right() + 2, (height() - size) / 2.0, size, size),
              mark);
}

}  // namespace qs::app

#include "moc_choice_button.cpp"
