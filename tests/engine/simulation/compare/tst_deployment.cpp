// Compares the measured behavior of deployments with quorum arithmetic, and with the sum of a write's hops and fsyncs.
#include <QTest>

#include "engine/base/format.h"
#include "engine/simulation/compare/deployment_text.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "engine/simulation/simulator/client_network.h"

namespace tst_deployment {

using namespace qs;
using namespace qs::compare;

using SiteList = std::vector<std::size_t>;

constexpr Outage EastFails{Outage::Kind::Failure, 0};
constexpr Outage EastIsCutOff{Outage::Kind::Isolation, 0};

DeploymentResult measured(const char* text) {
    const Result<Deployment> parsed = parseDeployment(text);
    if (!parsed) qFatal("%s: %s", text, parsed.error().message().c_str());
    return measure(*parsed);
}

std::string cellOf(const DeploymentResult& result, const Outage& outage, Service service = &SiteService::writeLatency) {
    return servedSitesText(result.deployment, result.find(outage), service).english;
}

std::string conclusionsOf(const DeploymentResult& result) {
    std::string out;
    for (const Text& sentence : conclusions({&result, 1}))
        out += sentence.english + '\n';
    return out;
}

/// Returns every placement of up to `maxVoters` voters, with the leader in each site that has a voter.
std::vector<Deployment> allPlacements(Protocol protocol, int maxVoters) {
    std::vector<Deployment> out;
    for (int east = 0; east <= maxVoters; ++east)
        for (int west = 0; east + west <= maxVoters; ++west)
            for (int north = 0; east + west + north <= maxVoters; ++north)
                for (std::size_t leaderSite = 0; leaderSite < Sites::MaxCount; ++leaderSite)
                    out.push_back({.protocol = protocol, .voters = {east, west, north}, .leaderSite = leaderSite});

    std::erase_if(out, [](const Deployment& each) { return !each.problem().empty(); });
    return out;
}

/// Returns the sites that are running and can reach more than half of the voters.
SiteList sitesWithQuorum(const Deployment& deployment, const Outage& outage) {
    const int total = deployment.voterCount();
    const int affected = outage.kind == Outage::Kind::None ? 0 : deployment.voters[outage.site];

    SiteList out;
    for (std::size_t site = 0; site < Sites::MaxCount; ++site) {
        if (!deployment.hasServers(site) || outage == Outage{Outage::Kind::Failure, site}) continue;

        const int reachable = outage == Outage{Outage::Kind::Isolation, site} ? affected : total - affected;
        if (2 * reachable > total) out.push_back(site);
    }
    return out;
}

/// A write travels from the client to its server, to the leader, and to the nearest quorum, which syncs it. The
/// result returns the same way. A Raft leader announces the commit to a follower only after that follower's reply.
VirtualTime expectedWriteLatency(const Deployment& deployment, std::size_t clientSite) {
    const Sites sites = deployment.sites();
    const VirtualTime local = Deployment::LocalLatency + Deployment::LocalLatency;

    std::vector<VirtualTime> fromLeader;
    for (const NodeId voter : deployment.config().membership().voters.nodes()) {
        const VirtualTime roundTrip = std::max(local, sites.roundTrip(deployment.leaderSite, sites.siteOf(voter)));
        fromLeader.push_back(voter == deployment.leader() ? VirtualTime() : roundTrip);
    }
    std::ranges::sort(fromLeader);

    const VirtualTime toServer = simulator::ClientLatency + simulator::ClientLatency;
    const VirtualTime toLeader = sites.roundTrip(clientSite, deployment.leaderSite);
    const VirtualTime toQuorum = fromLeader[fromLeader.size() / 2];
    const VirtualTime untilAnnounced = deployment.protocol == Protocol::Raft ? std::max(toQuorum, toLeader) : toQuorum;
    return toServer + toLeader + untilAnnounced + deployment.config().fsyncTime;
}

class TestDeployment : public QObject {
    Q_OBJECT

private slots:
    void everyPlacementMatchesArithmetic_data() {
        QTest::addColumn<int>("protocol");
        for (const Protocol protocol : protocolsWith(&ProtocolTraits::hasLeader))
            QTest::newRow(std::string(toString(protocol)).c_str()) << static_cast<int>(protocol);
    }
    void everyPlacementMatchesArithmetic() {
        QFETCH(const int, protocol);
        const int maxVoters = std::max(3, qEnvironmentVariableIntValue("QS_MAX_VOTERS"));
        const std::vector<Deployment> placements = allPlacements(static_cast<Protocol>(protocol), maxVoters);
        // Beside the leader, which can be in three sites, up to maxVoters - 1 voters are distributed over three sites.
        QCOMPARE(std::ssize(placements), maxVoters * (maxVoters + 1) * (maxVoters + 2) / 2);

        for (const Deployment& deployment : placements) {
            const DeploymentResult result = measure(deployment);
            for (const OutageResult& each : result.outages) {
                const std::string where = format(deployment) + ": " + outageTitle(each.outage).english;
                const SiteList expected = sitesWithQuorum(deployment, each.outage);
                QVERIFY2(servedSites(each, &SiteService::writeLatency) == expected, where.c_str());
                QVERIFY2(servedSites(each, &SiteService::readLatency) == expected, where.c_str());
                QVERIFY2(each.leaderSite == deployment.leaderSite, where.c_str());
                QVERIFY2(each.lostWriteCount == 0, where.c_str());
                QVERIFY2(!each.violation, where.c_str());
            }

            for (const std::size_t site : sitesWithQuorum(deployment, {})) {
                const std::int64_t actualUs = result.find({})->sites[site].writeLatency->us;
                const std::int64_t expectedUs = expectedWriteLatency(deployment, site).us;
                QVERIFY2(
                    10 * std::abs(actualUs - expectedUs) <= expectedUs,
                    fmt::format("{}, site {}: {} us instead of {} us", format(deployment), site, actualUs, expectedUs)
                        .c_str());
            }
        }
    }

