#include "app/workspaces/remote/remote_znodes.h"

#include <QAction>
#include <QHeaderView>
#include <QLineEdit>
#include <QProgressDialog>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>
#include <QTimer>
#include <QToolButton>
#include <QTreeView>
#include <algorithm>
#include <utility>

#include "app/common/plain_text.h"
#include "app/model/clients/window_client.h"
#include "app/ui/style/icons.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"
#include "app/ui/widgets/steady_scroll_area.h"
#include "app/ui/widgets/wrapped_label.h"
#include "app/views/znodes/actions/acl_dialog.h"
#include "app/views/znodes/actions/create_znode_dialog.h"
#include "app/views/znodes/actions/delete_dialog.h"
#include "app/views/znodes/actions/run_strip.h"
#include "app/views/znodes/browser/stat_view.h"
#include "app/views/znodes/browser/unsaved_line.h"
#include "app/views/znodes/browser/znode_browser.h"
#include "app/views/znodes/editor/znode_editor.h"
#include "app/workspaces/remote/client_znode_source.h"
#include "app/workspaces/remote/subtree_walk.h"
#include "engine/client/session/command_adapter.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Stat and ACL from the answer to a getACL; none: it was refused.
std::optional<tree::Znode> znodeWithAcl(const client::Response& response) {
    auto entries = tree::parseAcl(response.data);
    if (!problemOf(response).isEmpty() || !entries) return std::nullopt;
    tree::Znode out = znodeOf(response.stat);
    out.acl = tree::makeAcl(std::move(*entries));
    return out;
}

}  // namespace

RemoteZnodes::RemoteZnodes(RemoteClient& client, const std::string& chroot, QWidget* parent)
    : QWidget(parent),
      m_client(client),
      m_chroot(chroot),
      m_source(new ClientZnodeSource(client)),
      m_run([this](const command::ClientRequest& request) { step(request); }),
      m_typed(named(new QLineEdit(this), u"attachPath"_s)),
      m_view(named(new QTreeView(this), u"attachTree"_s)),
      m_browser(new ZnodeBrowser(m_source, m_view, this)),
      m_unsaved(new UnsavedLine(this)),
      m_data(new QStackedWidget(this)),
      m_unread(named(wrappingLabel(tr("Select a znode."), this), u"attachUnread"_s)),
      m_editor(new ZnodeEditor(this)),
      m_stat(new StatView(this)),
      m_acl(named(new WrappedLabel(this), u"attachAcl"_s)),
      m_search(named(new QAction(lineIcon(Icon::Search), tr("Search"), this), u"attachSearch"_s)),
      m_create(named(new QAction(tr("&New child..."), this), u"attachCreate"_s)),
      m_delete(named(new QAction(tr("&Delete..."), this), u"attachDelete"_s)),
      m_changeAcl(named(new QAction(tr("C&hange..."), this), u"attachChangeAcl"_s)) {
    auto* parts = new QSplitter(this);
    parts->setChildrenCollapsible(false);
    parts->addWidget(makeTree());
    parts->addWidget(makeDetails());
    parts->setStretchFactor(0, 2);
    parts->setStretchFactor(1, 3);
    vbox(this, {0, 8, 0, 0}, {makeTools(), {parts, 1}, m_unsaved, new RunStrip(m_run, this)});
    connect(m_unsaved, &UnsavedLine::chosen, this, [this](const std::string& path) {
        if (!m_dialogs.reopen(path)) goTo(path);
    });
    connect(&m_dialogs, &PendingDialogs::submitted, this, &RemoteZnodes::change);
    connect(&m_dialogs, &PendingDialogs::changed, this, &RemoteZnodes::showUnsaved);
    connect(m_editor, &ZnodeEditor::stateChanged, this, &RemoteZnodes::showUnsaved);
    connect(&m_client, &RemoteClient::stateChanged, m_editor, [this] { m_editor->setWait(whyNotSent()); });
    connect(&m_client, &RemoteClient::renewed, this, &RemoteZnodes::readShown);
    connect(&m_client, &RemoteClient::changed, this, [this](const std::string& path, tree::WatchEventType type) {
        if (path == m_path && type != tree::WatchEventType::NodeChildrenChanged) readShown();
    });
    connect(&m_run, &WriteRun::changed, this, &RemoteZnodes::refresh);
    connect(&m_run, &WriteRun::finished, this, [this](bool, const QString& sentence) { emit said(sentence); });
    m_view->expand(m_browser->model().index(0, 0));
    setSearchRoot("/");
    setFocusProxy(m_view);
    makeKeys();
    refresh();
}

