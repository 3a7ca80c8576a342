// The table of a local cluster's servers, with a menu that restarts, stops, crashes or removes each one.
#pragma once

#include <QTableWidget>

#include "app/cluster/daemon/daemon_connection.h"

namespace qs::tabs {

class ClusterServerTable : public QTableWidget {
    Q_OBJECT
public:
    enum Column { Id, Role, Address, Pid, LastZxid, Connections, Memory, Uptime, Actions };

    ClusterServerTable();

    /// While `isBusy` is set, another command is changing the cluster, and only faults can be injected.
    /// `fixedReason` says why no server can be removed, and is empty if one can.
    void setStatus(const cluster::ClusterStatus& status, bool isBusy, const QString& fixedReason);

signals:
    /// Requests a `quorumscope cluster` command.
    void commandRequested(const QStringList& arguments);
    void removalRequested(qs::NodeId server);

private:
    QStringList cellTexts(const ServerStatus& server) const;
    QWidget* createButtons(int row);
    void fillMenu(QMenu& menu, const ServerStatus& server);
    void request(const QStringList& words, NodeId server);
    void fitColumns();

    cluster::ClusterStatus m_status;
    bool m_isBusy = false;
    QString m_fixedReason;
};

}  // namespace qs::tabs
