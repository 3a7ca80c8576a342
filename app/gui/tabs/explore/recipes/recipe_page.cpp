#include "app/gui/tabs/explore/recipes/recipe_page.h"

#include <QComboBox>
#include <QElapsedTimer>
#include <QLineEdit>
#include <QPainter>
#include <QSignalBlocker>
#include <QToolButton>
#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/explore/recipes/code_panel.h"
#include "app/gui/tabs/explore/recipes/herd_panel.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/disconnect_children.h"
#include "app/gui/ui/widgets/segmented_control.h"
#include "app/model/recipes/single_znode_lock.h"
#include "app/model/recipes/watched_reads.h"
#include "engine/analysis/semaphore_paths.h"
#include "engine/base/containers.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;
using command::Recipe;

namespace {

constexpr int RecipeRefreshMs = 100;
/// The idle time between refreshes, as a multiple of the duration of the last refresh. Refreshes can be slow because a
/// lock can have any number of external clients.
constexpr int RecipeIdleFactor = 8;
constexpr int PathBoxChars = 14;
constexpr int MinHeightForPanel = 420;
constexpr int MinWidthForPanel = 1100;

}  // namespace

command::RunRecipe defaultRecipeCommand(Recipe recipe) {
    switch (recipe) {
        case Recipe::Lock:
            return {recipe, "/lock"};
        case Recipe::Election:
            return {recipe, "/election"};
        case Recipe::Registry:
            return {recipe, "/services"};
        case Recipe::Config: {
            command::RunRecipe out{recipe, "/config"};
            out.value = "v1";
            return out;
        }
        case Recipe::Names:
            break;
    }
    return {Recipe::Names, "/names"};
}

