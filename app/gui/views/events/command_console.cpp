#include "app/gui/views/events/command_console.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QCompleter>
#include <QFontDatabase>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QSettings>
#include <QStringListModel>
#include <QToolButton>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/long_text.h"
#include "app/gui/views/events/completion.h"
#include "app/model/clients/placed_clients.h"
#include "app/model/znodes/subtree.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int LinesShown = 8;
constexpr int FlushIntervalMs = 100;
constexpr qsizetype MaxHistorySize = 200;
constexpr int MaxPaths = 300;
const QString HistoryKey = u"console/history"_s;

/// Appends the paths of the znodes below `at`, parents first, until `out` has MaxPaths.
void addPaths(const tree::Tree& tree, const std::string& at, QStringList& out) {
    for (const std::string& name : tree.children(at)) {
        if (out.size() >= MaxPaths) return;

        const std::string path = model::childPath(at, name);
        out.append(toQString(path));
        addPaths(tree, path, out);
    }
}

/// Returns the line with any password replaced by its hash, because the history is stored on disk. A line that does not
/// parse may also contain a password, so it is truncated after "auth".
QString withoutPassword(const QString& line) {
    const QString word = u" auth "_s;
    const auto command = command::parse(line.toStdString());
    if (!command) return line.left(line.contains(word) ? line.indexOf(word) + word.size() - 1 : line.size());

    const auto* request = std::get_if<command::ClientRequest>(&*command);
    const bool isAuth = request && request->verb == command::ClientVerb::Auth;
    return isAuth ? toQString(command::formatRedacted(*command)) : line;
}

}  // namespace

CommandConsole::CommandConsole(const model::TraceIndex& index, model::CommandSink& sink, model::LiveStatus& live,
                               QWidget* parent)
    : QWidget(parent),
      m_index(index),
      m_sink(sink),
      m_live(live),
      m_line(ui::named(new QLineEdit(this), u"console"_s)),
      m_response(ui::named(ui::wrappingLabel(this), u"consoleAnswer"_s)),
      m_log(ui::named(new QPlainTextEdit(this), u"consoleLog"_s)),
      m_logToggle(ui::named(new QToolButton(this), u"consoleMore"_s)),
      m_candidates(new QStringListModel(this)),
      m_completer(new QCompleter(m_candidates, this)),
      m_history(QSettings().value(HistoryKey).toStringList()),
      m_historyIndex(m_history.size()) {
    makeLog();
    makeInput();
    ui::vbox(this, {8, 0, 8, 8}, {m_log, ui::hbox({m_logToggle, {m_line, 1}}), m_response})->setSpacing(4);

    connect(&m_live, &model::LiveStatus::consoleLineAppended, this,
            [this] { m_flushTimer.startIfIdle(FlushIntervalMs); });
    connect(&m_live, &model::LiveStatus::commandFinished, this,
            [this](const command::Command&, bool ok, const QString& text) {
                if (!ok) showError(text);
            });

    flushLog();
}

void CommandConsole::makeLog() {
    m_log->setAccessibleName(tr("Command log"));
    m_log->setReadOnly(true);
    m_log->setUndoRedoEnabled(false);
    m_log->setMaximumBlockCount(static_cast<int>(model::LiveStatus::MaxConsoleLines));
    m_log->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_log->setFixedHeight(QFontMetrics(m_log->font()).lineSpacing() * LinesShown);
    m_log->setPlaceholderText(tr("Every command, typed or clicked, is logged here with its response."));
    m_log->hide();

    m_logToggle->setCheckable(true);
    m_logToggle->setArrowType(Qt::UpArrow);
    m_logToggle->setAutoRaise(true);
    m_logToggle->setAccessibleName(tr("Show command log"));
    m_logToggle->setToolTip(tr("Show or hide the command log"));

    connect(m_logToggle, &QToolButton::toggled, this, [this](bool on) {
        m_log->setVisible(on);
        m_logToggle->setArrowType(on ? Qt::DownArrow : Qt::UpArrow);
    });
}

