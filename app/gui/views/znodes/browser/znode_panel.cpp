#include "app/gui/views/znodes/browser/znode_panel.h"

#include <QAction>
#include <QElapsedTimer>
#include <QKeyEvent>
#include <QSplitter>
#include <QTabWidget>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/stable_scroll_area.h"
#include "app/gui/views/znodes/actions/batch_progress_bar.h"
#include "app/gui/views/znodes/actions/znode_actions.h"
#include "app/gui/views/znodes/browser/history_view.h"
#include "app/gui/views/znodes/browser/path_bar.h"
#include "app/gui/views/znodes/browser/replica_bar.h"
#include "app/gui/views/znodes/browser/stat_view.h"
#include "app/gui/views/znodes/browser/tree_page.h"
#include "app/gui/views/znodes/browser/unsaved_paths_label.h"
#include "app/gui/views/znodes/browser/watch_view.h"
#include "app/gui/views/znodes/editor/side_by_side.h"
#include "app/gui/views/znodes/editor/znode_editor.h"
#include "app/model/text/protocol_presenter.h"
#include "app/model/znodes/client_text.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr QMargins SideMargins{12, 0, 12, 0};  ///< For everything but the rows of the tree and of the watches.
constexpr int DataTab = 0;
constexpr int StatTab = 1;
constexpr int HistoryTab = 2;
constexpr int MinDetailsLines = 4;  ///< Minimum height of the details, in lines of text.
constexpr int RefreshMs = 80;       ///< The minimum time between two refreshes.
/// The refresh interval while the panel is hidden. Its menu actions still need an up-to-date tree.
constexpr int HiddenRefreshMs = 1000;
/// After each refresh, the panel waits this many times as long as the refresh took. The delay keeps a znode with many
/// children from blocking the UI.
constexpr int BackoffFactor = 8;
/// If the panel is wider than this many average characters, the details appear beside the tree instead of below it.
constexpr int WideInCharacters = 90;

/// Formats the ACL and the stat fields in which replicas can differ, one per line, using ZooKeeper's names.
std::string metadataText(const tree::Znode& znode, model::TxnNotation notation) {
    const std::string acl = tree::formatAcl(*znode.acl, "\n");
    return acl + u"\nczxid %1\nmzxid %2\nversion %3\naversion %4\nephemeralOwner %5"_s
                     .arg(model::txnIdText(znode.czxid, notation), model::txnIdText(znode.mzxid, notation))
                     .arg(znode.version)
                     .arg(znode.aversion)
                     .arg(toQString(znode.owner))
                     .toStdString();
}

/// Returns the node that has seen the newest commit at the cursor, or null if the ensemble has not served yet.
NodeId replicaWithNewestCommit(const model::TraceIndex& index) {
    const auto progress = [&index](const auto& entry) {
        return std::pair(index.tables().zxid(entry.second.lastCommittedTxn), entry.second.hasStarted);
    };
    const auto best = std::ranges::max_element(index.nodes(), {}, progress);
    if (best == index.nodes().end()) return {};

    const bool hadLeader = !index.intervals().roles().lastLeaderStartTime(index.now()).isNever();
    return hadLeader || best->second.lastCommittedTxn ? best->first : NodeId{};
}

bool isUndoKey(const QKeyEvent& event) {
    return event.matches(QKeySequence::Undo) || event.matches(QKeySequence::Redo);
}

/// Returns true for keys that the panel handles instead of the main window.
bool isPanelKey(const QKeyEvent& event) {
    if (isUndoKey(event)) return true;  // Otherwise, the main window would undo a move in an exercise.
    const auto modifiers = event.modifiers() & ~Qt::KeypadModifier;
    switch (event.key()) {
        case Qt::Key_F:
            return modifiers == Qt::ControlModifier || modifiers == (Qt::ControlModifier | Qt::ShiftModifier);
        case Qt::Key_L:
            return modifiers == Qt::ControlModifier;
        case Qt::Key_F8:
            return modifiers == Qt::NoModifier || modifiers == Qt::ShiftModifier;
        default:
            return false;
    }
}

}  // namespace