RecipePage::RecipePage(const model::ViewContext& context, std::shared_ptr<RecipeSelection> shown, RecipeHooks hooks,
                       QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_shown(std::move(shown)),
      m_hooks(std::move(hooks)),
      m_pathBox(ui::named(new QComboBox(this), u"recipePaths"_s)),
      m_canvas(new RecipeCanvas(this)),
      m_herdPanel(new HerdPanel(context, this)),
      m_code(new CodePanel(context.live, this)),
      m_codeButton(ui::named(new QToolButton(this), u"showCode"_s)) {
    setObjectName(u"recipePage"_s);
    setFocusProxy(m_canvas);

    m_header = createHeader();
    fitHeader();
    auto* body = ui::hbox({{m_canvas, 1}, m_herdPanel, {m_code, 1}});
    ui::vbox(this, ui::NoMargins, {m_header, {body, 1}})->setSpacing(0);

    connect(m_canvas, &RecipeCanvas::fencingToggled, this, [this](bool on) {
        command::RunRecipe lock{Recipe::Lock, m_shown->path};
        lock.usesFencing = on;
        m_context.sink.submit(lock);
    });

    connect(m_canvas, &RecipeCanvas::resumeRequested, this, m_hooks.resume);
    connect(m_canvas, &RecipeCanvas::startRequested, this, [this] {
        m_context.sink.whenLive([this, recipe = m_shown->recipe] {
            m_context.sink.submit(defaultRecipeCommand(recipe));
            if (m_context.live.capabilities().hasTimeControl) m_hooks.fastForward(recipe);
        });
    });

    updateSidePanel();

    const model::TraceIndex& index = context.run.index;
    connect(&index, &model::TraceIndex::restarted, this, [this] { m_paths.rewind(); });
    connect(&index, &model::TraceIndex::updated, this, &RecipePage::refreshLater);
    connect(&index, &model::TraceIndex::cursorChanged, this, &RecipePage::refresh);
    connect(&context.run.viewState, &model::ViewState::mainViewChanged, this, [this] {
        updateHeaderVisibility();
        refresh();
    });
    connect(&context.live, &model::LiveStatus::refreshRequested, this, &RecipePage::refresh);
    connect(&context.live, &model::LiveStatus::playbackChanged, this, [this] {
        const bool isPaused = m_context.live.speedSetting().paused;
        if (std::exchange(m_wasPaused, isPaused) != isPaused) refresh();
    });

    ui::onFontChange(this, [this] {
        // Defer the layout, because the buttons receive the font change after the page does.
        QTimer::singleShot(0, this, &RecipePage::fitHeader);
        updateSidePanel();
    });

    // Until a recipe is selected, the page shows one that the run uses.
    const auto isUsed = [&index](Recipe recipe) { return index.liveState().recipes().recipeConfig(recipe) != nullptr; };
    if (!m_shown->path.empty() || isUsed(m_shown->recipe)) return;

    const auto used = std::ranges::find_if(m_recipeButtons, [&](const auto& each) { return isUsed(each.first); });
    if (used != m_recipeButtons.end()) used->second.button->click();
}

RecipePage::~RecipePage() {
    ui::disconnectChildren(*this);
}

// --- Recipe selection ---

QWidget* RecipePage::createHeader() {
    auto* head = ui::named(new QWidget(this), u"recipeHead"_s);
    head->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);

    auto* recipes = new ui::SegmentedControl(head);
    const auto add = [&](Recipe recipe, const QString& text, const QString& shortText) {
        QPushButton* button = recipes->addSegment(u"recipe-"_s + toQString(recipe), text);
        button->setAccessibleName(text);
        button->setChecked(recipe == m_shown->recipe);
        connect(button, &QPushButton::clicked, this, [this, recipe] { selectRecipe(recipe); });
        m_recipeButtons.emplace(recipe, RecipeButton{button, text, shortText});
    };

    add(Recipe::Lock, tr("Distributed lock"), tr("Lock", "a recipe"));
    add(Recipe::Registry, tr("Service discovery"), tr("Discovery", "a recipe"));
    add(Recipe::Config, tr("Config management"), tr("Config", "a recipe"));
    add(Recipe::Names, tr("Naming service"), tr("Naming", "a recipe"));
    add(Recipe::Election, tr("Leader election"), tr("Election", "a recipe"));

    m_pathBox->setAccessibleName(tr("Path"));
    m_pathBox->setToolTip(
        tr("The paths at which this recipe has been detected. Enter any other path to show it as this recipe."));
    m_pathBox->setEditable(true);
    m_pathBox->setInsertPolicy(QComboBox::NoInsert);
    m_pathBox->setCompleter(nullptr);
    m_pathBox->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_pathBox->setMinimumContentsLength(PathBoxChars);

    connect(m_pathBox, &QComboBox::activated, this, &RecipePage::showEnteredPath);
    connect(m_pathBox->lineEdit(), &QLineEdit::returnPressed, this, &RecipePage::showEnteredPath);

    m_codeButton->setText(tr("Show code"));
    m_codeButton->setCheckable(true);
    connect(m_codeButton, &QToolButton::toggled, this, &RecipePage::updateSidePanel);

    ui::hbox(head, {12, 8, 12, 8}, {recipes, {ui::hbox({{m_pathBox, 1}, ui::Stretch{1}, m_codeButton}), 1}})
        ->setSpacing(8);
    return head;
}

/// Switches to the short labels if the full ones do not fit, and then to two rows.
void RecipePage::fitHeader() {
    auto* row = static_cast<QBoxLayout*>(m_header->layout());
    row->setDirection(QBoxLayout::LeftToRight);
    for (const auto label : {&RecipeButton::text, &RecipeButton::shortText}) {
        for (const auto& [recipe, choice] : m_recipeButtons)
            choice.button->setText(choice.*label);
        row->itemAt(0)->widget()->updateGeometry();
        if (row->sizeHint().width() <= width()) return;
    }

    row->setDirection(QBoxLayout::TopToBottom);
}

/// On a projector, the scene takes the header's space if it would otherwise shrink, as it does below an exercise.
void RecipePage::updateHeaderVisibility() {
    if (m_header->isHidden() && !m_hasDroppedHeader) return;

    const bool isShort = height() - m_header->sizeHint().height() < RecipeScene::MinHeight;
    m_hasDroppedHeader = isShort && m_context.run.viewState.isPresenting();
    m_header->setHidden(m_hasDroppedHeader);
}

