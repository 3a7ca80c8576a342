// Dialog before an import of znodes. It asks for the target path and for what to do with existing znodes and
// ephemerals, and shows how many znodes the import would write.
#pragma once

#include <QDialog>

#include "app/views/znodes/actions/subtree_file.h"
#include "app/views/znodes/editor/latest_async_result.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace qs::app {

class ImportDialog : public QDialog {
    Q_OBJECT
public:
    /// `target`: the proposed path. `tree`: the present tree, to see which znodes exist. The dialog works on a copy, as
    /// the replica goes on changing.
    ImportDialog(SubtreeFile file, const std::string& target, const tree::Tree& tree, QWidget* parent = nullptr);
    ~ImportDialog() override;

    std::string target() const;
    /// Requires: the dialog was accepted.
    WritePlan takePlan() { return m_plan.take(); }

private:
    void replan();
    void showPlan();
    QString validationError() const;

    std::shared_ptr<const SubtreeFile> m_file;
    tree::Tree m_tree;
    LatestAsyncResult<WritePlan> m_plan{[this] { showPlan(); }};
    QLineEdit* m_target;
    QCheckBox* m_overwrite;
    QCheckBox* m_ephemerals;
    QLabel* m_summary;
    QPushButton* m_import = nullptr;
};

}  // namespace qs::app
