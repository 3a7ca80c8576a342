#include "app/gui/tabs/clusters/cluster_list.h"

#include <QStyledItemDelegate>

#include "app/client/saved_connection.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/clusters/remote/connection_color.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

/// Draws a title with a state on its right, and lines of details below.
class ClusterEntryDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override {
        const qsizetype lines = 1 + index.data(ClusterList::DetailsRole).toStringList().size();
        return {0, static_cast<int>(lines) * ui::scaled(LineHeight) + 2 * ui::scaled(Padding)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const Theme theme = ui::themeOf(option.palette);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);

        if (option.state & QStyle::State_Selected) {
            ui::drawRoundedRect(*painter, QPen(theme.accent, option.state & QStyle::State_HasFocus ? 2 : 1),
                                theme.selectionBackground, QRectF(option.rect).adjusted(1.5, 1.5, -1.5, -1.5), 6);
        }

        QRectF line = option.rect.adjusted(ui::scaled(Padding), ui::scaled(Padding), -ui::scaled(Padding), 0);
        line.setHeight(ui::scaled(LineHeight));

        const QString state = index.data(ClusterList::StateRole).toString();
        const auto color = index.data(ClusterList::StateColorRole).value<QColor>();
        ui::drawText(*painter, ui::uiFont(ui::FontSize::Small), color.isValid() ? color : theme.mutedText, line,
                     Qt::AlignRight | Qt::AlignVCenter, state);
        const int stateWidth = painter->fontMetrics().horizontalAdvance(state) + ui::scaled(Padding);

        const bool isHeading = !(index.flags() & Qt::ItemIsSelectable);
        painter->setFont(ui::boldFont(isHeading ? ui::FontSize::Small : ui::FontSize::Body));
        painter->setPen(isHeading ? theme.mutedText : theme.text);
        ui::drawTextLine(*painter, line.adjusted(0, 0, -stateWidth, 0), index.data().toString(), Qt::ElideRight);

        painter->setFont(ui::uiFont(ui::FontSize::Small));
        painter->setPen(theme.mutedText);
        for (const QString& detail : index.data(ClusterList::DetailsRole).toStringList()) {
            line.translate(0, line.height());
            ui::drawTextLine(*painter, line, detail, Qt::ElideRight);
        }

        painter->restore();
    }

private:
    static constexpr int LineHeight = 20;
    static constexpr int Padding = 9;
};

/// Returns the cluster's name and the connection's address. Both are empty for a heading.
std::pair<QString, QString> selectionKeyOf(const QMap<int, QVariant>& entry) {
    return {entry.value(ClusterList::ClusterRole).toString(), entry.value(ClusterList::AddressRole).toString()};
}

bool isDegraded(const cluster::ClusterStatus& status) {
    return status.state == cluster::Cluster::State::Running &&
           !std::ranges::all_of(status.report.servers, &ServerStatus::isHealthy);
}

/// Requires: `servers` is not empty.
QString clientPortsText(const QList<ServerStatus>& servers) {
    const int first = servers.first().clientPort;
    const int last = servers.last().clientPort;
    if (servers.size() == 1) return ClusterList::tr("Port %1").arg(first);

    const bool areConsecutive = last - first + 1 == servers.size();
    if (areConsecutive) return ClusterList::tr("Ports %1 to %2").arg(first).arg(last);
    return ClusterList::tr("First port %1").arg(first);
}

/// Returns an invalid color for a cluster that was stopped.
QColor clusterStateColor(const cluster::ClusterStatus& cluster, const Theme& theme) {
    if (cluster.state == cluster::Cluster::State::Crashed || cluster.lacksQuorum()) return theme.statusError;
    if (isDegraded(cluster)) return theme.statusWarning;
    if (cluster.state == cluster::Cluster::State::Running) return theme.statusOk;
    return {};
}

}  // namespace

