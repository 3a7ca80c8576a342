#include "app/gui/window/scenario_export_linux.h"

#include "app/backend/simulator/scenario_file.h"
#include "app/common/process/diagnostic.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/learn/worksheet.h"
#include "app/gui/window/exported_run_linux.h"

namespace qs::window {

namespace {

/// Returns the saved view, with the changes that the options ask for.
Result<scenario::SavedView> viewFor(const cli::ExportOptions& options, const scenario::Scenario& file) {
    for (const QString& name : {options.branch, options.besideBranch}) {
        if (name.isEmpty() || scenario::findBranch(file.branches, name.toStdString())) continue;

        std::string known;
        for (const BranchHeader& each : file.branches)
            known += (known.empty() ? "; the branches are " : ", ") + scenario::formatQuotedText({each.name.text});
        return Error{file.file, "no such branch: " + name.toStdString() + known};
    }

    // The rest of the saved view refers to the saved branch, so --branch discards it.
    scenario::SavedView out = file.view.value_or(scenario::SavedView());
    if (!options.branch.isEmpty()) out = {.branch = *scenario::findBranch(file.branches, options.branch.toStdString())};
    if (!options.besideBranch.isEmpty())
        out.besideBranch = scenario::findBranch(file.branches, options.besideBranch.toStdString());
    if (out.besideBranch == out.branch) return Error{{}, "a branch cannot be shown beside itself"};

    if (!options.at.isEmpty()) {
        out.time = parseDuration(options.at.toStdString());
        out.recordSeq = 0;
    }
    return out;
}

VirtualTime startOfSpan(const cli::ExportOptions& options) {
    return parseDuration(options.from.toStdString()).value_or(VirtualTime());
}

}  // namespace

Result<PlayedView> playForExport(const cli::ExportOptions& options, const scenario::Scenario& file) {
    const auto view = viewFor(options, file);
    QS_TRY(view);

    const VirtualTime from = startOfSpan(options);
    const VirtualTime until =
        parseDuration((options.at.isEmpty() ? options.to : options.at).toStdString()).value_or(VirtualTime::never());
    if (from > until) return Error{{}, "--from must not be later than --to"};

    auto played = playView(file, *view, until);
    QS_TRY(played);

    const VirtualTime end = played->run.batch.endTime;
    const bool endsTooEarly = until.isNever() && end < std::max(from, view->time.value_or(VirtualTime()));
    if (endsTooEarly && !played->run.failure)
        return Error{file.file, "the requested time is after the end of the run, at " + toString(end)};
    return played;
}

int exportScenario(const cli::ExportOptions& options, const scenario::Scenario& file, const Theme& theme) {
    const auto played = playForExport(options, file);
    if (!played) return process::failWith(played.error());
    if (played->run.failure) return process::failWith(*played->run.failure, process::ExitRefused);

    views::ExportRequest request = exportRequestFor(options, startOfSpan(options), played->run.batch.endTime);
    if (!file.name.text.empty()) request.title = translated(file.name);

    ExportedRun run(played->run.settings, theme);
    run.showScenario(*played);
    return run.save(options.outputPath, request, {played->view.time.value_or(request.to), played->view.recordSeq});
}

int exportWorksheet(const scenario::Scenario& lesson, const QString& path) {
    if (!backend::isLesson(lesson))
        return process::failWith(lesson.file + ": cannot create a worksheet because the scenario has no questions");

    QTextDocument document;
    const Result<void> built = tabs::buildWorksheet(lesson, document);
    if (!built) return process::failWith(built.error(), process::ExitRefused);
    return process::exitCodeOf(tabs::savePdf(document, translated(lesson.name), path));
}

}  // namespace qs::window
