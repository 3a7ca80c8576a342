// Tests the sequential consistency verdict against a brute-force search, on small random histories with a few clients.
#include <QTest>

#include "engine/base/rng.h"
#include "engine/simulation/compare/linearizable.h"
#include "engine/simulation/compare/metrics.h"
#include "engine/simulation/compare/sequential_consistency.h"
#include "engine/simulation/compare/workload.h"
#include "engine/zookeeper/tree/txn.h"

namespace tst_sequential_consistency {

using namespace qs;
using namespace qs::compare;

constexpr int Runs = 100'000;

using Client = std::pair<NodeId, bool>;
using Values = std::map<std::uint32_t, std::string>;

/// Returns whether the remaining operations have a valid order that respects each client's program order.
bool searchFrom(const std::map<Client, OperationHistory>& clients, const std::map<Client, std::size_t>& done,
                const Values& values) {
    bool allDone = true;
    for (const auto& [client, operations] : clients) {
        const std::size_t index = done.at(client);
        if (index == operations.size()) continue;
        allDone = false;
        const Operation& next = operations[index];
        const auto value = values.find(next.key);
        if (!next.isWrite && next.value != (value == values.end() ? InitialRegisterValue : value->second)) continue;
        auto doneNext = done;
        ++doneNext[client];
        Values valuesNext = values;
        if (next.isWrite) valuesNext[next.key] = next.value;
        if (searchFrom(clients, doneNext, valuesNext)) return true;
    }
    return allDone;
}

bool isSequential(const OperationHistory& history) {
    std::map<Client, OperationHistory> clients;
    std::map<Client, std::size_t> done;
    for (const Operation& op : history) {
        clients[{op.node, op.isWrite}].push_back(op);
        done[{op.node, op.isWrite}] = 0;
    }
    return searchFrom(clients, done, {});
}

/// Returns the lineage of a store in which greater values are later writes.
WriteLineage lineageOf(const OperationHistory& history) {
    trace::Batch batch;
    const auto keep = [&batch](std::uint32_t key, const std::string& value) {
        const auto number = static_cast<std::uint32_t>(batch.txns.size() + 1);
        tree::Txn txn;
        txn.zxid = Zxid::of(Epoch{1}, number);
        txn.timeMs = std::stoi(value);
        txn.body = tree::SetDataTxn{registerPath(key), tree::Data(value)};
        batch.txns.push_back({std::make_shared<const tree::Txn>(txn), {}});
        batch.records.push_back({number, {}, 0, NodeId{1}, trace::VersionStored{trace::TxnRef{number}, {}}});
    };
    for (const std::uint32_t key : {0U, 1U})
        keep(key, InitialRegisterValue);
    for (const Operation& op : history)
        if (op.isWrite) keep(op.key, op.value);
    trace::Tables tables;
    tables.append(batch);
    WriteLineage out;
    out.observe(batch, tables);
    return out;
}

/// Returns whether any client sees the value of a register decrease.
bool goesBack(const OperationHistory& history) {
    for (auto later = history.begin(); later != history.end(); ++later)
        for (auto op = history.begin(); op != later; ++op)
            if (op->node == later->node && op->isWrite == later->isWrite && op->key == later->key &&
                std::stoi(op->value) > std::stoi(later->value))
                return true;
    return false;
}

/// The operations must not overlap, so that real time allows only one order.
bool isLinearizable(const OperationHistory& history) {
    Values values{{0, InitialRegisterValue}, {1, InitialRegisterValue}};
    for (const Operation& op : history) {
        if (op.isWrite) values[op.key] = op.value;
        if (values[op.key] != op.value) return false;
    }
    return true;
}

class TestSequentialConsistency : public QObject {
    Q_OBJECT

