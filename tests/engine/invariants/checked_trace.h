// A handwritten trace on which a test runs checkers. It has a verb for each step in the life of a ZAB transaction.
#pragma once

#include "engine/invariants/checker.h"
#include "engine/zookeeper/tree/placeholder_txn.h"
#include "tests/support/handwritten_trace.h"

namespace qs::test {

class CheckedTrace : public HandwrittenTrace {
public:
    using HandwrittenTrace::txn;
    /// Adds a transaction that creates `path`, and directly follows `previous` in the history of its proposer.
    trace::TxnRef txn(std::uint32_t epoch, std::uint32_t counter, trace::TxnRef previous, std::string path = "/x") {
        tree::Txn value;
        value.zxid = Zxid::of(Epoch{epoch}, counter);
        value.body = tree::CreateTxn{std::move(path), tree::Data(""), tree::openAcl(), tree::ZnodeKind::Persistent, 1};
        return txn(value, previous);
    }
    /// Adds the next transaction of a trace that has only one history, in epoch 1.
    trace::TxnRef nextTxn(tree::TxnBody body, SessionId session = {}) {
        tree::Txn value;
        value.session = session;
        value.zxid = Zxid::of(Epoch{1}, ++m_counter);
        value.body = std::move(body);
        return txn(value);
    }
    /// Returns the last transaction of a snapshot from before the trace.
    trace::TxnRef recovered(const tree::Tree& snapshot) {
        return m_tables.intern(tree::placeholderTxn(snapshot.lastZxid()), {},
                               std::make_shared<const tree::Tree>(snapshot));
    }
    Zxid zxid(trace::TxnRef ref) const { return m_tables.zxid(ref); }

    void proposed(int node, trace::TxnRef ref) { add(node, trace::Proposed{ref, zxid(ref)}); }
    void logged(int node, trace::TxnRef ref) { add(node, trace::TxnLogged{ref, zxid(ref)}); }
    void durable(int node, trace::TxnRef ref) { persisted(node, trace::PersistedKind::Txn, ref); }
    void truncated(int node, trace::TxnRef to) { persisted(node, trace::PersistedKind::Truncation, to); }
    void snapshot(int node, trace::TxnRef upTo) { persisted(node, trace::PersistedKind::Snapshot, upTo); }
    void acked(int node, Zxid acknowledged, int leader = 0) {
        add(node, message(leader, trace::MessageKind::Ack, acknowledged, {}));
    }
    void committed(int node, trace::TxnRef ref) { add(node, trace::Committed{ref, zxid(ref), 0}); }
    void applied(int node, trace::TxnRef ref) { add(node, trace::Applied{ref, zxid(ref)}); }

    void savedAcceptedEpoch(int node, std::uint32_t epoch) {
        persisted(node, trace::PersistedKind::AcceptedEpoch, {}, Epoch{epoch});
    }
    void savedCurrentEpoch(int node, std::uint32_t epoch) {
        persisted(node, trace::PersistedKind::CurrentEpoch, {}, Epoch{epoch});
    }
    void ackedNewLeader(int node, std::uint32_t epoch, int leader = 0) {
        acked(node, Zxid::of(Epoch{epoch}, 0), leader);
    }
    void established(int node, std::uint32_t epoch, trace::TxnRef initial = {}) {
        add(node, trace::EpochEstablished{Epoch{epoch}, initial, 0});
    }
    void serving(int node, trace::TxnRef upTo = {}, std::uint64_t digest = 0) {
        add(node, trace::ServingStarted{Epoch{1}, upTo, zxid(upTo), digest});
    }

    /// Feeds records() to the checker. Returns its violations and status.
    trace::Batch evaluate(std::unique_ptr<invariants::Checker> checker) const {
        for (const trace::Record& record : records())
            checker->observe(record, m_tables);

        trace::Batch out;
        out.violations = checker->takeViolations();
        out.checkerStatuses = {checker->status()};
        return out;
    }
    std::size_t violationCount(std::unique_ptr<invariants::Checker> checker) const {
        return evaluate(std::move(checker)).violations.size();
    }
    /// Returns how often the premise of the checker's invariant held.
    std::uint64_t exercisedCount(std::unique_ptr<invariants::Checker> checker) const {
        return evaluate(std::move(checker)).checkerStatuses.front().exercisedCount;
    }
    /// Takes the new records and feeds them to the suite. Returns them with the suite's violations and statuses.
    trace::Batch feed(invariants::CheckerSuite& suite) {
        trace::Batch batch = takeBatch();
        suite.observe(batch, m_tables);
        return batch;
    }

private:
    void persisted(int node, trace::PersistedKind kind, trace::TxnRef ref, Epoch epoch = {}) {
        add(node, trace::Persisted{kind, epoch, ref, zxid(ref)});
    }

    std::uint32_t m_counter = 0;  ///< The zxid counter of the last nextTxn().
};

}  // namespace qs::test
