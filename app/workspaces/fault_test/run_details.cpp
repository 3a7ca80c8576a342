#include "app/workspaces/fault_test/run_details.h"

#include <QEvent>
#include <QFileInfo>
#include <QJsonArray>
#include <QPushButton>
#include <QTextBrowser>

#include "app/common/built_in_scenarios.h"
#include "app/common/plain_text.h"
#include "app/common/save_file.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/theme.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/file_dialog.h"
#include "engine/base/io/read_file.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

namespace {

QString htmlRow(const QStringList& cells, const QColor& text, const QColor& background) {
    QString out = u"<tr style='color:%1' bgcolor='%2'>"_s.arg(text.name(), background.name());
    for (const QString& cell : cells)
        out += u"<td>%1</td>"_s.arg(cell.toHtmlEscaped());
    return out + u"</tr>"_s;
}

QString htmlSection(const QString& title, const QString& rows) {
    return rows.isEmpty()
               ? rows
               : u"<p style='margin-bottom:4px'><b>%1</b></p><table width='100%' cellspacing='0' cellpadding='4'>%2</table>"_s
                     .arg(title, rows);
}

}  // namespace

RunDetails::RunDetails(FaultTestSession& session)
    : m_session(session),
      m_text(ui::named(new QTextBrowser, u"faultTestDetails"_s)),
      m_open(ui::named(new QPushButton(tr("Open recording")), u"faultTestOpen"_s)),
      m_save(ui::named(new QPushButton(tr("Save as a test...")), u"faultTestSave"_s)),
      m_accept(ui::named(new QPushButton(tr("Accept")), u"faultTestAccept"_s)) {
    m_text->setAccessibleName(tr("Selected run"));
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->viewport()->setAutoFillBackground(false);
    m_open->setToolTip(tr("Open the recording of this run at its fault"));
    m_save->setToolTip(tr("Save a scenario that fails until the program handles this fault"));
    m_accept->setToolTip(tr("Record this failure in a file, so that it no longer fails the test"));
    ui::vbox(this, {12, 10, 12, 10}, {{m_text, 1}, ui::hbox({m_open, m_save, m_accept, ui::Spacer{}})});
    m_text->setOpenLinks(false);
    connect(m_text, &QTextBrowser::anchorClicked, this,
            [this](const QUrl& lesson) { emit openRequested(builtInScenarioFile(lesson.path())); });
    connect(m_open, &QPushButton::clicked, this, &RunDetails::openRecording);
    connect(m_save, &QPushButton::clicked, this, &RunDetails::saveAsTest);
    connect(m_accept, &QPushButton::clicked, this, [this] {
        const auto file = m_session.accept(m_session.selectedRun());
        showResult(file ? tr("Added to %1. The next test will not count this failure.").arg(*file) : file);
    });
    connect(&session, &FaultTestSession::changed, this, &RunDetails::refresh);
    refresh();
}

void RunDetails::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) refresh();
}

void RunDetails::refresh() {
    const QJsonObject run = selected();
    if (m_resultRun != m_session.selectedRun()) m_result.clear();
    m_open->setEnabled(!run[u"recording"].toString().isEmpty());
    m_save->setEnabled(!run[u"scenario"].toString().isEmpty());
    m_accept->setEnabled(testing::isFailure(outcomeOf(run)) && !run[u"accepted"].toBool() && !m_session.isRunning());
    const QString html = run.isEmpty() ? tr("Select a cell to see what happened in that run.") : toHtml(run);
    if (std::exchange(m_html, html) != html) m_text->setHtml(html);
}

QString RunDetails::toHtml(const QJsonObject& run) const {
    constexpr qsizetype MaxEventLength = 48;
    const auto& theme = ui::themeOf(palette());
    const auto paragraph = [](const QString& text) { return u"<p>%1</p>"_s.arg(text.toHtmlEscaped()); };
    QString out = u"<p style='font-size:%1px'><b>%2</b></p>"_s.arg(ui::scaled(17))
                      .arg(run[u"title"].toString(testing::outcomeTitle(outcomeOf(run))).toHtmlEscaped());
    if (!m_result.isEmpty()) out += u"<div style='color:%1'>%2</div>"_s.arg(theme.accent.name(), paragraph(m_result));
    if (run.contains(u"excludedBy"))
        out += paragraph(tr("The option %1 leaves this run out.").arg(run[u"excludedBy"].toString()));
    out += paragraph(run[u"description"].toString());
    if (run[u"attempts"].toInt() > 1)
        out += paragraph(tr("It failed %1 of %2 times.").arg(run[u"failures"].toInt()).arg(run[u"attempts"].toInt()));
    if (const QString lesson = run[u"lesson"].toString(); !lesson.isEmpty())
        out += u"<p><a href='%1'>%2</a></p>"_s.arg(lesson, tr("Open the lesson about this bug and its fix"));
    QString znodes;
    for (const QJsonValue row : run[u"data"].toArray())
        znodes += htmlRow({row[u"path"].toString(), row[u"expected"].toString(), row[u"actual"].toString()}, theme.text,
                          theme.surface);
    if (!znodes.isEmpty())
        znodes.prepend(htmlRow({tr("Znode or output"), tr("Without faults"), tr("With this fault")}, theme.mutedText,
                               theme.surface));
    QString events;
    for (int number = 0; const QJsonValue row : run[u"events"].toArray()) {
        const bool isFault = number++ == run[u"faultEvent"].toInt();
        const QString client = row[u"client"] == u"program"_s ? QString() : u" (%1)"_s.arg(row[u"client"].toString());
        events += htmlRow({row[u"time"].toString(), abbreviated(row[u"event"].toString(), MaxEventLength) + client,
                           row[u"result"].toString()},
                          isFault ? theme.statusError : theme.text, isFault ? theme.errorTint : theme.surface);
    }
    QString output = run[u"output"].toString().toHtmlEscaped();
    if (!output.isEmpty())
        output = u"<tr bgcolor='%1'><td style='white-space:pre-wrap'><code>%2</code></td></tr>"_s.arg(
            theme.surface.name(), output);
    return out + htmlSection(tr("Differences"), znodes) + htmlSection(tr("Requests around the fault"), events) +
           htmlSection(tr("Program output"), output);
}

void RunDetails::openRecording() {
    if (m_open->isEnabled()) emit openRequested(m_session.absolutePath(selected().value(u"recording").toString()));
}

void RunDetails::saveAsTest() {
    constexpr std::size_t MaxScenarioBytes = std::size_t{64} << 20U;
    const QJsonObject run = selected();
    const QString source = run[u"scenario"].toString();
    const auto text = io::readFile(nativePath(m_session.absolutePath(source)), MaxScenarioBytes);
    if (!text) return showResult(text.error());
    const ui::FileRequest request{ui::FileRequest::Save, tr("Save as a test"), tr("Scenarios (*.scenario)"),
                                  QFileInfo(source).fileName(), m_session.absolutePath({})};
    ui::chooseFile(this, request, [this, run, source, text](const QString& file) {
        if (const auto error = saveFile(file, *text).failure()) return showResult(*error);
        showResult(tr("Saved. To run the test, use: %1")
                       .arg(run[u"reproduce"].toString().replace(shellCommand({source}), shellCommand({file}))));
    });
}

void RunDetails::showResult(const Result<QString>& result) {
    m_result = result ? *result : tr("Failed: %1").arg(QString::fromStdString(result.error().message()));
    m_resultRun = m_session.selectedRun();
    refresh();
}

}  // namespace qs::workspaces

#include "moc_run_details.cpp"