void RemoteZnodes::makeKeys() {
    const auto toPath = [this] {
        m_typed->selectAll();
        m_typed->setFocus(Qt::ShortcutFocusReason);
    };
    addAction(QString(), QKeySequence::Save, this, [this] {
        if (!m_isAllowed) return emit said(tr("Click Allow changes to edit."));
        if (m_editor->path() == m_path) m_editor->save();
    });
    addAction(QString(), QKeySequence(Qt::CTRL | Qt::Key_L), this, toPath);
    addAction(m_search);
}

QWidget* RemoteZnodes::makeTools() {
    auto* bar = new QWidget(this);
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(0, 0, 0, 0);
    m_typed->setPlaceholderText(tr("Znode path"));
    m_typed->setAccessibleName(tr("Znode path"));
    row->addWidget(m_typed, 1);
    m_search->setToolTip(tr("Search names or data in the selected subtree (Ctrl+Shift+F)"));
    m_search->setShortcuts({QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_F), QKeySequence(Qt::CTRL | Qt::Key_F)});
    for (QAction* action : {m_search, m_create, m_delete}) {
        auto* button = new QToolButton(bar);
        button->setDefaultAction(action);
        row->addWidget(button);
    }
    connect(m_search, &QAction::triggered, m_browser, &ZnodeBrowser::openSearch);
    connect(m_create, &QAction::triggered, this, &RemoteZnodes::showCreateDialog);
    connect(m_delete, &QAction::triggered, this, &RemoteZnodes::prepareDeletion);
    connect(m_typed, &QLineEdit::returnPressed, this, [this] { goTo(m_typed->text().trimmed().toStdString()); });
    return bar;
}

QWidget* RemoteZnodes::makeTree() {
    m_view->header()->setStretchLastSection(false);
    m_view->header()->setSectionResizeMode(ClientZnodeSource::Name, QHeaderView::Stretch);
    m_view->header()->setSectionResizeMode(ClientZnodeSource::Children, QHeaderView::Fixed);
    m_view->header()->resizeSection(ClientZnodeSource::Children, fontMetrics().averageCharWidth() * 14);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& now) {
        if (!now.isValid()) return;
        choose(m_browser->model().pathOf(now));
        m_typed->setText(QString::fromStdString(m_path));
        setSearchRoot(m_path);
        m_browser->showTree();
    });
    connect(m_browser, &ZnodeBrowser::resultSelected, this, [this](const std::string& path) {
        m_editor->setSought(m_browser->soughtInData());
        chooseWithoutRow(path);
    });
    // Keep showing a deleted znode, so that the user's text remains visible.
    connect(m_browser, &ZnodeBrowser::currentAboutToBeRemoved, this, [this] {
        m_view->setCurrentIndex({});
        emit said(tr("%1 was deleted.").arg(abbreviated(spelt(m_path))));
    });
    connect(m_browser, &ZnodeBrowser::findBarClosed, this, [this] {
        m_browser->showTree();
        m_view->setFocus();
        if (!m_path.empty() && !m_view->currentIndex().isValid()) goTo(m_path);
    });
    connect(&m_browser->model(), &ZnodeTreeModel::fetchFinished, this, &RemoteZnodes::goOn);
    return m_browser;
}

