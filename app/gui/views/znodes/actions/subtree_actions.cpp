#include "app/gui/views/znodes/actions/subtree_actions.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMessageBox>
#include <QMimeData>
#include <QPushButton>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/gui/views/znodes/actions/delete_dialog.h"
#include "app/gui/views/znodes/editor/data_format.h"
#include "app/gui/views/znodes/editor/run_with_progress.h"
#include "app/model/znodes/subtree_import.h"
#include "engine/base/io/read_file.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

const QString SubtreeMime = u"application/x-quorumscope-znodes"_s;
/// Larger files are processed in the background to avoid blocking the UI.
constexpr qsizetype LargeFileBytes = qsizetype{256} * 1024;

/// Returns a warning that shows the first of the lines, and has all of them in its details.
QMessageBox* makeListBox(QWidget* parent, const QString& title, const QString& text, const QStringList& lines) {
    constexpr qsizetype MaxShownLines = 5;
    constexpr qsizetype MaxShownLength = 1000;
    const QString shown = toWrappableText(lines.mid(0, MaxShownLines).join(u'\n'), MaxShownLength);

    auto* box = new QMessageBox(QMessageBox::Warning, title, text + u"\n\n"_s + shown, QMessageBox::NoButton, parent);
    box->setTextFormat(Qt::PlainText);
    box->setDetailedText(lines.join(u'\n'));
    return box;
}

/// Returns one line for each difference of the copy, up to a limit that keeps the window responsive.
QStringList differenceLines(const model::SubtreeImport& subtreeImport) {
    constexpr qsizetype MaxLines = 1000;
    constexpr qsizetype MaxLineLength = 1000;
    const auto& differences = subtreeImport.plan().differences;

    QStringList lines;
    for (const auto& entry : differences) {
        if (lines.size() == MaxLines) break;
        lines << abbreviated(model::differenceText(entry.second), MaxLineLength);
    }

    const int omitted = static_cast<int>(std::ssize(differences) - lines.size());
    if (omitted > 0)
        lines
            << SubtreeActions::tr("Not shown: %1 more. 'quorumscope znode import' lists all differences.").arg(omitted);
    return lines + model::uncheckedLines(subtreeImport.file());
}

}  // namespace

SubtreeActions::SubtreeActions(WriteBatch& batch, model::TreeReader reader, model::EnsembleAccess access,
                               std::function<const tree::Znode*()> selectedZnode, QWidget* window)
    : QObject(window),
      m_batch(batch),
      m_window(window),
      m_reader(std::move(reader)),
      m_access(access),
      m_selectedZnode(std::move(selectedZnode)) {
    m_copyPath = add(tr("Copy &path"), u"znodeCopyPath"_s, QKeySequence::Copy,
                     [this] { QGuiApplication::clipboard()->setText(selectedPaths().join(u'\n')); });
    m_copyPath->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    m_readActions << add(tr("&Copy data"), u"znodeCopyData"_s, {}, [this] { copyData(); });
    m_readActions << add(tr("Copy su&btree"), u"znodeCopyTree"_s, {}, [this] { copySubtree(); });
    m_pasteTree = add(tr("Pas&te as child"), u"znodePasteTree"_s, {}, [this] { pasteSubtree(); });
    m_readActions << add(tr("Export data to &file..."), u"znodeToFile"_s, {}, [this] { writeDataFile(); });
    m_fromFile = add(tr("&Load data from file..."), u"znodeFromFile"_s, {}, [this] { readDataFile(); });
    m_readActions << add(tr("&Export subtree..."), u"znodeExport"_s, {}, [this] {
        chooseExportFile(m_window, toQString(m_path), std::bind_front(&SubtreeActions::exportTo, this));
    });

    connect(&m_batch, &WriteBatch::changed, this, &SubtreeActions::refresh);
    connect(&m_batch, &WriteBatch::importEnded, this, &SubtreeActions::showDifferences);
    SubtreeActions::refresh();
}