void RecipePage::showPath(Recipe recipe, const std::string& path) {
    m_selectedPaths[recipe] = path;
    m_recipeButtons.at(recipe).button->click();
    emit m_context.live.refreshRequested();
}

RecipeSelection RecipePage::userSelection() const {
    return {.recipe = m_shown->recipe, .path = valueOr(m_selectedPaths, m_shown->recipe)};
}

void RecipePage::showEnteredPath() {
    const std::string path = m_pathBox->currentText().trimmed().toStdString();
    if (const char* problem = path.empty() ? nullptr : tree::validatePath(path))
        return emit m_context.live.noticePosted(tr("Invalid path: %1.").arg(QString::fromUtf8(problem)));

    m_pathBox->lineEdit()->setModified(false);
    showPath(m_shown->recipe, path);
}

void RecipePage::selectRecipe(Recipe recipe) {
    if (m_shown->recipe == recipe) return;

    *m_shown = {recipe};
    m_code->showRecipe(recipe);
    updateSidePanel();
    refresh();
    emit m_context.live.refreshRequested();
}

bool RecipePage::isQueueRecipe() const {
    return m_shown->recipe == Recipe::Lock || m_shown->recipe == Recipe::Election;
}

void RecipePage::updateSidePanel() {
    const bool showsCode = m_codeButton->isChecked();
    m_code->setVisible(showsCode);
    const bool isWide = width() >= ui::scaled(MinWidthForPanel);
    m_canvas->setVisible(!showsCode || isWide);

    const bool fits = isWide && height() >= ui::scaled(MinHeightForPanel);
    m_herdPanel->setVisible(!showsCode && isQueueRecipe() && fits);
}

std::string RecipePage::builtInPath(Recipe recipe) const {
    const model::TraceIndex& index = m_context.run.index;
    const trace::RecipeChanged* group = index.shownState().recipes().recipeConfig(recipe);
    return group ? index.tables().text(group->path) : std::string();
}

/// Returns true if clients run the selected recipe under `path`. Locks and elections have the same znode structure, so
/// the built-in election's path never counts as a lock, and vice versa.
bool RecipePage::isRecipeAt(const std::string& path) const {
    const model::TraceIndex& index = m_context.run.index;
    const model::ClientInfo& clients = m_context.run.clients;
    const auto isQueue = [](const model::LockState& lock) {
        return lock.isLockQueue && lock.kind == model::LockState::Kind::Queue;
    };

    switch (m_shown->recipe) {
        case Recipe::Lock:
            return path != builtInPath(Recipe::Election) && model::lockStateOf(path, index, clients).isLockQueue;
        case Recipe::Election:
            return model::isElectionZnode(path, index, clients) ||
                   (path != builtInPath(Recipe::Lock) && isQueue(model::lockStateOf(path, index, clients)));
        case Recipe::Registry:
            return model::isRegistry(path, index, clients);
        case Recipe::Config:
            return !model::watchedReads(path, tree::WatchKind::DataWatch, index, clients).empty();
        case Recipe::Names:
            break;
    }
    return !model::namingStateOf(path, index, clients).names.empty();
}

