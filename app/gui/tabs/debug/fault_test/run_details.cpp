#include "app/gui/tabs/debug/fault_test/run_details.h"

#include <QAbstractTextDocumentLayout>
#include <QEvent>
#include <QFileInfo>
#include <QJsonArray>
#include <QPushButton>
#include <QTextBrowser>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/common/save_file.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/debug/fault_test/lane_view.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/gui/ui/widgets/stable_scroll_area.h"
#include "engine/base/io/read_text.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

QString htmlRow(const QStringList& cells, const QColor& text, const QColor& background) {
    QString out = u"<tr style='color:%1' bgcolor='%2'>"_s.arg(text.name(), background.name());
    for (const QString& cell : cells)
        out += u"<td>%1</td>"_s.arg(cell.toHtmlEscaped());
    return out + u"</tr>"_s;
}

QString htmlSection(const QString& title, const QString& rows) {
    if (rows.isEmpty()) return {};
    return u"<p style='margin-bottom:4px'><b>%1</b></p><table width='100%' cellspacing='0' cellpadding='4'>%2</table>"_s
        .arg(title, rows);
}

/// Returns a link with the title that the Learn tab shows, or an empty string if there is no such lesson.
QString lessonLink(const QString& name) {
    const auto lesson = backend::readScenario(builtInScenarioFile(name));
    if (!lesson) return {};

    const QString text = RunDetails::tr("Open the lesson: %1").arg(translated(lesson->question));
    return u"<p><a href='%1'>%2</a></p>"_s.arg(name, text.toHtmlEscaped());
}

/// Creates a view that is as tall as its text, so that it can scroll together with other widgets.
QTextBrowser* createTextBlock(const QString& name, const QString& accessibleName) {
    auto* out = ui::named(new QTextBrowser, name);
    out->setAccessibleName(accessibleName);
    out->setFrameShape(QFrame::NoFrame);
    out->viewport()->setAutoFillBackground(false);
    out->setOpenLinks(false);

    out->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    out->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    out->document()->setDocumentMargin(0);

    QObject::connect(out->document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, out,
                     [out](const QSizeF& size) { out->setFixedHeight(qCeil(size.height())); });
    return out;
}

/// Keeps the selection unless the text has changed.
void showHtml(QTextBrowser& view, const QString& html) {
    constexpr const char* Property = "shownHtml";
    if (view.property(Property) == html) return;

    view.setProperty(Property, html);
    view.setHtml(html);
}

}  // namespace

RunDetails::RunDetails(FaultTestSession& session)
    : m_session(session),
      m_summary(createTextBlock(u"faultTestDetails"_s, tr("Selected run"))),
      m_lanes(ui::named(new LaneView, u"faultTestLanes"_s)),
      m_evidence(createTextBlock(u"faultTestEvidence"_s, tr("Details of the selected run"))),
      m_open(ui::named(new QPushButton(tr("Open recording")), u"faultTestOpen"_s)),
      m_save(ui::named(new QPushButton(tr("Save as a test...")), u"faultTestSave"_s)),
      m_accept(ui::named(new QPushButton(tr("Accept")), u"faultTestAccept"_s)) {
    m_open->setToolTip(tr("Open the recording of this run at its fault"));
    m_save->setToolTip(tr("Save a scenario that fails until the program handles this fault"));
    m_accept->setToolTip(tr("Record this failure in a file, so that it no longer fails the test"));

    auto* content = new QWidget;
    ui::vbox(content, {0, 2, 4, 0}, {m_summary, m_lanes, m_evidence, ui::Stretch{1}})->setSpacing(12);
    auto* scrollArea = new ui::StableScrollArea;
    scrollArea->setAccessibleName(m_summary->accessibleName());
    scrollArea->setFocusPolicy(Qt::TabFocus);
    scrollArea->setWidget(content);
    ui::vbox(this, {12, 10, 4, 10}, {{scrollArea, 1}, ui::hbox({m_open, m_save, m_accept, ui::Stretch{}})});

    connect(m_summary, &QTextBrowser::anchorClicked, this,
            [this](const QUrl& lesson) { emit openRequested(builtInScenarioFile(lesson.path())); });
    connect(m_open, &QPushButton::clicked, this, &RunDetails::openRecording);
    connect(m_save, &QPushButton::clicked, this, &RunDetails::saveAsTest);
    connect(m_accept, &QPushButton::clicked, this, [this] {
        const auto file = m_session.accept(m_session.selectedRun());
        showResult(file ? tr("Added to %1. The next test will not count this failure.").arg(*file) : file);
    });
    connect(&session, &FaultTestSession::changed, this, &RunDetails::refresh);
    refresh();
    ui::onStyleChange(this, [this] { refresh(); });
}

