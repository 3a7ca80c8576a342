#include "app/views/znodes/actions/subtree_actions.h"

#include <QClipboard>
#include <QFileInfo>
#include <QGuiApplication>
#include <QMessageBox>
#include <QMimeData>

#include "app/common/save_file.h"
#include "app/model/store/text.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/file_dialog.h"
#include "app/views/znodes/actions/import_dialog.h"
#include "app/views/znodes/editor/data_format.h"
#include "app/views/znodes/editor/run_with_progress.h"
#include "engine/base/io/read_file.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Maximum file size for importFrom(), which reads the whole file into memory.
const QString SubtreeMime = u"application/x-quorumscope-znodes"_s;
/// Larger files are processed in the background to avoid blocking the UI.
constexpr qsizetype LargeFileBytes = qsizetype{256} * 1024;

/// Returns the contents of an export file and the number of znodes in it.
std::pair<QByteArray, int> exportOf(const tree::Tree& tree, const std::string& path) {
    const SubtreeFile subtree{path, tree.lastZxid(), subtreeOf(tree, path)};
    return {serializeSubtree(subtree), static_cast<int>(subtree.znodes.size())};
}

}  // namespace

SubtreeActions::SubtreeActions(WriteBatch& batch, TreeReader reader, std::function<const tree::Znode*()> selectedZnode,
                               QWidget* window)
    : QObject(window),
      m_batch(batch),
      m_window(window),
      m_reader(std::move(reader)),
      m_selectedZnode(std::move(selectedZnode)) {
    using enum DuplicateOrMoveDialog::Operation;
    m_duplicate = add(tr("D&uplicate..."), u"znodeDuplicate"_s, {}, [this] { duplicateOrMove(Duplicate); });
    m_move = add(tr("&Move or rename..."), u"znodeMove"_s, Qt::Key_F2, [this] { duplicateOrMove(Move); });
    m_move->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    addSeparator();
    m_copyPath = add(tr("Copy &path"), u"znodeCopyPath"_s, QKeySequence::Copy,
                     [this] { QGuiApplication::clipboard()->setText(selectedPaths().join(u'\n')); });
    m_copyPath->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    m_readActions << add(tr("&Copy data"), u"znodeCopyData"_s, {}, [this] { copyData(); });
    m_readActions << add(tr("Copy su&btree"), u"znodeCopyTree"_s, {}, [this] { copySubtree(); });
    m_pasteTree = add(tr("Pas&te as child..."), u"znodePasteTree"_s, {}, [this] { pasteSubtree(); });
    m_readActions << add(tr("Export data to &file..."), u"znodeToFile"_s, {}, [this] { writeDataFile(); });
    m_fromFile = add(tr("&Load data from file..."), u"znodeFromFile"_s, {}, [this] { readDataFile(); });
    m_readActions << add(tr("&Export subtree..."), u"znodeExport"_s, {}, [this] { promptExport(); });
    m_import = add(tr("&Import subtree..."), u"znodeImport"_s, {}, [this] { promptImport(); });
    connect(&m_batch, &WriteBatch::changed, this, &SubtreeActions::refresh);
    SubtreeActions::refresh();
}

QAction* SubtreeActions::add(const QString& text, const QString& name, const QKeySequence& keys,
                             std::function<void()> f) {
    auto* action = named(new QAction(text, this), name);
    action->setShortcut(keys);
    connect(action, &QAction::triggered, this, std::move(f));
    m_all.append(action);
    return action;
}

void SubtreeActions::addSeparator() {
    auto* line = new QAction(this);
    line->setSeparator(true);
    m_all.append(line);
}

void SubtreeActions::setSelection(const std::string& path, std::vector<std::string> all) {
    m_path = path;
    m_paths = std::move(all);
    refresh();
}

void SubtreeActions::setReadOnly(const QString& reason) {
    m_readOnly = reason;
    refresh();
}

void SubtreeActions::updateWriteAction(QAction* action, bool possible, const QString& tip) {
    const bool isBusy = m_batch.isRunning();
    action->setEnabled(possible && m_readOnly.isEmpty() && !isBusy);
    action->setToolTip(!m_readOnly.isEmpty() ? m_readOnly : isBusy ? tr("Busy: %1").arg(m_batch.title()) : tip);
}

void SubtreeActions::refresh() {
    const bool exists = znode() != nullptr;
    const bool isUserZnode = exists && !isReservedPath(m_path);
    const bool notRoot = isUserZnode && m_path != "/";
    updateWriteAction(m_duplicate, notRoot, tr("client you: multi create …"));
    updateWriteAction(m_move, notRoot, tr("client you: multi create …; delete …"));
    updateWriteAction(m_import, exists, tr("client you: multi create …"));
    updateWriteAction(m_pasteTree, isUserZnode, tr("Paste znodes copied from this or another ensemble"));
    updateWriteAction(m_fromFile, exists, tr("Load the file into the editor for review before saving"));
    m_copyPath->setEnabled(!m_path.empty());
    for (QAction* action : m_readActions)
        action->setEnabled(exists);
}

