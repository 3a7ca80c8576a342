// Parses quorumscope's command line with CLI11. Parsing has no side effects.
#pragma once

#include <QHostAddress>
#include <QSize>
#include <QString>
#include <QStringList>
#include <optional>
#include <string>
#include <variant>

#include "engine/base/protocol.h"
#include "engine/base/virtual_time.h"

namespace qs::app {

struct CommandLineOptions {
    bool headless = false;
    /// The replication protocol. If it is unset, an existing cluster keeps its own, and everything else runs ZAB.
    std::optional<Protocol> protocol;
    int voterCount = 3;     ///< number of voters, 1..9
    int observerCount = 0;  ///< number of observers, 0..9
    /// Data directory of a local cluster; the simulator is used if both this and `configsDir` are empty.
    QString dataDir;
    QString configsDir;                  ///< optional directory of zoo.cfg files, which are used unchanged
    QStringList extraConfig;             ///< extra zoo.cfg lines for the servers in dataDir
    bool useProductionTimeouts = false;  ///< apply production timeouts to the servers in dataDir
    bool detach = false;                 ///< keep the servers running after the GUI closes or headless input ends
    /// Client port of replica 1; defaults to the saved setting, or 2181 if headless.
    std::optional<quint16> clientPort;
    QHostAddress listenAddress{QHostAddress::LocalHost};  ///< listen address for clients
    quint64 seed = 1;
    std::optional<double> speed;  ///< virtual seconds per real second; defaults to automatic, or 1 if headless
    QString scenarioPath;         ///< optional scenario file
    bool startPaused = false;     ///< the run starts paused, at virtual time 0
    QString connectString;        ///< optional address of an external ensemble to connect to
    QString worksheetPath;        ///< optional PDF file to generate from a lesson
    QString screenshotPath;       ///< optional PNG file to write
    QString traceFile;            ///< optional trace file of a headless run
    QString junitReportPath;      ///< optional JUnit report of a headless scenario
    QString comparisonPath;       ///< optional comparison file to run headless
    QString reportPath;           ///< the comparison's report, in HTML or PDF
    VirtualTime screenshotTime;   ///< virtual time of the screenshot
    QString theme;  ///< "light" or "dark"; defaults to the saved setting (except in screenshots), then the system's
    /// "en" or "zh_CN"; defaults to the saved setting (except in screenshots), then the system's.
    QString language;
    QSize screenshotSize{1440, 900};  ///< window size of the screenshot, in pixels
    bool hasEnsembleOptions = false;  ///< --replicas, --observers, --seed or --protocol was given
};

struct HelpRequested {
    std::string text;
};
struct VersionRequested {};
struct BadArguments {
    QString message;          ///< the error message, not yet escaped for the terminal
    QString junitReportPath;  ///< the value of --junit, needed to move a stale report aside
};
using ParsedArguments = std::variant<CommandLineOptions, HelpRequested, VersionRequested, BadArguments>;

/// `arguments` starts with the program name, as argv does.
ParsedArguments parseArguments(const QStringList& arguments);

/// Parses a duration in s or ms with up to three decimals, such as "2.5s" or "2500ms". Returns nullopt if it is
/// invalid.
std::optional<VirtualTime> parseDuration(const QString& text);

}  // namespace qs::app
