#include "app/shell/export_command_linux.h"

#include <unistd.h>

#include <QEventLoop>
#include <QFileInfo>
#include <cstdio>

#include "app/backend/api/branch_tree.h"
#include "app/backend/simulator/scenario_file.h"
#include "app/common/language_manager.h"
#include "app/model/store/text.h"
#include "app/process/diagnostic.h"
#include "app/process/quit_signals.h"
#include "app/recording/recording_files.h"
#include "app/shell/exported_run.h"
#include "app/shell/theme_manager.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

bool isStillFormat(ExportFormat format) {
    return format != ExportFormat::Gif && format != ExportFormat::Html;
}

bool showsOneMoment(const ExportRequest& request) {
    return isStillFormat(request.format) && request.format != ExportFormat::Mermaid && !request.isSequenceDiagram;
}

/// Returns the format and the span. If the span has no end, `to` is never().
Result<ExportRequest> requestFor(const ExportOptions& options) {
    const std::optional<ExportFormat> format = exportFormatOf(options.outputPath);
    if (!format) return Error{options.outputPath.toStdString(), "expected .png, .svg, .pdf, .mmd, .gif or .html"};
    const ExportRequest out{*format, options.isSequenceDiagram, options.from.value_or(VirtualTime()),
                            options.to.value_or(VirtualTime::never())};
    const bool isView = showsOneMoment(out);
    if (isView && (options.from || options.to))
        return Error{{}, "a picture of the view shows one moment; use --at, or add --sequence"};
    if (!isView && options.time) return Error{{}, "this export shows a span; use --from and --to instead of --at"};
    if (!isView && isStillFormat(*format) && !options.besideBranch.isEmpty())
        return Error{{}, "a sequence diagram shows one branch; remove --beside"};
    if (out.from > out.to) return Error{{}, "--from must not be later than --to"};
    return out;
}

/// Returns the saved view, with the changes that the options ask for.
Result<scenario::SavedView> viewFor(const ExportOptions& options, const scenario::Scenario& file) {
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

/// Runs the job until it ends or the user interrupts it. Shows its progress on a terminal.
int runToEnd(ExportJob& job) {
    QEventLoop loop;
    const QuitSignals interrupts;
    const bool showsProgress = isatty(STDERR_FILENO) != 0;
    QString problem = u"the export was canceled"_s;
    QObject::connect(&job, &ExportJob::progressed, &loop, [showsProgress](int percent) {
        if (showsProgress) std::fprintf(stderr, "%3d%%\r", percent);
    });
    QObject::connect(&job, &ExportJob::finished, &loop, [&](const QString& error) {
        problem = error;
        loop.exit(ExitBadInput);
    });
    QObject::connect(&interrupts, &QuitSignals::quitRequested, &loop, [&loop] { loop.exit(ExitRefused); });
    const int failureCode = loop.exec();
    if (showsProgress) std::fputs("    \r", stderr);
    return problem.isEmpty() ? 0 : failWith(problem.toStdString(), failureCode);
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

int exportRecording(const ExportOptions& options, ExportRequest request, const ThemeManager& theme) {
    const std::string path = options.inputPath.toStdString();
    if (!options.branch.isEmpty() || !options.besideBranch.isEmpty())
        return failWith(path + ": a recording has no branches");
    auto opened = openTrace(options.inputPath);
    if (!opened) return failWith(opened.error().message());
    trace::Recording recording = std::move(opened).value();
    if (const auto& problem = recording.problem(); problem && !recording.isUnfinished())
        printDiagnostic(QString::fromStdString(path + ": the recording is incomplete: " + problem->message()));
    const VirtualTime start = recording.summary(recording.firstSegment()).startTime;
    const VirtualTime end = recording.summary(recording.lastSegment()).endTime;
    request.from = std::max(request.from, start);
    request.to = options.time.value_or(std::min(request.to, end));
    if (request.from > request.to || request.to > end)
        return failWith(path + ": the requested time is outside the recording, which lasts from " + toString(start) +
                        " to " + toString(end));
    const auto span = readSpan(recording, showsOneMoment(request) ? request.to : request.from, request.to);
    if (!span) return failWith(path + ": " + span.error().message());
    request.title = QFileInfo(options.inputPath).completeBaseName();
    const auto subject = std::make_shared<ExportedRun>(recording.header().settings, theme.theme());
    subject->run().viewState.setSequenceDiagramShown(options.isSequenceDiagram);
    subject->run().apply(*span);
    return runToEnd(*subject->exportTo(options.outputPath, request, fixedCursorAt(subject->run().index, request.to)));
}

}  // namespace

int runExport(const ExportOptions& options, const DisplayOptions& display) {
    const LanguageManager language(display.language);
    ThemeManager theme;
    theme.setTheme(display.theme.isEmpty() ? u"light"_s : display.theme);
    const auto wanted = requestFor(options);
    if (wanted && isRecordedTrace(options.inputPath)) return exportRecording(options, *wanted, theme);
    const auto file = wanted ? readScenario(options.inputPath, io::PipePolicy::Allow) : wanted.error();
    const auto view = file ? viewFor(options, *file) : file.error();
    if (!view) return failWith(view.error().message());
    const bool selectsPart = options.from || options.to || options.isSequenceDiagram || !options.branch.isEmpty() ||
                             !options.besideBranch.isEmpty();
    if (wanted->format == ExportFormat::Html && isLesson(*file) && !selectsPart) {
        const auto job = exportLessonPage(*file, theme.theme(), options.outputPath);
        return job ? runToEnd(**job) : failWith(job.error().message(), ExitRefused);
    }
    const BranchTree tree(*file, view->branch);
    const VirtualTime until = options.time.value_or(wanted->to);
    const auto played = playScenario(tree.runOf(view->branch), until);
    if (!played) return failWith(played.error().message());
    if (played->failure) return failWith(played->failure->message(), ExitRefused);
    ExportRequest request = *wanted;
    request.to = played->batch.endTime;
    request.title = file->name.text.empty() ? QFileInfo(options.inputPath).completeBaseName() : translated(file->name);
    if (until.isNever() && request.to < std::max(request.from, view->time.value_or(VirtualTime())))
        return failWith(file->file + ": the requested time is after the end of the run, at " + toString(request.to));

    const auto subject = std::make_shared<ExportedRun>(played->settings, theme.theme());
    subject->show(*file, *view, played->batch);
    if (view->besideBranch) {
        const auto other = playScenario(tree.runOf(*view->besideBranch), request.to);
        if (!other) return failWith(other.error().message());
        if (other->failure) return failWith(other->failure->message(), ExitRefused);
        subject->showBeside(*view->besideBranch, other->batch);
    }
    const VirtualTime time = view->time.value_or(request.to);
    const Cursor cursor =
        view->recordSeq != 0 ? Cursor{time, view->recordSeq} : fixedCursorAt(subject->run().index, time);
    return runToEnd(*subject->exportTo(options.outputPath, request, cursor));
}

}  // namespace qs::app
