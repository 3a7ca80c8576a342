// The data for one run: its trace, cluster state, events, clients and view state.
#pragma once

#include "app/model/clients/client_info.h"
#include "app/model/index/trace_index.h"
#include "app/model/run/event_log_model.h"
#include "app/model/store/view_state.h"

namespace qs::model {

struct Run {
    explicit Run(const trace::EnsembleSettings& settings);
    ~Run();

    void append(const trace::Batch& batch);
    void apply(const HistoryUpdate& update);
    /// Moves the index to the cursor of the view state. A cursor inside a step moves to the end of that step. A cursor
    /// on a command stays before the command's effects.
    void seekToCursor();

    /// Returns the sequence number of the newest record that has ever been applied.
    std::uint64_t newestSeq() const { return m_newestSeq; }

    /// Returns whether the user has issued a command or an external client has written since the run started or was
    /// saved.
    bool hasUnsavedChanges() const { return m_unsaved; }
    void markSaved() { m_unsaved = false; }
    void markModified() { m_unsaved = true; }
    /// Marks the run as a replay of a file, whose commands are already saved. `lastConnection` is the last external
    /// connection in that file, or 0 if there is none.
    void markAsReplay(ConnectionId lastConnection) {
        m_isReplay = true;
        m_lastReplayedConnection = lastConnection;
    }

    TraceIndex index;
    EventLogModel eventLog;
    ClientInfo clients;
    ViewState viewState;

private:
    void finishBatch(const trace::Batch& batch);

    /// External clients connect and ping on their own, so only their writes count as unsaved changes.
    bool isUnsavedChange(const trace::Record& record) const;

    std::uint64_t m_newestSeq = 0;
    bool m_unsaved = false;
    bool m_isReplay = false;
    ConnectionId m_lastReplayedConnection;
};

}  // namespace qs::model
