#include "app/gui/views/znodes/editor/data_highlighter.h"

#include <QRegularExpression>

#include "app/gui/ui/style/theme.h"

namespace qs::views {

using namespace Qt::StringLiterals;

void DataHighlighter::setEnabled(bool isEnabled) {
    const Theme theme = ui::themeOf(m_editor.palette());
    if (isEnabled == m_isEnabled && theme.accent == m_keyColor) return;

    m_isEnabled = isEnabled;
    m_keyColor = theme.accent;
    m_stringColor = theme.statusOk;
    m_literalColor = theme.statusWarning;

    const QSignalBlocker quiet(m_editor);  // Qt reports new colors as a change of the text.
    if (!isTextTooLong()) rehighlight();
}

/// Qt colors the whole document at once, which would delay loading a long text.
bool DataHighlighter::isTextTooLong() const {
    constexpr int MaxHighlightedLength = 100'000;
    return document()->characterCount() > MaxHighlightedLength;
}

void DataHighlighter::highlightBlock(const QString& text) {
    if (!m_isEnabled || isTextTooLong()) return;

    // Matches a string, with the colon that makes it a key, or else a number or a word such as true.
    static const QRegularExpression token(uR"re(("(?:[^"\\]++|\\.)*+"?)(\s*:)?|[\w.+-]+)re"_s);
    for (const QRegularExpressionMatch& match : token.globalMatch(text)) {
        QColor color = m_literalColor;
        if (match.hasCaptured(1)) color = m_stringColor;
        if (match.hasCaptured(2)) color = m_keyColor;
        setFormat(static_cast<int>(match.capturedStart()), static_cast<int>(match.capturedLength()), color);
    }
}

}  // namespace qs::views

#include "moc_data_highlighter.cpp"
