// Builds handwritten traces of transactions and records for the checker tests, and runs a checker on them.
#pragma once

#include "engine/invariants/checker.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::invariants {

inline NodeId node(int n) {
    return NodeId{static_cast<std::uint8_t>(n)};
}

class History {
public:
    /// Adds a transaction that directly follows `previous` in the history of its proposer.
    trace::TxnRef txn(std::uint32_t epoch, std::uint32_t counter, trace::TxnRef previous, std::string path = "/x") {
        tree::Txn t;
        t.zxid = Zxid::of(Epoch{epoch}, counter);
        t.body = tree::CreateTxn{std::move(path), tree::Data(""), tree::openAcl(), tree::ZnodeKind::Persistent, 1};
        return intern(t, previous);
    }
    trace::TxnRef intern(const tree::Txn& t, trace::TxnRef previous) {
        return m_tables.intern(std::make_shared<const tree::Txn>(t), previous);
    }
    /// Returns the last transaction of a snapshot from before the trace.
    trace::TxnRef recovered(const tree::Tree& snapshot) {
        return m_tables.intern(tree::placeholderTxn(snapshot.lastZxid()), {},
                               std::make_shared<const tree::Tree>(snapshot));
    }
    trace::TextRef text(std::string_view value) { return m_tables.intern(value); }
    Zxid zxid(trace::TxnRef ref) const { return m_tables.zxid(ref); }

    /// Adds a record for node `n`, or for no node if `n` is 0. Returns the record's seq.
    std::uint64_t add(int n, const trace::Event& event, std::uint64_t cause = 0) {
        trace::Record r;
        r.seq = ++m_seq;
        r.at = m_now;
        r.cause = cause;
        r.node = n == 0 ? NodeId{} : node(n);
        r.event = event;
        m_records.push_back(r);
        return r.seq;
    }
    /// Sets the time of all later records.
    void at(VirtualTime time) { m_now = time; }
    void applied(int n, trace::TxnRef t) { add(n, trace::Applied{t, zxid(t)}); }
    void serving(int n, trace::TxnRef upTo = {}) { add(n, trace::ServingStarted{Epoch{1}, upTo, zxid(upTo)}); }
    void durable(int n, trace::TxnRef t) { add(n, trace::Persisted{trace::PersistedKind::Txn, {}, t, zxid(t)}); }
    void truncated(int n, trace::TxnRef to) {
        add(n, trace::Persisted{trace::PersistedKind::Truncation, {}, to, zxid(to)});
    }
    void snapshot(int n, trace::TxnRef at) {
        add(n, trace::Persisted{trace::PersistedKind::Snapshot, {}, at, zxid(at)});
    }
    void committed(int n, trace::TxnRef t) { add(n, trace::Committed{t, zxid(t), 0}); }
    void established(int n, std::uint32_t epoch, trace::TxnRef initial = {}) {
        add(n, trace::EpochEstablished{Epoch{epoch}, initial, 0});
    }

    /// Feeds all records so far to `check`. Returns its violations and status.
    trace::Batch evaluate(std::unique_ptr<Checker> check) const {
        trace::Batch out;
        for (const trace::Record& r : m_records)
            check->observe(r, m_tables);
        out.violations = check->takeViolations();
        out.checkerStatuses = {check->status()};
        return out;
    }
    const std::vector<trace::Record>& records() const { return m_records; }
    const trace::Tables& tables() const { return m_tables; }

private:
    trace::Interner m_tables;
    std::vector<trace::Record> m_records;
    std::uint64_t m_seq = 0;
    VirtualTime m_now;
};

}  // namespace qs::invariants
