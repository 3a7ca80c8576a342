// Tests HistoryPositionCache. Its positions match a step-by-step count in both branches of a history, and its memory
// use is bounded.
#include <QTest>

#include "app/model/store/history_position_cache.h"

namespace tst_history_positions {

using namespace qs;
using namespace qs::app;

namespace {

/// A history of `length` transactions, with a branch of `other` transactions that forks after transaction `fork`.
struct Histories {
    trace::Tables tables;
    trace::TxnRef end;
    trace::TxnRef otherEnd;

    Histories(std::uint32_t length, std::uint32_t fork, std::uint32_t other) {
        std::vector<trace::TxnEntry> entries;
        for (std::uint32_t i = 1; i <= length; ++i)
            entries.push_back({std::make_shared<const tree::Txn>(), {i - 1}});
        for (std::uint32_t i = 1; i <= other; ++i)
            entries.push_back({std::make_shared<const tree::Txn>(), {i == 1 ? fork : length + i - 1}});
        tables.append({}, entries);
        end = {length};
        otherEnd = {length + other};
    }
};

}  // namespace

class TstHistoryPositions : public QObject {
    Q_OBJECT

private slots:
    void emptyHistoryHasPositionZero() {
        const Histories h(3, 1, 1);
        HistoryPositionCache positions;
        QCOMPARE(positions.positionOf({}, {}, h.tables).txnCount, std::int64_t{0});
        QCOMPARE(positions.positionOf({}, {{2}, 2}, h.tables).txnCount, std::int64_t{0});
    }

    void positionsMatchStepByStepCount() {
        constexpr std::uint32_t Length = 3 * HistoryPositionCache::MaxCacheSize;
        const Histories h(Length, 100, 500);
        HistoryPositionCache positions;
        HistoryPosition near;
        for (std::uint32_t i = 1; i <= Length; ++i) {
            near = positions.positionOf({i}, near, h.tables);
            QCOMPARE(near.txnCount, std::int64_t{i});
        }
        // `near` may also come after the transaction, or be in another branch.
        for (const std::uint32_t i : {1u, 77u, 5000u, Length - 1}) {
            QCOMPARE(positions.positionOf({i}, near, h.tables).txnCount, std::int64_t{i});
        }
        QCOMPARE(positions.positionOf(h.otherEnd, near, h.tables).txnCount, std::int64_t{600});
    }

    void cacheSizeIsBounded() {
        constexpr std::uint32_t Length = 10 * HistoryPositionCache::MaxCacheSize;
        const Histories h(Length, 1, 1);
        HistoryPositionCache positions;
        HistoryPosition near;
        for (std::uint32_t i = 1; i <= Length; ++i)
            near = positions.positionOf({i}, near, h.tables);
        QVERIFY(positions.cacheSize() <= HistoryPositionCache::MaxCacheSize);
        QVERIFY(positions.cacheSize() >= HistoryPositionCache::MaxCacheSize / 2);
    }
};

QTEST_APPLESS_MAIN(TstHistoryPositions)

}  // namespace tst_history_positions

#include "tst_history_positions.moc"
