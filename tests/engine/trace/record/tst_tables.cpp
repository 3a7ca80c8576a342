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

}  // namespace

class TestTables : public QObject {
    Q_OBJECT
private slots:
    /// Leaders propose a sequence of transactions, some of which the next leader discards. A replica holds the newest
    /// ones. Occasionally a replica rejoins with old ones from its disk.
    void oldTransactionsKeepTheirPlaceInTheHistory() {
        Interner tables;
        std::vector<std::pair<Zxid, TxnRef>> all{{}};  // zxid and predecessor, by index
        std::deque<tree::TxnPtr> held;
        Rng rng(1);
        TxnRef last;
        std::uint32_t epoch = 1;
        std::uint32_t counter = 0;
        for (int i = 0; i < 60'000; ++i) {
            if (rng.withProbability(1, 5000)) {
                ++epoch;
                counter = 0;
                for (std::uint64_t discarded = rng.uniformBelow(4); discarded > 0 && last; --discarded)
                    last = tables.previous(last);
            }
            held.push_back(txnOf(epoch, ++counter));
            if (held.size() > 100) held.pop_front();
            const TxnRef ref = tables.intern(held.back(), last);
            QCOMPARE(std::size_t{ref.index}, all.size());
            all.emplace_back(held.back()->zxid, last);
            last = ref;
            if (i % 50 != 0) continue;
            tables.evictOldEntries();
            const auto old = static_cast<std::uint32_t>(1 + rng.uniformBelow(all.size() - 1));
            QVERIFY(tables.zxid({old}) == all[old].first);
            QVERIFY(tables.previous({old}) == all[old].second);
            QVERIFY(tables.find(all[old].first) == TxnRef{old});
            const tree::TxnPtr again = txnOf(all[old].first.epoch().value, all[old].first.counter());
            QVERIFY(tables.intern(again, all[old].second) == TxnRef{old});
            QVERIFY(tables.txn({old})->zxid == again->zxid);
        }
        QVERIFY(!tables.txn({10}));
        QVERIFY(tables.txn({static_cast<std::uint32_t>(all.size() - Interner::MinRetainedTxns)}));
    }

    /// An entry that was just returned to a reader is retained, even if nothing else holds it.
    void reinternedTransactionIsRetainedForReader() {
        Interner tables;
        for (std::uint32_t i = 1; i < 2 * Interner::MinRetainedTxns; ++i)
            tables.intern(txnOf(1, i), TxnRef{i - 1});
        tables.evictOldEntries();
        QVERIFY(tables.txn({5}));
        QVERIFY(tables.intern(txnOf(1, 5), {}) == TxnRef{5});
        tables.evictOldEntries();
        QVERIFY(tables.txn({5}));
        tables.evictOldEntries();
        tables.evictOldEntries();
        QVERIFY(!tables.txn({5}));
        QVERIFY(tables.zxid({5}) == Zxid::of(Epoch{1}, 5));
    }

    /// A recorder holds on to the last transaction of a server that is down.
    void committedTransactionsAreLimitedInBytes() {
        constexpr std::uint32_t Count = 100;
        constexpr std::size_t Bytes = std::size_t{1} << 20U;
        Interner tables;
        std::vector<tree::TxnPtr> held;
        for (std::uint32_t i = 1; i <= Count; ++i) {
            tree::Txn txn = *txnOf(1, i);
            txn.body = tree::SetDataTxn{"/x", tree::Data(std::string(Bytes, 'x')), 0};
            tables.intern(held.emplace_back(std::make_shared<const tree::Txn>(txn)), TxnRef{i - 1});
            tables.evictCommitted({std::min(i, Count / 2)});
        }
        QVERIFY(!tables.txn({Count / 2 - 2 * Interner::MinRetainedTxnBytes / Bytes}));
        QVERIFY(tables.txn({Count / 2 - Interner::MinRetainedTxnBytes / Bytes / 2}));
        QVERIFY(tables.txn({Count / 2 + 1}));
    }

    void evictsOldTextsAfterLastReader() {
        Interner tables;
        const TextRef first = tables.intern(Text("first"));
        TextRef newest;
        for (std::size_t i = 0; i < Interner::MaxIndexedTexts; ++i)
            newest = tables.intern(Text(std::to_string(i)));
        QCOMPARE(QByteArray(tables.text(first).c_str()), QByteArray("first"));  // existing records may refer to it
        tables.evictOldEntries();
        QCOMPARE(QByteArray(tables.text(first).c_str()), QByteArray("first"));
        const TextRef again = tables.intern(Text("first"));
        QVERIFY(again != first);
        tables.evictOldEntries();
        QVERIFY(tables.text(first).empty());
        QCOMPARE(QByteArray(tables.text(again).c_str()), QByteArray("first"));
        QVERIFY(tables.intern(Text(std::to_string(Interner::MaxIndexedTexts - 1))) == newest);
        QCOMPARE(tables.textCount(), Interner::MaxIndexedTexts + 3);
    }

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
