#include "app/ui/widgets/file_dialog.h"

#include <QDir>
#include <QFileInfo>
#include <QSettings>
#include <QStandardPaths>

#include "app/common/supplied_scenarios.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

const QString Folder = u"files/folder"_s;

}  // namespace

bool hasRunFolder() {
    const QString last = QSettings().value(Folder).toString();
    return !last.isEmpty() && QFileInfo(last).isDir();
}

QString runFolder() {
    if (hasRunFolder()) return QSettings().value(Folder).toString();
    const QString documents = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    return QFileInfo(documents).isDir() ? documents : QDir::homePath();
}

void rememberFolderOf(const QString& file) {
    const QString folder = QFileInfo(file).absolutePath();
    const QString supplied = suppliedScenarios();
    if (supplied.isEmpty() || QDir(folder) != QDir(supplied)) QSettings().setValue(Folder, folder);
}

FileDialog::FileDialog(QWidget* parent, const QString& title, const QString& filter)
    : QFileDialog(parent, title, runFolder(), filter) {
    setFileMode(ExistingFile);
    connect(this, &QFileDialog::fileSelected, this, &rememberFolderOf);
}

FileDialog::FileDialog(QWidget* parent, const QString& title, const QString& filter, const QString& proposed)
    : FileDialog(parent, title, filter) {
    setFileMode(AnyFile);
    setAcceptMode(AcceptSave);
    setDefaultSuffix(QFileInfo(proposed).suffix());
    selectFile(proposed);
}

QString FileDialog::getFileName() {
    return exec() == Accepted ? selectedFiles().constFirst() : QString();
}

}  // namespace qs::app

#include "moc_file_dialog.cpp"
