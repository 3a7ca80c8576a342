// `quorumscope znode`. app/cli/znode_actions.h runs its subcommands.
#pragma once

#include <QString>
#include <map>
#include <optional>

#include "engine/base/cli/command_line.h"

namespace qs::cli {

enum class ZnodeAction { List, Get, Set, Create, Delete, Stat, Watch, Export, Import };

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
    qint64 maxChanges = 0;  ///< for Watch, the number of changes after which to exit, or 0 for no limit
    bool isRecursive = false;
    bool createsParents = false;
    bool isSequential = false;
    bool isContainer = false;
    bool overwrites = false;
    bool skipsUnreadable = false;
    bool printsJson = false;
};

class ZnodeParser {
public:
    explicit ZnodeParser(cli::Command program);
    Q_DISABLE_COPY_MOVE(ZnodeParser)

    cli::Command command() const { return m_command; }
    /// Returns true if the first argument of the subcommand can be the name of a cluster.
    bool takesCluster(cli::Command subcommand) const { return m_actions.contains(subcommand); }
    /// Returns the parsed options, or throws a UsageError.
    ZnodeOptions finish() const;

private:
    cli::Command addAction(ZnodeAction action, const char* name, const char* description, const char* examples);
    void addDataOptions(cli::Command subcommand);
    cli::Option addVersionOption(cli::Command subcommand);
    void addCreate();
    void addWatch();
    void addExportAndImport();

    const cli::Command m_command;
    ZnodeOptions m_options;
    std::map<cli::Command, ZnodeAction> m_actions;
};

}  // namespace qs::cli