QTabWidget* RemoteZnodes::makeDetails() {
    auto* details = new QTabWidget(this);
    details->setDocumentMode(true);
    m_unread->setAlignment(Qt::AlignCenter);
    m_data->addWidget(m_unread);
    m_data->addWidget(m_editor);
    details->addTab(m_data, tr("&Data"));
    details->addTab(m_stat, tr("St&at"));
    details->addTab(makeAccess(), tr("A&CL"));
    connect(m_editor, &ZnodeEditor::saveRequested, this, &RemoteZnodes::save);
    connect(m_editor, &ZnodeEditor::said, this, &RemoteZnodes::said);
    connect(m_editor, &ZnodeEditor::createRequested, this,
            [this](const std::string& path, const std::string& bytes, const std::string& acl) {
                write(createRequest(path, bytes, CreateMode::Persistent, 0, acl));
            });
    connect(m_stat, &StatView::sessionClicked, this, &RemoteZnodes::sessionRequested);
    connect(m_stat, &StatView::zxidClicked, this,
            [this] { emit said(tr("Cannot jump to this zxid because the ensemble's history is not recorded.")); });
    return details;
}

QWidget* RemoteZnodes::makeAccess() {
    auto* whole = new QWidget(this);
    auto* scrolled = new SteadyScrollArea(whole);
    m_acl->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_acl->setAlignment(Qt::AlignTop);
    m_acl->setMargin(8);
    scrolled->setWidget(m_acl);
    auto* button = new QToolButton(whole);
    button->setDefaultAction(m_changeAcl);
    connect(m_changeAcl, &QAction::triggered, this, &RemoteZnodes::showAclDialog);
    vbox(whole, {{scrolled, 1}, button});
    return whole;
}

// --- The chosen znode ----------------------------------------------------------------------------------------------

void RemoteZnodes::choose(const std::string& path) {
    m_path = path;
    m_znode.reset();
    m_withAcl.reset();
    emit said({});
    if (hasText(path)) {
        m_editor->showUnsavedText(path);
        m_data->setCurrentWidget(m_editor);
    } else if (!m_client.connected()) {
        m_unread->setText(tr("Not connected. %1 will load when a server is reachable.").arg(spelt(path)));
        m_data->setCurrentWidget(m_unread);
    }
    refresh();
    showUnsaved();
    readShown();
}

void RemoteZnodes::setSearchRoot(const std::string& path) {
    m_browser->setSearchRoot(path, spelt(path));
}

/// The path as the servers have it.
QString RemoteZnodes::spelt(const std::string& path) const {
    return QString::fromStdString(client::withChroot(m_chroot, path));
}

void RemoteZnodes::readAgain() {
    m_source->refetch(m_path);
    readShown();
}

void RemoteZnodes::readShown() {
    if (m_path.empty()) return;
    client::Request request;
    request.verb = client::Verb::Get;
    request.path = m_path;
    request.watch = true;
    m_client.sendRequest(request, this, [this, path = m_path](const client::Response& response) {
        if (path == m_path) takeData(response);
    });
    request.verb = client::Verb::GetAcl;
    request.watch = false;
    m_client.sendRequest(request, this, [this, path = m_path](const client::Response& response) {
        if (path == m_path) takeAcl(response);
    });
}

void RemoteZnodes::takeData(const client::Response& response) {
    const QString problem = problemOf(response);
    const bool isGone = response.error == tree::ErrorCode::NoNode;
    m_znode.reset();
    if (problem.isEmpty()) {
        m_znode = znodeOf(response.stat);
        m_znode->data = tree::Data(response.data);
    }
    const tree::Znode* znode = m_znode ? &*m_znode : nullptr;
    // A search of one leaf would be of no use. A chosen hit leaves the top of its search as it is.
    if (znode && znode->childCount == 0 && m_path != "/" && m_view->currentIndex().isValid())
        setSearchRoot(std::string(tree::parentPath(m_path)));
    const QString hint =
        response.error == tree::ErrorCode::NoAuth ? tr("Sign in as a user that the ACL allows.") : QString();
    m_unread->setText(tr("Cannot read %1: %2. %3").arg(spelt(m_path), problem, hint).trimmed());
    // Text that is not saved stays when its znode is deleted.
    const bool isEdited = isGone ? hasText(m_path) : m_editor->path() == m_path;
    if (znode || (isGone && isEdited)) m_editor->setZnode(m_path, znode);
    m_data->setCurrentWidget(znode || isEdited ? static_cast<QWidget*>(m_editor) : m_unread);
    refresh();
}

