#include "app/views/znodes/actions/znode_actions.h"

#include <QClipboard>
#include <QFileInfo>
#include <QGuiApplication>
#include <QMessageBox>
#include <QMimeData>
#include <algorithm>

#include "app/common/save_file.h"
#include "app/model/store/znode_text.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/file_dialog.h"
#include "app/views/znodes/actions/acl_dialog.h"
#include "app/views/znodes/actions/create_znode_dialog.h"
#include "app/views/znodes/actions/delete_dialog.h"
#include "app/views/znodes/actions/duplicate_or_move_dialog.h"
#include "app/views/znodes/actions/import_dialog.h"
#include "app/views/znodes/actions/subtree_file.h"
#include "app/views/znodes/editor/data_format.h"
#include "app/views/znodes/editor/run_with_progress.h"
#include "engine/base/io/read_file.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Maximum file size for importFrom(), which reads the whole file into memory.
constexpr std::size_t MaxFileBytes = std::size_t{256} * 1024 * 1024;
const QString SubtreeMime = u"application/x-quorumscope-znodes"_s;
/// Larger files are processed in the background to avoid blocking the UI.
constexpr qsizetype LargeFileBytes = qsizetype{256} * 1024;

/// Returns the contents of an export file and the number of znodes in it.
std::pair<QByteArray, int> exportOf(const tree::Tree& tree, const std::string& path) {
    const SubtreeFile subtree{path, tree.lastZxid(), subtreeOf(tree, path)};
    return {serializeSubtree(subtree), static_cast<int>(subtree.znodes.size())};
}

}  // namespace

ZnodeActions::ZnodeActions(GuiClient& client, const RequestTracker& requests, WriteBatch& batch,
                           std::function<const tree::Tree&()> tree, QWidget* window)
    : QObject(window),
      m_client(client),
      m_requests(requests),
      m_batch(batch),
      m_tree(std::move(tree)),
      m_window(window),
      m_dialogs(*window) {
    makeActions();
    connect(&m_dialogs, &PendingDialogTracker::submitted, this, &ZnodeActions::send);
    connect(&m_dialogs, &PendingDialogTracker::succeeded, this, &ZnodeActions::finishAcl);
    connect(&m_batch, &WriteBatch::changed, this, &ZnodeActions::refresh);
    refresh();
}

QAction* ZnodeActions::add(const QString& text, const QString& name, const QKeySequence& keys,
                           std::function<void()> f) {
    auto* action = named(new QAction(text, this), name);
    action->setShortcut(keys);
    connect(action, &QAction::triggered, this, std::move(f));
    m_all.append(action);
    return action;
}

void ZnodeActions::addSeparator() {
    auto* line = new QAction(this);
    line->setSeparator(true);
    m_all.append(line);
}

void ZnodeActions::makeActions() {
    m_create = add(tr("&New child…"), u"znodeCreate"_s, QKeySequence::New, [this] { createChild(); });
    m_create->setIconText(tr("New"));  // The tool button label.
    m_save = add(tr("&Save data"), u"znodeSaveAction"_s, QKeySequence::Save, [this] { emit saveRequested(); });
    m_duplicate = add(tr("D&uplicate…"), u"znodeDuplicate"_s, {}, [this] { duplicate(); });
    m_move = add(tr("&Move or rename…"), u"znodeMove"_s, Qt::Key_F2, [this] { move(); });
    m_move->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    addSeparator();
    m_copyPath = add(tr("Copy &path"), u"znodeCopyPath"_s, QKeySequence::Copy,
                     [this] { QGuiApplication::clipboard()->setText(selectedPaths().join(u'\n')); });
    m_copyPath->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    m_readActions << add(tr("&Copy data"), u"znodeCopyData"_s, {}, [this] { copyData(); });
    m_readActions << add(tr("Copy su&btree"), u"znodeCopyTree"_s, {}, [this] { copySubtree(); });
    m_pasteTree = add(tr("Pas&te as child…"), u"znodePasteTree"_s, {}, [this] { pasteSubtree(); });
    m_readActions << add(tr("Export data to &file…"), u"znodeToFile"_s, {}, [this] { writeDataFile(); });
    m_fromFile = add(tr("&Load data from file…"), u"znodeFromFile"_s, {}, [this] { readDataFile(); });
    m_readActions << add(tr("&Export subtree…"), u"znodeExport"_s, {}, [this] { promptExport(); });
    m_import = add(tr("&Import subtree…"), u"znodeImport"_s, {}, [this] { promptImport(); });
    addSeparator();
    makeWatchMenu();
    m_acl = add(tr("&ACL…"), u"znodeAcl"_s, {}, [this] { editAcl(); });
    m_history = add(tr("&History"), u"znodeHistoryAction"_s, {}, [this] { emit historyRequested(); });
    addSeparator();
    m_delete = add(tr("&Delete…"), u"znodeDelete"_s, QKeySequence::Delete, [this] { deleteSelected(); });
    m_delete->setIconText(tr("Delete"));
    m_delete->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    addSeparator();
    add(tr("&Go to path"), u"znodeGoTo"_s, Qt::CTRL | Qt::Key_L, [this] { emit goToPathRequested(); });
    add(tr("Sea&rch all znodes"), u"znodeSearchAll"_s, Qt::CTRL | Qt::SHIFT | Qt::Key_F,
        [this] { emit searchRequested(); });
    add(tr("Compare with an&other node"), u"znodeCompare"_s, {}, [this] { emit comparisonRequested(); });
}