QString clusterStateText(const cluster::ClusterStatus& status) {
    if (status.lacksQuorum()) return ClusterList::tr("No quorum");
    if (isDegraded(status) && !status.error) return ClusterList::tr("Degraded");
    if (status.state == cluster::Cluster::State::Running) return ClusterList::tr("Running");
    return status.state == cluster::Cluster::State::Stopped ? ClusterList::tr("Stopped") : ClusterList::tr("Crashed");
}

QString protocolTitle(const cluster::ClusterStatus& status) {
    if (status.isApache) return u"Apache ZooKeeper"_s;
    return toQString(traitsOf(status.report.protocol).name);
}

ClusterList::ClusterList(QWidget* parent) : QListWidget(parent) {
    setObjectName(u"clusterList"_s);
    setAccessibleName(tr("Local clusters and connections"));
    setFrameShape(QFrame::NoFrame);
    viewport()->setAutoFillBackground(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(new ClusterEntryDelegate(this));
    connect(this, &QListWidget::currentRowChanged, this, &ClusterList::announceSelection);
}

QList<ClusterList::Entry> ClusterList::entriesFor(const QList<cluster::ClusterStatus>& clusters) const {
    const Theme theme = ui::themeOf(palette());
    QList<Entry> out{{{Qt::DisplayRole, tr("Local clusters")}}};

    for (const cluster::ClusterStatus& cluster : clusters) {
        const QList<ServerStatus>& servers = cluster.report.servers;
        QStringList details{tr("Invalid configuration")};
        if (!servers.isEmpty()) {
            details = {tr("%1, %n server(s)", nullptr, static_cast<int>(servers.size())).arg(protocolTitle(cluster)),
                       clientPortsText(servers)};
        }

        const QString state = clusterStateText(cluster);
        out.append({{Qt::DisplayRole, cluster.name},
                    {ClusterRole, cluster.name},
                    {DetailsRole, details},
                    {StateRole, state},
                    {StateColorRole, clusterStateColor(cluster, theme)},
                    {Qt::AccessibleDescriptionRole, (QStringList{state} + details).join(u", ")}});
    }

    const QList<client::SavedConnection> connections = client::savedConnections();
    if (!connections.isEmpty()) out.append({{Qt::DisplayRole, tr("Connections")}});
    for (const client::SavedConnection& each : connections) {
        const QColor color = backgroundColorOf(each.color);
        out.append({{Qt::DisplayRole, each.title()},
                    {AddressRole, each.address},
                    {DetailsRole, each.name.isEmpty() ? QStringList() : QStringList{each.address}},
                    {StateRole, color.isValid() ? u"●"_s : QString()},
                    {StateColorRole, color}});
    }
    return out;
}

void ClusterList::setClusters(const QList<cluster::ClusterStatus>& clusters) {
    const QList<Entry> entries = entriesFor(clusters);
    if (std::exchange(m_entries, entries) == entries) return;

    int row = -1;
    {
        const QSignalBlocker blocker(this);
        clear();
        for (const Entry& entry : entries) {
            auto* added = new QListWidgetItem(this);
            model()->setItemData(indexFromItem(added), entry);

            const std::pair key = selectionKeyOf(entry);
            const bool isHeading = key.first.isEmpty() && key.second.isEmpty();
            if (isHeading) {
                added->setFlags(Qt::NoItemFlags);
            } else if (row < 0 || key == m_selected) {
                row = count() - 1;
            }
        }
        setCurrentRow(row);
    }

    select(m_wanted.first, m_wanted.second);
    announceSelection();
}

void ClusterList::select(const QString& cluster, const QString& address) {
    m_wanted = {cluster, address};
    if (cluster.isEmpty() && address.isEmpty()) return;

    for (int row = 0; row < count(); ++row) {
        if (selectionKeyOf(m_entries[row]) != m_wanted) continue;

        m_wanted = {};
        return setCurrentRow(row);
    }
}

void ClusterList::announceSelection() {
    const std::pair key = selectionKeyOf(m_entries.value(currentRow()));
    if (std::exchange(m_selected, key) != key) emit entrySelected(key.first, key.second);
}

}  // namespace qs::tabs

#include "moc_cluster_list.cpp"
