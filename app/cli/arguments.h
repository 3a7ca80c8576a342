// Parses quorumscope's command line with CLI11. Parsing changes nothing on disk.
#pragma once

#include <QHostAddress>
#include <QSize>
#include <QString>
#include <QStringList>
#include <optional>
#include <string>
#include <variant>

#include "app/testing/campaign/fault_test_options.h"
#include "engine/base/ids.h"
#include "engine/base/protocol.h"
#include "engine/base/virtual_time.h"

namespace qs::app {

enum class Subcommand { None, Run, FaultTest, Cluster, Znode, Connect, Compare, Export };
enum class ClusterAction {
    Create,
    List,
    Status,
    Address,
    Start,
    Stop,
    Restart,
    AddServer,
    RemoveServer,
    Config,
    Logs,
    Exec,
    Record,
    Open,
    Remove,
    Daemon
};

enum class ZnodeAction { List, Get, Set, Create, Delete, Stat, Export, Import };

struct ZnodeOptions {
    ZnodeAction action = ZnodeAction::List;
    QString ensemble;  ///< the name of a cluster, or a connect string
    QString path;      ///< for Import, empty selects the path that was exported
    std::optional<QString> data;
    QString file;      ///< the data, or the exported subtree; "-" is the standard input or output
    QString authFile;  ///< optional file with digest credentials
    QString acl;
    int version = -1;  ///< the version that the znode must have, or -1 for any
    qint64 ttlMs = 0;
    bool isRecursive = false;
    bool createsParents = false;
    bool isSequential = false;
    bool isContainer = false;
    bool overwrites = false;
    bool skipsUnreadable = false;
};

struct CommandLineOptions {
    Subcommand subcommand = Subcommand::None;
    Protocol protocol = DefaultProtocol;
    int voterCount = 3;     ///< number of voters, 1..9
    int observerCount = 0;  ///< number of observers, 0..9
    /// Client port of replica 1; defaults to the saved setting, or to free ports in headless mode.
    std::optional<quint16> clientPort;
    QHostAddress listenAddress{QHostAddress::LocalHost};  ///< listen address for clients
    quint64 seed = 1;
    std::optional<double> speed;  ///< virtual seconds per real second; defaults to automatic, or 1 in headless mode
    QString scenarioPath;         ///< optional scenario file; "-" is the standard input of `run`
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
    bool hasEnsembleOptions = false;  ///< --servers, --observers, --seed or --protocol was given

    QString exportPath;  ///< the output of `export`, whose extension selects the format
    std::optional<VirtualTime> exportTime;
    std::optional<VirtualTime> exportFrom;
    std::optional<VirtualTime> exportTo;
    bool exportsSequenceDiagram = false;
    QString branch;        ///< the branch to export; defaults to the saved view's branch, or the first one
    QString besideBranch;  ///< the branch to show side by side

    bool usesTemporaryCluster = false;  ///< `run --backend local`
    QStringList program;                ///< the program that `run` starts, with its arguments
    bool terminatesProgram = false;     ///< the program is stopped when the scenario ends
    QString failureTraceFile;           ///< the recording of a failed run, or empty for the default
    bool isVerbose = false;

    QString clusterName;
    ClusterAction clusterAction = ClusterAction::List;
    int server = 0;           ///< the server that the action applies to, or 0 for all
    QStringList settings;     ///< KEY=VALUE lines for zoo.cfg, keys to show, or "-" for the lines of standard input
    QStringList removedKeys;  ///< keys to remove from zoo.cfg
    QString existingConfigs;
    QStringList restorePaths;         ///< a snapshot, or the data directories of one server
    std::optional<Zxid> restoreZxid;  ///< the last transaction to restore; defaults to the newest
    QString apacheHome;               ///< the installation of Apache ZooKeeper, or empty for our own servers
    std::optional<int> historyMiB;    ///< the limit of a new cluster's history
    QString command;                  ///< the scenario command of `cluster exec`
    QString recordingPath;            ///< the output of `cluster record`
    qint64 ownerPid = 0;              ///< the cluster or the run stops when this process exits
    bool usesProductionTimeouts = false;
    bool skipsPortCheck = false;
    bool startsCluster = false;
    bool addsObserver = false;
    bool isRolling = false;
    bool follows = false;
    bool printsJson = false;
    bool selectsLeader = false;   ///< the action applies to the current leader
    bool ignoresMissing = false;  ///< `cluster remove --if-exists`

    ZnodeOptions znode;
    FaultTestOptions faultTest;

    bool readsStatements() const { return scenarioPath == u"-"; }
};

/// Help, the version or shell completions.
struct TextRequested {
    std::string text;
};
struct BadArguments {
    QString message;          ///< the error message, not yet escaped for the terminal
    QString junitReportPath;  ///< the value of --junit, needed to move a stale report aside
};
using ParsedArguments = std::variant<CommandLineOptions, TextRequested, BadArguments>;

/// `arguments` starts with the program name, as argv does. If the first argument is --complete, the result lists the
/// completions of the last argument, one per line.
ParsedArguments parseArguments(const QStringList& arguments);

/// Parses a duration in s or ms with up to three decimals, such as "2.5s" or "2500ms". Returns nullopt if it is
/// invalid.
std::optional<VirtualTime> parseDuration(const QString& text);

}  // namespace qs::app
