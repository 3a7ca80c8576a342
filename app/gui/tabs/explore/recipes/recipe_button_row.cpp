#include "app/gui/tabs/explore/recipes/recipe_button_row.h"

#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/large_button.h"
#include "app/model/recipes/watched_reads.h"
#include "engine/analysis/semaphore_paths.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;
using command::ClientAction;
using command::Recipe;

namespace {

constexpr int RowRefreshMs = 100;
/// The client that deletes the naming service's znodes.
constexpr const char* CleanupClientName = "mop";

/// Returns the number of a value such as "v3", or 0 if it has none.
int valueNumber(std::string_view value) {
    return value.starts_with('v') ? toQString(value.substr(1)).toUShort() : 0;
}

}  // namespace

RecipeButtonRow::RecipeButtonRow(const model::ViewContext& context, std::shared_ptr<const RecipeSelection> shown,
                                 QWidget* parent)
    : ui::ButtonRow(parent), m_context(context), m_shown(std::move(shown)) {
    addQueueButtons();
    addRegistryButtons();
    addConfigButtons();
    addNamingButtons();

    connect(&context.run.index, &model::TraceIndex::updated, this,
            [this] { m_refreshTimer.startIfIdle(RowRefreshMs); });
    connect(&context.run.index, &model::TraceIndex::cursorChanged, this, &RecipeButtonRow::refresh);
    connect(&context.live, &model::LiveStatus::refreshRequested, this, &RecipeButtonRow::refresh);
    refresh();
}

/// Adds a button for a recipe. The first button added for each recipe is styled as the primary button.
void RecipeButtonRow::addButton(Recipe recipe, ui::Icon icon, const QString& name, const QString& text,
                                std::function<ButtonState()> getState) {
    ui::LargeButton* button = addLargeButton(icon, name, text);
    button->setPrimary(m_actions.empty() || m_actions.back().recipe != recipe);
    button->reserveWidthFor(text);

    connect(button, &ui::LargeButton::clicked, this, [this, getState] {
        const std::vector<command::Command> commands = getState().commands;
        const auto* last = commands.empty() ? nullptr : std::get_if<command::RunRecipe>(&commands.back());
        if (last && last->value) m_lastValueNumber = valueNumber(*last->value);
        m_context.sink.submitAll(commands);
    });
    m_actions.push_back({recipe, button, text, std::move(getState)});
}

void RecipeButtonRow::refresh() {
    const model::TraceIndex& index = m_context.run.index;
    const trace::RecipeChanged* group = tracker().recipeConfig(m_shown->recipe);
    const bool isExternal = group && !m_shown->path.empty() && index.tables().text(group->path) != m_shown->path;
    const command::RunRecipe example = defaultRecipeCommand(m_shown->recipe);
    const QString reason =
        isExternal ? tr("These clients belong to another program.") : m_context.sink.disabledReason(example);

    for (const RecipeAction& action : m_actions) {
        const bool isShown = action.recipe == m_shown->recipe;
        action.button->setVisible(isShown);
        if (!isShown) continue;

        const ButtonState buttonState = action.getButtonState();
        const QString text = buttonState.text.isEmpty() ? action.text : buttonState.text;
        if (action.button->text() != text) action.button->setText(text);
        const QStringList commands = toStringList(buttonState.commands, model::commandText);
        ui::setAvailability(*action.button, reason.isEmpty() ? buttonState.disabledReason : reason,
                            commands.join(u'\n'));
    }

    setStatusText(index.isLive() ? QString() : reason);
}

// --- All recipes ---------------------------------------------------------------------------------------------------

RecipeButtonRow::ButtonState RecipeButtonRow::addClientState() const {
    command::RunRecipe request = defaultRecipeCommand(m_shown->recipe);
    const trace::RecipeChanged* group = tracker().recipeConfig(m_shown->recipe);
    if (!group) {
        // If an external program already uses a lock or election at this path, add a single built-in client to its
        // queue. Otherwise, start the default set of clients.
        const bool isQueue = request.recipe == Recipe::Lock || request.recipe == Recipe::Election;
        const model::NodeState* node = model::newestReplica(m_context.run.index);
        // The root always has children, and is no valid path for a recipe.
        const bool hasWaiters = isQueue && node && m_shown->path != "/" && !node->tree.children(m_shown->path).empty();
        if (hasWaiters && !analysis::findSemaphore(node->tree, m_shown->path)) {
            request.path = m_shown->path;
            request.clientCount = 1;
        }
        return {{request}};
    }

    const std::uint32_t maxClients = command::RunRecipe::MaxClients;
    if (group->clients >= maxClients) return {{}, tr("The limit of %1 clients has been reached.").arg(maxClients)};
    return {{command::RunRecipe{request.recipe, m_context.run.index.tables().text(group->path), group->clients + 1}}};
}

