#include "app/gui/views/znodes/browser/znode_tree_model.h"

#include <algorithm>
#include <set>
#include <utility>

#include "app/common/async.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/znodes/subtree.h"
#include "engine/base/containers.h"

namespace qs::views {

namespace {

/// Maximum number of row-range insertions and removals (runs) per update, each of which makes the view recompute its
/// layout. Beyond this limit, rows are replaced in bulk.
constexpr std::size_t MaxRuns = 200;

/// Inserting or removing rows shifts all later rows. To account for that cost, the operation counts once more toward
/// MaxRuns for every RowsPerRun siblings.
constexpr std::size_t RowsPerRun = 60'000;

}  // namespace

struct ZnodeTreeModel::Item {
    Items children;  ///< Sorted by name.
    /// A leaf starts as Loaded, so that its first child appears as an inserted row.
    LoadState state = LoadState::Loaded;
    std::int32_t childCount = 0;
    Item* parent = nullptr;
    std::string name;
    Zxid mzxid;

    std::string path() const { return parent && parent->parent ? model::childPath(parent->path(), name) : name; }
    /// Returns the row of the child with this name, or the row at which it would be inserted.
    std::size_t rowOf(std::string_view childName) const {
        const auto nameOf = [](const std::unique_ptr<Item>& item) { return std::string_view(item->name); };
        return static_cast<std::size_t>(std::ranges::lower_bound(children, childName, {}, nameOf) - children.begin());
    }
    Item* child(std::string_view childName) const {
        const std::size_t row = rowOf(childName);
        return row < children.size() && children[row]->name == childName ? children[row].get() : nullptr;
    }
};

/// Adjacent rows that are removed and inserted together, as is typical for a queue.
struct ZnodeTreeModel::Splice {
    Item* folder = nullptr;  ///< Null if the splice is empty.
    std::size_t at = 0;
    std::size_t removed = 0;
    std::vector<Entry> added;
    /// The estimated cost of the changes so far, in row-range operations. Compared with MaxRuns.
    std::size_t runs = 0;
};

ZnodeTreeModel::ZnodeTreeModel(ZnodeSource& source, QObject* parent)
    : QAbstractItemModel(parent),
      m_source(source),
      m_columnCount(static_cast<int>(source.columnTitles().size())),
      m_top(std::make_unique<Item>()) {
    connect(&source, &ZnodeSource::entriesChanged, this, &ZnodeTreeModel::applyChanges);
    connect(&source, &ZnodeSource::childrenFetched, this, [this](const std::string& path) {
        // The source may report children for a row that is no longer loaded, because a bulk update can replace a loaded
        // row with an unloaded one.
        if (Item* folder = findItem(path)) merge(*folder, path);
    });
    connect(&source, &ZnodeSource::fetchFailed, this, [this](const std::string& path) {
        if (Item* folder = findItem(path)) finishFetch(*folder, path);
    });
    connect(&source, &ZnodeSource::appearanceChanged, this, [this] {
        m_needsLayout = true;
        relayoutIfNeeded();
    });
    applyChanges({}, false);
}

ZnodeTreeModel::~ZnodeTreeModel() = default;

void ZnodeTreeModel::setFilter(const std::string& folder, const QString& text) {
    const std::string previous = std::exchange(m_filterFolder, folder);
    if (std::exchange(m_filterText, text).isEmpty() && text.isEmpty()) return;

    for (const std::string& path : std::set{previous, folder}) {
        m_passes.erase(path);
        if (Item* item = findItem(path); item && item->state == LoadState::Loaded) merge(*item, path);
    }
    relayoutIfNeeded();
}

int ZnodeTreeModel::filteredChildCount() const {
    const Item* item = findItem(m_filterFolder);
    return item ? static_cast<int>(item->children.size()) : 0;
}

bool ZnodeTreeModel::passesFilter(std::string_view folder, const std::string& name) const {
    if (m_filterText.isEmpty() || folder != m_filterFolder) return true;
    return toQString(name).contains(m_filterText, Qt::CaseInsensitive);
}

// --- Incremental updates -------------------------------------------------------------------------------------------

void ZnodeTreeModel::applyChanges(const std::vector<std::string>& paths, bool isComplete) {
    Splice splice;
    auto path = paths.begin();
    while (path != paths.end() && splice.runs <= MaxRuns)
        applyChange(*path++, splice);
    flush(splice);

    if (!isComplete || path != paths.end()) {
        std::optional<Entry> root = m_source.entry("/");
        mergeRows(*m_top, root ? std::span<Entry>(&*root, 1) : std::span<Entry>(), 0, 0);
    }
    relayoutIfNeeded();
}

void ZnodeTreeModel::applyChange(const std::string& path, Splice& splice) {
    std::optional<Entry> entry = m_source.entry(path);
    if (path == "/") return update(*m_top->children.front(), *entry);

    const std::string_view parentPath = tree::parentPath(path);
    if (findItem(parentPath) != splice.folder) flush(splice);
    Item* folder = findItem(parentPath);
    if (!folder || folder->state != LoadState::Loaded) return;

    const std::string_view name = tree::baseName(path);
    Item* item = folder->child(name);
    if (item && entry) {
        ++splice.runs;
        return update(*item, *entry);
    }

    const bool isAdded = !item && entry && passesFilter(parentPath, entry->name);
    if (!item && !isAdded) return;

    const bool extendsSplice = folder->rowOf(name) == splice.at + splice.removed;
    if (!extendsSplice) flush(splice);
    if (!std::exchange(splice.folder, folder)) splice.at = folder->rowOf(name);
    if (isAdded) {
        splice.added.push_back(std::move(*entry));
    } else {
        ++splice.removed;
    }
}

void ZnodeTreeModel::flush(Splice& splice) {
    if (!splice.folder) return;

    Item& folder = *std::exchange(splice.folder, nullptr);
    splice.runs += 1 + folder.children.size() / RowsPerRun;
    if (splice.removed > 0) removeRun(folder, splice.at, std::exchange(splice.removed, 0));
    if (!splice.added.empty()) insertRun(folder, splice.at, splice.added);
    splice.added.clear();
}

// --- Merging pages -------------------------------------------------------------------------------------------------

void ZnodeTreeModel::merge(Item& folder, const std::string& path) {
    auto* pass = findValue(m_passes, path);
    if (!pass) return mergePage(folder, path, {});
    // Finish loading the remaining pages before starting over. If every change restarted the load, the last page might
    // never be reached.
    pass->isStale = true;
    m_nextPage.start();
}

void ZnodeTreeModel::mergePage(Item& folder, const std::string& path, const std::string& from) {
    std::optional<ZnodeSource::Page> page = m_source.children(path, from);
    if (!page) return void(m_passes.erase(path));

    folder.state = LoadState::Loaded;
    std::erase_if(page->entries, [&](const Entry& entry) { return !passesFilter(path, entry.name); });
    if (page->nextPageStart) {
        m_passes[path].next = *page->nextPageStart;
    } else if (const auto ended = m_passes.extract(path); ended && ended.mapped().isStale) {
        m_passes[path] = {};
    }

    const std::size_t tail = page->nextPageStart ? folder.children.size() - folder.rowOf(*page->nextPageStart) : 0;
    mergeRows(folder, page->entries, folder.rowOf(from), tail);
    if (isLoadingPages()) m_nextPage.start();
    if (!page->nextPageStart && folder.childCount == ZnodeSource::UnknownChildCount) finishFetch(folder, path);
}

void ZnodeTreeModel::mergeRows(Item& folder, std::span<Entry> entries, std::size_t at, std::size_t tail) {
    const Items& rows = folder.children;
    const auto isRemoved = [&](std::size_t row) {
        return row + tail < rows.size() && (entries.empty() || rows[row]->name < entries.front().name);
    };
    const auto isAdded = [&](std::size_t entry) {
        return entry < entries.size() && (at + tail == rows.size() || entries[entry].name < rows[at]->name);
    };

    bool isBulk = false;
    for (std::size_t runs = 0; at + tail < rows.size() || !entries.empty();) {
        std::size_t count = 0;
        if (runs > MaxRuns && !std::exchange(isBulk, true)) {
            removeUnreferenced(folder, at, rows.size() - tail);
        } else if (isRemoved(at)) {
            while (isRemoved(at + count))
                ++count;
            removeRun(folder, at, count);
        } else if (isAdded(0)) {
            while (isAdded(count))
                ++count;
            insertRun(folder, at, entries.first(count));
            at += count;
            entries = entries.subspan(count);
        } else {
            Item& item = *rows[at++];
            update(item, entries.front());
            entries = entries.subspan(1);
            // An asynchronous source reports an unknown (negative) child count and signals changes to each znode's
            // children separately. Such znodes are skipped here.
            const bool mayDiffer = item.childCount > 0 || (item.childCount == 0 && !item.children.empty());
            if (item.state == LoadState::Loaded && mayDiffer) merge(item, item.path());
        }
        // Weight each row-range operation by the number of siblings. In a large znode, a few operations cost as much as
        // replacing the whole page.
        if (count > 0) runs += 1 + rows.size() / ZnodeSource::MaxEntriesPerPage;
    }
}

void ZnodeTreeModel::continuePasses() {
    for (const auto& [path, pass] : std::map(m_passes)) {
        if (Item* folder = findItem(path); folder && folder->state == LoadState::Loaded) {
            mergePage(*folder, path, pass.next);
        } else {
            m_passes.erase(path);
        }
    }
    relayoutIfNeeded();
    emit pagesLoaded();
}

void ZnodeTreeModel::finishFetch(Item& folder, const std::string& path) {
    folder.state = LoadState::Loaded;
    const QModelIndex row = indexOf(folder);
    emit dataChanged(row, row.siblingAtColumn(m_columnCount - 1));
    emit fetchFinished(path);
}

// --- Rows ----------------------------------------------------------------------------------------------------------

void ZnodeTreeModel::insertRun(Item& folder, std::size_t at, std::span<Entry> entries) {
    beginInsertRows(indexOf(folder), static_cast<int>(at), static_cast<int>(at + entries.size()) - 1);
    Items added;
    added.reserve(entries.size());
    for (Entry& entry : entries) {
        const LoadState state = entry.childCount == 0 ? LoadState::Loaded : LoadState::Unloaded;
        added.push_back(
            std::make_unique<Item>(Item{{}, state, entry.childCount, &folder, std::move(entry.name), entry.mzxid}));
    }
    folder.children.insert(folder.children.begin() + static_cast<std::ptrdiff_t>(at),
                           std::make_move_iterator(added.begin()), std::make_move_iterator(added.end()));
    endInsertRows();
}

void ZnodeTreeModel::removeRun(Item& folder, std::size_t at, std::size_t count) {
    beginRemoveRows(indexOf(folder), static_cast<int>(at), static_cast<int>(at + count) - 1);
    const auto first = folder.children.begin() + static_cast<std::ptrdiff_t>(at);
    const auto last = first + static_cast<std::ptrdiff_t>(count);
    if (count > ZnodeSource::MaxEntriesPerPage)
        destroyAsync(Items(std::make_move_iterator(first), std::make_move_iterator(last)));
    folder.children.erase(first, last);
    endRemoveRows();
}

void ZnodeTreeModel::removeUnreferenced(Item& folder, std::size_t begin, std::size_t end) {
    std::set<std::size_t, std::greater<>> referenced;
    for (const QModelIndex& index : persistentIndexList()) {
        for (const Item* item = itemOf(index); item->parent; item = item->parent)
            if (item->parent == &folder) referenced.insert(folder.rowOf(item->name));
    }

    for (const std::size_t row : referenced) {
        if (row < begin || row >= end) continue;
        if (row + 1 < end) removeRun(folder, row + 1, end - row - 1);
        end = row;
    }
    if (begin < end) removeRun(folder, begin, end - begin);
}

void ZnodeTreeModel::update(Item& item, const Entry& entry) {
    if (item.mzxid == entry.mzxid && item.childCount == entry.childCount) return;

    item.mzxid = entry.mzxid;
    item.childCount = entry.childCount;
    if (item.state == LoadState::Unloaded && entry.childCount == 0) {
        item.state = LoadState::Loaded;
        m_needsLayout = true;
    }

    if (item.parent->children.size() > ZnodeSource::MaxEntriesPerPage) {
        // Request one relayout instead of emitting dataChanged(), which makes the view search all of its rows each
        // time.
        m_needsLayout = true;
    } else {
        const QModelIndex row = indexOf(item);
        emit dataChanged(row, row.siblingAtColumn(m_columnCount - 1));
    }
}

/// Makes the view repaint all rows and call hasChildren() again. The view caches that result until the layout changes.
void ZnodeTreeModel::relayoutIfNeeded() {
    if (!std::exchange(m_needsLayout, false)) return;
    emit layoutAboutToBeChanged();
    emit layoutChanged();
}

// --- Lookup --------------------------------------------------------------------------------------------------------

ZnodeTreeModel::Item* ZnodeTreeModel::itemOf(const QModelIndex& index) const {
    return index.isValid() ? static_cast<Item*>(index.internalPointer()) : m_top.get();
}

ZnodeTreeModel::Item* ZnodeTreeModel::findItem(std::string_view path) const {
    Item* item = m_top->child(path.substr(0, 1));
    for (std::size_t start = 1; item && start < path.size();) {
        const std::size_t slash = std::min(path.find('/', start), path.size());
        item = item->child(path.substr(start, slash - start));
        start = slash + 1;
    }
    return item;
}

QModelIndex ZnodeTreeModel::indexOf(const Item& item) const {
    return item.parent ? createIndex(static_cast<int>(item.parent->rowOf(item.name)), 0, &item) : QModelIndex();
}

QModelIndex ZnodeTreeModel::indexOf(const std::string& path) const {
    const Item* item = findItem(path);
    return item ? indexOf(*item) : QModelIndex();
}

std::string ZnodeTreeModel::pathOf(const QModelIndex& index) const {
    return itemOf(index)->path();
}

QModelIndex ZnodeTreeModel::loadPath(const std::string& path) {
    Item* item = m_source.entry(path) ? findItem("/") : nullptr;
    for (std::size_t start = 1; item && start < path.size();) {
        fetchMore(indexOf(*item));
        const std::size_t slash = std::min(path.find('/', start), path.size());
        const std::string_view name = std::string_view(path).substr(start, slash - start);
        if (!item->child(name) && isLoadingPages()) {  // The row may be on a later page.
            Splice splice;
            applyChange(path.substr(0, slash), splice);
            flush(splice);
        }
        item = item->child(name);
        start = slash + 1;
    }
    return item ? indexOf(*item) : QModelIndex();
}

// --- QAbstractItemModel --------------------------------------------------------------------------------------------

QModelIndex ZnodeTreeModel::index(int row, int column, const QModelIndex& parent) const {
    // A view requests every row during a layout, so avoid the virtual calls in hasIndex().
    const Items& rows = itemOf(parent)->children;
    if (row < 0 || row >= std::ssize(rows) || column < 0 || column >= m_columnCount || parent.column() > 0) return {};

    // Prefetch upcoming rows, because the view's layout calls hasChildren() on each row in turn. Without prefetching,
    // cache misses take half of the layout time.
    constexpr int Ahead = 16;
    if (row + Ahead < std::ssize(rows)) __builtin_prefetch(rows[static_cast<std::size_t>(row) + Ahead].get());
    return createIndex(row, column, rows[static_cast<std::size_t>(row)].get());
}

QModelIndex ZnodeTreeModel::parent(const QModelIndex& child) const {
    return child.isValid() ? indexOf(*itemOf(child)->parent) : QModelIndex();
}

int ZnodeTreeModel::rowCount(const QModelIndex& parent) const {
    return parent.column() > 0 ? 0 : static_cast<int>(itemOf(parent)->children.size());
}

bool ZnodeTreeModel::hasChildren(const QModelIndex& parent) const {
    const Item& item = *itemOf(parent);
    return parent.column() <= 0 && (item.state != LoadState::Loaded || !item.children.empty());
}

bool ZnodeTreeModel::canFetchMore(const QModelIndex& parent) const {
    return parent.column() == 0 && itemOf(parent)->state == LoadState::Unloaded;
}

void ZnodeTreeModel::fetchMore(const QModelIndex& parent) {
    if (!canFetchMore(parent)) return;
    Item& item = *itemOf(parent);
    item.state = LoadState::Fetching;
    mergePage(item, item.path(), {});
}

QVariant ZnodeTreeModel::data(const QModelIndex& index, int role) const {
    return index.isValid() ? m_source.data(pathOf(index), index.column(), role) : QVariant();
}

/// Builds the path once per painted cell instead of once per role.
void ZnodeTreeModel::multiData(const QModelIndex& index, QModelRoleDataSpan roles) const {
    const std::string path = pathOf(index);
    for (QModelRoleData& role : roles)
        role.data() = m_source.data(path, index.column(), role.role());
}

QVariant ZnodeTreeModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
    return m_source.columnTitles().value(section);
}

}  // namespace qs::views

#include "moc_znode_tree_model.cpp"
