#include "app/gui/tabs/clusters/remote/remote_znodes.h"

#include <QAction>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>
#include <QTimer>
#include <QToolButton>
#include <QTreeView>
#include <algorithm>
#include <utility>

#include "app/client/subtree_walk.h"
#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/clusters/remote/client_znode_source.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/icon_button.h"
#include "app/gui/ui/widgets/wrapped_label.h"
#include "app/gui/views/znodes/actions/acl_dialog.h"
#include "app/gui/views/znodes/actions/batch_progress_bar.h"
#include "app/gui/views/znodes/actions/create_znode_dialog.h"
#include "app/gui/views/znodes/actions/subtree_actions.h"
#include "app/gui/views/znodes/actions/typed_acl.h"
#include "app/gui/views/znodes/browser/stat_view.h"
#include "app/gui/views/znodes/browser/unsaved_paths_label.h"
#include "app/gui/views/znodes/browser/znode_browser.h"
#include "app/gui/views/znodes/editor/znode_editor.h"
#include "app/model/clients/gui_client.h"
#include "engine/client/session/command_adapter.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

RemoteZnodePanel::RemoteZnodePanel(client::RemoteClient& client, const std::string& chroot, QWidget* parent)
    : QWidget(parent),
      m_client(client),
      m_chroot(chroot),
      m_source(new ClientZnodeSource(client)),
      m_batch(std::bind_front(&RemoteZnodePanel::sendBatchRequest, this)),
      m_pathEdit(ui::named(new QLineEdit(this), u"attachPath"_s)),
      m_view(ui::named(new QTreeView(this), u"attachTree"_s)),
      m_browser(new views::ZnodeBrowser(m_source, m_view, this)),
      m_unsaved(new views::UnsavedPathsLabel(this)),
      m_data(new QStackedWidget(this)),
      m_placeholder(ui::named(ui::wrappingLabel(tr("Select a znode."), this), u"attachUnread"_s)),
      m_editor(new views::ZnodeEditor(this)),
      m_stat(new views::StatView(this)),
      m_acl(ui::named(new ui::WrappedLabel(this), u"attachAcl"_s)),
      m_aclEntries(ui::named(new ui::MasterList(tr("ACL entries")), u"attachAclEntries"_s)),
      m_search(ui::named(new QAction(ui::lineIcon(ui::Icon::Search), tr("Search"), this), u"attachSearch"_s)),
      m_create(ui::named(new QAction(tr("&New child..."), this), u"attachCreate"_s)),
      m_delete(ui::named(new QAction(tr("&Delete..."), this), u"attachDelete"_s)),
      m_changeAcl(ui::named(new QAction(tr("C&hange..."), this), u"attachChangeAcl"_s)),
      m_actions(new views::SubtreeActions(
          m_batch, client::remoteTreeReader(client), {.hasChroot = client.hasChroot()},
          [this] { return m_znode ? &*m_znode : nullptr; }, this)) {
    auto* parts = new QSplitter(this);
    ui::addPanes(*parts, {{createTree(), 2}, {createDetails(), 3}});
    ui::vbox(this, {0, 8, 0, 0}, {createToolBar(), {parts, 1}, m_unsaved, new views::BatchProgressBar(m_batch, this)});

    connect(m_unsaved, &views::UnsavedPathsLabel::pathClicked, this, [this](const std::string& path) {
        if (!m_dialogs.reopen(path)) goTo(path);
    });
    connect(&m_dialogs, &views::PendingDialogTracker::submitted, this, &RemoteZnodePanel::submitDialog);
    connect(&m_dialogs, &views::PendingDialogTracker::pathsChanged, this, &RemoteZnodePanel::updateUnsavedList);
    connect(m_editor, &views::ZnodeEditor::stateChanged, this, &RemoteZnodePanel::updateUnsavedList);

    connect(&m_client, &client::RemoteClient::stateChanged, m_editor,
            [this] { m_editor->setSaveDelayReason(pendingReason()); });
    connect(&m_client, &client::RemoteClient::resyncNeeded, this, &RemoteZnodePanel::loadSelected);
    connect(&m_client, &client::RemoteClient::watchFired, this,
            [this](const std::string& path, tree::WatchEventType type) {
                if (path == m_path && type != tree::WatchEventType::NodeChildrenChanged) loadSelected();
            });

    connect(&m_batch, &views::WriteBatch::changed, this, &RemoteZnodePanel::refresh);
    connect(&m_batch, &views::WriteBatch::finished, this, [this](bool ok, const QString& message) {
        const std::string created = std::exchange(m_batchTarget, {});
        if (ok && !created.empty() && created != "/") goToCreatedZnode(created);
        emit statusMessageChanged(message);
    });

    m_view->expand(m_browser->model().index(0, 0));
    setSearchRoot("/");
    setFocusProxy(m_view);
    setUpActions();
    refresh();
}

