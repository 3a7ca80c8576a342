#include "app/workspaces/recipes/recipe_row.h"

#include <QLayout>

#include <utility>

#include "app/model/recipes/beliefs.h"
#include "app/model/store/text.h"
#include "app/ui/style/type.h"
#include "app/ui/widgets/large_button.h"

namespace qs::app {

using namespace Qt::StringLiterals;
using command::ClientAction;
using command::Recipe;

namespace {

constexpr int SpareMargins = 28;  ///< width that a button can give up beside its words
constexpr int RowRefreshMs = 100;
/// Client that deletes the znodes of unique names.
constexpr const char* Cleaner = "mop";

}  // namespace

RecipeRow::RecipeRow(const Context& context, std::shared_ptr<const ShownRecipe> shown, QWidget* parent)
    : ButtonRow(parent), m_context(context), m_shown(std::move(shown)) {
    addQueues();
    addRegistry();
    addConfig();
    addNames();
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &RecipeRow::refresh);
    connect(&context.run.index, &TraceIndex::updated, this, [this] {
        if (!m_soon.isActive()) m_soon.start(RowRefreshMs);
    });
    connect(&context.run.index, &TraceIndex::cursorChanged, this, &RecipeRow::refresh);
    connect(&context.live, &LiveStatus::refreshRequested, this, &RecipeRow::refresh);
    refresh();
}

/// The first button of a recipe is filled.
void RecipeRow::addAct(Recipe recipe, Icon icon, const QString& name, const QString& text,
                       std::function<Offer()> offer) {
    LargeButton* button = add(icon, name, text);
    button->setPrimary(m_acts.empty() || m_acts.back().recipe != recipe);
    button->keepRoomFor(text);
    connect(button, &LargeButton::clicked, this, [this, offer] { m_context.sink.submitAll(offer().commands); });
    m_acts.push_back({recipe, button, text, std::move(offer)});
}

void RecipeRow::refresh() {
    const TraceIndex& index = m_context.run.index;
    const trace::RecipeChanged* group = tracker().group(m_shown->recipe);
    const bool isOther = group && !m_shown->path.empty() && index.tables().text(group->path) != m_shown->path;
    const command::RunRecipe any = usualRun(m_shown->recipe);
    const QString past = isOther ? tr("These clients belong to another program.") : m_context.sink.whyNot(any);
    int room = contentsRect().marginsRemoved(layout()->contentsMargins()).width() + layout()->spacing();
    for (const Act& act : m_acts) {
        const bool isShown = act.recipe == m_shown->recipe;
        if (isShown) room -= act.button->sizeHint().width() - scaled(SpareMargins) + layout()->spacing();
        // Beside the column of a lesson on a stage, the last buttons go, so that the first ones keep their words.
        act.button->setVisible(isShown && (room >= 0 || !isVisible()));
        if (!isShown) continue;
        const Offer offer = act.offer();
        const QString text = offer.text.isEmpty() ? act.text : offer.text;
        if (act.button->text() != text) act.button->setText(text);
        QStringList commands;
        for (const command::Command& each : offer.commands)
            commands << commandText(each);
        setPossible(*act.button, past.isEmpty() ? offer.why : past, commands.join(u'\n'));
    }
    setStatusText(index.isLive() ? QString() : past);
}

void RecipeRow::resizeEvent(QResizeEvent* event) {
    ButtonRow::resizeEvent(event);
    m_soon.start(0);
}

// --- All recipes ---------------------------------------------------------------------------------------------------

RecipeRow::Offer RecipeRow::oneMore() const {
    command::RunRecipe wanted = usualRun(m_shown->recipe);
    const trace::RecipeChanged* group = tracker().group(m_shown->recipe);
    if (!group) {
        // One client joins the queue of another program that is shown. Elsewhere the first ones begin together.
        const bool isQueue = wanted.recipe == Recipe::Lock || wanted.recipe == Recipe::Election;
        const NodeView* node = newestNode(m_context.run.index);
        if (isQueue && node && !node->tree.children(m_shown->path).empty()) {
            wanted.path = m_shown->path;
            wanted.clients = 1;
        }
        return {{wanted}};
    }
    const std::uint32_t maxClients = command::RunRecipe::MaxClients;
    if (group->clients >= maxClients) return {{}, tr("The limit of %1 clients has been reached.").arg(maxClients)};
    return {{command::RunRecipe{wanted.recipe, m_context.run.index.tables().text(group->path), group->clients + 1}}};
}

