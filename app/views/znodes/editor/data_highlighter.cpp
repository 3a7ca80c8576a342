#include "app/views/znodes/editor/data_highlighter.h"

#include "app/ui/style/theme.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Longer text is not colored, because opening a quote would recolor all of it on one keystroke.
constexpr int MaxHighlightedLength = 100'000;

/// Where a block ends. A token can span blocks, because LongLineEdit splits long lines.
enum HighlightState { Outside = -1, InString, InTag, InDoubleQuotes, InSingleQuotes, InComment };

/// Returns the end of the run of word characters at `start`, which includes at least one character.
qsizetype wordEnd(const QString& text, qsizetype start) {
    while (++start < text.size() && (text[start].isLetterOrNumber() || u"/.:-+_"_s.contains(text[start]))) {
    }
    return start;
}

}  // namespace

DataHighlighter::DataHighlighter(ui::LongLineEdit& editor) : QSyntaxHighlighter(editor.document()), m_editor(editor) {
    setDataFormat(DataFormat::Text);
}

void DataHighlighter::setDataFormat(DataFormat format) {
    const Theme theme = ui::themeOf(m_editor.palette());
    if (format == DataFormat::Hex || document()->characterCount() > MaxHighlightedLength) format = DataFormat::Text;
    if (format == m_format && theme.accent == m_nameColor) return;
    m_format = format;
    m_nameColor = theme.accent;
    m_stringColor = theme.statusOk;
    m_literalColor = theme.statusWarning;
    m_commentColor = theme.mutedText;
    if (document()->characterCount() > MaxHighlightedLength) return;
    const QSignalBlocker quiet(m_editor);  // Qt reports new colors as a change of the text.
    rehighlight();
}

void DataHighlighter::highlightBlock(const QString& text) {
    if (m_format == DataFormat::Text || document()->characterCount() > MaxHighlightedLength) return;
    int state = previousBlockState();
    for (qsizetype at = 0; at < text.size();)
        at = m_format == DataFormat::Json ? scanJson(text, at, state) : scanXml(text, at, state);
    const bool isLineEnd = !text.endsWith(ui::LongLineEdit::ContinuationMark);
    setCurrentBlockState(state == InString && isLineEnd ? Outside : state);
}

qsizetype DataHighlighter::color(qsizetype start, qsizetype end, const QColor& foreground) {
    setFormat(static_cast<int>(start), static_cast<int>(end - start), foreground);
    return end;
}

qsizetype DataHighlighter::scanJson(const QString& text, qsizetype start, int& state) {
    if (state != InString && text[start] != u'"') {
        const bool isLiteral = text[start].isLetterOrNumber() || text[start] == u'-';
        return isLiteral ? color(start, wordEnd(text, start), m_literalColor) : start + 1;
    }
    qsizetype end = state == InString ? start : start + 1;
    while (end < text.size() && text[end] != u'"')
        end += text[end] == u'\\' ? 2 : 1;
    state = end < text.size() ? Outside : InString;
    end = std::min(end + 1, text.size());
    const bool isKey = QStringView(text).mid(end).trimmed().startsWith(u':');
    return color(start, end, isKey ? m_nameColor : m_stringColor);
}

qsizetype DataHighlighter::scanXml(const QString& text, qsizetype start, int& state) {
    const QChar first = text[start];
    qsizetype from = start;
    if (state == Outside) {
        if (first != u'<') return start + 1;
        state = QStringView(text).mid(start).startsWith(u"<!--") ? InComment : InTag;
        if (state == InTag) return color(start, wordEnd(text, start), m_nameColor);
    } else if (state == InTag) {
        if (first == u'>') state = Outside;
        if (first.isLetter()) return color(start, wordEnd(text, start), m_literalColor);
        if (first != u'"' && first != u'\'') return color(start, start + 1, m_nameColor);
        state = first == u'"' ? InDoubleQuotes : InSingleQuotes;
        ++from;
    }
    const bool isComment = state == InComment;
    const QStringView quote = state == InDoubleQuotes ? QStringView(u"\"") : QStringView(u"'");
    const QStringView closing = isComment ? QStringView(u"-->") : quote;
    const qsizetype end = text.indexOf(closing, from);
    if (end >= 0) state = isComment ? Outside : InTag;
    return color(start, end < 0 ? text.size() : end + closing.size(), isComment ? m_commentColor : m_stringColor);
}

}  // namespace qs::views

#include "moc_data_highlighter.cpp"
