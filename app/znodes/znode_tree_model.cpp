#include "app/znodes/znode_tree_model.h"

#include <algorithm>
#include <set>

#include "app/models/znode_text.h"
#include "app/znodes/data_format.h"
#include "engine/tree/acl.h"

namespace qs::app {

struct ZnodeTreeModel::Fresh {
    std::string name;
    Zxid mzxid;
    std::int32_t childCount = 0;
};

struct ZnodeTreeModel::Listing {
    std::vector<Fresh> rows;
    std::optional<std::string> next;  ///< name at which the next part begins; none: this is the last part
};

/// One row. Invariant: `children` are sorted by name. A leaf counts as loaded, so that its first child appears as an
/// inserted row.
struct ZnodeTreeModel::Item {
    Item* parent = nullptr;
    std::string name;
    Zxid mzxid;
    std::int32_t childCount = 0;
    bool loaded = false;
    Items children;
};

namespace {

/// Limit of single insertions and removals of rows. Above it, the rows below a znode are replaced in long runs, as each
/// change costs the view a layout.
constexpr std::size_t MaxRuns = 200;

/// An insertion or removal moves all rows behind it, so it counts once more for each of this many rows in its folder.
constexpr std::size_t RowsPerRun = 60'000;

std::string childPath(const std::string& parent, const std::string& name) {
    if (parent.empty()) return "/";
    return parent == "/" ? parent + name : parent + "/" + name;
}

bool sameTree(const tree::Tree& a, const tree::Tree& b) {
    return a.lastZxid() == b.lastZxid() && a.digest() == b.digest() && a.size() == b.size();
}

}  // namespace

ZnodeTreeModel::ZnodeTreeModel(QObject* parent)
    : QAbstractItemModel(parent), m_theme(lightTheme()), m_top(std::make_unique<Item>()) {
    m_top->loaded = true;
    m_nextPart.setSingleShot(true);
    connect(&m_nextPart, &QTimer::timeout, this, &ZnodeTreeModel::listOn);
}

ZnodeTreeModel::~ZnodeTreeModel() = default;

void ZnodeTreeModel::setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other) {
    const bool compared = m_other.has_value() || other.has_value();
    const bool same = !m_top->children.empty() && sameTree(m_tree, tree) && m_other.has_value() == other.has_value() &&
                      (!other || sameTree(*m_other, *other));
    if (same) return;
    const bool simple = !compared && !m_top->children.empty();
    const tree::Tree before = std::exchange(m_tree, tree);
    m_other = other;
    if (other) m_passes.clear();
    m_diff = other ? TreeDiff(m_tree, *m_other) : TreeDiff();
    if (!simple || !applyChanges(before)) merge(*m_top, "");
    relayout();
    if (compared) announceMarks(*m_top);
}

bool ZnodeTreeModel::applyChanges(const tree::Tree& before) {
    std::size_t changes = 0;
    m_tree.forEachDifference(before, [&](std::string_view path, const tree::Znode* then, const tree::Znode* now) {
        const bool same = then && now && then->mzxid == now->mzxid && then->childCount == now->childCount;
        if (same) return true;
        const Item* folder = then && now ? nullptr : loadedItem(tree::parentPath(path));
        changes += 1 + (folder ? folder->children.size() / RowsPerRun : 0);
        if (changes > MaxRuns) return false;
        applyChange(path, now);
        return true;
    });
    return changes <= MaxRuns;
}

void ZnodeTreeModel::applyChange(std::string_view path, const tree::Znode* now) {
    if (path == "/") return update(*m_top->children.front(), {"/", now->mzxid, now->childCount});
    const std::size_t slash = path.rfind('/');
    const std::string_view above = slash == 0 ? "/" : path.substr(0, slash);
    Item* folder = loadedItem(above);
    if (!folder || !folder->loaded) return;
    const Fresh fresh{std::string(path.substr(slash + 1)), now ? now->mzxid : Zxid{}, now ? now->childCount : 0};
    const auto at = static_cast<std::size_t>(placeOf(*folder, fresh.name));
    Item* item = childOf(*folder, fresh.name);
    if (item && now) {
        update(*item, fresh);
    } else if (item) {
        removeRun(*folder, at, 1);
    } else if (now && passesFilter(above, fresh.name)) {
        insertRun(*folder, at, {fresh}, 0, 1);
    }
}

