#include "app/workspaces/remote/remote_topology.h"

#include <QPainter>

#include "app/ui/style/fonts.h"
#include "app/ui/style/theme.h"
#include "app/views/topology/card_layout.h"
#include "app/views/topology/scene_painter.h"

namespace qs::app {

namespace {

/// The layouts have no space for more servers. The table lists all of them.
constexpr int MaxDrawnServers = 9;

NodeId nodeIdOfRow(int row) {
    return NodeId{static_cast<std::uint8_t>(row + 1)};
}

}  // namespace

RemoteTopology::RemoteTopology(const ServerTableModel& servers, QWidget* parent) : QWidget(parent), m_servers(servers) {
    setAccessibleName(tr("Topology"));
    connect(&servers, &QAbstractItemModel::dataChanged, this, qOverload<>(&QWidget::update));
}

NodeItem RemoteTopology::nodeOf(int row) const {
    const auto cell = [&](ServerTableModel::Column column) { return m_servers.index(row, column).data().toString(); };
    NodeItem out;
    out.id = nodeIdOfRow(row);
    out.name = QString::number(row + 1);
    out.roleText = cell(ServerTableModel::Role);
    out.data.path = tr("address");
    out.data.value = cell(ServerTableModel::Address);
    const std::optional<ServerReport>& report = m_servers.reportAt(row);
    if (!report) return out;
    out.hasStarted = out.alive = true;
    out.isVoter = report->mode != u"observer";
    out.role = report->mode == u"leader" || report->mode == u"standalone" ? trace::Role::Leading
               : report->mode == u"follower"                              ? trace::Role::Following
               : out.isVoter                                              ? trace::Role::Looking
                                                                          : trace::Role::Observing;
    out.detailText = cell(ServerTableModel::Zxid);
    out.data.fields = {{{tr("last zxid"), cell(ServerTableModel::Zxid)}, {tr("lag"), cell(ServerTableModel::Lag)}}};
    return out;
}

TopologyScene RemoteTopology::scene() const {
    TopologyScene out;
    const int count = std::min(m_servers.rowCount(), MaxDrawnServers);
    const int leader = m_servers.leaderRow();
    for (int row = 0; row < count; ++row) {
        const trace::Role role = out.nodes.emplace_back(nodeOf(row)).role;
        const bool isLearner = role == trace::Role::Following || role == trace::Role::Observing;
        if (isLearner && leader >= 0 && leader < count)
            out.links.push_back(
                {nodeIdOfRow(std::min(row, leader)), nodeIdOfRow(std::max(row, leader)), true, false, false, {}});
    }
    return out;
}

void RemoteTopology::paintEvent(QPaintEvent*) {
    const Theme theme = themeOf(palette());
    const TopologyScene shown = scene();
    // Observers are placed like voters, so that a server does not move when it stops responding.
    const Membership members = Membership::ofSize(static_cast<int>(shown.nodes.size()), 0);
    const TopologyLayout layout = computeCardLayout(members, {}, size(), fontScale());
    QPainter p(this);
    p.fillRect(rect(), theme.surface);
    paintLinks(p, shown, layout, theme);
    paintNodes(p, shown, layout, theme, rect());
}

}  // namespace qs::app

#include "moc_remote_topology.cpp"
