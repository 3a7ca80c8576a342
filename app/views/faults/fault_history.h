// Undo and redo for faults. The history reads the effects of the user's commands from the trace. So undoing "kill
// leader" restarts the replica that led at that time. One entry holds all changes of one click, and an undo makes the
// faults that it changed what they were before. Lost messages, damaged disks and requests of clients are not undone.
#pragma once

#include <QObject>
#include <deque>
#include <map>
#include <vector>

#include "app/model/clients/request_tracker.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/record_store.h"
#include "app/views/faults/fault_state.h"

namespace qs::app {

/// The command with a word for its deed in the language of the window: "crash (kill leader)".
QString commandLabel(const QString& command);

class FaultHistory : public QObject, public CommandSink, private Projection {
    Q_OBJECT
public:
    /// Forwards commands to `sink`. Requires: `sink` and `requests` outlive this object.
    FaultHistory(CommandSink& sink, const RecordStore& records, const RequestTracker& requests,
                 QObject* parent = nullptr);

    void submit(const command::Command& command) override;
    /// Submits several commands that are undone together.
    void submitAll(const std::vector<command::Command>& commands) override;
    QString disabledReason(const command::Command& command) const override { return m_sink.disabledReason(command); }
    /// Reads the records that were appended to the store since the last call.
    void readNewRecords();

    bool canUndo() const { return !m_undoStack.empty(); }
    bool canRedo() const { return !m_redoStack.empty(); }
    /// Name of the entry that undo() takes next, like "kill leader"; empty: there is none.
    QString undoText() const { return canUndo() ? m_undoStack.back().text : QString(); }
    QString redoText() const { return canRedo() ? m_redoStack.back().text : QString(); }
    /// Whether undo() or redo() would end the process of a node now.
    bool undoKillsNode() const { return wouldKillNode(m_undoStack); }
    bool redoKillsNode() const { return wouldKillNode(m_redoStack); }

public slots:
    void undo();
    void redo();

signals:
    void changed();

private:
    enum class Kind { Do, Undo, Redo };
    /// The changes of one click.
    struct Entry {
        quint64 click = 0;
        QString text;
        std::vector<FaultSnapshot> before;  ///< each changed place once, in the order of the changes
    };
    /// A command that was submitted and is not in the trace yet.
    struct Pending {
        std::string text;
        quint64 click = 0;
        Kind kind = Kind::Do;
        QString entry;  ///< Undo, Redo: name of the entry that is reversed
    };
    /// A command that is in the trace and may still have effects.
    struct Running {
        quint64 click = 0;
        Kind kind = Kind::Do;
        QString text;
    };

    /// The last command that gave the disk of a node a fault at which processes end.
    struct FaultyDisk {
        quint64 click = 0;
        FaultSnapshot process;  ///< the node's process at that time
    };

    void apply(const trace::Record& record) override;
    /// Stops attributing changes to the commands before `seq`.
    void dropBefore(std::uint64_t seq) override;
    void submitEntry(const std::vector<command::Command>& commands, Kind kind, const QString& name);
    void beginCommand(const trace::Record& record, const std::string& text);
    void recordChanges(const trace::Record& record);
    void recordDiskCrash(NodeId node);
    void renameClient(const std::string& from, const std::string& to);
    static void add(Entry& entry, const FaultSnapshot& change);
    void revertLast(std::deque<Entry>& entries, Kind kind);
    bool wouldKillNode(const std::deque<Entry>& entries) const;
    void push(const Running& running, const FaultSnapshot& change);

    CommandSink& m_sink;
    const RecordStore& m_records;
    const RequestTracker& m_requests;
    std::uint64_t m_recordsRead = 0;  ///< number of records read so far
    quint64 m_clicks = 0;
    std::deque<Pending> m_pending;
    /// The user's newest MaxRunningCommands commands in the trace, by seq of their CommandIssued records.
    std::map<std::uint64_t, Running> m_running;
    FaultState m_state;
    std::string m_newName;  ///< Set between the two records by which a `name` command moves the faults of a client.
    std::map<NodeId, std::uint64_t>
        m_diskCrashCommands;  ///< by node: seq of the command that last let it die at its disk
    std::map<NodeId, FaultyDisk> m_faultyDisks;
    std::uint64_t m_lastDiskFailure = 0;  ///< seq of the last DiskFailed record; 0: none
    std::deque<Entry> m_undoStack;
    std::deque<Entry> m_redoStack;
};

}  // namespace qs::app