RecipeButtonRow::ButtonState RecipeButtonRow::freezeButtonState(const std::string& client,
                                                                const QString& disabledReason) const {
    std::string frozen;
    VirtualTime since;
    for (const auto& [name, each] : tracker().clients()) {
        const bool isInRecipe = each.session && each.recipe == m_shown->recipe;
        const bool isFrozen = each.state == trace::ClientProcessState::Frozen;
        if (!isInRecipe || !isFrozen || each.stateSince < since) continue;

        frozen = name;
        since = each.stateSince;
    }

    if (!frozen.empty())
        return {{ClientAction{ClientAction::Kind::Thaw, frozen}},
                {},
                tr("Thaw %1", "a frozen client").arg(toQString(frozen))};

    if (client.empty()) return {{}, disabledReason};
    return {{ClientAction{ClientAction::Kind::Freeze, client}}};
}

// --- Lock and election ---------------------------------------------------------------------------------------------

RecipeButtonRow::ButtonState RecipeButtonRow::holderActionState(Recipe recipe, ClientAction::Kind action) const {
    if (action == ClientAction::Kind::Freeze) {
        if (ButtonState thaw = freezeButtonState({}, {}); !thaw.commands.empty()) return thaw;
    }

    const bool isLock = recipe == Recipe::Lock;
    const std::string holder = tracker().holderName(recipe);
    if (holder.empty())
        return {{}, isLock ? tr("No built-in client holds the lock.") : tr("No built-in client is the leader.")};

    ButtonState out{{ClientAction{action, isLock ? std::string() : holder}}};
    const bool isFrozen = tracker().clients().at(holder).state == trace::ClientProcessState::Frozen;
    if (isFrozen && action != ClientAction::Kind::Kill)
        out.disabledReason = isLock ? tr("The holder is frozen.") : tr("The leader is frozen.");
    return out;
}

void RecipeButtonRow::addQueueButtons() {
    using enum ClientAction::Kind;
    const auto addOnHolder = [this](Recipe recipe, ClientAction::Kind action, ui::Icon icon, const QString& name,
                                    const QString& text) {
        addButton(recipe, icon, name, text, [this, recipe, action] { return holderActionState(recipe, action); });
    };
    addOnHolder(Recipe::Lock, Release, ui::Icon::Key, u"lockRelease"_s, tr("Release", "a lock"));
    addOnHolder(Recipe::Lock, Kill, ui::Icon::Fault, u"lockCrash"_s, tr("Crash holder"));
    addOnHolder(Recipe::Lock, Freeze, ui::Icon::Freeze, u"lockFreeze"_s, tr("Freeze holder"));
    addButton(Recipe::Lock, ui::Icon::Add, u"lockAdd"_s, tr("Add client"), [this] { return addClientState(); });

    addOnHolder(Recipe::Election, Release, ui::Icon::Forward, u"electionResign"_s, tr("Resign leadership"));
    addOnHolder(Recipe::Election, Kill, ui::Icon::Fault, u"electionCrash"_s, tr("Crash this leader"));
    addOnHolder(Recipe::Election, Freeze, ui::Icon::Freeze, u"electionFreeze"_s, tr("Freeze this leader"));
    addButton(Recipe::Election, ui::Icon::Add, u"electionAdd"_s, tr("Add candidate"),
              [this] { return addClientState(); });
}

// --- Registry ------------------------------------------------------------------------------------------------------

std::string RecipeButtonRow::lastProvider() const {
    const model::NodeState* node = model::newestReplica(m_context.run.index);
    std::string out;
    for (const auto& [name, each] : tracker().clients()) {
        const bool isInRecipe =
            each.session && each.recipe == Recipe::Registry && each.state == trace::ClientProcessState::Running;
        if (isInRecipe && node && !node->tree.ephemeralsOf(each.session).empty()) out = name;
    }
    return out;
}

std::string RecipeButtonRow::lastWatcher(tree::WatchKind kind) const {
    std::string out;
    for (const model::WatchedRead& each :
         model::watchedReads(m_shown->path, kind, m_context.run.index, m_context.run.clients)) {
        const model::RecipeClient* own = tracker().clientOf(each.session);
        if (own && own->state == trace::ClientProcessState::Running)
            out = m_context.run.clients.requests.builtInClientNameOf(each.session);
    }
    return out;
}