std::vector<std::string> RecipePage::detectedPaths() {
    m_paths.scanNewTxns(m_context.run.index.tables(), m_context.run.clients.locks);
    const model::NodeState* node = model::newestReplica(m_context.run.index);

    std::vector<std::string> out;
    std::deque<std::string> candidates = m_paths.pathsFor(m_shown->recipe);
    if (m_shown->recipe == Recipe::Config)
        std::ranges::copy(model::watchedZnodes(m_context.run.index, model::RecipePaths::MaxPathsPerRecipe),
                          std::back_inserter(candidates));

    for (const std::string& candidate : candidates) {
        const auto semaphore = node && isQueueRecipe() ? analysis::findSemaphore(node->tree, candidate) : std::nullopt;
        const std::string& path = semaphore ? semaphore->path : candidate;
        if (!std::ranges::contains(out, path) && isRecipeAt(path)) out.push_back(path);
    }

    // A single znode is only assumed to be a lock or an election, so queues come first.
    std::ranges::stable_partition(out, [this](const auto& path) {
        return !std::ranges::contains(m_context.run.clients.locks.claimsOn(path), analysis::Claim::Kind::Single,
                                      &analysis::Claim::kind);
    });
    if (m_shown->recipe != Recipe::Config) return out;

    // The user's programs come before built-in clients, such as those with which a simulation starts.
    std::ranges::stable_partition(out, [&run = m_context.run](const std::string& path) {
        const auto isExternal = [&run](const model::WatchedRead& read) {
            return !run.clients.requests.externalName(read.session).empty();
        };
        return std::ranges::any_of(model::watchedReads(path, tree::WatchKind::DataWatch, run.index, run.clients),
                                   isExternal);
    });
    return out;
}

std::string RecipePage::pickPath(const std::vector<std::string>& paths) const {
    auto* chosen = findValue(m_selectedPaths, m_shown->recipe);
    if (chosen && !chosen->empty()) return *chosen;

    const std::string builtIn = builtInPath(m_shown->recipe);
    if (paths.empty() || std::ranges::contains(paths, builtIn))
        return builtIn.empty() ? defaultRecipeCommand(m_shown->recipe).path : builtIn;
    return paths.front();
}

/// Fills the list of znode paths, unless the user is typing a path.
void RecipePage::updatePathList(const std::vector<std::string>& paths) {
    if (m_pathBox->hasFocus() && m_pathBox->lineEdit()->isModified()) return;

    QStringList names = toStringList(paths);
    names.sort();
    const QSignalBlocker quiet(m_pathBox);

    QStringList listed;
    for (int i = 0; i < m_pathBox->count(); ++i)
        listed << m_pathBox->itemText(i);
    if (listed != names) {
        m_pathBox->clear();
        m_pathBox->addItems(names);
    }

    const QString shown = toQString(m_shown->path);
    if (m_pathBox->currentText() == shown) return;
    m_pathBox->setCurrentIndex(static_cast<int>(names.indexOf(shown)));
    m_pathBox->setEditText(shown);
}

// --- Scene ---

void RecipePage::refreshLater() {
    if (!isVisible() || !m_context.run.index.isLive() || m_refreshTimer.isActive()) return;
    m_refreshTimer.start(std::max(RecipeRefreshMs, static_cast<int>(m_nextRefresh.remainingTime())));
}

void RecipePage::refresh() {
    if (!isVisible()) return;

    QElapsedTimer work;
    work.start();

    const std::vector<std::string> paths = detectedPaths();
    m_shown->path = pickPath(paths);
    updatePathList(paths);

    m_context.run.viewState.showRecipe(m_shown->recipe);
    m_context.run.viewState.selectLock(m_shown->recipe == Recipe::Lock ? m_shown->path : std::string());

    const std::string examplePath = defaultRecipeCommand(m_shown->recipe).path;
    QString prompt;
    if (canStart() && m_selectedPaths[m_shown->recipe].empty())
        prompt = tr("No client has been seen using this recipe. The example adds clients that write under %1.")
                     .arg(toQString(examplePath));
    // Other clients may use the recipe elsewhere. The example must not join them at its own path.
    const bool isExamplePathFree = !std::ranges::contains(paths, examplePath);

    // Adds the buttons that start the example and resume the simulation to the recipe's own scene.
    const auto scene = [isExamplePathFree, make = sceneFactoryFor(m_shown->path), pending = pendingClients(), prompt](
                           QSizeF size, qreal scale) {
        RecipeScene out = make(size, scale);
        const bool isEmpty = !out.placeholderText.isEmpty();
        out.showsStartButton = !prompt.isEmpty() && (isEmpty || isExamplePathFree);
        if (out.showsStartButton && isEmpty) out.placeholderText = prompt;

        const int count = isEmpty ? pending.totalCount : pending.connectingCount;
        QString& message = isEmpty ? out.placeholderText : out.subtitle;
        out.showsResumeButton = count > 0 && !out.isSubtitleWarning;
        if (out.showsResumeButton) message = tr("Paused. %n client(s) still connecting.", nullptr, count);
        return out;
    };
    m_canvas->setPresenting(m_context.run.viewState.isPresenting());
    m_canvas->showScene(scene, m_context.sink.disabledReason(command::RunRecipe{Recipe::Lock, m_shown->path}));

    m_nextRefresh.setRemainingTime(work.elapsed() * RecipeIdleFactor);
}

