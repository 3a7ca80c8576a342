#include "app/gui/tabs/learn/choice_button.h"

#include <algorithm>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"

namespace qs::tabs {

namespace {

constexpr int MinChoiceHeight = 38;
constexpr int ChoicePadding = 7;  ///< Above and below the text.
constexpr int IndicatorSize = 18;
constexpr int IndicatorMargin = 16;  ///< Between the frame and the indicator.
constexpr int IndicatorSpacing = 12;
constexpr int MarkSize = 18;
constexpr int ChoiceTextFlags = Qt::TextWordWrap | Qt::AlignLeft | Qt::AlignVCenter;

}  // namespace

ChoiceButton::ChoiceButton(const QString& label) {
    setText(label);
    setShortcut({});  // An ampersand in a lesson's text is not a mnemonic.
    setCheckable(true);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);

    // The text wraps differently at a new width.
    ui::onEvent(this, QEvent::Resize, [this] { setFixedHeight(sizeHint().height()); });
}

void ChoiceButton::setVerdict(Verdict verdict) {
    m_verdict = verdict;

    QString description;
    if (verdict == Verdict::Correct) description = tr("correct");
    if (verdict == Verdict::Incorrect) description = tr("incorrect");
    setAccessibleDescription(description);
    update();
}

/// Returns the text rectangle. Space for the check mark or cross is always reserved, so that grading does not reflow
/// the text.
QRect ChoiceButton::textBox(const QRect& whole) const {
    const int left = ui::scaled(IndicatorMargin + IndicatorSize + IndicatorSpacing);
    return whole.adjusted(left, 0, -ui::scaled(IndicatorSpacing + MarkSize), 0);
}

QSize ChoiceButton::sizeHint() const {
    const QRect bounds = textBox(QRect(0, 0, std::max(width(), ui::scaled(200)), 1 << 16));
    const int textHeight =
        QFontMetrics(ui::uiFont(ui::FontSize::Body)).boundingRect(bounds, ChoiceTextFlags, text()).height();
    return {ui::scaled(200), std::max(ui::scaled(MinChoiceHeight), textHeight + 2 * ui::scaled(ChoicePadding))};
}

void ChoiceButton::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);

    const Theme theme = ui::themeOf(palette());
    const bool isCorrect = m_verdict == Verdict::Correct;
    const bool isIncorrect = m_verdict == Verdict::Incorrect;
    const bool isHighlighted = isCorrect || isIncorrect || isChecked();

    QColor mark = theme.accent;
    QColor fill = theme.surface;
    if (isCorrect) {
        mark = theme.statusOk;
        fill = theme.okTint;
    } else if (isIncorrect) {
        mark = theme.statusError;
        fill = theme.errorTint;
    } else if (isChecked()) {
        fill = theme.selectionBackground;
    } else if (underMouse() && isEnabled()) {
        fill = theme.raisedSurface;
    }

    ui::paintRoundedBox(p, rect(), fill, isHighlighted ? mark : theme.controlBorder, isHighlighted ? 2 : 1);
    if (hasFocus()) ui::paintRoundedBox(p, rect().adjusted(3, 3, -3, -3), Qt::transparent, theme.accent, 1);

    const int side = ui::scaled(IndicatorSize);
    const QRectF circle(ui::scaled(IndicatorMargin), (height() - side) / 2.0, side, side);
    ui::drawEllipse(p, QPen(isChecked() ? mark : theme.mutedText, 1.6), Qt::NoBrush, circle.adjusted(1, 1, -1, -1));
    if (isChecked()) ui::drawCircle(p, Qt::NoPen, mark, circle.center(), side * 0.26);

    const QRect textRect = textBox(rect());
    ui::drawText(p, ui::uiFont(ui::FontSize::Body), theme.text, textRect, ChoiceTextFlags, text());

    if (!isCorrect && !isIncorrect) return;
    const int size = ui::scaled(MarkSize);
    ui::paintIcon(p, isCorrect ? ui::Icon::Checkmark : ui::Icon::Close,
                  QRectF(textRect.right() + 2, (height() - size) / 2.0, size, size), mark);
}

}  // namespace qs::tabs

#include "moc_choice_button.cpp"
