// Asks the user to confirm the recursive deletion of znodes. Shows how many znodes are affected and whether the
// deletion is atomic.
#pragma once

#include <QDialog>

#include "app/model/znodes/subtree.h"

class QLineEdit;
class QPushButton;

namespace qs::views {

class DeleteDialog : public QDialog {
    Q_OBJECT
public:
    /// To delete this many znodes or more, the user must confirm by typing the count.
    static constexpr int TypedConfirmationThreshold = 20;

    DeleteDialog(const QStringList& paths, const model::WritePlan& plan, QWidget* parent = nullptr);

private:
    void validate();

    int m_count;
    QLineEdit* m_typed = nullptr;
    QPushButton* m_delete = nullptr;
};

}  // namespace qs::views
