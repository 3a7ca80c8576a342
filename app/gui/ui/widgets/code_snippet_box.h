// A read-only box for a command or code snippet that the user can copy. The box grows to fit its lines.
#pragma once

#include <QPlainTextEdit>

class QPushButton;

namespace qs::ui {

/// Highlights the Python, Java or C code in `editor`, and scrolls long lines instead of wrapping them.
void showAsCode(QPlainTextEdit& editor);

class CodeSnippetBox : public QPlainTextEdit {
    Q_OBJECT
public:
    explicit CodeSnippetBox(QWidget* parent = nullptr);

    /// Creates a button that copies the text and is disabled while the text is empty. `tip` describes what is copied.
    /// Set this widget's object name first, because the button's name is derived from it by appending "Copy".
    QPushButton* makeCopyButton(const QString& tip);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void updateHeight();
};

}  // namespace qs::ui
