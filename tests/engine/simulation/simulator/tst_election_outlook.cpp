// Tests "who can win" against the states of random runs, whose optional fields are hidden, and against all completions.
#include <QTest>

#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/simulation/simulator/election_outlook.h"
#include "engine/simulation/simulator/raft_completions.h"
#include "engine/simulation/simulator/zab_completions.h"
#include "tests/engine/simulation/simulator/checked_ensemble.h"

namespace tst_election_outlook {

using namespace qs;
using namespace qs::simulator;
using test::CheckedEnsemble;
using enum Candidacy::Result;

namespace {

constexpr std::uint64_t SeedCount = 100;
/// States with more completions are not enumerated.
constexpr std::size_t MaxCompletions = 3000;

/// QS_SEEDS asks for a longer search.
std::uint64_t seedCount() {
    return std::max<std::uint64_t>(SeedCount, qEnvironmentVariable("QS_SEEDS").toULong());
}

SimulatorConfig stateOf(const std::string& text) {
    return scenario::parse("ensemble " + text, "state").value().config;
}

std::string textOf(const NodeSet& nodes) {
    std::string out;
    for (const NodeId node : nodes.nodes())
        out += toString(node);
    return out;
}

NodeSet runningNodes(const GivenDisks& disks) {
    NodeSet out;
    for (const auto& [node, disk] : disks)
        if (!disk.isDown) out.insert(node);
    return out;
}

/// The slow twin of an election. It is itself compared with the real protocols.
NodeSet votersOf(NodeId candidate, const Standings& standings, const NodeSet& running, Protocol protocol) {
    const Standing& own = standings.at(candidate);
    NodeSet out;
    for (const auto& [node, voter] : standings) {
        bool votes = false;
        if (protocol == Protocol::Zab) {
            votes = std::tuple(std::max(own.currentEpoch, own.last.epoch().value), own.last.value, candidate.value) >=
                    std::tuple(std::max(voter.currentEpoch, voter.last.epoch().value), voter.last.value, node.value);
        } else {
            const std::uint32_t term = own.term + 1;
            votes = (voter.term < term || (voter.term == term && !voter.vote)) && own.last >= voter.last;
        }
        if (votes && running.contains(node)) out.insert(node);
    }
    return out;
}

Standings standingsOf(const GivenDisks& disks) {
    Standings out;
    for (const auto& [node, disk] : disks)
        out[node] = {.last = disk.lastZxid(), .term = disk.term, .vote = disk.vote, .currentEpoch = disk.currentEpoch};
    return out;
}

/// Lets the real protocol hold the candidate's election. Returns how the result differs from `voters`, if it does.
std::string compareWithRealElection(const SimulatorConfig& config, NodeId candidate, const NodeSet& voters) {
    const Membership membership = config.membership();
    const auto winsAmong = [&](const NodeSet& connected) {
        CheckedEnsemble run(config);
        for (const NodeId node : membership.voters.without(connected).nodes())
            run.execute("cut " + toString(node) + "<->all");
        if (config.protocol == Protocol::Raft)
            run.executeEach({"hold timers all", "fire election " + toString(candidate)});
        run.pass(config.protocol == Protocol::Raft ? 200ms : 3000ms);
        return run.leader() == candidate;
    };
    if (winsAmong(voters) != membership.isQuorum(voters)) return "the result differs";

    if (config.protocol == Protocol::Zab) {
        // Each other running node votes for a better one.
        const GivenDisks disks = std::get<GivenDisks>(resolveGivenState(config));
        for (const NodeId other : runningNodes(disks).without(voters).nodes())
            if (winsAmong(voters.unite(NodeSet::of(other)))) return "it beats node " + toString(other);
        return {};
    }

    CheckedEnsemble run(config);
    run.execute("hold timers all");
    const std::uint32_t term = run.diskOf(candidate).term + 1;
    run.execute("fire election " + toString(candidate));
    run.pass(200ms);
    for (const NodeId node : membership.voters.without(NodeSet::of(candidate)).nodes()) {
        const GivenDisk disk = run.diskOf(node);
        if ((disk.term == term && disk.vote == candidate) != voters.contains(node)) return "a vote differs";
    }
    return {};
}

/// Returns the state of a random run, in which some nodes are down.
SimulatorConfig reachedState(SimulatorConfig empty, Rng& rng) {
    empty.seed = rng.uniformBelow(1'000'000);
    CheckedEnsemble source(empty);
    source.injectRandomFaults(rng, rng.uniformBetween(5, 80));

    SimulatorConfig out = source.givenConfig();
    for (auto& [node, fields] : out.given)
        if (rng.uniformBelow(6) == 0) fields["down"] = "on";
    return out;
}

/// Returns what the outlook claims wrongly about a complete state, or an empty string.
std::string findWrongClaim(const ElectionOutlook& outlook, const GivenDisks& disks, const SimulatorConfig& config) {
    const NodeSet running = runningNodes(disks);
    if (std::ssize(outlook.candidacies) != running.size()) return "the candidates";

    for (const auto& [node, candidacy] : outlook.candidacies) {
        const NodeSet voters = votersOf(node, standingsOf(disks), running, config.protocol);
        const bool wins = config.membership().isQuorum(voters);
        if (candidacy.result == (wins ? Loses : Wins)) return "the result of node " + toString(node);
        if (!candidacy.certainVoters.without(voters).empty() || !voters.without(candidacy.possibleVoters).empty())
            return "the voters of node " + toString(node);

        const Zxid common = outlook.lastCommonEntry.value_or(Zxid());
        if (wins && common != Zxid() && !std::ranges::contains(disks.at(node).log, common)) return "the common entry";
    }
    return {};
}

/// Tries each value of each omitted field, and keeps the elections of the states that obey the rules.
class Enumeration {
public:
    /// Returns false if there are too many completions. Requires: the logs are given in full, and they match.
    bool add(const SimulatorConfig& config, std::size_t maxCount) {
        const GivenFields fields = std::get<GivenFields>(readGivenFields(config));
        const GivenHistory history = std::get<std::vector<GivenHistory>>(historiesOf(fields, config)).at(0);
        const std::map<NodeId, std::vector<Standing>> options = optionsOf(fields, config);
        std::size_t count = 1;
        for (const auto& [node, each] : options)
            count *= each.size();
        if (count > maxCount) return false;

        std::unique_ptr<Completions> rules;
        if (config.protocol == Protocol::Raft) {
            rules = std::make_unique<RaftCompletions>(fields, history, config);
        } else {
            rules = std::make_unique<ZabCompletions>(fields, history, config);
        }

        Standings standings;
        for (std::size_t number = 0; number < count; ++number) {
            for (std::size_t rest = number; const auto& [node, each] : options) {
                standings[node] = each[rest % each.size()];
                rest /= each.size();
            }
            if (rules->obeysRules(standings)) observe(standings, runningNodes(fields.disks), config);
        }
        return true;
    }

