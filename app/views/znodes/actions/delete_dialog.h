// Dialog that asks the user to confirm the deletion of znodes and everything below them. It tells the number of znodes,
// and whether one transaction deletes them all.
#pragma once

#include <QDialog>

#include "app/views/znodes/actions/subtree.h"

class QLineEdit;
class QPushButton;

namespace qs::app {

class DeleteDialog : public QDialog {
    Q_OBJECT
public:
    /// From this number of znodes on, the user must type the number to confirm.
    static constexpr int LargeCount = 20;

    DeleteDialog(const QStringList& paths, const WritePlan& plan, QWidget* parent = nullptr);

private:
    void validate();

    int m_count;
    QLineEdit* m_typed = nullptr;
    QPushButton* m_delete = nullptr;
};

}  // namespace qs::app