void RemoteZnodePanel::setUpActions() {
    addAction(QString(), QKeySequence::Save, this, [this] {
        if (!m_changesAllowed) return emit statusMessageChanged(tr("To edit, click Allow changes."));
        if (m_editor->path() == m_path) m_editor->save();
    });
    addAction(QString(), QKeySequence(Qt::CTRL | Qt::Key_L), this, [this] {
        m_pathEdit->selectAll();
        m_pathEdit->setFocus(Qt::ShortcutFocusReason);
    });
    addAction(m_search);

    ui::showActionsInContextMenu(*m_view);
    m_view->addActions(QList{m_create} + m_actions->allActions() + QList{m_delete, m_browser->sizesAction()});

    connect(m_actions, &views::SubtreeActions::statusMessage, this, &RemoteZnodePanel::statusMessageChanged);
    connect(m_actions, &views::SubtreeActions::aboutToCreate, this, [this](const std::string& path) {
        m_batchTarget = path;
        m_input.startMonitoring();
    });
    connect(m_actions, &views::SubtreeActions::dataImported, this, [this](const std::string& bytes) {
        if (m_editor->path() == m_path) m_editor->editBytesWithConfirmation(bytes);
    });

    connect(&m_dialogs, &views::PendingDialogTracker::succeeded, this, [this](const views::RequestDialog& dialog) {
        const auto* aclDialog = qobject_cast<const views::AclDialog*>(&dialog);
        if (aclDialog && aclDialog->isRecursive())
            m_actions->applyAclBelow(aclDialog->request().path, aclDialog->acl());
    });
}

QWidget* RemoteZnodePanel::createToolBar() {
    auto* bar = new QWidget(this);
    QHBoxLayout* row = ui::hbox(bar, ui::NoMargins, {{m_pathEdit, 1}});
    m_pathEdit->setPlaceholderText(tr("Znode path"));
    m_pathEdit->setAccessibleName(tr("Znode path"));

    m_search->setToolTip(tr("Search names or data in the selected subtree (Ctrl+Shift+F)"));
    m_search->setShortcuts({QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_F), QKeySequence(Qt::CTRL | Qt::Key_F)});
    for (QAction* action : {m_search, m_create, m_delete}) {
        auto* button = new QToolButton(bar);
        button->setDefaultAction(action);
        row->addWidget(button);
    }

    QToolButton* more = ui::makeMenuButton(u"attachMore"_s);
    more->menu()->addActions(m_actions->allActions() + QList{m_browser->sizesAction()});
    row->addWidget(more);

    connect(m_search, &QAction::triggered, m_browser, &views::ZnodeBrowser::openSearch);
    connect(m_create, &QAction::triggered, this, &RemoteZnodePanel::showCreateDialog);
    connect(m_delete, &QAction::triggered, this, [this] { m_actions->deleteSubtree(m_path, serverPath(m_path)); });
    connect(m_pathEdit, &QLineEdit::returnPressed, this, [this] { goTo(m_pathEdit->text().trimmed().toStdString()); });
    return bar;
}

QWidget* RemoteZnodePanel::createTree() {
    m_view->setFrameShape(QFrame::NoFrame);
    ui::padCells(*m_view);
    m_view->header()->setStretchLastSection(false);
    m_view->header()->setSectionResizeMode(ClientZnodeSource::Name, QHeaderView::Stretch);
    m_view->header()->setSectionResizeMode(ClientZnodeSource::Children, QHeaderView::Fixed);
    const auto fitColumn = [this](bool showsSizes) {
        const int letters = showsSizes ? 26 : 14;
        m_view->header()->resizeSection(ClientZnodeSource::Children, letters * fontMetrics().averageCharWidth());
    };
    fitColumn(false);
    connect(m_browser->sizesAction(), &QAction::toggled, this, fitColumn);
    connect(&m_browser->model().source(), &views::ZnodeSource::measurementChanged, this,
            &RemoteZnodePanel::statusMessageChanged);

    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& now) {
        if (!now.isValid()) return;
        selectZnode(m_browser->model().pathOf(now));
        m_pathEdit->setText(toQString(m_path));
        setSearchRoot(m_path);
        m_browser->showTree();
    });

    connect(m_browser, &views::ZnodeBrowser::resultSelected, this, [this](const std::string& path) {
        m_editor->setSearchTerms(m_browser->dataSearchTerms());
        selectWithoutRow(path);
    });

    // Keep showing a deleted znode, so that the user's text remains visible.
    connect(m_browser, &views::ZnodeBrowser::currentAboutToBeRemoved, this, [this] {
        m_view->setCurrentIndex({});
        emit statusMessageChanged(tr("%1 was deleted.").arg(abbreviated(serverPath(m_path))));
    });

    connect(m_browser, &views::ZnodeBrowser::findBarClosed, this, [this] {
        m_browser->showTree();
        m_view->setFocus();
        if (!m_path.empty() && !m_view->currentIndex().isValid()) goTo(m_path);
    });

    connect(&m_browser->model(), &views::ZnodeTreeModel::fetchFinished, this, &RemoteZnodePanel::continueNavigation);
    return m_browser;
}

