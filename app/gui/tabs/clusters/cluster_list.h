// The list of local clusters and saved connections on the left of the Clusters tab.
#pragma once

#include "app/cluster/daemon/daemon_connection.h"
#include "app/gui/ui/widgets/master_list.h"

namespace qs::tabs {

class RemoteEnsembles;

/// Returns a word such as "Running", "Degraded" or "Stopped" in the UI language.
ui::Tag clusterStateOf(const cluster::ClusterStatus& status);
QString protocolTitle(const cluster::ClusterStatus& status);

class ClusterList : public ui::MasterList {
    Q_OBJECT
public:
    explicit ClusterList(const RemoteEnsembles& remotes);

    /// Lists the clusters and the saved connections, and keeps the selection if its item still exists.
    void setClusters(const QList<cluster::ClusterStatus>& clusters);
    /// Selects the cluster or the connection now, or as soon as it is listed. At most one argument is not empty.
    void selectWhenListed(const QString& cluster, const QString& address);

signals:
    /// At most one of the arguments is not empty.
    void entrySelected(const QString& cluster, const QString& address);

private:
    void updateSelection();

    const RemoteEnsembles& m_remotes;
    QString m_announced;  ///< The key of the last entrySelected().
    QString m_wanted;     ///< The key of selectWhenListed(), until its entry is listed.
};

}  // namespace qs::tabs
