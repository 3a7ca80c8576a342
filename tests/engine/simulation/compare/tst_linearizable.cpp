// Tests the linearizability verdict against a brute-force search, on small random histories of one register.
#include <QTest>
#include <algorithm>
#include <numeric>

#include "engine/base/rng.h"
#include "engine/simulation/compare/anomaly.h"
#include "engine/simulation/compare/linearizable.h"
#include "engine/simulation/compare/metrics.h"

namespace tst_linearizable {

using namespace qs;
using namespace qs::compare;

Operation op(bool isWrite, const std::string& value, std::int64_t invoked, std::int64_t ended,
             OperationOutcome outcome = OperationOutcome::Ok) {
    Operation out;
    out.isWrite = isWrite;
    out.value = value;
    out.invokedAt = VirtualTime{invoked};
    out.completedAt = outcome == OperationOutcome::Pending ? VirtualTime::never() : VirtualTime{ended};
    out.outcome = outcome;
    return out;
}

/// Returns whether the operations have an order that respects real time and in which each read returns the latest
/// write. A write with an unknown outcome may be omitted, or may take effect long after it ended.
bool searchFrom(const OperationHistory& history, std::uint32_t done, const std::string& value) {
    const auto has = [&](std::size_t i) { return (done >> i & 1U) != 0; };
    const auto endOf = [&](const Operation& o) {
        return o.outcome == OperationOutcome::Ok ? o.completedAt : VirtualTime::never();
    };
    bool allDone = true;
    for (std::size_t i = 0; i < history.size(); ++i)
        allDone = allDone && (has(i) || history[i].outcome != OperationOutcome::Ok);
    if (allDone) return true;
    for (std::size_t i = 0; i < history.size(); ++i) {
        const Operation& next = history[i];
        if (has(i) || (!next.isWrite && next.value != value)) continue;
        bool mayBeNext = true;
        for (std::size_t j = 0; j < history.size(); ++j)
            mayBeNext = mayBeNext && (has(j) || j == i || endOf(history[j]) >= next.invokedAt);
        if (mayBeNext && searchFrom(history, done | 1U << i, next.isWrite ? next.value : value)) return true;
    }
    return false;
}

class TestLinearizable : public QObject {
    Q_OBJECT

    static OperationHistory randomHistory(Rng& rng) {
        OperationHistory out;
        const auto writes = static_cast<int>(rng.uniformBetween(1, 4));
        const auto reads = static_cast<int>(rng.uniformBetween(1, 4));
        for (int i = 1; i <= writes + reads; ++i) {
            const bool isWrite = i <= writes;
            const std::int64_t invoked = rng.uniformBetween(0, 12);
            const std::int64_t ended = invoked + rng.uniformBetween(0, 6);
            const std::string value = std::to_string(isWrite ? i : static_cast<int>(rng.uniformBetween(0, writes)));
            const bool isUnknown = isWrite && rng.withProbability(1, 5);
            out.push_back(
                op(isWrite, value, invoked, ended, isUnknown ? OperationOutcome::Unknown : OperationOutcome::Ok));
        }
        std::ranges::stable_sort(out, {}, &Operation::invokedAt);
        return out;
    }

private slots:
    void agreesWithBruteForce() {
        Rng rng(11);
        int yes = 0;
        constexpr int Runs = 100'000;
        for (int run = 0; run < Runs; ++run) {
            const OperationHistory history = randomHistory(rng);
            const bool found = searchFrom(history, 0, InitialRegisterValue);
            yes += found ? 1 : 0;
            if (found) QCOMPARE(countStaleReads(history).count, 0U);
            if (found == !findContradiction(history)) continue;
            QString text;
            for (const Operation& o : history)
                text += QStringLiteral("%1 %2 %3..%4%5; ")
                            .arg(o.isWrite ? "write" : "read", QString::fromStdString(o.value))
                            .arg(o.invokedAt.us)
                            .arg(o.completedAt.us)
                            .arg(o.outcome == OperationOutcome::Ok ? "" : " unknown");
            QFAIL(qPrintable(text + (found ? "is linearizable" : "is not linearizable")));
        }
        QVERIFY(yes > Runs / 20);
        QVERIFY(yes < Runs * 19 / 20);
    }

    /// The few operations reported as a counterexample are sufficient on their own.
    void anomalyIsSmallAndNotLinearizable() {
        Rng rng(12);
        int broken = 0;
        for (int run = 0; run < 20'000; ++run) {
            const OperationHistory history = randomHistory(rng);
            const OperationHistory anomaly = findLinearizabilityAnomaly(history);
            QCOMPARE(anomaly.empty(), !findContradiction(history));
            if (anomaly.empty()) continue;
            ++broken;
            QVERIFY(anomaly.size() <= 4);
            QVERIFY(findContradiction(anomaly));
            QVERIFY(std::ranges::is_sorted(anomaly, {}, &Operation::invokedAt));
        }
        QVERIFY(broken > 1000);
    }

    void anomalyShowsStaleReadAfterMissedWrite() {
        const OperationHistory history{op(true, "1", 0, 2),  op(false, "1", 3, 4),   op(true, "2", 5, 7),
                                       op(false, "2", 8, 9), op(false, "1", 10, 11), op(false, "2", 12, 13)};
        QStringList shown;
        for (const Operation& o : findLinearizabilityAnomaly(history))
            shown << QString::fromStdString((o.isWrite ? "write " : "read ") + o.value);
        QCOMPARE(shown, (QStringList{"write 1", "write 2", "read 1"}));
    }

    /// A partitioned leader exposes its last, unacknowledged write while the majority side continues. The
    /// counterexample must end with that stale read, not with a correct one.
    void unacknowledgedValueBecomesStale() {
        const OperationHistory history{op(true, "1", 0, 5, OperationOutcome::Unknown),
                                       op(true, "2", 5, 7),
                                       op(false, "1", 8, 9),
                                       op(false, "2", 10, 11),
                                       op(true, "3", 12, 13),
                                       op(false, "1", 15, 16)};
        const StaleReadStats old = countStaleReads(history);
        QCOMPARE(old.count, 1U);
        QCOMPARE(old.maxStaleness.us, 2);
        QStringList shown;
        for (const Operation& o : findLinearizabilityAnomaly(history))
            shown << QString::fromStdString((o.isWrite ? "write " : "read ") + o.value);
        QCOMPARE(shown, (QStringList{"read 1", "write 3", "read 1"}));
    }

    void canceledWriteMustNotBeVisible() {
        const OperationHistory seen{op(true, "1", 0, 5, OperationOutcome::Withdrawn), op(false, "1", 6, 7)};
        QVERIFY(findContradiction(seen));
        const OperationHistory unseen{op(true, "1", 0, 5, OperationOutcome::Withdrawn), op(false, "0", 6, 7)};
        QVERIFY(!findContradiction(unseen));
    }
};

QTEST_APPLESS_MAIN(TestLinearizable)

}  // namespace tst_linearizable

#include "tst_linearizable.moc"
