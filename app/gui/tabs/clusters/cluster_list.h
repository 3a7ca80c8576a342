// The list of local clusters and saved connections on the left of the Clusters tab.
#pragma once

#include <QListWidget>

#include "app/cluster/daemon/daemon_connection.h"

namespace qs::tabs {

/// Returns a word such as "Running", "Degraded" or "Stopped" in the UI language.
QString clusterStateText(const cluster::ClusterStatus& status);
QString protocolTitle(const cluster::ClusterStatus& status);

class ClusterList : public QListWidget {
    Q_OBJECT
public:
    /// An item has a cluster's name or a connection's address. A heading has neither.
    enum Role { ClusterRole = Qt::UserRole, AddressRole, DetailsRole, StateRole, StateColorRole };

    explicit ClusterList(QWidget* parent = nullptr);

    /// Lists the clusters and the saved connections, and keeps the selection if its item still exists.
    void setClusters(const QList<cluster::ClusterStatus>& clusters);
    /// Selects the cluster or the connection now, or as soon as it is listed. At most one argument is not empty.
    void select(const QString& cluster, const QString& address);

signals:
    /// At most one of the arguments is not empty.
    void entrySelected(const QString& cluster, const QString& address);

private:
    using Entry = QMap<int, QVariant>;
    QList<Entry> entriesFor(const QList<cluster::ClusterStatus>& clusters) const;
    void announceSelection();

    QList<Entry> m_entries;
    // The following are pairs of a cluster's name and a connection's address.
    std::pair<QString, QString> m_selected;
    std::pair<QString, QString> m_wanted;  ///< The arguments of select(), until their item is listed.
};

}  // namespace qs::tabs
