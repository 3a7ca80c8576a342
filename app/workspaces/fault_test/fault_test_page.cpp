#include "app/workspaces/fault_test/fault_test_page.h"

#include <QCheckBox>
#include <QDialog>
#include <QDialogButtonBox>
#include <QDir>
#include <QFormLayout>
#include <QJsonArray>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QSplitter>

#include "app/common/plain_text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/code_snippet_box.h"
#include "app/ui/widgets/file_dialog.h"
#include "app/ui/widgets/page_button.h"
#include "app/workspaces/fault_test/result_grid.h"
#include "app/workspaces/fault_test/run_details.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

namespace {

/// Creates a field that saves each change at once.
QLineEdit* settingField(const QString& name, const QString& placeholder) {
    auto* field = ui::named(new QLineEdit(faultTestSetting(name)), u"faultTest-"_s + name);
    field->setPlaceholderText(placeholder);
    QObject::connect(field, &QLineEdit::textChanged, [name](const QString& text) { setFaultTestSetting(name, text); });
    return field;
}

QWidget* faultChoices() {
    auto* out = new QWidget;
    auto* grid = new QGridLayout(out);
    grid->setContentsMargins(ui::NoMargins);
    const QString saved = faultTestSetting(u"faults"_s);
    for (const RequestFault fault : AllRequestFaults) {
        auto* box = ui::named(new QCheckBox(testing::faultTitle(fault)), QString::fromUtf8(toString(fault)));
        box->setChecked(saved.isEmpty() || saved.contains(box->objectName()));
        grid->addWidget(box, grid->count() / 2, grid->count() % 2);
        QObject::connect(box, &QCheckBox::clicked, [out, box] {
            QStringList chosen;
            for (const QCheckBox* each : out->findChildren<QCheckBox*>())
                if (each->isChecked()) chosen << each->objectName();
            if (chosen.isEmpty()) return box->setChecked(true);
            setFaultTestSetting(u"faults"_s,
                                chosen.size() == std::ssize(AllRequestFaults) ? QString() : chosen.join(u','));
        });
    }
    return out;
}

}  // namespace

