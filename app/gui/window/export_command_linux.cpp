#include "app/gui/window/export_command_linux.h"

#include <QEventLoop>
#include <QFileInfo>

#include "app/backend/api/branch_tree.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/cli/recorded_span.h"
#include "app/common/process/diagnostic.h"
#include "app/common/save_file.h"
#include "app/common/strings/language_manager.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/debug/incidents/report_page.h"
#include "app/gui/tabs/learn/worksheet.h"
#include "app/gui/views/export/export_job.h"
#include "app/gui/window/branch_controller.h"
#include "app/gui/window/snapshot_window.h"
#include "app/gui/window/theme_manager.h"
#include "app/model/run/branch_comparison.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

/// A run that is played only to be exported, and the state of its views.
class ExportedRun {
public:
    ExportedRun(const trace::EnsembleSettings& settings, const Theme& theme) : m_run(settings) {
        m_live.setAppearance({theme, false});
        QObject::connect(&m_run.viewState, &model::ViewState::cursorChanged, &m_run.index,
                         [this] { m_run.seekToCursor(); });
    }

    void show(const HistoryUpdate& records) { m_run.apply(records); }

    /// Shows `trace`, which is that of the view's branch of `file`, and the protocol that the view compares it with.
    void show(const scenario::Scenario& file, const scenario::SavedView& view, const trace::Batch& trace) {
        m_live.branches().setBranches(namedHeadersOf(backend::BranchTree(file, view.branch)), view.branch, false);
        m_run.viewState.setSequenceDiagramShown(view.showsSequenceDiagram);
        m_run.viewState.displayZnode(toQString(view.znode));
        m_run.append(trace);
        if (!view.rival || view.besideBranch) return;

        const simulator::SimulatorConfig config = scenario::withProtocol(file.config, *view.rival);
        m_live.branches().setProtocols({{file.config.protocol, file.config.variant}});
        auto& rival = m_comparison.emplace(m_run, m_live, *view.rival, simulator::Simulator(config).ensembleSettings());
        rival.context().run.append(backend::repeatCommands(
            trace, m_run.index.tables(), config, std::bind_front(&model::BranchComparison::noteRefusal, &rival)));
        m_live.branches().setComparison(&rival);
    }

    void showBeside(std::size_t branch, const trace::Batch& trace) {
        m_comparison.emplace(m_run, m_live, branch).context().run.append(trace);
        m_live.branches().setComparison(&*m_comparison);
    }

    /// Writes the file, and returns the exit code. Requires: the run has the records of the span.
    int save(const QString& path, const views::ExportRequest& request, const Cursor& cursor) {
        const model::ViewContext context{m_run, m_sink, m_live};
        views::Slide slide(context);
        m_run.viewState.setCursor(cursor.recordSeq != 0 ? cursor : views::fixedCursorAt(m_run.index, cursor.time));

        QEventLoop loop;
        views::ExportJob job(context, slide, request, path);
        QObject::connect(&job, &views::ExportJob::finished, &loop, [&loop](const QString& error) {
            loop.exit(error.isEmpty() ? 0 : process::failWith(error.toStdString()));
        });
        return loop.exec();
    }

private:
    model::Run m_run;
    model::LiveStatus m_live;
    model::ReadOnlySink m_sink;
    std::optional<model::BranchComparison> m_comparison;
};

views::ExportRequest requestFor(const cli::ExportOptions& options, VirtualTime from, VirtualTime to) {
    return {.format = views::exportFormatOf(options.outputPath).value(),
            .isSequenceDiagram = options.content == cli::ExportContent::SequenceDiagram,
            .from = from,
            .to = to,
            .title = QFileInfo(options.source).completeBaseName()};
}

/// Returns the saved view, with the changes that the options ask for.
Result<scenario::SavedView> viewFor(const cli::ExportOptions& options, const scenario::Scenario& file) {
    for (const QString& name : {options.branch, options.besideBranch}) {
        if (name.isEmpty() || scenario::findBranch(file.branches, name.toStdString())) continue;

        std::string known;
        for (const BranchHeader& each : file.branches)
            known += (known.empty() ? "; the branches are " : ", ") + scenario::formatQuotedText({each.name.text});
        return Error{file.file, "no such branch: " + name.toStdString() + known};
    }

    scenario::SavedView out = file.view.value_or(scenario::SavedView());
    if (!options.branch.isEmpty()) out = {*scenario::findBranch(file.branches, options.branch.toStdString())};
    if (!options.besideBranch.isEmpty())
        out.besideBranch = scenario::findBranch(file.branches, options.besideBranch.toStdString());
    if (out.besideBranch == out.branch) return Error{{}, "a branch cannot be shown beside itself"};

    if (!options.at.isEmpty()) {
        out.time = parseDuration(options.at.toStdString());
        out.recordSeq = 0;
    }
    return out;
}

/// Reads the segments from `from` to `to`, and the one before them for context.
Result<HistoryUpdate> readSpan(trace::Recording& recording, VirtualTime from, VirtualTime to) {
    constexpr std::size_t MaxBytes = std::size_t{1} << 30U;
    const std::size_t first = std::max(recording.segmentAt(from), recording.firstSegment() + 1) - 1;
    const std::size_t last = recording.segmentAt(to);

    trace::TraceWindow probe(recording, first);
    for (std::size_t segment = first; segment <= last && !probe.error(); ++segment) {
        (void)probe.read(SIZE_MAX, segment);
        if (probe.estimatedBytes() > MaxBytes && segment > first + 2)
            return Error{{}, "the span is too long; select a part of it with --from and --to"};
    }
    if (probe.error()) return *probe.error();

    HistoryUpdate out;
    static_cast<trace::WindowPart&>(out) = trace::TraceWindow(recording, first).read(SIZE_MAX, last);
    const trace::SegmentSummary& end = recording.summary(last);
    out.extent = {out.checkpoint->lastSeq + 1,   end.lastSeq, out.checkpoint->time, end.endTime, nullptr, end,
                  recording.header().startUnixMs};
    out.batch.violations = recording.violations();
    out.batch.checkerStatuses = recording.progress().checkerStatuses;
    return out;
}