RecipeRow::Offer RecipeRow::freeze(const std::string& client, const QString& why) const {
    std::string frozen;
    VirtualTime since;
    for (const auto& [name, each] : tracker().clients()) {
        const bool isIts = each.session && each.recipe == m_shown->recipe;
        if (!isIts || each.state != trace::ClientProcessState::Frozen || each.since < since) continue;
        frozen = name;
        since = each.since;
    }
    if (!frozen.empty())
        return {
            {ClientAction{ClientAction::Kind::Thaw, frozen}}, {}, tr("Thaw %1", "a frozen client").arg(spelt(frozen))};
    if (client.empty()) return {{}, why};
    return {{ClientAction{ClientAction::Kind::Freeze, client}}};
}

// --- Lock and election ---------------------------------------------------------------------------------------------

RecipeRow::Offer RecipeRow::actOnHolder(Recipe recipe, ClientAction::Kind what) const {
    if (what == ClientAction::Kind::Freeze) {
        if (Offer thaw = freeze({}, {}); !thaw.commands.empty()) return thaw;
    }
    const bool isLock = recipe == Recipe::Lock;
    const std::string holder = tracker().holder(recipe);
    if (holder.empty())
        return {{}, isLock ? tr("No built-in client holds the lock.") : tr("No built-in client is the leader.")};
    Offer out{{ClientAction{what, isLock ? std::string() : holder}}};
    if (what != ClientAction::Kind::Kill && tracker().clients().at(holder).state == trace::ClientProcessState::Frozen)
        out.why = isLock ? tr("The holder is frozen.") : tr("The leader is frozen.");
    return out;
}

void RecipeRow::addQueues() {
    using enum ClientAction::Kind;
    const auto addOnHolder = [this](Recipe recipe, ClientAction::Kind what, Icon icon, const QString& name,
                                    const QString& text) {
        addAct(recipe, icon, name, text, [this, recipe, what] { return actOnHolder(recipe, what); });
    };
    addOnHolder(Recipe::Lock, Release, Icon::Key, u"lockRelease"_s, tr("Release", "a lock"));
    addOnHolder(Recipe::Lock, Kill, Icon::Fault, u"lockCrash"_s, tr("Crash holder"));
    addOnHolder(Recipe::Lock, Freeze, Icon::Freeze, u"lockFreeze"_s, tr("Freeze holder"));
    addAct(Recipe::Lock, Icon::Add, u"lockAdd"_s, tr("Add client"), [this] { return oneMore(); });

    addOnHolder(Recipe::Election, Release, Icon::Forward, u"electionResign"_s, tr("Resign leadership"));
    addOnHolder(Recipe::Election, Kill, Icon::Fault, u"electionCrash"_s, tr("Crash this leader"));
    addOnHolder(Recipe::Election, Freeze, Icon::Freeze, u"electionFreeze"_s, tr("Freeze this leader"));
    addAct(Recipe::Election, Icon::Add, u"electionAdd"_s, tr("Add candidate"), [this] { return oneMore(); });
}

// --- Registry ------------------------------------------------------------------------------------------------------

std::string RecipeRow::service() const {
    const NodeView* node = newestNode(m_context.run.index);
    std::string out;
    for (const auto& [name, each] : tracker().clients()) {
        const bool isIts =
            each.session && each.recipe == Recipe::Registry && each.state == trace::ClientProcessState::Running;
        if (isIts && node && !node->tree.ephemeralsOf(each.session).empty()) out = name;
    }
    return out;
}

std::string RecipeRow::reader(tree::WatchKind kind) const {
    std::string out;
    for (const Belief& each : beliefsAbout(m_shown->path, kind, m_context.run.index, m_context.run.clients)) {
        const RecipeClient* own = tracker().clientOf(each.session);
        if (own && own->state == trace::ClientProcessState::Running)
            out = m_context.run.clients.requests.clientOf(each.session);
    }
    return out;
}

