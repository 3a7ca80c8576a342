#include "app/gui/tabs/clusters/cluster_list.h"

#include <algorithm>

#include "app/client/saved_connection.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/clusters/remote/connection_color.h"
#include "app/gui/tabs/clusters/remote/remote_ensembles.h"
#include "app/gui/ui/style/theme.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

/// The name of a cluster has no space.
QString listKeyOf(const QString& cluster, const QString& address) {
    return cluster + u' ' + address;
}

QString clusterSummaryOf(const cluster::ClusterStatus& cluster) {
    const QList<ServerStatus>& servers = cluster.report.servers;
    if (servers.isEmpty()) return ClusterList::tr("Invalid configuration");

    const QString size = ClusterList::tr("%n server(s)", nullptr, static_cast<int>(servers.size()));
    return QStringList{clusterStateOf(cluster).text, protocolTitle(cluster), size}.join(u" · ");
}

}  // namespace

ui::Tag clusterStateOf(const cluster::ClusterStatus& status) {
    if (status.state == cluster::Cluster::State::Stopped) return {ClusterList::tr("Stopped")};
    if (status.state == cluster::Cluster::State::Crashed) return {ClusterList::tr("Crashed"), ui::Tone::Error};
    if (status.lacksQuorum()) return {ClusterList::tr("No quorum"), ui::Tone::Error};
    if (status.error) return {ClusterList::tr("Running"), ui::Tone::Warning};
    if (std::ranges::all_of(status.report.servers, &ServerStatus::isHealthy))
        return {ClusterList::tr("Running"), ui::Tone::Ok};
    return {ClusterList::tr("Degraded"), ui::Tone::Warning};
}

QString protocolTitle(const cluster::ClusterStatus& status) {
    if (status.isApache) return u"Apache ZooKeeper"_s;
    return toQString(traitsOf(status.report.protocol).name);
}

ClusterList::ClusterList(const RemoteEnsembles& remotes)
    : MasterList(tr("Local clusters and connections")), m_remotes(remotes) {
    setObjectName(u"clusterList"_s);
    connect(this, &QListWidget::currentRowChanged, this, &ClusterList::updateSelection);
}

void ClusterList::setClusters(const QList<cluster::ClusterStatus>& clusters) {
    const Theme theme = ui::themeOf(palette());
    QList<Entry> listed;
    if (!clusters.isEmpty()) listed.append({.title = tr("Local clusters"), .isHeading = true});
    for (const cluster::ClusterStatus& each : clusters)
        listed.append({.title = each.name,
                       .key = listKeyOf(each.name, {}),
                       .summary = clusterSummaryOf(each),
                       .mark = ui::colorsOf(clusterStateOf(each).tone, theme).ink});

    const QList<client::SavedConnection> connections = client::savedConnections();
    if (!connections.isEmpty()) listed.append({.title = tr("Connections"), .isHeading = true});
    for (const client::SavedConnection& each : connections) {
        const RemoteEnsemblePage* page = m_remotes.find(each.address);
        const ui::Tag state = page ? page->state() : ui::Tag{tr("Not connected")};
        const auto serverCount = static_cast<int>(each.address.section(u'/', 0, 0).count(u',') + 1);
        const QColor color = backgroundColorOf(each.color);
        listed.append({.title = each.shortTitle(),
                       .key = listKeyOf({}, each.address),
                       .summary = state.text + u" · "_s + tr("%n server(s)", nullptr, serverCount),
                       .mark = color.isValid() ? color : ui::colorsOf(state.tone, theme).ink});
    }

    setEntries(listed);
    updateSelection();
}

void ClusterList::selectWhenListed(const QString& cluster, const QString& address) {
    m_wanted = listKeyOf(cluster, address);
    updateSelection();
}

void ClusterList::updateSelection() {
    const bool isWantedListed = !m_wanted.isEmpty() && std::ranges::contains(entries(), m_wanted, &Entry::key);
    if (isWantedListed) select(std::exchange(m_wanted, {}));
    if (currentRow() < 0) select(entries().value(1).key);  // The first entry is a heading.

    const QString key = selectedKey();
    if (std::exchange(m_announced, key) != key) emit entrySelected(key.section(u' ', 0, 0), key.section(u' ', 1));
}

}  // namespace qs::tabs

#include "moc_cluster_list.cpp"
