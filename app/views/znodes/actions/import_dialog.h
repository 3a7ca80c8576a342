// A dialog for importing znodes. It asks for the target path and how to handle existing and ephemeral znodes, and
// previews how many znodes would be written.
#pragma once

#include <QDialog>
#include <set>

#include "app/model/znodes/subtree_file.h"
#include "app/model/znodes/tree_reader.h"
#include "app/views/znodes/editor/latest_async_result.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace qs::app {

class ImportDialog : public QDialog {
    Q_OBJECT
public:
    /// `target` is the suggested path. `reader` is used to check which znodes exist.
    ImportDialog(SubtreeFile file, const std::string& target, TreeReader reader, QWidget* parent = nullptr);
    ~ImportDialog() override;

    std::string targetPath() const;
    /// Call only after the dialog has been accepted.
    WritePlan takePlan() { return m_plan.takeResult(); }

private:
    void lookUpTarget();
    void replan();
    void showPlan();
    QString validationError() const;

    std::shared_ptr<const SubtreeFile> m_file;
    /// The relative paths of the file's znodes. Built on first use, because only a remote reader asks for them.
    std::set<std::string_view> m_filePaths;
    DestinationLookup m_destination;
    LatestAsyncResult<WritePlan> m_plan{[this] { showPlan(); }};
    QLineEdit* m_target;
    QCheckBox* m_overwrite;
    QCheckBox* m_ephemerals;
    QLabel* m_summary;
    QPushButton* m_import = nullptr;
};

}  // namespace qs::app
