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
#include "app/gui/ui/widgets/empty_state.h"
#include "app/gui/ui/widgets/notice.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/page_header.h"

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
      m_run(ui::makeCompactButton(u"faultTestRun"_s)),
      m_header(new ui::PageHeader(u"faultTest"_s)),
      m_progress(new QProgressBar),
      m_message(new ui::Notice(u"faultTestMessage"_s)),
      m_grid(new ResultGrid(*m_session)),
      m_notes(ui::named(new QPlainTextEdit, u"faultTestNotes"_s)),
      m_example(new ExamplePanel(*m_session)),
      m_details(new RunDetails(*m_session)),
      m_introduction(createIntroduction()),
      m_columns(new QSplitter),
      m_equivalent(
          new ui::CopyField(u"faultTestCommandLine"_s, tr("Equivalent command"), ui::CopyField::Mode::Labeled)) {
    ui::PageButton* options = ui::makeCompactButton(u"faultTestOptions"_s, tr("Options..."));
    m_command->setAccessibleName(tr("Command"));
    QLayout* top = ui::hbox(nullptr, {16, 6, 16, 6},
                            {ui::muted(new ui::Label(m_command->accessibleName())), {m_command, 1}, options, m_run});
    top->setSpacing(8);
    m_equivalent->setContentsMargins(16, 2, 16, 2);

    ui::addPanes(*m_columns, {{createResults(), 1}, {m_details, 1}});
    m_columns->setSizes({8400, 4400});  // Only the ratio matters.
    ui::vbox(this, ui::NoMargins, {top, {m_columns, 1}, {m_introduction, 2}, m_equivalent})->setSpacing(0);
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

    ui::followFont(this, [this] { refresh(); });
}

QWidget* FaultTestPage::createIntroduction() {
    QString text =
        tr("Enter the command that starts your program, which must connect to the servers in ZOOKEEPER_HOSTS. It runs "
           "once for each pair of a request and a fault. For a service that never exits, see Options.");
    std::function<void()> runExample = [this] { m_session->startExample(ExampleVariant::WithBug); };
    if (!canRunExample()) {
        text += u"\n\n"_s +
                tr("The example needs Python 3, but python3 was not found. Install it, and restart Quorumscope.");
        runExample = nullptr;
    }
    return ui::makeEmptyState({ui::Icon::Fault, tr("Find out which faults break your program"), text,
                               tr("Run an example: can a lock have two holders?"), u"faultTestExample"_s},
                              runExample);
}

QWidget* FaultTestPage::createResults() {
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setFixedHeight(6);

    m_notes->setAccessibleName(tr("Notes"));
    m_notes->setReadOnly(true);
    m_notes->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_notes->setTabChangesFocus(true);
    m_notes->setFrameShape(QFrame::NoFrame);

    auto* out = ui::onSurface(new QWidget);
    ui::vbox(out, {16, 16, 16, 8},
             {m_header, m_progress, m_message, {m_grid, 100}, {m_notes, 1}, {m_example, 100}, ui::Stretch{}});
    return out;
}

void FaultTestPage::showOptions() {
    auto* dialog = new FaultTestOptionsDialog(this);
    connect(dialog, &QDialog::finished, this, &FaultTestPage::refresh);
    ui::openDialog(dialog);
}

void FaultTestPage::refresh() {
    const bool isRunning = m_session->isRunning();
    const bool hasCommand = !m_command->text().trimmed().isEmpty();
    const std::optional<ExampleVariant> example = m_session->example();
    const bool hasStarted = isRunning || !m_session->runs().isEmpty() || !m_session->report().isEmpty();

    m_run->setPlainText(hasStarted && !example ? tr("Run again") : tr("Run", "a test"));
    if (isRunning) m_run->setPlainText(tr("Cancel"));
    m_run->setLineIcon(isRunning ? ui::Icon::Close : ui::Icon::Resume);
    m_run->setPrimary(!isRunning);
    m_run->setEnabled(isRunning || hasCommand);

    const QString directory = faultTestSetting(u"directory"_s);
    m_command->setToolTip(tr("The working directory is %1.").arg(QDir(directory).absolutePath()));
    m_equivalent->setText(example ? faultTestCommandLine(m_session->exampleDirectory(), exampleArguments(*example))
                                  : faultTestCommandLine(directory, faultTestArguments()));
    m_equivalent->setVisible(hasCommand || example);

    m_introduction->setVisible(!isRunning && !example && m_session->runs().isEmpty());
    m_columns->setVisible(hasStarted);
    showResults();
}

void FaultTestPage::showResults() {
    const bool isRunning = m_session->isRunning();
    const bool hasRuns = !m_session->runs().isEmpty();
    const bool isExample = m_session->example().has_value();
    const QJsonObject& report = m_session->report();

    m_progress->setVisible(isRunning);
    m_progress->setRange(0, m_session->progress()[u"total"].toInt(1));
    m_progress->setValue(m_session->progress()[u"done"].toInt());

    std::map<testing::FaultOutcome, int> counts;
    for (const QJsonObject& run : m_session->runs())
        if (!isLeftOut(run)) ++counts[outcomeOf(run)];
    QStringList totals;
    for (const auto& [outcome, count] : counts)
        totals << tr("%1: %2").arg(testing::outcomeTitle(outcome)).arg(count);

    const QString result = hasRuns ? headlineOf(*m_session) : tr("The program was not tested");
    m_header->setTexts(isRunning ? m_session->progress()[u"text"].toString() : result, totals.join(u"  ·  "));

    QStringList notes = report[u"notes"].toVariant().toStringList();
    notes << tr(
        "Each cell is one run of the program on a new cluster, with one fault. Different means that the program "
        "left different data, printed a different result or failed a check.");
    if (counts.contains(testing::FaultOutcome::Unsafe))
        notes.prepend(
            tr("Unsafe means that two instances led at the same time, or that the invariant command failed."));

    if (m_notes->toPlainText() != notes.join(u'\n')) m_notes->setPlainText(notes.join(u'\n'));
    constexpr int NoteLines = 3;
    m_notes->setMinimumHeight(NoteLines * m_notes->fontMetrics().lineSpacing() +
                              qRound(m_notes->document()->documentMargin()));

    const QString error = report[u"error"].toString();
    QStringList lines;
    if (!error.isEmpty()) lines << error.left(1).toUpper() + error.mid(1);
    if (!isRunning && !hasRuns && !isExample) lines << m_command->toolTip();
    m_message->setMessage(lines.join(u'\n'), ui::Tone::Error);

    m_grid->setVisible(hasRuns);
    m_details->setVisible(hasRuns);
    m_notes->setVisible(hasRuns && !isExample);
    m_example->setVisible(isExample);
}

}  // namespace qs::tabs

#include "moc_fault_test_page.cpp"