QTabWidget* RemoteZnodePanel::createDetails() {
    auto* details = new QTabWidget(this);
    details->setDocumentMode(true);

    m_placeholder->setAlignment(Qt::AlignCenter);
    m_data->setContentsMargins(12, 8, 0, 0);
    m_data->addWidget(m_placeholder);
    m_data->addWidget(m_editor);

    details->addTab(m_data, tr("&Data"));
    details->addTab(m_stat, tr("St&at"));
    details->addTab(createAclPage(), tr("A&CL"));

    connect(m_editor, &views::ZnodeEditor::saveRequested, this, &RemoteZnodePanel::save);
    connect(m_editor, &views::ZnodeEditor::createRequested, this,
            [this](const std::string& path, const std::string& bytes, const std::string& acl) {
                write(model::createRequest(path, bytes, model::CreateMode::Persistent, 0, acl));
            });

    connect(m_stat, &views::StatView::sessionClicked, this, &RemoteZnodePanel::showSessionRequested);
    connect(m_stat, &views::StatView::zxidClicked, this, [this] {
        emit statusMessageChanged(tr("Cannot jump to this zxid because the ensemble's history is not recorded."));
    });
    return details;
}

QWidget* RemoteZnodePanel::createAclPage() {
    auto* button = new QToolButton;
    button->setDefaultAction(m_changeAcl);
    connect(m_changeAcl, &QAction::triggered, this, &RemoteZnodePanel::showAclDialog);

    auto* out = new QWidget;
    m_aclEntries->setSelectionMode(QAbstractItemView::NoSelection);
    ui::vbox(out, {12, 8, 0, 0}, {ui::hbox({{ui::muted(m_acl), 1}, button}), {m_aclEntries, 1}});

    // No watch reports a change of an ACL.
    constexpr int AclPollMs = 5000;
    auto* timer = new QTimer(out);
    connect(timer, &QTimer::timeout, this, [this, out] {
        if (out->isVisible() && m_client.isConnected()) loadAcl();
    });
    timer->start(AclPollMs);
    ui::onEvent(out, QEvent::Show, [this] { loadAcl(); });
    return out;
}

// --- The selected znode --------------------------------------------------------------------------------------------

void RemoteZnodePanel::selectZnode(const std::string& path) {
    m_path = path;
    m_znode.reset();
    m_withAcl.reset();
    emit statusMessageChanged({});

    if (hasUnsavedText(path)) {
        m_editor->showUnsavedText(path);
        m_data->setCurrentWidget(m_editor);
    } else if (!m_client.isConnected()) {
        m_placeholder->setText(tr("Not connected. %1 will load when a server is reachable.").arg(serverPath(path)));
        m_data->setCurrentWidget(m_placeholder);
    }

    refresh();
    updateUnsavedList();
    loadSelected();
}

void RemoteZnodePanel::setSearchRoot(const std::string& path) {
    m_browser->setSearchRoot(path, serverPath(path));
}

/// Returns the server-side path, including the chroot.
QString RemoteZnodePanel::serverPath(const std::string& path) const {
    return toQString(client::withChroot(m_chroot, path));
}

void RemoteZnodePanel::reload() {
    m_source->refetch(m_path);
    loadSelected();
}

void RemoteZnodePanel::loadSelected() {
    if (m_path.empty()) return;

    const client::Request request{.verb = client::Verb::Get, .path = m_path, .watch = true};
    m_client.sendRequest(request, this, [this, path = m_path](const client::Response& response) {
        if (path == m_path) onDataLoaded(response);
    });
    loadAcl();
}

