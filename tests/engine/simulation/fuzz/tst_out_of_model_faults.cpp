// Tests that OutOfModelFaults draws a fault outside the fault model (verification.md 3) only while the ensemble can
// survive it, and that hostile bytes are drawn in great variety.
#include <QTest>

#include <set>

#include "engine/simulation/fuzz/malformed_requests.h"
#include "engine/simulation/fuzz/out_of_model_faults.h"
#include "tests/engine/invariants/history.h"

namespace tst_out_of_model_faults {

using namespace qs;
using namespace qs::campaign;
using check::History;
using check::node;

namespace {

constexpr int Draws = 2000;

/// A trace in which the disks of nodes 1 and 2 hold four transactions, and that of node 3 the first `onThree` of them.
/// Nodes 1 and 2 are in epoch 1, node 3 is in `epochOfThree`.
History ensemble(int onThree, std::uint32_t epochOfThree = 1) {
    History h;
    trace::TxnRef last;
    for (std::uint32_t i = 1; i <= 4; ++i) {
        last = h.txn(1, i, last);
        for (int n = 1; n <= 3; ++n)
            if (n < 3 || static_cast<int>(i) <= onThree) h.durable(n, last);
        if (i <= 3) h.committed(1, last);
    }
    for (int n = 1; n <= 3; ++n) {
        const Epoch epoch{n == 3 ? epochOfThree : 1};
        h.add(n, trace::Persisted{trace::DurableKind::AcceptedEpoch, epoch, last, h.zxid(last)});
        h.add(n, trace::Persisted{trace::DurableKind::CurrentEpoch, epoch, last, h.zxid(last)});
    }
    return h;
}

/// All commands that OutOfModelFaults draws after the trace `h`, with the seeds from 0 to `draws` - 1.
std::vector<std::string> drawn(const History& h, int draws) {
    std::vector<std::string> out;
    for (int seed = 0; seed < draws; ++seed) {
        OutOfModelFaults faults(Membership::ofSize(3, 0));
        for (const trace::Record& r : h.records())
            faults.observe(r, h.tables());
        Rng rng(static_cast<std::uint64_t>(seed));
        for (const std::string& command : faults.draw(h.tables(), rng))
            out.push_back(command);
    }
    return out;
}

bool isOutOfModel(const std::string& command) {
    const bool refusable = command.find(" rot zxid=") != std::string::npos;
    return command.starts_with("disk ") && !refusable;
}

}  // namespace

class TestOutOfModelFaults : public QObject {
    Q_OBJECT
private slots:
    void anyReplicaMayLoseFullyReplicatedData() {
        std::set<std::string> hit;
        for (const std::string& command : drawn(ensemble(4), Draws))
            if (isOutOfModel(command)) hit.insert(command.substr(0, 6));
        QCOMPARE(hit.size(), std::size_t{3});
    }

    /// If node 3 lacks the last transaction, only node 3 may lose its disk: the others hold everything that it holds.
    void neverLosesDataThatAnotherReplicaLacks() {
        for (const std::string& command : drawn(ensemble(3), Draws))
            QVERIFY2(!isOutOfModel(command) || command.starts_with("disk 3"), command.c_str());
        for (const std::string& command : drawn(ensemble(2), Draws))
            QVERIFY2(!isOutOfModel(command) || command.starts_with("disk 3"), command.c_str());
    }

    void protectsEpochsLikeTransactions() {
        for (const std::string& command : drawn(ensemble(4, 2), Draws))
            QVERIFY2(!isOutOfModel(command) || !command.starts_with("disk 3"), command.c_str());
    }

    void targetsAtMostOneReplicaPerRun() {
        const History h = ensemble(4);
        for (std::uint64_t seed = 0; seed < 200; ++seed) {
            OutOfModelFaults faults(Membership::ofSize(3, 0));
            for (const trace::Record& r : h.records())
                faults.observe(r, h.tables());
            Rng rng(seed);
            std::set<char> nodes;
            int refusedToStart = 0;
            for (int i = 0; i < 200; ++i) {
                for (const std::string& command : faults.draw(h.tables(), rng)) {
                    if (isOutOfModel(command)) nodes.insert(command[5]);
                    if (command.find(" rot zxid=") != std::string::npos) ++refusedToStart;
                }
            }
            QVERIFY(nodes.size() <= 1);
            QVERIFY(refusedToStart <= 1);  // two of the three nodes must keep whole disks
            QVERIFY(faults.outOfModelCount() <= 1);
        }
    }

    void neverCorruptsLastRecordToBlockRestart() {
        for (const std::string& command : drawn(ensemble(4), Draws))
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