    /// Returns how the answers for the state differ from those of its completions, or an empty string.
    std::string compareWith(const SimulatorConfig& config) const {
        const auto resolved = resolveGivenState(config);
        const auto* problem = std::get_if<GivenProblem>(&resolved);
        if (problem) return m_hasCompletion ? problem->text.english : std::string();
        if (!m_hasCompletion) return "accepted without a completion";

        SimulatorConfig completed = config;
        for (const auto& [node, disk] : std::get<GivenDisks>(resolved))
            for (const std::string& field : givenFieldsOf(config, node))
                completed.given[node][field] = formatGivenField(disk, field, config.protocol);
        if (std::holds_alternative<GivenProblem>(resolveGivenState(completed))) return "the default is impossible";

        for (const auto& [node, candidacy] : outlookOf(config).candidacies) {
            const Seen& seen = m_seen.at(node);
            if (candidacy.result != seen.result) return "the result of node " + toString(node);
            if (candidacy.certainVoters != seen.certain) return "the certain voters of node " + toString(node);
            if (candidacy.possibleVoters != seen.possible) return "the possible voters of node " + toString(node);
        }
        return {};
    }

private:
    struct Seen {
        Candidacy::Result result = Loses;
        NodeSet certain;
        NodeSet possible;
    };

    static std::map<NodeId, std::vector<Standing>> optionsOf(const GivenFields& fields, const SimulatorConfig& config) {
        const bool isRaft = config.protocol == Protocol::Raft;
        const NodeSet all = config.membership().voters;
        std::uint32_t highest = 0;
        for (const auto& [node, disk] : fields.disks)
            highest = std::max({highest, disk.term, disk.currentEpoch, disk.lastZxid().epoch().value});
        highest += 1 + all.without(isRaft ? fields.withTerm : fields.withCurrentEpoch).size() + (isRaft ? 1 : 0);

        std::map<NodeId, std::vector<Standing>> out;
        for (const auto& [node, given] : standingsOf(fields.disks)) {
            std::vector<Standing>& options = out[node] = {given};
            const auto vary = [&options](std::uint32_t first, std::uint32_t last, const auto& set) {
                for (Standing each : std::exchange(options, {})) {
                    for (std::uint32_t value = first; value <= last; ++value) {
                        set(each, value);
                        options.push_back(each);
                    }
                }
            };

            // A lower term is refused, and a lower currentEpoch is raised when the node starts.
            const std::uint32_t lowest = given.last.epoch().value;
            if (!fields.withTerm.contains(node))
                vary(lowest, highest, [](Standing& each, std::uint32_t value) { each.term = value; });
            if (!isRaft && !fields.withCurrentEpoch.contains(node))
                vary(lowest, highest, [](Standing& each, std::uint32_t value) { each.currentEpoch = value; });
            if (isRaft && !fields.withVote.contains(node))
                vary(0, static_cast<std::uint32_t>(all.size()), [](Standing& each, std::uint32_t value) {
                    each.vote = NodeId::fromByte(static_cast<std::uint8_t>(value));
                });
            std::erase_if(options, [](const Standing& each) { return each.term < each.currentEpoch; });
        }
        return out;
    }

