#include "app/gui/ui/widgets/code_snippet_box.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPainter>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSyntaxHighlighter>
#include <QTextBlock>
#include <QTimer>
#include <QtMath>
#include <algorithm>

#include "app/gui/ui/style/theme.h"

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

CodeSnippetBox::CodeSnippetBox(QWidget* parent) : QPlainTextEdit(parent) {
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

QPushButton* CodeSnippetBox::makeCopyButton(const QString& tip) {
    // The button is wide enough for both of its labels.
    auto* copy = new QPushButton(tr("Copied"), parentWidget());
    const int copiedWidth = copy->sizeHint().width();
    copy->setText(tr("Copy"));
    copy->setMinimumWidth(std::max(copiedWidth, copy->sizeHint().width()));

    copy->setObjectName(objectName() + QStringLiteral("Copy"));
    copy->setToolTip(tip);
    copy->setAccessibleName(tip);
    copy->setAutoDefault(false);

    const auto refresh = [this, copy] { copy->setEnabled(!toPlainText().isEmpty()); };
    connect(this, &QPlainTextEdit::textChanged, copy, refresh);
    refresh();

    connect(copy, &QPushButton::clicked, this, [this, copy] {
        QGuiApplication::clipboard()->setText(toPlainText());
        copy->setText(tr("Copied"));
        QTimer::singleShot(CopiedMs, copy, [copy] { copy->setText(tr("Copy")); });
    });
    return copy;
}

}  // namespace qs::ui

#include "moc_code_snippet_box.cpp"