/// Makes the view paint all rows, and ask again whether collapsed rows have an arrow. The view remembers the answers
/// until the layout changes.
void ZnodeTreeModel::relayout() {
    if (!m_needsLayout) return;
    m_needsLayout = false;
    emit layoutAboutToBeChanged();
    emit layoutChanged();
}

void ZnodeTreeModel::announceMarks(Item& folder) {
    if (folder.children.empty()) return;
    const QModelIndex first = indexOf(*folder.children.front());
    const QModelIndex last = indexOf(*folder.children.back());
    emit dataChanged(first, last.siblingAtColumn(ColumnCount - 1));
    for (const auto& child : folder.children) {
        announceMarks(*child);
    }
}

void ZnodeTreeModel::clear() {
    if (!m_top->children.empty()) removeRun(*m_top, 0, 1);
    m_tree = tree::Tree();
    m_other.reset();
    m_passes.clear();
    m_diff = TreeDiff();
}

const tree::Znode* ZnodeTreeModel::find(std::string_view path) const {
    const tree::Znode* here = m_tree.find(path);
    return here || !m_other ? here : m_other->find(path);
}

void ZnodeTreeModel::setReplicas(const QString& here, const QString& there) {
    m_here = here;
    m_there = there;
}

void ZnodeTreeModel::setTheme(const Theme& theme) {
    m_theme = theme;
    announceMarks(*m_top);
}

void ZnodeTreeModel::setFilter(const std::string& folder, const QString& text) {
    const std::string earlier = std::exchange(m_filterFolder, folder);
    if (std::exchange(m_filterText, text).isEmpty() && text.isEmpty()) return;
    for (const std::string& path : std::set{earlier, folder}) {
        Item* item = path.empty() ? nullptr : loadedItem(path);
        m_passes.erase(path);
        if (item && item->loaded) merge(*item, path);
    }
    relayout();
}

int ZnodeTreeModel::filteredCount() const {
    const Item* item = m_filterFolder.empty() ? nullptr : loadedItem(m_filterFolder);
    return item ? static_cast<int>(item->children.size()) : 0;
}

bool ZnodeTreeModel::passesFilter(std::string_view folder, std::string_view name) const {
    if (folder.empty() || folder != m_filterFolder || m_filterText.isEmpty()) return true;
    return QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size()))
        .contains(m_filterText, Qt::CaseInsensitive);
}

ZnodeTreeModel::Listing ZnodeTreeModel::listing(const std::string& path, const std::string& from) const {
    Listing out;
    const auto add = [&](std::string_view name, Zxid mzxid, std::int32_t childCount) {
        if (passesFilter(path, name)) out.rows.push_back({std::string(name), mzxid, childCount});
    };
    const auto addBoth = [&](std::string_view name, const tree::Znode* a, const tree::Znode* b) {
        const std::int32_t count = std::max(a ? a->childCount : 0, b ? b->childCount : 0);
        add(name, std::max(a ? a->mzxid : Zxid{}, b ? b->mzxid : Zxid{}), count);
    };
    if (path.empty()) {
        addBoth("/", m_tree.find("/"), m_other ? m_other->find("/") : nullptr);
    } else if (m_other) {
        forEachChildOfBoth(m_tree, *m_other, path, addBoth);
    } else {
        const std::string start = childPath(path, std::string());
        std::size_t seen = 0;
        m_tree.forEachFrom(start + from, [&](std::string_view child, const tree::Znode& z) {
            if (child == path) return true;  // the root sorts before its own children
            if (!child.starts_with(start) || child.find('/', start.size()) != std::string_view::npos) return false;
            if (++seen > Part) out.next = child.substr(start.size());
            if (!out.next) add(child.substr(start.size()), z.mzxid, z.childCount);
            return !out.next;
        });
    }
    return out;
}

std::unique_ptr<ZnodeTreeModel::Item> ZnodeTreeModel::makeItem(Item& parent, const Fresh& fresh) {
    auto item = std::make_unique<Item>();
    item->parent = &parent;
    item->name = fresh.name;
    item->mzxid = fresh.mzxid;
    item->childCount = fresh.childCount;
    item->loaded = fresh.childCount == 0;
    return item;
}

