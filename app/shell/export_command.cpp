#include "app/shell/export_command.h"

#include <unistd.h>

#include <QEventLoop>
#include <QFileInfo>
#include <cstdio>

#include "app/backend/simulator/scenario_file.h"
#include "app/cli/diagnostic.h"
#include "app/cli/quit_signals.h"
#include "app/model/run/branch_comparison.h"
#include "app/model/store/text.h"
#include "app/shell/branch_controller.h"
#include "app/shell/language_manager.h"
#include "app/shell/theme_manager.h"
#include "app/views/run/export/export_job.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

/// Returns the format and the span. If the span has no end, `to` is never().
Result<ExportRequest> requestFor(const CommandLineOptions& options) {
    const std::optional<ExportFormat> format = exportFormatOf(options.exportPath);
    if (!format) return Error{options.exportPath.toStdString(), "expected .png, .svg, .pdf, .mmd, .gif or .html"};
    const ExportRequest out{*format, options.exportsSequenceDiagram, options.exportFrom.value_or(VirtualTime()),
                            options.exportTo.value_or(VirtualTime::never())};
    const bool isStill = *format != ExportFormat::Gif && *format != ExportFormat::Html;
    const bool isView = isStill && *format != ExportFormat::Mermaid && !out.isSequenceDiagram;
    if (isView && (options.exportFrom || options.exportTo))
        return Error{{}, "a picture of the view shows one moment; use --at, or add --sequence"};
    if (!isView && options.exportTime)
        return Error{{}, "this export shows a span; use --from and --to instead of --at"};
    if (!isView && isStill && !options.besideBranch.isEmpty())
        return Error{{}, "a sequence diagram shows one branch; remove --beside"};
    if (out.from > out.to) return Error{{}, "--from must not be later than --to"};
    return out;
}

/// Returns the saved view, with the changes that the options ask for.
Result<scenario::SavedView> viewFor(const CommandLineOptions& options, const scenario::Scenario& file) {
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
    if (options.exportTime) out.time = options.exportTime;
    if (options.exportTime) out.recordSeq = 0;
    out.showsSequenceDiagram = out.showsSequenceDiagram || options.exportsSequenceDiagram;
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

}  // namespace

int runExport(const CommandLineOptions& options) {
    const LanguageManager language(options.language);
    ThemeManager theme;
    theme.setTheme(options.theme.isEmpty() ? u"light"_s : options.theme);
    const auto wanted = requestFor(options);
    const auto file = wanted ? readScenario(options.scenarioPath, io::PipePolicy::Allow) : wanted.error();
    const auto view = file ? viewFor(options, *file) : file.error();
    if (!view) return failWith(view.error().message());
    const BranchTree tree(*file, view->branch);
    const VirtualTime until = options.exportTime.value_or(wanted->to);
    const auto played = playScenario(tree.runOf(view->branch), until);
    if (!played) return failWith(played.error().message());
    if (played->failure) return failWith(played->failure->message(), ExitRefused);
    ExportRequest request = *wanted;
    request.to = played->batch.endTime;
    request.title =
        file->name.text.empty() ? QFileInfo(options.scenarioPath).completeBaseName() : translated(file->name);
    if (until.isNever() && request.to < std::max(request.from, view->time.value_or(VirtualTime())))
        return failWith(file->file + ": the requested time is after the end of the run, at " + toString(request.to));

    Run run(played->settings);
    LiveStatus live;
    ReadOnlySink sink;
    live.setAppearance({theme.theme(), false});
    live.branches().setBranches(namedHeadersOf(tree), tree.current(), false);
    run.viewState.setSequenceDiagramShown(view->showsSequenceDiagram);
    run.viewState.displayZnode(toQString(view->znode));
    QObject::connect(&run.viewState, &ViewState::cursorChanged, &run.index, [&run] { run.seekToCursor(); });
    run.append(played->batch);
    std::optional<BranchComparison> comparison;
    if (view->besideBranch) {
        const auto other = playScenario(tree.runOf(*view->besideBranch), request.to);
        if (!other) return failWith(other.error().message());
        if (other->failure) return failWith(other->failure->message(), ExitRefused);
        comparison.emplace(run, live, *view->besideBranch).context().run.append(other->batch);
        live.branches().setComparison(&*comparison);
    }
    const ViewContext context{run, sink, live};
    Slide slide(context);
    const VirtualTime time = view->time.value_or(request.to);
    run.viewState.setCursor(view->recordSeq != 0 ? Cursor{time, view->recordSeq} : fixedCursorAt(run.index, time));
    ExportJob job(context, slide, request, options.exportPath);
    return runToEnd(job);
}

}  // namespace qs::app