void ZnodeActions::makeWatchMenu() {
    using enum tree::WatchKind;
    m_watchMenu.setTitle(tr("&Watch"));
    m_watchMenu.setToolTipsVisible(true);
    m_watchMenu.menuAction()->setObjectName(u"znodeWatch"_s);
    int number = 0;
    for (const auto kind : {DataWatch, ExistsWatch, ChildWatch, Persistent, PersistentRecursive}) {
        QAction* one = m_watchMenu.addAction(u"&%1  %2"_s.arg(++number).arg(watchTypeText(kind)), this,
                                             [this, kind] { emit watchRequested(kind); });
        one->setToolTip(GuiClient::requestPreviewText(watchRequest("PATH", kind)));
    }
    m_watchMenu.addSeparator();
    QAction* stop = m_watchMenu.addAction(tr("&Stop watching"), this, [this] { emit unwatchRequested(); });
    stop->setToolTip(GuiClient::requestPreviewText(unwatchRequest("PATH")));
    m_all.append(m_watchMenu.menuAction());
}

const tree::Znode* ZnodeActions::znode() const {
    return m_path.empty() ? nullptr : m_tree().find(m_path);
}

bool ZnodeActions::canDelete() const {
    return !m_paths.empty() && std::ranges::all_of(m_paths, [this](const std::string& path) {
        return path != "/" && !isReservedPath(path) && m_tree().find(path);
    });
}

void ZnodeActions::setSelection(const std::string& path, std::vector<std::string> all) {
    m_path = path;
    m_paths = std::move(all);
    refresh();
}

void ZnodeActions::setSaveEnabled(bool savable) {
    m_savable = savable;
    refresh();
}

void ZnodeActions::setReadOnly(const QString& reason) {
    m_readOnly = reason;
    refresh();
}

void ZnodeActions::updateWriteAction(QAction* action, bool possible, const QString& tip) {
    const bool isBusy = m_batch.isRunning();
    action->setEnabled(possible && m_readOnly.isEmpty() && !isBusy);
    action->setToolTip(!m_readOnly.isEmpty() ? m_readOnly : isBusy ? tr("Busy: %1").arg(m_batch.title()) : tip);
}

void ZnodeActions::refresh() {
    const tree::Znode* node = znode();
    const bool exists = node != nullptr;
    const bool isUserZnode = exists && !isReservedPath(m_path);
    const bool notRoot = isUserZnode && m_path != "/";
    const std::string path = m_path.empty() ? "PATH" : m_path;
    const std::string child = childPath(path, "NAME");
    const std::int32_t version = node ? node->version : -1;
    updateWriteAction(m_create, isUserZnode && node->kind != tree::ZnodeKind::Ephemeral,
                      tr("New child (Ctrl+N): %1")
                          .arg(GuiClient::requestPreviewText(createRequest(child, "DATA", CreateMode::Persistent))));
    updateWriteAction(m_save, m_savable,
                      tr("Save (Ctrl+S): %1").arg(GuiClient::requestPreviewText(setRequest(path, "DATA", version))));
    updateWriteAction(m_duplicate, notRoot, tr("client you: multi create …"));
    updateWriteAction(m_move, notRoot, tr("client you: multi create …; delete …"));
    updateWriteAction(m_import, exists, tr("client you: multi create …"));
    updateWriteAction(m_pasteTree, isUserZnode, tr("Paste znodes copied from this or another ensemble"));
    updateWriteAction(m_fromFile, exists, tr("Load the file into the editor for review before saving"));
    updateWriteAction(m_acl, exists,
                      GuiClient::requestPreviewText(setAclRequest(path, "ACL", node ? node->aversion : -1)));
    updateWriteAction(m_watchMenu.menuAction(), exists, tr("Set a watch to be notified of changes"));
    updateWriteAction(m_delete, canDelete(),
                      tr("Delete (Del): %1").arg(GuiClient::requestPreviewText(deleteRequest(path, version))));
    m_copyPath->setEnabled(hasSelection());
    m_history->setEnabled(hasSelection());
    for (QAction* action : m_readActions)
        action->setEnabled(exists);
}

