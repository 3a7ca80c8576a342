// Tests the command `sites`, and the selection of a site, in the simulator.
#include <QTest>

#include "engine/simulation/simulator/simulator.h"

namespace tst_sites {

using namespace qs;
using namespace qs::simulator;

constexpr const char* TwoSites = "sites East=2,3 West=1 North=none East<->West=200ms";

/// Returns the error of the command, or an empty string.
std::string errorOf(Simulator& simulator, const std::string& text) {
    const auto command = command::parse(text);
    if (!command) return command.error().message();

    const Result<Text> response = simulator.execute(*command, trace::CommandSource::User);
    return response ? std::string() : response.error().message();
}

/// Runs for two seconds, and returns the longest time that a message from one node to another has taken.
VirtualTime longestFlight(Simulator& simulator, NodeId from, NodeId to) {
    simulator.takeBatch();
    simulator.runUntil(simulator.now() + VirtualTime::ofMs(2000));

    VirtualTime out;
    for (const trace::Record& record : simulator.takeBatch().records) {
        const auto* sent = trace::as<trace::MessageSent>(record);
        if (sent && record.node == from && sent->to == to) out = std::max(out, sent->expectedAt - record.at);
    }
    return out;
}

class TestSites : public QObject {
    Q_OBJECT

private slots:
    void distanceAddsToDelayAndSurvivesHealing() {
        SimulatorConfig config;
        config.latency = VirtualTime{1};
        Simulator simulator(config);
        QCOMPARE(errorOf(simulator, TwoSites), "");
        QVERIFY(simulator.faults().empty());
        const auto takesMs = [&](NodeId to) { return (longestFlight(simulator, NodeId{3}, to) + VirtualTime{1}).ms(); };
        QCOMPARE(takesMs(NodeId{1}), 100);
        QCOMPARE(takesMs(NodeId{2}), 0);

        QCOMPARE(errorOf(simulator, "delay 3->1 30ms"), "");
        QCOMPARE(takesMs(NodeId{1}), 130);
        QCOMPARE(errorOf(simulator, "heal all"), "");
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(1000));
        QCOMPARE(takesMs(NodeId{1}), 100);

        QCOMPARE(errorOf(simulator, "sites none"), "");
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(1000));
        QCOMPARE(takesMs(NodeId{1}), 0);
    }

    void cuttingOffSiteKeepsItsInnerLinks() {
        for (const char* text : {"cut site:East<->all", "cut all<->site:East", "cut site:East<->site:West"}) {
            Simulator simulator{SimulatorConfig()};
            QCOMPARE(errorOf(simulator, TwoSites), "");
            QCOMPARE(errorOf(simulator, text), "");
            QCOMPARE(simulator.faults().size(), 4U);
            QVERIFY(!simulator.isLinkCut(NodeId{2}, NodeId{3}) && !simulator.isLinkCut(NodeId{3}, NodeId{2}));
        }
    }

    void linksInsideSiteCanBeNamed() {
        for (const char* text : {"cut 2<->site:East", "cut site:East<->site:East"}) {
            Simulator simulator{SimulatorConfig()};
            QCOMPARE(errorOf(simulator, TwoSites), "");
            QCOMPARE(errorOf(simulator, text), "");
            QVERIFY(simulator.isLinkCut(NodeId{2}, NodeId{3}));
        }
    }

    void failingSiteSkipsNodesThatAreDown() {
        Simulator simulator{SimulatorConfig()};
        for (const char* text : {TwoSites, "kill 2", "kill site:East"})
            QCOMPARE(errorOf(simulator, text), "");
        QVERIFY(simulator.isAlive(NodeId{1}) && !simulator.isAlive(NodeId{3}));
    }

    void addedServerJoinsFirstSite() {
        Simulator simulator{SimulatorConfig()};
        QCOMPARE(errorOf(simulator, TwoSites), "");
        simulator.runUntil(VirtualTime::ofMs(3000));
        QCOMPARE(errorOf(simulator, "add-server"), "");
        const std::vector<NodeId> east{NodeId{2}, NodeId{3}, NodeId{4}};
        QVERIFY(simulator.selectNodes({command::NodeSelector::ofSite("East")}) == east);
    }

    void formatsWhatItParses() {
        for (const char* text : {"sites none", "sites us-east=1,2,3", "kill site:us-east", "cut site:a-<->all",
                                 "sites A=1 B=2,3 C=none A<->B=1ms A<->C=0ms B<->C=10s"}) {
            const command::Command parsed = command::parse(text).value();
            QVERIFY2(command::parse(command::format(parsed)).value() == parsed, text);
        }
    }

    void rejectsBadInput() {
        const std::pair<const char*, const char*> cases[] = {
            {"sites", "column 6: expected a site such as East=1,2"},
            {"sites East=1,2 West=2,3", "column 16: node 2 cannot be in both East and West"},
            {"sites East=1 East=2,3", "column 14: site East is listed twice"},
            {"sites A=1 B=2 C=3 D=none", "column 19: an ensemble can have at most 3 sites"},
            {"sites 1st=1,2,3", "column 7: expected a site name"},
            {"sites East=leader", "column 7: expected the numbers of the site's nodes"},
            {"sites East=1,2,3 East<->West=5ms", "column 18: expected a round-trip time"},
            {"sites A=1 B=2,3 A<->B=11s", "column 17: expected a round-trip time from 0ms to 10s"},
            {"sites East=1,2", "node 3 is in no site"},
            {"sites East=1,2,3,4", "node 4 does not exist"},
            {"kill site:South", "site South does not exist"},
            {"kill site:North", "site North has no nodes"}};

        Simulator simulator{SimulatorConfig()};
        QCOMPARE(errorOf(simulator, TwoSites), "");
        const Sites before = simulator.sites();
        for (const auto& [text, error] : cases)
            QVERIFY2(errorOf(simulator, text).starts_with(error), errorOf(simulator, text).c_str());
        QVERIFY(simulator.sites() == before);
    }
};

QTEST_APPLESS_MAIN(TestSites)

}  // namespace tst_sites

#include "tst_sites.moc"
