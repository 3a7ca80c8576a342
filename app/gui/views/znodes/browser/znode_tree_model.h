// Item model for the znodes of a ZnodeSource. The children of a row are loaded when it is expanded, one page per event
// loop iteration. Updates insert and remove individual rows, which preserves expansion, selection and scroll position.
#pragma once

#include <QAbstractItemModel>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/views/znodes/browser/znode_source.h"

namespace qs::views {

class ZnodeTreeModel : public QAbstractItemModel {
    Q_OBJECT
public:
    explicit ZnodeTreeModel(ZnodeSource& source, QObject* parent = nullptr);
    ~ZnodeTreeModel() override;

    ZnodeSource& source() const { return m_source; }

    /// Hides the children of `folder` whose names do not contain `text`, ignoring case. An empty `text` shows all.
    void setFilter(const std::string& folder, const QString& text);
    /// Returns the number of children that match the filter set by setFilter().
    int filteredChildCount() const;
    /// Returns true while the children of a large znode are still being loaded page by page. Rows on the remaining
    /// pages are missing or stale.
    bool isLoadingPages() const { return !m_passes.empty(); }

    /// Returns the path of a row, or an empty string for an invalid index.
    std::string pathOf(const QModelIndex& index) const;
    /// Returns the row of `path`, or an invalid index if the row is not loaded.
    QModelIndex indexOf(const std::string& path) const;
    /// Like indexOf(), but first loads the row and its ancestors if the source has an entry for `path`.
    QModelIndex loadPath(const std::string& path);

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& = {}) const override { return m_columnCount; }
    bool hasChildren(const QModelIndex& parent = {}) const override;
    bool canFetchMore(const QModelIndex& parent) const override;
    void fetchMore(const QModelIndex& parent) override;
    QVariant data(const QModelIndex& index, int role) const override;
    void multiData(const QModelIndex& index, QModelRoleDataSpan roles) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

signals:
    /// Emitted after another page of children has been loaded for each large znode.
    void pagesLoaded();
    /// Emitted when an asynchronous fetch of the children of `path` has completed or failed.
    void fetchFinished(const std::string& path);

private:
    using Entry = ZnodeSource::Entry;
    enum class LoadState { Unloaded, Fetching, Loaded };
    struct Item;
    struct Splice;
    /// The progress of loading a large znode's children, one page at a time.
    struct Pass {
        std::string next;  ///< The first name of the next page.
        /// True if the source changed while the pages were loading, so that they must all be loaded again.
        bool isStale = false;
    };
    using Items = std::vector<std::unique_ptr<Item>>;

    Item* itemOf(const QModelIndex& index) const;
    Item* findItem(std::string_view path) const;
    QModelIndex indexOf(const Item& item) const;
    bool passesFilter(std::string_view folder, const std::string& name) const;

    void applyChanges(const std::vector<std::string>& paths, bool isComplete);
    /// Adds the row insertion or removal for `path` to `splice`, a pending batch of adjacent row changes. If the row is
    /// not adjacent to the batch, applies the batch first.
    void applyChange(const std::string& path, Splice& splice);
    void flush(Splice& splice);

    /// Starts updating the children of `folder` to match the source, one page at a time.
    void merge(Item& folder, const std::string& path);
    void mergePage(Item& folder, const std::string& path, const std::string& from);
    /// Makes the rows from `at` onward match `entries`. Leaves the last `tail` rows unchanged.
    void mergeRows(Item& folder, std::span<Entry> entries, std::size_t at, std::size_t tail);
    void continuePasses();
    void finishFetch(Item& folder, const std::string& path);

    void insertRun(Item& folder, std::size_t at, std::span<Entry> entries);
    void removeRun(Item& folder, std::size_t at, std::size_t count);
    /// Removes the rows in [begin, end), except those that contain a persistent index such as the current row.
    void removeUnreferenced(Item& folder, std::size_t begin, std::size_t end);
    /// Updates one row but not its children.
    void update(Item& item, const Entry& entry);
    void relayoutIfNeeded();

    ZnodeSource& m_source;
    const int m_columnCount;
    const std::unique_ptr<Item> m_top;  ///< The invisible root. Its only child is the row of "/".
    std::string m_filterFolder;
    QString m_filterText;
    bool m_needsLayout = false;
    /// The page-by-page loads in progress, keyed by the path of the parent znode.
    std::map<std::string, Pass> m_passes;
    ui::SingleShotTimer m_nextPage{this, &ZnodeTreeModel::continuePasses};
};

}  // namespace qs::views