void RemoteZnodes::takeAcl(const client::Response& response) {
    const QString problem = problemOf(response);
    m_withAcl = znodeWithAcl(response);
    if (m_withAcl) m_editor->noteAcl(m_path, m_withAcl->acl);
    // The response to getData came first, but it contains no ACL.
    std::optional<tree::Znode> shown = m_znode;
    if (shown) shown->acl = m_withAcl ? m_withAcl->acl : tree::AclList();
    m_stat->setZnode(m_path, shown ? &*shown : nullptr);
    m_acl->setWrappedText(problem.isEmpty() ? QString::fromStdString(response.data).replace(u',', u'\n') : problem);
    refresh();
}

void RemoteZnodes::goToServerPath(const QString& path) {
    goTo(client::withoutChroot(m_chroot, path.toStdString()));
}

/// Chooses the znode. The names on the way to it are read first, one level after the other.
void RemoteZnodes::goTo(const std::string& path) {
    if (const char* problem = tree::validatePathStructure(path))
        return emit said(
            tr("%1 is not a valid path: %2.").arg(QString::fromStdString(path), QString::fromUtf8(problem)));
    constexpr int MaxDepth = 1000;  // The path can come from a server, and each level costs a pass over all of it.
    if (std::ranges::count(path, '/') > MaxDepth)
        return emit said(tr("The path exceeds the limit of %1 levels.").arg(MaxDepth));
    m_wanted = path;
    m_input.begin();
    goOn();
}

void RemoteZnodes::goToNew(const std::string& path) {
    m_wanted = path;
    const std::string above(tree::parentPath(path));
    const QModelIndex at = m_browser->model().indexOf(above);
    if (!at.isValid() || m_browser->model().canFetchMore(at)) return goOn();
    m_source->refetch(above);
}

/// If there is no such znode, the user stays where he is, with the path that he has typed.
void RemoteZnodes::goOn() {
    if (m_wanted.empty()) return;
    if (!m_input.isQuiet()) {
        if (!m_typed->hasFocus()) m_typed->setText(QString::fromStdString(m_path));
        return m_wanted.clear();
    }
    ZnodeTreeModel& model = m_browser->model();
    std::string near = m_wanted;
    while (!model.indexOf(near).isValid())
        near = tree::parentPath(near);
    const QModelIndex at = model.indexOf(near);
    if (near != m_wanted && model.canFetchMore(at)) return model.fetchMore(at);
    if (near != m_wanted && m_source->isPending(near)) return;
    const std::string wanted = std::exchange(m_wanted, {});
    if (near != wanted) {
        const QString problem = m_source->problemAt(near);
        if (problem.isEmpty() && hasText(wanted)) return chooseWithoutRow(wanted);
        return emit said(
            problem.isEmpty()
                ? tr("Znode %1 does not exist. Its nearest existing ancestor is %2.").arg(spelt(wanted), spelt(near))
                : tr("Cannot list the children of %1: %2.").arg(spelt(near), problem));
    }
    m_browser->showTree();  // the row may be the current one already
    m_view->setCurrentIndex(at);
    m_view->scrollTo(at);
}

// --- Changes -------------------------------------------------------------------------------------------------------

void RemoteZnodes::setAllowed(bool allowed) {
    m_isAllowed = allowed;
    m_editor->setReadOnly(allowed ? QString() : tr("Click Allow changes to edit."));
    if (!allowed) m_run.cancel();
    refresh();
}

void RemoteZnodes::refresh() {
    const bool isFree = m_isAllowed && !m_run.running();
    m_create->setEnabled(isFree);
    m_delete->setEnabled(isFree && !m_path.empty() && m_path != "/");
    m_changeAcl->setEnabled(isFree && m_withAcl);
}

QString RemoteZnodes::unsavedSummary() const {
    return m_run.withRest(formatPathList(joined(m_editor->unsavedNow(), m_dialogs.paths())));
}