    void explainsWhyNobodyCanWrite() {
        const DeploymentResult uneven = measured("3+2");
        QCOMPARE(cellOf(uneven, EastFails), "Nobody: 2 of 5 voters");
        QCOMPARE(cellOf(uneven, EastIsCutOff), "East only");
        QCOMPARE(cellOf(uneven, {Outage::Kind::Failure, 1}), "East");
        QCOMPARE(cellOf(uneven, {Outage::Kind::Failure, 2}), "No servers there");
        QCOMPARE(conclusionsOf(uneven), "A stops accepting writes if East fails.\n");

        QCOMPARE(conclusionsOf(measured("2+2")),
                 "A stops accepting writes if East or West fails.\n"
                 "A also stops if East or West is cut off, although every server is running.\n");
    }

    void observersReadLocallyButNeedTheMainSite() {
        for (const char* text : {"zab 3 observers=0+1+1", "multipaxos 3 observers=0+1+1", "raft 3 observers=0+1+1"}) {
            const DeploymentResult result = measured(text);
            const auto& healthy = result.find({})->sites;
            QVERIFY(*healthy[0].writeLatency < result.deployment.sites().roundTrip(0, 2));
            QVERIFY(*healthy[1].readLatency < *healthy[0].writeLatency);
            QCOMPARE(cellOf(result, EastFails), "Nobody: 0 of 3 voters");
            QCOMPARE(cellOf(result, EastFails, &SiteService::readLatency), "Nobody: 0 of 3 voters");
        }

        const DeploymentResult readOnly = measured("3 observers=0+1+1 readonly=on");
        QCOMPARE(cellOf(readOnly, EastFails), "Nobody: 0 of 3 voters");
        QCOMPARE(cellOf(readOnly, EastFails, &SiteService::readLatency), "West and North");
    }

    void storeAcceptsWritesEverywhereAndLosesSome() {
        const DeploymentResult result = measured("eventual 2+2+1");
        QCOMPARE(cellOf(result, EastFails), "West and North");
        QCOMPARE(cellOf(result, EastIsCutOff), "East, West and North");
        for (const OutageResult& each : result.outages)
            QCOMPARE(each.lostWriteCount > 0, each.outage.kind == Outage::Kind::Isolation);
    }

