// Tests which data is acceptable after a crash and a restart, with handwritten histories.
#include <QTest>

#include "app/testing/fault_test/restart_baseline.h"

namespace tst_restart_baseline {

using namespace qs;
using namespace qs::testing;

ProgramEvent write(const tree::TxnBody& body) {
    const RequestPattern request{"multi", std::string(tree::pathsOf(body).front())};
    return {.time = {},
            .client = "program",
            .request = request,
            .write = std::make_shared<tree::Txn>(tree::Txn{{}, 1, {}, 0, body})};
}

ProgramEvent update(const std::string& path) {
    return write(tree::SetDataTxn{path, {}, 1});
}

FinalData accounts(const std::string& a, const std::string& b) {
    return {{"/a", {a}}, {"/b", {b}}};
}

RestartBaseline baselineOf(const std::vector<ProgramEvent>& events, const FinalData& once, const FinalData& twice) {
    return {{{events, once}}, {{events, twice}}, {}};
}

bool accepts(const RestartBaseline& baseline, const FinalData& data) {
    return baseline.compare({{}, data}).matches();
}

class TestRestartBaseline : public QObject {
    Q_OBJECT
private slots:
    void acceptsOneOrTwoRunsButNoMixture() {
        const auto transfer = baselineOf({update("/a"), update("/b")}, accounts("90", "10"), accounts("80", "20"));
        QVERIFY(accepts(transfer, accounts("90", "10")));
        QVERIFY(accepts(transfer, accounts("80", "20")));
        QVERIFY(!accepts(transfer, accounts("80", "10")));
    }

    void acceptsInterruptedLoop() {
        const auto counter = baselineOf({update("/a"), update("/a")}, accounts("2", "x"), accounts("4", "x"));
        QVERIFY(accepts(counter, accounts("3", "x")));
        QVERIFY(!accepts(counter, accounts("3", "y")));
        QVERIFY(counter.unfinishedPaths() == std::set<std::string>{"/a"});
    }

    void idempotentProgramMustFinishItsLoop() {
        const auto job = baselineOf({update("/a"), update("/a")}, accounts("done", "x"), accounts("done", "x"));
        QVERIFY(!accepts(job, accounts("started", "x")));
    }

    void acceptsLeftoverOfTemporaryZnode() {
        const auto temporary =
            baselineOf({write(tree::CreateTxn{"/tmp", {}, {}}), write(tree::DeleteTxn{"/tmp"})}, {}, {});
        QVERIFY(accepts(temporary, {{"/tmp", {}}}));
        QVERIFY(!accepts(temporary, {{"/other", {}}}));
    }

    void ignoresEphemeralZnodes() {
        const FinalData registered{{"/me", {"", "program"}}};
        QVERIFY(accepts(baselineOf({}, registered, registered), {}));
    }
};

QTEST_GUILESS_MAIN(TestRestartBaseline)

}  // namespace tst_restart_baseline

#include "tst_restart_baseline.moc"