ZnodePanel::ZnodePanel(const model::TraceIndex& index, model::ViewState& state, const model::ClientInfo& clients,
                       model::CommandSink& sink, QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_state(state),
      m_clients(clients),
      m_sink(sink),
      m_client(sink, m_clients.requests),
      m_batch(m_client),
      m_replicas(new ReplicaBar(index, this)),
      m_tree(new TreePage(this)),
      m_readOnlyNote(ui::muted(ui::named(ui::wrappingLabel(this), u"znodeReadOnly"_s))),
      m_selectionBar(new QWidget(this)),
      m_path(new PathBar([this]() -> const tree::Tree& { return m_tree->source().tree(); }, this)),
      m_unsaved(new UnsavedPathsLabel(this)),
      m_editor(new ZnodeEditor(this)),
      m_stat(new StatView(this, model::presenterOf(index).txnNotation())),
      m_history(new HistoryView(index, m_clients, state, this)),
      m_actions(new ZnodeActions(
          m_client, m_clients.requests, m_batch, [this]() -> const tree::Tree& { return writableTree(); }, this)),
      m_watches(new WatchView(m_annotations.watches(), state, m_actions->watchMenu(), this)),
      m_editButton(ui::makeToolButton(u"znodeEdit"_s, tr("Edit"),
                                      tr("Show or hide the data, stat and history of the selected znode (Enter)"),
                                      this)) {
    if (index.settings().variant.isBasic())
        m_actions->disableWatches(tr("Basic Raft has no watches. To use them, select Raft in the protocol menu."));
    m_tree->source().setAnnotations(m_annotations);
    m_tree->removeFrames();
    ui::onSurface(this);

    makeTools();
    makeSelectionBar();
    auto* strip = new BatchProgressBar(m_batch, this);
    ui::vbox(this, ui::NoMargins, {m_replicas, {makeTree(), 1}, m_readOnlyNote, m_unsaved, strip, m_watches})
        ->setSpacing(2);
    for (QWidget* part : std::initializer_list<QWidget*>{m_editor, m_readOnlyNote, m_unsaved, strip})
        part->setContentsMargins(SideMargins);
    m_history->setContentsMargins(SideMargins / 2);  // Its three buttons need the width.

    // Repeat status messages in a floating panel, because the panel may cover the main window's status line.
    connect(this, &ZnodePanel::statusMessage, strip, [this, strip](const QString& message) {
        if (window()->parentWidget()) strip->showResult(message);
    });

    connectTree();
    connectDetails();
    connectNavigationActions();
    connect(&clients, &model::ClientInfo::responseReceived, this, [this](const analysis::RequestOutcome& response) {
        if (model::isGuiClient(response.client)) onResponse(response);
    });
    connect(&clients, &model::ClientInfo::watchesFired, this, &ZnodePanel::reportFiredWatches);
    connect(&index, &model::TraceIndex::cursorChanged, this, [this, &sink] {
        const QString reason = sink.disabledReason(command::ClientRequest{});
        if (reason != m_readOnly) return setReadOnly(reason);
        followCursor();
    });

    setReadOnly(sink.disabledReason(command::ClientRequest{}));
    updateLayout();
    ui::onEvent(this, QEvent::Resize, [this] { updateLayout(); });
    ui::onFontChange(this, [this] { updateLayout(); });
    ui::onEvent(this, QEvent::Show, [this] { refreshNow(); });
}

QWidget* ZnodePanel::makeTree() {
    auto* browser = new QWidget(this);
    ui::vbox(browser, ui::NoMargins, {{m_tree, 1}, m_selectionBar})->setSpacing(0);

    m_splitter = ui::named(new QSplitter(Qt::Vertical, this), u"znodeSplitter"_s);
    ui::addPanes(*m_splitter, {{browser, 1}, {makeDetails(), 1}});
    m_splitter->setHandleWidth(4);
    m_splitter->setSizes({2000, 3000});
    // The panel's scroll area would otherwise insist on the preferred height, and push the editor out of sight.
    m_splitter->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    return m_splitter;
}

QTabWidget* ZnodePanel::makeDetails() {
    m_details = ui::named(new QTabWidget(this), u"znodeDetails"_s);
    m_details->setDocumentMode(true);
    // Scroll buttons are unnecessary, because the panel is never narrower than its tabs.
    m_details->setUsesScrollButtons(false);
    m_details->addTab(m_editor, tr("&Data"));
    m_details->addTab(m_stat, tr("St&at"));

    // The history scrolls if the panel is short, so that the tree keeps its space.
    auto* area = new ui::StableScrollArea;
    area->setMinimumHeight(MinDetailsLines * fontMetrics().height());
    area->setWidget(m_history);
    m_details->addTab(area, tr("Histor&y"));
    m_stat->setMinimumHeight(MinDetailsLines * fontMetrics().height());
    return m_details;
}

void ZnodePanel::openDetails(int tab) {
    m_details->setCurrentIndex(tab);
    m_editButton->setChecked(true);
}

void ZnodePanel::editData() {
    openDetails(DataTab);
    m_editor->focusText();
    showSelectedZnode();  // During a replay, a focused editor shows the live value.
}

void ZnodePanel::makeTools() {
    m_tree->addContextActions(m_actions->allActions() + QList{m_tree->sizesAction()});
    m_replicas->addAction(m_tree->sizesAction());
    addAction(createAction());
    createAction()->setIcon(ui::lineIcon(ui::Icon::Add));

    auto* create = ui::makeToolButton(u"znodeNew"_s, {}, {}, this);
    create->setDefaultAction(createAction());
    create->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    create->setAutoRaise(true);

    auto* search = ui::makeToolButton(
        u"znodeSearch"_s, {}, tr("Search all znodes (Ctrl+Shift+F) or filter one znode's children (Ctrl+F)"), this);
    search->setIcon(ui::lineIcon(ui::Icon::Search));
    search->setAccessibleName(tr("Search all znodes"));
    search->setAutoRaise(true);
    connect(search, &QToolButton::clicked, m_tree, &TreePage::openSearch);

    m_replicas->addTools(search, create);
}

/// Creates the row with the selected znode's path and its actions.
void ZnodePanel::makeSelectionBar() {
    auto* more = ui::makeToolButton(u"znodeMore"_s, u"\u22ef"_s, tr("Znode actions"), this);
    more->setAccessibleName(more->toolTip());
    ui::addMenuTo(*more)->addActions(m_actions->allActions());

    m_editButton->setCheckable(true);
    ui::hbox(m_selectionBar, {12, 4, 12, 4}, {{m_path, 1}, m_editButton, more})->setSpacing(4);
    setTabOrder(m_path, m_editButton);
    setTabOrder(m_editButton, more);
    m_selectionBar->hide();
}

void ZnodePanel::connectTree() {
    connect(&m_index, &model::TraceIndex::updated, this,
            [this] { m_timer.startIfIdle(isVisible() ? 0 : HiddenRefreshMs); });
    connect(&m_index, &model::TraceIndex::restarted, this, [this] {
        m_shownSeq.reset();
        m_tree->repaintRows();
    });
    connect(&m_state, &model::ViewState::selectionChanged, this,
            [this] { m_tree->selectIfVisible(m_state.selectedZnode().toStdString()); });
    // The Debug tab has a table of watches.
    connect(&m_state, &model::ViewState::debuggingChanged, this,
            [this] { m_watches->setHidden(m_state.isDebugging()); });
    connect(m_watches, &WatchView::znodeClicked, this, &ZnodePanel::revealZnode);
    connect(m_replicas, &ReplicaBar::selectionChanged, this, &ZnodePanel::refreshNow);
    connect(m_replicas, &ReplicaBar::differenceRequested, m_tree, &TreePage::goToDifference);
    connect(&m_tree->source().comparison(), &TreeComparison::changed, this, &ZnodePanel::showDifferences);
    connect(m_tree, &TreePage::currentPathChanged, this, &ZnodePanel::showSelectedZnode);
    connect(m_tree, &TreePage::activated, this, &ZnodePanel::activateZnode);
    connect(m_tree, &TreePage::statusMessage, this, &ZnodePanel::statusMessage);
    connect(m_path, &PathBar::pathEntered, this, &ZnodePanel::goTo);
    connect(m_unsaved, &UnsavedPathsLabel::pathClicked, this, [this](const std::string& path) {
        if (m_actions->pendingDialogs().reopen(path)) return;
        goTo(path);
        openDetails(DataTab);
    });
    connect(m_path, &PathBar::escapePressed, m_tree, &TreePage::focusTree);
}

void ZnodePanel::connectDetails() {
    connect(m_editButton, &QToolButton::toggled, this, [this] {
        updateLayout();
        showSelectedZnode();
    });
    connect(m_editButton, &QToolButton::clicked, this, [this](bool isOpen) {
        if (isOpen && m_details->currentIndex() == DataTab) editData();
    });
    connect(m_details, &QTabWidget::currentChanged, this, &ZnodePanel::showDetails);
    connect(m_actions, &ZnodeActions::saveRequested, m_editor, &ZnodeEditor::save);

    const auto editBytes = [this](const std::string& bytes) {
        openDetails(DataTab);
        m_editor->editBytesWithConfirmation(bytes);
    };
    connect(m_actions, &ZnodeActions::dataImported, this, editBytes);
    connect(m_history, &HistoryView::editRequested, this, editBytes);
    connect(m_history, &HistoryView::comparisonRequested, this, [this](const QString& title, const std::string& bytes) {
        const tree::Znode* now = m_tree->source().find(m_tree->currentPath());
        if (!now) return;
        showSideBySide(m_tree->currentPath(), {title, bytes},
                       {tr("Current: version %1").arg(now->version), std::string(*now->data)}, this);
    });

    connect(m_actions, &ZnodeActions::recipeRequested, &m_state, &model::ViewState::recipeRequested);
    connect(m_actions, &ZnodeActions::aboutToCreate, this, [this](const std::string& path) {
        m_pendingPath = path;
        m_input.startMonitoring();
    });
    connect(&m_actions->pendingDialogs(), &PendingDialogTracker::pathsChanged, this, &ZnodePanel::showUnsaved);
    connect(m_actions, &ZnodeActions::statusMessage, this, &ZnodePanel::statusMessage);

    connect(m_editor, &ZnodeEditor::stateChanged, this, [this] { m_actions->setSaveEnabled(m_editor->canSave()); });
    connect(m_editor, &ZnodeEditor::saveRequested, this,
            [this](const std::string& path, const std::string& bytes, std::int32_t version) {
                m_client.send(model::setRequest(path, bytes, version));
            });
    connect(m_editor, &ZnodeEditor::createRequested, this,
            [this](const std::string& path, const std::string& bytes, const std::string& acl) {
                m_client.send(model::createRequest(path, bytes, model::CreateMode::Persistent, 0, acl));
            });

    connect(m_stat, &StatView::sessionClicked, this, &ZnodePanel::showSessionRequested);
    connect(m_stat, &StatView::zxidClicked, this, [this](Zxid zxid, bool isChildChange) {
        openDetails(HistoryTab);
        m_history->selectChange(zxid, isChildChange);
    });
    connect(&m_batch, &WriteBatch::finished, this, [this](bool ok, const QString& message) {
        if (!ok) m_pendingPath.clear();
        emit statusMessage(message);
    });
}

/// Connects the menu actions that bring the user to this panel. These actions work regardless of which widget has
/// focus.
void ZnodePanel::connectNavigationActions() {
    for (const auto signal : {&ZnodeActions::editorRequested, &ZnodeActions::historyRequested,
                              &ZnodeActions::goToPathRequested, &ZnodeActions::searchRequested}) {
        connect(m_actions, signal, this, [this] {
            if (isVisible()) return activateWindow();
            emit showRequested();
        });
    }

    connect(m_actions, &ZnodeActions::historyRequested, this, [this] { openDetails(HistoryTab); });
    connect(m_actions, &ZnodeActions::editorRequested, this, &ZnodePanel::editData);
    connect(m_actions, &ZnodeActions::goToPathRequested, this, &ZnodePanel::focusPathBar);
    connect(m_actions, &ZnodeActions::searchRequested, m_tree, &TreePage::openSearch);
}

QAction* ZnodePanel::createAction() const {
    return m_actions->createAction();
}

QString ZnodePanel::unsavedChangesText() const {
    return m_batch.appendRemainingWork(
        formatPathList(unionOfPaths(m_editor->unsavedPaths(), m_actions->pendingDialogs().paths())));
}

void ZnodePanel::setReadOnly(const QString& reason) {
    m_readOnly = reason;
    m_readOnlyNote->setText(reason.isEmpty() ? reason : asSentence(reason));
    m_actions->setReadOnly(reason);
    m_editor->setReadOnly(reason);
    refreshNow();
}

// --- Keyboard and layout --------------------------------------------------------------------------------------------

void ZnodePanel::focusPathBar() {
    m_selectionBar->show();
    m_path->selectAll();
    m_path->setFocus(Qt::ShortcutFocusReason);
}

/// Overrides the window's shortcuts for keys that the panel handles.
bool ZnodePanel::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride && isPanelKey(*static_cast<QKeyEvent*>(event))) {
        event->accept();
        return true;
    }
    return QWidget::event(event);
}

