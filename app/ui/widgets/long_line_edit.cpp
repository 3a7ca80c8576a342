#include "app/ui/widgets/long_line_edit.h"

#include <QKeyEvent>
#include <QMimeData>
#include <QPainter>
#include <QScrollBar>
#include <QStringTokenizer>
#include <algorithm>

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int TagProperty = QTextFormat::UserProperty;

constexpr QChar LineEnd = QChar::LineSeparator;
constexpr QChar BlockEnd = QChar::ParagraphSeparator;

/// Returns true if the logical line continues in the next block.
bool continuesInNextBlock(const QTextBlock& block) {
    return block.text().endsWith(LongLineEdit::ContinuationMark);
}

QString splitIntoChunks(const QString& text) {
    const bool sharesBlocks = text.size() > LongLineEdit::LargeTextMinLength;
    QString out;
    out.reserve(text.size() + 2 * (text.size() / LongLineEdit::ChunkLength) + 1);
    qsizetype block = 0;  // Start of the last block in `out`.
    for (QStringView line : QStringTokenizer(text, u'\n')) {
        // Qt treats both "\r" and "\r\n" as a single block separator.
        if (line.endsWith(u'\r') && line.end() != QStringView(text).end()) line.chop(1);
        if (sharesBlocks && out.size() > block && out.size() - block + line.size() <= LongLineEdit::ChunkLength) {
            out.back() = LineEnd;
        } else {
            block = out.size();
        }
        while (line.size() > LongLineEdit::ChunkLength) {
            const bool cutsPair = line[LongLineEdit::ChunkLength - 1].isHighSurrogate();
            const qsizetype length = LongLineEdit::ChunkLength - (cutsPair ? 1 : 0);
            out += line.first(length);
            out += LongLineEdit::ContinuationMark;
            out += u'\n';
            block = out.size();
            line = line.sliced(length);
        }
        out += line;
        out += u'\n';
    }
    out.chop(1);
    return out;
}

/// Rejoins the chunks of long lines and removes their continuation markers. A marker has no line break after it if the
/// user deleted that break.
QString joinChunks(QString raw) {
    QChar* out = raw.data();
    QChar last;
    for (const QChar c : std::as_const(raw)) {
        if (c != LongLineEdit::ContinuationMark && (c != BlockEnd || last != LongLineEdit::ContinuationMark))
            *out++ = c == BlockEnd || c == LineEnd ? QChar(u'\n') : c == QChar::Nbsp ? QChar(u' ') : c;
        last = c;
    }
    raw.truncate(out - raw.constData());
    return raw;
}

/// Calls `f` with the start position of every line in the block except the first.
template <class F>
void forEachInnerLine(const QTextBlock& block, const F& f) {
    const QString text = block.text();
    const int position = block.position();
    for (qsizetype end = text.indexOf(LineEnd); end >= 0; end = text.indexOf(LineEnd, end + 1))
        f(position + static_cast<int>(end) + 1);
}

/// Selects the part of the cursor's line that is in the current block: all of it if `wholeLine` is true, otherwise from
/// the cursor onward.
QTextCursor restOfLine(QTextCursor cursor, bool wholeLine) {
    const QString text = cursor.block().text();
    const int block = cursor.block().position();
    const int at = cursor.positionInBlock();
    const auto end = static_cast<int>(text.indexOf(LineEnd, at));
    cursor.setPosition(block + (wholeLine ? static_cast<int>(text.first(at).lastIndexOf(LineEnd)) + 1 : at));
    cursor.setPosition(block + (end < 0 ? static_cast<int>(text.size()) : end), QTextCursor::KeepAnchor);
    return cursor;
}

}  // namespace

LongLineEdit::LongLineEdit(QWidget* parent) : QPlainTextEdit(parent) {
    connect(document(), &QTextDocument::contentsChange, this, &LongLineEdit::updateLineCounts);
}

/// Sets the line counts of new blocks for the scroll bar, which otherwise assumes one line for each block that has
/// never been displayed.
void LongLineEdit::updateLineCounts(int position, int, int added) {
    if (added <= ChunkLength) return;
    for (QTextBlock at = document()->findBlock(position); at.isValid() && at.position() < position + added;
         at = at.next()) {
        int lines = 1;
        forEachInnerLine(at, [&lines](int) { ++lines; });
        at.setLineCount(lines);
    }
}

QString LongLineEdit::text() const {
    return joinChunks(document()->toRawText());
}

void LongLineEdit::setText(const QString& text) {
    setPlainText(splitIntoChunks(text));
}

void LongLineEdit::appendText(const QString& text) {
    appendPlainText(splitIntoChunks(text));
}

void LongLineEdit::replaceText(const QString& text, int tag) {
    // Store the caller's tag in every block, so that the tag survives the removal of any block. A new block inherits
    // the tag from the previous block.
    QTextBlockFormat format;
    format.setProperty(TagProperty, tag);
    QTextCursor all(document());
    all.beginEditBlock();
    all.select(QTextCursor::Document);
    all.removeSelectedText();
    all.setBlockFormat(format);
    all.insertText(splitIntoChunks(text));
    all.endEditBlock();
}

int LongLineEdit::tag() const {
    return document()->firstBlock().blockFormat().intProperty(TagProperty);
}

std::vector<int> LongLineEdit::lineStarts() const {
    std::vector<int> out{0};
    for (QTextBlock at = document()->begin(); at.isValid(); at = at.next()) {
        forEachInnerLine(at, [&out](int position) { out.push_back(position); });
        if (!continuesInNextBlock(at) || at == document()->lastBlock()) out.push_back(at.position() + at.length());
    }
    return out;
}

