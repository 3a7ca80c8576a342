#include "app/shell/export_command_linux.h"

#include <QEventLoop>
#include <QFileInfo>

#include "app/backend/api/branch_tree.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/common/language_manager.h"
#include "app/model/store/text.h"
#include "app/process/diagnostic.h"
#include "app/recording/recording_files.h"
#include "app/shell/exported_run.h"
#include "app/shell/theme_manager.h"
#include "app/workspaces/incidents/report_page.h"

namespace qs::shell {

using namespace Qt::StringLiterals;

namespace {

/// Returns the format and the span. If the span has no end, `to` is never().
Result<views::ExportRequest> requestFor(const cli::ExportOptions& options) {
    const std::optional<views::ExportFormat> format = views::exportFormatOf(options.outputPath);
    if (!format) return Error{options.outputPath.toStdString(), "expected .png, .svg, .pdf, .mmd or .html"};
    const bool isView = *format != views::ExportFormat::Mermaid && !options.isSequenceDiagram;
    const views::ExportRequest out{*format, !isView, options.from.value_or(VirtualTime()),
                                   options.to.value_or(VirtualTime::never())};
    if (isView && (options.from || options.to))
        return Error{{}, "a picture of the view shows one moment; use --at, or add --sequence"};
    if (!isView && options.time) return Error{{}, "this export shows a span; use --from and --to instead of --at"};
    if (!isView && !options.besideBranch.isEmpty())
        return Error{{}, "a sequence diagram shows one branch; remove --beside"};
    if (!options.incident.isEmpty()) return Error{{}, "--incident needs a file name that ends in .html"};
    if (out.from > out.to) return Error{{}, "--from must not be later than --to"};
    return out;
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
    if (options.time) out.time = options.time;
    if (options.time) out.recordSeq = 0;
    out.showsSequenceDiagram = out.showsSequenceDiagram || options.isSequenceDiagram;
    return out;
}

int runToEnd(views::ExportJob& job) {
    QEventLoop loop;
    QObject::connect(&job, &views::ExportJob::finished, &loop, [&loop](const QString& error) {
        loop.exit(error.isEmpty() ? 0 : process::failWith(error.toStdString()));
    });
    return loop.exec();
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

int exportReport(const cli::ExportOptions& options) {
    auto opened = recording::openTrace(options.inputPath);
    if (!opened) return process::failWith(opened.error().message());
    trace::Recording recording = std::move(opened).value();
    if (options.incident.isEmpty() && !recording.verdict())
        return process::failWith(options.inputPath.toStdString() + ": no test has failed; use --incident");

    const auto page = workspaces::ReportPage::read(recording, options.incident.toStdString());
    if (!page) return process::failWith(options.inputPath.toStdString() + ": " + page.error().message());
    return process::exitCodeOf(page->save(options.outputPath));
}

int exportRecording(const cli::ExportOptions& options, views::ExportRequest request, const ThemeManager& theme) {
    const std::string path = options.inputPath.toStdString();
    if (!options.branch.isEmpty() || !options.besideBranch.isEmpty())
        return process::failWith(path + ": a recording has no branches");
    auto opened = recording::openTrace(options.inputPath);
    if (!opened) return process::failWith(opened.error().message());
    trace::Recording recording = std::move(opened).value();
    if (const auto& problem = recording.problem(); problem && !recording.isUnfinished())
        process::printDiagnostic(QString::fromStdString(path + ": the recording is incomplete: " + problem->message()));
    const std::optional<trace::Verdict>& verdict = recording.verdict();

    const VirtualTime start = recording.summary(recording.firstSegment()).startTime;
    const VirtualTime end = recording.summary(recording.lastSegment()).endTime;
    request.from = std::max(request.from, start);
    request.to = options.time.value_or(std::min(request.to, end));
    if (request.from > request.to || request.to > end)
        return process::failWith(path + ": the requested time is outside the recording, which lasts from " +
                                 toString(start) + " to " + toString(end));
    auto span = readSpan(recording, request.isSequenceDiagram ? request.from : request.to, request.to);
    if (!span) return process::failWith(path + ": " + span.error().message());
    request.title = QFileInfo(options.inputPath).completeBaseName();
    ExportedRun subject(recording.header().settings, theme.theme());
    subject.run().viewState.setSequenceDiagramShown(options.isSequenceDiagram);
    HistoryUpdate update = std::move(span).value();
    if (verdict && request.to >= std::min(verdict->time, end)) update.extent.verdict = verdict;
    subject.run().apply(update);
    return runToEnd(
        subject.exportTo(options.outputPath, request, views::fixedCursorAt(subject.run().index, request.to)));
}

}  // namespace

int runExport(const cli::ExportOptions& options, const cli::DisplayOptions& display) {
    const LanguageManager language(display.language);
    ThemeManager theme;
    theme.setTheme(display.theme.isEmpty() ? u"light"_s : display.theme);
    if (options.outputPath.endsWith(u".html", Qt::CaseInsensitive)) return exportReport(options);

    const auto wanted = requestFor(options);
    if (wanted && recording::isRecordedTrace(options.inputPath)) return exportRecording(options, *wanted, theme);
    const auto file = wanted ? backend::readScenario(options.inputPath, io::PipePolicy::Allow) : wanted.error();
    const auto view = file ? viewFor(options, *file) : file.error();
    if (!view) return process::failWith(view.error().message());
    const backend::BranchTree tree(*file, view->branch);
    const VirtualTime until = options.time.value_or(wanted->to);
    const auto played = backend::playScenario(tree.runOf(view->branch), until);
    if (!played) return process::failWith(played.error().message());
    if (played->failure) return process::failWith(played->failure->message(), process::ExitRefused);
    views::ExportRequest request = *wanted;
    request.to = played->batch.endTime;
    request.title =
        file->name.text.empty() ? QFileInfo(options.inputPath).completeBaseName() : model::translated(file->name);
    if (until.isNever() && request.to < std::max(request.from, view->time.value_or(VirtualTime())))
        return process::failWith(file->file + ": the requested time is after the end of the run, at " +
                                 toString(request.to));

    ExportedRun subject(played->settings, theme.theme());
    subject.show(*file, *view, played->batch);
    if (view->besideBranch) {
        const auto other = backend::playScenario(tree.runOf(*view->besideBranch), request.to);
        if (!other) return process::failWith(other.error().message());
        if (other->failure) return process::failWith(other->failure->message(), process::ExitRefused);
        subject.showBeside(*view->besideBranch, other->batch);
    }
    const VirtualTime time = view->time.value_or(request.to);
    const Cursor cursor =
        view->recordSeq != 0 ? Cursor{time, view->recordSeq} : views::fixedCursorAt(subject.run().index, time);
    return runToEnd(subject.exportTo(options.outputPath, request, cursor));
}

}  // namespace qs::shell
