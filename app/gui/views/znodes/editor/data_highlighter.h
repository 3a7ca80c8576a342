// Colors JSON in an editor. It tolerates malformed text, because the user may be in the middle of an edit.
#pragma once

#include <QPlainTextEdit>
#include <QSyntaxHighlighter>

namespace qs::views {

class DataHighlighter : public QSyntaxHighlighter {
    Q_OBJECT
public:
    /// The highlighter belongs to the editor's document, and is disabled at first.
    explicit DataHighlighter(QPlainTextEdit& editor) : QSyntaxHighlighter(editor.document()), m_editor(editor) {}

    /// Also picks up a change of the editor's palette.
    void setEnabled(bool isEnabled);

protected:
    void highlightBlock(const QString& text) override;

private:
    bool isTextTooLong() const;

    QPlainTextEdit& m_editor;
    bool m_isEnabled = false;
    QColor m_keyColor;
    QColor m_stringColor;
    QColor m_literalColor;
};

}  // namespace qs::views
