// Tests that the tables of a long run evict only unused entries, by comparing them with a complete history.
#include <QTest>
#include <deque>

#include "engine/base/rng.h"
#include "engine/trace/record/tables.h"

namespace tst_tables {

using namespace qs;
using namespace qs::trace;

namespace {

tree::TxnPtr txnOf(std::uint32_t epoch, std::uint32_t counter) {
    tree::Txn out;
    out.zxid = Zxid::of(Epoch{epoch}, counter);
    out.body = tree::DeleteTxn{"/" + std::to_string(counter)};
    return std::make_shared<const tree::Txn>(std::move(out));
}

/// What the table must remember about a transaction, even after its eviction.
struct Place {
    Zxid zxid;
    TxnRef previous;
};

}  // namespace

class TestTables : public QObject {
    Q_OBJECT
private slots:
    /// Leaders propose a sequence of transactions, some of which the next leader discards. A replica holds the newest
    /// ones. Occasionally a replica rejoins with old ones from its disk.
    void oldTransactionsKeepTheirPlaceInTheHistory() {
        constexpr std::uint32_t Txns = 60'000;  // Several times Interner::MinRetainedTxns, so that most are evicted.
        constexpr std::uint64_t TxnsPerEpoch = 5000;  // On average.
        constexpr std::uint64_t MaxDiscarded = 3;
        constexpr std::size_t HeldByReplica = 100;
        constexpr std::uint32_t TxnsPerEviction = 50;
        Interner tables;
        std::vector<Place> places{{}};  // Indexed like the table, whose entry 0 is reserved.
        std::deque<tree::TxnPtr> held;
        Rng rng(1);
        TxnRef last;
        std::uint32_t epoch = 1;
        std::uint32_t counter = 0;

        for (std::uint32_t i = 0; i < Txns; ++i) {
            // A new leader discards the last few transactions.
            if (rng.withProbability(1, TxnsPerEpoch)) {
                ++epoch;
                counter = 0;
                for (std::uint64_t discarded = rng.uniformBelow(MaxDiscarded + 1); discarded > 0 && last; --discarded)
                    last = tables.previous(last);
            }

            // A new transaction gets the next index.
            held.push_back(txnOf(epoch, ++counter));
            if (held.size() > HeldByReplica) held.pop_front();
            const TxnRef ref = tables.intern(held.back(), last);
            QCOMPARE(std::size_t{ref.index}, places.size());
            places.push_back({held.back()->zxid, last});
            last = ref;
            if (i % TxnsPerEviction != 0) continue;

            // Any earlier transaction keeps its place, whether or not it has been evicted.
            tables.evictOldEntries();
            const TxnRef old{static_cast<std::uint32_t>(1 + rng.uniformBelow(places.size() - 1))};
            const auto [zxid, previous] = places[old.index];
            QVERIFY(tables.zxid(old) == zxid);
            QVERIFY(tables.previous(old) == previous);
            QVERIFY(tables.find(zxid) == old);

            // A copy from a replica's disk gets the same entry.
            const tree::TxnPtr fromDisk = txnOf(zxid.epoch().value, zxid.counter());
            QVERIFY(tables.intern(fromDisk, previous) == old);
            QVERIFY(tables.txn(old)->zxid == zxid);
        }

        const TxnRef early{10};
        const TxnRef oldestRetained{static_cast<std::uint32_t>(places.size() - Interner::MinRetainedTxns)};
        QVERIFY(!tables.txn(early));
        QVERIFY(tables.txn(oldestRetained));
    }

    /// An entry that was just returned to a reader is retained, even if nothing else holds it.
    void reinternedTransactionIsRetainedForReader() {
        constexpr TxnRef Old{5};
        Interner tables;
        for (std::uint32_t i = 1; i < 2 * Interner::MinRetainedTxns; ++i)
            tables.intern(txnOf(1, i), TxnRef{i - 1});

        // The first call only notes that the old transactions are unreferenced.
        tables.evictOldEntries();
        QVERIFY(tables.txn(Old));

        // The second call would evict this one, if it had not been interned again.
        QVERIFY(tables.intern(txnOf(1, Old.index), {}) == Old);
        tables.evictOldEntries();
        QVERIFY(tables.txn(Old));

        // Later calls evict it, and keep only its place in the history.
        tables.evictOldEntries();
        tables.evictOldEntries();
        QVERIFY(!tables.txn(Old));
        QVERIFY(tables.zxid(Old) == Zxid::of(Epoch{1}, Old.index));
    }

    /// A recorder holds on to the last transaction of a server that is down.
    void committedTransactionsAreLimitedInBytes() {
        constexpr std::uint32_t Count = 100;
        constexpr std::uint32_t Committed = Count / 2;
        constexpr std::size_t Bytes = 1UZ << 20U;
        constexpr std::uint32_t Retained = Interner::MinRetainedTxnBytes / Bytes;
        Interner tables;
        std::vector<tree::TxnPtr> held;
        for (std::uint32_t i = 1; i <= Count; ++i) {
            tree::Txn txn = *txnOf(1, i);
            txn.body = tree::SetDataTxn{"/x", tree::Data(std::string(Bytes, 'x')), 0};
            tables.intern(held.emplace_back(std::make_shared<const tree::Txn>(txn)), TxnRef{i - 1});
            tables.evictCommitted({std::min(i, Committed)});
        }

        // Eviction starts at one and a half times the limit and stops at the limit, so these checks keep clear of that
        // range. Uncommitted transactions always stay.
        QVERIFY(!tables.txn({Committed - 2 * Retained}));
        QVERIFY(tables.txn({Committed - Retained / 2}));
        QVERIFY(tables.txn({Committed + 1}));
    }

    void evictsOldTextsAfterLastReader() {
        Interner tables;
        const TextRef first = tables.intern(Text("first"));
        TextRef newest;
        for (std::size_t i = 0; i < Interner::MaxIndexedTexts; ++i)
            newest = tables.intern(Text(std::to_string(i)));

        // The index has overflowed and dropped the first text. Existing records may still refer to that text, so it
        // survives one eviction.
        QCOMPARE(tables.text(first), std::string("first"));
        tables.evictOldEntries();
        QCOMPARE(tables.text(first), std::string("first"));

        // Interning the text again creates a new entry, which outlives the old one.
        const TextRef again = tables.intern(Text("first"));
        QVERIFY(again != first);
        tables.evictOldEntries();
        QVERIFY(tables.text(first).empty());
        QCOMPARE(tables.text(again), std::string("first"));

        // The newest text is still in the index. Besides the numbers, the table counts the reserved entry 0 and both
        // entries for "first".
        QVERIFY(tables.intern(Text(std::to_string(Interner::MaxIndexedTexts - 1))) == newest);
        QCOMPARE(tables.textCount(), Interner::MaxIndexedTexts + 3);
    }

    /// Checkers compare Paxos values by their TextRef.
    void neverEvictsPaxosValues() {
        Interner tables;
        tables.setPaxosRoles(PaxosRules::withSeparateRoles(1, 3, 1));
        const TextRef value = tables.intern(Text("tea"));
        for (std::size_t i = 0; i < 2 * Interner::MaxIndexedTexts; ++i)
            tables.intern(Text(std::to_string(i)));
        QVERIFY(tables.intern(Text("tea")) == value);
    }
};

QTEST_APPLESS_MAIN(TestTables)

}  // namespace tst_tables

#include "tst_tables.moc"