QAction* SubtreeActions::add(const QString& text, const QString& name, const QKeySequence& keys,
                             std::function<void()> onTriggered) {
    auto* action = ui::named(new QAction(text, this), name);
    action->setShortcut(keys);
    connect(action, &QAction::triggered, this, std::move(onTriggered));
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
    if (!m_readOnly.isEmpty()) return action->setToolTip(m_readOnly);
    action->setToolTip(isBusy ? tr("Busy: %1").arg(m_batch.title()) : tip);
}

void SubtreeActions::refresh() {
    const bool exists = znode() != nullptr;
    const bool isUserZnode = exists && !m_access.reserves(m_path);
    updateWriteAction(m_pasteTree, isUserZnode,
                      tr("Paste znodes copied from this or another ensemble. Existing znodes are not overwritten."));
    updateWriteAction(m_fromFile, exists, tr("Load the file into the editor for review before saving"));

    m_copyPath->setEnabled(!m_path.empty());
    for (QAction* action : m_readActions)
        action->setEnabled(exists);
}

QStringList SubtreeActions::selectedPaths() const {
    return toStringList(m_paths);
}

void SubtreeActions::readSubtree(const model::TreeQuery& query, const std::function<void(const tree::Tree&)>& onRead) {
    auto* dialog = new WaitDialog(tr("Reading znodes..."), m_window);
    m_reader(query, dialog, [this, dialog, onRead](const Result<tree::Tree>& tree) {
        if (!dialog->end()) return;
        if (!tree) return emit statusMessage(toQString(tree.error().message()));
        onRead(*tree);
    });
    if (!dialog->hasEnded()) dialog->open();
}

bool SubtreeActions::checkCanStart(const QString& title) {
    if (!m_readOnly.isEmpty()) {
        emit statusMessage(m_readOnly);
        return false;
    }

    if (!m_batch.isRunning()) return true;
    emit statusMessage(tr("%1: not started because another operation is in progress (%2)").arg(title, m_batch.title()));
    return false;
}

void SubtreeActions::serialize(const std::string& path, const ExportHandler& onDone) {
    const auto onExported = [this, onDone](const Result<Export>& exported) {
        if (!exported) return emit statusMessage(toQString(exported.error().message()));
        confirmOmissions(*exported, onDone);
    };

    readSubtree({path}, [this, path, onExported](const tree::Tree& tree) {
        runWithProgress(m_window, model::isLargeSubtree(tree, path), std::bind_front(exportOf, tree, path, m_access),
                        onExported);
    });
}

Result<SubtreeActions::Export> SubtreeActions::exportOf(const tree::Tree& tree, const std::string& path,
                                                        model::EnsembleAccess access) {
    const Result<model::SubtreeFile> subtree = model::exportSubtree(tree, path, access);
    QS_TRY(subtree);

    const Result<QByteArray> bytes = model::serializeSubtree(*subtree);
    QS_TRY(bytes);
    return Export{.bytes = *bytes,
                  .znodeCount = static_cast<int>(subtree->znodes.size()),
                  .unreadable = model::unreadableLines(*subtree),
                  .unchecked = model::uncheckedLines(*subtree)};
}

void SubtreeActions::confirmOmissions(const Export& exported, const ExportHandler& onDone) {
    if (exported.unreadable.isEmpty()) return onDone(exported);

    QMessageBox* box =
        makeListBox(m_window, tr("Unreadable znodes"),
                    tr("Sign in to read these znodes, or skip them and their descendants."), exported.unreadable);
    box->addButton(QMessageBox::Cancel);
    QPushButton* skip = ui::named(box->addButton(tr("&Skip them"), QMessageBox::AcceptRole), u"exportSkip"_s);
    connect(skip, &QPushButton::clicked, this, [exported, onDone] { onDone(exported); });
    ui::openConfirmation(box);
}

void SubtreeActions::showDifferences(const model::SubtreeImport& subtreeImport) {
    if (subtreeImport.plan().differences.empty()) return;

    QMessageBox* box = makeListBox(m_window, tr("Paste incomplete"), tr("The copy differs from the source."),
                                   differenceLines(subtreeImport));
    box->addButton(QMessageBox::Ok);
    ui::openDialog(ui::named(box, u"pasteResult"_s));
}

