#include "app/gui/tabs/debug/fault_test/fault_test_page.h"

#include <QDir>
#include <QJsonArray>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QSplitter>

#include "app/gui/tabs/debug/fault_test/example_panel.h"
#include "app/gui/tabs/debug/fault_test/options_dialog.h"
#include "app/gui/tabs/debug/fault_test/result_grid.h"
#include "app/gui/tabs/debug/fault_test/run_details.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/code_snippet_box.h"
#include "app/gui/ui/widgets/page_button.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

/// The summary of the report does not know which findings the user has accepted since.
QString headlineOf(const FaultTestSession& session) {
    int acceptedCount = 0;
    for (const QJsonValue finding : session.report()[u"findings"].toArray()) {
        const QJsonObject firstRun = session.runs().value(finding[u"runs"][0][u"index"].toInt());
        if (firstRun[u"accepted"].toBool()) ++acceptedCount;
    }

    const QString summary = session.report()[u"summary"].toString();
    return acceptedCount == 0 ? summary : FaultTestPage::tr("%1 (%2 accepted)").arg(summary).arg(acceptedCount);
}

}  // namespace

FaultTestPage::FaultTestPage(std::shared_ptr<FaultTestSession> session)
    : m_session(std::move(session)),
      m_command(faultTestField(u"command"_s, u"python3 worker.py"_s)),
      m_run(ui::named(new ui::PageButton({}), u"faultTestRun"_s)),
      m_headline(ui::named(new ui::Label, u"faultTestHeadline"_s)),
      m_counts(ui::muted(ui::wrappingLabel(nullptr))),
      m_progress(new QProgressBar),
      m_message(ui::named(ui::wrappingLabel(nullptr), u"faultTestMessage"_s)),
      m_grid(new ResultGrid(*m_session)),
      m_notes(ui::named(new QPlainTextEdit, u"faultTestNotes"_s)),
      m_example(new ExamplePanel(*m_session)),
      m_details(new RunDetails(*m_session)),
      m_equivalent(ui::named(new ui::CodeSnippetBox, u"faultTestCommandLine"_s)),
      m_equivalentBar(new QWidget) {
    auto* options = ui::named(new QPushButton(tr("Options...")), u"faultTestOptions"_s);
    m_command->setAccessibleName(tr("Command"));
    m_equivalent->setAccessibleName(tr("Equivalent command"));
    m_run->setCompact(true);

    QLayout* top = ui::hbox({ui::muted(new ui::Label(m_command->accessibleName())), {m_command, 1}, options, m_run});
    top->setContentsMargins(16, 6, 16, 6);
    top->setSpacing(12);

    ui::hbox(m_equivalentBar, {16, 6, 16, 6},
             {ui::muted(new ui::Label(m_equivalent->accessibleName())),
              {m_equivalent, 1},
              m_equivalent->makeCopyButton(tr("Copy the command"))})
        ->setSpacing(12);

    auto* columns = new QSplitter;
    columns->setHandleWidth(4);
    ui::addPanes(*columns, {{createResults(), 1}, {m_details, 1}});
    columns->setSizes({8400, 4400});  // Only the ratio matters.
    ui::vbox(this, ui::NoMargins, {top, {columns, 1}, m_equivalentBar})->setSpacing(0);
    setFocusProxy(m_command);

    connect(options, &QPushButton::clicked, this, &FaultTestPage::showOptions);
    connect(m_run, &QPushButton::clicked, this, [this] {
        if (m_session->isRunning()) return m_session->cancel();
        m_session->start();
    });

    connect(m_command, &QLineEdit::returnPressed, this, [this] {
        if (!m_session->isRunning()) m_run->click();
    });

    connect(m_command, &QLineEdit::textChanged, this, &FaultTestPage::refresh);
    connect(m_session.get(), &FaultTestSession::changed, this, &FaultTestPage::refresh);
    connect(m_grid, &ResultGrid::doubleClicked, m_details, &RunDetails::openRecording);
    connect(m_details, &RunDetails::openRequested, this, &FaultTestPage::openRequested);

    ui::onFontChange(this, [this] { refresh(); });
    refresh();
}

