#include "app/gui/views/znodes/editor/znode_data_edit.h"

#include <QFontDatabase>
#include <QKeyEvent>
#include <QMimeData>
#include <QPainter>
#include <QRegularExpression>
#include <QSignalBlocker>
#include <QStringTokenizer>
#include <QTextBlock>

#include "app/gui/ui/widgets/long_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int TagProperty = QTextFormat::UserProperty;

// Within these limits, loading a text takes less than 100 ms, and a keystroke about 10 ms.
constexpr qsizetype MaxEditableLength = 200'000;
constexpr qsizetype MaxEditableLineCount = 20'000;
constexpr qsizetype MaxEditableLineLength = 10'000;

bool isTooLongToEdit(const QString& text) {
    if (text.size() > MaxEditableLength || text.count(u'\n') >= MaxEditableLineCount) return true;

    for (const QStringView line : QStringTokenizer(text, u'\n'))
        if (line.size() > MaxEditableLineLength) return true;
    return false;
}

DataDraft draftOf(const std::string& bytes, const DataDisplayOptions& view) {
    return {.text = toDisplayText(bytes, view), .displayOptions = view, .originalBytes = bytes, .bytes = bytes};
}

}  // namespace

ZnodeDataEdit::ZnodeDataEdit(QWidget* parent) : QPlainTextEdit(parent) {
    setTabChangesFocus(true);
    setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    setDraft(draftOf({}, {}));
    connect(this, &QPlainTextEdit::textChanged, this, &ZnodeDataEdit::onTextChanged);
}

void ZnodeDataEdit::showBytes(const std::string& bytes, const DataDisplayOptions& view) {
    showDraft(draftOf(bytes, view));
}

void ZnodeDataEdit::editBytes(const std::string& bytes, const DataDisplayOptions& view) {
    editDraft(draftOf(bytes, view));
}

void ZnodeDataEdit::showDraft(const DataDraft& draft) {
    if (draft.text != this->draft().text) {
        const QSignalBlocker quiet(this);
        m_states.clear();
        m_tag = 0;
        setPlainText(prepareText(draft.text));
    }
    setDraft(draft);
}

void ZnodeDataEdit::editDraft(const DataDraft& draft) {
    if (draft.text != this->draft().text) {
        // Store the tag in every block, so that it survives the removal of any block. A new block inherits the tag.
        m_tag = m_states.rbegin()->first + 1;
        QTextBlockFormat format;
        format.setProperty(TagProperty, m_tag);

        const QSignalBlocker quiet(this);
        QTextCursor all(document());
        all.beginEditBlock();
        all.select(QTextCursor::Document);
        all.removeSelectedText();
        all.setBlockFormat(format);
        all.insertText(prepareText(draft.text));
        all.endEditBlock();
        moveCursor(QTextCursor::Start);
    }

    setDraft(draft);
    emit changed();
}

QString ZnodeDataEdit::prepareText(const QString& text) {
    m_states[m_tag].isTooLong = isTooLongToEdit(text);
    return isTooLong() ? ui::splitIntoChunks(text) : text;
}

void ZnodeDataEdit::setDraft(const DataDraft& draft) {
    const DataDisplayOptions& view = draft.displayOptions;
    const bool isEditableJson = view.format == DataFormat::Json && !view.isLossy;

    State& state = m_states[m_tag];
    state.draft = draft;
    state.canPrettyPrint = isEditableJson && (view.isPrettyPrinted || isSingleLineJson(draft.originalBytes));
    state.syntaxError = view.isLossy ? std::nullopt : findSyntaxError(draft.text, view.format);
}

void ZnodeDataEdit::onTextChanged() {
    // An undo or redo may have restored a text with a different tag.
    const int tag = document()->firstBlock().blockFormat().intProperty(TagProperty);
    if (m_states.contains(tag)) m_tag = tag;

    if (!isTooLong()) {
        // toPlainText() would also replace no-break spaces.
        QString text = document()->toRawText();
        text.replace(QChar::ParagraphSeparator, u'\n').replace(QChar::LineSeparator, u'\n');
        setDraft(draftWithText(text));
    }
    emit changed();
}

DataDraft ZnodeDataEdit::draftWithText(const QString& text) const {
    DataDraft out = draft();
    out.text = text;
    out.bytes = fromDisplayText(text, out.displayOptions, out.originalBytes);
    return out;
}