void SubtreeActions::deleteSubtree(const std::string& path, const QString& shownPath) {
    readSubtree({.root = path, .detail = model::TreeDetail::Stats},
                [this, path, shownPath](const tree::Tree& tree) { confirmDeletion(tree, {path}, {shownPath}); });
}

void SubtreeActions::confirmDeletion(const tree::Tree& tree, const std::vector<std::string>& paths,
                                     const QStringList& shownPaths) {
    const auto confirm = [this, shownPaths](model::WritePlan result) {
        const QString names = shownPaths.join(u", "_s);
        const QString title = tr("Deleting %1").arg(names);
        if (result.deleteCount == 0) return emit statusMessage(tr("%1 cannot be deleted.").arg(names));
        if (!checkCanStart(title)) return;

        const auto plan = std::make_shared<model::WritePlan>(std::move(result));
        auto* dialog = new DeleteDialog(shownPaths, *plan, m_window);
        connect(dialog, &QDialog::rejected, this, [plan] { destroyAsync(std::move(*plan)); });
        ui::openDialog(dialog, [this, title, plan] { m_batch.start(title, std::move(plan->requests)); });
    };

    const auto isLarge = [&tree](const std::string& path) { return model::isLargeSubtree(tree, path); };
    runWithProgress(m_window, paths.size() > model::LargeSubtreeZnodeCount || std::ranges::any_of(paths, isLarge),
                    std::bind_front(model::planDeletion, tree, paths), confirm);
}

void SubtreeActions::applyAclBelow(const std::string& path, const std::string& acl) {
    m_reader({.root = path, .detail = model::TreeDetail::Acls}, this,
             [this, path, acl](const Result<tree::Tree>& tree) {
                 if (!tree)
                     return emit statusMessage(tr("The ACLs under %1 were not changed. %2")
                                                   .arg(toQString(path), toQString(tree.error().message())));
                 m_recursiveAcl.submit(model::isLargeSubtree(*tree, path), [path, tree = *tree, acl] {
                     return std::pair(path, model::recursiveAclRequests(tree, path, acl));
                 });
             });
}

void SubtreeActions::startRecursiveAcl() {
    auto [path, requests] = m_recursiveAcl.takeResult();
    const QString title = tr("Setting ACLs under %1").arg(toQString(path));
    if (checkCanStart(title)) m_batch.start(title, std::move(requests));
}

/// Copies the data as text, or as hex if it is binary. The clipboard also gets the raw bytes.
void SubtreeActions::copyData() {
    const tree::Znode* node = znode();
    if (!node) return;

    const std::string bytes(*node->data);
    auto* mime = new QMimeData;
    mime->setData(u"application/octet-stream"_s, QByteArray::fromStdString(bytes));
    const bool isText = detectFormat(bytes) != DataFormat::Hex;
    mime->setText(isText ? toQString(bytes) : toDisplayText(bytes, {DataFormat::Hex}));
    QGuiApplication::clipboard()->setMimeData(mime);

    emit statusMessage(isText ? tr("Copied the data of %1 to the clipboard.").arg(toQString(m_path))
                              : tr("Copied the data of %1 to the clipboard as hex.").arg(toQString(m_path)));
}

void SubtreeActions::writeDataFile() {
    const std::string path = m_path;
    const QString name = toQString(path.substr(path.rfind('/') + 1));
    const ui::FileRequest request{ui::FileRequest::Save, tr("Save the data of %1").arg(toQString(path)),
                                  tr("All files (*)"), name.isEmpty() ? u"data"_s : name};

    ui::chooseFile(m_window, request, [this, path](const QString& file) {
        const tree::Znode* node = znode();
        if (!node || path != m_path) return;

        const std::string_view bytes = *node->data;
        if (const auto error = model::saveExport(file, bytes).failure())
            return ui::showWarning(m_window, tr("Save failed"), translated(*error));
        emit statusMessage(tr("%n byte(s) saved to %1.", nullptr, static_cast<int>(bytes.size())).arg(file));
    });
}

