#include "engine/server/control/trigger_filter.h"

#include "engine/base/format.h"
#include "engine/base/overload.h"

namespace qs::control {

namespace {

trace::TxnRef txnOf(const trace::Record& record) {
    if (const auto* e = trace::as<trace::Proposed>(record)) return e->txn;
    if (const auto* e = trace::as<trace::TxnLogged>(record)) return e->txn;
    if (const auto* e = trace::as<trace::Persisted>(record)) return e->txn;
    if (const auto* e = trace::as<trace::Committed>(record)) return e->txn;
    if (const auto* e = trace::as<trace::Applied>(record)) return e->txn;
    return {};
}

std::optional<MessageKind> messageKindOf(const trace::Record& record) {
    if (const auto* e = trace::as<trace::MessageSent>(record)) return e->kind;
    if (const auto* e = trace::as<trace::MessageReceived>(record)) return e->kind;
    return std::nullopt;
}

}  // namespace

bool TriggerFilter::matches(const trace::Record& record, const trace::Tables& tables) {
    if (!m_trigger.path.empty()) {
        const tree::TxnPtr& txn = tables.txn(txnOf(record));
        if (txn && !tree::affectsPath(txn->body, m_trigger.path)) return false;
        // A Multi-Paxos entry is not a transaction until it is executed, so any entry may have the path.
        const bool isEntry = isOneOf<trace::SlotProposed, trace::SlotAccepted>(record.event);
        m_hasSeenPath = m_hasSeenPath || txn || isEntry;
        if (!m_hasSeenPath) return false;
    }
    const auto kind = messageKindOf(record);
    if (kind && !m_trigger.messageKind.empty() && fmt::format("{}", *kind) != m_trigger.messageKind) return false;
    return fmt::format(",{},", m_trigger.events).contains(fmt::format(",{},", trace::eventName(record.event)));
}

}  // namespace qs::control
