// Undo and redo for faults. The effects of the user's commands are read from the trace, so undoing "kill leader"
// restarts the replica that was the leader at the time. One entry holds all changes from one click, and undo restores
// the previous state of those faults. Dropped messages, disk corruption and client requests cannot be undone.
#pragma once

#include <QObject>
#include <deque>
#include <map>
#include <vector>

#include "app/model/clients/request_tracker.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/record_store.h"
#include "app/views/faults/fault_state_tracker.h"

namespace qs::app {

/// Returns the command prefixed with the translated name of its action, such as "crash (kill leader)".
QString labelForCommand(const QString& command);

class FaultHistory : public QObject, public CommandSink, private Projection {
    Q_OBJECT
public:
    /// Forwards commands to `sink`. Both `sink` and `requests` must outlive this object.
    FaultHistory(CommandSink& sink, const RecordStore& records, const RequestTracker& requests,
                 QObject* parent = nullptr);

    void submit(const command::Command& command) override;
    /// Submits several commands that are undone together.
    void submitAll(const std::vector<command::Command>& commands) override;
    QString disabledReason(const command::Command& command) const override { return m_sink.disabledReason(command); }
    /// Reads the records that were appended to the store since the last call.
    void readNewRecords();
    /// Forgets everything, because another branch is about to replace the records.
    void clear();

    bool canUndo() const { return !m_undoStack.empty(); }
    bool canRedo() const { return !m_redoStack.empty(); }
    /// Returns the name of the next entry to undo, such as "kill leader", or an empty string if there is none.
    QString undoText() const { return canUndo() ? m_undoStack.back().text : QString(); }
    QString redoText() const { return canRedo() ? m_redoStack.back().text : QString(); }
    /// Returns true if undo() or redo() would kill a node's process.
    bool undoWouldKillNode() const { return wouldKillNode(m_undoStack); }
    bool redoWouldKillNode() const { return wouldKillNode(m_redoStack); }

public slots:
    void undo();
    void redo();

signals:
    void changed();

private:
    enum class Kind { Do, Undo, Redo };
    /// One undo step: all fault changes that a single user action caused.
    struct Entry {
        quint64 clickId = 0;
        QString text;
        std::vector<FaultSnapshot>
            previousStates;  ///< The previous state of each changed target, in order of first change.
    };
    /// A submitted command that has not appeared in the trace yet.
    struct PendingCommand {
        std::string text;
        quint64 clickId = 0;
        Kind kind = Kind::Do;
        /// For an undo or redo command, the name of the history entry that the command reverts. Otherwise empty.
        QString entryName;
    };
    /// A command that has appeared in the trace. Later fault changes may still be attributed to it.
    struct RunningCommand {
        quint64 clickId = 0;
        Kind kind = Kind::Do;
        QString text;
    };

    /// The last command that injected a fatal disk fault on a node.
    struct FaultyDisk {
        quint64 clickId = 0;
        FaultSnapshot processState;  ///< The state of the node's process when the fault was injected.
    };

    void apply(const trace::Record& record) override;
    /// Forgets the commands whose trace records precede `seq`, so that no further fault changes are attributed to them.
    void dropBefore(std::uint64_t seq);
    void submitEntry(const std::vector<command::Command>& commands, Kind kind, const QString& name);
    void beginCommand(const trace::Record& record, const std::string& text);
    void recordChanges(const trace::Record& record);
    void recordDiskCrash(NodeId node);
    void renameClient(const std::string& from, const std::string& to);
    static void add(Entry& entry, const FaultSnapshot& change);
    void revertLast(std::deque<Entry>& entries, Kind kind);
    bool wouldKillNode(const std::deque<Entry>& entries) const;
    void push(const RunningCommand& running, const FaultSnapshot& change);

    CommandSink& m_sink;
    const RecordStore& m_records;
    const RequestTracker& m_requests;
    std::uint64_t m_recordsRead = 0;
    quint64 m_clicks = 0;
    std::deque<PendingCommand> m_pending;
    /// The user's most recent commands in the trace (at most MaxRunningCommands), keyed by the seq of their
    /// CommandIssued records.
    std::map<std::uint64_t, RunningCommand> m_running;
    FaultStateTracker m_state;
    /// The new name of a client that is being renamed, or empty if no rename is in progress. A rename spans two trace
    /// records.
    std::string m_newName;
    /// For each node, the sequence number of the last command that made the node crash on a future disk access.
    std::map<NodeId, std::uint64_t> m_diskCrashCommands;
    std::map<NodeId, FaultyDisk> m_faultyDisks;
    /// The sequence number of the last DiskFailed record, or 0 if there is none.
    std::uint64_t m_lastDiskFailure = 0;
    std::deque<Entry> m_undoStack;
    std::deque<Entry> m_redoStack;
};

}  // namespace qs::app
