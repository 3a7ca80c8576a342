// Draws the servers of a remote ensemble with the painters of the topology view. It shows only what each server reports
// about itself: its role and its last zxid, and the lag that follows from them. Servers are numbered in the order of
// the connect string.
#pragma once

#include <QWidget>

#include "app/views/topology/topology_scene.h"
#include "app/workspaces/remote/server_table.h"

namespace qs::app {

class RemoteTopology : public QWidget {
    Q_OBJECT
public:
    /// `servers` must outlive the widget.
    explicit RemoteTopology(const ServerTableModel& servers, QWidget* parent = nullptr);

    TopologyScene scene() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    NodeItem nodeOf(int row) const;

    const ServerTableModel& m_servers;
};

}  // namespace qs::app