    void explainsRoundTripThatExceedsTimeouts() {
        for (const char* protocol : {"zab", "multipaxos", "raft"}) {
            const DeploymentResult result = measured(fmt::format("{} 2+2+1 round-trips=5s,5s,5s", protocol).c_str());
            QVERIFY2(conclusionsOf(result).starts_with("A completes no writes in East, West or North even if nothing "
                                                       "fails, because round trips of up to 5 s"),
                     conclusionsOf(result).c_str());
        }

        const std::string relayed = conclusionsOf(measured("1+1+1 round-trips=20ms,20ms,3s"));
        QVERIFY2(relayed.find("A has a quorum without East, but") != std::string::npos, relayed.c_str());
    }

    void siteWithQuorumWritesIfChosenLeaderIsTooFarAway() {
        QCOMPARE(cellOf(measured("3+2 leader=West round-trips=3s"), {}), "East only");
    }

    void comparesThreeVotersWithFive() {
        const std::vector results{measured("1+1+1"), measured("2+2+1")};
        QCOMPARE(conclusions(results).back().english,
                 "Apart from whole sites, A can lose 1 of its 3 voters, and B can lose 2 of its 5.");
    }

    void distanceViolatesNoInvariant() {
        for (const char* text : {"zab 1+1+1 round-trips=0ms,0ms,0ms", "zab 1+1+1 round-trips=3s,240ms,900ms",
                                 "raft 2+2+1 round-trips=900ms,900ms,900ms", "raft 1+1+1 round-trips=240ms,240ms,240ms",
                                 "multipaxos 1+1+1 round-trips=3s,3s,3s", "eventual 1+1+1 round-trips=10s,10s,10s"}) {
            for (const OutageResult& each : measured(text).outages)
                QVERIFY2(!each.violation, text);
        }
    }

    void runOfCellCanBeReplayed() {
        const OutageResult result = *measure({.voters = {3, 2, 0}}, EastFails, [] { return false; });
        scenario::ScenarioRunner runner(scenario::parse(scenario::format(result.run), "cell").value());
        runner.runUntil(result.startTime - VirtualTime{1});
        QVERIFY(runner.simulator().leader() == NodeId{5});

        runner.runUntil(result.startTime + VirtualTime::ofMs(10'000));
        QVERIFY(!runner.simulator().isAlive(NodeId{3}));
        QVERIFY(!runner.simulator().leader());
        runner.run();
        QVERIFY2(!runner.failure(), runner.transcript().c_str());
        QVERIFY(runner.simulator().hasConverged());
    }

    void stopsWhenCanceled() {
        int callCount = 0;
        QVERIFY(!measure({}, {}, [&] { return ++callCount == 3; }));
        QCOMPARE(callCount, 3);
    }

    void formatsWhatItParses() {
        for (const char* text : {"zab 3", "raft 0+2+1", "eventual 1+1+1", "multipaxos 2+2+1 leader=North",
                                 "zab 3 observers=0+1+1 readonly=on round-trips=1ms,2s,50ms"})
            QCOMPARE(format(parseDeployment(text).value()), text);
    }

    void acceptsSpacesInSums() {
        QCOMPARE(format(parseDeployment("raft 2 + 2 +1 observers=0+ 1").value()), "raft 2+2+1 observers=0+1");
    }

    void rejectsBadDeployment() {
        const std::pair<const char*, const char*> cases[] = {
            {"", "column 1: expected the voters in up to three sites"},
            {"0+0", "a deployment needs at least one voter"},
            {"0 observers=1", "a deployment needs at least one voter"},
            {"5+5", "a deployment can have at most 9 servers"},
            {"1+1+1+1", "column 1: expected the voters"},
            {"paxos 3", "column 1: expected the voters"},
            {"3+2 leader=North", "the leader cannot be in North"},
            {"3 leader=South", "column 3: expected leader=East"},
            {"raft 3 readonly=on", "only ZAB has a read-only mode"},
            {"eventual 3 observers=1", "the AP store has no observers"},
            {"3 round-trips=11s", "column 3: expected up to three times of at most 10s"},
            {"3 colour=red", "column 3: expected observers="}};
        for (const auto& [text, error] : cases) {
            const Result<Deployment> parsed = parseDeployment(text);
            QVERIFY2(!parsed, text);
            QVERIFY2(parsed.error().message().starts_with(error), parsed.error().message().c_str());
        }
    }
};

QTEST_APPLESS_MAIN(TestDeployment)

}  // namespace tst_deployment

#include "tst_deployment.moc"
