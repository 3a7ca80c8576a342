// A list of questions or files. Clicking a row or pressing Enter opens it. The hovered row and the current row are
// highlighted.
#pragma once

#include <QListView>

namespace qs::app {

class EntryList : public QListView {
    Q_OBJECT
public:
    /// Additional item data. NoteRole is smaller, right-aligned text. IconRole is an Icon, stored as an integer.
    enum Role { NoteRole = Qt::UserRole, IconRole, FirstCustomRole };

    explicit EntryList(QWidget* parent = nullptr);

    /// Height of a row in pixels.
    static int rowHeight();

    /// Moves the selection by `rows`, or selects the first row if nothing is selected.
    void moveSelection(int rows);
    void openCurrent();

signals:
    void entryOpened(const QModelIndex& entry);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
};

}  // namespace qs::app