void ZnodeActions::createChild() {
    auto* dialog = new CreateZnodeDialog(m_path, m_window);
    m_dialogs.track(dialog);
    dialog->exec();
}

void ZnodeActions::send(const RequestDialog& dialog) {
    const command::ClientRequest request = dialog.request();
    if (const auto* access = qobject_cast<const AclDialog*>(&dialog)) {
        const tree::Znode* current = m_tree().find(request.path);
        const QString reason = access->znodeMismatchError(current);
        if (!reason.isEmpty()) return m_dialogs.handleResponse(request, reason, true, current);
    }
    if (request.verb == command::ClientVerb::Create && !request.sequential) emit aboutToCreate(request.path);
    m_client.send(request);
}

QStringList ZnodeActions::selectedPaths() const {
    QStringList out;
    for (const std::string& path : m_paths)
        out << QString::fromStdString(path);
    return out;
}

void ZnodeActions::deleteSelected() {
    if (!canDelete()) return;
    const QStringList paths = selectedPaths();
    const auto isLarge = [this](const std::string& path) { return isLargeSubtree(m_tree(), path); };
    auto plan =
        runWithProgress(m_window, m_paths.size() > LargeSubtreeZnodeCount || std::ranges::any_of(m_paths, isLarge),
                        [tree = m_tree(), all = m_paths] { return planDeletion(tree, all); });
    if (!plan) return;
    DeleteDialog dialog(paths, *plan, m_window);
    if (dialog.exec() != QDialog::Accepted) return destroyAsync(std::move(plan));
    m_batch.start(tr("Deleting %1").arg(paths.join(u", "_s)), std::move(plan->requests));
}

void ZnodeActions::duplicate() {
    DuplicateOrMoveDialog dialog(DuplicateOrMoveDialog::Operation::Duplicate, m_path, m_tree(), m_window);
    if (dialog.exec() != QDialog::Accepted) return;
    emit aboutToCreate(dialog.targetPath());
    m_batch.start(tr("Duplicating %1").arg(QString::fromStdString(m_path)), dialog.takePlan().requests);
}

void ZnodeActions::move() {
    DuplicateOrMoveDialog dialog(DuplicateOrMoveDialog::Operation::Move, m_path, m_tree(), m_window);
    if (dialog.exec() != QDialog::Accepted) return;
    emit aboutToCreate(dialog.targetPath());
    connect(
        &m_batch, &WriteBatch::finished, this,
        [this, from = m_path, to = dialog.targetPath()](bool ok) {
            if (ok) emit subtreeMoved(from, to);
        },
        Qt::SingleShotConnection);
    m_batch.start(tr("Moving %1").arg(QString::fromStdString(m_path)), dialog.takePlan().requests);
}

QStringList ZnodeActions::identities() const {
    return m_signedIn == guiClientName(m_requests) ? m_identities : QStringList();
}

void ZnodeActions::takeStateFrom(ZnodeActions& other) {
    m_identities = other.m_identities;
    m_signedIn = other.m_signedIn;
    m_dialogs.takeFrom(other.m_dialogs);
    for (const AclDialog* dialog : m_window->findChildren<AclDialog*>())
        connectAuthSignals(*dialog);
}

void ZnodeActions::editAcl() {
    const tree::Znode* node = znode();
    if (!node) return;
    auto* dialog = new AclDialog(m_path, *node, identities(), m_window);
    const int ofServer = m_path == "/" ? 1 + m_tree().descendantCount("/zookeeper") : 0;
    const int below = isReservedPath(m_path) ? 0 : m_tree().descendantCount(m_path) - ofServer;
    if (below > 0) dialog->enableRecursiveOption(below);
    connectAuthSignals(*dialog);
    m_dialogs.track(dialog);
    dialog->exec();
}

void ZnodeActions::connectAuthSignals(const AclDialog& dialog) {
    connect(&dialog, &AclDialog::signInRequested, this, [this](const std::string& who) {
        m_identities = identities();
        m_signedIn = guiClientName(m_requests);
        addIdentity(m_identities, who);
        m_client.send(authRequest(who));
    });
    connect(&dialog, &AclDialog::signOutRequested, this, [this] {
        m_identities.clear();
        m_client.send(closeRequest({}));
    });
}

/// Called after an ACL has been saved. Applies it to the descendants if the user requested that.
void ZnodeActions::finishAcl(const RequestDialog& dialog) {
    const auto* access = qobject_cast<const AclDialog*>(&dialog);
    if (!access) return;
    const std::string path = access->request().path;
    if (!access->isRecursive()) return emit statusMessage(tr("Saved the ACL of %1.").arg(QString::fromStdString(path)));
    m_recursiveAcl.submit(isLargeSubtree(m_tree(), path), [path, tree = m_tree(), acl = access->acl()] {
        return std::pair(path, recursiveAclRequests(tree, path, acl));
    });
}

