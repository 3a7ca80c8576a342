#include "app/ui/widgets/file_dialog.h"

#include <QDir>
#include <QFileInfo>
#include <QSettings>
#include <QStandardPaths>

#include "app/common/built_in_scenarios.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

const QString FolderKey = u"files/folder"_s;

}  // namespace

QString lastUsedFolder() {
    QString last = QSettings().value(FolderKey).toString();
    if (!last.isEmpty() && QFileInfo(last).isDir()) return last;
    const QString documents = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    return QFileInfo(documents).isDir() ? documents : QDir::homePath();
}

void rememberFolderOf(const QString& file) {
    const QString folder = QFileInfo(file).absolutePath();
    if (folder != builtInScenarioDirectory()) QSettings().setValue(FolderKey, folder);
}

QString chooseDirectory(QWidget* parent, const QString& title) {
    FileDialog dialog(parent, title, {});
    dialog.setFileMode(QFileDialog::Directory);
    return dialog.getFileName();
}

FileDialog::FileDialog(QWidget* parent, const QString& title, const QString& filter)
    : QFileDialog(parent, title, lastUsedFolder(), filter) {
    setFileMode(ExistingFile);
    connect(this, &QFileDialog::fileSelected, this, &rememberFolderOf);
}

FileDialog::FileDialog(QWidget* parent, const QString& title, const QString& filter, const QString& suggestedName)
    : FileDialog(parent, title, filter) {
    setFileMode(AnyFile);
    setAcceptMode(AcceptSave);
    setDefaultSuffix(QFileInfo(suggestedName).suffix());
    selectFile(suggestedName);
}

QString FileDialog::getFileName() {
    return exec() == Accepted ? selectedFiles().constFirst() : QString();
}

}  // namespace qs::app

#include "moc_file_dialog.cpp"
