#include "app/workspaces/clusters/cluster_server_table.h"

#include <QHeaderView>
#include <QScrollBar>

#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"

namespace qs::app {

using namespace Qt::StringLiterals;

ClusterServerTable::ClusterServerTable(QWidget* parent) : QTableWidget(0, Actions + 1, parent) {
    setObjectName(u"clusterServers"_s);
    setAccessibleName(tr("Servers"));
    setHorizontalHeaderLabels({tr("ID"), tr("State"), tr("Role"), tr("Port"), tr("PID"), tr("Last zxid"),
                               tr("Connections"), tr("Memory"), tr("Uptime"), tr("Actions")});
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setStretchLastSection(true);
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    // The widths are fixed, so that the buttons do not move when a value changes.
    int column = 0;
    for (const int width : {32, 104, 96, 56, 68, 76, 96, 68, 76})
        setColumnWidth(column++, scaled(width));
    verticalHeader()->setDefaultSectionSize(scaled(38));
    setUpPlainTable(*this, NoSelection);
    setWordWrap(false);
    setEditTriggers(NoEditTriggers);
    setFocusPolicy(Qt::NoFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
}

QSize ClusterServerTable::sizeHint() const {
    constexpr int MaxRowsShown = 5;
    const int scrollBar = horizontalScrollBar()->isVisible() ? horizontalScrollBar()->height() : 0;
    return {0, horizontalHeader()->sizeHint().height() + 2 * frameWidth() + scrollBar +
                   std::min(rowCount(), MaxRowsShown) * verticalHeader()->defaultSectionSize()};
}

QSize ClusterServerTable::minimumSizeHint() const {
    return {0, std::min(sizeHint().height(), scaled(140))};
}

QStringList ClusterServerTable::cellTexts(const ServerStatus& server) const {
    const QString id = QString::number(server.id.value);
    const QString port = QString::number(server.clientPort);
    if (server.pid == 0) {
        const bool isUnknown = m_status.error && m_status.state == Cluster::State::Running;
        return {id, isUnknown ? tr("Unknown") : tr("Not running"), {}, port};
    }
    const qint64 minutes = server.uptimeMs / 60'000;
    return {id,
            server.isFrozen    ? tr("Frozen")
            : !server.isMember ? tr("Not a member")
            : server.isServing ? tr("Serving")
                               : tr("Not serving"),
            toQString(trace::toString(server.role)),
            port,
            QString::number(server.pid),
            QString::fromStdString(formatPosition(m_status.report.protocol, Zxid{server.lastZxid})),
            QString::number(server.connectionCount),
            tr("%1 MiB").arg(server.residentBytes >> 20),
            minutes == 0   ? tr("%1 s").arg(server.uptimeMs / 1000)
            : minutes < 60 ? tr("%1 min").arg(minutes)
                           : tr("%1 h %2 min").arg(minutes / 60).arg(minutes % 60)};
}

QWidget* ClusterServerTable::createButtons(int row) {
    auto* out = new QWidget;
    QHBoxLayout* layout = hbox(out, {2, 2, 2, 2}, {});
    layout->setSpacing(4);
    const auto add = [&](const QString& name, const QString& text, const QString& toolTip, const QStringList& words) {
        QToolButton* button = makeToolButton(name + QString::number(row + 1), text, toolTip, out);
        button->setAutoRaise(false);
        layout->addWidget(button);
        connect(button, &QToolButton::clicked, this, [this, row, words] {
            const ServerStatus server = m_status.report.servers.value(row);
            const QString verb = words.first() == u"restart" && server.pid == 0 ? u"start"_s : words.first();
            emit commandRequested(QStringList{verb, m_status.name} + words.mid(1) << QString::number(server.id.value));
        });
    };
    add(u"restartServer"_s, {}, tr("Start the server, after a graceful shutdown if it is running"), {u"restart"_s});
    add(u"stopServer"_s, tr("Stop"), tr("Shut the server down gracefully (SIGTERM)"), {u"stop"_s});
    add(u"killServer"_s, tr("Kill"), tr("Crash the server (SIGKILL)"), {u"exec"_s, u"kill"_s});
    QToolButton* remove = makeToolButton(u"removeServer"_s + QString::number(row + 1), tr("Remove..."), {}, out);
    remove->setAutoRaise(false);
    layout->addWidget(remove);
    connect(remove, &QToolButton::clicked, this,
            [this, row] { emit removalRequested(m_status.report.servers.value(row).id); });
    layout->addStretch();
    return out;
}

void ClusterServerTable::setStatus(const ClusterStatus& status, bool isBusy, const QString& fixedReason) {
    m_status = status;
    const Theme theme = themeOf(palette());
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
        item(row, State)
            ->setForeground(server.isHealthy() ? theme.statusOk
                            : server.pid == 0  ? theme.mutedText
                                               : theme.statusError);
        item(row, Role)->setFont(uiFont(FontSize::Table, server.role == trace::Role::Leading));
        const auto buttons = cellWidget(row, Actions)->findChildren<QToolButton*>();
        buttons[0]->setText(server.pid == 0 ? tr("Start") : tr("Restart"));
        buttons[0]->setMinimumWidth(std::max(buttons[0]->minimumWidth(), buttons[0]->sizeHint().width()));
        buttons[0]->setEnabled(status.state == Cluster::State::Running && !isBusy);
        buttons[1]->setEnabled(server.pid != 0 && !isBusy);
        buttons[2]->setEnabled(server.pid != 0);
        buttons[3]->setEnabled(fixedReason.isEmpty() && !isBusy);
        buttons[3]->setToolTip(fixedReason.isEmpty() ? tr("Remove the server from the cluster, and delete its data")
                                                     : fixedReason);
    }
    updateGeometry();
}

}  // namespace qs::app

#include "moc_cluster_server_table.cpp"
