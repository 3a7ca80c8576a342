// The entry point of quorumscope-gui, which opens the window or renders a file. Users start it through quorumscope.
#include <QApplication>
#include <QPixmap>
#include <algorithm>

#include "app/backend/simulator/scenario_file.h"
#include "app/cli/entry_point.h"
#include "app/common/language_manager.h"
#include "app/common/save_file.h"
#include "app/process/diagnostic.h"
#include "app/shell/export_command_linux.h"
#include "app/shell/live_window_linux.h"
#include "app/shell/settings_file.h"
#include "app/shell/snapshot_window.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/theme.h"
#include "app/workspaces/compare/compare_report.h"
#include "app/workspaces/compare/deployment_slide.h"
#include "app/workspaces/learn/worksheet.h"
#include "engine/base/platform/installation.h"

namespace {

using namespace qs;
using namespace qs::backend;
using namespace qs::cli;
using namespace qs::process;
using namespace qs::shell;
using namespace qs::ui;
using namespace qs::workspaces;

/// Makes the fonts of the relocatable bundle available. Does nothing in other installations. Must be called before the
/// QApplication is created.
void useBundledFonts() {
    const auto config = qs::platform::installationRoot() / "share/quorumscope/fonts/fonts.conf";
    std::error_code error;
    if (!config.is_absolute() || !std::filesystem::exists(config, error)) return;
    if (!qEnvironmentVariableIsSet("FONTCONFIG_FILE"))
        qputenv("FONTCONFIG_FILE", QByteArray::fromStdString(config.string()));
    // Qt would otherwise embolden the bold instance of the variable Chinese font a second time.
    qputenv("QT_NO_SYNTHESIZED_BOLD", "1");
}

/// Runs a comparison and writes its report.
int report(const CompareOptions& options, const DisplayOptions& display) {
    const LanguageManager language(display.language);
    applyTheme(lightTheme());

    const Result<bool> hasViolation = options.deployments.empty()
                                          ? runAndWriteReport(options.comparisonPath, options.reportPath)
                                          : measureAndWriteSlide(options.deployments, options.reportPath);
    if (!hasViolation.ok()) return process::failWith(hasViolation.error().message());
    if (*hasViolation)
        return process::failWith("an invariant was violated; for details, run the command without --report",
                                 process::ExitViolation);
    return 0;
}

/// Renders the main window at one virtual time of a scenario to a PNG file. No display, clock or thread is involved, so
/// the image is reproducible. Returns 0 on success, 1 if the file cannot be written, or 2 for an invalid scenario.
int renderScreenshot(const WindowOptions& options, const DisplayOptions& display) {
    const auto scene = SnapshotWindow::open({options.path, options.screenshotTime.value_or(qs::VirtualTime()),
                                             display.theme, display.language, options.screenshotSize});
    if (!scene) return process::failWith(scene.error().message());
    const QPixmap image = (*scene)->window().grab();
    return process::exitCodeOf(saveFile(options.screenshotPath, [&image](QIODevice& out) { image.save(&out, "PNG"); }),
                               1);
}

/// Writes the worksheet of a lesson to a PDF file. Returns 0 on success, 1 if the file cannot be written, or 2 if the
/// scenario is invalid or has no questions.
int printWorksheet(const WindowOptions& options, const DisplayOptions& display) {
    const LanguageManager language(display.language);
    applyTheme(lightTheme());
    const auto scenario = readScenario(options.path, qs::io::PipePolicy::Allow);
    if (!scenario) return process::failWith(scenario.error().message());
    if (!isLesson(*scenario))
        return process::failWith(options.path.toStdString() +
                                 ": cannot create a worksheet because the scenario has no questions");
    return process::exitCodeOf(saveWorksheet(*scenario, options.worksheetPath), 1);
}

/// Renders a report, an export, a worksheet or a screenshot. Needs no display.
int render(int argc, char** argv, const Invocation& invocation) {
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    installFonts();

    const DisplayOptions& display = invocation.display;
    if (const auto* options = std::get_if<CompareOptions>(&invocation.options)) return report(*options, display);
    if (const auto* options = std::get_if<ExportOptions>(&invocation.options)) return runExport(*options, display);
    const auto& options = std::get<WindowOptions>(invocation.options);
    return options.worksheetPath.isEmpty() ? renderScreenshot(options, display) : printWorksheet(options, display);
}

bool opensWindow(const Invocation& invocation) {
    if (const auto* options = std::get_if<WindowOptions>(&invocation.options)) return !options->writesFile();
    return std::holds_alternative<ClusterOptions>(invocation.options) ||
           std::holds_alternative<ConnectOptions>(invocation.options);
}

/// Returns whether no display is configured. Qt would abort in that case, so the caller prints an error instead.
bool displayMissing() {
    return qEnvironmentVariableIsEmpty("DISPLAY") && qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY") &&
           qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM");
}

int window(int argc, char** argv, const Invocation& invocation) {
    if (displayMissing())
        return process::failWith("no display: set DISPLAY, or use a subcommand such as 'run' or 'cluster'");
    const QApplication application(argc, argv);
    QApplication::setDesktopFileName(QStringLiteral("quorumscope"));
    return runGuiApplication(invocation);
}

int draw(int argc, char** argv, const Invocation& invocation) {
    useJsonSettings();
    useBundledFonts();
    return opensWindow(invocation) ? window(argc, argv, invocation) : render(argc, argv, invocation);
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): An exception is a bug, which should produce a core dump.
int main(int argc, char** argv) {
    return cli::runCommandLine(argc, argv, draw);
}
