#include "app/gui/tabs/clusters/cluster_server_table.h"

#include <QHeaderView>
#include <QScrollBar>
#include <QStyledItemDelegate>
#include <QToolButton>
#include <numeric>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/common/message_style.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

/// Draws the cell's text as a node badge in the cell's foreground color.
class BadgeDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const QRect box =
            QStyle::alignedRect(option.direction, Qt::AlignCenter, {ui::scaled(22), ui::scaled(22)}, option.rect);
        views::paintNodeBadge(*painter, box, index.data().toString(),
                              index.data(Qt::ForegroundRole).value<QBrush>().color(), ui::themeOf(option.palette));
    }
};

QString serverStateText(const ServerStatus& server, const cluster::ClusterStatus& cluster) {
    if (server.pid == 0) {
        const bool isStatusUnreadable = cluster.error && cluster.state == cluster::Cluster::State::Running;
        if (isStatusUnreadable) return ClusterServerTable::tr("Unknown");
        if (cluster.state == cluster::Cluster::State::Crashed) return ClusterServerTable::tr("Down");
        return server.hasCrashed ? ClusterServerTable::tr("Crashed") : ClusterServerTable::tr("Stopped");
    }

    if (server.isFrozen) return ClusterServerTable::tr("Frozen");
    if (!server.isMember) return ClusterServerTable::tr("Not a member");
    return server.isServing ? ClusterServerTable::tr("Serving") : ClusterServerTable::tr("Not serving");
}

QColor serverStateColor(const ServerStatus& server, const Theme& theme) {
    if (server.isHealthy()) return theme.statusOk;
    if (server.hasCrashed) return theme.statusError;
    return server.pid == 0 ? theme.mutedText : theme.statusWarning;
}

QColor serverRoleColor(const ServerStatus& server, const Theme& theme) {
    if (server.hasCrashed) return theme.statusError;
    return server.isFrozen ? theme.frozenNode : views::colorOf(server.role, theme);
}

}  // namespace