QStringList SubtreeActions::selectedPaths() const {
    return toStringList(m_paths);
}

std::optional<tree::Tree> SubtreeActions::readSubtree(const std::string& path) {
    std::optional<Result<tree::Tree>> result;
    std::optional<QProgressDialog> progress;
    {
        QObject context;
        m_reader({path}, &context, [&](const Result<tree::Tree>& tree) {
            result = tree;
            if (progress) progress->accept();
        });
        if (!result) progress.emplace(tr("Reading znodes..."), tr("Cancel"), 0, 0, m_window).exec();
    }
    if (!result) return std::nullopt;
    if (!*result) {
        emit statusMessage(QString::fromStdString(result->error().message()));
    } else if (!(*result)->find(path)) {
        emit statusMessage(tr("%1 no longer exists.").arg(QString::fromStdString(path)));
    } else {
        return **result;
    }
    return std::nullopt;
}

void SubtreeActions::duplicateOrMove(DuplicateOrMoveDialog::Operation operation) {
    const std::string from = m_path;
    const std::optional<tree::Tree> source = readSubtree(from);
    if (!source) return;
    DuplicateOrMoveDialog dialog(operation, from, *source, m_reader, m_window);
    if (dialog.exec() != QDialog::Accepted) return;
    const bool moves = operation == DuplicateOrMoveDialog::Operation::Move;
    WritePlan plan = dialog.takePlan();
    if (moves) {
        // The version checks cannot detect a znode that was deleted and recreated while the dialog was open.
        const std::optional<tree::Tree> current = readSubtree(from);
        if (!current) return;
        if (isLargeSubtree(*current, from) || planMove(*current, from, dialog.targetPath()).requests != plan.requests)
            return emit statusMessage(
                tr("%1 was not moved, because another client has changed it.").arg(QString::fromStdString(from)));
    }
    emit aboutToCreate(dialog.targetPath());
    connect(
        &m_batch, &WriteBatch::finished, this,
        [this, moves, from, to = dialog.targetPath()](bool ok) {
            if (ok && moves) emit subtreeMoved(from, to);
        },
        Qt::SingleShotConnection);
    m_batch.start((moves ? tr("Moving %1") : tr("Duplicating %1")).arg(QString::fromStdString(from)),
                  std::move(plan.requests));
}

void SubtreeActions::applyAclBelow(const std::string& path, const std::string& acl) {
    m_reader({.root = path, .needsData = false}, this, [this, path, acl](const Result<tree::Tree>& tree) {
        if (!tree)
            return emit statusMessage(
                tr("The ACLs under %1 were not changed. %2")
                    .arg(QString::fromStdString(path), QString::fromStdString(tree.error().message())));
        m_recursiveAcl.submit(isLargeSubtree(*tree, path), [path, tree = *tree, acl] {
            return std::pair(path, recursiveAclRequests(tree, path, acl));
        });
    });
}

void SubtreeActions::startRecursiveAcl() {
    auto [path, requests] = m_recursiveAcl.takeResult();
    const QString title = tr("Setting ACLs under %1").arg(QString::fromStdString(path));
    if (!m_readOnly.isEmpty()) return emit statusMessage(m_readOnly);
    if (m_batch.isRunning())
        return emit statusMessage(
            tr("%1: not started because another operation is in progress (%2)").arg(title, m_batch.title()));
    m_batch.start(title, std::move(requests));
}

/// Copies the data as text, or as hex if it is binary. The clipboard also gets the raw bytes.
void SubtreeActions::copyData() {
    const tree::Znode* node = znode();
    if (!node) return;
    const std::string bytes(*node->data);
    auto* mime = new QMimeData;
    mime->setData(u"application/octet-stream"_s, QByteArray::fromStdString(bytes));
    const bool text = isEditableText(bytes);
    mime->setText(text ? QString::fromStdString(bytes) : toDisplayText(bytes, {DataFormat::Hex}));
    QGuiApplication::clipboard()->setMimeData(mime);
    emit statusMessage(text ? tr("Copied the data of %1 to the clipboard.").arg(QString::fromStdString(m_path))
                            : tr("Copied the data of %1 to the clipboard as hex.").arg(QString::fromStdString(m_path)));
}

void SubtreeActions::writeDataFile() {
    const std::string path = m_path;
    const QString name = QString::fromStdString(path.substr(path.rfind('/') + 1));
    const QString file = FileDialog(m_window, tr("Save the data of %1").arg(QString::fromStdString(path)),
                                    tr("All files (*)"), name.isEmpty() ? u"data"_s : name)
                             .getFileName();
    const tree::Znode* node = znode();
    if (file.isEmpty() || !node || path != m_path) return;
    const std::string_view bytes = *node->data;
    if (const auto error = saveFile(file, bytes).failure())
        return void(QMessageBox::warning(m_window, tr("Save failed"), translated(*error)));
    emit statusMessage(tr("%n byte(s) saved to %1.", nullptr, static_cast<int>(bytes.size())).arg(file));
}

