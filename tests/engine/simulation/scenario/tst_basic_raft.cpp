// Tests that basic Raft behaves as its paper says: figures 7 and 8, the client's view, and random faults.
#include <QFile>
#include <QTest>

#include "engine/base/phrases.h"
#include "engine/base/rng.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "engine/trace/record/raft_disk.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_basic_raft {

using namespace qs;
using namespace Qt::StringLiterals;

namespace {

/// The leader with its term, and the terms of the entries on each disk, such as "1@2: 12 12 1 1 1". The leader is the
/// node that was elected last. Every term has one digit.
using Stage = QString;

scenario::Scenario bundled(const QString& name) {
    QFile file(QStringLiteral(QS_SOURCE_DIR "/resources/scenarios/%1.scenario").arg(name));
    if (!file.open(QIODevice::ReadOnly)) qFatal("%s", qPrintable(file.fileName()));
    return scenario::parse(file.readAll().toStdString(), name.toStdString()).value();
}

/// A scenario that has run to its end.
struct Played {
    scenario::ScenarioRunner runner;
    trace::Batch batch;

    explicit Played(const scenario::Scenario& steps) : runner(steps) {
        runner.run();
        if (runner.report().exitCode() != 0) qFatal("%s", runner.transcript().c_str());
        batch = runner.takeBatch();
    }
    /// Runs the steps on five nodes, of which node 1 leads term 1 with an empty log.
    explicit Played(const std::string& steps)
        : Played(scenario::parse(
                     "ensemble raft replicas=5 basic=on\nfire election 1\nexpect converged\n" + steps + "\nverify\n",
                     "steps")
                     .value()) {}

    /// Returns the stage after each record, without repetitions.
    QStringList stages() {
        QStringList out;
        QString leader;
        std::map<NodeId, trace::RaftDisk> disks;
        for (const trace::Record& record : batch.records) {
            disks[record.node].apply(record);
            if (trace::establishesLeader(record))
                leader = u"%1@%2:"_s.arg(record.node.value).arg(trace::as<trace::RoleChanged>(record)->epoch.value);

            Stage stage = leader;
            for (const NodeId node : runner.simulator().membership().voters.nodes())
                stage += u' ' + termsOf(disks[node].log);
            if (out.isEmpty() || out.back() != stage) out << stage;
        }
        return out;
    }

    /// Returns those of `wanted` that occur in this order.
    QStringList reached(const QStringList& wanted) {
        QStringList out;
        for (const Stage& stage : stages())
            if (out.size() < wanted.size() && stage == wanted[out.size()]) out << stage;
        return out;
    }

    template <class Event>
    std::vector<Event> events() const {
        std::vector<Event> out;
        for (const trace::Record& record : batch.records)
            if (const auto* event = trace::as<Event>(record)) out.push_back(*event);
        return out;
    }

    static QString termsOf(const trace::LogTerms& log) {
        QString out;
        for (std::uint64_t index = 1; index <= log.lastIndex(); ++index)
            out += QString::number(log.termAt(index));
        return out.isEmpty() ? u"-"_s : out;
    }
};

const QStringList Figure8UpToC{u"1@2: 12 12 1 1 1"_s, u"5@3: 12 12 1 1 13"_s, u"1@4: 124 12 12 1 13"_s};

std::string randomCommand(Rng& rng) {
    static constexpr const char* Patterns[] = {"kill N",
                                               "kill leader",
                                               "poweroff N",
                                               "restart N",
                                               "restart all",
                                               "restart all",
                                               "freeze N",
                                               "thaw all",
                                               "cut N<->all",
                                               "cut leader<->all",
                                               "cut N->all",
                                               "heal all",
                                               "heal all",
                                               "fire election N",
                                               "drop N->all",
                                               "duplicate N->all",
                                               "reset client a",
                                               "reset client b after 9",
                                               "client a: set /x N",
                                               "client b: set /x N",
                                               "client c: set /x N",
                                               "client a: get /x",
                                               "client b: ls /",
                                               "client c: create -s /n",
                                               "client c: sync /",
                                               "client b: create /x"};
    std::string out = Patterns[rng.uniformBelow(std::size(Patterns))];
    std::ranges::replace(out, 'N', static_cast<char>('1' + rng.uniformBelow(5)));
    return out;
}

}  // namespace