/// Whether text of that znode is not saved.
bool RemoteZnodes::hasText(const std::string& path) const {
    const std::vector<std::string> unsaved = m_editor->unsaved();
    return std::ranges::find(unsaved, path) != unsaved.end();
}

/// Chooses a hit of the search, or a znode that is deleted by now and still has typed text.
void RemoteZnodes::chooseWithoutRow(const std::string& path) {
    m_view->setCurrentIndex({});
    choose(path);
    m_typed->setText(QString::fromStdString(path));
}

void RemoteZnodes::showUnsaved() {
    std::vector<std::string> elsewhere = m_editor->unsaved();
    if (m_editor->path() == m_path) std::erase(elsewhere, m_path);
    m_unsaved->setPaths(joined(std::move(elsewhere), m_dialogs.paths()));
}

QString RemoteZnodes::whyNotSent() const {
    return m_client.connected()
               ? QString()
               : tr("Waiting for a server. If none responds within ten seconds, your changes remain unsaved.");
}

/// Looks first whether the znode was deleted and created again: the servers compare the version alone, and a new znode
/// can have the same.
void RemoteZnodes::save(const std::string& path, const std::string& bytes, std::int32_t version, Zxid created) {
    client::Request look;
    look.verb = client::Verb::Exists;
    look.path = path;
    m_client.sendRequest(look, this, [this, path, bytes, version, created](const client::Response& response) {
        QString problem = problemOf(response);
        if (problem.isEmpty() && response.stat.czxid != created)
            problem = tr("the znode has since been deleted and recreated");
        if (!problem.isEmpty()) return finishSave(path, bytes, problem, true);
        write(setRequest(path, bytes, version));
    });
}

/// Writes the text of the editor, which learns what becomes of it.
void RemoteZnodes::write(const command::ClientRequest& request) {
    if (!m_isAllowed) return finishSave(request.path, request.data, tr("changes are no longer allowed"), true);
    m_client.sendRequest(client::requestOf(request), this, [this, request](const client::Response& response) {
        finishSave(request.path, request.data, problemOf(response, request), !response.connectionLoss);
    });
}

void RemoteZnodes::finishSave(const std::string& path, const std::string& bytes, const QString& problem, bool isKnown) {
    m_editor->handleResponse(path, bytes, problem, isKnown);
    showUnsaved();
    if (path == m_path) return readShown();
    if (problem.isEmpty()) return;
    emit said(
        (isKnown ? tr("%1 was not saved: %2.") : tr("%1 may not have been saved: %2.")).arg(spelt(path), problem));
}

void RemoteZnodes::showCreateDialog() {
    auto* dialog = new CreateZnodeDialog(m_path.empty() ? "/" : m_path, this);
    m_dialogs.keep(dialog);
    dialog->open();
}

/// Counts first what would go.
void RemoteZnodes::prepareDeletion() {
    struct Subtree {
        tree::Tree::Builder znodes;  ///< Includes the ancestors. Contains no data or ACLs.
        std::size_t count = 0;
    };
    const auto subtree = std::make_shared<Subtree>();
    for (std::string ancestor = m_path; ancestor != "/";) {
        ancestor = tree::parentPath(ancestor);
        subtree->znodes.add(ancestor, znodeOf(tree::Stat{}));
    }
    auto* walk = new SubtreeWalk(m_client, m_path, {}, this);
    auto* progress = new QProgressDialog(tr("Counting znodes..."), tr("Cancel"), 0, 0, this);
    QTimer::singleShot(500, progress, &QWidget::show);  // without a maximum it never shows itself
    connect(walk, &QObject::destroyed, progress, &QObject::deleteLater);
    connect(progress, &QProgressDialog::canceled, walk, &QObject::deleteLater);
    connect(walk, &ZnodeWalk::visited, progress,
            [subtree, progress](const std::string& path, const tree::Znode& znode) {
                subtree->znodes.add(path, znode);
                progress->setLabelText(tr("Counting znodes: %1").arg(++subtree->count));
            });
    connect(walk, &ZnodeWalk::finished, this, [this, walk, subtree, path = m_path](const QString& problem) {
        walk->deleteLater();
        if (!problem.isEmpty()) return emit said(problem);
        m_deletion.make(subtree->count > ManyZnodes, [path, subtree] {
            return std::pair(path, deletePlan(std::move(subtree->znodes).build(Zxid{}).value(), {path}));
        });
    });
}