    void observe(const Standings& standings, const NodeSet& running, const SimulatorConfig& config) {
        m_hasCompletion = true;
        for (const NodeId node : running.nodes()) {
            const NodeSet voters = votersOf(node, standings, running, config.protocol);
            const Candidacy::Result result = 2 * voters.size() > config.voterCount ? Wins : Loses;
            Seen& seen = m_seen.try_emplace(node, Seen{result, voters, voters}).first->second;
            if (seen.result != result) seen.result = Depends;
            seen.certain = seen.certain.intersect(voters);
            seen.possible = seen.possible.unite(voters);
        }
    }

    bool m_hasCompletion = false;
    std::map<NodeId, Seen> m_seen;
};

/// Returns "W" for each node that wins, "L" if it loses, and "?" if that depends.
std::string resultsOf(const ElectionOutlook& outlook) {
    const std::map<Candidacy::Result, char> letters{{Wins, 'W'}, {Loses, 'L'}, {Depends, '?'}};
    std::string out;
    for (const auto& [node, candidacy] : outlook.candidacies)
        out += letters.at(candidacy.result);
    return out;
}

void addEnsembles() {
    QTest::addColumn<QString>("line");
    for (const char* line : {"raft basic=on replicas=3", "raft basic=on replicas=4", "raft basic=on replicas=5",
                             "zab replicas=3", "zab replicas=4", "zab replicas=5"})
        QTest::newRow(line) << QString::fromLatin1(line);
}

}  // namespace

#define VERIFY_EMPTY(finding, config) \
    if (const std::string found = (finding); !found.empty()) QFAIL((scenario::formatEnsemble(config) + found).c_str())

class TestElectionOutlook : public QObject {
    Q_OBJECT
private slots:
    void answersFitReachedStates_data() { addEnsembles(); }
    void answersFitReachedStates() {
        QFETCH(QString, line);
        const SimulatorConfig empty = scenario::parseEnsembleLine("ensemble " + line.toStdString()).value();
        std::uint64_t enumeratedCount = 0;
        std::uint64_t dependentCount = 0;
        for (std::uint64_t seed = 1; seed <= seedCount(); ++seed) {
            Rng rng(seed);
            const SimulatorConfig real = reachedState(empty, rng);
            const GivenDisks disks = std::get<GivenFields>(readGivenFields(real)).disks;
            const NodeSet running = runningNodes(disks);

            for (const std::uint64_t percent : {0, 25, 50, 100}) {
                SimulatorConfig shown = real;
                test::hideOptionalFields(shown, rng, percent);
                Enumeration completions;
                if (completions.add(shown, MaxCompletions)) {
                    VERIFY_EMPTY(completions.compareWith(shown), shown);
                    enumeratedCount += percent > 0 ? 1 : 0;
                }

                for (const auto& [node, disk] : disks)
                    if (empty.protocol == Protocol::Zab && rng.uniformBelow(100) < percent)
                        shown.given[node]["log"] = toHex(disk.lastZxid());
                const auto resolved = resolveGivenState(shown);
                if (const auto* problem = std::get_if<GivenProblem>(&resolved))
                    QFAIL((scenario::formatEnsemble(shown) + problem->text.english).c_str());

                const ElectionOutlook outlook = outlookOf(shown);
                VERIFY_EMPTY(findWrongClaim(outlook, disks, real), shown);
                dependentCount += resultsOf(outlook).contains('?') ? 1 : 0;

                for (const auto& [field, nodes] : outlook.decidingFields)
                    for (const NodeId node : nodes.nodes())
                        shown.given[node][field] = real.given.at(node).at(field);
                VERIFY_EMPTY(resultsOf(outlookOf(shown)).contains('?') ? "a deciding field is missing" : "", shown);
            }

            for (const NodeId node : running.nodes()) {
                const NodeSet voters = votersOf(node, standingsOf(disks), running, real.protocol);
                VERIFY_EMPTY(compareWithRealElection(real, node, voters), real);
            }
        }
        QCOMPARE_GE(enumeratedCount, SeedCount / 2);
        QCOMPARE_GE(dependentCount, SeedCount / 2);
    }