void RecipeRow::addRegistry() {
    addAct(Recipe::Registry, Icon::Fault, u"registryCrash"_s, tr("Crash instance"), [this] {
        const std::string name = service();
        if (name.empty()) return Offer{{}, tr("No built-in client is providing a service.")};
        return Offer{{ClientAction{ClientAction::Kind::Kill, name}}};
    });
    addAct(Recipe::Registry, Icon::Freeze, u"registryFreeze"_s, tr("Freeze consumer"), [this] {
        return freeze(reader(tree::WatchKind::ChildWatch), tr("No built-in client is watching the registry."));
    });
    addAct(Recipe::Registry, Icon::Add, u"registryAdd"_s, tr("Add instance"), [this] { return oneMore(); });
}

// --- Configuration -------------------------------------------------------------------------------------------------

/// The values are named after the versions that they get.
RecipeRow::Offer RecipeRow::publish(int values) const {
    const trace::RecipeChanged* group = tracker().group(Recipe::Config);
    const NodeView* node = newestNode(m_context.run.index);
    if (!group || !node) return {{usualRun(Recipe::Config)}};
    command::RunRecipe wanted{Recipe::Config, m_context.run.index.tables().text(group->path)};
    const tree::Znode* znode = node->tree.find(wanted.path);
    Offer out;
    for (int i = 1; i <= values; ++i) {
        wanted.value = "v" + std::to_string((znode ? znode->version : 0) + i);
        out.commands.emplace_back(wanted);
    }
    return out;
}

void RecipeRow::addConfig() {
    addAct(Recipe::Config, Icon::Write, u"configPublish"_s, tr("Publish value"), [this] { return publish(1); });
    addAct(Recipe::Config, Icon::Events, u"configBurst"_s, tr("Publish 3 at once"), [this] { return publish(3); });
    addAct(Recipe::Config, Icon::Freeze, u"configFreeze"_s, tr("Freeze reader"), [this] {
        return freeze(reader(tree::WatchKind::DataWatch), tr("No built-in client is watching the value."));
    });
    addAct(Recipe::Config, Icon::Add, u"configAdd"_s, tr("Add reader"), [this] { return oneMore(); });
}

// --- Names ---------------------------------------------------------------------------------------------------------

/// Deletes the znodes of the names, and then their parent.
RecipeRow::Offer RecipeRow::deleteParent() const {
    const trace::RecipeChanged* group = tracker().group(Recipe::Names);
    const NodeView* node = newestNode(m_context.run.index);
    const std::string path = group ? m_context.run.index.tables().text(group->path) : std::string();
    if (path.empty() || path == "/" || !node || !node->tree.find(path))
        return {{}, tr("There is no parent to delete.")};
    command::ClientRequest wanted;
    wanted.client = Cleaner;
    wanted.verb = command::ClientVerb::Multi;
    for (const std::string& name : node->tree.children(path))
        wanted.parts.push_back({command::ClientVerb::Delete, (path + "/").append(name), {}});
    wanted.parts.push_back({command::ClientVerb::Delete, path, {}});
    return {{command::ClientStart{Cleaner, {command::NodeSelector::all()}}, wanted}};
}

void RecipeRow::addNames() {
    addAct(Recipe::Names, Icon::Add, u"namesTake"_s, tr("Assign names"), [this] {
        const trace::RecipeChanged* group = tracker().group(Recipe::Names);
        if (!group) return Offer{{usualRun(Recipe::Names)}};
        if (group->namesPerClient >= command::RunRecipe::MaxNames)
            return Offer{{}, tr("Every client has the maximum number of names.")};
        command::RunRecipe wanted{Recipe::Names, m_context.run.index.tables().text(group->path)};
        wanted.namesPerClient = group->namesPerClient + 1;
        return Offer{{wanted}};
    });
    addAct(Recipe::Names, Icon::Close, u"namesDelete"_s, tr("Delete parent"), [this] { return deleteParent(); });
    addAct(Recipe::Names, Icon::Client, u"namesAdd"_s, tr("Add client"), [this] { return oneMore(); });
}

}  // namespace qs::app

#include "moc_recipe_row.cpp"
