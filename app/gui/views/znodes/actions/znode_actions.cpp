#include "app/gui/views/znodes/actions/znode_actions.h"

#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/znodes/actions/acl_dialog.h"
#include "app/gui/views/znodes/actions/create_znode_dialog.h"
#include "app/model/store/znode_text.h"
#include "app/model/znodes/client_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

ZnodeActions::ZnodeActions(model::GuiClient& client, const analysis::RequestTracker& requests, WriteBatch& batch,
                           std::function<const tree::Tree&()> tree, QWidget* window)
    : SubtreeActions(
          batch, model::localTreeReader(tree), {.isTraced = true}, [this] { return m_tree().find(m_path); }, window),
      m_client(client),
      m_requests(requests),
      m_tree(std::move(tree)),
      m_dialogs(*window) {
    makeActions();
    connect(&m_dialogs, &PendingDialogTracker::submitted, this, &ZnodeActions::send);
    connect(&m_dialogs, &PendingDialogTracker::succeeded, this, &ZnodeActions::finishAcl);
    ZnodeActions::refresh();
}

void ZnodeActions::makeActions() {
    const QList<QAction*> subtreeActions = std::exchange(m_all, {});
    m_create = add(tr("&New child..."), u"znodeCreate"_s, Qt::CTRL | Qt::Key_I, [this] { createChild(); });
    m_create->setIconText(tr("New"));  // The tool button label.
    add(tr("Edit data"), u"znodeEditAction"_s, {}, [this] { emit editorRequested(); });
    m_save = add(tr("&Save data"), u"znodeSaveAction"_s, QKeySequence::Save, [this] { emit saveRequested(); });
    m_all += subtreeActions;
    addSeparator();

    makeWatchMenu();
    m_acl = add(tr("&ACL..."), u"znodeAcl"_s, {}, [this] { editAcl(); });
    m_history = add(tr("&History"), u"znodeHistoryAction"_s, {}, [this] { emit historyRequested(); });
    makeRecipeMenu();
    addSeparator();

    m_delete = add(tr("&Delete..."), u"znodeDelete"_s, QKeySequence::Delete, [this] { deleteSelected(); });
    m_delete->setIconText(tr("Delete"));
    m_delete->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    addSeparator();

    add(tr("&Go to path"), u"znodeGoTo"_s, Qt::CTRL | Qt::Key_L, [this] { emit goToPathRequested(); });
    add(tr("Sea&rch all znodes"), u"znodeSearchAll"_s, Qt::CTRL | Qt::SHIFT | Qt::Key_F,
        [this] { emit searchRequested(); });
}

void ZnodeActions::makeWatchMenu() {
    using enum tree::WatchKind;
    m_watchMenu.setTitle(tr("&Watch"));
    m_watchMenu.setToolTipsVisible(true);
    m_watchMenu.menuAction()->setObjectName(u"znodeWatch"_s);
    m_watchTitle = m_watchMenu.addAction(QString());
    m_watchTitle->setEnabled(false);

    int number = 0;
    for (const auto kind : {DataWatch, ExistsWatch, ChildWatch, Persistent, PersistentRecursive}) {
        QAction* action =
            m_watchMenu.addAction(u"&%1  %2"_s.arg(++number).arg(model::watchTypeText(kind)), this,
                                  [this, kind] { m_client.send(model::watchRequest(watchPath(), kind)); });
        action->setToolTip(model::GuiClient::requestPreviewText(model::watchRequest("PATH", kind)));
    }

    m_watchMenu.addSeparator();
    QAction* stop = m_watchMenu.addAction(tr("&Stop watching"), this,
                                          [this] { m_client.send(model::unwatchRequest(watchPath())); });
    stop->setToolTip(model::GuiClient::requestPreviewText(model::unwatchRequest("PATH")));
    m_all.append(m_watchMenu.menuAction());
}

void ZnodeActions::makeRecipeMenu() {
    using enum command::Recipe;
    m_recipeMenu.setTitle(tr("Show as recipe"));
    m_recipeMenu.menuAction()->setObjectName(u"znodeShowAs"_s);

    for (const auto& [recipe, text] :
         {std::pair{Lock, tr("&Lock")}, std::pair{Election, tr("Leader &election")},
          std::pair{Registry, tr("Service &registry")}, std::pair{Config, tr("&Configuration")}})
        m_recipeMenu.addAction(text, this, [this, recipe = recipe] { emit recipeRequested(recipe, m_path); });
    m_all.append(m_recipeMenu.menuAction());
}

bool ZnodeActions::canDelete() const {
    return !m_paths.empty() && std::ranges::all_of(m_paths, [this](const std::string& path) {
        return path != "/" && !model::isReservedPath(path) && m_tree().find(path);
    });
}

