#include "app/cli/options.h"

// CLI11 compiles slowly. No other file of the application includes it.
#include <CLI/CLI.hpp>
#include <QRegularExpression>
#include <functional>

#include "app/backend/local/extra_config.h"
#include "app/backend/net/port_block.h"
#include "app/backend/simulator/simulator_backend.h"
#include "app/common/save_file.h"
#include "engine/base/platform/platform.h"
#include "engine/base/renamed_arguments.h"
#include "engine/client/session/connect_string.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::app {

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

/// Parses and stores an option's value. `store` returns false if the value is invalid.
struct OptionValue {
    std::function<bool(const QString&)> store;
    QString expected = {};  ///< describes the accepted values in the error message
};

OptionValue anyText(QString& out) {
    return {[&out](const QString& text) {
        out = text;
        return true;
    }};
}

OptionValue fileName(QString& out) {
    return {[&out](const QString& text) { return !(out = text).isEmpty(); }, u"a file name"_s};
}

OptionValue oneOf(QString& out, const QStringList& choices) {
    return {[&out, choices](const QString& text) { return choices.contains(out = text); }, choices.join(u" or "_s)};
}

/// Accepts decimal numbers only. CLI11's own conversion would read "010" as octal.
template <class Out, class Number>
OptionValue integer(Out& out, sim::Bounds<Number> bounds) {
    const auto store = [&out, bounds](const QString& text) {
        bool ok = false;
        const quint64 value = text.toULongLong(&ok);
        out = static_cast<Number>(value);
        return ok && value >= static_cast<quint64>(bounds.min) && value <= static_cast<quint64>(bounds.max);
    };
    return {store, u"an integer from %1 to %2"_s.arg(bounds.min).arg(bounds.max)};
}

/// `parse` returns nullopt for an invalid value.
template <class Out>
OptionValue parsedBy(Out& out, std::optional<Out> (*parse)(const QString&), const QString& expected) {
    const auto store = [&out, parse](const QString& text) {
        const std::optional<Out> value = parse(text);
        if (value) out = *value;
        return value.has_value();
    };
    return {store, expected};
}

/// Throws CLI::ValidationError with `message` if `condition` is false.
void requireThat(bool condition, const QString& message) {
    if (!condition) throw CLI::ValidationError(message.toStdString());
}

class ArgumentParser {
public:
    ArgumentParser();
    ParsedArguments parse(const QStringList& arguments);

private:
    CLI::Option* addOption(const char* name, const char* valueName, const char* help, const OptionValue& value);
    CLI::Option* addFlag(const char* name, const char* help, bool& out);
    bool given(const char* name) const { return m_app.count(name) > 0; }
    /// Rejects each of the options. `context` completes the sentence "--seed cannot be used with ...".
    void forbid(std::initializer_list<const char*> names, const QString& context) const;
    void checkBackend();
    void checkFiles();
    void checkConnect() const;

    CLI::App m_app{
        "Runs and visualizes a ZooKeeper-compatible ensemble on this machine.\n"
        "Standard ZooKeeper clients can connect to it.",
        "quorumscope"};
    CommandLineOptions m_options;
    QString m_backend = u"sim"_s;
    QString m_protocol;
    QString m_file;
    bool m_version = false;
    bool m_help = false;
};

