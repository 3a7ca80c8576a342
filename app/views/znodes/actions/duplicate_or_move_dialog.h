// Asks for the destination of a duplicate or move. Invalid destinations are caught before a request is sent.
#pragma once

#include <QDialog>

#include "app/model/znodes/subtree.h"
#include "app/model/znodes/tree_reader.h"
#include "app/views/znodes/editor/latest_async_result.h"

class QLabel;
class QLineEdit;
class QPushButton;

namespace qs::app {

class DuplicateOrMoveDialog : public QDialog {
    Q_OBJECT
public:
    enum class Operation { Duplicate, Move };

    /// `tree` contains the subtree at `path`. `reader` is used to check the destination.
    DuplicateOrMoveDialog(Operation purpose, const std::string& path, const tree::Tree& tree, TreeReader reader,
                          QWidget* parent = nullptr);

    std::string targetPath() const;
    /// Call only after the dialog has been accepted.
    WritePlan takePlan() { return m_plan.takeResult(); }

private:
    void lookUpTarget();
    void replan();
    void showPlan();
    QString validationError() const;

    Operation m_purpose;
    std::string m_path;
    tree::Tree m_tree;
    DestinationLookup m_destination;
    LatestAsyncResult<WritePlan> m_plan{[this] { showPlan(); }};
    QLineEdit* m_target;
    QLabel* m_hint;
    QPushButton* m_confirmButton = nullptr;
};

}  // namespace qs::app