void RemoteZnodePanel::loadAcl() {
    if (m_path.empty()) return;

    m_client.sendRequest({client::Verb::GetAcl, m_path}, this, [this, path = m_path](const client::Response& response) {
        if (path == m_path) onAclLoaded(response);
    });
}

void RemoteZnodePanel::onDataLoaded(const client::Response& response) {
    const QString problem = client::failureReason(response);
    const bool isGone = response.error == tree::ErrorCode::NoNode;

    m_znode.reset();
    if (problem.isEmpty()) {
        m_znode = client::znodeOf(response.stat);
        m_znode->data = tree::Data(response.data);
        m_znode->acl = {};  // Only getACL tells.
    }
    const tree::Znode* znode = m_znode ? &*m_znode : nullptr;

    // If the znode has no children, search from its parent instead. Selecting a search result does not change the
    // search root.
    const bool isLeaf = znode && znode->childCount == 0 && m_path != "/";
    if (isLeaf && m_view->currentIndex().isValid()) setSearchRoot(std::string(tree::parentPath(m_path)));

    const QString hint =
        response.error == tree::ErrorCode::NoAuth ? tr("Sign in as a user authorized by the ACL.") : QString();
    m_placeholder->setText(tr("Cannot read %1: %2. %3").arg(serverPath(m_path), problem, hint).trimmed());

    // Unsaved text is kept when its znode is deleted.
    const bool isEdited = isGone ? hasUnsavedText(m_path) : m_editor->path() == m_path;
    if (znode || (isGone && isEdited)) m_editor->setZnode(m_path, znode);
    m_data->setCurrentWidget(znode || isEdited ? static_cast<QWidget*>(m_editor) : m_placeholder);
    refresh();
}

void RemoteZnodePanel::onAclLoaded(const client::Response& response) {
    const QString problem = client::failureReason(response);
    m_withAcl = client::znodeWithAcl(response);
    if (m_withAcl) {
        m_editor->recordAcl(m_path, m_withAcl->acl);
        for (views::AclDialog* dialog : findChildren<views::AclDialog*>())
            dialog->updateStoredAcl(m_path, *m_withAcl);
    }

    // Combine the earlier getData response, which contains no ACL, with the ACL from the getACL response.
    std::optional<tree::Znode> shown = m_znode;
    if (shown && m_withAcl) shown->acl = m_withAcl->acl;
    m_stat->setZnode(m_path, shown ? &*shown : nullptr);

    constexpr std::size_t MaxListedEntries = 1000;
    QList<ui::MasterList::Entry> entries;
    for (std::size_t i = 0; m_withAcl && i < std::min(m_withAcl->acl->size(), MaxListedEntries); ++i) {
        const tree::Acl& each = m_withAcl->acl->at(i);
        entries.append({.title = views::TypedAcl::describe(each),
                        .summary = toQString(tree::formatAcl({each})),
                        .hasLineAbove = true});
    }
    m_aclEntries->setEntries(entries);
    m_acl->setWrappedText(problem.isEmpty() ? tr("Who may do what with this znode") : asSentence(problem));
    refresh();
}

void RemoteZnodePanel::goToServerPath(const QString& path) {
    goTo(client::withoutChroot(m_chroot, path.toStdString()));
}

/// Selects the znode after listing its ancestors one level at a time.
void RemoteZnodePanel::goTo(const std::string& path) {
    if (const char* problem = tree::validatePathStructure(path))
        return emit statusMessageChanged(
            tr("%1 is not a valid path: %2.").arg(toQString(path), QString::fromUtf8(problem)));

    // Limit the depth, because the path may come from an untrusted server and navigation takes time quadratic in the
    // depth.
    constexpr int MaxDepth = 1000;
    if (std::ranges::count(path, '/') > MaxDepth)
        return emit statusMessageChanged(tr("The path exceeds the limit of %1 levels.").arg(MaxDepth));

    m_targetPath = path;
    m_input.startMonitoring();
    continueNavigation();
}

void RemoteZnodePanel::goToCreatedZnode(const std::string& path) {
    m_targetPath = path;
    const std::string parentPath(tree::parentPath(path));
    const QModelIndex at = m_browser->model().indexOf(parentPath);
    const bool isParentListed = at.isValid() && !m_browser->model().canFetchMore(at);
    if (!isParentListed) return continueNavigation();

    m_source->refetch(parentPath);
}