void ZnodePanel::keyPressEvent(QKeyEvent* event) {
    if (!isPanelKey(*event)) return QWidget::keyPressEvent(event);

    const bool shift = event->modifiers().testFlag(Qt::ShiftModifier);
    if (isUndoKey(*event)) {
        emit statusMessage(tr("Znode writes cannot be undone. See the History tab for earlier values."));
    } else if (event->key() == Qt::Key_F8) {
        m_tree->goToDifference(!shift);
    } else if (event->key() == Qt::Key_L) {
        focusPathBar();
    } else if (shift) {
        m_tree->openSearch();
    } else {
        m_tree->openFilter();
    }
}

void ZnodePanel::updateLayout() {
    if (m_editButton->isChecked()) m_selectionBar->show();
    m_details->setVisible(m_editButton->isChecked());
    m_watches->fitTo(size());

    const bool wide = width() > fontMetrics().averageCharWidth() * WideInCharacters;
    m_splitter->setOrientation(wide ? Qt::Horizontal : Qt::Vertical);
    m_splitter->setMinimumHeight(m_splitter->minimumSizeHint().height());
}

// --- Display -------------------------------------------------------------------------------------------------------

const tree::Tree& ZnodePanel::writableTree() const {
    const model::ClusterState& live = m_index.liveState();
    return m_sink.isReplayingLiveCluster() && live.leader() ? live.node(live.leader()).tree : m_tree->source().tree();
}

