// Gives simulated ensembles one random fault each, along with harmless ones, and checks the incidents. The analysis
// sees only what real servers would record. QS_BLIND_SEED and QS_BLIND_RUNS set the first seed and the number of runs.
// A single run is printed.
#include <QTest>

#include "engine/analysis/commit_tracker.h"
#include "engine/analysis/incidents/symptom_codec.h"
#include "engine/analysis/incidents/symptom_detector.h"
#include "engine/base/rng.h"
#include "tests/engine/analysis/incidents/diagnosed_ensemble.h"

namespace tst_blind_diagnosis {

using namespace qs;
using namespace qs::analysis;

namespace {

using Link = std::pair<NodeId, NodeId>;

/// Replaces everything that a real server could not know about an outside fault.
trace::Record blinded(trace::Record record, const trace::Record* cause) {
    using namespace trace;
    const auto isSecret = [](const Record& each) {
        if (const auto* sent = as<MessageSent>(each)) return sent->kind == MessageKind::End;
        if (const auto* received = as<MessageReceived>(each)) return received->kind == MessageKind::End;
        if (const auto* failed = as<DiskFailed>(each)) return failed->unreadable;

        const auto isRecipeEvent = []<class E>(const E&) { return InFamily<E, RecipeEvents>; };
        return std::visit(isRecipeEvent, each.event) ||
               isOneOf<CommandIssued, FaultChanged, MessageHeld, MessageReleased, ResponseReceived, RequestAbandoned>(
                   each.event);
    };

    if (cause && isSecret(*cause)) record.cause = 0;
    if (isSecret(record)) return {.seq = record.seq, .at = record.at, .node = {}, .event = Notice{}};

    if (auto* sent = std::get_if<MessageSent>(&record.event)) sent->expectedAt = record.at;
    if (auto* dropped = std::get_if<MessageDropped>(&record.event)) dropped->reason = DropReason::ConnectionBroken;
    if (auto* killed = std::get_if<NodeKilled>(&record.event); killed && killed->how == ExitKind::PowerFailure)
        killed->how = ExitKind::Crash;
    return record;
}

/// An ensemble with the history of a real cluster, which can have several runs, and can drop its oldest files.
class BlindEnsemble : public test::SimulatedEnsemble {
public:
    using SimulatedEnsemble::SimulatedEnsemble;

    /// Returns the incidents of all runs.
    std::vector<Incident> incidents() {
        read();
        std::vector<Incident> out = m_earlierIncidents;
        std::ranges::move(findIncidents(m_symptoms.all(), m_settings, {m_start, simulator.now()}),
                          std::back_inserter(out));
        return out;
    }

    void dropOldFiles() {
        const trace::Batch batch = read();
        m_earlierIncidents.clear();
        m_symptoms = {};
        if (batch.carriedSymptoms) m_symptoms.add(decodeObservations(*batch.carriedSymptoms).value().symptoms);
        m_start = historyStart = simulator.now();
    }

    /// Stops all servers, and begins a new run.
    void restartCluster() {
        read();
        const auto announce = [this](trace::Event event) {
            m_detector->apply({.seq = records.size(), .at = simulator.now(), .node = {}, .event = std::move(event)},
                              simulator.tables());
        };
        announce(trace::ClusterStopping{});
        m_earlierIncidents = incidents();
        for (const NodeId node : simulator.membership().allMembers().nodes())
            (void)tryExecute(fmt::format("stop {}", node));
        pass(500ms);
        read();

        m_settings.membership = simulator.membership();
        m_detector.emplace(m_settings);
        m_symptoms = {};
        m_start = simulator.now();
        trace::Checkpoint empty;
        empty.time = m_start;
        m_detector->restore(empty, simulator.tables());
        for (const auto& [id, session] : m_sessions.openSessions())
            announce(trace::SessionInherited{id, static_cast<std::int32_t>(session.timeout.ms()), 0, {}, {}});
        for (const NodeId node : simulator.membership().allMembers().nodes())
            (void)tryExecute(fmt::format("restart {}", node));
    }

