// Tests add-server and remove-server in the simulator, with and without faults. QS_MEMBERSHIP_SEEDS sets the number of
// random runs.
#include <QTest>

#include "engine/base/rng.h"
#include "engine/invariants/checker.h"
#include "engine/simulation/fuzz/fault_plan.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/trace/record/membership_tracker.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_membership_changes {

using namespace qs;
using test::SimulatedEnsemble;

namespace {

/// An ensemble whose trace goes to the checkers and to a MembershipTracker.
struct CheckedEnsemble : SimulatedEnsemble {
    explicit CheckedEnsemble(const std::string& settings = {})
        : SimulatedEnsemble(scenario::parseEnsembleLine("ensemble zab " + settings).value()) {}

    /// Returns the simulator's confirmation or error. Adds the command to `script` if the simulator executes it.
    QString responseTo(const std::string& text) {
        const Result<Text> result = tryExecute(text);
        if (result) script += "at " + std::to_string(simulator.now().us) + "us " + text + '\n';
        return QString::fromStdString(result ? result->english : "error: " + result.error().text.english);
    }
    void flush() override {
        trace::Batch batch = simulator.takeBatch();
        if (tamper) std::ranges::for_each(batch.records, tamper);
        suite.observe(batch, simulator.tables());
        for (const trace::Violation& each : batch.violations)
            violations << QString::fromStdString(each.checkerId + ": " + each.text.english);

        for (const trace::Record& record : batch.records) {
            tracker.apply(record);
            if (trace::as<trace::ServingStarted>(record)) serving.insert(record.node);
            if (trace::as<trace::ServingStopped>(record) || trace::as<trace::NodeKilled>(record))
                serving.erase(record.node);
            const auto* changed = trace::as<trace::RoleChanged>(record);
            if (changed && changed->role == trace::Role::Looking && serving.contains(record.node))
                violations << QStringLiteral("node %1 serves during an election").arg(record.node.value);
        }
    }
    /// Returns the voters, the other members and the servers that are not members, as in "123|4|".
    QString members() const {
        QStringList out;
        const Membership& now = tracker.committed();
        for (const NodeSet set :
             {now.voters, now.observers, tracker.servers().allMembers().without(now.allMembers())}) {
            out << QString();
            for (const NodeId node : set.nodes())
                out.last() += QString::number(node.value);
        }
        return out.join(u'|');
    }

    invariants::CheckerSuite suite{simulator.ensembleSettings()};
    trace::MembershipTracker tracker{simulator.ensembleSettings().membership};
    std::function<void(trace::Record&)> tamper;  ///< changes a record before the checkers see it
    NodeSet serving;
    QStringList violations;
    std::string script;
};

}  // namespace

class TestMembership : public QObject {
    Q_OBJECT
private slots:
    void growsAndShrinksWithoutReusingAnId() {
        CheckedEnsemble ensemble;
        QCOMPARE(ensemble.responseTo("add-server"), "adding server 4");
        QCOMPARE(ensemble.responseTo("add-server observer"), "adding server 5");
        QCOMPARE(ensemble.members(), "123||45");

        ensemble.pass(3s);
        QCOMPARE(ensemble.members(), "1234|5|");
        QVERIFY(ensemble.simulator.role(NodeId{5}) == trace::Role::Observing);
        QCOMPARE(ensemble.responseTo("remove-server leader"), "removing server 3");
        QCOMPARE(ensemble.responseTo("remove-server 5"), "removing server 5");

        ensemble.pass(5s);
        QCOMPARE(ensemble.members(), "124||");
        QVERIFY(ensemble.simulator.hasConverged());
        QCOMPARE(ensemble.responseTo("restart 3"), "error: node 3 does not exist");
        QCOMPARE(ensemble.responseTo("add-server"), "adding server 6");
        QCOMPARE(ensemble.violations, QStringList());
    }

    void newServerDoesNotCountUntilItHasSynchronized() {
        CheckedEnsemble ensemble;
        ensemble.execute("add-server");
        ensemble.execute("cut 4<->all");
        ensemble.execute("kill 1");
        ensemble.execute("client c at 2");
        ensemble.execute("client c: create /a");
        ensemble.pass(5s);
        QCOMPARE(ensemble.members(), "123||4");
        QVERIFY(ensemble.simulator.takeClientResponses().at(0).error == tree::ErrorCode::Ok);
        QCOMPARE(ensemble.responseTo("remove-server 4"), "removing server 4");

        ensemble.pass(1s);
        QCOMPARE(ensemble.members(), "123||");
    }

