#include "app/gui/ui/widgets/code_snippet_box.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPainter>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSyntaxHighlighter>
#include <QTextBlock>
#include <QTimer>
#include <QtMath>
#include <algorithm>

#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/icon_button.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int CopiedMs = 1200;

class CodeHighlighter : public QSyntaxHighlighter {
public:
    explicit CodeHighlighter(QPlainTextEdit& editor) : QSyntaxHighlighter(editor.document()), m_editor(editor) {
        editor.installEventFilter(this);
    }

protected:
    void highlightBlock(const QString& text) override {
        static const QRegularExpression token(
            uR"((?<comment>(?:# |//|/\*).*)|(?<literal>"(?:\\.|[^"])*"|'[^']*'|(?<![\w.:])\d+\b(?!\.))|#include|\b(?:as|break|catch|char|class|const|continue|)"
            uR"(def|else|except|final|finally|for|from|if|import|in|int|new|not|public|return|static|struct|throws|try|void|while|with)\b)"_s);

        const Theme theme = themeOf(m_editor.palette());
        for (const QRegularExpressionMatch& match : token.globalMatch(text)) {
            QColor color = theme.accent;
            if (match.hasCaptured(u"comment")) {
                color = theme.mutedText;
            } else if (match.hasCaptured(u"literal")) {
                color = theme.statusOk;
            }
            setFormat(static_cast<int>(match.capturedStart()), static_cast<int>(match.capturedLength()), color);
        }
    }

    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() == QEvent::PaletteChange) QTimer::singleShot(0, this, &QSyntaxHighlighter::rehighlight);
        return false;
    }

private:
    const QPlainTextEdit& m_editor;
};

}  // namespace

void showAsCode(QPlainTextEdit& editor) {
    editor.setLineWrapMode(QPlainTextEdit::NoWrap);
    editor.setHorizontalScrollBarPolicy(Qt::ScrollBarAsNeeded);
    new CodeHighlighter(editor);
}

CodeSnippetBox::CodeSnippetBox() {
    setReadOnly(true);
    setTabChangesFocus(true);
    setFont(monospaceFont(font()));
    setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    connect(this, &QPlainTextEdit::textChanged, this, &CodeSnippetBox::updateHeight);
    updateHeight();
}

void CodeSnippetBox::resizeEvent(QResizeEvent* event) {
    QPlainTextEdit::resizeEvent(event);
    updateHeight();
}

/// A line that neither wraps nor scrolls is elided after the last word or address that fits.
void CodeSnippetBox::paintEvent(QPaintEvent* event) {
    const bool isCutOff = !horizontalScrollBar()->isVisible() && horizontalScrollBar()->maximum() != 0;
    if (hasFocus() || !isCutOff) return QPlainTextEdit::paintEvent(event);

    const QRect line = viewport()->rect().adjusted(4, 0, -4, 0);
    QString shown = fontMetrics().elidedText(toPlainText(), Qt::ElideRight, line.width());
    shown.replace(QRegularExpression(u"(?<=[, ])[^, ]*…$"_s), u"…"_s);
    QPainter(viewport()).drawText(line, Qt::AlignVCenter, shown);
}

void CodeSnippetBox::updateHeight() {
    const auto margin = static_cast<int>(document()->documentMargin());
    const int textHeight = qCeil(blockBoundingGeometry(document()->lastBlock()).bottom());
    const int scrollBarHeight =
        horizontalScrollBarPolicy() == Qt::ScrollBarAsNeeded ? horizontalScrollBar()->sizeHint().height() : 0;
    setFixedHeight(textHeight + margin + 1 + 2 * frameWidth() + scrollBarHeight);
}

CopyField::CopyField(const QString& name, const QString& title, Mode mode)
    : m_text(named(new CodeSnippetBox, name)),
      m_copy(makeIconButton(name + u"Copy"_s, Icon::Copy, tr("Copy: %1").arg(title), this)),
      m_mode(mode) {
    m_text->setAccessibleName(title);
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->viewport()->setAutoFillBackground(false);

    QHBoxLayout* row = hbox(this, NoMargins, {{m_text, 1}, m_copy, Stretch{}});
    row->setSpacing(2);
    if (mode == Mode::Labeled) row->insertWidget(0, muted(new Label(title + u' ')));
    if (mode == Mode::OneLine) m_text->setLineWrapMode(QPlainTextEdit::NoWrap);

    connect(m_copy, &QToolButton::clicked, this, [this] {
        QGuiApplication::clipboard()->setText(text());
        m_copy->setIcon(lineIcon(Icon::Checkmark));
        QTimer::singleShot(CopiedMs, m_copy, [this] { m_copy->setIcon(lineIcon(Icon::Copy)); });
    });
    onFontChange(this, [this] { setText(text(), m_text->placeholderText()); });
    setText({});
}

void CopyField::setText(const QString& newText, const QString& placeholder) {
    m_text->setFont(monospaceFont(uiFont(FontSize::Small)));
    m_text->setPlaceholderText(placeholder);
    if (newText != text()) m_text->setPlainText(newText);
    m_copy->setEnabled(!newText.isEmpty());

    // The button follows the text. A narrow field still shows the first address, which is enough to connect.
    constexpr int Margins = 12;
    const QString whole = newText.isEmpty() ? placeholder : newText;
    const QString first = whole.section(u',', 0, 0) + u",…"_s;
    const auto widthOf = [this](const QString& shown) {
        return m_text->fontMetrics().horizontalAdvance(shown) + Margins;
    };
    if (m_mode == Mode::OneLine) m_text->setMinimumWidth(widthOf(first));
    m_text->setMaximumWidth(std::max(widthOf(whole), m_text->minimumWidth()));
    if (m_mode == Mode::OneLine) setMaximumWidth(m_text->maximumWidth() + m_copy->width() + layout()->spacing());
}

}  // namespace qs::ui

#include "moc_code_snippet_box.cpp"