    std::vector<trace::Record> records;  ///< The true trace, up to the last incidents().
    VirtualTime historyStart;

private:
    trace::Batch read() {
        trace::Batch batch = simulator.takeBatch();
        records.insert(records.end(), batch.records.begin(), batch.records.end());
        for (trace::Record& record : batch.records) {
            record = blinded(record, record.cause == 0 ? nullptr : &records[record.cause - 1]);
            m_sessions.apply(record, simulator.tables());
        }
        m_detector->annotate(batch, simulator.tables());
        m_symptoms.add(decodeObservations(*batch.symptoms).value().symptoms);
        return batch;
    }

    trace::EnsembleSettings m_settings = simulator.ensembleSettings();
    std::optional<SymptomDetector> m_detector{std::in_place, m_settings};
    ClientDirectory m_sessions;
    SymptomStore m_symptoms;
    VirtualTime m_start;
    std::vector<Incident> m_earlierIncidents;
};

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
    bool concerns(NodeId node) const {
        const auto endsAtIt = [node](const Link& link) { return link.first == node || link.second == node; };
        return nodes.contains(node) || std::ranges::any_of(links, endsAtIt);
    }
    bool isNamedBy(const Cause& cause) const {
        return !cause.alternative && matches(cause.kind, cause.node, cause.peer);
    }
    bool isAllowedBy(const Cause& cause) const {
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

/// Which faults a run injects. The last two show what each part does by itself.
enum class Staging : std::uint8_t { All, OnlyFault, OnlyDistractions };

/// An ensemble with three clients that write and read at a random rate.
class Trial {
public:
    Trial(Protocol protocol, std::uint64_t seed, Staging staging = Staging::All)
        : m_rng(seed),
          m_workload(m_rng.next()),
          ensemble(randomConfig(protocol, m_rng), 4s),
          m_pauseMs(static_cast<std::uint64_t>(pick({100, 300, 1000, 4000}))),
          m_staging(staging) {
        for (const char* client : Clients) {
            // A client that knows only one server loses its session when that server fails.
            const NodeId only = m_rng.withProbability(1, 2) ? anyOf(members()) : NodeId();
            if (only) m_onlyServers.insert(only);
            execute(fmt::format("client {} at {}", client, only ? toString(only) : "all"));
            execute(fmt::format("client {0}: create -e /{0} x", client));
        }
        work(m_rng.uniformBetween(2000, 4000) * 1ms);
    }

    /// Lets the clients work, and notes each time that the serving leader changes.
    void work(std::chrono::milliseconds span) {
        constexpr auto Step = 50ms;
        for (; span > 0ms; span -= Step) {
            const char* client = Clients[m_workload.uniformBelow(Clients.size())];
            const char* request =
                m_workload.withProbability(2, 3) ? "client {0}: set /{0} y" : "client {0}: get -w /{0}";
            if (m_workload.withProbability(Step.count(), m_pauseMs))
                tryExecute(fmt::format(fmt::runtime(request), client));

            const NodeId before = ensemble.leader();
            ensemble.pass(std::min(span, Step));
            if (ensemble.leader() != before) leaderChanges.push_back(ensemble.simulator.now());
        }
    }

    /// Injects the fault, with one distraction before it, and sometimes another one after it.
    void inject() {
        if (m_rng.withProbability(1, 8)) restartCluster();

        fault = chooseFault();
        distractions = {chooseDistraction()};
        if (m_rng.withProbability(1, 2)) distractions.push_back(chooseDistraction());

        distract(distractions.front());
        work(m_rng.uniformBetween(100, 3000) * 1ms);
        if (m_staging != Staging::OnlyDistractions) tryExecute(fault.command);
        work(m_rng.uniformBetween(100, 1000) * 1ms);
        if (distractions.size() > 1) distract(distractions.back());

        const bool isShort = m_rng.withProbability(1, 4);
        work((isShort ? m_rng.uniformBetween(100, 2000) : m_rng.uniformBetween(3000, 14'000)) * 1ms);
        if (m_rng.withProbability(1, 8)) {
            script += fmt::format("# The history drops what precedes {}.\n", ensemble.simulator.now());
            ensemble.dropOldFiles();
        }
    }

    void repair() {
        std::vector<StagedFault> all = distractions;
        all.push_back(fault);
        for (const StagedFault& each : all)
            if (!each.repair.empty()) tryExecute(each.repair);

        if (m_rng.withProbability(1, 8)) restartCluster();
        for (const StagedFault& each : all)
            for (const NodeId node : each.nodes.nodes())
                tryExecute(fmt::format("restart {}", node));
        work(12s);
    }

private:
    static constexpr std::array Clients{"ann", "bob", "cy"};

    void distract(const StagedFault& distraction) {
        if (m_staging != Staging::OnlyFault) tryExecute(distraction.command);
    }

    /// The election of the new run is no change of leader.
    void restartCluster() {
        script += fmt::format("# The cluster restarts at {}.\n", ensemble.simulator.now());
        ensemble.restartCluster();
        hasRestarted = true;
        ensemble.pass(4s);
    }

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

    /// Returns a fault that costs neither the leadership nor a session by itself.
    StagedFault chooseDistraction() {
        const NodeId follower = anyOf(members().without(NodeSet::of(ensemble.leader())));
        const NodeId any = anyOf(members());
        const NodeId peer = any == ensemble.leader() ? follower : ensemble.leader();
        const std::int64_t limitMs = ensemble.simulator.ensembleSettings().timeLimits.syncTimeout().ms() / 3;
        const std::int64_t delayMs = std::min<std::int64_t>(pick({120, 200, 400, 800}), limitMs);
        const std::set onLink{CauseKind::SlowLink, CauseKind::FailedLink};
        const StagedFault faults[] = {
            {fmt::format("disk {} slow {}ms", any, delayMs),
             fmt::format("disk {} ok", any),
             {CauseKind::SlowDisk},
             NodeSet::of(any)},
            {fmt::format("delay {}->{} {}ms", any, peer, delayMs), "heal all", onLink, {}, {{any, peer}}},
            {fmt::format("clog {}->{} {}ms", any, peer, delayMs), {}, onLink, {}, {{any, peer}}},
            {fmt::format("kill {}", follower), {}, {CauseKind::Crashed}, NodeSet::of(follower)},
        };
        StagedFault out = pick(faults);
        const auto kills = [](const StagedFault& each) { return each.kinds.contains(CauseKind::Crashed); };
        const bool doesHarm =
            kills(out) && (m_onlyServers.contains(follower) || std::ranges::any_of(distractions, kills));
        // A second delay of the same disk or link would replace the first.
        const bool replacesFault =
            !kills(out) && fault.matches(*out.kinds.begin(), any, out.links.empty() ? NodeId() : peer);
        return doesHarm || replacesFault ? chooseDistraction() : out;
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
    Rng m_workload;

public:
    BlindEnsemble ensemble;
    StagedFault fault;
    std::vector<StagedFault> distractions;
    bool hasRestarted = false;
    std::vector<VirtualTime> leaderChanges;
    std::string script;  ///< The commands so far, as the steps of a scenario.

private:
    const std::uint64_t m_pauseMs;  ///< The average time between two requests.
    const Staging m_staging;
    NodeSet m_onlyServers;  ///< Each of these is the only server that some client knows.
};

/// Whether `other`, from a different run, is the same effect.
bool isSameEffect(const Effect& effect, const Effect& other) {
    constexpr VirtualTime Tolerance = VirtualTime::ofMs(1000);
    const Symptom& symptom = effect.symptom;
    const Symptom& twin = other.symptom;
    if (kindOf(other) != kindOf(effect) || !Period{symptom.start - Tolerance, symptom.end}.overlaps(twin)) return false;

    if (const auto* expiry = symptom.as<Expiry>()) return twin.as<Expiry>()->session == expiry->session;

    const bool isAsLong = twin.start <= symptom.start + Tolerance && twin.end >= symptom.end - Tolerance;
    const auto isOnlyLogBehind = [](const Symptom& each) { return each.as<Lag>() && !each.as<Lag>()->leader; };
    return isAsLong && twin.node == symptom.node && isOnlyLogBehind(twin) == isOnlyLogBehind(symptom);
}

/// Whether the session's request of the same moment took about as long in another run.
bool wasAsSlow(const TracedRequest& request, const std::vector<trace::Record>& records) {
    const auto isTwin = [&request](const trace::Record& each) {
        const auto* call = trace::as<trace::ClientCall>(each);
        return call && call->session == request.session && std::abs((each.at - request.receivedAt).us) < 25'000;
    };
    const auto call = std::ranges::find_if(records, isTwin);
    if (call == records.end()) return false;

    const auto answers = [&call](const trace::Record& each) {
        const auto* response = trace::as<trace::ClientReturn>(each);
        const trace::ClientCall& asked = *trace::as<trace::ClientCall>(*call);
        return response && response->connection == asked.connection && response->xid == asked.xid;
    };
    const auto response = std::find_if(call, records.end(), answers);
    return response == records.end() || 5 * (response->at - call->at).us >= 4 * request.latency.us;
}

/// Whether the true trace shows that the request has waited for that disk or link.
bool hasWaitedFor(const Cause& cause, const TracedRequest& request, const std::vector<trace::Record>& records) {
    const auto lookup = [&records](std::uint64_t seq) { return std::optional(records.at(seq - 1)); };
    return std::ranges::any_of(criticalPathOf(request, lookup), [&](const PathStep& step) {
        const bool isThere = step.kind == (cause.peer ? StepKind::Message : StepKind::Fsync) &&
                             step.node == cause.node && step.receiver == cause.peer;
        return isThere && step.duration() >= SlowStepTime;
    });
}

/// Checks the incidents of one run.
class Grader {
public:
    struct Grade {
        bool hasIncident = false;  ///< There is an incident that the distractions do not explain.
        bool isNamed = true;       ///< Each of those names the fault, with no alternative.
        std::string mistakes = {};
    };

    Grader(Protocol protocol, std::uint64_t seed) : m_protocol(protocol), m_seed(seed) {}

    Grade grade(const Trial& trial, const std::vector<Incident>& incidents) {
        Grade out{.mistakes = findOmissions(trial, incidents)};
        for (const Incident& incident : incidents) {
            for (const Effect& effect : incident.effects)
                if (!isRight(trial, effect))
                    out.mistakes += fmt::format("wrong cause of {} at {}\n", kindOf(effect), effect.symptom.start);

            const std::vector<Cause>& causes = incident.mainEffect().causes;
            const bool isNamed = std::ranges::any_of(causes, std::bind_front(&StagedFault::isNamedBy, trial.fault));
            if (!isNamed && mayBeDueToDistractions(incident.mainEffect())) continue;

            out.hasIncident = true;
            out.isNamed = out.isNamed && isNamed;
        }
        return out;
    }

private:
    struct Repetition {
        std::vector<Incident> incidents;
        std::vector<trace::Record> records;
    };

    bool isRight(const Trial& trial, Effect effect) {
        // After the fault of its server, it is also true that the client has not returned in time.
        const bool blamesServerFirst =
            effect.causes.size() > 1 && effect.symptom.as<Expiry>() && !effect.causes.back().node;
        if (blamesServerFirst) effect.causes.pop_back();

        if (effect.causes.empty()) return true;

        // The causes of an election are graded with the outage. A session without a server is from the previous run.
        const CauseKind first = effect.causes.front().kind;
        if (first == CauseKind::Election ||
            (first == CauseKind::ClientLeft && !effect.symptom.node && trial.hasRestarted))
            return true;

        return std::ranges::all_of(effect.causes, [&](const Cause& cause) {
            const auto allows = [&cause](const StagedFault& each) { return each.isAllowedBy(cause); };
            if (allows(trial.fault)) return true;

            // A dead server shows neither its other faults nor the silence of its clients.
            const bool heldSession = blamesServerFirst && cause.node == effect.symptom.node;
            const bool hidesFault =
                cause.kind == CauseKind::Crashed && (trial.fault.concerns(cause.node) || heldSession);
            const auto* slow = effect.symptom.as<SlowRequests>();
            const bool isOnPath = slow && hasWaitedFor(cause, slow->slowest, trial.ensemble.records);
            return std::ranges::any_of(trial.distractions, allows) &&
                   (hidesFault || isOnPath || mayBeDueToDistractions(effect));
        });
    }

    /// Distractions can have effects of their own, such as slow requests, and can make those of the fault worse.
    bool mayBeDueToDistractions(const Effect& effect) {
        return occursWith(Staging::OnlyDistractions, effect) || !occursWith(Staging::OnlyFault, effect);
    }

    /// Repeats the run with a part of its faults.
    bool occursWith(Staging staging, const Effect& effect) {
        const auto [entry, isNew] = m_repetitions.try_emplace(staging);
        Repetition& run = entry->second;
        if (isNew) {
            Trial trial(m_protocol, m_seed, staging);
            trial.inject();
            run.incidents = trial.ensemble.incidents();
            trial.repair();
            std::ranges::move(trial.ensemble.incidents(), std::back_inserter(run.incidents));
            run.records = std::move(trial.ensemble.records);
        }

        if (const auto* slow = effect.symptom.as<SlowRequests>()) return wasAsSlow(slow->slowest, run.records);

        const auto isSame = std::bind_front(isSameEffect, effect);
        return std::ranges::any_of(run.incidents,
                                   [&](const Incident& each) { return std::ranges::any_of(each.effects, isSame); });
    }

    static std::string findOmissions(const Trial& trial, const std::vector<Incident>& incidents) {
        constexpr VirtualTime Step = VirtualTime::ofMs(50);
        const VirtualTime start = trial.ensemble.historyStart;
        std::string out;
        for (const VirtualTime change : trial.leaderChanges) {
            const auto covers = [&](const Effect& each) {
                return each.symptom.as<Outage>() && Period{change - Step, change}.overlaps(each.symptom);
            };
            const auto hasIt = [&](const Incident& each) { return std::ranges::any_of(each.effects, covers); };
            if (change > start && std::ranges::none_of(incidents, hasIt))
                out += fmt::format("missed the leader change at {}\n", change);
        }

        std::vector<Period> outages;
        for (const Incident& incident : incidents)
            for (const Effect& effect : incident.effects)
                if (effect.symptom.as<Outage>()) outages.push_back({effect.symptom.start, effect.symptom.end});
        std::ranges::sort(outages, {}, &Period::start);
        const auto overlap = [](const Period& earlier, const Period& later) { return later.start < earlier.end; };
        if (!trial.hasRestarted && std::ranges::adjacent_find(outages, overlap) != outages.end())
            out += "two outages at once\n";

        CommitTracker commits;
        std::set<SessionId> recent;
        for (const trace::Record& record : trial.ensemble.records) {
            if (const auto* expired = trace::as<trace::SessionExpired>(record); expired && record.at > start)
                recent.insert(expired->session);

            commits.apply(record, trial.ensemble.simulator.tables());
            for (const SessionId session : commits.committedExpiries()) {
                const auto hasIt = [session](const Incident& each) { return each.expiryOf(session) != nullptr; };
                if (recent.contains(session) && std::ranges::none_of(incidents, hasIt))
                    out += fmt::format("missed the expiry of {}\n", session);
            }
        }
        return out;
    }

    const Protocol m_protocol;
    const std::uint64_t m_seed;
    std::map<Staging, Repetition> m_repetitions;
};

std::vector<Symptom> outagesOf(Trial& trial) {
    std::vector<Symptom> out;
    for (const Incident& incident : trial.ensemble.incidents())
        for (const Effect& effect : incident.effects)
            if (effect.symptom.as<Outage>()) out.push_back(effect.symptom);
    return out;
}

/// Returns what the incidents say, for the message of a failed check.
QByteArray reportOf(Trial& trial, std::uint64_t seed) {
    return QByteArray::fromStdString(fmt::format("seed {}:\n{}", seed, test::describe(trial.ensemble.incidents())));
}

/// An ordinary operation varies only with the ensemble, so it needs fewer runs than the faults do.
constexpr std::uint64_t OperationRuns = 40;

std::vector<std::uint64_t> seeds() {
    std::vector<std::uint64_t> out(qEnvironmentVariable("QS_BLIND_RUNS", QStringLiteral("500")).toULongLong());
    std::iota(out.begin(), out.end(), qEnvironmentVariable("QS_BLIND_SEED", QStringLiteral("1")).toULongLong());
    if (out.size() > 1) out.push_back(1904);  // With ZAB, a server of this run logs a transaction twice.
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
        int mistaken = 0;
        for (const std::uint64_t seed : seeds()) {
            Trial trial(protocol, seed);
            Grader grader(protocol, seed);
            std::string report;
            const auto look = [&](const char* when) {
                const std::vector<Incident> incidents = trial.ensemble.incidents();
                const Grader::Grade grade = grader.grade(trial, incidents);
                if (!grade.mistakes.empty() || seeds().size() == 1)
                    report += fmt::format("{}:\n{}{}", when, grade.mistakes, test::describe(incidents));
                return grade;
            };

            // Operators also look while the fault lasts. The cause may still be unknown then, but must not be wrong.
            trial.inject();
            const bool wasRight = look("before the repair").mistakes.empty();
            trial.repair();
            const Grader::Grade grade = look("after the repair");

            withIncident += grade.hasIncident;
            named += grade.hasIncident && grade.isNamed;
            mistaken += !wasRight || !grade.mistakes.empty();
            if (!report.empty())
                qInfo("%s", fmt::format("seed {}: {}\n{}{}", seed, trial.fault.command, report, trial.script).c_str());
        }

        qInfo("%d of %d runs with an incident name the fault", named, withIncident);
        QCOMPARE(mistaken, 0);
        QVERIFY(2 * withIncident > std::ssize(seeds()));
        QVERIFY(named * 100 >= withIncident * 95);
    }

    void rollingRestartIsOnePlannedIncident_data() { test::addProtocolRows(); }
    void rollingRestartIsOnePlannedIncident() {
        QFETCH(Protocol, protocol);
        for (std::uint64_t seed = 1; seed <= OperationRuns; ++seed) {
            Trial trial(protocol, seed);
            for (const NodeId server : trial.ensemble.simulator.membership().voters.nodes()) {
                trial.ensemble.execute(fmt::format("stop {}", server));
                trial.work(500ms);
                trial.ensemble.execute(fmt::format("restart {}", server));
                trial.work(12s);
            }

            const std::vector<Incident> incidents = trial.ensemble.incidents();
            const auto isUnplannedStop = [](const Incident& each) {
                return !each.isRollingRestart && each.kind() != IncidentKind::SessionExpired &&
                       std::ranges::contains(each.mainEffect().causes, CauseKind::Stopped, &Cause::kind);
            };
            QVERIFY2(std::ranges::count_if(incidents, &Incident::isRollingRestart) == 1, reportOf(trial, seed));
            QVERIFY2(std::ranges::none_of(incidents, isUnplannedStop), reportOf(trial, seed));
        }
    }

    void suspendOfAllServersIsOneOutage_data() { test::addProtocolRows(); }
    void suspendOfAllServersIsOneOutage() {
        QFETCH(Protocol, protocol);
        for (std::uint64_t seed = 1; seed <= OperationRuns; ++seed) {
            Trial trial(protocol, seed);
            const NodeId before = trial.ensemble.leader();
            const std::string all = listOf(trial.ensemble.simulator.membership().allMembers());
            trial.ensemble.execute("freeze " + all);
            trial.work(8s);
            trial.ensemble.execute("thaw " + all);
            trial.work(15s);

            const std::vector<Symptom> outages = outagesOf(trial);
            const bool isRight = outages.size() == 1 && outages.front().node == before &&
                                 outages.front().as<Outage>()->nextLeader == trial.ensemble.leader();
            QVERIFY2(isRight, reportOf(trial, seed));
        }
    }

    void cutOfTheLastLinkLeavesNoQuorum_data() { test::addProtocolRows(); }
    void cutOfTheLastLinkLeavesNoQuorum() {
        QFETCH(Protocol, protocol);
        for (std::uint64_t seed = 1; seed <= OperationRuns; ++seed) {
            Trial trial(protocol, seed);
            const NodeId leader = trial.ensemble.leader();
            const std::vector<NodeId> followers =
                trial.ensemble.simulator.membership().voters.without(NodeSet::of(leader)).nodes();
            for (const NodeId server : std::span(followers).first(followers.size() / 2))
                trial.ensemble.execute(fmt::format("kill {}", server));
            trial.work(5s);

            const VirtualTime cutAt = trial.ensemble.simulator.now();
            trial.ensemble.execute(fmt::format("cut {}<->all", followers.back()));
            trial.work(12s);
            const VirtualTime healedAt = trial.ensemble.simulator.now();
            trial.ensemble.execute("heal all");
            trial.work(15s);

            // Nothing shows a cut until the next heartbeat.
            const VirtualTime tick = trial.ensemble.simulator.ensembleSettings().timeLimits.tick;
            const std::vector<Symptom> outages = outagesOf(trial);
            const bool isRight = outages.size() == 1 && outages.front().as<Outage>()->lacksQuorum &&
                                 outages.front().start <= cutAt + tick && outages.front().end >= healedAt;
            QVERIFY2(isRight, reportOf(trial, seed));
        }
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
