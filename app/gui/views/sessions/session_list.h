// The list of a remote ensemble's sessions. Clicking a path, pressing Enter or using the context menu goes to a znode
// of the session.
#pragma once

#include <QCoreApplication>
#include <QTreeView>

#include "engine/base/ids.h"

namespace qs::views {

struct SessionRow {
    Q_DECLARE_TR_FUNCTIONS(SessionRow)
public:
    enum Column {
        NameColumn,
        ServerColumn,
        IdColumn,
        EphemeralsColumn,

        ColumnCount
    };
    /// A QStringList of the znode paths in an Ephemerals cell.
    static constexpr int PathsRole = Qt::UserRole;

    static QStringList titles();
    SessionId key() const { return id; }
    QVariant data(int column, int role) const;

    SessionId id = {};
    QString name = {};
    QString server = {};
    QStringList ephemerals = {};
};

class SessionList : public QTreeView {
    Q_OBJECT
public:
    /// `sessions` has the columns of SessionRow.
    explicit SessionList(QAbstractItemModel* sessions);

signals:
    void znodeRequested(const QString& path);

private:
    void openMenu(QPoint position);
    void goToFirstPath(const QModelIndex& cell);
};

}  // namespace qs::views
