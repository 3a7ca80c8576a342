// Tests that a client hears of the end of a process that never heard of the client: it connected while the process was
// frozen.
#include <QTest>

#include "engine/simulation/simulator/lab.h"

namespace tst_unheard_clients {

using namespace qs;
using namespace qs::sim;

namespace {

void order(Lab& lab, const char* words) {
    const auto answer = lab.execute(command::parse(words).value(), trace::CommandSource::Scenario);
    if (!answer) qFatal("%s: %s", words, answer.error().message().c_str());
}

bool isClosed(Lab& lab) {
    const auto outputs = lab.takeClientOutput();
    return std::ranges::any_of(outputs, [](const ClientOutput& o) { return o.connection.value == 1 && o.closed; });
}

}  // namespace

class TestUnheardClients : public QObject {
    Q_OBJECT
private slots:
    void aCrashResetsTheConnectionAtOnce() {
        Lab lab{LabConfig{}};
        lab.runUntil(VirtualTime::ofMs(2000));
        order(lab, "freeze 1");
        order(lab, "conn 1 open 1");
        order(lab, "conn 1 send 72756f6b");
        lab.runUntil(VirtualTime::ofMs(3000));
        QVERIFY(!isClosed(lab));
        order(lab, "kill 1");
        order(lab, "restart 1");
        QVERIFY(isClosed(lab));
    }

    /// Nobody tells of a power failure. The computer that is on again refuses what belongs to no connection.
    void aPowerFailureShowsWithTheNextBytes() {
        Lab lab{LabConfig{}};
        lab.runUntil(VirtualTime::ofMs(2000));
        order(lab, "freeze 1");
        order(lab, "conn 1 open 1");
        order(lab, "poweroff 1");
        order(lab, "restart 1");
        QVERIFY(!isClosed(lab));
        order(lab, "conn 1 send 72756f6b");
        QVERIFY(isClosed(lab));
    }

    void aClientOfTheLabMovesOn() {
        Lab lab{LabConfig{}};
        lab.runUntil(VirtualTime::ofMs(2000));
        order(lab, "freeze 1");
        order(lab, "client a at 1,2");
        lab.runUntil(VirtualTime::ofMs(2100));
        order(lab, "kill 1");
        order(lab, "client a: create /a");
        lab.runUntil(VirtualTime::ofMs(2600));
        QCOMPARE(lab.takeClientAnswers().size(), std::size_t{1});
    }
};

QTEST_GUILESS_MAIN(TestUnheardClients)

}  // namespace tst_unheard_clients

#include "tst_unheard_clients.moc"
