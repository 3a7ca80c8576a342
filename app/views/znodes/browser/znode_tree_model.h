// Item model of one replica's znode tree; the children of a row are created when it is expanded. When two replicas are
// compared, the model has the znodes of both trees, and marks the differences. Unless very many znodes change at once,
// an update changes single rows, so that expansion, selection and scroll position stay. The children of a large folder
// are listed in parts, between which the window answers keys.
#pragma once

#include <QAbstractItemModel>
#include <QTimer>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/ui/style/theme.h"
#include "app/views/znodes/browser/tree_comparison.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::app {

class ZnodeTreeModel : public QAbstractItemModel {
    Q_OBJECT
public:
    /// Marked is empty unless two trees are compared.
    enum Column { Name, Marked, Content, ColumnCount };
    enum ExtraRole { PathRole = Qt::UserRole };
    /// Number of children of one znode that are listed at once.
    static constexpr std::size_t Part = 5'000;

    explicit ZnodeTreeModel(QObject* parent = nullptr);
    ~ZnodeTreeModel() override;

    /// Shows `tree`. The cost grows with the number of changes if `tree` is a later copy of the tree shown before, else
    /// with the number of children of expanded rows.
    void setTree(const tree::Tree& tree) { setTrees(tree, std::nullopt); }
    /// Shows `tree` compared with `other`. The marks of large trees follow later, with compared().
    void setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other);
    /// Removes all rows.
    void clear();
    const tree::Tree& tree() const { return m_tree; }
    bool comparing() const { return m_other.has_value(); }
    const TreeComparison& comparison() const { return m_comparison; }
    /// The znode in the shown tree, else in the tree it is compared with; null: it is in neither.
    const tree::Znode* find(std::string_view path) const;

    /// Names of the replicas, for znodes that only one of them has. Other names remove the marks until setTrees().
    void setReplicas(const QString& here, const QString& there);
    void setTheme(const Theme& theme);

    /// Shows only those children of `folder` whose names contain `text`, without regard to case; empty `text`: all.
    void setFilter(const std::string& folder, const QString& text);
    const std::string& filteredFolder() const { return m_filterFolder; }
    /// Number of children of the filtered folder that pass the filter.
    int filteredCount() const;
    /// Whether parts of a large folder are still to be listed. Its rows in those parts are missing or old.
    bool isListing() const { return !m_passes.empty(); }

    /// Path of the znode in that row; empty for an invalid index.
    std::string pathOf(const QModelIndex& index) const;
    /// Row of `path`; creates the rows above it if needed. Invalid: there is no such row.
    QModelIndex indexOf(std::string_view path);

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    bool hasChildren(const QModelIndex& parent = {}) const override;
    bool canFetchMore(const QModelIndex& parent) const override;
    void fetchMore(const QModelIndex& parent) override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

signals:
    /// A further part of the large folders was listed.
    void listed();
    /// The differences between the two trees have changed.
    void compared();

private:
    struct Item;
    struct Fresh;
    struct Listing;
    struct Splice;
    /// A walk over the children of a large folder.
    struct Pass {
        std::string next;      ///< name at which the next part begins
        bool isStale = false;  ///< the tree has changed since the walk began, so another walk follows
    };
    using Items = std::vector<std::unique_ptr<Item>>;

    Item* itemOf(const QModelIndex& index) const;
    QModelIndex indexOf(const Item& item) const;
    Item* loadedItem(std::string_view path) const;
    static Item* childOf(const Item& item, std::string_view name);
    static std::string pathOf(const Item& item);
    /// Index of the row with that name, or the index it would be inserted at.
    static int placeOf(const Item& folder, std::string_view name);
    static int rowOf(const Item& item);
    static std::unique_ptr<Item> makeItem(Item& parent, const Fresh& fresh);

    bool passesFilter(std::string_view folder, std::string_view name) const;
    /// One part of the children, from the first name that is not before `from`.
    Listing listing(const std::string& path, const std::string& from) const;
    /// Updates the rows of znodes that differ between `before` and `now`, which is one of the two trees. False: there
    /// are too many changes, and merge() must do the rest.
    bool applyChanges(const tree::Tree& before, const tree::Tree& now);
    /// A row to insert or remove goes into `splice`, which is carried out first if the row is not next to its rows.
    void applyChange(std::string_view path, Splice& splice);
    void carryOut(Splice& splice);
    void merge(Item& folder, const std::string& path);
    void mergePart(Item& folder, const std::string& path, const std::string& from);
    void mergeRows(Item& folder, const std::vector<Fresh>& fresh, std::size_t at, std::size_t behind);
    void listOn();
    void removeUnheld(Item& folder, std::size_t begin, std::size_t end);
    void insertRun(Item& folder, std::size_t at, const std::vector<Fresh>& fresh, std::size_t first, std::size_t count);
    void removeRun(Item& folder, std::size_t at, std::size_t count);
    /// Updates the row of `item` alone, not the rows below it.
    void update(Item& item, const Fresh& fresh);
    void refresh(Item& item, const Fresh& fresh);
    void relayout();
    void repaint();
    QVariant nameData(const Item& item, int role) const;
    QVariant markData(const Item& item, int role) const;
    QString markWords(const std::string& path) const;
    QColor markColour(const std::string& path) const;
    QVariant contentData(const Item& item, int role) const;

    tree::Tree m_tree;
    std::optional<tree::Tree> m_other;
    TreeComparison m_comparison;
    QString m_here;
    QString m_there;
    Theme m_theme;
    std::string m_filterFolder;
    QString m_filterText;
    std::unique_ptr<Item> m_top;  ///< invisible root; its only child is the row of "/"
    bool m_needsLayout = false;
    std::map<std::string, Pass> m_passes;  ///< by path of the folder
    QTimer m_nextPart;
};

}  // namespace qs::app
