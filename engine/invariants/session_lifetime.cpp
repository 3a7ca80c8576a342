#include <set>

#include "engine/base/phrases.h"
#include "engine/invariants/committed_order.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/range_set.h"

namespace qs::invariants {

namespace {

class SessionLifetime : public Checker {
public:
    SessionLifetime()
        : Checker("S-08", "Session lifetime",
                  "A session is created only once, and none of its writes are committed after it is closed or expires.",
                  CommittedOrder::eventTypes()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        for (const trace::TxnRef ref : m_order.advance(r, tables))
            if (const tree::TxnPtr& txn = tables.txn(ref)) verify(r, *txn);
    }

private:
    void verify(const trace::Record& r, const tree::Txn& txn) {
        if (!txn.session || std::holds_alternative<tree::ErrorTxn>(txn.body)) return;
        const bool begins = std::holds_alternative<tree::CreateSessionTxn>(txn.body);
        const bool isClosed = m_closed.contains(txn.session.value);
        recordEvaluation(!m_closed.empty());
        if (begins && (isClosed || !m_open.insert(txn.session).second)) {
            reportViolation(r, makeText<Phrase::SessionCreatedTwice>(txn.session, txn.zxid));
        } else if (isClosed) {
            reportViolation(r, makeText<Phrase::CommittedAfterClose>(txn.session, txn.zxid, txnName(txn.body)));
        }
        if (!std::holds_alternative<tree::CloseSessionTxn>(txn.body)) return;
        m_closed.insert(txn.session.value);
        m_open.erase(txn.session);
    }

    CommittedOrder m_order;
    std::set<SessionId> m_open;
    /// IDs of closed sessions. A RangeSet stores them compactly, because each server assigns consecutive session IDs.
    RangeSet<std::int64_t> m_closed;
};

}  // namespace

std::unique_ptr<Checker> makeSessionLifetimeChecker() {
    return makeChecker<SessionLifetime>();
}

}  // namespace qs::invariants