void CommandConsole::makeInput() {
    m_line->setAccessibleName(tr("Command"));
    m_line->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_line->setPlaceholderText(tr("Command, such as kill leader"));
    m_line->setClearButtonEnabled(true);
    m_line->setToolTip(
        tr("kill, stop, restart, freeze, thaw NODES; add-server [observer]; remove-server NODE\n"
           "cut, heal A->B or A<->B; heal all\n"
           "hold, release, deliver, drop, duplicate [KIND] A->B; hold timers NODES; fire TIMER NODES\n"
           "disk NODES full, failing, slow TIME, hold, sync, crash N, poweroff N, lying, wipe, rot, ok\n"
           "client NAME at NODES; client NAME: create PATH DATA\n"
           "drop, drop response, expire, cut, heal client NAME; delay client NAME TIME\n"
           "sites East=1,2 West=3 East<->West=60ms\n"
           "NODES: a node ID, a comma-separated list, leader, site:NAME, or all\n"
           "Press Tab to complete a word, and Up or Down to browse the history."));
    m_line->installEventFilter(this);

    m_completer->setWidget(m_line);
    m_completer->setCompletionMode(QCompleter::UnfilteredPopupCompletion);
    m_response->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_response->hide();

    connect(m_line, &QLineEdit::returnPressed, this, &CommandConsole::run);
    connect(m_line, &QLineEdit::textEdited, this, [this] {
        if (m_completer->popup()->isVisible()) complete();
    });
    connect(m_completer, qOverload<const QString&>(&QCompleter::activated), this, &CommandConsole::applyCompletion);
}

void CommandConsole::focusInput() {
    if (!m_line->hasFocus()) m_previousFocus = QApplication::focusWidget();
    m_line->setFocus(Qt::ShortcutFocusReason);
    m_line->selectAll();
}

void CommandConsole::run() {
    const QString text = m_line->text().trimmed();
    if (text.isEmpty()) return;

    const QString redacted = withoutPassword(text);
    if (m_history.isEmpty() || m_history.last() != redacted) m_history.append(redacted);
    if (m_history.size() > MaxHistorySize) m_history.removeFirst();
    QSettings().setValue(HistoryKey, m_history);
    m_historyIndex = m_history.size();

    // The console handles these three commands itself.
    if (text.startsWith(u"say ")) {
        m_line->clear();
        return emit m_live.narrationRequested(text.mid(4).remove(u'"').trimmed());
    }
    if (text == u"help") return showResponse(m_line->toolTip());
    if (text == u"status") return showResponse(statusText());

    const auto command = command::parse(text.toStdString());
    if (!command) return showError(translated(command.error()));

    m_line->clear();
    m_draft.clear();
    m_response->hide();
    m_sink.submit(*command);
}

void CommandConsole::showResponse(const QString& response) {
    m_line->clear();
    m_draft.clear();
    m_response->setText(response);
    m_response->show();
}

/// Returns the state of each node at the displayed time, one line per node.
QString CommandConsole::statusText() const {
    const auto lineOf = [this](const auto& node) { return toQString(m_index.shownState().statusLine(node.first)); };
    return toStringList(m_index.nodes(), lineOf).join(u'\n');
}

void CommandConsole::showError(const QString& problem) {
    m_response->setText(tr("Error: %1").arg(problem));
    m_response->setVisible(!problem.isEmpty());
}

/// Appends all new lines in one batch, because a run at full speed produces thousands per second.
void CommandConsole::flushLog() {
    m_flushTimer.stop();
    const auto& lines = m_live.consoleLines();
    const quint64 fresh = std::min<quint64>(m_live.totalLineCount() - m_written, lines.size());
    m_written = m_live.totalLineCount();
    if (fresh == 0) return;

    const QStringList text(lines.end() - static_cast<std::ptrdiff_t>(fresh), lines.end());
    m_log->appendPlainText(ui::splitIntoChunks(text.join(u'\n')));
}

