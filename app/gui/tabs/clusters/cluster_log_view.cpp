#include "app/gui/tabs/clusters/cluster_log_view.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollBar>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

ClusterLogView::ClusterLogView()
    : m_source(ui::named(new QComboBox, u"logSource"_s)),
      m_level(ui::named(new QComboBox, u"logLevel"_s)),
      m_search(ui::named(new QLineEdit, u"logSearch"_s)),
      m_text(ui::named(new QPlainTextEdit, u"clusterLog"_s)) {
    m_source->addItem(tr("All servers"), 0);
    m_source->setAccessibleName(tr("Source"));
    m_level->addItems({tr("All levels"), tr("Warnings and errors"), tr("Errors")});
    m_level->setAccessibleName(tr("Level"));
    ui::setUpFilterField(*m_search, tr("Search logs"));

    m_text->setAccessibleName(tr("Logs"));
    m_text->setPlaceholderText(tr("No matching entries at the end of the logs."));
    m_text->setReadOnly(true);
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setMaximumBlockCount(MaxEntries);

    // Scrolls only if the view was at the end, so that the user can read older entries.
    QScrollBar* bar = m_text->verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this,
            [this, bar] { m_isAtEnd = bar->sliderPosition() == bar->maximum(); });
    const auto scroll = [this, bar] {
        if (m_isAtEnd) bar->setValue(bar->maximum());
    };
    connect(bar, &QScrollBar::rangeChanged, this, scroll, Qt::QueuedConnection);
    connect(m_text, &QPlainTextEdit::textChanged, this, scroll, Qt::QueuedConnection);

    ui::vbox(this, {0, 8, 0, 0}, {ui::hbox({m_source, m_level, m_search}), {m_text, 1}});

    ui::onEvent(this, QEvent::PaletteChange, [this] { refilter(); });
    for (QComboBox* box : {m_source, m_level})
        connect(box, &QComboBox::currentIndexChanged, this, &ClusterLogView::refilter);
    connect(m_search, &QLineEdit::textChanged, this, &ClusterLogView::refilter);
}

void ClusterLogView::reset() {
    m_entries.clear();

    m_source->setCurrentIndex(0);
    while (m_source->count() > 1)
        m_source->removeItem(1);

    refilter();
}

void ClusterLogView::focusSearchField() {
    m_search->setFocus(Qt::ShortcutFocusReason);
    m_search->selectAll();
}

void ClusterLogView::listServer(NodeId server) {
    const int id = server ? server.value : 0;
    int at = 0;
    while (at < m_source->count() && m_source->itemData(at).toInt() < id)
        ++at;
    if (m_source->itemData(at) != id) m_source->insertItem(at, tr("Server %1").arg(id), id);
}

void ClusterLogView::append(const QList<cluster::LogEntry>& entries) {
    if (entries.isEmpty()) return;

    for (const cluster::LogEntry& entry : entries)
        listServer(entry.server);

    m_entries += entries;
    m_entries.remove(0, std::max<qsizetype>(0, m_entries.size() - MaxEntries));
    showMatching(m_entries.last(std::min(entries.size(), m_entries.size())));
}

void ClusterLogView::showMatching(const QList<cluster::LogEntry>& entries) {
    const Theme theme = ui::themeOf(palette());
    const std::array levelColors{theme.text, theme.statusWarning, theme.statusError};
    const int server = m_source->currentData().toInt();

    QTextCursor end(m_text->document());
    end.movePosition(QTextCursor::End);
    end.beginEditBlock();
    for (const cluster::LogEntry& entry : entries) {
        const bool matchesSource = server == 0 || entry.server.value == server;
        const bool matchesLevel = static_cast<int>(entry.level) >= m_level->currentIndex();
        if (!matchesSource || !matchesLevel) continue;

        const QString text = entry.levelName() + u"  "_s + entry.message;
        if (!text.contains(m_search->text(), Qt::CaseInsensitive)) continue;

        if (!end.atStart()) end.insertBlock();
        const QString source = entry.server ? tr("server %1").arg(entry.server.value) : tr("cluster");

        QTextCharFormat format;
        format.setFont(ui::monospaceFont(ui::uiFont(ui::FontSize::Small)));
        format.setForeground(theme.mutedText);
        end.insertText(u"%1  %2  "_s.arg(entry.time.section(u' ', 1), source.leftJustified(8)), format);
        format.setForeground(levelColors.at(static_cast<std::size_t>(entry.level)));
        end.insertText(text, format);
    }
    end.endEditBlock();
}

void ClusterLogView::refilter() {
    m_isAtEnd = true;
    m_text->clear();
    showMatching(m_entries);
}

}  // namespace qs::tabs

#include "moc_cluster_log_view.cpp"
