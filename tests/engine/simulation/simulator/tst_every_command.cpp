// Sends every command to a simulator in which it applies, and compares the result with a copy that did not receive the
// command. A command that succeeds must have an observable effect.
#include <QTest>
#include <set>

#include "engine/simulation/fuzz/fault_plan.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_every_command {

using namespace qs;
using test::SimulatedEnsemble;

namespace {

/// Lets time pass, and returns all events so far, excluding the commands themselves.
QStringList eventsAfter(test::Time span, SimulatedEnsemble& ensemble) {
    ensemble.pass(span);

    QStringList out;
    for (const trace::Record& record : ensemble.takeRecords()) {
        if (trace::as<trace::CommandIssued>(record)) continue;
        out << QStringLiteral("%1 %2 %3").arg(record.at.us).arg(record.node.value).arg(record.event.index());
    }
    return out;
}

}  // namespace

class TestEveryCommand : public QObject {
    Q_OBJECT

    static constexpr std::pair<const char*, const char*> Commands[] = {
        // Each entry has the setup commands, one per line, and the command under test.
        {"", "kill 1"},
        {"kill 1", "restart 1"},
        {"", "stop 1"},
        {"", "add-server"},
        {"", "add-server observer"},
        {"", "remove-server 1"},
        {"", "drop response client a"},
        {"", "freeze 1"},
        {"freeze 1", "thaw 1"},
        {"", "poweroff 1"},
        {"", "slow 1 5ms"},
        {"slow 1 5ms", "slow 1 ok"},
        {"", "skew 1 3s"},
        {"", "drift 1 1500"},
        {"", "cut 1->3"},
        {"cut 1->3", "heal 1->3"},
        {"cut 1->3", "heal all"},
        {"", "hold 3->1"},
        {"", "hold PROPOSAL 3->1 path=/a"},
        {"", "hold INFORM 3->4 path=/a"},
        {"hold 3->1", "release 3->1"},
        {"hold 3->1", "release all"},
        {"", "hold timers 1"},
        {"hold timers 1", "release timers 1"},
        {"hold 3->1\nclient a: create /b", "deliver 3->1"},
        {"hold 3->1\nclient a: create /b", "drop 3->1"},
        {"hold 3->1\nclient a: create /b", "duplicate 3->1"},
        {"", "delay 3->1 50ms"},
        {"delay 3->1 50ms", "delay 3->1 ok"},
        {"", "sites East=1,2 West=3,4"},
        {"sites East=1,2 West=3,4", "sites none"},
        {"", "clog 3->1 1s"},
        {"clog 3->1 1s", "clog 3->1 0ms"},
        {"", "reset 1<->3"},
        {"", "reset 3->1 after 3"},
        {"", "reset client a"},
        {"", "reset client a after 5"},
        {"", "expire client a"},
        {"", "inject response-lost client a on create /a"},
        {"", "inject leader-crash client a"},
        {"", "inject isolate client a on create /a after 100ms for 1s"},
        {"", "inject stale-read client a for 2s"},
        {"inject request-lost client a on create /a", "heal all"},
        {"", "cut client a"},
        {"", "cut client a at 2"},
        {"cut client a", "heal client a"},
        {"cut client a", "heal all"},
        {"", "delay client a 50ms"},
        {"delay client a 50ms", "delay client a ok"},
        {"", "disk 1 full"},
        {"", "disk 1 nofiles"},
        {"", "disk 1 failing"},
        {"", "disk 1 short"},
        {"", "disk 1 slow 18ms"},
        {"", "disk 1 lying"},
        {"disk 1 full", "disk 1 ok"},
        {"disk 1 crash 1", "disk 1 ok"},
        {"", "disk 1 hold"},
        {"disk 1 hold\nclient a: create /b", "disk 1 sync"},
        {"", "disk 1 crash 1"},
        {"", "disk 1 poweroff 1"},
        {"kill 1", "disk 1 rot"},
        {"kill 1", "disk 1 garbage"},
        {"kill 1", "disk 1 misdirected"},
        {"kill 1", "disk 1 tail"},
        {"kill 1", "disk 1 vanish"},
        {"kill 1", "disk 1 wipe"},
        {"kill 1\nkill 2", "disk 1 swap 2"},
        {"", "fire syncLimit 1"},
        {"", "client b at all"},
        {"", "client a: create /b"},
        {"", "conn 1 open 1"},
        {"conn 1 open 1", "conn 1 send 72756f6b"},
        {"conn 1 open 1", "conn 1 close"},
        {"", "recipe lock /lock"},
        {"recipe lock /lock", "recipe lock /lock clients=2"},
        {"", "recipe election /election"},
        {"", "recipe registry /services"},
        {"recipe config /config", "recipe config /config value=blue"},
        {"recipe names /names", "recipe names /names each=2"},
        {"client b at 1", "kill client b"},
        {"client b at 1", "freeze client b"},
        {"client b at 1\nfreeze client b", "thaw client b"},
    };

private slots:
    void everyCommandHasEffect_data() {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("words");
        for (const auto& [before, words] : Commands)
            QTest::newRow(words) << QString(before) << QString(words);
    }
    void everyCommandHasEffect() {
        QFETCH(QString, before);
        QFETCH(QString, words);
        SimulatedEnsemble ensemble({.observerCount = 1});
        QVERIFY(ensemble.leader() == NodeId{3});
        ensemble.execute("client a at 2");
        ensemble.pass(1s);
        for (const QString& line : before.split(u'\n', Qt::SkipEmptyParts)) {
            ensemble.execute(line.toStdString());
            ensemble.pass(100ms);
        }

        SimulatedEnsemble without = ensemble;
        ensemble.execute(words.toStdString());

        // A write reveals any effect on later messages and disk operations.
        ensemble.execute("client a: create /a");
        without.execute("client a: create /a");
        QVERIFY(eventsAfter(5s, ensemble) != eventsAfter(5s, without));
    }