void LongLineEdit::moveCursorTo(int line, int column) {
    const std::vector<int> starts = lineStarts();
    const auto index = static_cast<std::size_t>(std::clamp(line, 1, static_cast<int>(starts.size()) - 1));
    int position = starts[index - 1] + std::max(column, 1) - 1;
    for (QTextBlock at = document()->findBlock(starts[index - 1]);
         continuesInNextBlock(at) && position >= at.position() + at.length() - 2; at = at.next())
        position += 2;  // Skip the marker and the line break.
    QTextCursor cursor(document());
    cursor.setPosition(std::min(position, starts[index] - 1));
    setTextCursor(cursor);
}

/// Moves the cursor in front of a continuation marker. Typing after the marker would turn the artificial line break
/// that follows it into a real one.
void LongLineEdit::stepBeforeMark() {
    QTextCursor cursor = textCursor();
    const auto beforeMark = [this](int position) {
        const QTextBlock block = document()->findBlock(position);
        return position == block.position() + block.length() - 1 && continuesInNextBlock(block) ? position - 1
                                                                                                : position;
    };
    const int anchor = beforeMark(cursor.anchor());
    const int position = beforeMark(cursor.position());
    if (anchor == cursor.anchor() && position == cursor.position()) return;
    cursor.setPosition(anchor);
    cursor.setPosition(position, QTextCursor::KeepAnchor);
    setTextCursor(cursor);
}

/// Moves the cursor past the artificial breaks in long lines, so that Backspace and Delete always remove a real
/// character.
void LongLineEdit::keyPressEvent(QKeyEvent* event) {
    if (!event->text().isEmpty() || event->key() == Qt::Key_Delete) stepBeforeMark();
    QTextCursor cursor = textCursor();
    const QTextBlock at = cursor.block();
    const bool isAtStart = cursor.atBlockStart() && continuesInNextBlock(at.previous());
    const bool isAtEnd = continuesInNextBlock(at) && cursor.positionInBlock() >= at.length() - 2;
    if (event->key() == Qt::Key_Backspace && isAtStart) cursor.setPosition(at.position() - 2);
    if (event->key() == Qt::Key_Delete && isAtEnd) cursor.setPosition(at.next().position());
    if (!textCursor().hasSelection()) setTextCursor(cursor);
    if (event->matches(QKeySequence::DeleteEndOfLine) && !isReadOnly() &&
        (continuesInNextBlock(at) || at.text().contains(LineEnd))) {
        QTextCursor end = textCursor();
        while (continuesInNextBlock(end.block()) && end.movePosition(QTextCursor::NextBlock)) {
        }
        QTextCursor rest = textCursor();
        rest.clearSelection();
        rest.setPosition(restOfLine(end, false).position(), QTextCursor::KeepAnchor);
        return rest.deleteChar();
    }
    // In an empty block, Qt would reset the format (which stores the tag) instead of inserting a line.
    if (event->matches(QKeySequence::InsertParagraphSeparator) && !isReadOnly()) {
        textCursor().insertBlock();
        return ensureCursorVisible();
    }
    QPlainTextEdit::keyPressEvent(event);
}

void LongLineEdit::inputMethodEvent(QInputMethodEvent* event) {
    if (!event->commitString().isEmpty()) stepBeforeMark();
    QPlainTextEdit::inputMethodEvent(event);
}

/// A triple-click selects one line, even if the line shares a block with others.
void LongLineEdit::mousePressEvent(QMouseEvent* event) {
    const QTextCursor at = cursorForPosition(event->pos());
    const int top = verticalScrollBar()->value();
    QPlainTextEdit::mousePressEvent(event);
    const QTextBlock block = at.block();
    const QTextCursor now = textCursor();
    const int end = block.position() + block.length() - (block.next().isValid() ? 0 : 1);
    const bool isBlock = now.anchor() == block.position() && now.position() == end;
    if (event->button() != Qt::LeftButton || !isBlock || !block.text().contains(LineEnd)) return;
    setTextCursor(restOfLine(at, true));
    verticalScrollBar()->setValue(top);
}

QMimeData* LongLineEdit::createMimeDataFromSelection() const {
    auto* out = new QMimeData;
    out->setText(joinChunks(textCursor().selectedText()));
    return out;
}

void LongLineEdit::insertFromMimeData(const QMimeData* source) {
    if (!source->hasText()) return;
    stepBeforeMark();
    // Make each paste a separate undo step. Qt merges adjacent insertions only if the document is marked as modified.
    document()->setModified(false);
    textCursor().insertText(splitIntoChunks(source->text().remove(ContinuationMark)));
    document()->setModified(false);
    ensureCursorVisible();
}

void LongLineEdit::paintEvent(QPaintEvent* event) {
    QPlainTextEdit::paintEvent(event);
    QPainter p(viewport());
    p.setPen(palette().color(QPalette::PlaceholderText));
    for (QTextBlock at = firstVisibleBlock(); at.isValid(); at = at.next()) {
        if (blockBoundingGeometry(at).translated(contentOffset()).top() > viewport()->height()) return;
        if (!continuesInNextBlock(at)) continue;
        QTextCursor end(at);
        end.movePosition(QTextCursor::EndOfBlock);
        const QRect caret = cursorRect(end);
        p.drawText(QPoint(caret.right(), caret.top() + fontMetrics().ascent()), u"↩"_s);
    }
}

}  // namespace qs::ui

#include "moc_long_line_edit.cpp"
