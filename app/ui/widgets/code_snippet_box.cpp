#include "app/ui/widgets/code_snippet_box.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QTextBlock>
#include <QTimer>
#include <algorithm>
#include <cmath>

#include "app/ui/style/theme.h"

namespace qs::app {

namespace {

constexpr int CopiedMs = 1200;

}  // namespace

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

void CodeSnippetBox::updateHeight() {
    const auto margin = static_cast<int>(document()->documentMargin());
    const auto text = static_cast<int>(std::ceil(blockBoundingGeometry(document()->lastBlock()).bottom()));
    setFixedHeight(text + margin + 1 + 2 * frameWidth());
}

QPushButton* CodeSnippetBox::makeCopyButton(const QString& tip) {
    auto* copy = new QPushButton(tr("Copied"), parentWidget());
    const int longer = copy->sizeHint().width();
    copy->setText(tr("Copy"));
    copy->setMinimumWidth(std::max(longer, copy->sizeHint().width()));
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

}  // namespace qs::app

#include "moc_code_snippet_box.cpp"
