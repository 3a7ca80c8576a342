// Tests add-server and remove-server in the simulator, with and without faults. QS_MEMBERSHIP_SEEDS sets the number of
// random runs.
#include <QTest>

#include "engine/base/rng.h"
#include "engine/invariants/checker.h"
#include "engine/simulation/fuzz/fault_plan.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/trace/record/membership_tracker.h"

namespace tst_membership_changes {

using namespace qs;

namespace {

struct Fixture {
    explicit Fixture(const std::string& settings = {})
        : simulator(scenario::parseEnsembleLine("ensemble zab " + settings).value()) {
        advance(2000);
    }

    QString execute(const std::string& text, trace::CommandSource source = trace::CommandSource::User) {
        const auto result = simulator.execute(command::parse(text).value(), source);
        if (result) script += "at " + std::to_string(simulator.now().us) + "us " + text + '\n';
        return QString::fromStdString(result ? result->english : "error: " + result.error().text.english);
    }
    void advance(std::int64_t ms) {
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(ms));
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

    simulator::Simulator simulator;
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
        Fixture f;
        QCOMPARE(f.execute("add-server"), "adding server 4");
        QCOMPARE(f.execute("add-server observer"), "adding server 5");
        f.advance(0);
        QCOMPARE(f.members(), "123||45");
        f.advance(3000);
        QCOMPARE(f.members(), "1234|5|");
        QVERIFY(f.simulator.role(NodeId{5}) == trace::Role::Observing);
        QCOMPARE(f.execute("remove-server leader"), "removing server 3");
        QCOMPARE(f.execute("remove-server 5"), "removing server 5");
        f.advance(5000);
        QCOMPARE(f.members(), "124||");
        QVERIFY(f.simulator.hasConverged());
        QCOMPARE(f.execute("restart 3"), "error: node 3 does not exist");
        QCOMPARE(f.execute("add-server"), "adding server 6");
        QCOMPARE(f.violations, QStringList());
    }

    void newServerDoesNotCountUntilItHasSynchronized() {
        Fixture f;
        f.execute("add-server");
        f.execute("cut 4<->all");
        f.execute("kill 1");
        f.execute("client c at 2");
        f.execute("client c: create /a");
        f.advance(5000);
        QCOMPARE(f.members(), "123||4");
        QVERIFY(f.simulator.takeClientResponses().at(0).error == tree::ErrorCode::Ok);
        QCOMPARE(f.execute("remove-server 4"), "removing server 4");
        f.advance(1000);
        QCOMPARE(f.members(), "123||");
    }

    void serverThatMissedChangesRejoins() {
        Fixture f;
        for (const char* text : {"kill 1", "add-server", "add-server", "remove-server 3", "restart 1"}) {
            QVERIFY(!f.execute(text).startsWith("error"));
            f.advance(5000);
        }
        QCOMPARE(f.members(), "1245||");
        QVERIFY(f.simulator.isServing(NodeId{1}));
        QCOMPARE(f.violations, QStringList());
    }

    void refusesUnsafeChanges() {
        Fixture f;
        QCOMPARE(f.execute("remove-server followers"), "error: remove one server at a time");
        f.execute("kill 1");
        QCOMPARE(f.execute("remove-server 2"),
                 "error: without server 2, too few voters would be running to form a quorum");
        QCOMPARE(f.execute("remove-server 1"), "removing server 1");
        QCOMPARE(f.execute("remove-server 2"), "error: at least 2 voters must remain");
        f.execute("kill all");
        QCOMPARE(f.execute("add-server"), "error: a membership change needs a leader, and there is none");
        QCOMPARE(Fixture("replicas=9").execute("add-server"), "error: an ensemble can have at most 9 voters");
        QVERIFY(Fixture("weights=1:2").execute("add-server").contains("weights"));
    }

    /// Three of five voters are a quorum, but the two that would have been a quorum before the change are not.
    void checkerUsesTheNewQuorum() {
        Fixture f;
        for (const char* text : {"add-server", "add-server", "kill 4,5", "client c at 3"}) {
            f.execute(text);
            f.advance(3000);
        }
        QCOMPARE(f.violations, QStringList());
        f.tamper = [](trace::Record& record) {
            if (record.node == NodeId{1} && trace::as<trace::Persisted>(record)) record.event = trace::Notice{};
        };
        f.execute("client c: create /a");
        f.advance(1000);
        QVERIFY(!f.violations.filter("Z-11").isEmpty());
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
            Fixture f(settings);
            f.execute("client c at all");
            for (int step = 0; step < 150; ++step) {
                const Membership now = f.simulator.membership();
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
                f.execute(roll < std::size(commands) ? commands[roll] : "client c: create -s /n",
                          trace::CommandSource::Campaign);
                f.advance(rng.withProbability(1, 5) ? rng.uniformBetween(0, 1500) : rng.uniformBetween(0, 40));
            }
            for (const char* text : {"heal all", "thaw all", "restart all"})
                f.execute(text);
            f.advance(f.simulator.timeLimits().maxElectionTime().ms() + 5000);
            const std::string scenario = "ensemble zab " + settings + '\n' + f.script;
            if (!f.violations.isEmpty() || !f.simulator.leader()) std::fputs(scenario.c_str(), stderr);
            QCOMPARE(f.violations, QStringList());
            QVERIFY2(f.simulator.leader(), f.simulator.status().c_str());
            changes += f.tracker.allServers().size() - f.tracker.servers().allMembers().size();
        }
        QVERIFY2(changes > seeds, "too few servers were removed for the runs to be meaningful");
    }
};

QTEST_GUILESS_MAIN(TestMembership)

}  // namespace tst_membership_changes

#include "tst_membership_changes.moc"