/// Playback moves the cursor on every frame, so only the first move of each interval is shown at once.
void ZnodePanel::followCursor() {
    if (m_index.isLive() != m_wasLive) return refreshNow();
    if (!m_timer.isActive()) refreshIfStale();
}

void ZnodePanel::refreshIfStale() {
    if (m_shownSeq == m_index.shownState().seq() && !m_annotations.isHighlightStale()) return;

    m_timer.start(isVisible() ? RefreshMs : HiddenRefreshMs);
    refreshNow();
}

void ZnodePanel::refreshNow() {
    QElapsedTimer cost;
    cost.start();
    m_shownSeq = m_index.shownState().seq();
    m_wasLive = m_index.isLive();

    const NodeId previousNode = m_shown;
    const trace::TxnRef previousTxn = m_shownTxn;
    refreshTrees();
    if (m_annotations.refresh(m_shown, m_tree->source().tree())) m_tree->repaintRows();

    // Switching replicas must not scroll the tree. While the details are open, the tree stays with their znode.
    const bool followsChanges = m_shown == previousNode && !m_editButton->isChecked();
    if (followsChanges) revealChangeSince(previousTxn);

    showPosition();
    m_tree->selectIfVisible(m_state.selectedZnode().toStdString());
    showSelectedZnode();

    if (!m_input.isUserIdle()) m_pendingPath.clear();
    const bool hasPendingAppeared = !m_pendingPath.empty() && m_tree->source().tree().find(m_pendingPath);
    if (hasPendingAppeared) revealZnode(std::exchange(m_pendingPath, {}));

    const auto rest = static_cast<int>(cost.elapsed()) * BackoffFactor;
    if (rest > RefreshMs) m_timer.start(rest);
}

