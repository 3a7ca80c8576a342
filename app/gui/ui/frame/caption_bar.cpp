#include "app/gui/ui/frame/caption_bar.h"

#include <QAction>
#include <QHelpEvent>
#include <QPushButton>
#include <QToolButton>
#include <QToolTip>
#include <algorithm>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/tooltip_refresh.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int BarMargin = 16;
constexpr int StepButtonSize = 32;
constexpr int TitleGap = 8;
/// Do not clip: a line of mixed Chinese and Latin text is taller than the font metrics report.
constexpr int TextFlags = Qt::AlignVCenter | Qt::TextDontClip;

/// Returns the offset just past the sentence that starts at `from`, or the text length for the last sentence.
qsizetype endOfSentence(const QString& text, qsizetype from) {
    for (qsizetype i = from; i < text.size(); ++i) {
        if (text.at(i) == u'。') return i + 1;
        if (text.at(i) == u'.' && i + 1 < text.size() && text.at(i + 1) == u' ') return i + 1;
    }
    return text.size();
}

}  // namespace

QString fitSentences(const QString& text, int width, const QFont& font) {
    const QFontMetrics metrics(font);
    if (metrics.horizontalAdvance(text) <= width) return text;

    qsizetype fits = 0;
    for (qsizetype end = endOfSentence(text, 0); end < text.size(); end = endOfSentence(text, end)) {
        if (metrics.horizontalAdvance(text.left(end)) > width) break;
        fits = end;
    }
    return fits > 0 ? text.left(fits) : elideWords(text, font, width - 2);
}

QString firstLineOf(const QString& text, int width, const QFont& font) {
    const QFontMetrics metrics(font);
    QString sentences = fitSentences(text, width, font);
    if (!sentences.isEmpty() && text.startsWith(sentences)) return sentences;

    // Returns the offset just past the last `mark` that fits on the line, or 0 if there is none.
    const auto breakAfter = [&](const QString& mark) {
        qsizetype out = 0;
        for (qsizetype at = text.indexOf(mark); at >= 0; at = text.indexOf(mark, at + 1)) {
            const qsizetype end = at + mark.size();
            if (metrics.horizontalAdvance(text.left(end).trimmed()) > width) break;
            out = end;
        }
        return out;
    };

    const qsizetype clauseEnd = std::max(breakAfter(u"; "_s), breakAfter(u"；"_s));
    const bool restFits = clauseEnd > 0 && metrics.horizontalAdvance(text.mid(clauseEnd)) <= width;
    const qsizetype end = restFits ? clauseEnd : std::max({clauseEnd, breakAfter(u" "_s), breakAfter(u"，"_s)});
    return text.left(end).trimmed();
}

CaptionBar::CaptionBar(const Actions& actions, QWidget* parent) : QWidget(parent), m_textArea(new QWidget(this)) {
    setObjectName(u"sentenceBar"_s);
    setAccessibleName(tr("Caption"));
    m_textArea->setAttribute(Qt::WA_TransparentForMouseEvents);

    hbox(this, {BarMargin, 0, BarMargin, 0}, {m_leftButtons, {m_textArea, 1}, m_rightButtons})->setSpacing(12);
    QHBoxLayout* left = hbox(m_leftButtons, NoMargins, {});
    QHBoxLayout* right = hbox(m_rightButtons, NoMargins, {});
    left->setSpacing(4);

    if (actions.back) left->addWidget(makeStepButton(actions.back, u"sentenceBack"_s));
    if (actions.forward) left->addWidget(makeStepButton(actions.forward, u"sentenceForward"_s));
    if (actions.pauseAtCaptions) left->addWidget(makeStepButton(actions.pauseAtCaptions, u"sentenceStops"_s));
    if (actions.goLive) right->addWidget(makeGoLiveButton(actions.goLive));
    if (actions.explain) right->addWidget(makeButton(actions.explain, u"sentenceWhy"_s));

    setButtonsVisible(true);
    updateAppearance();
    onFontChange(this, [this] { updateAppearance(); });
}

QToolButton* CaptionBar::makeStepButton(QAction* action, const QString& name) {
    auto* button = makeToolButton(name, {}, {}, this);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonIconOnly);
    button->setAutoRaise(true);
    button->setAccessibleName(action->iconText());
    return button;
}

QAbstractButton* CaptionBar::makeButton(QAction* action, const QString& name) {
    auto* button = named(new QPushButton(action->icon(), action->iconText(), this), name);
    button->setFocusPolicy(Qt::TabFocus);

    const auto refresh = [button, action] {
        button->setEnabled(action->isEnabled());
        button->setText(action->iconText());
        button->setToolTip(action->toolTip());
    };

    connect(action, &QAction::changed, button, refresh);
    connect(button, &QAbstractButton::clicked, action, &QAction::trigger);
    refresh();
    return button;
}