const std::string& ZnodeActions::watchPath() const {
    const bool usesDefault = m_paths.empty() && !m_defaultWatchPath.empty() && m_tree().find(m_defaultWatchPath);
    return usesDefault ? m_defaultWatchPath : m_path;
}

void ZnodeActions::setSaveEnabled(bool savable) {
    m_savable = savable;
    refresh();
}

void ZnodeActions::disableWatches(const QString& reason) {
    m_noWatchesReason = reason;
    refresh();
}

void ZnodeActions::refresh() {
    SubtreeActions::refresh();

    const tree::Znode* node = znode();
    const bool exists = node != nullptr;
    const bool isUserZnode = exists && !model::isReservedPath(m_path);

    // Each tooltip previews the request that the action sends.
    const auto preview = &model::GuiClient::requestPreviewText;
    const std::string path = m_path.empty() ? "PATH" : m_path;
    const std::string child = model::childPath(path, "NAME");
    const std::int32_t version = node ? node->version : -1;
    updateWriteAction(
        m_create, isUserZnode && node->kind != tree::ZnodeKind::Ephemeral,
        tr("New child (Ctrl+I): %1").arg(preview(model::createRequest(child, "DATA", model::CreateMode::Persistent))));
    updateWriteAction(m_save, m_savable,
                      tr("Save (Ctrl+S): %1").arg(preview(model::setRequest(path, "DATA", version))));
    updateWriteAction(m_acl, exists, preview(model::setAclRequest(path, "ACL", node ? node->aversion : -1)));
    const bool hasWatches = m_noWatchesReason.isEmpty();
    updateWriteAction(m_watchMenu.menuAction(), exists && hasWatches,
                      hasWatches ? tr("Set a watch to be notified of changes") : m_noWatchesReason);
    updateWriteAction(m_delete, canDelete(), tr("Delete (Del): %1").arg(preview(model::deleteRequest(path, version))));

    m_watchTitle->setText(tr("Watch %1").arg(toButtonText(toQString(watchPath()))));
    m_history->setEnabled(!m_path.empty());
    m_recipeMenu.menuAction()->setEnabled(exists);
}

void ZnodeActions::createChild() {
    auto* dialog = new CreateZnodeDialog(m_path, m_window);
    m_dialogs.track(dialog);
    dialog->open();
}

void ZnodeActions::send(const RequestDialog& dialog) {
    const command::ClientRequest request = dialog.request();
    if (const auto* aclDialog = qobject_cast<const AclDialog*>(&dialog)) {
        const tree::Znode* current = m_tree().find(request.path);
        const QString reason = aclDialog->znodeMismatchError(current);
        if (!reason.isEmpty()) return m_dialogs.handleFailure(request, {.reason = reason, .current = current});
    }

    if (request.verb == command::ClientVerb::Create && !request.sequential) emit aboutToCreate(request.path);
    m_client.send(request);
}

void ZnodeActions::deleteSelected() {
    if (canDelete()) confirmDeletion(m_tree(), m_paths, selectedPaths());
}

QStringList ZnodeActions::identities() const {
    return m_signedIn == model::guiClientName(m_requests) ? m_identities : QStringList();
}

void ZnodeActions::editAcl() {
    const tree::Znode* node = znode();
    if (!node) return;

    auto* dialog = new AclDialog(m_path, *node, identities(), m_window);
    const int reservedCount = m_path == "/" ? 1 + m_tree().descendantCount("/zookeeper") : 0;
    const int descendants = model::isReservedPath(m_path) ? 0 : m_tree().descendantCount(m_path) - reservedCount;
    if (descendants > 0) dialog->enableRecursiveOption(descendants);

    connectAuthSignals(*dialog);
    m_dialogs.track(dialog);
    dialog->open();
}

void ZnodeActions::connectAuthSignals(const AclDialog& dialog) {
    connect(&dialog, &AclDialog::signInRequested, this, [this](const std::string& who) {
        m_identities = identities();
        m_signedIn = model::guiClientName(m_requests);
        model::addIdentity(m_identities, who);
        m_client.send(model::authRequest(who));
    });
    connect(&dialog, &AclDialog::signOutRequested, this, [this] {
        m_identities.clear();
        m_client.send(model::closeRequest({}));
    });
}

/// Called after an ACL has been saved. Applies it to the descendants if the user requested that.
void ZnodeActions::finishAcl(const RequestDialog& dialog) {
    const auto* aclDialog = qobject_cast<const AclDialog*>(&dialog);
    if (!aclDialog) return;

    const std::string path = aclDialog->request().path;
    if (!aclDialog->isRecursive()) return emit statusMessage(tr("Saved the ACL of %1.").arg(toQString(path)));
    applyAclBelow(path, aclDialog->acl());
}

}  // namespace qs::views

#include "moc_znode_actions.cpp"
