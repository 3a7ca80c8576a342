// The data for one run: its trace, cluster state, events, clients and view state. Windows do not own a Run, so they can
// be rebuilt without losing it.
#pragma once

#include <algorithm>
#include <utility>

#include "app/model/clients/client_info.h"
#include "app/model/history/trace_index.h"
#include "app/model/run/event_log_model.h"
#include "app/model/store/view_state.h"
#include "engine/base/overload.h"

namespace qs::app {

struct Run {
    explicit Run(const trace::EnsembleSettings& settings) : index(settings), eventLog(index.records()), clients(index) {
        eventLog.setClients(clients);
        eventLog.setCoverage(settings.coverage);
        QObject::connect(&index, &TraceIndex::restarted, &eventLog, &EventLogModel::rebuild);
    }

    void append(const trace::Batch& batch) {
        index.applyBatch(batch);
        finishBatch(batch);
    }
    void apply(const HistoryUpdate& update) {
        if (update.isNewRun) m_newestSeq = 0;
        index.applyUpdate(update);
        finishBatch(update.batch);
    }
    /// Moves the index to the cursor of the view state. A cursor inside a step moves to the end of that step. A cursor
    /// on a command stays before the command's effects.
    void seekToCursor() {
        if (!viewState.cursor()) return index.goLive();
        Cursor cursor = *viewState.cursor();
        if (!trace::as<trace::CommandIssued>(index.records().at(cursor.recordSeq)))
            cursor.recordSeq = index.records().endOfStep(cursor.recordSeq);
        index.seekTo(cursor);
    }

    /// Returns the sequence number of the newest record that has ever been applied.
    std::uint64_t newestSeq() const { return m_newestSeq; }

    /// Returns whether the user has issued a command or an external client has written since the run started or was
    /// saved.
    bool hasUnsavedChanges() const { return m_unsaved; }
    void markSaved() { m_unsaved = false; }
    void markModified() { m_unsaved = true; }
    /// Marks the run as modified by the command `text`, unless the GUI issued that command automatically. Do not call
    /// this for replayed commands.
    void markModifiedBy(const std::string& text) { m_unsaved = m_unsaved || text != m_automaticCommand; }
    /// Marks the run as a replay of a file, whose commands are already saved. `lastConnection` is the last external
    /// connection in that file, or 0 if there is none.
    void markAsReplay(ConnectionId lastConnection) {
        m_isReplay = true;
        m_lastReplayedConnection = lastConnection;
    }
    /// Marks a command that the GUI issues automatically, so that it does not count as an unsaved change.
    void markCommandAsAutomatic(const command::Command& command) { m_automaticCommand = command::format(command); }

    TraceIndex index;
    EventLogModel eventLog;
    ClientInfo clients;
    ViewState viewState;

private:
    void finishBatch(const trace::Batch& batch) {
        const std::uint64_t before = std::exchange(m_newestSeq, std::max(m_newestSeq, index.records().lastSeq()));
        clients.finishBatch();
        eventLog.readNewRecords();
        viewState.selectClient(clients.requests.currentName(viewState.selectedClient(), before));
        index.notifyUpdated();  // Notify the views last, so that they see up-to-date client information.
        const auto isNewChange = [&](const trace::Record& each) { return each.seq > before && isUnsavedChange(each); };
        m_unsaved = m_unsaved || std::ranges::any_of(batch.records, isNewChange);
    }

    /// External clients connect and ping on their own, so only their writes count as unsaved changes.
    bool isUnsavedChange(const trace::Record& record) const {
        if (const auto* issued = trace::as<trace::CommandIssued>(record)) {
            const bool given =
                issued->source == trace::CommandSource::User || issued->source == trace::CommandSource::Campaign;
            return !m_isReplay && given && index.tables().text(issued->text) != m_automaticCommand;
        }
        const auto* proposed = trace::as<trace::Proposed>(record);
        const auto* chosen =
            traitsOf(index.settings().protocol).hasRequestLog ? trace::as<trace::Committed>(record) : nullptr;
        if (!proposed && !chosen) return false;
        const tree::Txn& txn = *index.tables().txn(proposed ? proposed->txn : chosen->txn);
        const bool ofSession = isOneOf<tree::CreateSessionTxn, tree::CloseSessionTxn>(txn.body);
        const ConnectionSpan* span = ofSession ? nullptr : clients.sessions.connectionOf(txn.session, record.at);
        return span && span->isExternal && span->id > m_lastReplayedConnection;
    }

    std::uint64_t m_newestSeq = 0;
    bool m_unsaved = false;
    bool m_isReplay = false;
    ConnectionId m_lastReplayedConnection;
    /// The text of the command that the GUI issues automatically, or empty if there is none.
    std::string m_automaticCommand;
};

}  // namespace qs::app