bool CommandConsole::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride && m_line->text().isEmpty()) {
        // When the input is empty, leave the undo shortcut to the main window, where it undoes a move in an exercise.
        const auto* key = static_cast<QKeyEvent*>(event);
        return key->matches(QKeySequence::Undo);
    }

    if (event->type() == QEvent::KeyPress && !m_completer->popup()->isVisible()) {
        if (handleKey(static_cast<QKeyEvent*>(event)->key())) return true;
    }
    return QWidget::eventFilter(watched, event);
}

/// Restores the focus saved by focusInput(). Returns false if that widget is unknown or no longer visible.
bool CommandConsole::restoreFocus() {
    if (!m_previousFocus || !m_previousFocus->isVisible()) return false;

    m_previousFocus->activateWindow();  // The widget may be in a floating panel.
    m_previousFocus->setFocus(Qt::OtherFocusReason);
    return true;
}

bool CommandConsole::handleKey(int key) {
    if (key == Qt::Key_Escape) return restoreFocus();
    if (key == Qt::Key_Up || key == Qt::Key_Down) {
        navigateHistory(key == Qt::Key_Up ? -1 : 1);
        return true;
    }

    // When the input is empty, Tab moves the focus as usual.
    if (key != Qt::Key_Tab || m_line->text().isEmpty()) return false;

    complete();
    return true;
}

void CommandConsole::complete() {
    CompletionVocabulary vocabulary;
    vocabulary.protocol = m_index.settings().protocol;
    for (const auto& [id, node] : m_index.nodes())
        vocabulary.nodes.append(toQString(id));
    const Sites sites = m_index.shownState().sites();
    for (const Site& site : sites.list)
        vocabulary.nodes.append(toQString("site:" + site.name));

    for (const QString& line : m_history) {
        const QStringList parts = line.split(u' ', Qt::SkipEmptyParts);
        if (parts.size() < 2 || parts.first() != u"client") continue;
        const QString name = parts.at(1).endsWith(u':') ? parts.at(1).chopped(1) : parts.at(1);
        if (!vocabulary.clients.contains(name)) vocabulary.clients.append(name);
    }

    if (m_requests) {
        for (const model::PlacedClient& client : model::clientsAt(m_index.liveState(), *m_requests))
            if (command::isValidClientName(client.name)) vocabulary.clients.append(toQString(client.name));
    }
    for (const Fault& fault : m_index.liveState().faults().all())
        if (fault.type().scope == FaultScope::Client) vocabulary.clients.append(toQString(fault.text));
    vocabulary.clients.removeDuplicates();

    const NodeId shown = m_index.leader() ? m_index.leader() : m_index.nodes().begin()->first;
    addPaths(m_index.node(shown).tree, "/", vocabulary.paths);

    const Completions found = completionsOf(m_line->text(), m_line->cursorPosition(), vocabulary);
    m_completedFrom = found.wordStart;
    m_completer->popup()->hide();
    if (found.candidates.isEmpty()) return;
    if (found.candidates.size() == 1) return applyCompletion(found.candidates.first());

    m_candidates->setStringList(found.candidates);
    m_completer->popup()->setCurrentIndex(m_completer->completionModel()->index(0, 0));
    m_completer->complete();
}

void CommandConsole::applyCompletion(const QString& word) {
    const QString rest = m_line->text().mid(m_line->cursorPosition());
    const bool isUnfinished = word.endsWith(u'>') || word.endsWith(u'=');
    QString begin = m_line->text().left(m_completedFrom) + word;
    if (!isUnfinished && !rest.startsWith(u' ')) begin += u' ';

    m_line->setText(begin + rest);
    m_line->setCursorPosition(static_cast<int>(begin.size()));
}

void CommandConsole::navigateHistory(int step) {
    if (m_historyIndex == m_history.size()) m_draft = m_line->text();
    m_historyIndex = std::clamp<qsizetype>(m_historyIndex + step, 0, m_history.size());
    m_line->setText(m_historyIndex == m_history.size() ? m_draft : m_history.at(m_historyIndex));
}

}  // namespace qs::views

#include "moc_command_console.cpp"