/// Continues navigating toward the target znode. If that znode does not exist, the selection and the typed path are
/// left unchanged.
void RemoteZnodePanel::continueNavigation() {
    if (m_targetPath.empty()) return;

    if (!m_input.isUserIdle()) {
        if (!m_pathEdit->hasFocus()) m_pathEdit->setText(toQString(m_path));
        return m_targetPath.clear();
    }

    views::ZnodeTreeModel& model = m_browser->model();
    std::string nearest = m_targetPath;
    while (!model.indexOf(nearest).isValid())
        nearest = tree::parentPath(nearest);

    const QModelIndex at = model.indexOf(nearest);
    const bool hasArrived = nearest == m_targetPath;
    if (!hasArrived && model.canFetchMore(at)) return model.fetchMore(at);
    if (!hasArrived && m_source->isPending(nearest)) return;

    const std::string wanted = std::exchange(m_targetPath, {});
    if (!hasArrived) {
        const QString problem = m_source->errorAt(nearest);
        if (problem.isEmpty() && hasUnsavedText(wanted)) return selectWithoutRow(wanted);
        return emit statusMessageChanged(
            problem.isEmpty() ? tr("Znode %1 does not exist. Its nearest existing ancestor is %2.")
                                    .arg(serverPath(wanted), serverPath(nearest))
                              : tr("Cannot list the children of %1: %2.").arg(serverPath(nearest), problem));
    }

    m_browser->showTree();  // call this explicitly, because selecting a row that is already current emits no signal
    m_view->setCurrentIndex(at);
    m_view->scrollTo(at);
}

// --- Changes -------------------------------------------------------------------------------------------------------

void RemoteZnodePanel::setChangesAllowed(bool allowed) {
    m_changesAllowed = allowed;
    m_editor->setReadOnly(allowed ? QString() : tr("To edit, click Allow changes."));
    if (!allowed) m_batch.cancel();
    refresh();
}

void RemoteZnodePanel::refresh() {
    const bool canEdit = m_changesAllowed && !m_batch.isRunning();
    m_create->setEnabled(canEdit);
    m_delete->setEnabled(canEdit && !m_path.empty() && m_path != "/");
    m_changeAcl->setEnabled(canEdit && m_withAcl);
    m_actions->setSelection(m_path, {m_path});
    m_actions->setReadOnly(m_changesAllowed ? QString() : tr("To edit, click Allow changes."));
}

QString RemoteZnodePanel::unsavedChangesSummary() const {
    return m_batch.appendRemainingWork(
        views::formatPathList(views::unionOfPaths(m_editor->unsavedPaths(), m_dialogs.paths())));
}

bool RemoteZnodePanel::hasUnsavedText(const std::string& path) const {
    return std::ranges::contains(m_editor->unsavedPaths(), path);
}

/// Selects a znode that has no row in the tree, such as a search result or a deleted znode with unsaved text.
void RemoteZnodePanel::selectWithoutRow(const std::string& path) {
    m_view->setCurrentIndex({});
    selectZnode(path);
    m_pathEdit->setText(toQString(path));
}

void RemoteZnodePanel::updateUnsavedList() {
    m_unsaved->setPaths(*m_editor, m_editor->path() == m_path, m_dialogs);
}

QString RemoteZnodePanel::pendingReason() const {
    return m_client.isConnected()
               ? QString()
               : tr("Waiting for a server. If none responds within ten seconds, your changes will not be saved.");
}

/// Saves the data after verifying that the znode has not been deleted and recreated. The server's version check cannot
/// detect that case, because a recreated znode can have the same version.
void RemoteZnodePanel::save(const std::string& path, const std::string& bytes, std::int32_t version, Zxid created) {
    const client::Request check{client::Verb::Exists, path};
    m_client.sendRequest(check, this, [this, path, bytes, version, created](const client::Response& response) {
        QString problem = client::failureReason(response);
        if (problem.isEmpty() && response.stat.czxid != created)
            problem = tr("the znode has since been deleted and recreated");
        if (!problem.isEmpty()) return finishSave(path, bytes, problem);
        write(model::setRequest(path, bytes, version));
    });
}

/// Writes the editor's text and reports the result to the editor.
void RemoteZnodePanel::write(const command::ClientRequest& request) {
    if (!m_changesAllowed) return finishSave(request.path, request.data, tr("changes are no longer allowed"));

    m_client.sendRequest(client::requestOf(request), this, [this, request](const client::Response& response) {
        finishSave(request.path, request.data, client::failureReason(response, request), !response.connectionLoss);
    });
}

