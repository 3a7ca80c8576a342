// Tests the incidents that tst_blind_diagnosis does not stage, their grouping, and the stored form of symptoms.
#include <QTest>

#include "engine/analysis/incidents/symptom_codec.h"
#include "engine/analysis/incidents/symptom_detector.h"
#include "engine/base/phrases.h"
#include "tests/engine/analysis/incidents/diagnosed_ensemble.h"
#include "tests/support/scripted_ensemble.h"

namespace tst_incidents {

using namespace qs;
using namespace qs::analysis;

namespace {

/// Three ZAB servers, of which server 3 leads. The client "ann" has created /a.
struct Ensemble : test::DiagnosedEnsemble {
    explicit Ensemble(const simulator::SimulatorConfig& config = {}) : DiagnosedEnsemble(config, View::Whole) {
        pass(3000);
        run("client ann at all");
        run("client ann: create /a x");
        pass(1000);
    }

    void write(int count, int pauseMs, const std::string& request = "set /a y") {
        for (int i = 0; i < count; ++i) {
            run("client ann: " + request);
            pass(pauseMs);
        }
    }
    Incident onlyIncident() {
        const std::vector<Incident> all = incidents();
        if (all.size() != 1) qFatal("expected one incident:\n%s", test::describe(all).c_str());
        return all.front();
    }
};

/// Hand-written records of two servers, for what the simulator's clients never do.
struct Script : test::ScriptedEnsemble {
    Script() {
        settings.membership = Membership::ofSize(2, 0);
        settings.timeLimits.tick = VirtualTime::ofMs(100'000'000);  // The script has no heartbeats.
    }

    SessionId openSession(std::int64_t processId) {
        const ConnectionId connection{++count};
        const SessionId session{count};
        record(Leader, trace::ClientConnected{connection, true});
        const command::NameClient name{connection, fmt::format("worker-{}", count), processId, "worker.py"};
        record({}, trace::CommandIssued{trace::CommandSource::ExternalClient, text(command::format(name))});
        record(Leader, trace::SessionOpened{connection, session, 4000, false});
        return session;
    }
    void refuse(const Text& reason) {
        record(Leader, trace::ClientConnected{ConnectionId{++count}, true});
        record(Leader, trace::ClientDisconnected{ConnectionId{count}, {}, phraseText(reason)});
        pass(500);
    }
    std::vector<Incident> incidents() {
        pass(2000);
        recorder.append(takeBatch());
        recording.header().settings = settings;
        QS_CHECK(log.read(recording).ok());
        return log.incidents();
    }

    std::uint32_t count = 100;
    trace::EnsembleSettings settings;
    trace::Recording recording{{}, [] { return trace::makeMemoryFile(); }, UINT64_MAX};
    trace::Recorder recorder{recording};
    IncidentLog log;
};

/// The timers of Raft reveal even a short stall of a server that does not lead.
simulator::SimulatorConfig raftConfig() {
    simulator::SimulatorConfig out;
    out.protocol = Protocol::Raft;
    return out;
}

std::vector<CauseKind> causesOfNoQuorum(const std::vector<Incident>& incidents) {
    std::vector<CauseKind> out;
    for (const Incident& incident : incidents) {
        if (incident.kind() != IncidentKind::NoQuorum) continue;
        for (const Cause& cause : incident.mainEffect().causes)
            out.push_back(cause.kind);
    }
    return out;
}

/// Copies a recording through the bytes of its file.
trace::Recording reopen(const trace::Recording& recording) {
    std::string bytes;
    const std::vector<trace::FileRange> contents = recording.contents().value();
    for (const trace::FileRange& range : contents)
        bytes += *range.file->read(range.offset, range.size);
    return trace::Recording::open({trace::makeMemoryFile(bytes)}, {}).value();
}

/// Records a leader's crash and a slow disk in short segments. `store` returns the symptoms for each batch.
trace::Recording recordFaults(const std::function<std::optional<std::string>(std::string)>& store) {
    simulator::Simulator simulator({});
    trace::Recording out(
        {simulator.ensembleSettings()}, [] { return trace::makeMemoryFile(); }, UINT64_MAX);
    trace::Recorder recorder(out, 500);
    SymptomDetector detector(simulator.ensembleSettings());
    const std::map<int, const char*> commands{{30, "client ann at all"},    {31, "client ann: create /a"},
                                              {50, "kill leader"},          {90, "restart all"},
                                              {500, "disk all slow 600ms"}, {560, "disk all ok"}};
    for (int step = 0; step < 700; ++step) {
        const char* text = commands.contains(step) ? commands.at(step) : "client ann: set /a x";
        (void)simulator.execute(command::parse(text).value(), trace::CommandSource::User);
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(100));

        trace::Batch batch = simulator.takeBatch();
        for (const trace::Record& record : batch.records)
            detector.apply(record, simulator.tables());
        detector.advance(batch.endTime, simulator.tables());
        batch.symptoms = store(encodeObservations(detector.take()));
        recorder.append(batch);
        out.flush();
    }
    return out;
}

std::string describeAll(trace::Recording recording) {
    IncidentLog log;
    QS_CHECK(log.read(recording).ok());
    std::string out = test::describe(log.incidents());
    for (const Incident& incident : log.incidents())
        out += incident.id + '\n';
    return out + encodeObservations({.samples = log.samples()});
}

}  // namespace

