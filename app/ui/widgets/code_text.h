// A command or a piece of code to be copied. It is broken into lines where the width ends, and as high as they are, so
// that nothing of it is cut.
#pragma once

#include <QPlainTextEdit>

class QPushButton;

namespace qs::app {

class CodeText : public QPlainTextEdit {
    Q_OBJECT
public:
    explicit CodeText(QWidget* parent = nullptr);

    /// Makes a button that copies the text. It is grey while there is none. `tip` says what it copies. Requires: the
    /// text has its object name already; that of the button ends in "Copy".
    QPushButton* makeCopyButton(const QString& tip);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void updateHeight();
};

}  // namespace qs::app
