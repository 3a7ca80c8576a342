// Tests that DiskCorruptionInjector injects faults outside the fault model (verification.md 3) only when the ensemble
// can survive them, and that the generated malformed requests are varied.
#include <QTest>

#include <set>

#include "engine/simulation/fuzz/disk_corruption_injector.h"
#include "engine/simulation/fuzz/malformed_requests.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_out_of_model_faults {

using namespace qs;
using namespace qs::fuzz;
using namespace qs::test;

namespace {

constexpr int Draws = 2000;

/// Returns a trace in which nodes 1 and 2 have four durable transactions, and node 3 has the first `onThree` of them.
/// Nodes 1 and 2 are in epoch 1, and node 3 is in `epochOfThree`.
CheckedTrace traceWith(int onThree, std::uint32_t epochOfThree = 1) {
    CheckedTrace trace;
    trace::TxnRef last;
    for (std::uint32_t i = 1; i <= 4; ++i) {
        last = trace.txn(1, i, last);
        for (int n = 1; n <= 3; ++n)
            if (n < 3 || static_cast<int>(i) <= onThree) trace.durable(n, last);
        if (i <= 3) trace.committed(1, last);
    }
    for (int n = 1; n <= 3; ++n) {
        const Epoch epoch{n == 3 ? epochOfThree : 1};
        trace.add(n, trace::Persisted{trace::PersistedKind::AcceptedEpoch, epoch, last, trace.zxid(last)});
        trace.add(n, trace::Persisted{trace::PersistedKind::CurrentEpoch, epoch, last, trace.zxid(last)});
    }
    return trace;
}

/// Returns all commands that DiskCorruptionInjector generates after the trace, for the seeds 0 to `draws` - 1.
std::vector<std::string> drawn(const CheckedTrace& trace, int draws) {
    std::vector<std::string> out;
    for (int seed = 0; seed < draws; ++seed) {
        DiskCorruptionInjector faults(Membership::ofSize(3, 0));
        for (const trace::Record& r : trace.records())
            faults.observe(r, trace.tables());
        Rng rng(static_cast<std::uint64_t>(seed));
        for (const std::string& command : faults.drawCommands(trace.tables(), rng))
            out.push_back(command);
    }
    return out;
}

bool isOutOfModel(const std::string& command) {
    const bool refusable = command.contains(" rot zxid=");
    return command.starts_with("disk ") && !refusable;
}

}  // namespace

class TestOutOfModelFaults : public QObject {
    Q_OBJECT
private slots:
    void anyReplicaMayLoseFullyReplicatedData() {
        std::set<std::string> hit;
        for (const std::string& command : drawn(traceWith(4), Draws))
            if (isOutOfModel(command)) hit.insert(command.substr(0, 6));
        QCOMPARE(hit.size(), 3U);
    }

    /// If node 3 lacks the last transaction, only node 3 may lose its disk, because the others have all of its data.
    void neverLosesDataThatAnotherReplicaLacks() {
        for (const std::string& command : drawn(traceWith(3), Draws))
            QVERIFY2(!isOutOfModel(command) || command.starts_with("disk 3"), command.c_str());
        for (const std::string& command : drawn(traceWith(2), Draws))
            QVERIFY2(!isOutOfModel(command) || command.starts_with("disk 3"), command.c_str());
    }

    void protectsEpochsLikeTransactions() {
        for (const std::string& command : drawn(traceWith(4, 2), Draws))
            QVERIFY2(!isOutOfModel(command) || !command.starts_with("disk 3"), command.c_str());
    }

    void targetsAtMostOneReplicaPerRun() {
        const CheckedTrace trace = traceWith(4);
        for (std::uint64_t seed = 0; seed < 200; ++seed) {
            DiskCorruptionInjector faults(Membership::ofSize(3, 0));
            for (const trace::Record& r : trace.records())
                faults.observe(r, trace.tables());
            Rng rng(seed);
            std::set<char> nodes;
            int refusedToStart = 0;
            for (int i = 0; i < 200; ++i) {
                for (const std::string& command : faults.drawCommands(trace.tables(), rng)) {
                    if (isOutOfModel(command)) nodes.insert(command[5]);
                    if (command.contains(" rot zxid=")) ++refusedToStart;
                }
            }
            QVERIFY(nodes.size() <= 1);
            QVERIFY(refusedToStart <= 1);  // two of the three disks must stay intact
            QVERIFY(faults.outOfModelFaultCount() <= 1);
        }
    }

    void neverCorruptsLastRecordToBlockRestart() {
        for (const std::string& command : drawn(traceWith(4), Draws))
            QVERIFY2(!command.ends_with("zxid=1:4"), command.c_str());
    }

    void malformedRequestsAreVaried() {
        std::set<std::string> all;
        for (std::uint64_t seed = 0; seed < 300; ++seed) {
            Rng rng(seed);
            const auto pieces = drawMalformedRequests(rng);
            QVERIFY(!pieces.empty());
            for (const std::string& piece : pieces) {
                QVERIFY(!piece.empty());
                all.insert(piece);
            }
        }
        QVERIFY(all.size() > 300);
    }
};

QTEST_APPLESS_MAIN(TestOutOfModelFaults)

}  // namespace tst_out_of_model_faults

#include "tst_out_of_model_faults.moc"
