// Tests what the answers of --is-leader prove, and the lanes of the instances, with handwritten traces.
#include <QTest>

#include "app/testing/test_run/leader_answers.h"
#include "tests/support/program_trace.h"

namespace tst_leader_answers {

using namespace qs;
using namespace qs::testing;
using namespace Qt::StringLiterals;
using Answer = LeaderAnswers::Answer;

const NodeSet Servers{0b1110};

/// Two connected instances, of which the first has an ephemeral znode.
struct TwoInstances : test::ProgramTrace {
    TwoInstances() {
        open(1, 1, "program@1");
        open(2, 2, "program@2");
        createEphemeral(1);
        pass(1s);
    }

    void createEphemeral(std::uint32_t session) {
        commit(session, tree::CreateTxn{"/leader", {}, tree::openAcl(), tree::ZnodeKind::Ephemeral});
    }
    void ask(std::size_t instance, Answer answer) {
        const VirtualTime from = now();
        pass(20ms);
        answers.add(instance, answer, {from, now()});
        pass(200ms);
    }
    void askAround() {
        for (const std::size_t instance : {1U, 2U, 1U})
            ask(instance, Answer::Yes);
    }

    InstanceTracker& tracker() {
        for (const trace::Record& record : takeBatch().records)
            m_tracker.observe(record, tables());
        return m_tracker;
    }
    bool provesTwoLeaders() { return answers.findTwoLeaders(tracker(), now()).has_value(); }

    LeaderAnswers answers;

private:
    InstanceTracker m_tracker{Servers, std::nullopt};
};

class TestLeaderAnswers : public QObject {
    Q_OBJECT
private slots:
    void needsThreeAnswers() {
        TwoInstances program;
        program.ask(1, Answer::Yes);
        program.ask(2, Answer::Yes);
        QVERIFY(!program.provesTwoLeaders());

        program.ask(1, Answer::Unknown);
        program.ask(1, Answer::Yes);
        const auto proof = program.answers.findTwoLeaders(program.tracker(), program.now());
        QVERIFY(proof);
        QCOMPARE(proof->first, 1U);
        QCOMPARE(proof->second, 2U);
    }

    void waitsForTrace() {
        TwoInstances program;
        program.askAround();
        QVERIFY(!program.answers.findTwoLeaders(program.tracker(), program.now() - VirtualTime::ofMs(200)));
    }

    void ignoresOverlappingAnswers() {
        TwoInstances program;
        program.answers.add(1, Answer::Yes, {test::Time(100ms), test::Time(200ms)});
        program.answers.add(2, Answer::Yes, {test::Time(250ms), test::Time(450ms)});
        program.answers.add(1, Answer::Yes, {test::Time(400ms), test::Time(500ms)});
        QVERIFY(!program.provesTwoLeaders());
    }

    void ignoresLeaderThatHasDeniedInBetween() {
        TwoInstances program;
        program.ask(1, Answer::Yes);
        program.ask(2, Answer::Yes);
        program.ask(1, Answer::No);
        program.ask(1, Answer::Yes);
        QVERIFY(!program.provesTwoLeaders());
    }

    void newEphemeralMayBeHandoverButOtherWritesAreNot() {
        for (const bool isEphemeral : {true, false}) {
            TwoInstances program;
            program.ask(1, Answer::Yes);
            program.ask(2, Answer::Yes);
            program.commit(1, tree::SetDataTxn{"/work", {}, 1});
            if (isEphemeral) program.createEphemeral(1);
            program.ask(1, Answer::Yes);
            QCOMPARE(program.provesTwoLeaders(), !isEphemeral);
        }
    }

    void givesTimeToStepDownOnlyAfterUnnoticeableFaults() {
        const std::vector<std::vector<std::string>> faults{{"expire client program@1"},
                                                           {"freeze client program@1", "thaw client program@1"}};
        for (const std::vector<std::string>& commands : faults) {
            TwoInstances program;
            for (const std::string& command : commands) {
                program.pass(10s);
                program.issue(command);
            }
            program.askAround();
            QVERIFY2(!program.provesTwoLeaders(), commands[0].c_str());

            program.pass(program.SessionTimeoutMs * 1ms);
            program.askAround();
            QVERIFY2(program.provesTwoLeaders(), commands[0].c_str());
        }

        TwoInstances isolated;
        isolated.cutClient("program@1", Servers);
        isolated.askAround();
        QVERIFY(isolated.provesTwoLeaders());
        QVERIFY(isolated.tracker().isIsolated(1));
    }

    void timeToStepDownAfterRestartBeginsWithSession() {
        TwoInstances program;
        program.issue("kill client program@1");
        program.issue("restart client program@1");
        program.pass(60s);
        program.open(3, 1, "program@1");
        program.askAround();
        QVERIFY(!program.provesTwoLeaders());

        program.pass(program.SessionTimeoutMs * 1ms);
        program.askAround();
        QVERIFY(program.provesTwoLeaders());
    }

    void tracksInjectedFaultUntilItsEnd() {
        TwoInstances program;
        program.issue("inject pause client program@2", trace::CommandSource::ExternalClient);
        program.cutClient("program@2", Servers);
        program.issue("freeze client program@2");
        program.issue("thaw client program@2");
        QVERIFY(program.tracker().isInjecting());
        QVERIFY(!program.tracker().awaitsRestart(2));

        program.cutClient("program@2", {});
        QVERIFY(!program.tracker().isInjecting());
    }

    void drawsLanes() {
        TwoInstances program;
        program.tracker().setLeading(1, true, VirtualTime());
        program.issue("kill client program@1");
        program.disconnect(1);
        program.pass(3s);
        program.end(1);
        program.tracker().setLeading(2, true, program.now());
        program.pass(1599ms);

        const Lanes lanes{.end = program.now(),
                          .faultTime = VirtualTime::ofMs(1000),
                          .lanes = program.tracker().lanes(program.now())};
        const QStringList lines = Lanes::fromJson(lanes.toJson()).toText().split(u'\n');
        QCOMPARE(lines.first(6),
                 (QStringList{u"|==========------------------------------x               |  instance 1"_s,
                              u"|          ~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~|    killed"_s,
                              u"|###########                                             |    leads"_s,
                              u"|========================================================|  instance 2"_s,
                              u"|                                        ################|    leads"_s,
                              u" ..........^.............................................   5.6 s in total"_s}));
    }
};

QTEST_GUILESS_MAIN(TestLeaderAnswers)

}  // namespace tst_leader_answers

#include "tst_leader_answers.moc"