ArgumentParser::ArgumentParser() {
    CommandLineOptions& out = m_options;
    const auto address = [&out](const QString& text) {
        return out.listenAddress.setAddress(text) && out.listenAddress.protocol() == QAbstractSocket::IPv4Protocol;
    };
    const auto speed = [&out](const QString& text) {
        out.speed = text.toDouble();
        return *out.speed >= 0.001 && *out.speed <= 1000;
    };
    const auto configLine = [&out](const QString& text) {
        out.extraConfig << text;
        return true;
    };

    m_app.set_help_flag();  // The built-in flag would hide unknown options, and accept "-headless" as "-h".
    addFlag("-h,--help", "Show this help and exit", m_help);
    addFlag("-v,--version", "Show the version and exit", m_version);
    addOption("FILE", "",
              "Scenario, saved run, recording, trace or data directory to open, or the subcommand 'compare'",
              anyText(m_file));
    addOption("COMPARISON", "", "Comparison file for the 'compare' subcommand", anyText(out.comparisonPath));
    auto* headless = addFlag("--headless", "Run without a GUI and read commands from standard input", out.headless);
    addOption("--backend", "BACKEND", "sim (the simulator, default) or local (a local cluster of server processes)",
              oneOf(m_backend, {u"sim"_s, u"local"_s}));
    addOption("--protocol", "PROTOCOL", "zab (default), multipaxos, or eventual (an AP store, in the simulator only)",
              oneOf(m_protocol, {u"zab"_s, u"multipaxos"_s, u"eventual"_s}));
    addOption("--replicas", "N", "Number of voters, 1 to 9 (default: taken from --data-dir, or 3)",
              integer(out.voterCount, sim::bounds::VoterCountRange));
    addOption("--observers", "K", "Number of observers, 0 to 9 (default: taken from --data-dir, or 0)",
              integer(out.observerCount, sim::bounds::ObserverCountRange));
    addOption("--client-port", "P", "Client port of node 1; the other nodes use consecutive ports (default: 2181)",
              integer(out.clientPort, sim::Bounds<quint16>{1, MaxPort}));
    addOption("--listen", "ADDRESS",
              "Listen address for clients, or 0.0.0.0 for all interfaces (default: 127.0.0.1).\n"
              "A non-loopback address gives other computers unauthenticated access",
              {address, u"an IPv4 address such as 192.168.1.7 or 0.0.0.0"_s});
    addOption("--seed", "N", "Random seed for the simulator (default: 1)",
              integer(out.seed, sim::Bounds<quint64>{0, std::numeric_limits<quint64>::max()}));
    addOption("--speed", "X", "Virtual seconds per real second (default: automatic, or 1 if headless)",
              {speed, u"a number from 0.001 to 1000"_s});
    auto* dataDir = addOption("--data-dir", "DIR", "With --backend local: the data directory", anyText(out.dataDir));
    addOption("--configs", "DIR", "With --backend local: start servers from the existing zoo.cfg files in DIR",
              anyText(out.configsDir));
    addOption("--set", "KEY=VALUE",
              "With --data-dir: add a line to zoo.cfg; may be repeated.\n"
              "Pass secrets in the environment variable QUORUMSCOPE_SET instead",
              {configLine})
        ->take_all()
        ->needs(dataDir);
    addFlag("--production-times",
            "With --data-dir: use production timeouts (2 s ticks, 4 to 40 s sessions).\n"
            "A leader failure then blocks writes for more than half a second",
            out.useProductionTimeouts)
        ->needs(dataDir);
    addFlag("--detach",
            "With --backend local: keep the servers running after the GUI closes or input ends.\n"
            "To reattach, start quorumscope with the same directory",
            out.detach);
    addOption("--trace", "FILE", "With --headless: write the trace to FILE", anyText(out.traceFile))->needs(headless);
    addOption("--junit", "OUT", "With --headless FILE: write the result as JUnit XML", fileName(out.junitReportPath))
        ->needs(headless);
    addOption("--report", "OUT.html", "With --headless compare FILE: write the report as HTML or PDF",
              fileName(out.reportPath));
    addOption("--scenario", "FILE", "Same as FILE", anyText(out.scenarioPath));
    auto* paused = addFlag("--paused", "Start paused", out.startPaused)->excludes(headless);
    addOption("--connect", "HOST:PORT,.../PATH",
              "Connect to a running ZooKeeper ensemble (read-only until you allow changes)",
              anyText(out.connectString));
    auto* screenshot = addOption("--screenshot", "OUT.png", "Render the window to a PNG file, without a display",
                                 fileName(out.screenshotPath));
    auto* at = addOption("--at", "T", "With --screenshot: the virtual time, such as 3s or 2500ms",
                         parsedBy(out.screenshotTime, parseDuration, u"a time such as 3s or 2500ms"_s));
    screenshot->needs(at->needs(screenshot))->excludes(headless)->excludes(paused);
    addOption("--size", "WxH", "With --screenshot: the window size (default: 1440x900)",
              parsedBy(out.screenshotSize, parseSize, u"WIDTHxHEIGHT from 640x480 to 7680x4320"_s))
        ->needs(screenshot);
    addOption("--worksheet", "OUT.pdf", "Export a lesson's questions and answers to a PDF file",
              fileName(out.worksheetPath))
        ->excludes(screenshot);
    addOption("--theme", "THEME", "light or dark", oneOf(out.theme, {u"light"_s, u"dark"_s}));
    addOption("--language", "LANGUAGE", "en or zh_CN", oneOf(out.language, {u"en"_s, u"zh_CN"_s}));
}