/// Shows the tree of the selected replica at the cursor. If the replica is down, or there is no leader, shows what had
/// been committed by then.
void ZnodePanel::refreshTrees() {
    const NodeId wanted = m_replicas->selectedReplica();
    m_shown = wanted ? wanted : replicaWithNewestCommit(m_index);
    if (wanted && !m_index.node(wanted).hasStarted) m_shown = {};
    if (!m_shown) {
        m_shownTxn = {};
        m_tree->clear(wanted ? tr("Node %1 has not started.").arg(toQString(wanted))
                             : tr("No leader yet. Znodes will appear here once a leader is serving."));
        return;
    }

    const model::NodeState& replica = m_index.node(m_shown);
    const bool isCurrent = wanted && replica.isAlive && !model::hasTentativeChanges(m_index, replica);
    m_shownTxn = isCurrent ? replica.lastAppliedTxn : replica.lastCommittedTxn;
    const tree::Tree here = isCurrent ? replica.tree : model::committedTreeOf(m_index, replica);

    const NodeId other = m_replicas->comparedReplica();
    const auto there = other ? std::optional(model::effectiveTreeOf(m_index, m_index.node(other))) : std::nullopt;

    for (const std::string& path : m_editor->unsavedPaths())
        if (const tree::Znode* znode = here.find(path)) m_editor->recordAcl(path, znode->acl);
    const std::string edited = m_editor->isDirtyOrFocused() ? m_editor->path() : std::string();
    // Clear the selection. Otherwise, the tree would select the deleted znode's parent and replace the text that the
    // user is editing.
    const bool isEditedDeleted = !edited.empty() && !here.find(edited) && !(there && there->find(edited));
    if (isEditedDeleted) m_tree->clearSelection();

    m_tree->source().setReplicaNames(toQString(m_shown), toQString(other));
    const bool isFirst = m_tree->model().rowCount() == 0;
    m_tree->setTrees(here, there);
    if (isFirst && edited.empty()) m_tree->makeRootCurrent();
    if (isFirst) m_tree->selectIfVisible(edited);
    if (!edited.empty() && !m_tree->source().find(edited) && m_tree->currentPath() != edited)
        showDraftOfDeletedZnode(edited);
}

