// The dialog for a file. It begins in the folder where the user last opened or saved one, whatever kind of file it was.
#pragma once

#include <QFileDialog>

namespace qs::app {

/// The folder in which a dialog for a file begins: the last one that rememberFolderOf() was called for, or else the
/// user's documents.
QString lastUsedFolder();
/// True if rememberFolderOf() was called for a folder that still exists.
bool hasLastUsedFolder();
/// Makes the folder of the file the one in which the next dialog begins. The folder of the supplied scenarios is left
/// out, because one does not save there.
void rememberFolderOf(const QString& file);

class FileDialog : public QFileDialog {
    Q_OBJECT
public:
    /// Asks for a file that exists.
    FileDialog(QWidget* parent, const QString& title, const QString& filter);
    /// Asks where to save. `proposed`: name of the file; a name without suffix gets the suffix of this one.
    FileDialog(QWidget* parent, const QString& title, const QString& filter, const QString& suggestedName);

    /// Waits for the answer. Empty: the user has cancelled.
    QString getFileName();
};

}  // namespace qs::app
