#include "app/views/znodes/browser/znode_tree_model.h"

#include <algorithm>
#include <set>

#include "app/model/store/znode_text.h"
#include "app/ui/style/icons.h"
#include "app/views/znodes/editor/data_format.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::app {

struct ZnodeTreeModel::Fresh {
    std::string name;
    Zxid mzxid;
    std::int32_t childCount = 0;

    /// `a`, `b`: the znode in each of the two trees; null: that tree lacks it.
    Fresh(std::string_view itsName, const tree::Znode* a, const tree::Znode* b)
        : name(itsName),
          mzxid(std::max(a ? a->mzxid : Zxid{}, b ? b->mzxid : Zxid{})),
          childCount(std::max(a ? a->childCount : 0, b ? b->childCount : 0)) {}
};

struct ZnodeTreeModel::Listing {
    std::vector<Fresh> rows;
    std::optional<std::string> next;  ///< name at which the next part begins; none: this is the last part
};

/// Neighbouring rows that are removed and inserted in one go, as those of a queue are.
struct ZnodeTreeModel::Splice {
    Item* folder = nullptr;  ///< null: there is nothing to do
    std::size_t at = 0;
    std::size_t gone = 0;  ///< number of rows to remove, from `at` on
    std::vector<Fresh> added;
    std::size_t runs = 0;  ///< cost of all changes so far, in the unit of MaxRuns
};

/// One row. Invariant: `children` are sorted by name. A leaf counts as loaded, so that its first child appears as an
/// inserted row.
struct ZnodeTreeModel::Item {
    Items children;
    std::int32_t childCount = 0;
    bool loaded = false;
    Item* parent = nullptr;
    std::string name;
    Zxid mzxid;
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

struct Child {
    std::string_view name;
    const tree::Znode* znode;
};

/// Up to `most` children of `path`, from the first name that is not before `from`. They point into `tree`.
std::vector<Child> childrenFrom(const tree::Tree& tree, const std::string& path, const std::string& from,
                                std::size_t most) {
    std::vector<Child> out;
    const std::string start = childPath(path, std::string());
    tree.forEachFrom(start + from, [&](std::string_view child, const tree::Znode& znode) {
        if (child == path) return true;  // the root sorts before its own children
        if (!child.starts_with(start) || child.find('/', start.size()) != std::string_view::npos) return false;
        out.push_back({child.substr(start.size()), &znode});
        return out.size() < most;
    });
    return out;
}

}  // namespace

ZnodeTreeModel::ZnodeTreeModel(QObject* parent)
    : QAbstractItemModel(parent), m_theme(lightTheme()), m_top(std::make_unique<Item>()) {
    m_top->loaded = true;
    m_nextPart.setSingleShot(true);
    connect(&m_nextPart, &QTimer::timeout, this, &ZnodeTreeModel::listOn);
    connect(&m_comparison, &TreeComparison::changed, this, [this] {
        repaint();
        emit compared();
    });
}

ZnodeTreeModel::~ZnodeTreeModel() = default;

void ZnodeTreeModel::setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other) {
    const bool goesOn = !m_top->children.empty() && m_other.has_value() == other.has_value();
    if (!goesOn || !looksSame(m_tree, tree) || (other && !looksSame(*m_other, *other))) {
        const tree::Tree before = std::exchange(m_tree, tree);
        const std::optional<tree::Tree> otherBefore = std::exchange(m_other, other);
        const bool isApplied = goesOn && applyChanges(before, tree) && (!other || applyChanges(*otherBefore, *other));
        if (!isApplied) merge(*m_top, "");
        relayout();
    }
    other ? m_comparison.compare(tree, *other) : m_comparison.clear();
}

bool ZnodeTreeModel::applyChanges(const tree::Tree& before, const tree::Tree& now) {
    Splice splice;
    std::size_t seen = 0;  // the trees of two replicas share nothing, so all their znodes are seen
    bool isWhole = true;
    now.forEachDifference(before, [&](std::string_view path, const tree::Znode* was, const tree::Znode* is) {
        isWhole = ++seen <= Part && splice.runs <= MaxRuns;
        const bool same = was && is && was->mzxid == is->mzxid && was->childCount == is->childCount;
        if (isWhole && !same) applyChange(path, splice);
        return isWhole;
    });
    carryOut(splice);
    return isWhole;
}

void ZnodeTreeModel::applyChange(std::string_view path, Splice& splice) {
    const tree::Znode* here = m_tree.find(path);
    const tree::Znode* there = m_other ? m_other->find(path) : nullptr;
    if (path == "/") return update(*m_top->children.front(), {"/", here, there});
    const std::string_view above = tree::parentPath(path);
    if (loadedItem(above) != splice.folder) carryOut(splice);
    Item* folder = loadedItem(above);
    if (!folder || !folder->loaded) return;
    Fresh fresh(tree::baseName(path), here, there);
    Item* item = childOf(*folder, fresh.name);
    const bool exists = here || there;
    if (item && exists) {
        ++splice.runs;
        return update(*item, fresh);
    }
    if (!item && !(exists && passesFilter(above, fresh.name))) return;
    const auto place = [&] { return static_cast<std::size_t>(placeOf(*folder, fresh.name)); };
    if (place() != splice.at + splice.gone) carryOut(splice);
    if (!std::exchange(splice.folder, folder)) splice.at = place();
    if (item) ++splice.gone;
    if (!item) splice.added.push_back(std::move(fresh));
}