void RemoteZnodePanel::finishSave(const std::string& path, const std::string& bytes, const QString& problem,
                                  bool isOutcomeKnown) {
    m_editor->handleResponse(path, bytes, problem, isOutcomeKnown);
    updateUnsavedList();

    if (path == m_path) return loadSelected();
    if (problem.isEmpty()) return;

    const QString text = isOutcomeKnown ? tr("%1 was not saved: %2.") : tr("%1 may not have been saved: %2.");
    emit statusMessageChanged(text.arg(serverPath(path), problem));
}

void RemoteZnodePanel::showCreateDialog() {
    auto* dialog = new views::CreateZnodeDialog(m_path.empty() ? "/" : m_path, this);
    m_dialogs.track(dialog);
    dialog->open();
}

/// Sends one request of m_batch.
void RemoteZnodePanel::sendBatchRequest(const command::ClientRequest& request, const client::Request& exact) {
    m_client.sendRequest(exact, this, [this, request](const client::Response& response) {
        analysis::RequestOutcome out;
        out.client = model::GuiClient::ClientName;
        out.request = request;
        out.isOutcomeKnown = !response.connectionLoss && !response.withdrawn;
        out.error = response.error;
        m_batch.handleResponse(out);
    });
}

void RemoteZnodePanel::showAclDialog() {
    auto* dialog = new views::AclDialog(m_path, *m_withAcl, m_client.identities(), this);
    if (m_withAcl->childCount > 0 && !model::isReservedPath(m_path)) dialog->enableRecursiveOption(std::nullopt);

    connect(dialog, &views::AclDialog::signInRequested, this, [this](const std::string& credentials) {
        const QString login = toQString(credentials);  // user:password
        m_client.signIn(login.section(u':', 0, 0), login.section(u':', 1), this, [this](const QString& problem) {
            if (!problem.isEmpty()) emit statusMessageChanged(problem);
            reload();
        });
    });
    connect(dialog, &views::AclDialog::signOutRequested, this, [this] { m_client.signOut(); });

    m_dialogs.track(dialog);
    dialog->open();
}

void RemoteZnodePanel::submitDialog(const views::RequestDialog& dialog) {
    const command::ClientRequest request = dialog.request();
    emit statusMessageChanged({});
    m_input.startMonitoring();

    const QPointer aclDialog = qobject_cast<const views::AclDialog*>(&dialog);
    if (!aclDialog) return send(request, std::nullopt);

    const client::Request check{client::Verb::GetAcl, request.path};
    m_client.sendRequest(check, this, [this, request, aclDialog](const client::Response& response) {
        if (!aclDialog) return;  // the user closed the dialog in the meantime

        const std::optional<tree::Znode> current = client::znodeWithAcl(response);
        const QString problem = current ? aclDialog->znodeMismatchError(&*current) : client::failureReason(response);
        if (problem.isEmpty()) {
            send(request, current);
        } else {
            reportFailure(request, problem, current);
        }
    });
}

void RemoteZnodePanel::send(const command::ClientRequest& request, const std::optional<tree::Znode>& current) {
    if (!m_changesAllowed) return reportFailure(request, tr("changes are no longer allowed"), current);
    m_client.sendRequest(client::requestOf(request), this, [this, request, current](const client::Response& response) {
        if (request.path == m_path) loadSelected();

        const QString problem = client::failureReason(response, request);
        if (!problem.isEmpty()) return reportFailure(request, problem, current, !response.connectionLoss);

        m_dialogs.handleSuccess(request);
        if (request.verb != command::ClientVerb::Create)
            return emit statusMessageChanged(tr("Saved the ACL of %1.").arg(serverPath(request.path)));

        emit statusMessageChanged(tr("Created: %1").arg(serverPath(response.path)));
        if (m_targetPath.empty()) goToCreatedZnode(response.path);
    });
}

void RemoteZnodePanel::reportFailure(const command::ClientRequest& request, const QString& problem,
                                     const std::optional<tree::Znode>& current, bool isOutcomeKnown) {
    m_dialogs.handleFailure(request, {problem, isOutcomeKnown, current ? &*current : nullptr});
    const QString text = isOutcomeKnown ? tr("%1: %2.") : tr("%1: %2, so the outcome is unknown.");
    emit statusMessageChanged(text.arg(serverPath(request.path), problem));
}

}  // namespace qs::tabs

#include "moc_remote_znodes.cpp"