void ZnodeTreeModel::insertRun(Item& folder, std::size_t at, const std::vector<Fresh>& fresh, std::size_t first,
                               std::size_t count) {
    const int row = static_cast<int>(at);
    beginInsertRows(indexOf(folder), row, row + static_cast<int>(count) - 1);
    Items added;
    added.reserve(count);
    for (std::size_t i = first; i < first + count; ++i) {
        added.push_back(makeItem(folder, fresh[i]));
    }
    folder.children.insert(folder.children.begin() + static_cast<std::ptrdiff_t>(at),
                           std::make_move_iterator(added.begin()), std::make_move_iterator(added.end()));
    endInsertRows();
}

void ZnodeTreeModel::removeRun(Item& folder, std::size_t at, std::size_t count) {
    const int row = static_cast<int>(at);
    beginRemoveRows(indexOf(folder), row, row + static_cast<int>(count) - 1);
    const auto first = folder.children.begin() + static_cast<std::ptrdiff_t>(at);
    folder.children.erase(first, first + static_cast<std::ptrdiff_t>(count));
    endRemoveRows();
}

void ZnodeTreeModel::update(Item& item, const Fresh& fresh) {
    const bool hadArrow = item.childCount > 0;
    const bool changed = item.mzxid != fresh.mzxid || item.childCount != fresh.childCount;
    item.mzxid = fresh.mzxid;
    item.childCount = fresh.childCount;
    if (!item.loaded && hadArrow && fresh.childCount == 0) {
        item.loaded = true;
        m_needsLayout = true;
    }
    if (changed && item.parent->children.size() > Part) {
        m_needsLayout = true;  // the view would search all its rows for each one that has changed
    } else if (changed) {
        const QModelIndex first = indexOf(item);
        emit dataChanged(first, first.siblingAtColumn(ColumnCount - 1));
    }
}

void ZnodeTreeModel::refresh(Item& item, const Fresh& fresh) {
    update(item, fresh);
    const bool mayDiffer = item.childCount > 0 || !item.children.empty();
    if (item.loaded && mayDiffer) merge(item, pathOf(item));
}

/// A walk that is under way goes on, as it would never end if each change of the tree made it begin again.
void ZnodeTreeModel::merge(Item& folder, const std::string& path) {
    const auto pass = m_passes.find(path);
    if (pass == m_passes.end()) return mergePart(folder, path, {});
    pass->second.isStale = true;
    m_nextPart.start();  // not in the same turn of the event loop
}

void ZnodeTreeModel::mergePart(Item& folder, const std::string& path, const std::string& from) {
    const Listing part = listing(path, from);
    const std::size_t size = folder.children.size();
    const std::size_t end = part.next ? static_cast<std::size_t>(placeOf(folder, *part.next)) : size;
    if (part.next) {
        m_passes[path].next = *part.next;
    } else if (const auto ended = m_passes.extract(path); ended && ended.mapped().isStale) {
        m_passes[path] = {};
    }
    mergeRows(folder, part.rows, static_cast<std::size_t>(placeOf(folder, from)), size - end);
    if (isListing()) m_nextPart.start();
}

void ZnodeTreeModel::listOn() {
    for (const auto& [path, pass] : std::map(m_passes)) {
        Item* folder = loadedItem(path);
        if (folder && folder->loaded) {
            mergePart(*folder, path, pass.next);
        } else {
            m_passes.erase(path);
        }
    }
    relayout();
    emit listed();
}

/// Removes the rows from `begin` to before `end`, but for those that a view holds: the chosen and the expanded ones.
void ZnodeTreeModel::removeUnheld(Item& folder, std::size_t begin, std::size_t end) {
    std::set<std::size_t, std::greater<>> held;
    for (const QModelIndex& index : persistentIndexList())
        if (index.isValid() && itemOf(index)->parent == &folder) held.insert(static_cast<std::size_t>(index.row()));
    for (const std::size_t row : held) {
        if (row < begin || row >= end) continue;
        if (row + 1 < end) removeRun(folder, row + 1, end - row - 1);
        end = row;
    }
    if (begin < end) removeRun(folder, begin, end - begin);
}

