#include "app/model/run/run.h"

#include <algorithm>
#include <utility>

#include "app/model/text/protocol_presenter.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::model {

Run::Run(const trace::EnsembleSettings& settings) : index(settings), eventLog(index.records()), clients(index) {
    eventLog.setClients(clients);
    eventLog.setCoverage(settings.coverage);
    eventLog.setTxnNotation(presenterOf(index).txnNotation());
    QObject::connect(&index, &TraceIndex::restarted, &eventLog, &EventLogModel::rebuild);
}

Run::~Run() = default;

void Run::append(const trace::Batch& batch) {
    index.applyBatch(batch);
    finishBatch(batch);
}

void Run::apply(const HistoryUpdate& update) {
    if (update.isNewRun) m_newestSeq = 0;
    index.applyUpdate(update);
    finishBatch(update.batch);
}

void Run::seekToCursor() {
    if (!viewState.cursor()) return index.goLive();

    Cursor cursor = *viewState.cursor();
    if (!trace::as<trace::CommandIssued>(index.records().at(cursor.recordSeq)))
        cursor.recordSeq = index.records().endOfStep(cursor.recordSeq);
    index.seekTo(cursor);
}

void Run::finishBatch(const trace::Batch& batch) {
    const std::uint64_t before = std::exchange(m_newestSeq, std::max(m_newestSeq, index.records().lastSeq()));
    clients.finishBatch();
    eventLog.readNewRecords();
    viewState.selectClient(clients.requests.directory().currentName(viewState.selectedClient(), before));
    index.notifyUpdated();  // Notify the views last, so that they see up-to-date client information.

    const auto isNewChange = [&](const trace::Record& each) { return each.seq > before && isUnsavedChange(each); };
    m_unsaved = m_unsaved || std::ranges::any_of(batch.records, isNewChange);
}

bool Run::isUnsavedChange(const trace::Record& record) const {
    if (const auto* issued = trace::as<trace::CommandIssued>(record)) {
        const bool given =
            issued->source == trace::CommandSource::User || issued->source == trace::CommandSource::Campaign;
        return !m_isReplay && given;
    }

    if (const auto* notice = trace::as<trace::Notice>(record))
        return !m_isReplay && index.tables().translatableText(notice->text).phrase == Phrase::StartsFromGivenState;

    const auto* proposed = trace::as<trace::Proposed>(record);
    const auto* chosen = index.traits().hasRequestLog ? trace::as<trace::Committed>(record) : nullptr;
    if (!proposed && !chosen) return false;

    const tree::Txn& txn = *index.tables().txn(proposed ? proposed->txn : chosen->txn);
    const bool opensOrClosesSession = isOneOf<tree::CreateSessionTxn, tree::CloseSessionTxn>(txn.body);
    const analysis::ConnectionSpan* span =
        opensOrClosesSession ? nullptr : clients.sessions.connectionOf(txn.session, record.at);
    return span && span->isExternal && span->id > m_lastReplayedConnection;
}

}  // namespace qs::model
