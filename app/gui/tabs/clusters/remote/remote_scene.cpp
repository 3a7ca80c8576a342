#include "app/gui/tabs/clusters/remote/remote_scene.h"

#include <QCoreApplication>

namespace qs::tabs {

namespace {

/// More cards would be illegible. The table lists all servers.
constexpr int MaxDrawnServers = 18;

struct RemoteSceneText {
    Q_DECLARE_TR_FUNCTIONS(RemoteSceneText)
};

NodeId nodeIdOfRow(int row) {
    return NodeId{static_cast<std::uint8_t>(row + 1)};
}

views::NodeItem nodeOf(const ServerTableModel& servers, int row) {
    const auto cell = [&](ServerTableModel::Column column) { return servers.index(row, column).data().toString(); };
    views::NodeItem out;
    out.id = nodeIdOfRow(row);
    out.name = QString::number(row + 1);
    out.roleText = cell(ServerTableModel::Role);
    out.data.value = cell(ServerTableModel::Address);

    const std::optional<client::ServerReport>& report = servers.reportAt(row);
    if (!report) return out;

    out.alive = true;
    out.role = roleOfMode(report->mode);
    out.data.position = {RemoteSceneText::tr("zxid"), cell(ServerTableModel::Zxid)};
    if (out.role != trace::Role::Leading) out.data.remark = {RemoteSceneText::tr("lag"), cell(ServerTableModel::Lag)};
    return out;
}

}  // namespace

views::TopologyScene remoteSceneOf(const ServerTableModel& servers) {
    views::TopologyScene out;
    const int count = std::min(servers.rowCount(), MaxDrawnServers);
    const int leader = servers.leaderRow();

    for (int row = 0; row < count; ++row) {
        const trace::Role role = out.nodes.emplace_back(nodeOf(servers, row)).role;
        const bool isLearner = role == trace::Role::Following || role == trace::Role::Observing;
        const bool isLeaderDrawn = leader >= 0 && leader < count;
        if (isLearner && isLeaderDrawn)
            out.links.push_back({.from = nodeIdOfRow(std::min(row, leader)),
                                 .to = nodeIdOfRow(std::max(row, leader)),
                                 .isActive = true,
                                 .faults = {}});
    }

    if (count < servers.rowCount())
        out.footnote = RemoteSceneText::tr("Only the first %1 servers are drawn.").arg(count);
    return out;
}

}  // namespace qs::tabs