ClusterServerTable::ClusterServerTable(QWidget* parent) : QTableWidget(0, Actions + 1, parent) {
    setObjectName(u"clusterServers"_s);
    setAccessibleName(tr("Servers"));

    setHorizontalHeaderLabels({tr("ID"), tr("State"), tr("Role"), tr("Port"), tr("PID"), tr("Last zxid"),
                               tr("Connections"), tr("Memory"), tr("Uptime"), tr("Actions")});
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setStretchLastSection(true);
    setItemDelegateForColumn(Id, new BadgeDelegate(this));

    ui::setUpPlainTable(*this, NoSelection);
    setEditTriggers(NoEditTriggers);
    setFocusPolicy(Qt::NoFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
}

/// The widths are fixed, so that the buttons do not move when a value changes. A narrow table omits some columns.
void ClusterServerTable::fitColumns() {
    constexpr std::array Widths{32, 104, 96, 56, 68, 76, 96, 68, 84, 284};
    int excess = ui::scaled(std::reduce(Widths.begin(), Widths.end())) - viewport()->width();
    for (const Column column : {Uptime, Memory, Pid, Port, LastZxid}) {
        setColumnHidden(column, excess > 0);
        excess -= ui::scaled(Widths[column]);
    }

    for (int column = 0; column < Actions; ++column)
        setColumnWidth(column, ui::scaled(Widths[static_cast<std::size_t>(column)]));
    verticalHeader()->setDefaultSectionSize(ui::scaled(38));
}

QSize ClusterServerTable::sizeHint() const {
    constexpr int MaxRowsShown = 5;
    const int scrollBar = horizontalScrollBar()->isVisible() ? horizontalScrollBar()->height() : 0;
    return {0, horizontalHeader()->sizeHint().height() + 2 * frameWidth() + scrollBar +
                   std::min(rowCount(), MaxRowsShown) * verticalHeader()->defaultSectionSize()};
}

QSize ClusterServerTable::minimumSizeHint() const {
    return {0, std::min(sizeHint().height(), ui::scaled(140))};
}

QStringList ClusterServerTable::cellTexts(const ServerStatus& server) const {
    const QString id = QString::number(server.id.value);
    const QString port = QString::number(server.clientPort);
    const QString state = serverStateText(server, m_status);
    if (server.pid == 0) return {id, state, {}, port};

    return {id,
            state,
            toQString(server.role),
            port,
            QString::number(server.pid),
            toQString(formatPosition(m_status.report.protocol, Zxid{server.lastZxid})),
            QString::number(server.connectionCount),
            tr("%1 MiB").arg(server.residentBytes >> 20),
            durationText(VirtualTime::ofMs(server.uptimeMs), SmallestUnit::Second)};
}

QWidget* ClusterServerTable::createButtons(int row) {
    auto* out = new QWidget;
    QHBoxLayout* layout = ui::hbox(out, {2, 2, 2, 2}, {});
    layout->setSpacing(4);

    const auto addButton = [&](const QString& name, const QString& text, const QString& toolTip) {
        QToolButton* button = ui::makeToolButton(name + QString::number(row + 1), text, toolTip, out);
        button->setAutoRaise(false);
        layout->addWidget(button);
        return button;
    };
    const auto requestOnClick = [&](QToolButton* button, const QStringList& words) {
        connect(button, &QToolButton::clicked, this, [this, row, words] {
            const ServerStatus server = m_status.report.servers.value(row);
            const QString verb = words.first() == u"restart" && server.pid == 0 ? u"start"_s : words.first();
            emit commandRequested(QStringList{verb, m_status.name} + words.mid(1) << QString::number(server.id.value));
        });
    };

    requestOnClick(
        addButton(u"restartServer"_s, {}, tr("Start the server, after a graceful shutdown if it is running")),
        {u"restart"_s});
    requestOnClick(addButton(u"stopServer"_s, tr("Stop"), tr("Shut the server down gracefully (SIGTERM)")),
                   {u"stop"_s});
    requestOnClick(addButton(u"killServer"_s, tr("Crash"), tr("Crash the server (SIGKILL)")), {u"exec"_s, u"kill"_s});
    connect(addButton(u"removeServer"_s, tr("Remove..."), {}), &QToolButton::clicked, this,
            [this, row] { emit removalRequested(m_status.report.servers.value(row).id); });

    layout->addStretch();
    return out;
}

void ClusterServerTable::setStatus(const cluster::ClusterStatus& status, bool isBusy, const QString& fixedReason) {
    m_status = status;
    const Theme theme = ui::themeOf(palette());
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

        item(row, State)->setForeground(serverStateColor(server, theme));
        for (const Column column : {Id, Role})
            item(row, column)->setForeground(serverRoleColor(server, theme));
        item(row, Role)->setFont(ui::uiFont(ui::FontSize::Table, server.role == trace::Role::Leading));

        enum { Restart, Stop, Crash, Remove };  // in the order of createButtons()
        const auto buttons = cellWidget(row, Actions)->findChildren<QToolButton*>();
        const bool isUp = server.pid != 0;
        buttons[Restart]->setText(isUp ? tr("Restart") : tr("Start"));
        buttons[Restart]->setMinimumWidth(ui::scaled(70));
        buttons[Restart]->setEnabled(status.state == cluster::Cluster::State::Running && !isBusy);
        buttons[Stop]->setEnabled(isUp && !isBusy);
        buttons[Crash]->setEnabled(isUp);
        buttons[Remove]->setEnabled(fixedReason.isEmpty() && !isBusy);
        buttons[Remove]->setToolTip(
            fixedReason.isEmpty() ? tr("Remove the server from the cluster, and delete its data") : fixedReason);
    }

    fitColumns();
    updateGeometry();
}

}  // namespace qs::tabs

#include "moc_cluster_server_table.cpp"