void ZnodePanel::revealChangeSince(trace::TxnRef previous) {
    constexpr int MaxSkippedTxns = 8;  // The newest transactions may only open and close sessions.
    trace::TxnRef txn = m_shownTxn;
    for (int skipped = 0; m_index.tables().txn(txn) && txn != previous && skipped <= MaxSkippedTxns; ++skipped) {
        const std::vector<std::string_view> paths = tree::pathsOf(m_index.tables().txn(txn)->body);
        if (!paths.empty()) return m_tree->revealChange(paths.back());
        txn = m_index.tables().previous(txn);
    }
}

void ZnodePanel::showPosition() {
    const NodeId wanted = m_replicas->selectedReplica();
    QString position;
    if (!m_shown) {
        position = tr("No writes yet.");
    } else if (!wanted) {
        position = tr("No leader. Showing the last state of node %1.").arg(toQString(m_shown));
    } else if (!m_index.node(wanted).isAlive) {
        position = tr("Node %1 is down. Showing its last state.").arg(toQString(m_shown));
    } else {
        const Zxid at = m_tree->source().tree().lastZxid();
        const bool isInferred = m_index.settings().coverage.state == trace::Evidence::Inferred;
        const QString format = isInferred ? tr("Inferred at %1.") : tr("As of %1.");
        position = at == Zxid{} ? tr("No writes yet.")
                                : format.arg(model::txnIdPhrase(at, model::presenterOf(m_index).txnNotation()));
    }
    if (m_index.settings().coverage.isFromLogs()) position = tr("The servers' logs do not show znodes.");

    m_replicas->setShown(m_shown, position);

    // In history, the player has the read-only notice. Here it would take rows from the tree.
    m_readOnlyNote->setVisible(m_index.isLive() && !m_readOnly.isEmpty());
    showDifferences();
}