void SubtreeActions::readDataFile() {
    const QString file = FileDialog(m_window, tr("Load data from file"), tr("All files (*)")).getFileName();
    if (file.isEmpty()) return;
    constexpr std::size_t MaxDataFileBytes =
        std::size_t{16} * 1024 * 1024;  // More than a znode can hold. The editor reports the actual limit.
    const auto data = io::readFile(file.toStdString(), MaxDataFileBytes);
    if (data) return emit dataImported(*data);
    QMessageBox::warning(m_window, tr("Could not read file"), QString::fromStdString(data.error().message()));
}

/// Copies the subtree to the clipboard in export format, so that it can be pasted into another ensemble.
void SubtreeActions::copySubtree() {
    const std::string path = m_path;
    const std::optional<tree::Tree> source = readSubtree(path);
    if (!source) return;
    const auto copy = runWithProgress(m_window, isLargeSubtree(*source, path),
                                      [tree = *source, path] { return exportOf(tree, path); });
    if (!copy || copy->second == 0) return;
    auto* mime = new QMimeData;
    mime->setData(SubtreeMime, copy->first);
    QGuiApplication::clipboard()->setMimeData(mime);
    emit statusMessage(tr("Copied %n znode(s) to the clipboard for pasting into any ensemble.", nullptr, copy->second));
}

void SubtreeActions::pasteSubtree() {
    const QMimeData* mime = QGuiApplication::clipboard()->mimeData();
    const QByteArray bytes = mime ? mime->data(SubtreeMime) : QByteArray();
    auto read = runWithProgress(m_window, bytes.size() > LargeFileBytes, [bytes] { return parseSubtree(bytes); });
    if (!read) return;
    auto& subtree = *read;
    if (!subtree) {
        QMessageBox::information(m_window, tr("Nothing to paste"),
                                 tr("First select a znode in this or another ensemble and click \"Copy subtree\"."));
        return;
    }
    const std::string name(tree::baseName(subtree->rootPath));
    const std::string target = name.empty() ? m_path : childPath(m_path, name);
    importInto(target, std::move(subtree).value());
}

void SubtreeActions::promptExport() {
    const QString path = QString::fromStdString(m_path);
    const QString name = path == u"/"_s ? u"znodes"_s : path.section(u'/', -1);
    const QString file =
        FileDialog(m_window, tr("Export %1").arg(path), tr("Exported znodes (*.json)"), name + u".json"_s)
            .getFileName();
    if (!file.isEmpty()) exportTo(file);
}

void SubtreeActions::exportTo(const QString& file) {
    const std::string path = m_path;
    const std::optional<tree::Tree> source = readSubtree(path);
    if (!source) return;
    const bool isLong = isLargeSubtree(*source, path);
    const auto content = runWithProgress(m_window, isLong, [tree = *source, path] { return exportOf(tree, path); });
    if (!content) return;
    const auto saved =
        runWithProgress(m_window, isLong, [file, bytes = content->first] { return saveFile(file, bytes); });
    if (!saved) return emit statusMessage(tr("Export canceled, but the file %1 may still be written.").arg(file));
    if (!saved->ok()) return void(QMessageBox::warning(m_window, tr("Export failed"), translated(saved->error())));
    emit statusMessage(tr("%n znode(s) exported to %1.", nullptr, content->second).arg(file));
}

void SubtreeActions::promptImport() {
    const QString file =
        FileDialog(m_window, tr("Import znodes"), tr("Exported znodes (*.json);;All files (*)")).getFileName();
    if (!file.isEmpty()) importFrom(file);
}

void SubtreeActions::importFrom(const QString& file) {
    auto read = runWithProgress(m_window, QFileInfo(file).size() > LargeFileBytes, [file]() -> Result<SubtreeFile> {
        const auto bytes = io::readFile(file.toStdString(), MaxSubtreeFileBytes);
        if (!bytes) return Error{{}, bytes.error().text};
        return parseSubtree(QByteArray::fromRawData(bytes->data(), static_cast<qsizetype>(bytes->size())));
    });
    if (!read) return;
    auto& subtree = *read;
    if (!subtree) {
        const QString reason = QString::fromStdString(subtree.error().message());
        QMessageBox::warning(m_window, tr("Import failed"), tr("%1: %2").arg(file, reason));
        return;
    }
    const std::string target = subtree->rootPath;
    importInto(target, std::move(subtree).value());
}

void SubtreeActions::importInto(const std::string& target, SubtreeFile subtree) {
    ImportDialog dialog(std::move(subtree), target, m_reader, m_window);
    if (dialog.exec() != QDialog::Accepted) return;
    emit aboutToCreate(dialog.targetPath());
    m_batch.start(tr("Importing into %1").arg(QString::fromStdString(dialog.targetPath())), dialog.takePlan().requests);
}

}  // namespace qs::app

#include "moc_subtree_actions.cpp"
