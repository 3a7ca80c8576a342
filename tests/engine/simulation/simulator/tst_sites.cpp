// Tests the command `sites`, and the selection of a site, in the simulator.
#include <QTest>

#include "tests/support/simulated_ensemble.h"

namespace tst_sites {

using namespace qs;
using test::SimulatedEnsemble;

constexpr const char* TwoSites = "sites East=2,3 West=1 North=none East<->West=200ms";

/// Returns the error of the command, or an empty string.
std::string errorOf(SimulatedEnsemble& ensemble, const std::string& text) {
    const auto command = command::parse(text);
    if (!command) return command.error().message();

    const Result<Text> response = ensemble.tryExecute(*command);
    return response ? std::string() : response.error().message();
}

/// Runs for two seconds, and returns the longest time that a message from one node to another has taken.
VirtualTime longestFlight(SimulatedEnsemble& ensemble, NodeId from, NodeId to) {
    ensemble.takeRecords();
    ensemble.pass(2s);

    VirtualTime out;
    for (const trace::Record& record : ensemble.takeRecords()) {
        const auto* sent = trace::as<trace::MessageSent>(record);
        if (sent && record.node == from && sent->to == to) out = std::max(out, sent->expectedAt - record.at);
    }
    return out;
}

class TestSites : public QObject {
    Q_OBJECT

private slots:
    void distanceAddsToDelayAndSurvivesHealing() {
        SimulatedEnsemble ensemble({.latency = VirtualTime{1}}, 0s);
        ensemble.execute(TwoSites);
        QVERIFY(ensemble.simulator.faults().empty());
        const auto takesMs = [&](NodeId to) { return (longestFlight(ensemble, NodeId{3}, to) + VirtualTime{1}).ms(); };
        QCOMPARE(takesMs(NodeId{1}), 100);
        QCOMPARE(takesMs(NodeId{2}), 0);

        ensemble.execute("delay 3->1 30ms");
        QCOMPARE(takesMs(NodeId{1}), 130);
        ensemble.execute("heal all");
        ensemble.pass(1s);
        QCOMPARE(takesMs(NodeId{1}), 100);

        ensemble.execute("sites none");
        ensemble.pass(1s);
        QCOMPARE(takesMs(NodeId{1}), 0);
    }

    void cuttingOffSiteKeepsItsInnerLinks() {
        for (const char* text : {"cut site:East<->all", "cut all<->site:East", "cut site:East<->site:West"}) {
            SimulatedEnsemble ensemble;
            ensemble.execute(TwoSites);
            ensemble.execute(text);
            QCOMPARE(ensemble.simulator.faults().size(), 4U);
            QVERIFY(!ensemble.simulator.isLinkCut(NodeId{2}, NodeId{3}));
            QVERIFY(!ensemble.simulator.isLinkCut(NodeId{3}, NodeId{2}));
        }
    }

    void linksInsideSiteCanBeNamed() {
        for (const char* text : {"cut 2<->site:East", "cut site:East<->site:East"}) {
            SimulatedEnsemble ensemble;
            ensemble.execute(TwoSites);
            ensemble.execute(text);
            QVERIFY(ensemble.simulator.isLinkCut(NodeId{2}, NodeId{3}));
        }
    }

    void failingSiteSkipsNodesThatAreDown() {
        SimulatedEnsemble ensemble;
        for (const char* text : {TwoSites, "kill 2", "kill site:East"})
            ensemble.execute(text);
        QVERIFY(ensemble.simulator.isAlive(NodeId{1}));
        QVERIFY(!ensemble.simulator.isAlive(NodeId{3}));
    }

    void addedServerJoinsFirstSite() {
        SimulatedEnsemble ensemble;
        ensemble.execute(TwoSites);
        ensemble.pass(3s);
        ensemble.execute("add-server");
        const std::vector<NodeId> east{NodeId{2}, NodeId{3}, NodeId{4}};
        QVERIFY(ensemble.simulator.selectNodes({command::NodeSelector::ofSite("East")}) == east);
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

        SimulatedEnsemble ensemble;
        ensemble.execute(TwoSites);
        const Sites before = ensemble.simulator.sites();
        for (const auto& [text, error] : cases)
            QVERIFY2(errorOf(ensemble, text).starts_with(error), errorOf(ensemble, text).c_str());
        QVERIFY(ensemble.simulator.sites() == before);
    }
};

QTEST_APPLESS_MAIN(TestSites)

}  // namespace tst_sites

#include "tst_sites.moc"
