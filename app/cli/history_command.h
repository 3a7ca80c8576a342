// `quorumscope history`. app/cli/history_actions.h runs its subcommands.
#pragma once

#include <map>
#include <optional>

#include "app/cli/display_options.h"
#include "engine/base/ids.h"
#include "engine/base/virtual_time.h"

namespace qs::cli {

enum class HistoryAction { Incidents, Requests, Sessions, Explain, Trace, Check, Record };

struct HistoryOptions {
    HistoryAction action = HistoryAction::Incidents;
    QString source;  ///< The name of a cluster, or the path of a recording.
    bool printsJson = false;

    // For the lists.
    QString since;  ///< A duration or a clock time, or empty. Its meaning depends on the source.
    QString until;
    bool follows = false;

    // For `requests` and `sessions`. Empty values select everything.
    SessionId session;
    QString program;
    qint64 processId = 0;

    // For `requests`.
    std::optional<VirtualTime> slowerThan;
    QString pathGlob;
    bool selectsFailed = false;

    QString subject;     ///< For `explain`.
    QString outputPath;  ///< For `record`.
};

/// Returns true if the text has the form of an incident's ID.
bool isIncidentId(const QString& text);
/// Parses "0x200000011", "2:17" or a slot number. "14:09" is no transaction, because of its leading zero.
std::optional<Zxid> parseTransactionId(const QString& text);
/// Returns true if the text is a duration or a clock time.
bool isHistoryTime(const QString& text);

class HistoryParser {
public:
    HistoryParser(cli::Command program, DisplayOptions& display);
    Q_DISABLE_COPY_MOVE(HistoryParser)

    cli::Command command() const { return m_command; }
    /// Returns true if the first argument of the subcommand can be the name of a cluster.
    bool takesCluster(cli::Command subcommand) const { return m_actions.contains(subcommand); }
    /// Returns the parsed options, or throws a UsageError.
    HistoryOptions finish() const;

private:
    cli::Command addAction(HistoryAction action, const char* name, const char* description, const char* help,
                           const char* exitCodesHelp);
    void addListOptions(cli::Command list);
    void addClientOptions(cli::Command list);

    DisplayOptions& m_display;
    const cli::Command m_command;
    HistoryOptions m_options;
    std::map<cli::Command, HistoryAction> m_actions;
};

}  // namespace qs::cli
