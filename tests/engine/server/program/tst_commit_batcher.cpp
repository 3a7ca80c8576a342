// Tests how disk completions are split into batches.
#include <QTest>

#include "engine/server/program/commit_batcher.h"
#include "tests/engine/server/replica/single_server.h"

namespace tst_commit_batcher {

using namespace qs;
using Numbers = std::vector<std::uint64_t>;

namespace {

/// Returns the last ID of each batch when transactions with the given numbers of changes become durable together. IDs
/// start at 1. A transaction with more than 512 changes counts as large.
Numbers batchEnds(const Numbers& changes) {
    replica::ReplicaConfig config = replica::standalone();
    config.sliceBudget = 128 * 1024;
    const replica::Replica replica(config, zab::DurableState{}, {});
    server::CommitBatcher batcher(config.sliceBudget);
    std::uint64_t id = 0;
    for (const std::uint64_t count : changes) {
        tree::Txn txn;
        txn.body = tree::MultiTxn{{count, tree::DeleteTxn{"/a"}}};
        batcher.onSubmitted({++id, zab::AppendTxn{std::make_shared<const tree::Txn>(txn)}}, replica);
    }
    Numbers out{batcher.nextBatchEnd(id)};
    while (out.back() < id)
        out.push_back(batcher.nextBatchEnd(id));
    return out;
}

}  // namespace

class TestCommitBatcher : public QObject {
    Q_OBJECT

private slots:
    void batchesSingleChanges() { QCOMPARE(batchEnds(Numbers(40, 1)), (Numbers{16, 32, 40})); }
    void multiEndsBatch() { QCOMPARE(batchEnds({1, 1, 2, 100, 1, 1}), (Numbers{3, 4, 6})); }
    void largeTransactionGetsOwnBatch() { QCOMPARE(batchEnds({600, 1, 1, 600, 600, 1}), (Numbers{1, 3, 4, 5, 6})); }
};

QTEST_APPLESS_MAIN(TestCommitBatcher)

}  // namespace tst_commit_batcher

#include "tst_commit_batcher.moc"