CLI::Option* ArgumentParser::addOption(const char* name, const char* valueName, const char* help,
                                       const OptionValue& value) {
    const auto storeAll = [name, value](const CLI::results_t& results) {
        for (const std::string& result : results) {
            const QString text = QString::fromStdString(result);
            requireThat(value.store(text),
                        u"%1 expects %2, but got '%3'"_s.arg(QLatin1String(name), value.expected, text));
        }
        return true;
    };
    return m_app.add_option(name, CLI::callback_t(storeAll), help)
        ->type_name(valueName)
        ->option_text(valueName)
        ->take_last();
}

CLI::Option* ArgumentParser::addFlag(const char* name, const char* help, bool& out) {
    // A blank value name prevents CLI11 from listing the flag's constraints in the help text.
    const auto store = [&out](const QString& text) { return out = text == u"true"; };
    return addOption(name, " ", help, {store, u"no value"_s})->expected(0);
}

ParsedArguments ArgumentParser::parse(const QStringList& arguments) {
    std::vector<std::string> tokens;
    for (const QString& argument : arguments.mid(1)) {
        // Handle an empty value such as "--trace=" here. CLI11 would consume the next argument as the value, and that
        // argument may be the input file.
        const bool hasEmptyValue = argument.startsWith(u"--") && argument.indexOf(u'=') == argument.size() - 1;
        tokens.push_back(argument.chopped(hasEmptyValue ? 1 : 0).toStdString());
        if (hasEmptyValue) tokens.emplace_back();
    }
    std::ranges::reverse(tokens);  // CLI11 expects the arguments in reverse order.
    try {
        m_app.parse(tokens);
        checkBackend();
        checkFiles();
        checkConnect();
    } catch (const CLI::ParseError& error) {
        // --help and --version take precedence over invalid values, but not over unknown options.
        const bool informational = m_help || m_version;
        if (m_app.remaining_size() > 0 || !informational) {
            const CLI::results_t& junitReportPath = m_app.get_option("--junit")->results();
            return BadArguments{
                QString::fromStdString(renamedArgumentError(m_app.remaining(), error.what())),
                junitReportPath.empty() || informational ? QString() : QString::fromStdString(junitReportPath.back())};
        }
    }
    if (m_help) return HelpRequested{m_app.help()};
    if (m_version) return VersionRequested{};
    return m_options;
}

void ArgumentParser::forbid(std::initializer_list<const char*> names, const QString& context) const {
    for (const char* name : names)
        requireThat(!given(name), u"%1 cannot be used with %2"_s.arg(QLatin1String(name), context));
}

void ArgumentParser::checkBackend() {
    CommandLineOptions& out = m_options;
    if (const QString lines = qEnvironmentVariable(ConfigLinesVariable); !lines.isEmpty()) {
        out.extraConfig.removeAll(QString());
        out.extraConfig << lines;
    }
    if (m_backend == u"sim") {
        forbid({"--detach", "--configs", "--data-dir"}, u"the simulator; add --backend local"_s);
    } else {
        requireThat(platform::HasLocalClusters,
                    u"--backend local is unavailable: this build has no local clusters, which require Linux"_s);
        requireThat(!out.dataDir.isEmpty() || !out.configsDir.isEmpty(),
                    u"--backend local requires --data-dir DIR or --configs DIR"_s);
        forbid({"--seed", "--speed", "--paused"}, u"--backend local, which runs in real time"_s);
        requireThat(out.headless || !(given("FILE") || given("--scenario")),
                    u"playing a scenario with --backend local requires --headless"_s);
    }
    if (!out.configsDir.isEmpty()) {
        forbid({"--data-dir", "--replicas", "--observers", "--protocol", "--client-port", "--listen", "FILE",
                "--scenario"},
               u"--configs, whose files define the ensemble"_s);
    }
    out.protocol = parseProtocol(m_protocol.toStdString());
    const ProtocolTraits traits = traitsOf(out.protocol.value_or(Protocol::Zab));
    requireThat(traits.hasLeader || m_backend == u"sim", u"--protocol %1 requires --backend sim"_s.arg(m_protocol));
    if (!traits.hasLeader) forbid({"--observers"}, u"--protocol %1, which has no observers"_s.arg(m_protocol));
    const int port = out.clientPort.value_or(SimulatorBackendOptions{}.clientPort);
    const int nodes = out.voterCount + out.observerCount;
    requireThat(port + nodes - 1 <= MaxPort,
                u"--client-port %1 is too high for %2 replicas; the highest port is 65535"_s.arg(port).arg(nodes));
    out.hasEnsembleOptions = given("--replicas") || given("--observers") || given("--seed") ||
                             (given("--protocol") && out.dataDir.isEmpty());
}

