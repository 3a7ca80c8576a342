#include "app/workspaces/remote/remote_tree.h"

#include <QElapsedTimer>
#include <algorithm>

#include "app/views/znodes/editor/aside.h"

namespace qs::app {

namespace {

constexpr int LeastRestMs = 1000;  ///< time between two readings of the same names
constexpr int RestFactor = 20;     ///< the same, as a multiple of the time that the last reading took

/// Work of one part: the rows that it compares, adds or removes, and for each run of added or removed rows one more for
/// each RowsPerUnit in the folder, which are moved.
constexpr std::size_t PartUnits = 5'000;
constexpr std::size_t RowsPerUnit = 300;

}  // namespace

RemoteTree::RemoteTree(RemoteClient& client, QObject* parent)
    : QAbstractItemModel(parent), m_client(client), m_top(std::make_unique<Item>()) {
    m_top->isRead = true;
    m_top->children.push_back(std::make_unique<Item>(Item{"/", m_top.get()}));
    connect(&m_nextPart, &QTimer::timeout, this, [this] {
        Item* folder = itemOf(m_passing.front());
        m_passing.pop_front();
        if (m_passing.empty()) m_nextPart.stop();
        if (folder && folder->pass) goOn(*folder);
    });
    connect(&client, &RemoteClient::changed, this, [this](const std::string& path, tree::WatchEventType type) {
        if (type == tree::WatchEventType::NodeChildrenChanged) readAgain(path);
    });
    connect(&client, &RemoteClient::renewed, this, [this] {
        std::vector<Item*> todo{m_top->children.front().get()};
        while (!todo.empty()) {
            Item* item = todo.back();
            todo.pop_back();
            if (!item->isRead && !item->pass) continue;
            for (const auto& child : item->children)
                todo.push_back(child.get());
            ask(*item);
        }
    });
}

RemoteTree::~RemoteTree() = default;

void RemoteTree::readAgain(const std::string& path) {
    if (Item* item = itemOf(path); item && (item->isRead || item->pass)) ask(*item);
}

bool RemoteTree::isDue(const QModelIndex& index) const {
    const Item& item = *itemOf(index);
    return item.isDue || item.pass || (item.isAsked && !item.isRead);
}

void RemoteTree::ask(Item& item) {
    item.isDue = item.isAsked;
    if (std::exchange(item.isAsked, true)) return;
    client::Request request;
    request.verb = client::Verb::List;
    request.path = pathOf(item);
    request.watch = true;
    QElapsedTimer since;
    if (m_client.connected()) since.start();  // else it also waits for a server, which says nothing of its cost
    // The row may be gone when the answer comes, so it is looked up again.
    m_client.ask(request, this, [this, path = request.path, since](client::Answer& answer) {
        Item* asked = itemOf(path);
        if (!asked) return;
        const bool isTimed = since.isValid() && !answer.withdrawn && !answer.connectionLoss;
        const auto rest = static_cast<int>(std::max<qint64>(LeastRestMs, isTimed ? since.elapsed() * RestFactor : 0));
        asked->problem = problemOf(answer);
        if (!asked->problem.isEmpty()) return finish(*asked, rest);
        asked->pass = std::make_unique<Pass>(Pass{std::move(answer.children), rest});
        goOn(*asked);
    });
}

void RemoteTree::goOn(Item& folder) {
    if (mergePart(folder)) {
        freeAside(std::move(folder.pass->names));
        return finish(folder, folder.pass->restMs);
    }
    m_passing.push_back(pathOf(folder));
    m_nextPart.start();
}

void RemoteTree::finish(Item& item, int restMs) {
    item.isRead = true;
    item.pass.reset();
    const std::string path = pathOf(item);
    QTimer::singleShot(restMs, this, [this, path] {
        Item* rested = itemOf(path);
        if (!rested) return;
        rested->isAsked = false;
        if (std::exchange(rested->isDue, false)) ask(*rested);
    });
    const QModelIndex row = indexOf(item);
    emit dataChanged(row, row.siblingAtColumn(ColumnCount - 1));
    emit read(path);
}

/// Adds and removes single runs of rows, so that other rows keep their place and stay expanded.
bool RemoteTree::mergePart(Item& folder) {
    auto& rows = folder.children;
    std::vector<std::string>& names = folder.pass->names;
    std::size_t& at = folder.pass->done;
    const auto isGone = [&](std::size_t row) {
        return row < rows.size() && (at == names.size() || rows[row]->name < names[at]);
    };
    const auto isNew = [&](std::size_t name) {
        return name < names.size() && (at == rows.size() || names[name] < rows[at]->name);
    };
    for (std::size_t units = 0; at < names.size() || at < rows.size();) {
        if (units >= PartUnits) return false;
        const bool removes = isGone(at);
        std::size_t end = at;
        for (; units < PartUnits && (removes ? isGone(end) : isNew(end)); ++units)
            ++end;
        units += end == at ? 1 : rows.size() / RowsPerUnit;
        const auto first = rows.begin() + static_cast<std::ptrdiff_t>(at);
        if (end == at) {
            ++at;
        } else if (removes) {
            beginRemoveRows(indexOf(folder), static_cast<int>(at), static_cast<int>(end) - 1);
            rows.erase(first, rows.begin() + static_cast<std::ptrdiff_t>(end));
            endRemoveRows();
        } else {
            beginInsertRows(indexOf(folder), static_cast<int>(at), static_cast<int>(end) - 1);
            std::vector<std::unique_ptr<Item>> fresh;
            while (at < end)
                fresh.push_back(std::make_unique<Item>(Item{std::move(names[at++]), &folder}));
            rows.insert(first, std::make_move_iterator(fresh.begin()), std::make_move_iterator(fresh.end()));
            endInsertRows();
        }
    }
    return true;
}

// --- Places --------------------------------------------------------------------------------------------------------

RemoteTree::Item* RemoteTree::itemOf(const QModelIndex& index) const {
    return index.isValid() ? static_cast<Item*>(index.internalPointer()) : m_top.get();
}

std::size_t RemoteTree::placeOf(const Item& folder, const std::string& name) {
    const auto row = std::ranges::lower_bound(folder.children, name, {}, &Item::name);
    return static_cast<std::size_t>(row - folder.children.begin());
}

RemoteTree::Item* RemoteTree::itemOf(const std::string& path) const {
    Item* item = m_top->children.front().get();
    for (std::size_t start = 1; start < path.size();) {
        const std::size_t slash = std::min(path.find('/', start), path.size());
        const std::string name = path.substr(start, slash - start);
        const std::size_t row = placeOf(*item, name);
        if (row == item->children.size() || item->children[row]->name != name) return nullptr;
        item = item->children[row].get();
        start = slash + 1;
    }
    return item;
}

std::string RemoteTree::pathOf(const Item& item) {
    if (!item.parent) return {};
    if (!item.parent->parent) return "/";
    const std::string above = pathOf(*item.parent);
    return above == "/" ? above + item.name : above + "/" + item.name;
}

std::string RemoteTree::pathOf(const QModelIndex& index) const {
    return pathOf(*itemOf(index));
}

QModelIndex RemoteTree::indexOf(const Item& item) const {
    if (!item.parent) return {};
    return createIndex(static_cast<int>(placeOf(*item.parent, item.name)), 0, const_cast<Item*>(&item));
}

QModelIndex RemoteTree::indexOf(const std::string& path) const {
    const Item* item = itemOf(path);
    return item ? indexOf(*item) : QModelIndex();
}

// --- QAbstractItemModel --------------------------------------------------------------------------------------------

QModelIndex RemoteTree::index(int row, int column, const QModelIndex& parent) const {
    if (!hasIndex(row, column, parent)) return {};
    return createIndex(row, column, itemOf(parent)->children[static_cast<std::size_t>(row)].get());
}

QModelIndex RemoteTree::parent(const QModelIndex& child) const {
    return child.isValid() ? indexOf(*itemOf(child)->parent) : QModelIndex();
}

int RemoteTree::rowCount(const QModelIndex& parent) const {
    return parent.column() > 0 ? 0 : static_cast<int>(itemOf(parent)->children.size());
}

int RemoteTree::columnCount(const QModelIndex&) const {
    return ColumnCount;
}

bool RemoteTree::hasChildren(const QModelIndex& parent) const {
    const Item& item = *itemOf(parent);
    return parent.column() <= 0 && (!item.isRead || !item.children.empty());
}

bool RemoteTree::canFetchMore(const QModelIndex& parent) const {
    const Item& item = *itemOf(parent);
    return !item.isRead && !item.isAsked;
}

void RemoteTree::fetchMore(const QModelIndex& parent) {
    if (canFetchMore(parent)) ask(*itemOf(parent));
}

QVariant RemoteTree::data(const QModelIndex& index, int role) const {
    const Item& item = *itemOf(index);
    if (role == Qt::ToolTipRole) return item.problem.isEmpty() ? QString::fromStdString(pathOf(item)) : item.problem;
    if (role == Qt::TextAlignmentRole && index.column() == Below) return int(Qt::AlignRight | Qt::AlignVCenter);
    if (role != Qt::DisplayRole) return {};
    if (index.column() == Name) return QString::fromStdString(item.name);
    if (!item.problem.isEmpty()) return item.problem;
    if (!item.isRead) return item.isAsked ? tr("reading...") : QString();
    return item.children.empty() ? QString() : QLocale().toString(item.children.size());
}

QVariant RemoteTree::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
    return section == Name ? tr("Znode") : tr("Children");
}

}  // namespace qs::app

#include "moc_remote_tree.cpp"
