// The data of one run that a window shows: its records and picture, its events and clients, and what the user looks at.
// No window owns a Run, so that the window can be rebuilt without losing these data.
#pragma once

#include <algorithm>

#include "app/model/clients/client_info.h"
#include "app/model/history/trace_index.h"
#include "app/model/run/event_log_model.h"
#include "app/model/store/view_state.h"

namespace qs::app {

struct Run {
    explicit Run(const trace::EnsembleSettings& setting) : index(setting), log(index.records()), clients(index) {
        log.setClients(clients);
    }

    void append(const trace::Batch& batch) {
        const std::uint64_t before = index.records().size();
        index.applyBatch(batch);
        clients.finishBatch();
        log.readNewRecords();
        state.selectClient(clients.requests.currentName(state.selectedClient(), before));
        index.notifyUpdated();  // last, so that views find the clients as they stand after the batch
        m_unsaved =
            m_unsaved || std::ranges::any_of(batch.records, [this](const auto& each) { return isUnsavedChange(each); });
    }

    /// True: since the run began or was saved, the user gave a command, or a program outside wrote something.
    bool hasUnsavedChanges() const { return m_unsaved; }
    void markSaved() { m_unsaved = false; }
    /// Notes a command that was given now, and not in an earlier run.
    void markModifiedBy(const std::string& text) { m_unsaved = m_unsaved || text != m_automaticCommand; }
    /// The run plays a file, whose own commands are saved already. `upTo`: the last connection of a program outside in
    /// that file; 0: it has none.
    void markAsReplay(ConnectionId upTo) {
        m_isReplay = true;
        m_lastReplayedConnection = upTo;
    }
    /// The window gives this command by itself, so that it does not count as a deed of the user.
    void markAutomatic(const command::Command& command) { m_automaticCommand = command::format(command); }

    TraceIndex index;
    EventLogModel log;
    ClientInfo clients;
    ViewState state;

private:
    /// Programs outside connect and ping by themselves; only what they write is worth a question.
    bool isUnsavedChange(const trace::Record& record) const {
        if (const auto* issued = trace::as<trace::CommandIssued>(record)) {
            const bool given =
                issued->source == trace::CommandSource::User || issued->source == trace::CommandSource::Campaign;
            return !m_isReplay && given && index.tables().text(issued->text) != m_automaticCommand;
        }
        const auto* proposed = trace::as<trace::Proposed>(record);
        if (!proposed) return false;
        const tree::Txn& txn = *index.tables().txn(proposed->txn);
        const bool ofSession = std::holds_alternative<tree::CreateSessionTxn>(txn.body) ||
                               std::holds_alternative<tree::CloseSessionTxn>(txn.body);
        const ConnectionSpan* span = ofSession ? nullptr : clients.sessions.connectionOf(txn.session, record.at);
        return span && span->external && span->id > m_lastReplayedConnection;
    }

    bool m_unsaved = false;
    bool m_isReplay = false;
    ConnectionId m_lastReplayedConnection;
    std::string m_automaticCommand;  ///< text of a command; empty: none is excused
};

}  // namespace qs::app