QWidget* FaultTestPage::createResults() {
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setFixedHeight(6);
    m_message->setTextInteractionFlags(Qt::TextSelectableByMouse);

    m_notes->setAccessibleName(tr("Notes"));
    m_notes->setReadOnly(true);
    m_notes->setTabChangesFocus(true);
    m_notes->setFrameShape(QFrame::NoFrame);

    auto* out = new QWidget;
    out->setBackgroundRole(QPalette::Base);
    out->setAutoFillBackground(true);
    ui::vbox(out, {16, 12, 16, 10},
             {m_headline, m_counts, m_progress, m_message, {m_grid, 1}, m_notes, {m_example, 1}, ui::Stretch{}});
    return out;
}

void FaultTestPage::showOptions() {
    auto* dialog = new FaultTestOptionsDialog(this);
    connect(dialog, &QDialog::finished, this, &FaultTestPage::refresh);
    ui::openDialog(dialog);
}

void FaultTestPage::refresh() {
    const bool isRunning = m_session->isRunning();
    const bool hasRuns = !m_session->runs().isEmpty();
    const bool isExample = m_session->example().has_value();
    const bool hasCommand = !m_command->text().trimmed().isEmpty();
    const QJsonObject& report = m_session->report();
    const QString error = report[u"error"].toString();

    if (isRunning) {
        m_run->setPlainText(tr("Cancel"));
        m_headline->setText(m_session->progress()[u"text"].toString());
    } else if (report.isEmpty()) {
        m_run->setPlainText(tr("Run", "a test"));
        m_headline->setText(tr("Find out which faults break your program"));
    } else {
        m_run->setPlainText(isExample ? tr("Run", "a test") : tr("Run again"));
        m_headline->setText(hasRuns ? headlineOf(*m_session) : tr("The program was not tested"));
    }

    m_run->setLineIcon(isRunning ? ui::Icon::Close : ui::Icon::Resume);
    m_run->setPrimary(!isRunning);
    m_run->setEnabled(isRunning || hasCommand);
    m_headline->setFont(ui::boldFont(ui::FontSize::Heading));
    m_progress->setVisible(isRunning);
    m_progress->setRange(0, m_session->progress()[u"total"].toInt(1));
    m_progress->setValue(m_session->progress()[u"done"].toInt());

    std::map<testing::FaultOutcome, int> counts;
    for (const QJsonObject& run : m_session->runs())
        if (!isLeftOut(run)) ++counts[outcomeOf(run)];
    QStringList totals;
    for (const auto& [outcome, count] : counts)
        totals << tr("%1: %2").arg(testing::outcomeTitle(outcome)).arg(count);
    m_counts->setText(totals.join(u"  ·  "));

    QStringList notes = report[u"notes"].toVariant().toStringList();
    notes << tr(
        "Each cell is one run of the program on a new cluster, with one fault. Different means that the program "
        "left different data, printed a different result or failed a check.");
    if (counts.contains(testing::FaultOutcome::Unsafe))
        notes.prepend(
            tr("Unsafe means that two instances led at the same time, or that the invariant command failed."));

    if (m_notes->toPlainText() != notes.join(u'\n')) m_notes->setPlainText(notes.join(u'\n'));
    constexpr int NoteLines = 3;
    m_notes->setFixedHeight(NoteLines * m_notes->fontMetrics().lineSpacing() +
                            qRound(m_notes->document()->documentMargin()));

    QStringList lines;
    if (!error.isEmpty()) lines << error.left(1).toUpper() + error.mid(1);
    if (!isRunning && report.isEmpty())
        lines << tr(
            "Enter the command that starts your program. It must connect to the servers in the environment variable "
            "ZOOKEEPER_HOSTS. It runs once for each pair of a request and a fault. For a service that never exits, see "
            "Options.");
    if (!isRunning && !hasRuns && !isExample)
        lines << tr("The working directory is %1.").arg(QDir(faultTestSetting(u"directory"_s)).absolutePath());
    m_message->setText(lines.join(u'\n'));
    m_message->setVisible(!lines.isEmpty());

    for (QWidget* each : std::initializer_list<QWidget*>{m_counts, m_grid, m_details})
        each->setVisible(hasRuns);
    m_notes->setVisible(hasRuns && !isExample);
    m_example->setVisible(isExample || (!isRunning && !hasRuns));
    m_equivalentBar->setVisible(hasCommand && !isExample);

    const QString line = faultTestCommandLine(faultTestSetting(u"directory"_s), faultTestArguments());
    if (m_equivalent->toPlainText() != line) m_equivalent->setPlainText(line);
}

}  // namespace qs::tabs

#include "moc_fault_test_page.cpp"