RecipePage::PendingClients RecipePage::pendingClients() const {
    const model::TraceIndex& index = m_context.run.index;
    const model::RecipeTracker& tracker = index.shownState().recipes();
    const trace::RecipeChanged* group = tracker.recipeConfig(m_shown->recipe);
    const model::NodeState* node = model::newestReplica(index);
    const bool isPaused = m_context.live.speedSetting().paused && index.isLive();
    if (!isPaused || !group || !node || index.tables().text(group->path) != m_shown->path) return {};

    std::set<SessionId> readers;
    for (const model::WatchedRead& each :
         model::watchedReads(m_shown->path, tree::WatchKind::ChildWatch, index, m_context.run.clients))
        readers.insert(each.session);

    const auto hasJoined = [&](const auto& each) {
        const model::RecipeClient& client = each.second;
        if (client.recipe != m_shown->recipe || client.state == trace::ClientProcessState::Dead) return false;
        if (client.state == trace::ClientProcessState::Frozen) return true;
        if (!client.session || !node->tree.sessions().find(client.session)) return false;

        const bool needsZnodeOrWatch = isQueueRecipe() || m_shown->recipe == Recipe::Registry;
        return !needsZnodeOrWatch || readers.contains(client.session) ||
               !node->tree.ephemeralsOf(client.session).empty();
    };

    const auto all = static_cast<int>(group->clients);
    return {all, std::max(0, all - static_cast<int>(std::ranges::count_if(tracker.clients(), hasJoined)))};
}

RecipeCanvas::SceneFactory RecipePage::sceneFactoryFor(const std::string& path) {
    const model::TraceIndex& index = m_context.run.index;
    const model::ClientInfo& clients = m_context.run.clients;
    const Recipe recipe = m_shown->recipe;
    const bool tracesAllReads = m_context.live.capabilities().tracesAllReads;

    switch (recipe) {
        case Recipe::Registry:
            return std::bind_front(registrySceneOf, model::registryStateOf(path, tracesAllReads, index, clients));
        case Recipe::Config:
            return std::bind_front(configSceneOf, model::configStateOf(path, tracesAllReads, index, clients));
        case Recipe::Names:
            return std::bind_front(namingSceneOf, model::namingStateOf(path, index, clients));
        case Recipe::Lock:
        case Recipe::Election:
            break;
    }

    const model::LockState lock = model::lockStateOf(path, index, clients);
    m_herdPanel->showLock(lock, recipe);
    return
        [lock, recipe, &index](QSizeF size, qreal scale) { return buildLockScene(lock, recipe, index, size, scale); };
}

void RecipePage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    QTimer::singleShot(0, this, &RecipePage::refresh);
}

void RecipePage::hideEvent(QHideEvent*) {
    m_context.run.viewState.showRecipe({});
}

bool RecipePage::canStart() const {
    return !m_context.run.index.shownState().recipes().recipeConfig(m_shown->recipe) &&
           m_context.sink.disabledReason(defaultRecipeCommand(m_shown->recipe)).isEmpty();
}

void RecipePage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitHeader();
    updateHeaderVisibility();
    updateSidePanel();
}

void RecipePage::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = ui::themeOf(palette());
    p.fillRect(rect(), theme.surface);
    p.fillRect(0, m_header->height() - 1, width(), 1, theme.border);
}

}  // namespace qs::tabs

#include "moc_recipe_page.cpp"