void RecipeButtonRow::addRegistryButtons() {
    addButton(Recipe::Registry, ui::Icon::Fault, u"registryCrash"_s, tr("Crash instance"), [this] {
        const std::string name = lastProvider();
        if (name.empty()) return ButtonState{{}, tr("No built-in client is providing a service.")};
        return ButtonState{{ClientAction{ClientAction::Kind::Kill, name}}};
    });
    addButton(Recipe::Registry, ui::Icon::Freeze, u"registryFreeze"_s, tr("Freeze consumer"), [this] {
        return freezeButtonState(lastWatcher(tree::WatchKind::ChildWatch),
                                 tr("No built-in client is watching the registry."));
    });
    addButton(Recipe::Registry, ui::Icon::Add, u"registryAdd"_s, tr("Add instance"),
              [this] { return addClientState(); });
}

// --- Configuration -------------------------------------------------------------------------------------------------

/// Returns the state of a button that publishes `values` configuration values. The values are numbered, as in "v3".
/// Earlier values may not have reached the znode yet, and repeating one would be rejected.
RecipeButtonRow::ButtonState RecipeButtonRow::publishButtonState(int values) const {
    const trace::RecipeChanged* group = tracker().recipeConfig(Recipe::Config);
    const model::NodeState* node = model::newestReplica(m_context.run.index);
    command::RunRecipe request = defaultRecipeCommand(Recipe::Config);
    if (group) request.path = m_context.run.index.tables().text(group->path);

    const tree::Znode* znode = node ? node->tree.find(request.path) : nullptr;
    const int last = std::max({m_lastValueNumber, group ? 1 : 0, znode ? valueNumber(*znode->data) : 0});

    ButtonState out;
    for (int i = 1; i <= values; ++i) {
        request.value = "v" + std::to_string(last + i);
        out.commands.emplace_back(request);
    }
    return out;
}

void RecipeButtonRow::addConfigButtons() {
    addButton(Recipe::Config, ui::Icon::Write, u"configPublish"_s, tr("Publish value"),
              [this] { return publishButtonState(1); });
    addButton(Recipe::Config, ui::Icon::Events, u"configBurst"_s, tr("Publish 3 at once"),
              [this] { return publishButtonState(3); });
    addButton(Recipe::Config, ui::Icon::Freeze, u"configFreeze"_s, tr("Freeze reader"), [this] {
        return freezeButtonState(lastWatcher(tree::WatchKind::DataWatch),
                                 tr("No built-in client is watching the value."));
    });
    addButton(Recipe::Config, ui::Icon::Add, u"configAdd"_s, tr("Add reader"), [this] { return addClientState(); });
}

// --- Names ---------------------------------------------------------------------------------------------------------

/// Returns the state of the button that deletes the naming service's sequential znodes and then their parent.
RecipeButtonRow::ButtonState RecipeButtonRow::deleteParentButtonState() const {
    const trace::RecipeChanged* group = tracker().recipeConfig(Recipe::Names);
    const model::NodeState* node = model::newestReplica(m_context.run.index);
    const std::string path = group ? m_context.run.index.tables().text(group->path) : std::string();
    if (path.empty() || path == "/" || !node || !node->tree.find(path))
        return {{}, tr("There is no parent to delete.")};

    command::ClientRequest request;
    request.client = CleanupClientName;
    request.verb = command::ClientVerb::Multi;

    for (const std::string& name : node->tree.children(path))
        request.parts.push_back({command::ClientVerb::Delete, (path + "/").append(name), {}});
    request.parts.push_back({command::ClientVerb::Delete, path, {}});

    return {{command::StartClient{CleanupClientName, {command::NodeSelector::all()}}, request}};
}

void RecipeButtonRow::addNamingButtons() {
    addButton(Recipe::Names, ui::Icon::Add, u"namesTake"_s, tr("Assign names"), [this] {
        const trace::RecipeChanged* group = tracker().recipeConfig(Recipe::Names);
        if (!group) return ButtonState{{defaultRecipeCommand(Recipe::Names)}};

        if (group->namesPerClient >= command::RunRecipe::MaxNamesPerClient)
            return ButtonState{{}, tr("Every client has the maximum number of names.")};
        command::RunRecipe request{Recipe::Names, m_context.run.index.tables().text(group->path)};
        request.namesPerClient = group->namesPerClient + 1;
        return ButtonState{{request}};
    });
    addButton(Recipe::Names, ui::Icon::Close, u"namesDelete"_s, tr("Delete parent"),
              [this] { return deleteParentButtonState(); });
    addButton(Recipe::Names, ui::Icon::Client, u"namesAdd"_s, tr("Add client"), [this] { return addClientState(); });
}

}  // namespace qs::tabs

#include "moc_recipe_button_row.cpp"