class TstIncidents : public QObject {
    Q_OBJECT
private slots:
    void groupsConsequencesUnderTheirCause() {
        Ensemble e;
        e.run("client bob at 3");
        e.run("client bob: create -e /lock");
        e.pass(500);
        e.run("freeze 3");
        e.write(90, 100);
        e.run("thaw 3");
        e.pass(5000);

        const Incident incident = e.onlyIncident();
        QVERIFY(incident.kind() == IncidentKind::LeaderChanged && !incident.isOngoing());
        std::set<IncidentKind> kinds;
        for (const Effect& effect : incident.effects)
            kinds.insert(kindOf(effect));
        QVERIFY(kinds.contains(IncidentKind::SessionExpired) && kinds.contains(IncidentKind::ServerBehind));

        QCOMPARE(incident.injectedFaults.size(), std::size_t{1});
        QCOMPARE(incident.injectedFaults.front().as<FaultCommand>()->command, std::string("freeze 3"));
    }

    void oldFaultContributesButStaysSeparate() {
        Ensemble e;
        e.run("kill 1");
        e.pass(20'000);
        e.run("kill 2");
        e.pass(5000);

        const std::vector<Incident> incidents = e.incidents();
        QCOMPARE(incidents.size(), std::size_t{2});
        QVERIFY(incidents[0].kind() == IncidentKind::ServerBehind);
        QVERIFY(incidents[1].kind() == IncidentKind::NoQuorum && incidents[1].isOngoing());
        QCOMPARE(incidents[1].mainEffect().causes.size(), std::size_t{2});
    }

    void idStaysWhileTheIncidentGrows() {
        Ensemble e;
        e.run("kill 3");
        e.pass(100);
        const std::string id = e.onlyIncident().id;
        e.write(30, 100);
        e.run("restart 3");
        e.pass(3000);
        QCOMPARE(e.onlyIncident().id, id);
    }

    void fsyncThatHasNotEndedIsAlreadyTheCause() {
        for (const char* disks : {"all", "leader"}) {
            Ensemble e;
            e.run(fmt::format("disk {} hold", disks));
            e.write(1, 12'000);

            const Cause cause = e.incidents().at(0).mainEffect().causes.at(0);
            QVERIFY(cause.kind == CauseKind::SlowDisk && cause.end.isNever());
            QVERIFY(cause.longest > VirtualTime::ofMs(11'000));
        }
    }

    void saysHowAFollowerCaughtUp() {
        for (const auto& [writes, expected] : {std::pair(7, CatchUp::Diff), std::pair(30, CatchUp::Snapshot)}) {
            simulator::SimulatorConfig config;
            config.commitLogCount = 20;
            Ensemble e(config);
            e.run("stop 2");
            e.write(writes, 100);
            e.run("restart 2");
            e.pass(3000);

            const Lag lag = *e.onlyIncident().mainEffect().symptom.as<Lag>();
            QVERIFY(lag.catchUp == expected);
            if (expected == CatchUp::Diff) QCOMPARE(lag.missedTxns, 7U);
        }
    }

    void resumedLeaderHasOneLagThatEndsWithItsRejoin() {
        for (int pauseMs = 9000; pauseMs < 9250; pauseMs += 10) {
            Ensemble e;
            e.run("freeze 3");
            e.pass(pauseMs);
            e.run("thaw 3");
            e.pass(5000);

            const Incident incident = e.onlyIncident();
            for (const Effect& effect : incident.effects)
                QVERIFY(!effect.symptom.as<Lag>() || effect.symptom.as<Lag>()->catchUp != CatchUp::Backlog);
        }
    }

    void namesEverySlowLinkThatAWriteNeeds() {
        Ensemble e;
        e.run("delay leader<->followers 300ms");
        e.write(4, 1500);
        QCOMPARE(e.onlyIncident().mainEffect().causes.size(), std::size_t{4});
    }

    void mentionsOnlyFaultsThatFitTheCause() {
        Ensemble e;
        e.run("disk 2 slow 20ms");
        e.run("freeze client ann");
        e.pass(9000);

        const std::vector<Symptom> mentioned = e.onlyIncident().injectedFaults;
        QCOMPARE(mentioned.size(), std::size_t{1});
        QCOMPARE(mentioned.front().as<FaultCommand>()->command, std::string("freeze client ann"));
    }

    void stoppingTheWholeClusterIsNoIncident() {
        Ensemble e;
        for (const char* command : {"stop 3", "stop 1", "stop 2"}) {
            e.run(command);
            e.pass(300);
        }
        QCOMPARE(test::describe(e.incidents()), std::string());
    }

    void stoppingServersOneByOneLosesTheQuorum() {
        Ensemble e;
        e.run("stop 1,2");
        e.pass(3000);
        e.run("stop 3");
        QVERIFY(e.onlyIncident().kind() == IncidentKind::NoQuorum);

        e.pass(60'000);
        QVERIFY(e.onlyIncident().kind() == IncidentKind::NoQuorum && e.onlyIncident().isOngoing());
    }

    void endedStallDoesNotExplainLostQuorum() {
        Ensemble e(raftConfig());
        e.run("freeze followers");
        e.pass(700);
        e.run("thaw all");
        e.pass(200);
        e.run("kill followers");
        e.pass(20'000);
        QCOMPARE(causesOfNoQuorum(e.incidents()), (std::vector{CauseKind::Crashed, CauseKind::Crashed}));
    }

    void stallOfTheSurvivorDoesNotExplainLostQuorum() {
        Ensemble e(raftConfig());
        e.run("kill 1,2");
        e.pass(30'000);
        e.run("freeze 3");
        e.pass(6000);
        e.run("thaw 3");
        e.pass(30'000);
        QCOMPARE(causesOfNoQuorum(e.incidents()), (std::vector{CauseKind::Crashed, CauseKind::Crashed}));
    }

    void crashedServerIsNotRestartedByAShutdown() {
        Ensemble e;
        e.run("kill 1");
        e.pass(20'000);
        e.run("stop 2,3");
        QVERIFY(e.onlyIncident().mainEffect().causes.front().end.isNever());
    }

    void exhaustedEpochExplainsTheElection() {
        simulator::SimulatorConfig config;
        config.zxidCounterAtEpochStart = UINT32_MAX - 20;
        Ensemble e(config);
        e.write(25, 100);
        e.pass(3000);
        QVERIFY(e.onlyIncident().mainEffect().causes.front().kind == CauseKind::EpochExhausted);
    }

    void tellsALateClientFromOneThatLeft() {
        Ensemble e;
        e.run("drop client ann");
        e.run("freeze client ann");
        e.pass(9000);
        QVERIFY(e.onlyIncident().mainEffect().causes.front().kind == CauseKind::ClientLeft);

        e.run("thaw client ann");
        e.pass(3000);
        const Incident incident = e.onlyIncident();
        QVERIFY(incident.mainEffect().causes.front().kind == CauseKind::ClientLate);
        QCOMPARE(incident.mainEffect().symptom.as<Expiry>()->client.name, std::string("ann"));
    }

    void blamesTheQueueOrTheSizeForABusyCluster() {
        for (const bool isLarge : {false, true}) {
            simulator::SimulatorConfig config;
            config.bandwidth = isLarge ? 20'000'000 : 300'000;
            config.latency = VirtualTime{200};
            Ensemble e(config);
            e.write(isLarge ? 300 : 6000, 0, "set /a " + std::string(isLarge ? 90'000 : 20, 'x'));
            e.pass(10'000);

            const std::vector<Cause> causes = e.incidents().at(0).mainEffect().causes;
            const CauseKind expected = isLarge ? CauseKind::LargeWrites : CauseKind::Queue;
            QVERIFY2(causes.at(0).kind == expected || causes.at(0).alternative == expected,
                     test::describe(e.incidents()).c_str());
        }
    }

    void herdNeedsManySessions() {
        for (const std::uint64_t count : {MinHerdSize - 1, 2 * MinHerdSize}) {
            Ensemble e;
            for (std::uint64_t i = 0; i < count; ++i) {
                e.run(fmt::format("client w{} at {}", i, i % 3 + 1));
                e.run(fmt::format("client w{}: ls -w /a", i));
            }
            e.pass(1000);
            QCOMPARE(e.incidents().size(), std::size_t{0});
            QCOMPARE(e.log.samples().back().watchCount, count);

            e.write(1, 2000, "create /a/job");
            QCOMPARE(e.incidents().size(), std::size_t{count >= MinHerdSize});
            QCOMPARE(e.log.samples().back().watchCount, 0U);
            if (count < MinHerdSize) continue;

            const Herd herd = *e.onlyIncident().mainEffect().symptom.as<Herd>();
            QCOMPARE(herd.path, std::string("/a"));
            QCOMPARE(herd.sessionCount, count);
            QCOMPARE(herd.writer.name, std::string("ann"));
        }
    }

    void growthNamesTheProcessThatKeepsAdding() {
        Script script;
        for (int i = 0; i < 40; ++i)
            script.openSession(11);  // A pool that opens all of its sessions at once.
        for (int i = 0; i < 20; ++i) {
            script.openSession(22);
            script.pass(2000);
        }

        const std::vector<Incident> incidents = script.incidents();
        QCOMPARE(incidents.size(), std::size_t{1});
        const Growth growth = *incidents.front().mainEffect().symptom.as<Growth>();
        QCOMPARE(growth.client.processId, 22);
        QCOMPARE(growth.total, 20U);
    }

    void incidentsThatBeginTogetherHaveTheirOwnIds() {
        Script script;
        for (int i = 0; i < 20; ++i) {
            script.openSession(11);
            script.openSession(22);
            script.pass(1000);
        }

        const std::vector<Incident> incidents = script.incidents();
        QCOMPARE(incidents.size(), std::size_t{2});
        QVERIFY(incidents.front().id != incidents.back().id);
    }

    void znodesGrowOnlyWithoutAConsumer() {
        for (const bool hasConsumer : {true, false}) {
            Script script;
            const SessionId producer = script.openSession(11);
            const SessionId consumer = script.openSession(22);
            for (int i = 0; i < 1500; ++i) {
                const std::string path = fmt::format("/job-{}", i);
                script.create(path, {}, tree::ZnodeKind::Persistent, producer);
                if (hasConsumer) script.apply(tree::DeleteTxn{path}, consumer);
                script.pass(10);
            }
            QCOMPARE(script.incidents().size(), std::size_t{!hasConsumer});
        }
    }

    void refusalsCountOnlyIfRepeatedAndTheClientsFault() {
        Script script;
        script.create("/a");
        for (int i = 0; i < 5; ++i)
            script.refuse(makeText<Phrase::ClientIsAhead>(Zxid::of(Epoch{1}, 1)));
        for (int i = 0; i < 2; ++i)
            script.refuse(makeText<Phrase::ClientIsAhead>(Zxid::of(Epoch{7}, 1)));
        QCOMPARE(script.incidents().size(), std::size_t{0});

        script.refuse(makeText<Phrase::ClientIsAhead>(Zxid::of(Epoch{7}, 1)));
        QVERIFY(script.incidents().at(0).mainEffect().symptom.as<Refusals>()->reason == RefusalReason::ForeignZxid);
    }

    void gapIsListedAndIsNoStall() {
        Script script;
        script.settings.timeLimits = {};
        for (const bool isOn : {true, false}) {
            for (const NodeId node : {Script::Leader, Script::Follower})
                script.record(node, trace::TraceGap{isOn});
            if (isOn) script.pass(60'000);
        }
        script.recorder.append(script.takeBatch());
        script.recording.header().settings = script.settings;
        QVERIFY(script.log.read(script.recording).ok());

        const std::vector<Incident> incidents = script.log.incidents();
        QCOMPARE(incidents.size(), std::size_t{1});
        QVERIFY(incidents.front().kind() == IncidentKind::Gap);
    }

    void electionInAGapHasNoRecordedCause() {
        Script script;
        script.record(Script::Leader, trace::TraceGap{true});
        script.pass(5000);
        script.record(
            Script::Follower,
            trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, Script::Follower, Epoch{2}, {}});
        script.record(Script::Leader, trace::TraceGap{false});

        const std::vector<Incident> incidents = script.incidents();
        QVERIFY(incidents.at(1).kind() == IncidentKind::LeaderChanged && incidents.at(1).mainEffect().isInGap);
    }

    void clockTimesFollowAJump() {
        Script script;
        script.recording.header().startUnixMs = 1'000'000;
        script.pass(5000);
        script.record({}, trace::WallClockChanged{9'000'000});
        script.incidents();

        const WallClock& clock = script.log.wallClock();
        QCOMPARE(clock.toUnixMs(VirtualTime::ofMs(4000)), 1'004'000);
        QCOMPARE(clock.toUnixMs(VirtualTime::ofMs(6000)), 9'006'000);
        QCOMPARE(clock.fromUnixMs(1'004'000).ms(), 4000);
        QCOMPARE(clock.fromUnixMs(5'000'000).ms(), 5000);
        QCOMPARE(clock.fromUnixMs(9'006'000).ms(), 6000);
    }

    void storedSymptomsEqualThoseOfTheRecords() {
        const std::string expected = describeAll(reopen(recordFaults([](auto) { return std::nullopt; })));
        QVERIFY(expected.starts_with("leader-changed 3"));
        QVERIFY(expected.find("slow-disk") != std::string::npos);
        QVERIFY(describeAll(reopen(recordFaults([](std::string bytes) { return bytes; }))) == expected);

        // The stored symptoms are really used, unless they are from another version or malformed.
        QCOMPARE(describeAll(reopen(recordFaults([](auto) { return std::string(); }))), std::string());
        const auto ofOtherVersion = [](std::string bytes) {
            return bytes.empty() ? bytes : bytes.replace(0, 1, "\xEE");
        };
        QVERIFY(describeAll(reopen(recordFaults(ofOtherVersion))) == expected);
    }

    void historyThatHasDroppedItsBeginningKeepsLaterIncidents() {
        for (const bool isStored : {true, false}) {
            trace::Recording whole =
                recordFaults([&](std::string bytes) { return isStored ? std::optional(bytes) : std::nullopt; });
            std::string bytes = trace::encodeRecordingHeader(whole.header());
            for (std::size_t i = whole.segmentAt(VirtualTime::ofMs(45'000)); i <= whole.lastSegment(); ++i)
                bytes += trace::encodeBlock(*whole.segment(i).value()).value();
            trace::Recording tail = trace::Recording::open({trace::makeMemoryFile(bytes)}, {}).value();

            IncidentLog log;
            QVERIFY(log.read(tail).ok());
            QVERIFY(log.startTime() > VirtualTime::ofMs(30'000));
            QCOMPARE(log.incidents().size(), std::size_t{1});
            QVERIFY(log.incidents().front().mainEffect().causes.front().kind == CauseKind::SlowDisk);
        }
    }

    void rejectsSymptomsThatTheTextsCannotDescribe() {
        const auto decodes = [](Symptom::Detail detail) {
            const Symptom symptom{.id = 1, .node = NodeId{1}, .end = {}, .detail = std::move(detail)};
            return decodeObservations(encodeObservations({.symptoms = {symptom}})).has_value();
        };
        QVERIFY(decodes(Lag{}));
        QVERIFY(!decodes(Lag{.catchUp = CatchUp{99}}));
        QVERIFY(!decodes(Growth{.resource = Resource{99}}));
        QVERIFY(!decodes(Refusals{.reason = RefusalReason{99}}));
        QVERIFY(!decodes(SlowDisk{.longest = VirtualTime::never()}));
        QVERIFY(!decodes(SlowRequests{.slowest = {.server = NodeId{1}}, .bottleneck = {.kind = StepKind::Fsync}}));
    }

    void damagedSymptomsNeverCrash() {
        std::string bytes;
        recordFaults([&bytes](const std::string& part) {
            bytes += part;
            return part;
        });
        bytes = encodeObservations({.symptoms = decodeObservations(bytes).value().symptoms});

        trace::EnsembleSettings settings{.membership = Membership::ofSize(3, 0)};
        for (std::size_t at = 0; at < bytes.size(); at += 3) {
            for (const char value : {'\0', '\x09', '\xFF'}) {
                std::string damaged = bytes;
                damaged[at] = value;
                if (const auto decoded = decodeObservations(damaged))
                    findIncidents(decoded->symptoms, settings, VirtualTime::ofMs(70'000));
            }
        }
    }
};

QTEST_APPLESS_MAIN(TstIncidents)

}  // namespace tst_incidents

#include "tst_incidents.moc"