void ZnodeActions::applyRecursiveAcl() {
    auto [path, requests] = m_recursiveAcl.takeResult();
    const QString title = tr("Setting ACLs under %1").arg(QString::fromStdString(path));
    if (m_batch.isRunning())
        return emit statusMessage(
            tr("%1: not started because another operation is in progress (%2)").arg(title, m_batch.title()));
    m_batch.start(title, std::move(requests));
}

/// Copies the data as text, or as hex if it is binary. The clipboard also gets the raw bytes.
void ZnodeActions::copyData() {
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

void ZnodeActions::writeDataFile() {
    const std::string path = m_path;
    const QString name = QString::fromStdString(path.substr(path.rfind('/') + 1));
    const QString file = FileDialog(m_window, tr("Save the data of %1").arg(QString::fromStdString(path)),
                                    tr("All files (*)"), name.isEmpty() ? u"data"_s : name)
                             .getFileName();
    const tree::Znode* node = m_tree().find(path);
    if (file.isEmpty() || !node) return;
    const std::string_view bytes = *node->data;
    if (const QString problem = saveFile(file, bytes); !problem.isEmpty())
        return void(QMessageBox::warning(m_window, tr("Save failed"), problem));
    emit statusMessage(tr("%n byte(s) saved to %1.", nullptr, static_cast<int>(bytes.size())).arg(file));
}

void ZnodeActions::readDataFile() {
    const QString file = FileDialog(m_window, tr("Load data from file"), tr("All files (*)")).getFileName();
    if (file.isEmpty()) return;
    constexpr std::size_t MaxDataFileBytes =
        std::size_t{16} * 1024 * 1024;  // More than a znode can hold. The editor reports the actual limit.
    const auto data = io::readFile(file.toStdString(), MaxDataFileBytes);
    if (data) return emit dataImported(*data);
    QMessageBox::warning(m_window, tr("Could not read file"), QString::fromStdString(data.error().message()));
}

/// Copies the subtree to the clipboard in export format, so that it can be pasted into another ensemble.
void ZnodeActions::copySubtree() {
    const auto copy = runWithProgress(m_window, isLargeSubtree(m_tree(), m_path),
                                      [tree = m_tree(), path = m_path] { return exportOf(tree, path); });
    if (!copy || copy->second == 0) return;
    auto* mime = new QMimeData;
    mime->setData(SubtreeMime, copy->first);
    QGuiApplication::clipboard()->setMimeData(mime);
    emit statusMessage(tr("Copied %n znode(s) to the clipboard for pasting into any ensemble.", nullptr, copy->second));
}

void ZnodeActions::pasteSubtree() {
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

void ZnodeActions::promptExport() {
    const QString path = QString::fromStdString(m_path);
    const QString name = path == u"/"_s ? u"znodes"_s : path.section(u'/', -1);
    const QString file =
        FileDialog(m_window, tr("Export %1").arg(path), tr("Exported znodes (*.json)"), name + u".json"_s)
            .getFileName();
    if (!file.isEmpty()) exportTo(file);
}

void ZnodeActions::exportTo(const QString& file) {
    const bool isLong = isLargeSubtree(m_tree(), m_path);
    const auto content =
        runWithProgress(m_window, isLong, [tree = m_tree(), path = m_path] { return exportOf(tree, path); });
    if (!content) return;
    const auto problem =
        runWithProgress(m_window, isLong, [file, bytes = content->first] { return saveFile(file, bytes); });
    if (!problem) return emit statusMessage(tr("Export canceled, but the file %1 may still be written.").arg(file));
    if (!problem->isEmpty()) return void(QMessageBox::warning(m_window, tr("Export failed"), *problem));
    emit statusMessage(tr("%n znode(s) exported to %1.", nullptr, content->second).arg(file));
}

void ZnodeActions::promptImport() {
    const QString file =
        FileDialog(m_window, tr("Import znodes"), tr("Exported znodes (*.json);;All files (*)")).getFileName();
    if (!file.isEmpty()) importFrom(file);
}

void ZnodeActions::importFrom(const QString& file) {
    auto read = runWithProgress(m_window, QFileInfo(file).size() > LargeFileBytes, [file]() -> Result<SubtreeFile> {
        const auto bytes = io::readFile(file.toStdString(), MaxFileBytes);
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

void ZnodeActions::importInto(const std::string& target, SubtreeFile subtree) {
    ImportDialog dialog(std::move(subtree), target, m_tree(), m_window);
    if (dialog.exec() != QDialog::Accepted) return;
    emit aboutToCreate(dialog.targetPath());
    m_batch.start(tr("Importing into %1").arg(QString::fromStdString(dialog.targetPath())), dialog.takePlan().requests);
}

}  // namespace qs::app

#include "moc_znode_actions.cpp"
