#include "app/workspaces/clusters/cluster_log_view.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QScrollBar>
#include <QTableView>

#include "app/ui/style/fonts.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/table_model.h"

namespace qs::app {

using namespace Qt::StringLiterals;

class ClusterLogView::Model : public TableModel {
public:
    explicit Model(QObject* parent)
        : TableModel({ClusterLogView::tr("Time"), ClusterLogView::tr("Source"), ClusterLogView::tr("Level"),
                      ClusterLogView::tr("Message")},
                     parent) {}

    /// Appends the entries, and keeps only the newest `limit` rows.
    void append(const QList<LogEntry>& entries, qsizetype limit) {
        if (!entries.isEmpty()) {
            beginInsertRows({}, rowCount(), rowCount() + static_cast<int>(entries.size()) - 1);
            m_rows += entries;
            endInsertRows();
        }
        if (m_rows.size() <= limit) return;
        beginRemoveRows({}, 0, static_cast<int>(m_rows.size() - limit) - 1);
        m_rows.remove(0, m_rows.size() - limit);
        endRemoveRows();
    }

    QVariant data(const QModelIndex& index, int role) const override {
        const LogEntry& entry = m_rows.at(index.row());
        if (role == Qt::BackgroundRole && entry.level != LogEntry::Level::Info) {
            const Theme theme = themeOf(QApplication::palette());
            return entry.level == LogEntry::Level::Warn ? theme.warningTint : theme.errorTint;
        }
        const QString source =
            entry.server ? ClusterLogView::tr("server %1").arg(entry.server.value) : ClusterLogView::tr("cluster");
        if (role == Qt::ToolTipRole)
            return QString(u"<p>%1<br>%2</p>"_s.arg(entry.time, entry.message.toHtmlEscaped()));
        if (role != Qt::DisplayRole) return {};
        return QStringList{entry.time.section(u' ', 1), source, entry.levelName(), entry.message}.at(index.column());
    }

private:
    std::size_t size() const override { return static_cast<std::size_t>(m_rows.size()); }

    QList<LogEntry> m_rows;
};

ClusterLogView::ClusterLogView(QWidget* parent)
    : QWidget(parent),
      m_model(new Model(this)),
      m_source(named(new QComboBox, u"logSource"_s)),
      m_level(named(new QComboBox, u"logLevel"_s)),
      m_search(named(new QLineEdit, u"logSearch"_s)),
      m_follows(new QCheckBox(tr("Auto-scroll"))),
      m_table(named(new QTableView, u"clusterLog"_s)) {
    m_source->addItem(tr("All servers"), 0);
    m_source->setAccessibleName(tr("Source"));
    m_level->addItems({tr("All levels"), tr("Warnings and errors"), tr("Errors")});
    m_level->setAccessibleName(tr("Level"));
    setUpFilterField(*m_search, tr("Search logs"));
    m_follows->setChecked(true);
    m_table->setModel(m_model);
    m_table->setAccessibleName(tr("Logs"));
    setUpPlainTable(*m_table, QAbstractItemView::ExtendedSelection);
    m_table->setWordWrap(false);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->verticalHeader()->setDefaultSectionSize(scaled(22));
    m_table->horizontalHeader()->setStretchLastSection(true);
    m_table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    int column = 0;
    for (const int width : {108, 80, 64})
        m_table->setColumnWidth(column++, scaled(width));
    auto* folder = new QPushButton(tr("Open folder"));
    connect(folder, &QPushButton::clicked, this, &ClusterLogView::folderRequested);
    vbox(this, {0, 8, 0, 0}, {hbox({m_source, m_level, {m_search, 1}, m_follows, folder}), {m_table, 1}});
    for (QComboBox* box : {m_source, m_level})
        connect(box, &QComboBox::currentIndexChanged, this, &ClusterLogView::refilter);
    QScrollBar* bar = m_table->verticalScrollBar();
    const auto follow = [this, bar] {
        if (m_follows->isChecked()) bar->setValue(bar->maximum());
    };
    connect(bar, &QScrollBar::rangeChanged, this, follow);
    connect(m_model, &QAbstractItemModel::rowsInserted, this, follow);
    connect(m_follows, &QCheckBox::toggled, this, follow);
    connect(m_search, &QLineEdit::textChanged, this, &ClusterLogView::refilter);
}

void ClusterLogView::clear() {
    m_entries.clear();
    m_source->setCurrentIndex(0);
    while (m_source->count() > 1)
        m_source->removeItem(1);
    refilter();
}

void ClusterLogView::setServers(const QList<ServerStatus>& servers) {
    for (const ServerStatus& server : servers)
        if (const int id = server.id.value; m_source->findData(id) < 0) m_source->addItem(tr("Server %1").arg(id), id);
}

void ClusterLogView::append(const QList<LogEntry>& entries) {
    m_entries += entries;
    m_entries.remove(0, std::max<qsizetype>(0, m_entries.size() - MaxEntries));
    m_model->append(filtered(entries), MaxEntries);
}

QList<LogEntry> ClusterLogView::filtered(const QList<LogEntry>& entries) const {
    const int server = m_source->currentData().toInt();
    QList<LogEntry> out = entries;
    out.removeIf([&](const LogEntry& entry) {
        return (server != 0 && (!entry.server || entry.server.value != server)) ||
               static_cast<int>(entry.level) < m_level->currentIndex() ||
               !entry.message.contains(m_search->text(), Qt::CaseInsensitive);
    });
    return out;
}

void ClusterLogView::refilter() {
    const QList<LogEntry> rows = filtered(m_entries);
    m_model->append(rows, rows.size());
    m_table->scrollToBottom();
}

}  // namespace qs::app

#include "moc_cluster_log_view.cpp"
