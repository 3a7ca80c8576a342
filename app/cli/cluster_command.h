// `quorumscope cluster`. app/cli/cluster_actions.h runs its subcommands.
#pragma once

#include <map>

#include "app/cli/display_options.h"
#include "app/cli/ensemble_arguments.h"

namespace qs::cli {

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
    RecordReads,
    Open,
    Remove,
    Daemon
};

struct ClusterOptions {
    ClusterAction action = ClusterAction::List;
    QString name;
    int server = 0;              ///< The server that the action applies to, or 0 for all.
    bool selectsLeader = false;  ///< The action applies to the current leader.
    qint64 ownerPid = 0;         ///< If not 0, a cluster that the action starts stops when this process exits.
    bool printsJson = false;

    // For `create`.
    cluster::ClusterPlan plan;        ///< The setting "-" stands for the lines of standard input.
    QStringList restorePaths;         ///< A snapshot, or the data directories of one server.
    std::optional<Zxid> restoreZxid;  ///< The last transaction to restore, or nullopt for the newest.
    bool startsCluster = false;

    // For `config`.
    QStringList settings;  ///< KEY=VALUE lines to set, keys to show, or "-" for the lines of standard input.
    QStringList removedKeys;

    QString command;              ///< For `exec`.
    bool recordsReads = false;    ///< For `record-reads`.
    bool addsObserver = false;    ///< For `add-server`.
    bool isRolling = false;       ///< For `restart`.
    bool follows = false;         ///< For `logs`.
    bool ignoresMissing = false;  ///< For `remove`.
};

class ClusterParser {
public:
    ClusterParser(cli::Command program, DisplayOptions& display);
    Q_DISABLE_COPY_MOVE(ClusterParser)

    cli::Command command() const { return m_command; }
    /// Returns true if the first argument of the subcommand is the name of an existing cluster.
    bool takesCluster(cli::Command subcommand) const;
    /// Removes the scenario command from the arguments of `cluster exec`, because its words can look like options.
    void takeScenarioCommand(QStringList& arguments);
    /// Returns the parsed options, or throws a UsageError.
    ClusterOptions finish() const;

private:
    /// All subcommands except `list` take the cluster's name.
    cli::Command addAction(ClusterAction action, const char* name, const char* group, const char* description,
                           const char* examples);
    void addCreate();
    void addLifecycleActions();
    void addOtherActions();
    cli::OptionValue serverId();
    cli::OptionValue serverIdOrLeader();
    cluster::ClusterPlan finishPlan(cli::Command create) const;

    DisplayOptions& m_display;
    const cli::Command m_command;
    ClusterOptions m_options;
    std::map<cli::Command, ClusterAction> m_actions;
    EnsembleArguments m_ensemble;
    QString m_existingConfigs;
    std::optional<int> m_historyMiB;
    bool m_skipsPortCheck = false;
};

}  // namespace qs::cli