class TestBasicRaft : public QObject {
    Q_OBJECT
private slots:
    void reproducesFigure7() {
        Played run(bundled(u"raft_log_repair"_s));
        const QString leaders = u" 1114455666"_s;
        const QStringList wanted{u"1@8: 1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333"_s,
                                 u"1@8:"_s + leaders.repeated(3) + u" 11144556666 111445566677"_s + leaders.repeated(2),
                                 u"1@8:"_s + (leaders + u'8').repeated(7)};
        QCOMPARE(run.reached(wanted), wanted);
    }

    void nextIndexGoesBackOneEntryAtATime() {
        const Played run(bundled(u"raft_log_repair"_s));
        std::vector<std::uint64_t> guesses;
        for (const auto& progress : run.events<trace::FollowerProgressed>())
            if (progress.follower == NodeId{7} && progress.matchIndex == 0) guesses.push_back(progress.nextIndex);
        QCOMPARE(guesses, (std::vector<std::uint64_t>{10, 9, 8, 7, 6, 5, 4}));
    }

    void figure8EndsWithTheEntryOverwritten() {
        Played run(scenario::expandBranches(bundled(u"raft_figure_8_endings"_s)).at(0));
        const QStringList wanted = Figure8UpToC + QStringList{u"5@5: 13 13 13 13 13"_s};
        QCOMPARE(run.reached(wanted), wanted);
        QCOMPARE(run.events<trace::Committed>().back().zxid.value, std::uint64_t{1});
    }

    void figure8EndsWithTheEntryCommitted() {
        Played run(scenario::expandBranches(bundled(u"raft_figure_8_endings"_s)).at(1));
        QCOMPARE(run.reached(Figure8UpToC), Figure8UpToC);
        QCOMPARE(run.stages().back(), u"1@4: 124 124 124 1 13"_s);
        QCOMPARE(run.events<trace::Committed>().back().zxid.value, std::uint64_t{3});
    }

    void lessonFollowsFigure8() {
        Played run(bundled(u"raft_figure_8"_s));
        const QStringList wanted = Figure8UpToC + QStringList{u"5@5: 124 13 13 13 13"_s};
        QCOMPARE(run.reached(wanted), wanted);
    }

    void leaderWithoutAMajorityAppendsOneEntryAndItsClientWaits() {
        Played run(
            "kill 3,4,5\nclient a at 1\nclient a: create /x\nwait 40s\nexpect absent path=/x on 1\n"
            "restart 3\nexpect response a ok");
        QCOMPARE(run.stages().back(), u"1@1: 1 1 1 - -"_s);
    }

    void followerRedirectsEachRequest() {
        Played run(
            "client a at 3\nclient a: create /x\nexpect response a ok\nclient a: set /x b\nexpect response a ok\n"
            "wait 1s");
        const auto isRedirect = [&](const trace::ClientDisconnected& e) {
            const Text& reason = run.runner.simulator().tables().translatableText(e.reason);
            return reason.phrase == Phrase::RedirectedToLeader && reason.parts.at(0).english == "1";
        };
        const auto isForward = [](const trace::MessageSent& e) { return e.kind == MessageKind::Forward; };
        QCOMPARE(std::ranges::count_if(run.events<trace::ClientDisconnected>(), isRedirect), 2);
        QVERIFY(std::ranges::none_of(run.events<trace::MessageSent>(), isForward));
        QCOMPARE(run.stages().back(), u"1@1: 11 11 11 11 11"_s);
    }

    void overwrittenWriteNeverReturns() {
        Played run(
            "cut 1<->all\nclient a at 1\nclient a: create /x\nwait 100ms\nfire election 2\nexpect leader not 1\n"
            "client b at 2\nclient b: create /y\nexpect response b ok\nexpect role 1 leading within 1ms\n"
            "heal all\nexpect response a ConnectionLoss\nwait 20s\nexpect absent path=/x on all\n"
            "fire election 1\nexpect role 1 leading\nclient a: create /z\nexpect response a ok\nwait 1s");
        QCOMPARE(run.stages().back(), u"1@3: 23 23 23 23 23"_s);
    }