void ArgumentParser::checkFiles() {
    CommandLineOptions& out = m_options;
    const bool compares = given("--report") || (out.headless && m_file == u"compare");
    if (compares) {
        requireThat(out.headless && m_file == u"compare" && given("COMPARISON") && given("--report"),
                    u"to write a report, use --headless compare FILE --report OUT.html"_s);
        out.scenarioPath.clear();
    } else {
        requireThat(!given("COMPARISON"),
                    u"unexpected argument '%1'; only one FILE is allowed"_s.arg(out.comparisonPath));
        requireThat(!given("FILE") || !given("--scenario"), u"use either FILE or --scenario, not both"_s);
        if (given("FILE")) out.scenarioPath = m_file;
        requireThat(!given("--junit") || !out.scenarioPath.isEmpty(), u"--junit requires a scenario"_s);
    }
    const QString& input = compares ? out.comparisonPath : out.scenarioPath;
    for (const char* name : {"--trace", "--junit", "--report", "--screenshot", "--worksheet"}) {
        if (!given(name)) continue;
        const QString output = QString::fromStdString(m_app.get_option(name)->results().back());
        std::error_code missing;
        requireThat(!std::filesystem::equivalent(nativePath(input), nativePath(output), missing),
                    u"%1 would overwrite the input file %2"_s.arg(QLatin1String(name), input));
    }
    if (out.scenarioPath.isEmpty()) {
        requireThat(!given("--screenshot"), u"--screenshot requires --scenario FILE"_s);
        requireThat(!given("--worksheet"), u"--worksheet requires a lesson FILE"_s);
    } else {
        forbid({"--replicas", "--observers", "--seed", "--protocol"}, u"a scenario, which defines its own ensemble"_s);
        forbid({"--detach"}, u"a scenario, whose servers stop when it ends"_s);
    }
}

void ArgumentParser::checkConnect() const {
    if (!given("--connect")) return;
    if (const auto address = client::parseConnectString(m_options.connectString.toStdString()); !address) {
        const QString error = QString::fromStdString(address.error().message());
        requireThat(false, u"--connect '%1': %2"_s.arg(m_options.connectString, error));
    }
    for (const CLI::Option* option : m_app.parse_order()) {
        const std::string name = option->get_name();
        if (name != "--connect" && name != "--theme" && name != "--language")
            forbid({name.c_str()}, u"--connect, because that ensemble is already running"_s);
    }
}

}  // namespace

ParsedArguments parseArguments(const QStringList& arguments) {
    return ArgumentParser().parse(arguments);
}

std::optional<VirtualTime> parseDuration(const QString& text) {
    static const QRegularExpression pattern(u"^(\\d{1,9})(?:\\.(\\d{1,3}))?(s|ms)$"_s);
    const auto match = pattern.match(text);
    if (!match.hasMatch()) return std::nullopt;
    const qint64 whole = match.captured(1).toLongLong();
    const qint64 fraction = match.captured(2).leftJustified(3, u'0').toLongLong();
    const qint64 unitUs = match.captured(3) == u"s" ? 1'000'000 : 1'000;
    return VirtualTime{whole * unitUs + fraction * unitUs / 1000};
}

}  // namespace qs::app
