// A list of questions or files: a click or Enter opens a row. The row under the mouse and the one that Enter opens
// have grounds of their own.
#pragma once

#include <QListView>

namespace qs::app {

class EntryList : public QListView {
    Q_OBJECT
public:
    /// Data of a row beside its text. NoteRole: smaller text at its right end. IconRole: an Icon as its number.
    enum Role { NoteRole = Qt::UserRole, IconRole, FirstFreeRole };

    explicit EntryList(QWidget* parent = nullptr);

    /// Height of a row in pixels.
    static int rowHeight();

    /// Moves the choice by `rows`; without a choice, to the first row.
    void moveSelection(int rows);
    void openCurrent();

signals:
    void opened(const QModelIndex& entry);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
};

}  // namespace qs::app