    void deposedLeaderServesNoStaleRead() {
        Played run(
            "client a at 1\nclient a: create /x old\nexpect response a ok\ncut 1<->all\nfire election 2\n"
            "expect leader not 1\nclient b at 2\nclient b: set /x new\nexpect response b ok\n"
            "client a: get /x\nwait 5s\nheal all\nexpect response a ConnectionLoss\n"
            "client a: get /x\nexpect response a ok data=new");
    }

    void newLeaderServesAClientThatHasSeenMore() {
        Played run(
            "client a at all\nclient a: create /x\nexpect response a ok\nkill 1\nfire election 2\n"
            "expect role 2 leading\nexpect absent path=/x on 2 within 1ms\n"
            "client a: set /x b\nexpect response a ok");
    }

    void staleNodeDeposesTheLeaderButCannotWin() {
        Played run(
            "kill 5\nclient a at 1\nclient a: create /x\nexpect response a ok\nrestart 5\nfire election 5\n"
            "expect no leader within 20ms\nexpect leader not 5");
    }

    void refusesWhatNeedsASession() {
        test::SimulatedEnsemble ensemble({.protocol = Protocol::Raft, .variant = ProtocolVariant::basic()}, 0s);
        ensemble.execute("client a at 1");

        for (const char* text : {"client a: get -w /", "client a: addwatch /", "client a: create -e /x",
                                 "client a: create -c /x", "client a: multi create -e /x", "client a: close",
                                 "expire client a", "recipe lock /l", "conn 1 open 1"}) {
            const Result<Text> result = ensemble.tryExecute(text);
            QVERIFY2(!result.ok(), text);
            QVERIFY2(result.error().message().contains("basic Raft"), text);
        }
    }

    /// The last write needs a working ensemble, and the long wait reaches the deadlines of the liveness checker.
    void randomFaultsViolateNothing() {
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            const std::size_t snapCount = seed % 2 == 0 ? 3 : 1000;
            test::SimulatedEnsemble ensemble({.protocol = Protocol::Raft,
                                              .variant = ProtocolVariant::basic(),
                                              .voterCount = 5,
                                              .seed = seed,
                                              .snapCount = snapCount,
                                              .commitLogCount = snapCount},
                                             0s);
            simulator::Simulator& simulator = ensemble.simulator;
            invariants::CheckerSuite suite(simulator.ensembleSettings());
            for (const char* text : {"client a at all", "client b at 2", "client c at 4,5"})
                ensemble.execute(text);

            std::size_t requestCount = 1;  // the last write
            Rng rng(seed);
            for (int i = 0; i < 200; ++i) {
                const command::Command drawn = command::parse(randomCommand(rng)).value();
                if (ensemble.tryExecute(drawn) && isOneOf<command::ClientRequest>(drawn)) ++requestCount;
                ensemble.pass(rng.uniformBetween(0, i % 3 == 0 ? 1500 : 20) * 1ms);
            }

            for (const char* text : {"heal all", "thaw all", "restart all"}) {
                (void)ensemble.tryExecute(text);
                ensemble.pass(5s);
            }
            ensemble.execute("client a: create /last");
            ensemble.pass(90s);

            trace::Batch batch = simulator.takeBatch();
            suite.observe(batch, simulator.tables());
            const auto isAppend = [](const trace::Record& r) { return trace::as<trace::SlotProposed>(r) != nullptr; };
            const QByteArray where = "seed " + QByteArray::number(seed);
            for (const trace::Violation& violation : batch.violations)
                QFAIL(QByteArray(where + ": " + violation.text.english.c_str()).constData());
            QVERIFY2(std::cmp_less_equal(std::ranges::count_if(batch.records, isAppend), requestCount), where);
            QVERIFY2(simulator.pendingClientRequestCount() == 0, where);
            QVERIFY2(simulator.hasConverged(), where);
        }
    }
};

QTEST_APPLESS_MAIN(TestBasicRaft)

}  // namespace tst_basic_raft

#include "tst_basic_raft.moc"
