// The list of sessions, for a run and for a remote ensemble alike. Clicking a path, pressing Enter or using the context
// menu goes to a znode of the session.
#pragma once

#include <QCoreApplication>
#include <QTreeView>

#include "engine/base/ids.h"

namespace qs::views {

/// What every source knows about a session.
struct SessionRow {
    Q_DECLARE_TR_FUNCTIONS(SessionRow)
public:
    enum Column {
        NameColumn,
        ServerColumn,
        IdColumn,
        EphemeralsColumn,
        WatchesColumn,
        StateColumn,
        ProcessColumn,
        ColumnCount
    };
    /// A QStringList of the znode paths in an Ephemerals or Watches cell.
    static constexpr int PathsRole = Qt::UserRole;

    static QStringList titles();
    SessionId key() const { return id; }
    /// The Process column is empty.
    QVariant data(int column, int role) const;

    SessionId id = {};
    QString name = {};
    QString server = {};
    QString state = {};
    QStringList ephemerals = {};
    QStringList watches = {};
};

class SessionList : public QTreeView {
    Q_OBJECT
public:
    /// `sessions` has the columns of SessionRow.
    explicit SessionList(QAbstractItemModel* sessions);

signals:
    void znodeRequested(const QString& path);
    /// Lets the owner add its actions to the context menu.
    void menuRequested(QMenu* menu);

private:
    void openMenu(QPoint position);
    void goToFirstPath(const QModelIndex& cell);
};

}  // namespace qs::views
