#include "app/views/history/events/server_log_panel.h"

#include <QComboBox>
#include <QDesktopServices>
#include <QDir>
#include <QFileInfo>
#include <QFontDatabase>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QUrl>
#include <utility>

#include "app/ui/style/event_watcher.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int PollIntervalMs = 500;
constexpr qint64 MaxReadBytes = qint64{256} * 1024;  ///< If the log has grown by more than this, only the end is read.

}  // namespace

ServerLogPanel::ServerLogPanel(std::map<NodeId, QString> logs, ViewState& state, QWidget* parent)
    : QWidget(parent),
      m_logs(std::move(logs)),
      m_state(state),
      m_server(named(new QComboBox(this), u"serverLogServer"_s)),
      m_filter(named(new QLineEdit(this), u"serverLogFilter"_s)),
      m_view(named(new QPlainTextEdit(this), u"serverLogView"_s)) {
    m_server->setAccessibleName(tr("Server"));
    for (const auto& [server, log] : m_logs)
        m_server->addItem(tr("Node %1").arg(server.value), server.value);
    setUpFilterField(*m_filter, tr("Filter lines"));
    m_view->setAccessibleName(tr("Server log"));
    m_view->setReadOnly(true);
    m_view->setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    m_view->setMaximumBlockCount(static_cast<int>(MaxLines));
    m_view->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    auto* open = new QPushButton(tr("&Open folder"), this);
    open->setToolTip(tr("Open the folder that contains this log"));
    vbox(this, {16, 0, 16, 16}, {hbox({m_server, {m_filter, 1}, open}), {m_view, 1}});
    connect(m_server, &QComboBox::currentIndexChanged, this, [this] { showServer(currentServer()); });
    connect(m_filter, &QLineEdit::textChanged, this, &ServerLogPanel::rebuildView);
    connect(open, &QPushButton::clicked, this,
            [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(QFileInfo(m_path).absolutePath())); });
    connect(&m_state, &ViewState::selectionChanged, this, &ServerLogPanel::followSelection);
    m_timer.setInterval(PollIntervalMs);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (isVisible()) readNewLogOutput();
    });
    m_timer.start();
    showServer(currentServer());
    onEvent(this, QEvent::PaletteChange, [this] { rebuildView(); });
}

void ServerLogPanel::addServer(NodeId server, const QString& log) {
    if (m_logs.emplace(server, log).second) m_server->addItem(tr("Node %1").arg(server.value), server.value);
}

void ServerLogPanel::followSelection() {
    const NodeId selected = m_state.selectedNode();
    if (std::exchange(m_selected, selected) == selected) return;
    const int at = m_server->findData(selected.value);
    if (at >= 0) m_server->setCurrentIndex(at);
}

NodeId ServerLogPanel::currentServer() const {
    return NodeId::fromByte(static_cast<std::uint8_t>(m_server->currentData().toUInt()));
}

void ServerLogPanel::showServer(NodeId server) {
    m_path = m_logs.at(server);
    m_view->setPlaceholderText(tr("%1 is empty.").arg(QDir::toNativeSeparators(m_path)));
    m_offset = 0;
    m_partial.clear();
    m_lines.clear();
    m_view->clear();
    readNewLogOutput();
}

void ServerLogPanel::focusSearchField() {
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void ServerLogPanel::readNewLogOutput() {
    QFile file(m_path);
    const qint64 size = file.size();
    if (size < m_offset) {  // The log was truncated or replaced.
        m_offset = 0;
        m_partial.clear();
    }
    if (size == m_offset || !file.open(QIODevice::ReadOnly)) return;
    const bool skips = size - m_offset > MaxReadBytes;
    if (skips) m_offset = size - MaxReadBytes;
    file.seek(m_offset);
    QByteArray bytes = file.read(MaxReadBytes);
    m_offset += bytes.size();
    if (skips) {
        m_partial.clear();
        bytes.remove(0, bytes.indexOf('\n') + 1);  // Drop the incomplete first line.
    }
    m_partial += bytes;
    qsizetype begin = 0;
    for (qsizetype end = m_partial.indexOf('\n'); end >= 0; end = m_partial.indexOf('\n', begin)) {
        m_lines.push_back(QString::fromUtf8(m_partial.constData() + begin, end - begin));
        if (m_lines.size() > MaxLines) m_lines.pop_front();
        appendLine(m_lines.back());
        begin = end + 1;
    }
    m_partial.remove(0, begin);
}

bool ServerLogPanel::matchesFilter(const QString& line) const {
    return line.contains(m_filter->text(), Qt::CaseInsensitive);
}

void ServerLogPanel::rebuildView() {
    m_view->clear();
    for (const QString& line : m_lines)
        appendLine(line);
}

/// Appends a line if it matches the filter. The view scrolls only if it was already at the end, so that the user can
/// read older lines.
void ServerLogPanel::appendLine(const QString& line) {
    if (!matchesFilter(line)) return;
    QScrollBar* bar = m_view->verticalScrollBar();
    const bool atEnd = bar->value() == bar->maximum();
    QTextCharFormat format;
    if (line.contains(u" ERROR "_s)) format.setForeground(themeOf(palette()).statusError);
    if (line.contains(u" WARN "_s)) format.setForeground(themeOf(palette()).statusWarning);
    QTextCursor end(m_view->document());
    end.movePosition(QTextCursor::End);
    if (!m_view->document()->isEmpty()) end.insertBlock();
    end.insertText(line, format);
    if (atEnd) bar->setValue(bar->maximum());
}

}  // namespace qs::app

#include "moc_server_log_panel.cpp"