/// Creates the "Go to live" button. The button keeps its space while hidden, so the layout does not shift.
QAbstractButton* CaptionBar::makeGoLiveButton(QAction* action) {
    QAbstractButton* button = makeButton(action, u"sentencePresent"_s);
    keepSpaceWhenHidden(*button);

    const auto refresh = [button, action] { button->setVisible(action->isEnabled()); };
    connect(action, &QAction::changed, button, refresh);
    refresh();
    return button;
}

void CaptionBar::updateAppearance() {
    setFixedHeight(scaled(Height));

    const int side = scaled(StepButtonSize);
    for (auto* step : findChildren<QToolButton*>()) {
        step->setFixedSize(side, side);
        step->setIconSize({scaled(20), scaled(20)});
    }
    update();
}

void CaptionBar::setCaption(const CaptionContent& caption) {
    if (caption == m_caption) return;

    m_caption = caption;
    setAccessibleDescription(
        QStringList{caption.title, caption.description, caption.explanation}.join(u' ').simplified());
    update();
    refreshToolTip(*this);
}

void CaptionBar::setRunQuestion(const QString& question) {
    if (question == m_question) return;
    m_question = question;
    update();
}

void CaptionBar::setTally(QWidget* tally) {
    m_tally = tally;
    tally->setContentsMargins(BarMargin, 0, 0, 0);
    layout()->addWidget(tally);
}

void CaptionBar::setButtonsVisible(bool visible) {
    for (QWidget* buttons : {m_leftButtons, m_rightButtons})
        buttons->setVisible(visible && buttons->layout()->count() > 0);
    update();
}

QRect CaptionBar::textRect() const {
    return QRect(m_textArea->x(), 0, m_textArea->width(), height());
}

void CaptionBar::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = themeOf(palette());
    p.fillRect(rect(), theme.surface);
    p.fillRect(0, 0, width(), 1, theme.border);
    if (m_tally && m_tally->isVisible()) p.fillRect(m_tally->x(), height() / 6, 1, height() * 2 / 3, theme.border);

    // A question takes a separate line. Three lines fit only in smaller fonts.
    const QRect box = textRect();
    const bool hasQuestion = !m_question.isEmpty();
    const int unwrappedWidth = QFontMetrics(boldFont(FontSize::Caption)).horizontalAdvance(m_caption.title) +
                               scaled(TitleGap) +
                               QFontMetrics(uiFont(FontSize::Caption)).horizontalAdvance(m_caption.description);
    const FontSize size = hasQuestion && unwrappedWidth > box.width() ? FontSize::Body : FontSize::Caption;
    const QFont bold = boldFont(size);
    const QFont plain = uiFont(size);
    const QFont small = uiFont(hasQuestion ? FontSize::Small : FontSize::Body);
    const QFont questionFont = boldFont(FontSize::Small);

    const QString title = elideWords(m_caption.title, bold, box.width());
    const int indent = title.isEmpty() ? 0 : QFontMetrics(bold).horizontalAdvance(title) + scaled(TitleGap);
    const QString firstLine = firstLineOf(m_caption.description, box.width() - indent, plain);

    // Text that overflows the first line replaces the explanation on the second line.
    const QString overflow =
        m_caption.description.startsWith(firstLine) ? m_caption.description.mid(firstLine.size()).trimmed() : QString();
    const bool overflows = !overflow.isEmpty();
    const QString& secondLine = overflows ? overflow : m_caption.explanation;
    const QFont& secondFont = overflows ? plain : small;

    // The lines are centered vertically as one block.
    const int gap = scaled(hasQuestion ? 1 : 4);
    const int questionHeight = hasQuestion ? QFontMetrics(questionFont).height() + gap : 0;
    const int firstHeight = QFontMetrics(plain).height();
    const int secondHeight = secondLine.isEmpty() ? 0 : gap + QFontMetrics(secondFont).height();
    int y = (height() - questionHeight - firstHeight - secondHeight) / 2;
    const auto draw = [&](const QFont& font, const QColor& color, const QString& text, int x) {
        drawText(p, font, color, QRect(box.x() + x, y, box.width() - x, QFontMetrics(font).height()), TextFlags, text);
    };

    if (hasQuestion) draw(questionFont, theme.accent, elideWords(m_question, questionFont, box.width()), 0);
    y += questionHeight;
    draw(bold, theme.text, title, 0);
    draw(plain, theme.text, firstLine, indent);
    if (secondLine.isEmpty()) return;

    y += firstHeight + gap;
    draw(secondFont, overflows ? theme.text : theme.mutedText, fitSentences(secondLine, box.width(), secondFont), 0);
}

bool CaptionBar::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);

    const auto* help = static_cast<QHelpEvent*>(event);
    if (!textRect().contains(help->pos())) return QWidget::event(event);

    const QString fullText =
        u"%1 %2\n\n%3"_s.arg(m_caption.title, m_caption.description, m_caption.explanation).trimmed();
    QToolTip::showText(help->globalPos(), fullText, this);
    return true;
}

}  // namespace qs::ui

#include "moc_caption_bar.cpp"