    void rejectsCommandWithoutEffect_data() {
        QTest::addColumn<QString>("words");
        // The last entries represent all keywords of other protocols (command/protocol_keywords.h).
        for (const char* words : {"clog 1->3 0ms",
                                  "delay 1->3 ok",
                                  "delay all<->all 0ms",
                                  "heal 1->3",
                                  "heal client a",
                                  "delay client a ok",
                                  "cut client a",
                                  "release 1->3",
                                  "release all",
                                  "deliver 1->3",
                                  "hold COMMIT 3->1 path=/a",
                                  "hold ACK 1->3 path=/a",
                                  "thaw 1",
                                  "disk 1 sync",
                                  "disk 1 ok",
                                  "disk all ok",
                                  "slow 1 ok",
                                  "slow all ok",
                                  "skew 1 0ms",
                                  "drift all 1000",
                                  "hold PROMISE 1->3",
                                  "hold 1->P1",
                                  "hold timers acceptors",
                                  "propose 1 tea"})
            QTest::newRow(words) << QString(words);
    }
    void rejectsCommandWithoutEffect() {
        QFETCH(QString, words);
        SimulatedEnsemble ensemble;
        QVERIFY(!ensemble.tryExecute(words.toStdString()));
    }

    /// A client rejects requests as soon as it starts closing its session, even before the response arrives.
    void closingClientRejectsRequests() {
        SimulatedEnsemble ensemble;
        for (const char* words : {"client a at 2", "client a: create /a", "client a: close"})
            ensemble.execute(words);
        QVERIFY(!ensemble.tryExecute("client a at 2"));
        QVERIFY(!ensemble.tryExecute("client a: create /b"));
    }

    void diskFaultsAccumulate() {
        for (const char* second : {"disk 1 slow 10ms", "disk 1 short", "disk 1 lying"}) {
            SimulatedEnsemble ensemble;
            for (const char* words : {"disk 1 full", second, "client a at 2", "client a: create /a"})
                ensemble.execute(words);
            ensemble.pass(2s);
            QVERIFY2(!ensemble.simulator.isAlive(NodeId{1}), second);
        }
    }

    void proposeHasEffectInPaxos() {
        SimulatedEnsemble ensemble({.protocol = Protocol::Paxos}, 0s);
        SimulatedEnsemble without = ensemble;
        ensemble.execute("propose P1 tea");
        QVERIFY(eventsAfter(1s, ensemble) != eventsAfter(1s, without));
    }

    /// Naming a client has no effect beyond the command record. Proposing is tested separately.
    void coversEveryCommand() {
        std::set<std::size_t> kinds{command::Command(command::NameClient{}).index(),
                                    command::Command(command::Propose{}).index()};
        for (const auto& [before, words] : Commands)
            kinds.insert(command::parse(words).value().index());
        QCOMPARE(kinds.size(), std::variant_size_v<command::CommandVariant>);
    }

    /// A row of the fault table with a fuzzing percentage needs no code in the fuzzer.
    void fuzzerDrawsFaultsFromTheirRows() {
        const Membership members = Membership::ofSize(3, 0);
        Rng rng(1);
        for (const FaultKind kind : {FaultKind::Delay, FaultKind::Drift, FaultKind::Timers, FaultKind::DiskFull}) {
            FaultType type = typeOf(kind);
            QVERIFY(!fuzz::drawTableFault(members, rng, {&type, 1}));

            type.fuzzing.percent = 100;
            std::set<bool> states;
            for (int i = 0; i < 50; ++i) {
                const command::Command drawn =
                    command::parse(fuzz::drawTableFault(members, rng, {&type, 1}).value()).value();
                const Fault& fault = std::get<command::SetFault>(drawn).fault;
                QVERIFY(fault.type().group() == type.group());
                states.insert(fault.on);
            }
            QCOMPARE(states.size(), 2U);
        }
    }
};

QTEST_GUILESS_MAIN(TestEveryCommand)

}  // namespace tst_every_command

#include "tst_every_command.moc"
