// `quorumscope cluster`. app/cli/cluster_actions.h runs its subcommands.
#pragma once

#include <map>
#include <variant>

#include "app/cli/display_options.h"
#include "app/cli/ensemble_arguments.h"

namespace qs::cli {

// Each subcommand is a struct with the options that only that subcommand has.

struct CreateCluster {
    cluster::ClusterPlan plan;        ///< The setting "-" stands for the lines of standard input.
    QStringList restorePaths;         ///< A snapshot, or the data directories of one server.
    std::optional<Zxid> restoreZxid;  ///< The last transaction to restore, or nullopt for the newest.
    bool startsCluster = false;
};
struct ListClusters {};
struct ShowStatus {};
struct ShowAddress {};
struct StartCluster {};
struct StopCluster {};
struct RestartCluster {
    bool isRolling = false;
};
struct AddServer {
    bool isObserver = false;
};
struct RemoveServer {};
struct ResizeCluster {
    int voterCount = 0;
};
struct ConfigureCluster {
    QStringList settings;  ///< KEY=VALUE lines to set, keys to show, or "-" for the lines of standard input.
    QStringList removedKeys;
};
struct ShowLogs {
    bool follows = false;
};
struct ExecuteCommand {};
struct RecordReads {
    bool isOn = false;
};
struct OpenCluster {};
struct RemoveCluster {
    bool ignoresMissing = false;
};
struct RunDaemon {};

using ClusterAction = std::variant<ListClusters, CreateCluster, ShowStatus, ShowAddress, StartCluster, StopCluster,
                                   RestartCluster, AddServer, RemoveServer, ResizeCluster, ConfigureCluster, ShowLogs,
                                   ExecuteCommand, RecordReads, OpenCluster, RemoveCluster, RunDaemon>;

struct ClusterOptions {
    ClusterAction action;
    QString name;
    int server = 0;              ///< The server that the action applies to, or 0 for all.
    bool selectsLeader = false;  ///< The action applies to the current leader.
    qint64 ownerPid = 0;         ///< If not 0, a cluster that the action starts stops when this process exits.
    bool printsJson = false;
    QString command = {};  ///< The scenario command of ExecuteCommand, which is taken out before the parsing.
};

class ClusterParser {
public:
    ClusterParser(Command program, DisplayOptions& display);
    Q_DISABLE_COPY_MOVE(ClusterParser)

    Command command() const { return m_command; }
    /// Returns true if the first argument of the subcommand is the name of an existing cluster.
    bool takesCluster(Command subcommand) const;
    /// Removes the scenario command from the arguments of `cluster exec`, because its words can look like options.
    void takeScenarioCommand(QStringList& arguments);
    /// Returns the parsed options, or throws a UsageError.
    ClusterOptions finish() const;

private:
    /// All subcommands except `list` take the cluster's name.
    Command addAction(const ClusterAction& action, const char* name, const char* group, const char* description,
                      const char* examples);
    void addCreate();
    void addLifecycleActions();
    void addOtherActions();
    OptionValue serverId();
    OptionValue serverIdOrLeader();
    cluster::ClusterPlan finishPlan(Command create, bool startsCluster) const;

    DisplayOptions& m_display;
    const Command m_command;
    ClusterOptions m_options;
    std::map<Command, ClusterAction> m_actions;  ///< The options of a subcommand are parsed into its entry.
    EnsembleArguments m_ensemble;
    QString m_existingConfigs;
    std::optional<int> m_historyMiB;
    bool m_skipsPortCheck = false;
};

}  // namespace qs::cli
