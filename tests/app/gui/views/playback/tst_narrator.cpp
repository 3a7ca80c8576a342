// Checks that every caption matches the cluster state at its record, for all scenarios in resources/ and tests/. Also
// tests the narrator's text and its navigation between captions.
#include <QAction>
#include <QDir>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTest>
#include <QWidget>
#include <functional>

#include "app/gui/views/playback/caption_controller.h"
#include "app/model/text/caption_text.h"
#include "engine/base/phrases.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "engine/simulation/simulator/simulator.h"
#include "tests/support/batches.h"
#include "tests/support/recording_sink.h"
#include "tests/support/simulator_fixture.h"
#include "tests/support/timers.h"

namespace tst_narrator {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

constexpr int TimeoutMs = 60'000;

/// Waits until no refresh is pending and the next one would be immediate.
void waitForRefresh(const CaptionController& narrator) {
    QTRY_VERIFY_WITH_TIMEOUT(!test::timerOf(narrator, "captionTimer").isActive(), TimeoutMs);
}

const ProposalState* proposalOf(trace::TxnRef txn, const ClusterState& state) {
    for (const ProposalState& p : state.zab().proposals()) {
        if (p.txn == txn) return &p;
    }
    return nullptr;
}

bool all(NodeSet nodes, const ClusterState& state, const std::function<bool(const NodeState&)>& holds) {
    const std::vector<NodeId> ids = nodes.nodes();
    return std::all_of(ids.begin(), ids.end(), [&](NodeId id) { return holds(state.node(id)); });
}

/// Returns true if caption `c` matches `p`, the cluster state immediately after the caption's record.
bool holds(const Caption& c, const ClusterState& p, const Membership& membership) {
    const NodeState* node = c.node ? &p.node(c.node) : nullptr;
    const auto cut = [&](const Link& link) { return p.cutLinks().contains(link); };
    switch (c.kind) {
        case CaptionKind::ElectionStarted:
            return all(c.nodes, p, [](const NodeState& n) { return n.isAlive && n.role == trace::Role::Looking; });
        case CaptionKind::VotesChanged:
            return all(c.nodes, p, [&](const NodeState& n) { return n.zab.vote.leader == c.otherNode; });
        case CaptionKind::LeaderElected:
            return node->role == trace::Role::Leading && !node->isServing;
        case CaptionKind::EpochEstablished:
            return c.hasQuorum == membership.isQuorum(c.nodes) && node->role == trace::Role::Leading;
        case CaptionKind::LearnersJoined:
            return all(c.nodes, p, [&](const NodeState& n) { return n.isServing && n.leader == c.otherNode; });
        case CaptionKind::FirstProposal:
        case CaptionKind::ProposalWithoutQuorum: {
            const bool linked = membership.isQuorum(reachableVoters(c.node, p));
            if (linked != (c.kind == CaptionKind::FirstProposal)) return false;
            if (p.slotLog()) return c.event<trace::SlotProposed>().slot > p.slotLog()->node(c.node).lastExecutedSlot;
            const ProposalState* proposal = proposalOf(std::get<trace::Proposed>(c.record.event).txn, p);
            return proposal && !proposal->isCommitted;
        }
        case CaptionKind::Committed:
        case CaptionKind::SessionClosed: {
            if (p.slotLog())
                return p.slotLog()->node(c.node).lastExecutedSlot == c.event<trace::Committed>().zxid.value;
            const ProposalState* proposal = proposalOf(std::get<trace::Committed>(c.record.event).txn, p);
            return proposal && proposal->isCommitted && c.hasQuorum == membership.isQuorum(c.nodes);
        }
        case CaptionKind::SessionExpired:
            return node->role == trace::Role::Leading;
        case CaptionKind::Killed:
            return !node->isAlive;
        case CaptionKind::Restarted:
            return node->isAlive && !node->isServing;
        case CaptionKind::Frozen:
            return node->isFrozen;
        case CaptionKind::Thawed:
            return !node->isFrozen;
        case CaptionKind::LinksCut:
            return std::all_of(c.links.begin(), c.links.end(), cut);
        case CaptionKind::LinksHealed:
            return std::none_of(c.links.begin(), c.links.end(), cut) && c.hasQuorum == p.cutLinks().empty();
        case CaptionKind::FaultInjected: {
            const auto& fault = c.event<trace::FaultChanged>();
            return p.faults().has(fault.kind, fault.from, fault.to);
        }
        default:
            return true;
    }
}

/// Returns the reason that the replica recorded in the trace for starting an election. Returns StepDownReason::Unknown
/// if it recorded no reason, or one that captions do not describe.
StepDownReason notedReason(const Caption& c, const TraceIndex& index) {
    static const std::map<Phrase, StepDownReason> Known{
        {Phrase::LeaderTimedOut, StepDownReason::LeaderTimeout},
        {Phrase::LeaderConnectionLost, StepDownReason::ConnectionLost},
        {Phrase::NoQuorumWithinSyncLimit, StepDownReason::QuorumLost},
        {Phrase::NoQuorumWithinInitLimit, StepDownReason::NoFollowers},
        {Phrase::NotSynchronized, StepDownReason::SyncTimeout},
        {Phrase::LeaderUnreachable, StepDownReason::ConnectionRefused},
        {Phrase::CounterExhausted, StepDownReason::ZxidRollover},
    };
    for (std::uint64_t seq = c.record.seq - 1; seq > c.record.cause; --seq) {
        const trace::Record& r = index.records().at(seq);
        const auto* note = trace::as<trace::Notice>(r);
        if (!note || r.node != c.record.node || r.cause != c.record.cause) continue;
        const auto it = Known.find(index.tables().translatableText(note->text).phrase);
        return it == Known.end() ? StepDownReason::Unknown : it->second;
    }
    return StepDownReason::Unknown;
}

/// Returns true if the caption gives the reason that the replica recorded. The caption may omit the reason if the
/// connection broke while the replica was handling a message.
bool reasonHolds(const Caption& c, const TraceIndex& index) {
    if (index.shownState().slotLog()) {  // A Multi-Paxos replica records no reason.
        const auto* fired =
            trace::as<trace::TimerFired>(index.records().at(std::max<std::uint64_t>(c.record.cause, 1)));
        if (c.reason == StepDownReason::ConnectionLost) return !index.node(c.otherNode).isAlive;
        if (c.reason == StepDownReason::LeaderTimeout) return fired && fired->timer == TimerKind::Election;
        return c.reason ==
               (c.previousRole == trace::Role::Leading ? StepDownReason::QuorumLost : StepDownReason::Unknown);
    }
    const StepDownReason noted = notedReason(c, index);
    if (c.reason == noted) return true;
    const bool inPacket = c.record.cause != 0 && trace::as<trace::MessageReceived>(index.records().at(c.record.cause));
    return c.reason == StepDownReason::Unknown && noted == StepDownReason::ConnectionLost && inPacket;
}

/// A narrator over a run in which node 1 is killed at 1 s and restarted at 11 s.
struct Fixture {
    Run run{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
    RecordingSink sink;
    LiveStatus live;
    test::Batches b;
    std::unique_ptr<CaptionController> narrator;

    Fixture() {
        for (int node = 1; node <= 3; ++node)
            b.add({}, node, trace::NodeStarted{1});
        b.add(VirtualTime::ofMs(1000), 1, trace::NodeKilled{1});
        b.add(VirtualTime::ofMs(11'000), 1, trace::NodeStarted{2});
        b.add(VirtualTime::ofMs(20'000), 2, trace::TimerFired{});
        run.append(b.take());
        narrator = std::make_unique<CaptionController>(ViewContext{run, sink, live});
        QObject::connect(&run.viewState, &ViewState::cursorChanged, &run.index, [this] {
            if (run.viewState.cursor()) {
                run.index.seekToRecord(run.viewState.cursor()->recordSeq);
            } else {
                run.index.goLive();
            }
        });
    }
    QString captionText() const {
        const CaptionController::CaptionParts& text = narrator->captionText();
        return text.title + u' ' + text.description + u' ' + text.explanation;
    }
};

}  // namespace

class TstNarrator : public QObject {
    Q_OBJECT

private slots:
    void captionsMatchStateInEveryScenario_data() {
        QTest::addColumn<QString>("file");
        const QString source = QStringLiteral(QS_SOURCE_DIR);
        for (const QString& folder : {source + u"/resources/scenarios"_s, source + u"/tests/scenarios"_s}) {
            for (const QString& name : QDir(folder).entryList({u"*.scenario"_s}, QDir::Files, QDir::Name))
                QTest::newRow(qPrintable(QFileInfo(name).completeBaseName())) << folder + u'/' + name;
        }
    }
    void captionsMatchStateInEveryScenario() {
        QFETCH(QString, file);
        QFile in(file);
        QVERIFY(in.open(QIODevice::ReadOnly));
        const auto parsed = scenario::parse(in.readAll().toStdString(), file.toStdString());
        QVERIFY(parsed.ok());
        if (parsed->config.protocol == Protocol::Eventual) QSKIP("the GUI does not play AP store scenarios");
        static const QRegularExpression Unfilled(u"%[0-9n]"_s);
        for (const scenario::Scenario& branch : scenario::expandBranches(*parsed)) {
            scenario::ScenarioRunner runner(branch);
            runner.run();
            TraceIndex index(runner.simulator().ensembleSettings());
            index.append(runner.takeBatch());
            const auto& captions = index.captions().captions();
            QVERIFY(captions.size() >= 4);
            std::uint64_t previous = 0;
            for (const Caption& caption : captions) {
                QVERIFY(caption.record.seq > previous);
                previous = caption.record.seq;
                index.seekToRecord(previous);
                const CaptionText text = captionText(caption, index, {});
                const QString whole = text.title + u" | "_s + text.summary + u" | "_s + text.explanation;
                const QString context = u"#%1 at %2: %3"_s.arg(previous).arg(caption.record.at.ms()).arg(whole);
                QVERIFY2(holds(caption, index.shownState(), index.membership()), qPrintable(context));
                QVERIFY2(caption.kind != CaptionKind::ElectionStarted || reasonHolds(caption, index),
                         qPrintable(context));
                QVERIFY2(!text.title.isEmpty() && !text.summary.isEmpty(), qPrintable(context));
                QVERIFY2(!Unfilled.match(whole).hasMatch(), qPrintable(context));
            }
        }
    }

    void backAndForwardNavigateCaptions() {
        Fixture b;
        QVERIFY(b.captionText().contains(u"restarted"_s));
        QVERIFY(!b.narrator->goToLiveAction()->isEnabled());
        QSignalSpy next(&b.live, &LiveStatus::nextCaptionRequested);
        b.narrator->forwardAction()->trigger();  // when live, Forward runs to the next caption
        QCOMPARE(next.size(), 1);
        b.live.setCapabilities({});
        QVERIFY(!b.narrator->forwardAction()->isEnabled());
        b.live.setCapabilities(SimulatorCapabilities);
        b.narrator->backAction()->trigger();
        QVERIFY(b.captionText().contains(u"crashed"_s));
        QVERIFY(!b.run.index.isLive());
        QVERIFY(!b.run.index.node(NodeId{1}).isAlive);
        QCOMPARE(b.run.viewState.selectedRecord(), quint64(4));
        QVERIFY(!b.narrator->backAction()->isEnabled());
        b.narrator->forwardAction()->trigger();
        QVERIFY(b.captionText().contains(u"restarted"_s));
        QVERIFY(!b.run.index.isLive());
        b.narrator->forwardAction()->trigger();
        QVERIFY(b.run.index.isLive());
        b.narrator->backAction()->trigger();
        b.narrator->goToLiveAction()->trigger();
        QVERIFY(b.run.index.isLive());
    }

    void showsCaptionAtCursor() {
        Fixture b;
        b.run.viewState.setCursor(Cursor{VirtualTime::ofMs(1000), 4});
        QVERIFY(b.captionText().contains(u"crashed"_s));
        b.run.viewState.setCursor(Cursor{VirtualTime{}, 1});
        QVERIFY(b.captionText().contains(u"Nothing has happened"_s));
    }

    void showsNarrationAboveEvents() {
        Fixture b;
        trace::Batch narration;
        narration.endTime = VirtualTime::ofMs(20'500);
        narration.narrations.push_back({narration.endTime, 6, {"Who <leads> now?"}});
        b.run.append(narration);
        QTRY_VERIFY(b.captionText().contains(u"Who <leads> now?"_s));
        QVERIFY(b.captionText().contains(u"restarted"_s));
        b.narrator->backAction()->trigger();
        QVERIFY(b.captionText().contains(u"restarted"_s));
        QVERIFY(!b.captionText().contains(u"now?"_s));
        b.narrator->forwardAction()->trigger();
        QVERIFY(b.captionText().contains(u"now?"_s));
        b.run.viewState.setCursor({});
        // The node freezes without a user command, so the narration stays and the event appears below it.
        b.b.add(VirtualTime::ofMs(40'000), 2, trace::FaultChanged{FaultKind::Frozen, true, NodeId{2}});
        b.run.append(b.b.take());
        b.narrator->refreshNow();
        QVERIFY(b.narrator->captionText().description.contains(u"now?"_s));
        QVERIFY(b.narrator->captionText().explanation.contains(u"frozen"_s));
        b.b.add(VirtualTime::ofMs(41'000), 0, trace::CommandIssued{trace::CommandSource::User, {}});
        b.run.append(b.b.take());
        b.narrator->refreshNow();
        QVERIFY(!b.captionText().contains(u"now?"_s));
    }

    void showsViolationFromItsRecordOnward() {
        Fixture b;
        trace::Batch found;
        found.endTime = VirtualTime::ofMs(20'500);
        found.violations.push_back({"Z-01", 5, "two leaders in one epoch"});
        b.run.append(found);
        b.narrator->refreshNow();
        QVERIFY(b.narrator->captionText().explanation.contains(u"two leaders"_s));
        b.run.viewState.setCursor(Cursor{VirtualTime::ofMs(1000), 4});
        QVERIFY(!b.narrator->captionText().explanation.contains(u"two leaders"_s));
    }

    void showsNewCaptionsWhileLive() {
        Fixture b;
        b.b.add(VirtualTime::ofMs(30'000), 2, trace::FaultChanged{FaultKind::Frozen, true, NodeId{2}});
        b.run.append(b.b.take());
        QTRY_VERIFY_WITH_TIMEOUT(b.captionText().contains(u"frozen"_s), TimeoutMs);
    }

    void captionNeverLagsBehindTheView() {
        Fixture b;
        b.b.add(VirtualTime::ofMs(30'000), 2, trace::FaultChanged{FaultKind::Frozen, true, NodeId{2}});
        b.run.append(b.b.take());
        QTRY_VERIFY_WITH_TIMEOUT(b.captionText().contains(u"frozen"_s), TimeoutMs);
        waitForRefresh(*b.narrator);
        b.b.add(VirtualTime::ofMs(31'000), 3, trace::NodeKilled{1});
        b.run.append(b.b.take());
        QVERIFY2(b.captionText().contains(u"crashed"_s), qPrintable(b.captionText()));
    }

    /// Adopting a reported value is the key step in Paxos, so no earlier caption may delay it.
    void showsAdoptedValueImmediately() {
        simulator::SimulatorConfig config;
        config.protocol = Protocol::Paxos;
        simulator::Simulator simulator(config);
        Run run(simulator.ensembleSettings());
        RecordingSink sink;
        LiveStatus live;
        const CaptionController narrator(ViewContext{run, sink, live});
        const auto isAdoption = [](const trace::Record& r) {
            const auto* proposed = trace::as<trace::ValueProposed>(r);
            return proposed && proposed->reporter;
        };
        QVERIFY(simulator.execute(command::parse("propose P1 tea").value(), trace::CommandSource::User).ok());
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(3000));
        QVERIFY(simulator.execute(command::parse("propose P2 coffee").value(), trace::CommandSource::User).ok());
        run.append(simulator.takeBatch());
        QTRY_VERIFY(narrator.captionText().title.startsWith(u"P2 prepares"_s));
        for (bool found = false; !found;) {
            QVERIFY(simulator.nextEventAt());
            simulator.runUntil(*simulator.nextEventAt());
            const trace::Batch batch = simulator.takeBatch();
            found = std::ranges::any_of(batch.records, isAdoption);
            run.append(batch);
        }
        waitForRefresh(narrator);
        QCOMPARE(narrator.captionText().title, u"P2 must propose tea."_s);
    }

    /// Paxos lessons refer to the invariants as safety rules.
    void reportsPaxosViolationAsSafetyViolation() {
        simulator::SimulatorConfig config;
        config.protocol = Protocol::Paxos;
        config.variant = config.paxosSettings.rules.variant = ProtocolVariant::without({Rule::PaxosReportVote});
        simulator::Simulator simulator(config);
        Run run(simulator.ensembleSettings());
        RecordingSink sink;
        LiveStatus live;
        for (const char* commandText : {"propose P1 tea", "propose P2 coffee"}) {
            QVERIFY(simulator.execute(command::parse(commandText).value(), trace::CommandSource::User).ok());
            simulator.runUntil(simulator.now() + VirtualTime::ofMs(3000));
        }
        trace::Batch batch = simulator.takeBatch();
        batch.violations.push_back({"P-06", 1, "P2 proposes coffee"});
        run.append(batch);
        const CaptionController narrator(ViewContext{run, sink, live});
        const QString why = narrator.captionText().explanation;
        QVERIFY2(why.startsWith(u"Safety violated: "_s) && why.endsWith(u'.'), qPrintable(why));
    }

    /// A notice stays long enough to be read even if events follow immediately, and is then dismissed.
    void noticeStaysUntilNextEvent() {
        Fixture b;
        emit b.live.noticePosted(u"Saved: some file"_s);
        QCOMPARE(b.narrator->notice(), u"Saved: some file."_s);
        QVERIFY(b.captionText().contains(u"restarted"_s) && !b.captionText().contains(u"Saved"_s));
        b.b.add(VirtualTime::ofMs(30'000), 2, trace::FaultChanged{FaultKind::Frozen, true, NodeId{2}});
        b.run.append(b.b.take());
        b.narrator->refreshNow();
        QVERIFY(b.captionText().contains(u"frozen"_s));
        QVERIFY(b.narrator->notice().contains(u"Saved"_s));
        QTRY_VERIFY_WITH_TIMEOUT(b.narrator->notice().isEmpty(), TimeoutMs);
    }

    void noticeIsSentenceAndClearsOnNextAction() {
        const auto noticed = [](Fixture& b) {
            emit b.live.noticePosted(u"no messages are in flight"_s);
            return b.narrator->notice();
        };
        Fixture b;
        QCOMPARE(noticed(b), u"No messages are in flight."_s);
        b.live.setSpeedSetting(SpeedSettings{true, false, 1});
        QVERIFY(b.narrator->notice().isEmpty());
        noticed(b);
        QWidget window;
        QTest::keyClick(&window, Qt::Key_Escape);
        QVERIFY(b.narrator->notice().isEmpty());
        noticed(b);
        test::fireTimer(*b.narrator, "sameActionTimer");
        b.live.reportCommandResult(u"kill leader"_s, true, u"killed 3"_s);
        QVERIFY(b.narrator->notice().isEmpty());
        // If one of two commands submitted together is rejected, the other one's success must not hide the notice.
        noticed(b);
        b.live.reportCommandResult(u"heal all"_s, true, u"healed"_s);
        QVERIFY(!b.narrator->notice().isEmpty());
    }

    void whyJumpsToCause() {
        Fixture b;
        // The proposal of node 2 is the cause of its commit.
        const auto zxid = Zxid::of(Epoch{1}, 1);
        const auto txn = b.b.create(zxid, "/a");
        b.b.add(VirtualTime::ofMs(21'000), 2,
                trace::RoleChanged{trace::Role::Leading, trace::Phase::Broadcast, NodeId{2}, Epoch{1}, {}});
        const auto proposed = b.b.add(VirtualTime::ofMs(22'000), 2, trace::Proposed{txn, zxid});
        b.b.add(VirtualTime::ofMs(23'000), 2, trace::Committed{txn, zxid, 0}, proposed);
        b.run.append(b.b.take());
        b.narrator->refreshNow();
        QVERIFY2(b.narrator->goToCauseAction()->isEnabled(), qPrintable(b.captionText()));
        b.narrator->goToCauseAction()->trigger();
        QCOMPARE(b.run.viewState.selectedRecord(), quint64{proposed});
        QVERIFY(!b.narrator->goToCauseAction()->isEnabled());
    }

    /// Every causal chain in a partition ends at the command that caused it, or at node startup.
    void everyPartitionEventTracesBackToCommand() {
        simulator::SimulatorConfig config;
        config.voterCount = 7;
        simulator::Simulator simulator(config);
        Run run(simulator.ensembleSettings());
        RecordingSink sink;
        LiveStatus live;
        const auto runFor = [&](int millis) { simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis)); };
        const auto execute = [&](const char* text) {
            QVERIFY(simulator.execute(command::parse(text).value(), trace::CommandSource::User).ok());
        };
        runFor(3000);
        execute("client you at all");
        execute("client you: create /hello a");
        runFor(3000);
        execute("cut minority<->majority");
        runFor(15'000);
        execute("heal all");
        runFor(10'000);
        run.append(simulator.takeBatch());
        CaptionController narrator(ViewContext{run, sink, live});
        QObject::connect(&run.viewState, &ViewState::cursorChanged, &run.index, [&run] {
            if (run.viewState.cursor()) run.index.seekToRecord(run.viewState.cursor()->recordSeq);
        });
        int ends = 0;
        for (const Caption& caption : run.index.captions().captions()) {
            if (caption.record.at < VirtualTime::ofMs(3000)) continue;
            run.viewState.setCursor(Cursor{caption.record.at, caption.record.seq});
            const QString event = narrator.captionText().title;
            quint64 at = caption.record.seq;
            while (narrator.goToCauseAction()->isEnabled()) {
                narrator.goToCauseAction()->trigger();
                QVERIFY2(run.viewState.selectedRecord() < at, qPrintable(event));
                at = run.viewState.selectedRecord();
            }
            QVERIFY2(at != caption.record.seq, qPrintable(event));
            QVERIFY2(trace::as<trace::CommandIssued>(run.index.records().at(at)), qPrintable(event));
            QCOMPARE(narrator.captionText().title, u"Your command."_s);
            ++ends;
        }
        QVERIFY(ends > 10);
    }

    /// Stepping back to the "Node 3 proposes ..." caption shows the proposal in flight.
    void stepBackShowsMessagesSentByEvent() {
        SimulatorFixture bench;
        bench.executeCommand("client ada at 1");
        bench.pass(1000);
        bench.executeCommand("client ada: create /hello 1");
        bench.pass(3000);
        const CaptionLog& log = bench.index.captions();
        int captionCount = 0;
        for (const Caption& each : log.captions()) {
            const bool isCommitted = each.kind == CaptionKind::Committed;
            if (!isCommitted && each.kind != CaptionKind::FirstProposal) continue;
            ++captionCount;
            const Cursor moment = log.cursorFor(each);
            bench.index.seekToRecord(moment.recordSeq);
            QCOMPARE(log.captionAt(moment.recordSeq)->record.seq, each.record.seq);
            const MessageKind kind = isCommitted ? MessageKind::Commit : MessageKind::Proposal;
            const auto hasKind = [kind](const auto& flight) { return flight.second.message.kind == kind; };
            QCOMPARE(std::ranges::count_if(bench.index.inFlightMessages(), hasKind), 2);
        }
        QVERIFY(captionCount >= 2);
    }

    void describesUserCommands_data() {
        QTest::addColumn<QByteArray>("command");
        QTest::addColumn<QString>("title");
        QTest::addColumn<QString>("cause");
        QTest::newRow("isolate node") << QByteArray("cut 2<->all") << u"Node 2 is isolated from 1 and 3."_s
                                      << u"Your command. Node 2 is isolated from 1 and 3. Command: cut 2<->all"_s;
        QTest::newRow("client connects") << QByteArray("client ben at 2") << u"Client ben connected to node 2."_s
                                         << u"Your command. Client ben connected to node 2. Command: client ben at 2"_s;
        QTest::newRow("connection reset")
            << QByteArray("reset client amy") << u"Client amy was disconnected from node 1."_s
            << u"Your command. Client amy was disconnected from node 1. Command: reset client amy"_s;
        QTest::newRow("client frozen") << QByteArray("freeze client amy") << u"Client amy is frozen."_s
                                       << u"Your command. Client amy is frozen. Command: freeze client amy"_s;
        QTest::newRow("session closed") << QByteArray("client amy: close") << u"Client amy closed its session."_s
                                        << u"Your command. Client amy sent this request. Command: client amy: close"_s;
    }
    void describesUserCommands() {
        QFETCH(QByteArray, command);
        simulator::Simulator simulator(simulator::SimulatorConfig{});
        Run run(simulator.ensembleSettings());
        RecordingSink sink;
        LiveStatus live;
        for (const std::string& commandText : {std::string("client amy at 1"), command.toStdString()}) {
            simulator.runUntil(simulator.now() + VirtualTime::ofMs(3000));
            QVERIFY(simulator.execute(command::parse(commandText).value(), trace::CommandSource::User).ok());
        }
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(60));
        run.append(simulator.takeBatch());
        CaptionController narrator(ViewContext{run, sink, live});
        QTEST(narrator.captionText().title, "title");
        QObject::connect(&run.viewState, &ViewState::cursorChanged, &run.index, [&run] {
            if (run.viewState.cursor()) run.index.seekToRecord(run.viewState.cursor()->recordSeq);
        });
        while (narrator.goToCauseAction()->isEnabled())
            narrator.goToCauseAction()->trigger();
        const CaptionController::CaptionParts& text = narrator.captionText();
        QTEST(QStringList({text.title, text.description, text.explanation}).join(u' '), "cause");
    }

    void showsBackendFailure() {
        Fixture b;
        b.live.setFailureReason(u"port 2181 is busy"_s);
        b.narrator->refreshNow();
        QVERIFY(b.captionText().contains(u"Port 2181 is busy."_s));
    }
};

QTEST_MAIN(TstNarrator)

}  // namespace tst_narrator

#include "tst_narrator.moc"