/// Makes the rows from `at` on those of `fresh`. The last `behind` rows stay as they are. In a large folder a few runs
/// cost as much as replacing the whole part.
void ZnodeTreeModel::mergeRows(Item& folder, const std::vector<Fresh>& fresh, std::size_t at, std::size_t behind) {
    Items& rows = folder.children;
    std::size_t runs = 0;
    std::size_t next = 0;
    bool isThinned = false;
    while (at + behind < rows.size() || next < fresh.size()) {
        if (runs > MaxRuns && !std::exchange(isThinned, true)) {
            removeUnheld(folder, at, rows.size() - behind);
            continue;
        }
        const bool onlyNew = at + behind == rows.size();
        const bool onlyOld = next == fresh.size();
        if (!onlyNew && !onlyOld && rows[at]->name == fresh[next].name) {
            refresh(*rows[at], fresh[next]);
            ++at;
            ++next;
        } else if (onlyOld || (!onlyNew && rows[at]->name < fresh[next].name)) {
            std::size_t end = at + 1;
            while (end + behind < rows.size() && (onlyOld || rows[end]->name < fresh[next].name)) {
                ++end;
            }
            removeRun(folder, at, end - at);
            runs += 1 + rows.size() / Part;
        } else {
            std::size_t end = next + 1;
            while (end < fresh.size() && (onlyNew || fresh[end].name < rows[at]->name)) {
                ++end;
            }
            insertRun(folder, at, fresh, next, end - next);
            at += end - next;
            next = end;
            runs += 1 + rows.size() / Part;
        }
    }
}

ZnodeTreeModel::Item* ZnodeTreeModel::itemOf(const QModelIndex& index) const {
    return index.isValid() ? static_cast<Item*>(index.internalPointer()) : m_top.get();
}

int ZnodeTreeModel::placeOf(const Item& folder, std::string_view name) {
    const auto byName = [](const std::unique_ptr<Item>& row, std::string_view wanted) { return row->name < wanted; };
    const Items& rows = folder.children;
    return static_cast<int>(std::lower_bound(rows.begin(), rows.end(), name, byName) - rows.begin());
}

int ZnodeTreeModel::rowOf(const Item& item) {
    return placeOf(*item.parent, item.name);
}

QModelIndex ZnodeTreeModel::indexOf(const Item& item) const {
    if (!item.parent) return {};
    return createIndex(rowOf(item), 0, const_cast<Item*>(&item));
}

std::string ZnodeTreeModel::pathOf(const Item& item) {
    return item.parent ? childPath(pathOf(*item.parent), item.name) : std::string();
}

std::string ZnodeTreeModel::pathOf(const QModelIndex& index) const {
    return pathOf(*itemOf(index));
}

ZnodeTreeModel::Item* ZnodeTreeModel::childOf(const Item& item, std::string_view name) {
    const auto at = static_cast<std::size_t>(placeOf(item, name));
    return at == item.children.size() || item.children[at]->name != name ? nullptr : item.children[at].get();
}

ZnodeTreeModel::Item* ZnodeTreeModel::loadedItem(std::string_view path) const {
    Item* item = m_top->children.empty() ? nullptr : m_top->children.front().get();
    for (std::size_t start = 1; item && path.size() > 1 && start <= path.size();) {
        const std::size_t slash = std::min(path.find('/', start), path.size());
        item = childOf(*item, path.substr(start, slash - start));
        start = slash + 1;
    }
    return item;
}

QModelIndex ZnodeTreeModel::indexOf(std::string_view path) {
    if (m_top->children.empty() || !find(path)) return {};
    Item* item = m_top->children.front().get();
    if (path == "/") return indexOf(*item);
    for (std::size_t start = 1; start <= path.size();) {
        fetchMore(indexOf(*item));
        const std::size_t slash = std::min(path.find('/', start), path.size());
        const std::string_view name = path.substr(start, slash - start);
        if (!childOf(*item, name) && isListing()) applyChange(path.substr(0, slash), find(path.substr(0, slash)));
        item = childOf(*item, name);
        if (!item) return {};
        start = slash + 1;
    }
    return indexOf(*item);
}

