// Parses the command line of quorumscope with CLI11. Parsing opens no window and changes no file.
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
    Protocol protocol = Protocol::Zab;  ///< Zab, or in a Lab also Eventual
    int replicas = 3;                   ///< number of voters, 1..9
    int observers = 0;                  ///< number of observers, 0..9
    QString dataDir;                  ///< data folder of server processes; if it and `configs` are empty, the Lab runs
    QString configs;                  ///< folder with zoo.cfg files whose servers are started as they are; empty: none
    QStringList extraConfig;          ///< additional lines of zoo.cfg for the servers in dataDir
    bool productionTimeouts = false;  ///< those servers get the lines of productionTimeouts(), too
    bool detach = false;              ///< servers continue after the window closes or, headless, after the end of input
    std::optional<quint16> clientPort;  ///< client port of replica 1; none: the port in the settings, 2181 if headless
    QHostAddress listen{QHostAddress::LocalHost};  ///< address of this computer at which clients connect
    quint64 seed = 1;
    std::optional<double> speed;  ///< virtual seconds per wall second; none: automatic in the window, 1 if headless
    QString scenario;             ///< scenario file; empty: none is played
    bool paused = false;          ///< the run starts paused, at virtual time 0
    QString connect;              ///< address of an ensemble to look into, in place of one of our own; empty: none
    QString worksheet;            ///< PDF file to write from a lesson; empty: none
    QString screenshot;           ///< PNG file to write; empty: no screenshot
    QString traceFile;            ///< file for the trace of a headless run; empty: none
    QString junit;                ///< file for the report of a scenario that is played without a window; empty: none
    QString comparison;           ///< comparison file that is played without a window; empty: none
    QString report;               ///< file for the report of the comparison, HTML or PDF
    VirtualTime at;               ///< virtual time of the screenshot
    QString theme;                ///< "light" or "dark"; empty: the saved one (not in a screenshot), else the system's
    QString language;             ///< "en" or "zh_CN"; empty: as for `theme`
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

/// Parses a duration in s or ms with at most three decimals, like "2.5s" or "2500ms"; nullopt for any other text.
std::optional<VirtualTime> parseDuration(const QString& text);

}  // namespace qs::app