void ZnodePanel::showDifferences() {
    const TreeComparison& comparison = m_tree->source().comparison();
    const TreeDiff& diff = comparison.diff();
    const std::string path = m_tree->currentPath();
    const bool isAtDifference = diff.kindOf(path) != DifferenceKind::None;
    const auto count = static_cast<int>(diff.differences().size());

    int current = 0;
    if (isAtDifference) {
        const int next = diff.nextDifferenceIndex(path);
        current = next == 0 ? count : next;
    }
    m_replicas->setDifferenceCounter(comparison.hasResult() ? std::optional(count) : std::nullopt, current);
}

void ZnodePanel::revealZnode(const std::string& path) {
    m_tree->goToPath(path);
}

/// Shows the user's unsaved edits to a znode that has since been deleted.
void ZnodePanel::showDraftOfDeletedZnode(const std::string& path) {
    m_tree->clearSelection();
    m_state.selectZnode(toQString(path));
    m_editor->setZnode(path, nullptr);
    showSelectedZnode();
}

/// Updates the links to the unsaved edits that are not on screen.
void ZnodePanel::showUnsaved() {
    m_unsaved->setPaths(*m_editor, m_editButton->isChecked(), m_actions->pendingDialogs());
}

/// If the selected znode differs between the two replicas, shows both side by side: the data if it differs, or else the
/// ACL and versions. Otherwise opens the editor.
void ZnodePanel::activateZnode() {
    const std::string path = m_tree->currentPath();
    const NodeId other = m_replicas->comparedReplica();
    const DifferenceKind kind = m_tree->source().comparison().diff().kindOf(path);
    if (!other || kind == DifferenceKind::None) return editData();

    const auto side = [&](NodeId node, const tree::Znode* znode) -> TitledZnodeData {
        if (!znode) return {tr("Node %1: znode does not exist").arg(toQString(node)), {}};
        const bool isOfData = kind != DifferenceKind::Acl && kind != DifferenceKind::Stat;
        return {tr("Node %1: version %2").arg(toQString(node)).arg(znode->version),
                isOfData ? std::string(*znode->data) : metadataText(*znode, model::presenterOf(m_index).txnNotation())};
    };
    showSideBySide(path, side(other, model::effectiveTreeOf(m_index, m_index.node(other)).find(path)),
                   side(m_shown, m_tree->source().tree().find(path)), this);
}

void ZnodePanel::goTo(const std::string& path) {
    const std::vector<std::string> unsaved = m_editor->unsavedPaths();
    if (m_tree->goToPath(path)) {
        m_tree->focusTree();
    } else if (std::ranges::contains(unsaved, path)) {
        showDraftOfDeletedZnode(path);
        openDetails(DataTab);
    } else {
        m_path->showError(tr("Znode %1 does not exist.").arg(toQString(path)));
    }
}

void ZnodePanel::showSelectedZnode() {
    const std::string path = m_tree->currentPath();
    const std::string edited = path.empty() ? m_editor->path() : path;
    if (!path.empty()) m_state.selectZnode(toQString(path));

    // A closed editor follows the znode only to complete a save.
    const bool editorFollows = m_editButton->isChecked() || m_editor->isDirty();
    if (!edited.empty() && editorFollows) {
        // During a replay, the editor shows the same value as the tree until the user starts to edit the live one.
        const tree::Znode* shown = m_tree->source().tree().find(edited);
        const tree::Znode* znode = shown && !m_editor->isDirtyOrFocused() ? shown : writableTree().find(edited);
        if (edited != m_editor->path()) m_editor->setSearchTerms(m_tree->dataSearchTerms());
        if (m_index.isLive() || m_sink.isReplayingLiveCluster()) {
            m_editor->setZnode(edited, znode);
        } else {
            m_editor->setHistoricalZnode(edited, znode);
        }
    }

    // The bar stays once it has appeared, so that the tree keeps its height.
    const std::vector<std::string> selected = m_tree->selectedPaths();
    if (!selected.empty()) m_selectionBar->show();

    m_path->showPath(toQString(edited));
    showUnsaved();
    const model::ClusterState& target = m_sink.isReplayingLiveCluster() ? m_index.liveState() : m_index.shownState();
    m_actions->setDefaultWatchPath(target.lastWrittenPath());
    m_actions->setSelection(path, selected);
    showDifferences();
    showDetails();
}

