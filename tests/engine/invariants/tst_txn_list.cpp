// Tests TxnList and TxnSet against std::vector and std::set.
#include <QTest>
#include <set>

#include "engine/base/rng.h"
#include "engine/invariants/txn_list.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_txn_list {

using namespace qs;
using namespace qs::invariants;
using namespace qs::test;

class TestTxnList : public QObject {
    Q_OBJECT
private slots:
    void listMatchesStdVector() {
        for (std::uint64_t seed = 1; seed <= 50; ++seed) {
            Rng rng(seed);
            TxnList list;
            std::vector<trace::TxnRef> reference;
            std::uint32_t next = 1;
            for (int i = 0; i < 200; ++i) {
                if (rng.withProbability(1, 6)) next += static_cast<std::uint32_t>(rng.uniformBelow(9));
                if (rng.withProbability(1, 12)) {
                    reference.resize(rng.uniformBelow(reference.size() + 1));
                    list.truncate(reference.size());
                } else {
                    list.push_back({next});
                    reference.push_back({next++});
                }
                QCOMPARE(list.size(), reference.size());
                for (std::size_t index = 0; index < reference.size(); ++index) {
                    QVERIFY(list[index] == reference[index]);
                    QCOMPARE(list.find(reference[index]), index);
                }
                QCOMPARE(list.find({next}), list.size());
                QCOMPARE(list.find({0}), list.size());
            }
        }
    }

    void setMatchesStdSet() {
        for (std::uint64_t seed = 1; seed <= 50; ++seed) {
            Rng rng(seed);
            TxnSet set;
            std::set<std::uint32_t> reference;
            for (int i = 0; i < 100; ++i) {
                const auto each = static_cast<std::uint32_t>(1 + rng.uniformBelow(120));
                set.insert({each});
                reference.insert(each);
                for (std::uint32_t at = 0; at <= 122; ++at)
                    QCOMPARE(set.contains({at}), reference.contains(at));
            }
        }
    }

    void historyExcludesAbandonedProposals() {
        CheckedTrace trace;
        const trace::TxnRef a = trace.txn(1, 1, {});
        const trace::TxnRef b = trace.txn(1, 2, a);
        trace.txn(1, 3, b);
        const trace::TxnRef c = trace.txn(2, 1, b);
        const trace::TxnRef d = trace.txn(2, 2, c);
        const TxnList list = TxnList::historyOf(d, trace.tables());
        QCOMPARE(list.size(), 4U);
        QVERIFY(list[0] == a);
        QVERIFY(list[1] == b);
        QVERIFY(list[2] == c);
        QVERIFY(list[3] == d);
        QVERIFY(TxnList::historyOf({}, trace.tables()).empty());
    }
};

QTEST_APPLESS_MAIN(TestTxnList)

}  // namespace tst_txn_list

#include "tst_txn_list.moc"