    void serverThatMissedChangesRejoins() {
        CheckedEnsemble ensemble;
        for (const char* text : {"kill 1", "add-server", "add-server", "remove-server 3", "restart 1"}) {
            ensemble.execute(text);
            ensemble.pass(5s);
        }
        QCOMPARE(ensemble.members(), "1245||");
        QVERIFY(ensemble.simulator.isServing(NodeId{1}));
        QCOMPARE(ensemble.violations, QStringList());
    }

    void refusesUnsafeChanges() {
        CheckedEnsemble ensemble;
        QCOMPARE(ensemble.responseTo("remove-server followers"), "error: remove one server at a time");

        ensemble.execute("kill 1");
        QCOMPARE(ensemble.responseTo("remove-server 2"),
                 "error: without server 2, too few voters would be running to form a quorum");
        QCOMPARE(ensemble.responseTo("remove-server 1"), "removing server 1");
        QCOMPARE(ensemble.responseTo("remove-server 2"), "error: at least 2 voters must remain");

        ensemble.execute("kill all");
        QCOMPARE(ensemble.responseTo("add-server"), "error: a membership change needs a leader, and there is none");
        QCOMPARE(CheckedEnsemble("replicas=9").responseTo("add-server"),
                 "error: an ensemble can have at most 9 voters");
        QVERIFY(CheckedEnsemble("weights=1:2").responseTo("add-server").contains("weights"));
    }

    /// Three of five voters are a quorum, but the two that would have been a quorum before the change are not.
    void checkerUsesTheNewQuorum() {
        CheckedEnsemble ensemble;
        for (const char* text : {"add-server", "add-server", "kill 4,5", "client c at 3"}) {
            ensemble.execute(text);
            ensemble.pass(3s);
        }
        QCOMPARE(ensemble.violations, QStringList());

        ensemble.tamper = [](trace::Record& record) {
            if (record.node == NodeId{1} && trace::as<trace::Persisted>(record)) record.event = trace::Notice{};
        };
        ensemble.execute("client c: create /a");
        ensemble.pass(1s);
        QVERIFY(!ensemble.violations.filter("Z-11").isEmpty());
    }

    void randomChangesAndFaultsViolateNoInvariant() {
        const int seeds = qEnvironmentVariableIsSet("QS_MEMBERSHIP_SEEDS")
                              ? qEnvironmentVariableIntValue("QS_MEMBERSHIP_SEEDS")
                              : 150;
        int changes = 0;
        for (int seed = 1; seed <= seeds; ++seed) {
            Rng rng(static_cast<std::uint64_t>(seed));
            const std::string settings = "seed=" + std::to_string(seed) +
                                         " replicas=" + std::to_string(rng.uniformBetween(1, 4)) +
                                         " snapCount=" + std::to_string(rng.uniformBetween(2, 40)) +
                                         " commitLogCount=" + std::to_string(rng.uniformBetween(2, 40));
            CheckedEnsemble ensemble(settings);
            ensemble.responseTo("client c at all");
            for (int step = 0; step < 150; ++step) {
                const Membership now = ensemble.simulator.membership();
                const std::vector<NodeId> nodes = now.allMembers().nodes();
                const std::string commands[] = {"add-server",
                                                "add-server observer",
                                                "remove-server leader",
                                                "remove-server " + toString(nodes[rng.uniformBelow(nodes.size())]),
                                                fuzz::drawFault(now, rng),
                                                fuzz::drawFault(now, rng),
                                                "poweroff " + toString(nodes[rng.uniformBelow(nodes.size())]),
                                                "restart all",
                                                "heal all",
                                                "thaw all"};
                const std::uint64_t roll = rng.uniformBelow(3 * std::size(commands));
                ensemble.responseTo(roll < std::size(commands) ? commands[roll] : "client c: create -s /n");
                ensemble.pass(rng.uniformBetween(0, rng.withProbability(1, 5) ? 1500 : 40) * 1ms);
            }

            for (const char* text : {"heal all", "thaw all", "restart all"})
                ensemble.responseTo(text);
            ensemble.pass(ensemble.simulator.timeLimits().maxElectionTime() + test::Time(5s));

            const std::string scenario = "ensemble zab " + settings + '\n' + ensemble.script;
            if (!ensemble.violations.isEmpty() || !ensemble.leader()) std::fputs(scenario.c_str(), stderr);
            QCOMPARE(ensemble.violations, QStringList());
            QVERIFY2(ensemble.leader(), ensemble.simulator.status().c_str());
            changes += ensemble.tracker.allServers().size() - ensemble.tracker.servers().allMembers().size();
        }
        QVERIFY2(changes > seeds, "too few servers were removed for the runs to be meaningful");
    }
};

QTEST_GUILESS_MAIN(TestMembership)

}  // namespace tst_membership_changes

#include "tst_membership_changes.moc"
