// A text editor for lines of any length. Qt lays out a line as a whole for each key that is pressed in it, which takes
// seconds for a megabyte. Here a long line is kept in pieces. Each piece but the last ends with a mark that the text
// does not contain. The line break after it is no part of the text, and the view shows an arrow there.
// Qt also takes microseconds for each block of a document that is filled, cleared or undone. The short lines of a long
// text therefore share blocks, in which U+2028 separates them.
#pragma once

#include <QPlainTextEdit>
#include <QTextBlock>
#include <vector>

#include "app/common/plain_text.h"

namespace qs::app {

class LongLineEdit : public QPlainTextEdit {
    Q_OBJECT
public:
    static constexpr QChar ContinuationMark = LinePieceMark;
    static constexpr qsizetype ChunkLength = 1'000;  ///< length of a piece when it is made; typing makes it longer
    static constexpr qsizetype LargeTextThreshold = 20'000;  ///< characters above which a text is long

    explicit LongLineEdit(QWidget* parent = nullptr);

    /// Replaces toPlainText() and setPlainText(), which know the pieces alone. Requires: `text` does not contain Mark.
    QString text() const;
    void setText(const QString& text);
    void appendText(const QString& text);
    /// Like setText(), as an edit that the user can undo. `mark`: the number that tag() returns for this text, for a
    /// caller who must know which of several texts undo and redo have brought back.
    void replaceText(const QString& text, int tag = 0);
    /// 0 after setText().
    int tag() const;
    /// For each line of the text its first position in the document, and at last the position behind the document's
    /// end.
    std::vector<int> lineStarts() const;
    /// Places the cursor. `line`, `column`: from 1; a place outside the text means its nearest end.
    void goTo(int line, int column);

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

}  // namespace qs::app