    /// Returns a random history of two writers and two readers on two registers. All writes succeed.
    static OperationHistory randomHistory(Rng& rng) {
        OperationHistory out;
        const std::int64_t writes = rng.uniformBetween(2, 4);
        for (std::int64_t i = 1; i <= writes + 6; ++i) {
            Operation op;
            op.isWrite = i <= writes;
            op.node = NodeId{static_cast<std::uint16_t>(rng.uniformBetween(1, 2))};
            op.key = static_cast<std::uint32_t>(rng.uniformBelow(2));
            op.value = std::to_string(i);
            op.outcome = OperationOutcome::Ok;
            if (!op.isWrite) {  // reads the initial value or that of a random write
                const auto shown = static_cast<std::size_t>(rng.uniformBetween(0, writes));
                if (shown > 0) op.key = out[shown - 1].key;
                op.value = shown > 0 ? out[shown - 1].value : InitialRegisterValue;
            }
            out.push_back(op);
        }
        return out;
    }

private slots:
    void rejectsOnlyNonSequentialHistories() {
        Rng rng(5);
        int inexplicable = 0;
        int denied = 0;
        for (int run = 0; run < Runs; ++run) {
            const OperationHistory history = randomHistory(rng);
            const bool isDenied = violatesSequentialConsistency(history);
            const bool isExplained = isSequential(history);
            QVERIFY(!(isDenied && isExplained));
            QCOMPARE(isSequentiallyConsistent(history), std::optional(isExplained));
            inexplicable += isExplained ? 0 : 1;
            denied += isDenied ? 1 : 0;
        }
        QVERIFY(inexplicable > Runs / 10);
        QVERIFY(inexplicable < Runs * 9 / 10);
        QVERIFY2(denied * 10 > inexplicable * 9, qPrintable(QStringLiteral("%1 of %2").arg(denied).arg(inexplicable)));
    }

    /// Tests the verdict of the consistency metric, which also knows the system's write order.
    void verdictAgreesWithBruteForce() {
        Rng rng(6);
        std::map<ConsistencyLevel, int> verdicts;
        for (int run = 0; run < Runs; ++run) {
            OperationHistory history = randomHistory(rng);
            for (Operation& op : history)
                op.invokedAt = VirtualTime{rng.uniformBetween(0, 1000)};
            std::ranges::stable_sort(history, {}, &Operation::invokedAt);
            VirtualTime now;
            for (Operation& op : history)
                op.invokedAt = op.completedAt = now = now + VirtualTime{1};
            const ConsistencyLevel verdict = classifyConsistency(history, lineageOf(history));
            ++verdicts[verdict];
            QCOMPARE(verdict == ConsistencyLevel::Linearizable, isLinearizable(history));
            if (verdict >= ConsistencyLevel::Sequential) QVERIFY(isSequential(history));
            if (verdict == ConsistencyLevel::PerSession) QVERIFY(!isSequential(history));
            if (verdict != ConsistencyLevel::Linearizable)
                QCOMPARE(verdict == ConsistencyLevel::None, goesBack(history));
        }
        QVERIFY(!verdicts.contains(ConsistencyLevel::Undecided));  // histories this short are always decidable
        QCOMPARE(verdicts.size(), 4UZ);
        for (const auto& [verdict, count] : verdicts)
            qInfo("%s: %d", toString(verdict).data(), count);
    }

    void rejectsReadOfUnwrittenValue() {
        Operation read;
        read.outcome = OperationOutcome::Ok;
        read.value = "7";
        QVERIFY(violatesSequentialConsistency({read}));
        Operation write = read;
        write.isWrite = true;
        write.outcome = OperationOutcome::Unknown;
        QVERIFY(!violatesSequentialConsistency({write, read}));
        QVERIFY(*isSequentiallyConsistent({read, write}));
        QVERIFY(!*isSequentiallyConsistent({read}));
    }
};

QTEST_APPLESS_MAIN(TestSequentialConsistency)

}  // namespace tst_sequential_consistency

#include "tst_sequential_consistency.moc"
