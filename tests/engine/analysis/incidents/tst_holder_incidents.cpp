// Stages what can happen to the holder of a lock, a leadership or a registration, and compares the incidents with that.
#include <QTest>

#include "engine/analysis/incidents/holder_monitor.h"
#include "tests/engine/analysis/incidents/diagnosed_ensemble.h"

namespace tst_holder_incidents {

using namespace qs;
using namespace qs::analysis;

namespace {

/// The clients "first" and "second" are in a queue at /app/x, and "first" has held it for a while.
struct Queue : test::DiagnosedEnsemble {
    std::string held;  ///< The znode of "first".

    Queue(Protocol protocol, const std::string& prefix, std::uint64_t seed = 1, test::Time holdTime = 15s)
        : DiagnosedEnsemble({.protocol = protocol, .seed = seed}), held("/app/x/" + prefix + "0000000000") {
        executeEach({"client first at all", "client second at all", "client first: create /app",
                     "client first: create /app/x", "client first: create -e -s /app/x/" + prefix,
                     "client second: create -e -s /app/x/" + prefix, "client second: get -w " + held},
                    300ms);
        pass(holdTime);
    }
};

const Disruption* mainDisruptionOf(const Incident& incident) {
    return incident.disruptions().empty() ? nullptr : incident.disruptions().front()->symptom.as<Disruption>();
}

struct StagedEvent {
    std::vector<std::string> commands;  ///< 20 s apart. HELD stands for the holder's znode.
    IncidentKind kind;
    std::set<CauseKind> causes;
    bool hasOverlap = false;
};

const std::vector<StagedEvent> StagedEvents{
    {{"drop client first"}, IncidentKind::HolderDisconnected, {CauseKind::ConnectionClosed}},
    {{"client first: close"}, IncidentKind::Handover, {CauseKind::SessionClosed}},
    {{"client first: delete HELD"}, IncidentKind::Handover, {CauseKind::Resigned}},
    {{"client second: delete HELD"}, IncidentKind::Handover, {CauseKind::ZnodeDeleted}, true},
    {{"expire client first"}, IncidentKind::SessionExpired, {CauseKind::ForcedExpiry}, true},
    {{"freeze client first", "thaw client first"}, IncidentKind::SessionExpired, {CauseKind::ClientSilent}, true},
    {{"cut client first", "heal client first"}, IncidentKind::SessionExpired, {CauseKind::ClientSilent}, true},
};

}  // namespace

class TestHolderIncidents : public QObject {
    Q_OBJECT

private slots:
    void eventOfLeaderIsOneIncidentWithItsCause_data() { test::addProtocolRows(); }
    void eventOfLeaderIsOneIncidentWithItsCause() {
        QFETCH(const Protocol, protocol);
        for (std::uint64_t seed = 0; seed < 4 * StagedEvents.size(); ++seed) {
            const StagedEvent& event = StagedEvents[seed % StagedEvents.size()];
            Queue ensemble(protocol, "_c_1-latch-", seed,
                           VirtualTime::ofMs(11'000 + 777 * static_cast<std::int64_t>(seed)));
            const VirtualTime stagedAt = ensemble.simulator.now();
            for (const std::string& line : event.commands)
                ensemble.executeEach({line.ends_with("HELD") ? line.substr(0, line.size() - 4) + ensemble.held : line},
                                     20s);

            const std::vector<Incident> incidents = ensemble.incidents();
            const std::string description = event.commands[0] + '\n' + test::describe(incidents);
            QVERIFY2(incidents.size() == 1 && kindOf(incidents[0].mainEffect()) == event.kind, description.c_str());
            QVERIFY2(mainDisruptionOf(incidents[0]), description.c_str());
            QVERIFY2(event.causes.contains(incidents[0].disruptions()[0]->causes.at(0).kind), description.c_str());
            QVERIFY(std::ranges::contains(incidents[0].paths(), ensemble.held));

            const Disruption& disruption = *mainDisruptionOf(incidents[0]);
            const Holding& holding = disruption.mainHolding();
            QCOMPARE(disruption.client.name, "first");
            QCOMPARE(holding.path, "/app/x");
            QVERIFY(holding.role == Holding::Role::Leadership);
            QCOMPARE(holding.successor.name, event.kind == IncidentKind::HolderDisconnected ? "" : "second");
            QVERIFY2(disruption.overlap().has_value() == event.hasOverlap, description.c_str());

            // The client cannot learn anything before the fault has ended.
            if (event.commands.size() == 2) {
                QVERIFY(disruption.overlap()->end >= stagedAt + test::Time(20s));
                QVERIFY2(disruption.overlap()->end < stagedAt + test::Time(30s), description.c_str());
            }
        }
    }

    void busyLockIsNoIncident_data() { test::addProtocolRows(); }
    void busyLockIsNoIncident() {
        QFETCH(const Protocol, protocol);
        test::DiagnosedEnsemble ensemble({.protocol = protocol});
        ensemble.executeEach({"recipe lock /lock clients=4"}, 3s);
        for (int turn = 1; turn < 20; ++turn)
            ensemble.executeEach({"release lock"}, VirtualTime::ofMs(50 * turn * turn + 500));
        QCOMPARE(test::describe(ensemble.incidents()), "");
    }

    void outageListsClientsThatItDisconnected() {
        Queue ensemble(Protocol::Zab, "x__lock__");
        ensemble.executeEach({"kill leader"}, 10s);

        const std::vector<Incident> incidents = ensemble.incidents();
        QVERIFY2(incidents.size() == 1, test::describe(incidents).c_str());
        QVERIFY(kindOf(incidents[0].mainEffect()) == IncidentKind::LeaderChanged);

        std::set<std::string> names;
        for (const ClientProcess& client : incidents[0].disconnected.clients)
            names.insert(client.name);
        QVERIFY(names == (std::set<std::string>{"first", "second"}));
        QVERIFY(mainDisruptionOf(incidents[0])->mainHolding().lostAt.isNever());
    }

    void laterLossIsNoPartOfOutage() {
        for (const char* loss : {"kill client first", "client first: close"}) {
            Queue ensemble(Protocol::Zab, "_c_1-latch-");
            ensemble.executeEach({"kill leader", "restart all", loss}, 3s);
            ensemble.pass(15s);
            QVERIFY2(ensemble.incidents().size() == 2, test::describe(ensemble.incidents()).c_str());
        }
    }

    void onlyWholeWordNamesElection() {
        const auto roleAt = [](const char* path) {
            Claim claim;
            claim.path = path;
            claim.znode = claim.path + "/x__lock__0000000000";
            claim.kind = Claim::Kind::Queued;
            claim.isContended = true;
            return roleOf(claim);
        };
        for (const char* path : {"/leader", "/hbase/MASTER", "/overseer_elect/x", "/ActiveStandbyElectorLock"})
            QVERIFY2(roleAt(path) == Holding::Role::Leadership, path);
        for (const char* path : {"/leaderboard", "/masterdata", "/electricity", "/selection"})
            QVERIFY2(roleAt(path) == Holding::Role::Lock, path);
    }

    void eachTermOfLeadershipEndsInItsOwnHandover() {
        Queue ensemble(Protocol::Zab, "_c_1-latch-");
        for (int term = 0; term < 4; ++term) {
            const std::string leader = term % 2 == 0 ? "client first: " : "client second: ";
            ensemble.executeEach({leader + "delete /app/x/_c_1-latch-000000000" + std::to_string(term),
                                  leader + "create -e -s /app/x/_c_1-latch-"},
                                 5500ms);
        }

        std::size_t count = 0;
        for (const Incident& incident : ensemble.incidents())
            count += incident.disruptions().size();
        QCOMPARE(count, 4UZ);
    }

    void overlapEndsWhenHolderClosesItsSession() {
        Queue ensemble(Protocol::Zab, "x__lock__");
        ensemble.executeEach({"client second: delete " + ensemble.held, "client first: close"}, 50s);
        const std::vector<Incident> incidents = ensemble.incidents();
        QCOMPARE((mainDisruptionOf(incidents.at(0))->overlap().value().length().ms() + 500) / 1000, 50);
    }

    void faultOfAnotherClientIsNotListed() {
        Queue ensemble(Protocol::Zab, "x__lock__");
        ensemble.executeEach({"cut client first", "drop client second"}, 1s);
        ensemble.pass(20s);

        const std::vector<Incident> incidents = ensemble.incidents();
        QCOMPARE(incidents.at(0).injectedFaults.size(), 1UZ);
        QVERIFY(incidents[0].injectedFaults[0].as<FaultCommand>()->command.starts_with("cut client first"));
    }

    void readerDoesNotSucceedReader() {
        Queue ensemble(Protocol::Zab, "x__rlock__");
        ensemble.executeEach({"expire client first", "client second: create -e -s /app/x/y__rlock__"}, 3s);
        const std::vector<Incident> incidents = ensemble.incidents();
        QVERIFY(mainDisruptionOf(incidents.at(0))->mainHolding().takenOverAt.isNever());
    }

    void registrationCountsOnlyIfSomeoneWatchedIt() {
        for (const bool isWatched : {false, true}) {
            test::DiagnosedEnsemble ensemble;
            ensemble.executeEach({"client api at all", "client web at all", "client api: create /services",
                                  "client api: create -e /services/api"},
                                 300ms);
            ensemble.executeEach(
                {isWatched ? "client web: ls -w /services" : "client web: ls /services", "client api: close"}, 15s);

            const std::vector<Incident> incidents = ensemble.incidents();
            QCOMPARE(incidents.size(), isWatched ? 1UZ : 0UZ);
            if (isWatched) QVERIFY(kindOf(incidents[0].mainEffect()) == IncidentKind::ZnodeLost);
        }
    }
};

QTEST_APPLESS_MAIN(TestHolderIncidents)

}  // namespace tst_holder_incidents

#include "tst_holder_incidents.moc"