/// The text column of the hex format is only painted, so that it can neither be edited nor be out of date.
void ZnodeDataEdit::paintEvent(QPaintEvent* event) {
    QPlainTextEdit::paintEvent(event);
    if (displayOptions().format != DataFormat::Hex) return;

    constexpr int TextColumn = 26;  // Behind eight bytes.
    QPainter painter(viewport());
    painter.setPen(palette().color(QPalette::PlaceholderText));
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const QRectF line = blockBoundingGeometry(block).translated(contentOffset());
        if (line.top() > event->rect().bottom()) break;
        if (block.length() > TextColumn) continue;

        const qreal left = document()->documentMargin() + QFontMetricsF(font()).horizontalAdvance(u'0') * TextColumn;
        painter.drawText(line.adjusted(left, 0, 0, 0), Qt::AlignTop | Qt::TextDontClip, textColumnOf(block.text()));
    }
}

QString ZnodeDataEdit::readOnlyReason() const {
    if (displayOptions().format == DataFormat::Gzip)
        return tr("Read-only: this is the decompressed data. Select Hex to edit the bytes.");
    if (isTooLong())
        return tr("Read-only: editing would be too slow beyond %L1 characters, %L2 lines, or %L3 characters in a line. "
                  "Use \"Load data from file\".")
            .arg(MaxEditableLength)
            .arg(MaxEditableLineCount)
            .arg(MaxEditableLineLength);

    if (displayOptions().isLossy)
        return tr(
            "Read-only: the data is not UTF-8, or has characters or mixed line endings that the text editor cannot "
            "preserve. Select Hex to edit the data.");
    return {};
}

bool ZnodeDataEdit::selectNextMatch(const QStringList& terms, int position) {
    if (terms.isEmpty()) return false;

    // A match can span two chunks of a long line.
    const QString optionalBreak = u"(?:%1)?"_s.arg(ui::ChunkBreak);
    QStringList patterns;
    for (const QString& term : terms) {
        QStringList letters;
        for (const char32_t letter : term.toUcs4())
            letters << QRegularExpression::escape(QString::fromUcs4(&letter, 1));
        patterns << letters.join(optionalBreak);
    }

    const QRegularExpression pattern(patterns.join(u'|'), QRegularExpression::CaseInsensitiveOption);
    const QString text = toPlainText();
    QRegularExpressionMatch match = pattern.match(text, position);
    if (!match.hasMatch() && position > 0) match = pattern.match(text);
    if (!match.hasMatch()) return false;

    QTextCursor cursor(document());
    cursor.setPosition(static_cast<int>(match.capturedStart()));
    cursor.setPosition(static_cast<int>(match.capturedEnd()), QTextCursor::KeepAnchor);
    setTextCursor(cursor);
    return true;
}

void ZnodeDataEdit::keyPressEvent(QKeyEvent* event) {
    // Qt ignores these keys in a read-only editor, but the user must be able to undo the change that made it read-only.
    if (!readOnlyReason().isEmpty()) {
        if (event->matches(QKeySequence::Undo)) return undo();
        if (event->matches(QKeySequence::Redo)) return redo();
    }

    // In an empty block, Qt would reset the format, which stores the tag, instead of inserting a line.
    if (event->matches(QKeySequence::InsertParagraphSeparator) && !isReadOnly()) {
        textCursor().insertBlock();
        return ensureCursorVisible();
    }
    QPlainTextEdit::keyPressEvent(event);
}

/// A paste that makes the text too long is kept and can be saved, but Qt never lays it out as it is.
void ZnodeDataEdit::insertFromMimeData(const QMimeData* source) {
    QTextCursor cursor = textCursor();
    const QString pasted = source->text().replace(u"\r\n"_s, u"\n"_s);
    const QString text = draft().text.left(cursor.selectionStart()) + pasted + draft().text.mid(cursor.selectionEnd());
    if (!isTooLongToEdit(text)) {
        // At the start of the text, the base class would reset the block's format, which stores the tag.
        cursor.insertText(pasted);
        return ensureCursorVisible();
    }

    // Minified JSON usually fits once it is pretty-printed.
    const DataDraft edited = draftWithText(text);
    const bool isFormattable =
        displayOptions().isPrettyPrinted && isEditableText(*edited.bytes) && isSingleLineJson(*edited.bytes);
    if (isFormattable) return editBytes(*edited.bytes, displayOptions());
    editDraft(edited);
}

}  // namespace qs::views

#include "moc_znode_data_edit.cpp"