    /// Typed states need not be reachable. Many of these have no completion.
    void answersFitArbitraryStates_data() { addEnsembles(); }
    void answersFitArbitraryStates() {
        QFETCH(QString, line);
        const SimulatorConfig empty = scenario::parseEnsembleLine("ensemble " + line.toStdString()).value();
        const bool isRaft = empty.protocol == Protocol::Raft;
        const std::vector<std::string> logs =
            isRaft ? std::vector<std::string>{"", "1", "1", "1,1", "1,2", "1,1,3"}
                   : std::vector<std::string>{"", "1:1-1", "1:1-1", "1:1-2", "1:1,2:1", "1:1,2:1-2"};

        std::uint64_t acceptedCount = 0;
        for (std::uint64_t seed = 1; seed <= 3 * seedCount(); ++seed) {
            Rng rng(seed);
            SimulatorConfig config = empty;
            for (const NodeId node : config.membership().voters.nodes()) {
                auto& fields = config.given[node];
                fields["log"] = logs[rng.uniformBelow(logs.size())];
                fields[isRaft ? "term" : "acceptedEpoch"] = std::to_string(rng.uniformBetween(2, 4));
                const std::int64_t number = rng.uniformBetween(0, isRaft ? config.voterCount : 3);
                fields[isRaft ? "vote" : "currentEpoch"] = isRaft && number == 0 ? "none" : std::to_string(number);
            }
            test::hideOptionalFields(config, rng, 50);

            Enumeration completions;
            if (!completions.add(config, MaxCompletions)) continue;
            VERIFY_EMPTY(completions.compareWith(config), config);
            acceptedCount += std::holds_alternative<GivenDisks>(resolveGivenState(config)) ? 1 : 0;
        }
        QCOMPARE_GE(acceptedCount, SeedCount / 20);
    }

    void givenVotesTieOmittedTermsTogether() {
        for (const char* text : {"raft basic=on\ngiven 1 term=3\ngiven 2 log=1,1,3\ngiven 3 vote=1",
                                 "raft basic=on replicas=4\ngiven 1 log=1,2 term=3 vote=1\ngiven 2 log=1,2 vote=none\n"
                                 "given 3 log=1,2 vote=2\ngiven 4 log=1 vote=4"}) {
            Enumeration completions;
            QVERIFY(completions.add(stateOf(text), MaxCompletions));
            QCOMPARE(completions.compareWith(stateOf(text)), "");
        }
    }

