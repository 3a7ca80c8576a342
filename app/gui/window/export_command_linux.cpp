#include "app/gui/window/export_command_linux.h"

#include "app/backend/simulator/scenario_file.h"
#include "app/common/process/diagnostic.h"
#include "app/common/save_file.h"
#include "app/common/strings/language_manager.h"
#include "app/gui/window/recording_export_linux.h"
#include "app/gui/window/scenario_export_linux.h"
#include "app/gui/window/snapshot_window.h"
#include "app/gui/window/theme_manager.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

/// No display, clock or thread is involved, so the image is reproducible.
int exportWindow(const cli::ExportOptions& options, const cli::DisplayOptions& display) {
    const auto file = backend::readScenario(options.source, io::PipePolicy::Allow);
    if (!file) return process::failWith(file.error());

    const auto played = playForExport(options, *file);
    if (!played) return process::failWith(played.error());
    if (played->run.failure) return process::failWith(*played->run.failure, process::ExitRefused);

    const auto scene = SnapshotWindow::openView(*played, display.theme, display.language, options.windowSize);
    const QPixmap image = scene->window().grab();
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
    if (!file) return process::failWith(file.error());
    return isWorksheet ? exportWorksheet(*file, options.outputPath) : exportScenario(options, *file, theme.theme());
}

}  // namespace qs::window