int exportBugReport(const cli::ExportOptions& options, trace::Recording& recording) {
    const std::string source = options.source.toStdString();
    if (options.incident.isEmpty() && !recording.verdict())
        return process::failWith(source + ": a page for a bug report requires a failed test or --incident");

    const auto page = tabs::ReportPage::read(recording, options.incident.toStdString());
    if (!page) return process::failWith(source + ": " + page.error().message());
    return process::exitCodeOf(page->save(options.outputPath));
}

int exportRecording(const cli::ExportOptions& options, const Theme& theme) {
    const auto span = cli::findRecordedSpan(options);
    if (!span) return process::failWith(span.error().message());

    const std::string source = options.source.toStdString();
    trace::Recording& recording = *span->recording;
    if (const auto& problem = recording.problem(); problem && !recording.isUnfinished())
        process::printDiagnostic(toQString(source + ": the recording is incomplete: " + problem->message()));
    if (options.content == cli::ExportContent::BugReport) return exportBugReport(options, recording);

    const views::ExportRequest request = requestFor(options, span->from, span->to);
    auto records = readSpan(recording, request.isSequenceDiagram ? request.from : request.to, request.to);
    if (!records) return process::failWith(source + ": " + records.error().message());

    HistoryUpdate update = std::move(records).value();
    const std::optional<trace::Verdict>& verdict = recording.verdict();
    const VirtualTime end = recording.summary(recording.lastSegment()).endTime;
    if (verdict && request.to >= std::min(verdict->time, end)) update.extent.verdict = verdict;

    ExportedRun subject(recording.header().settings, theme);
    subject.show(update);
    return subject.save(options.outputPath, request, {request.to});
}

int exportScenario(const cli::ExportOptions& options, const scenario::Scenario& file, const Theme& theme) {
    const auto view = viewFor(options, file);
    if (!view) return process::failWith(view.error().message());

    const VirtualTime from = parseDuration(options.from.toStdString()).value_or(VirtualTime());
    const VirtualTime until =
        parseDuration((options.at.isEmpty() ? options.to : options.at).toStdString()).value_or(VirtualTime::never());
    if (from > until) return process::failWith("--from must not be later than --to");

    const backend::BranchTree tree(file, view->branch);
    const auto played = backend::playScenario(tree.runOf(view->branch), until);
    if (!played) return process::failWith(played.error().message());
    if (played->failure) return process::failWith(played->failure->message(), process::ExitRefused);

    views::ExportRequest request = requestFor(options, from, played->batch.endTime);
    if (!file.name.text.empty()) request.title = translated(file.name);
    if (until.isNever() && request.to < std::max(from, view->time.value_or(VirtualTime())))
        return process::failWith(file.file + ": the requested time is after the end of the run, at " +
                                 toString(request.to));

    ExportedRun subject(played->settings, theme);
    subject.show(file, *view, played->batch);
    if (view->besideBranch) {
        const auto other = backend::playScenario(tree.runOf(*view->besideBranch), request.to);
        if (!other) return process::failWith(other.error().message());
        if (other->failure) return process::failWith(other->failure->message(), process::ExitRefused);
        subject.showBeside(*view->besideBranch, other->batch);
    }

    return subject.save(options.outputPath, request, {view->time.value_or(request.to), view->recordSeq});
}

int exportWorksheet(const scenario::Scenario& lesson, const QString& path) {
    if (!backend::isLesson(lesson))
        return process::failWith(lesson.file + ": cannot create a worksheet because the scenario has no questions");

    QTextDocument document;
    const Result<void> built = tabs::buildWorksheet(lesson, document);
    if (!built) return process::failWith(built.error().message(), process::ExitRefused);
    return process::exitCodeOf(tabs::savePdf(document, translated(lesson.name), path));
}

/// No display, clock or thread is involved, so the image is reproducible.
int exportWindow(const cli::ExportOptions& options, const cli::DisplayOptions& display) {
    const VirtualTime time = parseDuration(options.at.toStdString()).value();
    const auto scene =
        SnapshotWindow::open({options.source, time, display.theme, display.language, options.windowSize});
    if (!scene) return process::failWith(scene.error().message());
    if (const auto& failure = (*scene)->failure()) return process::failWith(failure->message(), process::ExitRefused);

    const QPixmap image = (*scene)->window().grab();
    return process::exitCodeOf(saveFile(options.outputPath, [&image](QIODevice& out) { image.save(&out, "PNG"); }));
}

}  // namespace

int runExport(const cli::ExportOptions& options, const cli::DisplayOptions& display) {
    if (options.content == cli::ExportContent::Window) return exportWindow(options, display);

    const LanguageManager language(display.language);
    const bool isWorksheet = options.content == cli::ExportContent::Worksheet;
    ThemeManager theme;
    theme.setTheme(isWorksheet || display.theme.isEmpty() ? u"light"_s : display.theme);
    if (options.sourceKind != cli::ExportSourceKind::Scenario) return exportRecording(options, theme.theme());

    const auto file = backend::readScenario(options.source, io::PipePolicy::Allow);
    if (!file) return process::failWith(file.error().message());
    return isWorksheet ? exportWorksheet(*file, options.outputPath) : exportScenario(options, *file, theme.theme());
}

}  // namespace qs::window