/// Updates only the visible details tab.
void ZnodePanel::showDetails() {
    if (!m_editButton->isChecked()) return;

    const std::string path = m_tree->currentPath();
    if (m_details->currentIndex() == StatTab) {
        const tree::Znode* znode = path.empty() ? nullptr : m_tree->source().find(path);
        m_stat->setZnode(path, znode, znode ? model::clientName(znode->owner, m_clients.requests) : QString());
    }
    if (m_details->currentIndex() == HistoryTab) m_history->refresh(path, m_shownTxn);
}

// --- Responses and events ------------------------------------------------------------------------------------------

void ZnodePanel::setTimeControl(bool isSimulated, bool isPaused) {
    m_editor->setSaveDelayReason(
        isSimulated && isPaused ? tr("The run is paused. Your changes will be saved when you resume.") : QString());
}

void ZnodePanel::handleCommandResult(const command::Command& command, bool ok, const QString& text) {
    if (ok) return;  // The outcome of an accepted command arrives later through the trace.
    const auto* request = std::get_if<command::ClientRequest>(&command);
    if (!request || !model::isGuiClient(request->client)) return;

    m_batch.handleRejection(*request, text);
    m_editor->handleResponse(request->path, request->data, text);
    m_actions->pendingDialogs().handleFailure(*request, {text});
    showUnsaved();
}

void ZnodePanel::onResponse(const analysis::RequestOutcome& response) {
    const bool refused = response.isOutcomeKnown && response.error != tree::ErrorCode::Ok;
    const bool isSave = response.request.verb == command::ClientVerb::Set;
    const bool inBatch = m_batch.isRunning() && !isSave;
    m_batch.handleResponse(response);

    QString reason;
    if (refused) reason = model::rejectionReason(response.request, response.error);
    if (response.cancelReason) reason = tr("the request was not sent because no node was serving");
    if (!response.isOutcomeKnown) reason = tr("the connection was lost");
    if (refused && response.error == tree::ErrorCode::NoAuth)
        reason = tr("%1 (to sign in, select ACL in the znode's menu)").arg(reason);

    const std::string& path = response.request.path;
    if (isSave || response.request.verb == command::ClientVerb::Create)
        m_editor->handleResponse(path, response.request.data, reason, response.isOutcomeKnown);
    if (reason.isEmpty()) return m_actions->pendingDialogs().handleSuccess(response.request);

    const NodeId leader = m_index.leader();
    const tree::Znode* current = leader ? m_index.node(leader).tree.find(path) : nullptr;
    m_actions->pendingDialogs().handleFailure(response.request, {reason, response.isOutcomeKnown, current});

    if (path == m_pendingPath) m_pendingPath.clear();
    if (inBatch) return;  // The batch reports its own result.

    // Ignore responses until this GUI has sent a request. Reattaching to a cluster replays the responses to earlier GUI
    // instances.
    if (!m_client.hasSentRequest()) return;
    if (isSave) {
        const QString format = refused ? tr("%1 was not saved: %2.") : tr("%1 may not have been saved: %2.");
        return emit statusMessage(format.arg(toQString(path), reason));
    }
    constexpr qsizetype MaxOperationLength = 108;
    QString what = toQString(command::formatOperation(response.request));
    what.truncate(MaxOperationLength);
    emit statusMessage(refused ? tr("%1 failed: %2").arg(what, reason)
                               : tr("The outcome of %1 is unknown: %2").arg(what, reason));
}

/// Reports the GUI client's fired watches, starting at index `firstNew` of watchEvents(). Watches set by an
/// earlier GUI instance are ignored.
void ZnodePanel::reportFiredWatches(std::size_t firstNew) {
    if (!m_client.hasSentRequest()) return;

    const std::vector<analysis::WatchEvent>& fired = m_clients.sessions.watchEvents();
    for (std::size_t i = firstNew; i < fired.size(); ++i) {
        if (!model::isGuiClient(m_clients.requests.builtInClientNameOf(fired[i].session))) continue;
        emit statusMessage(
            tr("Watch fired: %1 on %2.").arg(toQString(tree::toString(fired[i].type)), m_index.textOf(fired[i].path)));
    }
}

}  // namespace qs::views

#include "moc_znode_panel.cpp"
