#include "app/gui/tabs/clusters/cluster_server_table.h"

#include <QHeaderView>
#include <QMenu>
#include <QStyledItemDelegate>
#include <numeric>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/icon_button.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/views/common/message_style.h"
#include "app/model/text/role_text.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

/// Draws the cell's text as a node badge in the cell's foreground color.
class BadgeDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        QStyledItemDelegate::paint(painter, option, index.siblingAtColumn(ClusterServerTable::Actions));
        const QRect box =
            QStyle::alignedRect(option.direction, Qt::AlignCenter, {ui::scaled(22), ui::scaled(22)}, option.rect);
        views::paintNodeBadge(*painter, box, index.data().toString(),
                              index.data(Qt::ForegroundRole).value<QBrush>().color(), ui::themeOf(option.palette));
    }
};

/// Returns the role of a server that runs, and the state of any other.
QString serverRoleText(const ServerStatus& server, const cluster::ClusterStatus& cluster) {
    if (server.pid == 0) {
        const bool isStatusUnreadable = cluster.error && cluster.state == cluster::Cluster::State::Running;
        if (isStatusUnreadable) return ClusterServerTable::tr("Unknown");
        if (cluster.state == cluster::Cluster::State::Crashed) return ClusterServerTable::tr("Down");
        return server.hasCrashed ? ClusterServerTable::tr("Crashed") : ClusterServerTable::tr("Stopped");
    }

    if (server.isFrozen) return ClusterServerTable::tr("Frozen");
    if (!server.isMember) return ClusterServerTable::tr("Not a member");
    const QString role = model::roleText(server.role, server.isServing);
    return server.isServing ? role : ClusterServerTable::tr("%1, not serving").arg(role);
}

QColor serverRoleColor(const ServerStatus& server, const Theme& theme) {
    if (server.hasCrashed) return theme.statusError;
    if (server.pid == 0) return theme.mutedText;
    return server.isFrozen ? theme.frozenNode : views::colorOf(server.role, theme);
}

}  // namespace

ClusterServerTable::ClusterServerTable() : QTableWidget(0, Actions + 1) {
    setObjectName(u"clusterServers"_s);
    setAccessibleName(tr("Servers"));

    setHorizontalHeaderLabels({tr("ID"),
                               tr("Role"),
                               tr("Address"),
                               tr("PID"),
                               tr("Last zxid"),
                               tr("Connections"),
                               tr("Memory"),
                               tr("Uptime"),
                               {}});
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionResizeMode(Role, QHeaderView::Stretch);
    setItemDelegateForColumn(Id, new BadgeDelegate(this));

    ui::setUpSummaryTable(*this);
    setFocusPolicy(Qt::NoFocus);
}

/// The widths are fixed, so that nothing moves when a value changes. A narrow table omits some columns.
void ClusterServerTable::fitColumns() {
    constexpr std::array Widths{36, 164, 148, 80, 88, 104, 84, 100, 124};
    int excess = ui::scaled(std::reduce(Widths.begin(), Widths.end())) - viewport()->width();
    for (const Column column : {Uptime, Memory, Pid, Address, LastZxid}) {
        setColumnHidden(column, excess > 0);
        excess -= ui::scaled(Widths[column]);
    }

    for (int column = 0; column <= Actions; ++column)
        if (column != Role) setColumnWidth(column, ui::scaled(Widths[static_cast<std::size_t>(column)]));
}

QStringList ClusterServerTable::cellTexts(const ServerStatus& server) const {
    QStringList always{QString::number(server.id.value), serverRoleText(server, m_status),
                       m_status.report.host + u':' + QString::number(server.clientPort)};
    if (server.pid == 0) return always;

    return always + QStringList{QString::number(server.pid),
                                toQString(formatPosition(m_status.report.protocol, Zxid{server.lastZxid})),
                                QString::number(server.connectionCount), tr("%1 MiB").arg(server.residentBytes >> 20),
                                durationText(VirtualTime::ofMs(server.uptimeMs), SmallestUnit::Second)};
}

void ClusterServerTable::request(const QStringList& words, NodeId server) {
    emit commandRequested(QStringList{words.first(), m_status.name} + words.mid(1) << QString::number(server.value));
}

QWidget* ClusterServerTable::createButtons(int row) {
    const auto server = [this, row] { return m_status.report.servers.value(row); };
    ui::PageButton* start = ui::makeCompactButton(u"startServer%1"_s.arg(row + 1), tr("Start"));
    connect(start, &QPushButton::clicked, this, [=, this] { request({u"start"_s}, server().id); });
    QToolButton* more = ui::makeMenuButton(u"serverMenu%1"_s.arg(row + 1));
    connect(more->menu(), &QMenu::aboutToShow, this, [=, this] { fillMenu(*more->menu(), server()); });

    auto* out = new QWidget;
    ui::hbox(out, ui::NoMargins, {ui::Stretch{}, start, more})->setSpacing(4);
    return out;
}

void ClusterServerTable::fillMenu(QMenu& menu, const ServerStatus& server) {
    const bool isUp = server.pid != 0;
    const auto add = [&](const QString& text, const QStringList& words, bool isEnabled) {
        QAction* action = menu.addAction(text, this, [this, words, id = server.id] { request(words, id); });
        ui::named(action, words.last())->setEnabled(isEnabled);
    };

    menu.clear();
    add(tr("&Restart"), {u"restart"_s}, isUp && !m_isBusy);
    add(tr("&Stop (SIGTERM)"), {u"stop"_s}, isUp && !m_isBusy);
    add(tr("&Crash (SIGKILL)"), {u"exec"_s, u"kill"_s}, isUp);
    menu.addSeparator();

    QAction* remove = menu.addAction(tr("Re&move..."), this, [this, id = server.id] { emit removalRequested(id); });
    remove->setEnabled(m_fixedReason.isEmpty() && !m_isBusy);
    remove->setToolTip(m_fixedReason);
}

void ClusterServerTable::setStatus(const cluster::ClusterStatus& status, bool isBusy, const QString& fixedReason) {
    m_status = status;
    m_isBusy = isBusy;
    m_fixedReason = fixedReason;
    const int oldCount = rowCount();
    setRowCount(static_cast<int>(status.report.servers.size()));

    for (int row = 0; row < rowCount(); ++row) {
        const ServerStatus& server = status.report.servers.at(row);
        const QStringList texts = cellTexts(server);

        if (row >= oldCount) setCellWidget(row, Actions, createButtons(row));
        for (int column = 0; column < Actions; ++column) {
            if (row >= oldCount) setItem(row, column, new QTableWidgetItem);
            item(row, column)->setText(texts.value(column));
        }

        for (const Column column : {Id, Role})
            item(row, column)->setForeground(serverRoleColor(server, ui::themeOf(palette())));
        item(row, Role)->setFont(ui::boldFont(ui::FontSize::Table));

        auto* start = cellWidget(row, Actions)->findChild<QPushButton*>();
        start->setVisible(server.pid == 0 && status.state == cluster::Cluster::State::Running);
        start->setEnabled(!isBusy);
    }
    fitColumns();
}

}  // namespace qs::tabs

#include "moc_cluster_server_table.cpp"
