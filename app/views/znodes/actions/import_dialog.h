// A dialog for importing znodes. It asks for the target path and how to handle existing and ephemeral znodes, and
// previews how many znodes would be written and how the copy would differ from the source.
#pragma once

#include <QDialog>
#include <set>

#include "app/model/znodes/subtree_import.h"
#include "app/model/znodes/tree_reader.h"
#include "app/views/znodes/editor/latest_async_result.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace qs::views {

/// Returns one line for each difference of the import, up to a limit that keeps the window responsive.
QStringList differenceLines(const model::SubtreeImport& copy);

class ImportDialog : public QDialog {
    Q_OBJECT
public:
    /// `target` is the suggested path. `reader` is used to check which znodes exist.
    ImportDialog(model::SubtreeFile file, const std::string& target, model::TreeReader reader,
                 model::EnsembleAccess access, QWidget* parent = nullptr);
    ~ImportDialog() override;

    std::string targetPath() const;
    /// Call only after the dialog has been accepted.
    std::shared_ptr<model::SubtreeImport> takeImport() {
        return std::make_shared<model::SubtreeImport>(m_plan.takeResult());
    }

    /// Reads the destination again before the dialog closes, because the preview may be out of date.
    void accept() override;

private:
    void lookUpTarget();
    void replan();
    void showPlan();
    QString validationError() const;

    std::shared_ptr<const model::SubtreeFile> m_file;
    const QString m_suggestedTarget;
    const model::EnsembleAccess m_access;
    bool m_isConfirmed = false;  ///< The user has clicked Import, and has changed nothing since.
    /// The relative paths of the file's znodes. Built on first use, because only a remote reader asks for them.
    std::set<std::string_view> m_filePaths;
    model::DestinationLookup m_destination;
    LatestAsyncResult<model::SubtreeImport> m_plan{[this] { showPlan(); }};
    QLineEdit* m_target;
    QCheckBox* m_overwrite;
    QCheckBox* m_ephemerals;
    QLabel* m_summary;
    QPlainTextEdit* m_differences;
    QPushButton* m_import = nullptr;
};

}  // namespace qs::views
