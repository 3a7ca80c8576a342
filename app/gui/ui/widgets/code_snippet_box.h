// A read-only box for a command or code snippet that the user can copy. The box grows to fit its lines.
#pragma once

#include <QPlainTextEdit>

class QToolButton;

namespace qs::ui {

/// Highlights the Python, Java or C code in `editor`, and scrolls long lines instead of wrapping them.
void showAsCode(QPlainTextEdit& editor);

class CodeSnippetBox : public QPlainTextEdit {
    Q_OBJECT
public:
    CodeSnippetBox();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void updateHeight();
};

/// A command or a connect string, followed by a button that copies it.
class CopyField : public QWidget {
    Q_OBJECT
public:
    enum class Mode {
        OneLine,  ///< The text is elided if necessary.
        Wrapped,
        Labeled,  ///< The text wraps, and the title is in front of it.
    };

    /// `name` becomes the object name of the text, and with the suffix "Copy" that of the button.
    CopyField(const QString& name, const QString& title, Mode mode);

    /// `placeholder` is shown while the text is empty.
    void setText(const QString& newText, const QString& placeholder = {});
    QString text() const { return m_text->toPlainText(); }

private:
    CodeSnippetBox* m_text;
    QToolButton* m_copy;
    const Mode m_mode;
};

}  // namespace qs::ui