QModelIndex ZnodeTreeModel::index(int row, int column, const QModelIndex& parent) const {
    // A view asks for all rows at each layout, so this does without the virtual calls of hasIndex().
    const Items& rows = itemOf(parent)->children;
    if (row < 0 || row >= std::ssize(rows) || column < 0 || column >= ColumnCount || parent.column() > 0) return {};
    return createIndex(row, column, rows[static_cast<std::size_t>(row)].get());
}

QModelIndex ZnodeTreeModel::parent(const QModelIndex& child) const {
    return child.isValid() ? indexOf(*itemOf(child)->parent) : QModelIndex();
}

int ZnodeTreeModel::rowCount(const QModelIndex& parent) const {
    return parent.column() > 0 ? 0 : static_cast<int>(itemOf(parent)->children.size());
}

int ZnodeTreeModel::columnCount(const QModelIndex&) const {
    return ColumnCount;
}

bool ZnodeTreeModel::hasChildren(const QModelIndex& parent) const {
    if (parent.column() > 0) return false;
    const Item& item = *itemOf(parent);
    return item.loaded ? !item.children.empty() : item.childCount > 0;
}

bool ZnodeTreeModel::canFetchMore(const QModelIndex& parent) const {
    return parent.isValid() && parent.column() == 0 && !itemOf(parent)->loaded;
}

void ZnodeTreeModel::fetchMore(const QModelIndex& parent) {
    if (!canFetchMore(parent)) return;
    Item& item = *itemOf(parent);
    item.loaded = true;
    mergePart(item, pathOf(item), {});
}

QVariant ZnodeTreeModel::nameData(const Item& item, int role) const {
    const tree::Znode* znode = find(pathOf(item));
    if (role == Qt::DisplayRole) {
        const QString name = QString::fromStdString(item.name);
        if (!znode) return name;
        const bool isOpen = tree::permits(znode->acl, tree::Perm::Read, {});
        return isOpen ? nameWithKind(name, znode->kind) : tr("%1  (protected)").arg(nameWithKind(name, znode->kind));
    }
    if (role == Qt::ToolTipRole) return QString::fromStdString(pathOf(item));
    return {};
}

QString ZnodeTreeModel::markWords(const std::string& path) const {
    switch (m_diff.kindOf(path)) {
        case DifferenceKind::OnlyHere:
            return tr("+ only on %1").arg(m_here);
        case DifferenceKind::OnlyThere:
            return tr("\u2212 only on %1").arg(m_there);
        case DifferenceKind::Data:
            return tr("\u2260 data");
        case DifferenceKind::Acl:
            return tr("\u2260 ACL");
        case DifferenceKind::Stat:
            return tr("\u2260 versions");
        case DifferenceKind::None:
            break;
    }
    const int below = m_diff.below(path);
    return below > 0 ? tr("\u2193 %n below", nullptr, below) : QString();
}

QColor ZnodeTreeModel::markColour(const std::string& path) const {
    switch (m_diff.kindOf(path)) {
        case DifferenceKind::OnlyHere:
            return m_theme.good;
        case DifferenceKind::OnlyThere:
            return m_theme.bad;
        case DifferenceKind::None:
            return m_theme.muted;
        default:
            return m_theme.leading;
    }
}

QVariant ZnodeTreeModel::markData(const Item& item, int role) const {
    if (!m_other) return {};
    if (role == Qt::DisplayRole || role == Qt::ToolTipRole) return markWords(pathOf(item));
    if (role == Qt::ForegroundRole) return markColour(pathOf(item));
    return {};
}

QVariant ZnodeTreeModel::contentData(const Item& item, int role) const {
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
    const std::string path = pathOf(item);
    const tree::Znode* znode = find(path);
    if (!znode) return {};
    const bool both = m_other && m_diff.kindOf(path) == DifferenceKind::Data;
    if (!both) return previewOf(znode->data);
    return tr("%1 | %2").arg(previewOf(znode->data), previewOf(m_other->find(path)->data));
}

QVariant ZnodeTreeModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Item& item = *itemOf(index);
    if (role == PathRole) return QString::fromStdString(pathOf(item));
    if (index.column() == Name) return nameData(item, role);
    return index.column() == Marked ? markData(item, role) : contentData(item, role);
}

QVariant ZnodeTreeModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
    return section == Name ? tr("Znode") : section == Marked ? tr("Difference") : tr("Data");
}

}  // namespace qs::app

#include "moc_znode_tree_model.cpp"