void RemoteZnodes::showDeletion() {
    std::pair<std::string, WritePlan> made = m_deletion.take();
    const std::string& path = made.first;
    WritePlan& plan = made.second;
    if (!m_isAllowed) return;
    if (plan.deletes == 0) return emit said(tr("%1 cannot be deleted.").arg(spelt(path)));
    auto* dialog = new DeleteDialog({spelt(path)}, plan, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, path, requests = std::move(plan.requests)]() mutable {
        m_run.start(tr("Deleting %1").arg(spelt(path)), std::move(requests));
    });
    dialog->open();
}

/// Sends one request of m_run.
void RemoteZnodes::step(const command::ClientRequest& request) {
    m_client.sendRequest(client::requestOf(request), this, [this, request](const client::Response& response) {
        RequestOutcome out;
        out.client = WindowClient::ClientName;
        out.request = request;
        out.known = !response.connectionLoss && !response.withdrawn;
        out.error = response.error;
        m_run.handleResponse(out);
    });
}

void RemoteZnodes::showAclDialog() {
    auto* dialog = new AclDialog(m_path, *m_withAcl, m_client.identities(), this);
    connect(dialog, &AclDialog::identityGiven, this, [this](const std::string& who) {
        const QString both = QString::fromStdString(who);
        m_client.signIn(both.section(u':', 0, 0), both.section(u':', 1), this, [this](const QString& problem) {
            if (!problem.isEmpty()) emit said(problem);
        });
    });
    connect(dialog, &AclDialog::signOutRequested, this, [this] { m_client.signOut(); });
    m_dialogs.keep(dialog);
    dialog->open();
}

void RemoteZnodes::change(const RequestDialog& dialog) {
    const command::ClientRequest request = dialog.request();
    emit said({});
    m_input.begin();
    const QPointer access = qobject_cast<const AclDialog*>(&dialog);
    if (!access) return send(request, std::nullopt);
    client::Request look;
    look.verb = client::Verb::GetAcl;
    look.path = request.path;
    m_client.sendRequest(look, this, [this, request, access](const client::Response& response) {
        if (!access) return;  // the user has discarded it meanwhile
        const std::optional<tree::Znode> present = znodeWithAcl(response);
        const QString problem = present ? access->whyNotFor(&*present) : problemOf(response);
        problem.isEmpty() ? send(request, present) : refuse(request, problem, true, present);
    });
}

void RemoteZnodes::send(const command::ClientRequest& request, const std::optional<tree::Znode>& present) {
    if (!m_isAllowed) return refuse(request, tr("changes are no longer allowed"), true, present);
    m_client.sendRequest(client::requestOf(request), this, [this, request, present](const client::Response& response) {
        if (request.path == m_path) readShown();
        const QString problem = problemOf(response, request);
        if (!problem.isEmpty()) return refuse(request, problem, !response.connectionLoss, present);
        m_dialogs.handleResponse(request, {});
        if (request.verb != command::ClientVerb::Create)
            return emit said(tr("Saved the ACL of %1.").arg(spelt(request.path)));
        emit said(tr("Created: %1").arg(spelt(response.path)));
        if (m_wanted.empty()) goToNew(response.path);
    });
}

void RemoteZnodes::refuse(const command::ClientRequest& request, const QString& problem, bool isKnown,
                          const std::optional<tree::Znode>& present) {
    m_dialogs.handleResponse(request, problem, isKnown, present ? &*present : nullptr);
    const QString text = isKnown ? tr("%1: %2.") : tr("%1: %2, so the outcome is unknown.");
    emit said(text.arg(spelt(request.path), problem));
}

}  // namespace qs::app

#include "moc_remote_znodes.cpp"
