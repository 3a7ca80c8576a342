// Tests Paxos scenarios: failing steps, ballot counts, causes, and quiescence.
#include <QTest>

#include "engine/simulation/scenario/scenario_runner.h"

namespace tst_scenario_paxos {

using namespace qs;
using namespace qs::scenario;

namespace {

Scenario read(const std::string& text) {
    auto s = parse(text, "f");
    if (!s) qFatal("%s", s.error().message().c_str());
    return std::move(s).value();
}

}  // namespace

class TestScenarioPaxos : public QObject {
    Q_OBJECT
private slots:
    void reportsFailingStep_data() {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QString>("reason");
        const auto add = [](const char* steps, const char* reason) { QTest::newRow(steps) << steps << reason; };
        // In the last row, P1 crashes before its round is on disk and starts ballot 1.1 again.
        add("expect learned tea on A1\n", "A1 is only an acceptor and does not learn the chosen value");
        add("on A1 learned\n", "A1 is only an acceptor and does not learn the chosen value");
        add("on P1 promised\n", "P1 is not an acceptor");
        add("on L1,P1 accepted\n", "P1 is not an acceptor");
        add("propose P1 tea\nkill P1\nrestart P1\npropose P1 tea\nexpect ballots >= 2 within 1s\n",
            "the number of ballots started is only 1 after 1s");
    }
    void reportsFailingStep() {
        QFETCH(const QString, steps);
        QFETCH(const QString, reason);
        const ScenarioOutcome outcome = run(read("ensemble paxos\n" + steps.toStdString()));
        QVERIFY(outcome.failure);
        const QString text = QString::fromStdString(outcome.failure->text.english);
        QVERIFY2(text.startsWith(reason), qPrintable(text));
    }

    /// Two proposers without backoff preempt each other until their own nodes learn the chosen value.
    void trafficStopsOnceValueIsLearned() {
        ScenarioRunner runner(
            read("ensemble paxos replicas=5 backoff=none\npropose 1 tea\npropose 2 coffee\nwait 60s\n"));
        runner.run();
        NodeSet learned;
        VirtualTime last;
        for (const trace::Record& r : runner.takeBatch().records) {
            if (trace::as<trace::ValueLearned>(r)) learned.insert(r.node);
            if (trace::as<trace::BallotStarted>(r))
                QVERIFY2(!learned.contains(r.node), qPrintable(QString::number(r.seq)));
            if (trace::as<trace::MessageSent>(r)) last = r.at;
        }
        QCOMPARE(learned.size(), 5);
        QVERIFY2(last < VirtualTime::ofMs(1000), formatDuration(last).c_str());
    }

    /// This includes the deciding vote.
    void eachVoteIsCausedByItsAccept() {
        ScenarioRunner runner(read("ensemble paxos\npropose P1 tea\nexpect learned tea on L1\n"));
        runner.run();
        const std::vector<trace::Record> records = runner.takeBatch().records;
        int votes = 0;
        for (const trace::Record& r : records) {
            const auto* sent = trace::as<trace::MessageSent>(r);
            if (!sent || sent->kind != MessageKind::Accepted) continue;
            const trace::Record& cause = records.at(r.cause - 1);
            QCOMPARE(cause.seq, r.cause);
            const auto* received = trace::as<trace::MessageReceived>(cause);
            QVERIFY2(received, qPrintable(QString::number(r.seq)));
            QVERIFY2(received->kind == MessageKind::Accept, qPrintable(QString::number(r.seq)));
            ++votes;
        }
        QVERIFY(votes >= 4);  // two acceptors, each to P1 and L1
    }
};

QTEST_APPLESS_MAIN(TestScenarioPaxos)

}  // namespace tst_scenario_paxos

#include "tst_scenario_paxos.moc"
