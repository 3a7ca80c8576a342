// A text editor that handles lines of any length. Qt lays out a whole line on every keystroke, which takes seconds for
// a megabyte, so long lines are split into chunks. Every chunk but the last ends with a marker character that never
// occurs in the text. The line break after the marker is not part of the text and is drawn as an arrow.
//
// Qt also spends microseconds per block when a document is filled, cleared or undone. Short lines in a large text are
// therefore grouped into blocks, separated by U+2028.
#pragma once

#include <QPlainTextEdit>
#include <QTextBlock>
#include <vector>

#include "app/common/plain_text.h"

namespace qs::ui {

class LongLineEdit : public QPlainTextEdit {
    Q_OBJECT
public:
    static constexpr QChar ContinuationMark = LineSegmentMarker;
    static constexpr qsizetype ChunkLength = 1'000;  ///< Initial length of a chunk. Typing can make it longer.
    static constexpr qsizetype LargeTextMinLength =
        20'000;  ///< In a text with more characters than this, several short lines share one QTextBlock.

    explicit LongLineEdit(QWidget* parent = nullptr);

    /// Use text(), setText() and appendText() instead of the QPlainTextEdit equivalents, which expose the chunks into
    /// which long lines are split. `text` must not contain ContinuationMark.
    QString text() const;
    void setText(const QString& text);
    void appendText(const QString& text);
    /// Like setText(), but undoable. `tag` is stored with the text, so the caller can use tag() to identify the text
    /// that an undo or redo has restored.
    void replaceText(const QString& text, int tag = 0);
    /// Returns the tag passed to replaceText(), or 0 after setText().
    int tag() const;
    /// Returns the document position of the start of each line, followed by the position just past the end of the
    /// document.
    std::vector<int> lineStarts() const;
    /// Moves the cursor. `line` and `column` are 1-based and are clamped to the text.
    void moveCursorTo(int line, int column);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void inputMethodEvent(QInputMethodEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    QMimeData* createMimeDataFromSelection() const override;
    void insertFromMimeData(const QMimeData* source) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void updateLineCounts(int position, int removed, int added);
    void stepBeforeMark();
};

}  // namespace qs::ui
