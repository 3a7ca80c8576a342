// Gives simulated ensembles one random fault each, and checks the incidents. The analysis sees only what real servers
// would record. QS_BLIND_SEED repeats a single run and prints it, and QS_BLIND_RUNS changes the number of runs.
#include <QTest>

#include "engine/analysis/commit_tracker.h"
#include "engine/base/rng.h"
#include "tests/engine/analysis/incidents/diagnosed_ensemble.h"

namespace tst_blind_diagnosis {

using namespace qs;
using namespace qs::analysis;

namespace {

using Link = std::pair<NodeId, NodeId>;

/// A fault, and the causes that are true of it.
struct StagedFault {
    std::string command;
    std::string repair = {};  ///< Empty if the fault needs none but a restart of its nodes.
    std::set<CauseKind> kinds = {};
    NodeSet nodes = {};
    std::set<Link> links = {};

    bool matches(CauseKind kind, NodeId node, NodeId peer) const {
        if (!kinds.contains(kind)) return false;
        if (kind == CauseKind::ConnectionReset) return links.contains({node, peer}) || links.contains({peer, node});
        return peer ? links.contains({node, peer}) : !node || nodes.contains(node);
    }
    bool isNamedBy(const Cause& cause) const {
        return !cause.alternative && matches(cause.kind, cause.node, cause.peer);
    }
    bool isAllowedBy(const Cause& cause) const {
        if (cause.kind == CauseKind::Election) return true;  // The causes of the outage follow it.
        return matches(cause.kind, cause.node, cause.peer) ||
               (cause.alternative && matches(*cause.alternative, cause.alternativeNode, {}));
    }
};

std::string listOf(NodeSet nodes) {
    return fmt::format("{}", fmt::join(nodes.nodes(), ","));
}

simulator::SimulatorConfig randomConfig(Protocol protocol, Rng& rng) {
    simulator::SimulatorConfig out;
    out.protocol = protocol;
    out.seed = rng.next();
    out.voterCount = rng.withProbability(2, 3) ? 3 : 5;
    out.observerCount = rng.withProbability(1, 5) ? 1 : 0;
    out.isProduction = rng.withProbability(3, 4);
    out.latency = VirtualTime{rng.uniformBetween(100, 12'000)};
    out.fsyncTime = VirtualTime::ofMs(rng.uniformBetween(1, 8));
    if (rng.withProbability(1, 5)) out.tickTime = VirtualTime::ofMs(rng.withProbability(1, 2) ? 200 : 1000);
    out.commitLogCount = rng.withProbability(1, 3) ? 10 : 500;
    return out;
}

/// An ensemble with three clients that write and read at a random rate.
class Trial {
public:
    Trial(Protocol protocol, std::uint64_t seed)
        : m_rng(seed),
          ensemble(randomConfig(protocol, m_rng), 4s),
          m_pauseMs(static_cast<std::uint64_t>(pick({100, 300, 1000, 4000}))) {
        ensemble.isBlind = true;
        for (const char* client : Clients) {
            // A client that knows only one server loses its session when that server fails.
            const bool knowsAll = m_rng.withProbability(1, 2);
            execute(fmt::format("client {} at {}", client, knowsAll ? "all" : toString(anyOf(members()))));
            execute(fmt::format("client {0}: create -e /{0} x", client));
        }
        work(m_rng.uniformBetween(2000, 4000) * 1ms);
    }

    /// Lets the clients work, and notes each time that the serving leader changes.
    void work(std::chrono::milliseconds span) {
        constexpr auto Step = 50ms;
        for (; span > 0ms; span -= Step) {
            const char* client = pick(Clients);
            const char* request = pick({"client {0}: set /{0} y", "client {0}: set /{0} z", "client {0}: get -w /{0}"});
            if (m_rng.withProbability(Step.count(), m_pauseMs)) tryExecute(fmt::format(fmt::runtime(request), client));

            const NodeId before = ensemble.leader();
            ensemble.pass(std::min(span, Step));
            if (ensemble.leader() != before) leaderChanges.push_back(ensemble.simulator.now());
        }
    }

    StagedFault inject() {
        // For example, two ZAB followers have no connection that could be reset.
        StagedFault fault = chooseFault();
        while (!tryExecute(fault.command))
            fault = chooseFault();

        const bool isShort = m_rng.withProbability(1, 4);
        work((isShort ? m_rng.uniformBetween(300, 3000) : m_rng.uniformBetween(3000, 14'000)) * 1ms);
        return fault;
    }

    void repair(const StagedFault& fault) {
        if (!fault.repair.empty()) tryExecute(fault.repair);
        for (const NodeId node : fault.nodes.nodes())
            tryExecute(fmt::format("restart {}", node));
        work(12s);
    }

private:
    static constexpr std::array Clients{"ann", "bob", "cy"};

    /// Adds the command to the script. Returns false if the simulator rejects it.
    bool tryExecute(const std::string& line) {
        script += fmt::format("at {} {}\n", formatDuration(ensemble.simulator.now()), line);
        return ensemble.tryExecute(line, trace::CommandSource::Scenario).ok();
    }
    void execute(const std::string& line) {
        if (!tryExecute(line)) qFatal("rejected: %s", line.c_str());
    }

    template <class T, std::size_t Count>
    T pick(const T (&choices)[Count]) {
        return choices[m_rng.uniformBelow(Count)];
    }
    const char* pick(const decltype(Clients)& choices) { return choices[m_rng.uniformBelow(choices.size())]; }
    NodeSet members() const { return ensemble.simulator.membership().allMembers(); }
    NodeId anyOf(NodeSet nodes) { return nodes.nodes()[m_rng.uniformBelow(nodes.nodes().size())]; }
    NodeId anyServer() { return m_rng.withProbability(1, 2) ? ensemble.leader() : anyOf(members()); }

    /// Returns one server, or else a majority of the voters.
    NodeSet chooseServers() {
        if (m_rng.withProbability(2, 3)) return NodeSet::of(anyServer());

        const NodeSet voters = ensemble.simulator.membership().voters;
        NodeSet out;
        while (2 * out.size() <= voters.size())
            out.insert(anyOf(voters));
        return out;
    }

    StagedFault chooseFault() {
        const std::uint64_t choice = m_rng.uniformBelow(20);
        if (choice < 9) return chooseServerFault();
        if (choice < 15) return chooseLinkFault();
        if (choice < 19 || !traitsOf(ensemble.simulator.config().protocol).hasReconfiguration)
            return chooseClientFault();

        const NodeId node = anyServer();
        return {fmt::format("remove-server {}", node), {}, {CauseKind::MembersChanged}, NodeSet::of(node)};
    }

    StagedFault chooseServerFault() {
        const NodeSet nodes = chooseServers();
        const std::string list = listOf(nodes);
        const std::int64_t syncDelayMs = pick({150, 400, 1000, 3000});
        const StagedFault faults[] = {
            {"kill " + list, {}, {CauseKind::Crashed}, nodes},
            {"poweroff " + list, {}, {CauseKind::Crashed}, nodes},
            {"stop " + list, {}, {CauseKind::Stopped}, nodes},
            {"freeze " + list, "thaw " + list, {CauseKind::Stalled}, nodes},
            {"freeze " + list, "thaw " + list, {CauseKind::Stalled}, nodes},
            {"disk " + list + " full", "disk " + list + " ok", {CauseKind::DiskFull}, nodes},
            {"disk " + list + " failing", "disk " + list + " ok", {CauseKind::Crashed}, nodes},
            {fmt::format("slow {} {}ms", list, pick({200, 600, 3000})),
             "slow " + list + " ok",
             {CauseKind::Stalled},
             nodes},
            {fmt::format("disk {} slow {}ms", list, syncDelayMs), "disk " + list + " ok", {CauseKind::SlowDisk}, nodes},
            {"disk " + list + " hold", "disk " + list + " ok", {CauseKind::SlowDisk}, nodes},
        };
        return pick(faults);
    }

    StagedFault chooseLinkFault() {
        const NodeSet near = m_rng.withProbability(3, 4) ? NodeSet::of(anyServer()) : chooseServers();
        const NodeSet rest = members().without(near);
        const NodeSet far = m_rng.withProbability(1, 2) ? rest : NodeSet::of(anyOf(rest));
        const std::uint64_t direction = m_rng.uniformBelow(3);
        const auto [from, to] = direction == 0 ? std::pair(far, near) : std::pair(near, far);
        const bool isTwoWay = direction == 2;

        StagedFault out{.command = {}, .repair = "heal all", .kinds = {CauseKind::FailedLink, CauseKind::SlowLink}};
        for (const NodeId a : from.nodes()) {
            for (const NodeId b : to.nodes()) {
                out.links.insert({a, b});
                if (isTwoWay) out.links.insert({b, a});
            }
        }

        const std::string link = listOf(from) + (isTwoWay ? "<->" : "->") + listOf(to);
        if (m_rng.withProbability(1, 6)) return {"reset " + link, {}, {CauseKind::ConnectionReset}, {}, out.links};

        const std::string commands[] = {
            "cut " + link, "cut " + link, fmt::format("clog {} {}ms", link, pick({400, 1500, 5000})),
            fmt::format("delay {} {}ms{}", link, pick({150, 300, 700, 2500}), pick({"", "", " exp"}))};
        out.command = pick(commands);
        return out;
    }

    StagedFault chooseClientFault() {
        const std::string client = pick(Clients);
        const StagedFault faults[] = {
            {"freeze client " + client, "thaw client " + client, {CauseKind::ClientSilent}},
            {"cut client " + client, "heal client " + client, {CauseKind::ClientSilent}},
            {"kill client " + client, {}, {CauseKind::ClientLeft}},
            {"expire client " + client, {}, {CauseKind::ForcedExpiry}},
        };
        return pick(faults);
    }

    Rng m_rng;

public:
    test::DiagnosedEnsemble ensemble;
    std::vector<VirtualTime> leaderChanges;
    std::string script;  ///< The commands so far, as the steps of a scenario.

private:
    const std::uint64_t m_pauseMs;  ///< The average time between two requests.
};

struct Grade {
    bool hasIncident = false;
    bool isNamed = true;     ///< Each incident names the fault, with no alternative.
    bool isNarrowed = true;  ///< Each incident names the fault, or names it as one of two causes.
    std::string mistakes = {};
};

/// Returns the sessions that the servers have expired.
std::set<SessionId> expiredSessionsOf(const test::DiagnosedEnsemble& ensemble) {
    std::set<SessionId> out;
    CommitTracker commits;
    for (const trace::Record& record : ensemble.records) {
        commits.apply(record, ensemble.simulator.tables());
        out.insert(commits.committedExpiries().begin(), commits.committedExpiries().end());
    }
    return out;
}

Grade gradeOf(Trial& trial, const StagedFault& fault, const std::vector<Incident>& incidents) {
    Grade out{.hasIncident = !incidents.empty()};
    std::vector<Effect> effects;
    for (const Incident& incident : incidents) {
        effects.insert(effects.end(), incident.effects.begin(), incident.effects.end());

        const std::vector<Cause>& causes = incident.mainEffect().causes;
        const auto narrows = [&](const Cause& each) {
            return each.kind != CauseKind::Election && fault.isAllowedBy(each);
        };
        out.isNamed = out.isNamed && std::ranges::any_of(causes, std::bind_front(&StagedFault::isNamedBy, fault));
        out.isNarrowed = out.isNarrowed && std::ranges::any_of(causes, narrows);
    }

    for (Effect effect : effects) {
        // After the fault of its server, it is also true that the client has not returned in time.
        const bool blamesServerFirst = effect.causes.size() > 1 && effect.symptom.as<Expiry>();
        if (blamesServerFirst && !effect.causes.back().node) effect.causes.pop_back();

        if (!std::ranges::all_of(effect.causes, std::bind_front(&StagedFault::isAllowedBy, fault)))
            out.mistakes += fmt::format("wrong cause of {} at {}\n", kindOf(effect), effect.symptom.start);
    }

    for (const VirtualTime change : trial.leaderChanges) {
        const auto covers = [change](const Effect& each) {
            const VirtualTime step = VirtualTime::ofMs(50);
            return each.symptom.as<Outage>() && each.symptom.start <= change && change - step <= each.symptom.end;
        };
        if (std::ranges::none_of(effects, covers))
            out.mistakes += fmt::format("missed the leader change at {}\n", change);
    }

    for (const SessionId session : expiredSessionsOf(trial.ensemble)) {
        const auto hasIt = [session](const Incident& each) { return each.expiryOf(session) != nullptr; };
        if (std::ranges::none_of(incidents, hasIt)) out.mistakes += fmt::format("missed the expiry of {}\n", session);
    }
    return out;
}

std::vector<std::uint64_t> seeds() {
    if (qEnvironmentVariableIsSet("QS_BLIND_SEED")) return {qEnvironmentVariable("QS_BLIND_SEED").toULongLong()};

    std::vector<std::uint64_t> out(qEnvironmentVariable("QS_BLIND_RUNS", QStringLiteral("500")).toULongLong());
    std::iota(out.begin(), out.end(), 1);
    out.insert(out.end(), {2097, 2298});  // With ZAB, these runs once blamed a client for its stalled server.
    return out;
}

}  // namespace

class TestBlindDiagnosis : public QObject {
    Q_OBJECT
private slots:
    void namesTheFault_data() { test::addProtocolRows(); }
    void namesTheFault() {
        QFETCH(Protocol, protocol);
        int withIncident = 0;
        int named = 0;
        int narrowed = 0;
        int mistaken = 0;
        for (const std::uint64_t seed : seeds()) {
            Trial trial(protocol, seed);
            const StagedFault fault = trial.inject();
            // Operators also look while the fault lasts. The cause may still be unknown then, but must not be wrong.
            const std::string earlyMistakes = gradeOf(trial, fault, trial.ensemble.incidents()).mistakes;

            trial.repair(fault);
            const std::vector<Incident> incidents = trial.ensemble.incidents();
            Grade grade = gradeOf(trial, fault, incidents);
            if (!earlyMistakes.empty()) grade.mistakes += "before the repair: " + earlyMistakes;

            withIncident += grade.hasIncident;
            named += grade.hasIncident && grade.isNamed;
            narrowed += grade.hasIncident && grade.isNarrowed;
            mistaken += !grade.mistakes.empty();

            if (grade.mistakes.empty() && !qEnvironmentVariableIsSet("QS_BLIND_SEED")) continue;
            const std::string report = fmt::format("seed {}: {}\n{}{}\n{}", seed, fault.command, grade.mistakes,
                                                   test::describe(incidents), trial.script);
            qInfo("%s", report.c_str());
        }

        qInfo("%d runs with an incident: %d name the fault, and %d more name it as one of two causes", withIncident,
              named, narrowed - named);
        QCOMPARE(mistaken, 0);
        QVERIFY(2 * withIncident > std::ssize(seeds()));
        QVERIFY(named * 100 >= withIncident * 95);
    }

    void healthyRunsHaveNoIncident_data() { test::addProtocolRows(); }
    void healthyRunsHaveNoIncident() {
        QFETCH(Protocol, protocol);
        for (const std::uint64_t seed : seeds()) {
            Trial trial(protocol, seed);
            trial.work(15s);
            const std::string found = test::describe(trial.ensemble.incidents());
            QVERIFY2(found.empty(), fmt::format("seed {}:\n{}", seed, found).c_str());
        }
    }
};

QTEST_APPLESS_MAIN(TestBlindDiagnosis)

}  // namespace tst_blind_diagnosis

#include "tst_blind_diagnosis.moc"