void SubtreeActions::readDataFile() {
    // This is more than a znode can hold. The editor reports the actual limit.
    constexpr std::size_t MaxDataFileBytes = 2UZ * 1024 * 1024;

    ui::chooseFile(m_window, {ui::FileRequest::Open, tr("Load data from file")}, [this](const QString& file) {
        const auto data = io::readFile(file.toStdString(), MaxDataFileBytes);
        if (data) return emit dataImported(*data);
        ui::showWarning(m_window, tr("Could not read file"), toQString(data.error().message()));
    });
}

/// Copies the subtree to the clipboard in export format, so that it can be pasted into another ensemble.
void SubtreeActions::copySubtree() {
    serialize(m_path, [this](const Export& exported) {
        auto* mime = new QMimeData;
        mime->setData(SubtreeMime, exported.bytes);
        QGuiApplication::clipboard()->setMimeData(mime);
        emit statusMessage(
            tr("Copied %n znode(s) to the clipboard for pasting into any ensemble.", nullptr, exported.znodeCount));
    });
}

void SubtreeActions::pasteSubtree() {
    const QMimeData* mime = QGuiApplication::clipboard()->mimeData();
    const QByteArray bytes = mime ? mime->data(SubtreeMime) : QByteArray();
    if (bytes.isEmpty())
        return ui::showInformation(m_window, tr("Nothing to paste"),
                                   tr("First select a znode in this or another ensemble and click \"Copy subtree\"."));

    const auto paste = [this, parent = m_path](Result<model::SubtreeFile> subtree) {
        if (!subtree) return ui::showWarning(m_window, tr("Nothing was pasted"), toQString(subtree.error().message()));

        const std::string name(tree::baseName(subtree->rootPath));
        pasteAt(name.empty() ? parent : model::childPath(parent, name),
                std::make_shared<model::SubtreeFile>(std::move(subtree).value()));
    };

    runWithProgress(m_window, bytes.size() > LargeFileBytes, std::bind_front(model::parseSubtree, bytes), paste);
}

void SubtreeActions::pasteAt(const std::string& target, const std::shared_ptr<const model::SubtreeFile>& subtree) {
    const auto start = [this, target](model::SubtreeImport subtreeImport) {
        const QString path = toQString(target);
        if (subtreeImport.plan().steps.empty() && subtreeImport.plan().differences.empty())
            return emit statusMessage(tr("Nothing was pasted, because %1 already has the same znodes.").arg(path));

        const QString title = tr("Pasting %1").arg(path);
        if (!checkCanStart(title)) return;
        emit aboutToCreate(target);
        m_batch.start(title, std::make_shared<model::SubtreeImport>(std::move(subtreeImport)));
    };

    readSubtree({target}, [this, target, subtree, start](const tree::Tree& tree) {
        const model::ImportOptions options{.target = target, .access = m_access};
        const auto plan = [subtree, tree, options] { return model::SubtreeImport(subtree, tree, options); };
        runWithProgress(m_window, subtree->znodes.size() > model::LargeSubtreeZnodeCount, plan, start);
    });
}

void SubtreeActions::chooseExportFile(QWidget* window, const QString& path,
                                      const std::function<void(const QString&)>& onChosen) {
    const QString name = path == u"/"_s ? u"znodes"_s : path.section(u'/', -1);
    ui::chooseFile(
        window, {ui::FileRequest::Save, tr("Export %1").arg(path), tr("Exported znodes (*.json)"), name + u".json"_s},
        onChosen);
}

void SubtreeActions::exportTo(const QString& file) {
    serialize(m_path, [this, file](const Export& exported) {
        const QString done = tr("%n znode(s) exported to %1.", nullptr, exported.znodeCount).arg(file);

        const auto report =
            [this, message = joinSentences(QStringList{done} + exported.unchecked)](const Result<void>& saved) {
                if (!saved.ok()) return ui::showWarning(m_window, tr("Export failed"), translated(saved.error()));
                emit statusMessage(message);
            };

        runWithProgress(
            m_window, exported.bytes.size() > LargeFileBytes,
            [file, bytes = exported.bytes] { return model::saveExport(file, bytes); }, report,
            [this, file] {
                emit statusMessage(tr("Export canceled, but the file %1 may still be written.").arg(file));
            });
    });
}

}  // namespace qs::views

#include "moc_subtree_actions.cpp"
