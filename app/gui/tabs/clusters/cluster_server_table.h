// The table of a local cluster's servers, with the buttons that restart, stop, crash and remove each one.
#pragma once

#include <QTableWidget>

#include "app/cluster/daemon/daemon_connection.h"

namespace qs::tabs {

class ClusterServerTable : public QTableWidget {
    Q_OBJECT
public:
    enum Column { Id, State, Role, Port, Pid, LastZxid, Connections, Memory, Uptime, Actions };

    explicit ClusterServerTable(QWidget* parent = nullptr);

    /// While `isBusy` is set, another command is changing the cluster, and only faults can be injected.
    /// `fixedReason` says why no server can be removed, and is empty if one can.
    void setStatus(const cluster::ClusterStatus& status, bool isBusy, const QString& fixedReason);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

signals:
    /// Requests a `quorumscope cluster` command.
    void commandRequested(const QStringList& arguments);
    void removalRequested(qs::NodeId server);

private:
    QStringList cellTexts(const ServerStatus& server) const;
    QWidget* createButtons(int row);
    void fitColumns();

    cluster::ClusterStatus m_status;
};

}  // namespace qs::tabs