void ZnodeTreeModel::carryOut(Splice& splice) {
    if (!splice.folder) return;
    Item& folder = *std::exchange(splice.folder, nullptr);
    splice.runs += 1 + folder.children.size() / RowsPerRun;
    if (splice.gone > 0) removeRun(folder, splice.at, std::exchange(splice.gone, 0));
    if (!splice.added.empty()) insertRun(folder, splice.at, splice.added, 0, splice.added.size());
    splice.added.clear();
}

/// Makes the view paint all rows, and ask again whether collapsed rows have an arrow. The view remembers the answers
/// until the layout changes.
void ZnodeTreeModel::relayout() {
    if (!m_needsLayout) return;
    m_needsLayout = false;
    emit layoutAboutToBeChanged();
    emit layoutChanged();
}

void ZnodeTreeModel::repaint() {
    m_needsLayout = true;
    relayout();
}

void ZnodeTreeModel::clear() {
    if (!m_top->children.empty()) removeRun(*m_top, 0, 1);
    m_tree = tree::Tree();
    m_other.reset();
    m_passes.clear();
    m_comparison.clear();
}

const tree::Znode* ZnodeTreeModel::find(std::string_view path) const {
    const tree::Znode* here = m_tree.find(path);
    return here || !m_other ? here : m_other->find(path);
}

void ZnodeTreeModel::setReplicas(const QString& here, const QString& there) {
    if (here != m_here || there != m_there) m_comparison.clear();
    m_here = here;
    m_there = there;
}

void ZnodeTreeModel::setTheme(const Theme& theme) {
    m_theme = theme;
    repaint();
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
    if (path.empty()) return {{Fresh("/", m_tree.find("/"), m_other ? m_other->find("/") : nullptr)}, {}};
    const std::vector<Child> here = childrenFrom(m_tree, path, from, Part + 1);
    const std::vector<Child> there = m_other ? childrenFrom(*m_other, path, from, Part + 1) : std::vector<Child>();
    Listing out;
    auto a = here.begin();
    auto b = there.begin();
    for (std::size_t seen = 0; a != here.end() || b != there.end(); ++seen) {
        const int order = a == here.end() ? 1 : b == there.end() ? -1 : a->name.compare(b->name);
        const std::string_view name = order <= 0 ? a->name : b->name;
        if (seen == Part) return {std::move(out.rows), std::string(name)};
        const tree::Znode* left = order <= 0 ? a++->znode : nullptr;
        const tree::Znode* right = order >= 0 ? b++->znode : nullptr;
        if (passesFilter(path, name)) out.rows.emplace_back(name, left, right);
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
        if (!childOf(*item, name) && isListing()) {
            Splice missing;
            applyChange(path.substr(0, slash), missing);
            carryOut(missing);
        }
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
    // The layout goes on to ask each row for its arrow, and would spend half its time waiting for memory.
    constexpr int Ahead = 16;
    if (row + Ahead < std::ssize(rows)) __builtin_prefetch(rows[static_cast<std::size_t>(row + Ahead)].get());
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
    const bool isAsked = role == Qt::DisplayRole || role == Qt::DecorationRole || role == Qt::ToolTipRole ||
                         role == Qt::AccessibleDescriptionRole;
    if (!isAsked) return {};
    const tree::Znode* znode = find(pathOf(item));
    const bool isProtected = znode && !tree::permits(znode->acl, tree::Perm::Read, {});
    const QString name = QString::fromStdString(role == Qt::DisplayRole ? item.name : pathOf(item));
    if (role == Qt::DisplayRole) return znode ? nameWithKind(name, znode->kind) : name;
    if (role == Qt::DecorationRole) return isProtected ? QVariant(lineIcon(Icon::Lock)) : QVariant();
    return isProtected ? tr("%1  (protected)").arg(name) : name;
}

QString ZnodeTreeModel::markWords(const std::string& path) const {
    switch (m_comparison.diff().kindOf(path)) {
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
    const int below = m_comparison.diff().below(path);
    constexpr int Many = 1000;  // the column has no room for the word then
    if (below >= Many) return QStringLiteral("\u2193 %1").arg(below);
    return below > 0 ? tr("\u2193 %n below", nullptr, below) : QString();
}

QColor ZnodeTreeModel::markColour(const std::string& path) const {
    switch (m_comparison.diff().kindOf(path)) {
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
    const tree::Znode* there = m_other ? m_other->find(path) : nullptr;
    if (!there || m_comparison.diff().kindOf(path) != DifferenceKind::Data) return previewOf(znode->data);
    return tr("%1 | %2").arg(previewOf(znode->data), previewOf(there->data));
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
