// A file dialog that starts in the folder where the user last opened or saved a file of any type.
#pragma once

#include <QFileDialog>

namespace qs::app {

/// Returns the initial folder for file dialogs: the one last saved by rememberFolderOf(), or the user's documents
/// folder.
QString lastUsedFolder();
/// Remembers the file's folder for the next dialog. The folder of the built-in scenarios is ignored, because users do
/// not save there.
void rememberFolderOf(const QString& file);

/// Asks for an existing directory. Returns an empty string if the user canceled.
QString chooseDirectory(QWidget* parent, const QString& title);

class FileDialog : public QFileDialog {
    Q_OBJECT
public:
    /// Creates a dialog for opening an existing file.
    FileDialog(QWidget* parent, const QString& title, const QString& filter);
    /// Creates a dialog for saving a file. The extension of `suggestedName` is appended to names that have none.
    FileDialog(QWidget* parent, const QString& title, const QString& filter, const QString& suggestedName);

    /// Runs the dialog modally. Returns the selected file, or an empty string if the user canceled.
    QString getFileName();
};

}  // namespace qs::app
