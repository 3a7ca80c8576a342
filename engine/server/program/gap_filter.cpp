#include "engine/server/program/gap_filter.h"

#include "engine/trace/record/event_type_set.h"
#include "engine/trace/record/fields.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::server {

GapFilter::GapFilter(NodeId self, VirtualTime now) {
    m_journal.setTime(now);
    m_journal.write(self, trace::Event{trace::TraceGap{true}});
}

trace::Batch GapFilter::filter(const trace::Batch& batch, const trace::Tables& tables) {
    m_journal.evictOldEntries();
    const auto copyText = [&](trace::TextRef& text) { text = m_journal.internText(tables.translatableText(text)); };
    const auto replaceTxn = [&](trace::TxnRef& txn) {
        if (txn) txn = m_journal.internTxn(tree::placeholderTxn(tables.zxid(txn)), {});
    };

    for (const trace::Record& record : batch.records) {
        if (!keeps(record)) continue;
        trace::Event event = record.event;
        trace::forEachReference(event, copyText, replaceTxn);
        m_journal.setTime(record.at);
        m_journal.write(record.node, event);
    }
    return m_journal.takeBatch();
}

bool GapFilter::keeps(const trace::Record& record) {
    using namespace trace;
    if (const auto* call = as<ClientCall>(record)) m_omittedCalls.emplace(call->connection, call->xid);
    if (const auto* response = as<ClientReturn>(record))
        return m_omittedCalls.erase({response->connection, response->xid}) == 0;
    if (const auto* closed = as<ClientDisconnected>(record))
        m_omittedCalls.erase(m_omittedCalls.lower_bound({closed->connection, INT32_MIN}),
                             m_omittedCalls.upper_bound({closed->connection, INT32_MAX}));

    static const EventTypeSet kept =
        EventTypeSet::of<RoleChanged, VoteChanged, VoteSaved, BallotStarted, BallotPromised, BallotAbandoned,
                         EpochEstablished, ServingStarted, ServingStopped, ReadOnlyChanged, ConfigurationChanged,
                         ConnectionOpened, ConnectionClosed, ClientConnected, ClientDisconnected, SessionOpened,
                         SessionExpired, WatchSet, WatchFired, WatchRemoved, DiskFailed>();
    return kept.contains(record.event.index());
}

}  // namespace qs::server
