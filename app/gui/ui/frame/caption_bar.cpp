#include "app/gui/ui/frame/caption_bar.h"

#include <QAbstractButton>
#include <QAction>
#include <algorithm>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/tooltip_refresh.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int BarMargin = 16;
constexpr int LinkGap = 8;
constexpr int TitleGap = 8;
/// Do not clip: a line of mixed Chinese and Latin text is taller than the font metrics report.
constexpr int TextFlags = Qt::AlignVCenter | Qt::TextDontClip;

/// A button that looks like a link in running text.
class CaptionLink : public QAbstractButton {
public:
    explicit CaptionLink(QWidget* parent) : QAbstractButton(parent) {
        setFocusPolicy(Qt::TabFocus);
        setCursor(Qt::PointingHandCursor);
        setAttribute(Qt::WA_Hover);
    }

    QSize sizeHint() const override { return {fontMetrics().horizontalAdvance(text()), fontMetrics().height()}; }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        if (hasFocus()) p.fillRect(rect(), palette().color(QPalette::Midlight));

        QFont shown = font();
        shown.setUnderline(underMouse() || hasFocus());
        drawText(p, shown, palette().color(QPalette::Link), rect(), TextFlags, text());
    }
};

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

CaptionBar::CaptionBar(QAction* explain, QWidget* parent)
    : QWidget(parent), m_textArea(new QWidget(this)), m_link(named(new CaptionLink(m_textArea), u"sentenceWhy"_s)) {
    setObjectName(u"sentenceBar"_s);
    setAccessibleName(tr("Caption"));
    hbox(this, {BarMargin, 0, BarMargin, 0}, {{m_textArea, 1}})->setSpacing(12);

    m_link->setEnabled(false);
    if (explain) {
        const auto followAction = [this, explain] {
            m_link->setEnabled(explain->isEnabled());
            m_link->setText(explain->iconText());
            m_link->setToolTip(explain->toolTip());
            updateText();
        };
        connect(explain, &QAction::changed, this, followAction);
        connect(m_link, &QAbstractButton::clicked, explain, &QAction::trigger);
        followAction();
    }

    followFont(this, [this] { updateAppearance(); });
    onEvent(m_textArea, QEvent::Resize, [this] { updateText(); });
    onToolTip(this, [this](QPoint position) {
        if (!textRect().contains(position)) return QString();
        return u"%1 %2\n\n%3"_s.arg(m_caption.title, m_caption.description, m_caption.explanation).trimmed();
    });
}

void CaptionBar::updateAppearance() {
    setFixedHeight(scaled(Height));
    updateText();
}

bool CaptionBar::showsLink() const {
    return m_allowsLink && m_link->isEnabled() && m_caption != CaptionContent();
}

void CaptionBar::updateText() {
    update();
    m_link->setVisible(showsLink());
    if (!showsLink()) return;

    // The link follows the last word, and starts the second line only if the first one is full.
    const QList<TextRun> runs = layOutText();
    const auto leftOfLink = [](const TextRun& run) {
        return run.text.isEmpty() ? run.box.x() : run.box.x() + run.box.width() + scaled(LinkGap);
    };
    const TextRun& firstLine = runs.at(runs.size() - 2);
    const int linkWidth = QFontMetrics(firstLine.font).horizontalAdvance(m_link->text());
    const bool endsFirstLine = runs.last().text.isEmpty() && leftOfLink(firstLine) + linkWidth <= textRect().width();

    const TextRun& before = endsFirstLine ? firstLine : runs.last();
    m_link->setFont(before.font);
    m_link->setGeometry(leftOfLink(before), before.box.y(), m_link->sizeHint().width(), before.box.height());
}

void CaptionBar::setCaption(const CaptionContent& caption) {
    if (caption == m_caption) return;

    m_caption = caption;
    setAccessibleDescription(
        QStringList{caption.title, caption.description, caption.explanation}.join(u' ').simplified());
    updateText();
    refreshToolTip(*this);
}

void CaptionBar::setRunQuestion(const QString& question) {
    if (question == m_question) return;
    m_question = question;
    updateText();
}

void CaptionBar::setTally(QWidget* tally) {
    tally->setContentsMargins(BarMargin, 0, 0, 0);
    layout()->addWidget(tally);
}

void CaptionBar::setLinkVisible(bool visible) {
    m_allowsLink = visible;
    updateText();
}

QRect CaptionBar::textRect() const {
    return QRect(m_textArea->x(), 0, m_textArea->width(), height());
}

QList<CaptionBar::TextRun> CaptionBar::layOutText() const {
    // A question takes a separate line. Three lines fit only in smaller fonts.
    const QRect box = textRect();
    const bool hasQuestion = !m_question.isEmpty();
    const int unwrappedWidth = QFontMetrics(boldFont(FontSize::Caption)).horizontalAdvance(m_caption.title) +
                               scaled(TitleGap) +
                               QFontMetrics(uiFont(FontSize::Caption)).horizontalAdvance(m_caption.description);
    const FontSize size = hasQuestion && unwrappedWidth > box.width() ? FontSize::Body : FontSize::Caption;
    const QFont bold = boldFont(size);
    const QFont plain = uiFont(size);
    const QString link = showsLink() ? m_link->text() : QString();
    const int explanationWidth = QFontMetrics(uiFont(FontSize::Body)).horizontalAdvance(m_caption.explanation + link);
    const bool isExplanationLong = explanationWidth + scaled(LinkGap) >= box.width();
    const QFont small = uiFont(hasQuestion || isExplanationLong ? FontSize::Small : FontSize::Body);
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
    const int linkWidth =
        showsLink() ? scaled(LinkGap) + QFontMetrics(secondFont).horizontalAdvance(m_link->text()) : 0;

    // The lines are centered vertically as one block. An empty second line counts, so that the headline does not jump.
    const int gap = scaled(hasQuestion ? 1 : 4);
    const int questionHeight = hasQuestion ? QFontMetrics(questionFont).height() + gap : 0;
    const int firstHeight = QFontMetrics(plain).height() + gap;
    int y = (height() - questionHeight - firstHeight - QFontMetrics(secondFont).height()) / 2;

    QList<TextRun> out;
    const auto add = [&](const QString& text, const QFont& font, QPalette::ColorRole color, int x) {
        const QFontMetrics metrics(font);
        out.append({text, font, color, QRect(x, y, metrics.horizontalAdvance(text), metrics.height())});
    };

    if (hasQuestion) add(elideWords(m_question, questionFont, box.width()), questionFont, QPalette::Link, 0);
    y += questionHeight;
    add(title, bold, QPalette::Text, 0);
    add(firstLine, plain, QPalette::Text, indent);
    y += firstHeight;
    add(fitSentences(secondLine, box.width() - linkWidth, secondFont), secondFont,
        overflows ? QPalette::Text : QPalette::PlaceholderText, 0);
    return out;
}

void CaptionBar::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = themeOf(palette());
    p.fillRect(rect(), theme.surface);
    p.fillRect(0, 0, width(), 1, theme.border);

    for (const TextRun& run : layOutText())
        drawText(p, run.font, palette().color(run.color), run.box.translated(textRect().x(), 0), TextFlags, run.text);
}

}  // namespace qs::ui

#include "moc_caption_bar.cpp"
