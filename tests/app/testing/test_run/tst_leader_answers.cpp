// Tests what the answers of --is-leader prove, and the lanes of the instances, with handwritten traces.
#include <QTest>

#include "app/testing/test_run/leader_answers.h"
#include "engine/trace/record/tables.h"
#include "tests/support/program_trace.h"

namespace tst_leader_answers {

using namespace qs;
using namespace qs::testing;
using namespace Qt::StringLiterals;
using Answer = LeaderAnswers::Answer;

const NodeSet Servers{0b1110};

/// Two connected instances, of which the first has an ephemeral znode.
struct Fixture : test::ProgramTrace {
    Fixture() {
        open(1, 1, "program@1");
        open(2, 2, "program@2");
        createEphemeral(1);
        wait(1000);
    }

    void createEphemeral(std::uint32_t session) {
        commit(session, tree::CreateTxn{"/leader", {}, {}, tree::ZnodeKind::Ephemeral});
    }
    void ask(std::size_t instance, Answer answer) {
        const VirtualTime from = now();
        wait(20);
        answers.add(instance, answer, {from, now()});
        wait(200);
    }
    void askAround() {
        for (const std::size_t instance : {1U, 2U, 1U})
            ask(instance, Answer::Yes);
    }

    InstanceTracker& tracker() {
        const trace::Batch batch = take();
        m_tables.append(batch.texts, batch.txns);
        for (const trace::Record& record : batch.records)
            m_tracker.observe(record, m_tables);
        return m_tracker;
    }
    bool provesTwoLeaders() { return answers.findTwoLeaders(tracker(), now()).has_value(); }

    LeaderAnswers answers;

private:
    trace::Tables m_tables;
    InstanceTracker m_tracker{Servers, std::nullopt};
};

class LeaderAnswersTest : public QObject {
    Q_OBJECT
private slots:
    void needsThreeAnswers() {
        Fixture f;
        f.ask(1, Answer::Yes);
        f.ask(2, Answer::Yes);
        QVERIFY(!f.provesTwoLeaders());

        f.ask(1, Answer::Unknown);
        f.ask(1, Answer::Yes);
        const auto proof = f.answers.findTwoLeaders(f.tracker(), f.now());
        QVERIFY(proof && proof->first == 1 && proof->second == 2);
    }

    void waitsForTrace() {
        Fixture f;
        f.askAround();
        QVERIFY(!f.answers.findTwoLeaders(f.tracker(), f.now() - VirtualTime::ofMs(200)));
    }

    void ignoresOverlappingAnswers() {
        Fixture f;
        const auto period = [](int from, int to) { return Period{VirtualTime::ofMs(from), VirtualTime::ofMs(to)}; };
        f.answers.add(1, Answer::Yes, period(100, 200));
        f.answers.add(2, Answer::Yes, period(250, 450));
        f.answers.add(1, Answer::Yes, period(400, 500));
        QVERIFY(!f.provesTwoLeaders());
    }

    void ignoresLeaderThatHasDeniedInBetween() {
        Fixture f;
        f.ask(1, Answer::Yes);
        f.ask(2, Answer::Yes);
        f.ask(1, Answer::No);
        f.ask(1, Answer::Yes);
        QVERIFY(!f.provesTwoLeaders());
    }

    void newEphemeralMayBeHandoverButOtherWritesAreNot() {
        for (const bool isEphemeral : {true, false}) {
            Fixture f;
            f.ask(1, Answer::Yes);
            f.ask(2, Answer::Yes);
            f.commit(1, tree::SetDataTxn{"/work", {}, 1});
            if (isEphemeral) f.createEphemeral(1);
            f.ask(1, Answer::Yes);
            QCOMPARE(f.provesTwoLeaders(), !isEphemeral);
        }
    }

    void givesTimeToStepDownOnlyAfterUnnoticeableFaults() {
        const std::vector<std::vector<std::string>> faults{{"expire client program@1"},
                                                           {"freeze client program@1", "thaw client program@1"}};
        for (const std::vector<std::string>& commands : faults) {
            Fixture f;
            for (const std::string& command : commands) {
                f.wait(10'000);
                f.issue(command);
            }
            f.askAround();
            QVERIFY2(!f.provesTwoLeaders(), commands[0].c_str());

            f.wait(Fixture::SessionTimeoutMs);
            f.askAround();
            QVERIFY2(f.provesTwoLeaders(), commands[0].c_str());
        }

        Fixture isolated;
        isolated.cutClient("program@1", Servers);
        isolated.askAround();
        QVERIFY(isolated.provesTwoLeaders() && isolated.tracker().isIsolated(1));
    }

    void timeToStepDownAfterRestartBeginsWithSession() {
        Fixture f;
        f.issue("kill client program@1");
        f.issue("restart client program@1");
        f.wait(60'000);
        f.open(3, 1, "program@1");
        f.askAround();
        QVERIFY(!f.provesTwoLeaders());

        f.wait(Fixture::SessionTimeoutMs);
        f.askAround();
        QVERIFY(f.provesTwoLeaders());
    }

    void tracksInjectedFaultUntilItsEnd() {
        Fixture f;
        f.issue("inject pause client program@2", trace::CommandSource::ExternalClient);
        f.cutClient("program@2", Servers);
        f.issue("freeze client program@2");
        f.issue("thaw client program@2");
        QVERIFY(f.tracker().isInjecting() && !f.tracker().awaitsRestart(2));

        f.cutClient("program@2", {});
        QVERIFY(!f.tracker().isInjecting());
    }

    void drawsLanes() {
        Fixture f;
        f.tracker().setLeading(1, true, VirtualTime());
        f.issue("kill client program@1");
        f.disconnect(1);
        f.wait(3000);
        f.end(1);
        f.tracker().setLeading(2, true, f.now());
        f.wait(1599);

        const Lanes lanes{.end = f.now(), .faultTime = VirtualTime::ofMs(1000), .lanes = f.tracker().lanes(f.now())};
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

QTEST_GUILESS_MAIN(LeaderAnswersTest)

}  // namespace tst_leader_answers

#include "tst_leader_answers.moc"