FaultTestPage::FaultTestPage(std::shared_ptr<FaultTestSession> session)
    : m_session(std::move(session)),
      m_command(settingField(u"command"_s, u"python3 worker.py"_s)),
      m_run(ui::named(new ui::PageButton({}), u"faultTestRun"_s)),
      m_headline(ui::named(new ui::Label, u"faultTestHeadline"_s)),
      m_counts(ui::muted(ui::wrappingLabel(nullptr))),
      m_progress(new QProgressBar),
      m_message(ui::named(ui::wrappingLabel(nullptr), u"faultTestMessage"_s)),
      m_grid(new ResultGrid(*m_session)),
      m_notes(ui::named(new QPlainTextEdit, u"faultTestNotes"_s)),
      m_details(new RunDetails(*m_session)),
      m_equivalent(ui::named(new ui::CodeSnippetBox, u"faultTestCommandLine"_s)) {
    auto* options = ui::named(new QPushButton(tr("Options...")), u"faultTestOptions"_s);
    m_command->setAccessibleName(tr("Command"));
    m_equivalent->setAccessibleName(tr("Equivalent command"));
    m_run->setCompact(true);
    QLayout* top = ui::hbox({ui::muted(new ui::Label(m_command->accessibleName())), {m_command, 1}, options, m_run});
    top->setContentsMargins(16, 6, 16, 6);
    top->setSpacing(12);
    QLayout* bottom = ui::hbox({ui::muted(new ui::Label(m_equivalent->accessibleName())),
                                {m_equivalent, 1},
                                m_equivalent->makeCopyButton(tr("Copy the command"))});
    bottom->setContentsMargins(16, 6, 16, 6);
    bottom->setSpacing(12);
    auto* columns = new QSplitter;
    columns->setHandleWidth(4);
    ui::addPanes(*columns, {{createResults(), 1}, {m_details, 1}});
    columns->setSizes({8400, 4400});
    ui::vbox(this, ui::NoMargins, {top, {columns, 1}, bottom})->setSpacing(0);
    setFocusProxy(m_command);
    connect(options, &QPushButton::clicked, this, &FaultTestPage::showOptions);
    connect(m_run, &QPushButton::clicked, this, [this] {
        if (m_session->isRunning()) {
            m_session->cancel();
        } else {
            m_session->start();
        }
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
    ui::vbox(out, {16, 12, 16, 10}, {m_headline, m_counts, m_progress, m_message, {m_grid, 1}, m_notes, ui::Spacer{}});
    return out;
}

void FaultTestPage::showOptions() {
    auto* dialog = ui::named(new QDialog(this), u"faultTestOptionsDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Fault test options"));
    dialog->setMinimumWidth(ui::scaled(700));
    auto* form = new QFormLayout(dialog);
    QLineEdit* directory = settingField(u"directory"_s, QDir::currentPath());
    directory->setAccessibleName(tr("Working directory"));
    auto* browse = new QPushButton(tr("Browse..."));
    browse->setAutoDefault(false);
    connect(browse, &QPushButton::clicked, directory, [directory] {
        ui::chooseFile(directory, {ui::FileRequest::Directory, directory->accessibleName()},
                       std::bind_front(&QLineEdit::setText, directory));
    });
    form->addRow(directory->accessibleName(), ui::hbox({{directory, 1}, browse}));
    form->addRow(tr("Faults"), faultChoices());
    // The messages of the command refer to the options by name.
    const auto addOption = [form](const QString& title, const QString& name, const QString& placeholder) {
        form->addRow(u"%1 (--%2)"_s.arg(title, name), settingField(name, placeholder));
    };
    addOption(tr("Only these requests"), u"only"_s, tr("An operation or a path, such as /lock/*"));
    addOption(tr("Service znode"), u"znode"_s, tr("For a service: a znode that exists while it works"));
    addOption(tr("Ready command"), u"ready"_s, tr("For a service: a command that succeeds while it works"));
    addOption(tr("Workload command"), u"workload"_s, tr("For a service: a command that uses it"));
    addOption(tr("Observation time"), u"observe"_s, tr("For a service: 12s, or the length of its slowest loop"));
    addOption(tr("Check command"), u"check"_s, tr("A command that must succeed after each run"));
    addOption(tr("Ignored znodes"), u"ignore"_s, tr("A path that is not compared"));
    addOption(tr("Ignored output"), u"ignore-output"_s, tr("Lines that are not compared, such as worker *"));
    addOption(tr("Total time"), u"max-time"_s, tr("Unlimited, or a time such as 10m"));
    addOption(tr("Time limit per run"), u"timeout"_s, tr("Automatic, or a time such as 90s"));
    addOption(tr("Session timeout"), u"session-timeout"_s, tr("4s, or unlimited for a service"));
    addOption(tr("Accepted findings"), u"accepted"_s, tr("A file name"));
    auto* allowErrors = new QCheckBox(tr("Allow the program to exit with an error"));
    allowErrors->setChecked(!faultTestSetting(u"allow-errors"_s).isEmpty());
    connect(allowErrors, &QCheckBox::toggled,
            [](bool on) { setFaultTestSetting(u"allow-errors"_s, on ? u"true"_s : QString()); });
    form->addRow(QString(), allowErrors);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    form->addRow(buttons);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    connect(dialog, &QDialog::finished, this, &FaultTestPage::refresh);
    dialog->open();
}

void FaultTestPage::refresh() {
    const bool isRunning = m_session->isRunning();
    const bool hasRuns = !m_session->runs().isEmpty();
    const QJsonObject& report = m_session->report();
    const QString error = report[u"error"].toString();

    if (isRunning) {
        m_run->setPlainText(tr("Cancel"));
        m_headline->setText(m_session->progress()[u"text"].toString());
    } else if (report.isEmpty()) {
        m_run->setPlainText(tr("Run", "a test"));
        m_headline->setText(tr("Find out which faults break your program"));
    } else {
        m_run->setPlainText(tr("Run again"));
        m_headline->setText(hasRuns ? report[u"summary"].toString() : tr("The program was not tested"));
    }

    m_run->setLineIcon(isRunning ? ui::Icon::Close : ui::Icon::Resume);
    m_run->setPrimary(!isRunning);
    m_run->setEnabled(isRunning || !m_command->text().trimmed().isEmpty());
    m_headline->setFont(ui::uiFont(ui::FontSize::Heading, true));
    m_progress->setVisible(isRunning);
    m_progress->setRange(0, m_session->progress()[u"total"].toInt(1));
    m_progress->setValue(m_session->progress()[u"done"].toInt());
    std::map<testing::FaultOutcome, int> counts;
    for (const QJsonObject& run : m_session->runs())
        ++counts[outcomeOf(run)];
    QStringList totals;
    for (const auto& [outcome, count] : counts)
        totals << tr("%1: %2").arg(testing::outcomeTitle(outcome)).arg(count);
    m_counts->setText(totals.join(u"  ·  "));

    QStringList notes = report[u"notes"].toVariant().toStringList();
    notes << tr(
        "Each cell is one run of the program on a new cluster, with one fault. Different means that the program "
        "left different data, printed a different result or failed a check.");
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
    if (!isRunning && !hasRuns)
        lines << tr("The working directory is %1.").arg(QDir(faultTestSetting(u"directory"_s)).absolutePath());
    m_message->setText(lines.join(u'\n'));
    m_message->setVisible(!lines.isEmpty());
    for (QWidget* each : std::initializer_list<QWidget*>{m_counts, m_grid, m_notes, m_details})
        each->setVisible(hasRuns);
    const QString directory = faultTestSetting(u"directory"_s);
    const QString line = (directory.isEmpty() ? directory : shellCommand({u"cd"_s, directory}) + u" && "_s) +
                         u"quorumscope "_s + shellCommand(faultTestArguments());
    if (m_equivalent->toPlainText() != line) m_equivalent->setPlainText(line);
}

}  // namespace qs::workspaces

#include "moc_fault_test_page.cpp"
