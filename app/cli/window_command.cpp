#include "app/cli/window_command.h"

#include <QRegularExpression>

#include "app/cli/option_values.h"
#include "app/cli/scenario_argument.h"
#include "app/cli/usage.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

/// Parses "1280x800". Returns nullopt for any other text and for sizes outside 640x480 to 7680x4320.
std::optional<QSize> parseSize(const QString& text) {
    static const QRegularExpression pattern(u"^(\\d{1,5})x(\\d{1,5})$"_s);
    const auto match = pattern.match(text);
    if (!match.hasMatch()) return std::nullopt;
    const QSize size(match.captured(1).toInt(), match.captured(2).toInt());
    const bool fits = size.width() >= 640 && size.height() >= 480 && size.width() <= 7680 && size.height() <= 4320;
    return fits ? std::optional(size) : std::nullopt;
}

cli::OptionValue windowSize(QSize& out) {
    const auto store = [&out](const QString& text) {
        const std::optional<QSize> size = parseSize(text);
        if (size) out = *size;
        return size.has_value();
    };
    return storedBy(store, u"WIDTHxHEIGHT from 640x480 to 7680x4320"_s);
}

}  // namespace

WindowParser::WindowParser(cli::Command program, DisplayOptions& display) : m_command(program) {
    WindowOptions& out = m_options;
    m_command.addOption("FILE", "",
                        "Scenario, lesson, saved run, recording or data directory to open, or the name of a built-in "
                        "lesson or a cluster",
                        anyText(out.path));
    m_command.addOption("--scenario", "FILE", "Same as FILE", anyText(out.path));
    addThemeOption(m_command, display);
    addLanguageOption(m_command, display);
    addEnsembleOptions(m_command, out.ensemble, EnsembleKinds::IncludingSimulator);
    const cli::Option paused = m_command.addFlag("--paused", "Start paused", out.startsPaused).group("Ensemble");

    const auto add = [this](const auto&... arguments) {
        return m_command.addOption(arguments...).group("Images and documents");
    };
    const cli::Option screenshot = add("--screenshot", "OUT.png", "Render the window to a PNG file, without a display",
                                       fileName(out.screenshotPath));
    const cli::Option at =
        add("--at", "T", "With --screenshot: the virtual time, such as 3s or 2500ms", virtualTime(out.screenshotTime));
    screenshot.needs(at.needs(screenshot)).excludes(paused);
    add("--size", "WxH", "With --screenshot: the window size (default: 1440x900)", windowSize(out.screenshotSize))
        .needs(screenshot);
    add("--worksheet", "OUT.pdf", "Export a lesson's questions and answers to a PDF file", fileName(out.worksheetPath))
        .excludes(screenshot);
}

WindowOptions WindowParser::finish() const {
    const auto given = [this](const char* option) { return isGiven(m_command, option); };
    checkEnsembleOptions(m_command, m_options.ensemble);
    requireThat(!given("FILE") || !given("--scenario"), u"use either FILE or --scenario, not both"_s);

    WindowOptions out = m_options;
    out.path = resolveScenario(out.path);
    out.hasChosenEnsemble = given("--servers") || given("--observers") || given("--seed") || given("--protocol");

    forbidOverwriting(m_command, {"--screenshot", "--worksheet"}, out.path);
    if (out.path.isEmpty()) {
        requireThat(!given("--screenshot"), u"--screenshot requires --scenario FILE"_s);
        requireThat(!given("--worksheet"), u"--worksheet requires a lesson FILE"_s);
    } else {
        forbid(m_command, {"--servers", "--observers", "--seed", "--protocol"}, scenarioDefinesEnsemble());
    }
    return out;
}

}  // namespace qs::cli
