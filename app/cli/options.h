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

struct Options {
    bool headless = false;
    Protocol protocol = Protocol::Zab;  ///< Eventual requires the simulator
    int replicas = 3;                   ///< number of voters, 1..9
    int observers = 0;                  ///< number of observers, 0..9
    QString dataDir;          ///< data directory of a local cluster; the simulator runs if this and `configs` are empty
    QString configs;          ///< optional directory of zoo.cfg files, which are used unchanged
    QStringList extraConfig;  ///< extra zoo.cfg lines for the servers in dataDir
    bool productionTimeouts = false;  ///< also apply the production timeouts to those servers
    bool detach = false;              ///< keep the servers running after the GUI closes or headless input ends
    /// Client port of replica 1; defaults to the saved setting, or 2181 if headless.
    std::optional<quint16> clientPort;
    QHostAddress listen{QHostAddress::LocalHost};  ///< listen address for clients
    quint64 seed = 1;
    std::optional<double> speed;  ///< virtual seconds per real second; defaults to automatic, or 1 if headless
    QString scenario;             ///< optional scenario file
    bool paused = false;          ///< the run starts paused, at virtual time 0
    QString connect;              ///< optional address of an external ensemble to connect to
    QString worksheet;            ///< optional PDF file to generate from a lesson
    QString screenshot;           ///< optional PNG file to write
    QString traceFile;            ///< optional trace file of a headless run
    QString junit;                ///< optional JUnit report of a headless scenario
    QString comparison;           ///< optional comparison file to run headless
    QString report;               ///< the comparison's report, in HTML or PDF
    VirtualTime at;               ///< virtual time of the screenshot
    QString theme;     ///< "light" or "dark"; defaults to the saved setting (except in screenshots), then the system's
    QString language;  ///< "en" or "zh_CN"; defaults like `theme`
    QSize size{1440, 900};        ///< window size of the screenshot, in pixels
    bool ensembleChosen = false;  ///< --replicas, --observers, --seed or --protocol was given
};

struct HelpRequested {
    std::string text;
};
struct VersionRequested {};
struct BadArguments {
    QString line;   ///< the error message, not yet escaped for the terminal
    QString junit;  ///< the value of --junit, so that an earlier report is not mistaken for the result of this run
};
using ParsedArguments = std::variant<Options, HelpRequested, VersionRequested, BadArguments>;

/// `arguments` starts with the program name, as argv does.
ParsedArguments parseArguments(const QStringList& arguments);

/// Parses a duration in s or ms with up to three decimals, such as "2.5s" or "2500ms". Returns nullopt if it is
/// invalid.
std::optional<VirtualTime> parseDuration(const QString& text);

}  // namespace qs::app
