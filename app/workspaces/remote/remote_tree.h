// Item model of the znodes of an ensemble that others run. The names below a znode are read when its row is expanded,
// with one request, and again when they change: for a long list only after a while, as each reading costs the servers
// something. A long list becomes rows in parts, between which the window answers keys.
#pragma once

#include <QAbstractItemModel>
#include <QTimer>
#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "app/workspaces/remote/remote_client.h"

namespace qs::app {

class RemoteTree : public QAbstractItemModel {
    Q_OBJECT
public:
    enum Column { Name, Below, ColumnCount };

    explicit RemoteTree(RemoteClient& client, QObject* parent = nullptr);
    ~RemoteTree() override;

    /// Path of the znode in that row; empty for an invalid index.
    std::string pathOf(const QModelIndex& index) const;
    /// The row of `path`; invalid: it was not read, or there is no such znode.
    QModelIndex indexOf(const std::string& path) const;
    /// Reads the names below the znode anew. Does nothing if they were never read.
    void readAgain(const std::string& path);
    /// The reason that the names below that row could not be read; empty: there is none.
    QString problemAt(const QModelIndex& index) const { return itemOf(index)->problem; }
    /// Whether the names below that row are being read, or have changed and will soon be read again.
    bool isDue(const QModelIndex& index) const;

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
    /// The names below `path` were read.
    void read(const std::string& path);

private:
    /// Names that were read, while the rows of their folder are made to match them.
    struct Pass {
        std::vector<std::string> names;  ///< sorted; those before `done` may be moved out
        int restMs = 0;                  ///< time from the end of the pass to the next reading
        std::size_t done = 0;            ///< number of names that have their rows. Invariant: those are the first rows
    };
    struct Item {
        std::string name;
        Item* parent = nullptr;
        std::vector<std::unique_ptr<Item>> children = {};  ///< sorted by name
        bool isAsked = false;                              ///< a request for the names below it is under way
        bool isRead = false;
        bool isDue = false;  ///< the names have changed since they were read, and will be read again
        QString problem = {};
        std::unique_ptr<Pass> pass = {};
    };

    Item* itemOf(const QModelIndex& index) const;
    Item* itemOf(const std::string& path) const;
    QModelIndex indexOf(const Item& item) const;
    static std::size_t placeOf(const Item& folder, const std::string& name);
    static std::string pathOf(const Item& item);
    void ask(Item& item);
    void goOn(Item& folder);
    /// Does one part of the folder's pass. True: it was the last.
    bool mergePart(Item& folder);
    void finish(Item& item, int restMs);

    RemoteClient& m_client;
    const std::unique_ptr<Item> m_top;  ///< invisible; its only child is the row of "/"
    std::deque<std::string> m_passing;  ///< paths of the folders that wait for the next part of their pass
    QTimer m_nextPart;
};

}  // namespace qs::app
