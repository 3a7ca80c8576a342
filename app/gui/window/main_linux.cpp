// The entry point of quorumscope-gui, which opens the window or renders a file. Users start it through quorumscope.
#include <QApplication>
#include <algorithm>

#include "app/cli/entry_point.h"
#include "app/common/process/diagnostic.h"
#include "app/common/strings/language_manager.h"
#include "app/gui/tabs/compare/deployment_slide.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/window/export_command_linux.h"
#include "app/gui/window/live_window_linux.h"
#include "app/gui/window/settings_file.h"
#include "engine/base/platform/installation.h"

namespace {

using namespace qs;
using namespace qs::cli;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::tabs;

/// Makes the fonts of the relocatable bundle available. Does nothing in other installations. Must be called before the
/// QApplication is created.
void useBundledFonts() {
    const auto config = platform::installationRoot() / "share/quorumscope/fonts/fonts.conf";
    std::error_code error;
    if (!config.is_absolute() || !std::filesystem::exists(config, error)) return;

    if (!qEnvironmentVariableIsSet("FONTCONFIG_FILE"))
        qputenv("FONTCONFIG_FILE", QByteArray::fromStdString(config.string()));
    // Qt would otherwise embolden the bold instance of the variable Chinese font a second time.
    qputenv("QT_NO_SYNTHESIZED_BOLD", "1");
}

/// Measures the deployments and writes their slide.
int writeSlide(const CompareOptions& options, const DisplayOptions& display) {
    const LanguageManager language(display.language);
    applyTheme(lightTheme());

    const Result<bool> hasViolation = measureAndWriteSlide(options.deployments, options.slidePath);
    if (!hasViolation.ok()) return process::failWith(hasViolation.error());
    if (*hasViolation)
        return process::failWith("an invariant was violated; for details, run the command without --output",
                                 process::ExitViolation);
    return 0;
}

/// Renders a slide or an export. Needs no display.
int render(int argc, char** argv, const Invocation& invocation) {
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    installFonts();

    const DisplayOptions& display = invocation.display;
    if (const auto* options = std::get_if<CompareOptions>(&invocation.options)) return writeSlide(*options, display);
    return runExport(std::get<ExportOptions>(invocation.options), display);
}

bool opensWindow(const Invocation& invocation) {
    return std::holds_alternative<WindowOptions>(invocation.options) ||
           std::holds_alternative<ClusterOptions>(invocation.options) ||
           std::holds_alternative<ConnectOptions>(invocation.options);
}

/// Returns whether no display is configured. Qt would abort in that case, so the caller prints an error instead.
bool isDisplayMissing() {
    return qEnvironmentVariableIsEmpty("DISPLAY") && qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY") &&
           qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM");
}

int runWindow(int argc, char** argv, const Invocation& invocation) {
    if (isDisplayMissing())
        return process::failWith("no display: set DISPLAY, or use a subcommand such as 'run' or 'cluster'");

    const QApplication application(argc, argv);
    QApplication::setDesktopFileName(QStringLiteral("quorumscope"));
    return runGuiApplication(invocation);
}

int runInvocation(int argc, char** argv, const Invocation& invocation) {
    useJsonSettings();
    useBundledFonts();
    return opensWindow(invocation) ? runWindow(argc, argv, invocation) : render(argc, argv, invocation);
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): An exception is a bug, which should produce a core dump.
int main(int argc, char** argv) {
    return cli::runCommandLine(argc, argv, runInvocation);
}