    void lastZxidsStandForEveryHistory() {
        const std::vector<std::string> ends{"0", "1:1", "1:2", "2:1", "3:1"};
        for (std::size_t number = 0; number < ends.size() * ends.size() * ends.size(); ++number) {
            SimulatorConfig shown;
            for (std::size_t rest = number; const NodeId node : shown.membership().voters.nodes()) {
                shown.given[node]["log"] = ends[rest % ends.size()];
                rest /= ends.size();
            }

            Enumeration completions;
            for (const std::string before2 : {"", "1:1,", "1:1-2,", "1:1-3,"}) {
                for (const std::string& before3 : {before2, before2 + "2:1,", before2 + "2:1-2,"}) {
                    SimulatorConfig whole = shown;
                    for (auto& [node, fields] : whole.given) {
                        if (fields["log"] == "2:1") fields["log"] = before2 + "2:1-1";
                        if (fields["log"] == "3:1") fields["log"] = before3 + "3:1-1";
                        fields["acceptedEpoch"] = shown.given[node]["acceptedEpoch"] = "6";
                    }
                    QVERIFY(completions.add(whole, MaxCompletions));
                }
            }
            VERIFY_EMPTY(completions.compareWith(shown), shown);
        }
    }

    void establishedEpochBeatsALongerLog() {
        const ElectionOutlook outlook =
            outlookOf(stateOf("zab\ngiven 1 log=1:1-5\ngiven 2 log=1:1-5,2:1-3\ngiven 3 log=1:1-7"));
        QCOMPARE(resultsOf(outlook), "WWL");
        QCOMPARE(textOf(outlook.candidacies.at(NodeId{1}).certainVoters), "13");
        QVERIFY(outlook.lastCommonEntry == parseZxid("1:5"));
    }

    void candidateMustCatchUpWithTheTermOfItsVoters() {
        const std::string others = "\ngiven 2 log=1,1 term=4\ngiven 3 log=1 term=4";
        const ElectionOutlook open = outlookOf(stateOf("raft basic=on\ngiven 1 log=1,1,2" + others));
        QCOMPARE(resultsOf(open), "?WL");
        QCOMPARE(textOf(open.decidingFields.at("term")), "1");
        QVERIFY(open.candidacies.at(NodeId{1}).winsAsAssumed);

        const SimulatorConfig behind = stateOf("raft basic=on\ngiven 1 log=1,1,2 term=2" + others);
        QCOMPARE(resultsOf(outlookOf(behind)), "LWL");
        QVERIFY(outlookOf(behind).candidacies.at(NodeId{1}).winsEventually);

        CheckedEnsemble run(behind);
        run.executeEach({"hold timers all", "fire election 1"}, 200ms);
        QVERIFY(!run.leader());
        run.executeEach({"fire election 1"}, 200ms);
        QVERIFY(run.leader() == NodeId{1});
    }

    /// Node 1 has crashed between storing the history and storing the epoch.
    void allowsForARepairedEpoch() {
        const SimulatorConfig config = stateOf(
            "zab\ngiven 1 log=1:1,2:1 currentEpoch=1\ngiven 2 log=1:1 currentEpoch=2\n"
            "given 3 log=1:1,2:1 currentEpoch=2");
        const ElectionOutlook outlook = outlookOf(config);
        QCOMPARE(resultsOf(outlook), "WLW");
        QCOMPARE(compareWithRealElection(config, NodeId{1}, outlook.candidacies.at(NodeId{1}).certainVoters), "");
    }

    void figure7HasFourPossibleLeaders() {
        const ElectionOutlook outlook = outlookOf(
            stateOf("raft replicas=7 basic=on\ngiven 1 log=1,1,1,4,4,5,5,6,6,6\ngiven 2 log=1,1,1,4,4,5,5,6,6\n"
                    "given 3 log=1,1,1,4\ngiven 4 log=1,1,1,4,4,5,5,6,6,6,6\ngiven 5 log=1,1,1,4,4,5,5,6,6,6,7,7\n"
                    "given 6 log=1,1,1,4,4,4,4\ngiven 7 log=1,1,1,2,2,2,3,3,3,3,3"));
        NodeSet winners;
        for (const auto& [node, candidacy] : outlook.candidacies) {
            QCOMPARE(candidacy.winsAsAssumed, candidacy.winsEventually);
            if (candidacy.winsEventually) winners.insert(node);
        }
        QCOMPARE(textOf(winners), "1245");
        QCOMPARE(outlook.lastCommonEntry.value().counter(), 9U);
    }
};

QTEST_APPLESS_MAIN(TestElectionOutlook)

}  // namespace tst_election_outlook

#include "tst_election_outlook.moc"