void RunDetails::refresh() {
    const QJsonObject run = selected();
    if (m_resultRun != m_session.selectedRun()) m_result.clear();
    m_open->setEnabled(!run[u"recording"].toString().isEmpty());

    // The files of the example are temporary.
    const bool isOwnTest = !m_session.example();
    m_save->setEnabled(isOwnTest && !run[u"scenario"].toString().isEmpty());
    m_accept->setEnabled(isOwnTest && isOpenFailure(run) && !m_session.isRunning());

    showHtml(*m_summary, run.isEmpty() ? tr("Select a cell to see what happened in that run.") : summaryOf(run));
    m_lanes->setLanes(testing::Lanes::fromJson(run[u"lanes"]));
    m_lanes->setVisible(run[u"lanes"].isObject());

    const QString evidence = evidenceOf(run);
    showHtml(*m_evidence, evidence);
    m_evidence->setVisible(!evidence.isEmpty());
}

QString RunDetails::summaryOf(const QJsonObject& run) const {
    const auto& theme = ui::themeOf(palette());
    const auto paragraph = [](const QString& text) { return u"<p>%1</p>"_s.arg(text.toHtmlEscaped()); };

    QString out = u"<p style='font-size:%1px'><b>%2</b></p>"_s.arg(ui::scaled(17))
                      .arg(run[u"title"].toString(testing::outcomeTitle(outcomeOf(run))).toHtmlEscaped());
    if (!m_result.isEmpty()) out += u"<div style='color:%1'>%2</div>"_s.arg(theme.accent.name(), paragraph(m_result));
    if (run.contains(u"excludedBy"))
        out += paragraph(tr("The option %1 leaves this run out.").arg(run[u"excludedBy"].toString()));

    QStringList sentences{run[u"description"].toString()};
    if (run[u"attempts"].toInt() > 1)
        sentences << tr("It failed %1 of %2 times.").arg(run[u"failures"].toInt()).arg(run[u"attempts"].toInt());
    return out + paragraph(joinSentences(sentences)) + lessonLink(run[u"lesson"].toString());
}

QString RunDetails::evidenceOf(const QJsonObject& run) const {
    constexpr qsizetype MaxEventLength = 48;
    const auto& theme = ui::themeOf(palette());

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

    return htmlSection(tr("Differences"), znodes) + htmlSection(tr("Requests around the fault"), events) +
           htmlSection(tr("Program output"), output);
}

void RunDetails::openRecording() {
    if (m_open->isEnabled()) emit openRequested(m_session.absolutePath(selected().value(u"recording").toString()));
}

void RunDetails::saveAsTest() {
    constexpr std::size_t MaxScenarioBytes = 64UZ << 20U;
    const QJsonObject run = selected();
    const QString source = run[u"scenario"].toString();
    const auto text = io::readText(nativePath(m_session.absolutePath(source)), MaxScenarioBytes);
    if (!text) return showResult(text.error());

    const ui::FileRequest request{ui::FileRequest::Save, tr("Save as a test"), tr("Scenarios (*.scenario)"),
                                  QFileInfo(source).fileName(), m_session.absolutePath({})};
    ui::chooseFile(this, request, [this, run, source, text](const QString& file) {
        // The steps can quote the value of a protected znode.
        if (const auto error = saveFile(file, *text, io::FileAccess::OwnerOnly).failure()) return showResult(*error);
        showResult(tr("Saved. To run the test, use: %1")
                       .arg(run[u"reproduce"].toString().replace(shellCommand({source}), shellCommand({file}))));
    });
}

void RunDetails::showResult(const Result<QString>& result) {
    m_result = result ? *result : tr("Failed: %1").arg(toQString(result.error().message()));
    m_resultRun = m_session.selectedRun();
    refresh();
}

}  // namespace qs::tabs

#include "moc_run_details.cpp"
