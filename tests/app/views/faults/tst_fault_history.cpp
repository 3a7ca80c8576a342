// Tests undo and redo of faults on a real simulator. Undo reverts what a command actually changed, and redo reapplies
// it.
#include <QSignalSpy>
#include <QTest>

#include "app/model/clients/client_info.h"
#include "app/model/history/trace_index.h"
#include "app/views/faults/fault_history.h"
#include "engine/base/rng.h"
#include "engine/simulation/simulator/simulator.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace tst_fault_history {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

/// A simulator that executes the history's commands. The history observes the simulator's trace.
class Fixture : public CommandSink {
public:
    Fixture() {
        runFor(3000);
        (void)simulator.execute(command::parse("client ada at all").value(), trace::CommandSource::Scenario);
        observe();
    }

    void submit(const command::Command& command) override {
        lines.append(QString::fromStdString(command::format(command)));
        (void)simulator.execute(command, trace::CommandSource::User);
    }
    void submitAsUser(const char* text) {
        history.submit(command::parse(text).value());
        observe();
    }
    void undo() {
        history.undo();
        observe();
    }
    void redo() {
        history.redo();
        observe();
    }
    void runFor(int millis) {
        simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis));
        observe();
    }
    void observe() {
        const trace::Batch batch = simulator.takeBatch();
        for (const trace::Record& r : batch.records)
            if (const auto* killed = trace::as<trace::NodeKilled>(r))
                noPower[r.node] = killed->how == trace::ExitKind::PowerFailure;
        index.append(batch);
        history.readNewRecords();
    }
    /// Returns all active faults as text.
    QString faults() const {
        QStringList out;
        for (const auto& [id, n] : index.nodes()) {
            const bool off = !n.isAlive && noPower.contains(id) && noPower.at(id);
            out << u"%1: alive %2 %3, frozen %4, slow %5, ahead %6, drift %7"_s.arg(id.value)
                           .arg(n.isAlive)
                           .arg(off)
                           .arg(n.isFrozen)
                           .arg(n.processingDelay.us)
                           .arg(n.clockOffset.us)
                           .arg(n.clockRatePerMille) +
                       (n.hasManualTimers ? u" timers"_s : QString());
            for (const trace::DiskChanged& fault : n.diskFaults.toEvents())
                out.last() += u", disk %1 %2"_s.arg(static_cast<int>(fault.state)).arg(fault.factor);
        }
        const auto link = [&out](const char* what, NodeId from, NodeId to, std::int64_t more) {
            out << u"%1 %2->%3 %4"_s.arg(QLatin1String(what)).arg(from.value).arg(to.value).arg(more);
        };
        for (const auto& [from, to] : index.cutLinks())
            link("cut", from, to, 0);
        for (const auto& [pair, delay] : index.shownState().linkDelays())
            link(delay.distribution == trace::LatencyDistribution::None ? "delay" : "random delay", pair.first,
                 pair.second, delay.by.us);
        for (const auto& [pair, until] : index.shownState().linkStalls())
            if (until > index.now()) link("clog", pair.first, pair.second, until.us);
        for (const trace::HoldChanged& hold : index.shownState().messageHolds())
            link(hold.anyKind ? "hold" : "hold a kind", hold.from, hold.to, static_cast<std::int64_t>(hold.path.index));
        for (const auto& [name, fault] : index.liveState().clientFaults())
            out << u"client %1: cut off from %2, %3 later"_s.arg(QString::fromStdString(name))
                       .arg(fault.cutFrom)
                       .arg(fault.delay.us);
        out.sort();
        return out.join(u'\n');
    }

    simulator::Simulator simulator{simulator::SimulatorConfig{}};
    TraceIndex index{simulator.ensembleSettings()};
    ClientInfo clients{index};
    FaultHistory history{*this, index.records(), clients.requests};
    QStringList lines;
    std::map<NodeId, bool> noPower;  ///< per node, whether its last crash was a power loss
};

/// Returns a random command that injects or clears a fault.
command::Command randomFault(Rng& rng) {
    static constexpr const char* Patterns[] = {"kill {n}",
                                               "poweroff {n}",
                                               "restart {n}",
                                               "restart all",
                                               "freeze {n}",
                                               "thaw {n}",
                                               "thaw all",
                                               "slow {n} 3ms",
                                               "slow {n} 9ms",
                                               "slow {n} ok",
                                               "skew {n} 2s",
                                               "drift {n} 900",
                                               "disk {n} full",
                                               "disk {n} slow 3",
                                               "disk {n} slow 8",
                                               "disk {n} hold",
                                               "disk {n} short",
                                               "disk {n} lying",
                                               "disk {n} ok",
                                               "disk all ok",
                                               "hold timers {n}",
                                               "release timers {n}",
                                               "cut {l}",
                                               "cut {n}<->*",
                                               "heal {l}",
                                               "heal all",
                                               "hold {l}",
                                               "hold PROPOSAL {l} path=/a",
                                               "release {l}",
                                               "release all",
                                               "delay {l} 30ms",
                                               "delay {l} 70ms exp",
                                               "delay {l} ok",
                                               "clog {l} 5s",
                                               "clog {l} 9s",
                                               "clog {l} 0ms",
                                               "cut client ada",
                                               "cut client ada at {n}",
                                               "heal client ada",
                                               "heal client ada at {n}",
                                               "delay client ada 30ms",
                                               "delay client ada 70ms",
                                               "delay client ada ok"};
    const auto node = [&rng](std::uint64_t from) { return QString::number(from + rng.uniformBelow(2)); };
    QString text = QLatin1String(Patterns[rng.uniformBelow(std::size(Patterns))]);
    text.replace(u"{l}"_s, node(1) + (rng.withProbability(1, 2) ? u"->"_s : u"<->"_s) + u"3"_s);
    text.replace(u"{n}"_s, node(2));
    return command::parse(text.toStdString()).value();
}

}  // namespace

class TstFaultHistory : public QObject {
    Q_OBJECT

private slots:
    void labelContainsActionNameAndCommand() {
        QCOMPARE(labelForCommand(QStringLiteral("kill leader")), QStringLiteral("crash (kill leader)"));
        QCOMPARE(labelForCommand(QStringLiteral("fire init 1")), QStringLiteral("fire init 1"));
    }

    void hasNothingToUndoInitially() {
        Fixture b;
        QVERIFY(!b.history.canUndo() && !b.history.canRedo());
        b.undo();
        b.redo();
        QVERIFY(b.lines.isEmpty());
    }

    void undoRestartsKilledLeader() {
        Fixture b;
        const NodeId leader = b.simulator.leader();
        b.submitAsUser("kill leader");
        QVERIFY(!b.simulator.isAlive(leader));
        QCOMPARE(b.history.undoText(), u"kill leader"_s);
        b.runFor(5000);  // meanwhile another node becomes the leader
        b.undo();
        QVERIFY(b.simulator.isAlive(leader));
        QVERIFY(!b.history.canUndo());
        QCOMPARE(b.history.redoText(), u"kill leader"_s);
        b.redo();
        QVERIFY(!b.simulator.isAlive(leader));
        QVERIFY(b.history.canUndo() && !b.history.canRedo());
    }

    void undoOfHealAllRestoresCutsHoldsAndDelays() {
        Fixture b;
        b.submitAsUser("cut 1<->2");
        b.submitAsUser("cut 3->1");
        b.submitAsUser("hold PROPOSAL 1->3 path=/x");
        b.submitAsUser("delay 2->3 70ms exp");
        b.submitAsUser("hold timers 3");
        b.submitAsUser("heal all");
        QVERIFY(!b.simulator.isLinkCut(NodeId{1}, NodeId{2}) && b.index.shownState().messageHolds().empty());
        b.undo();
        for (const auto& [from, to] : {std::pair{1, 2}, {2, 1}, {3, 1}})
            QVERIFY(
                b.simulator.isLinkCut(NodeId{static_cast<std::uint8_t>(from)}, NodeId{static_cast<std::uint8_t>(to)}));
        QVERIFY(!b.simulator.isLinkCut(NodeId{1}, NodeId{3}));
        QCOMPARE(b.index.shownState().messageHolds().size(), std::size_t{1});
        QCOMPARE(b.index.shownState().linkDelays().at({NodeId{2}, NodeId{3}}).by.ms(), 70);
        QVERIFY(b.index.shownState().linkDelays().at({NodeId{2}, NodeId{3}}).distribution ==
                trace::LatencyDistribution::Exponential);
        QVERIFY(b.index.node(NodeId{3}).hasManualTimers);
    }

    void undoRestoresPreviousValues() {
        Fixture b;
        b.submitAsUser("slow 2 5ms");
        b.submitAsUser("slow 2 20ms");
        b.submitAsUser("skew 1 3s");
        b.submitAsUser("drift 1 1100");
        b.submitAsUser("disk 3 slow 4");
        b.submitAsUser("disk 3 full");
        const auto disk = [&b] { return b.index.node(NodeId{3}).diskFaults; };
        QVERIFY(disk().has(trace::DiskState::Full) && disk().slowdownFactor() == 4);
        b.undo();
        QVERIFY(!disk().has(trace::DiskState::Full) && disk().slowdownFactor() == 4);
        b.undo();
        QVERIFY(!disk().hasAnyFault());
        b.undo();
        QCOMPARE(b.index.node(NodeId{1}).clockRatePerMille, std::uint32_t{1000});
        QCOMPARE(b.index.node(NodeId{1}).clockOffset.ms(), 3000);
        b.undo();
        QCOMPARE(b.index.node(NodeId{1}).clockOffset.us, 0);
        b.undo();
        QCOMPARE(b.index.node(NodeId{2}).processingDelay.ms(), 5);
        b.undo();
        QCOMPARE(b.index.node(NodeId{2}).processingDelay.us, 0);
        for (int i = 0; i < 6; ++i)
            b.redo();
        QCOMPARE(b.index.node(NodeId{2}).processingDelay.ms(), 20);
        QVERIFY(disk().has(trace::DiskState::Full) && disk().slowdownFactor() == 4);
    }

    void groupsCommandsOfOneClickIntoOneEntry() {
        Fixture b;
        b.history.submitAll({command::parse("cut 1<->2").value(), command::parse("freeze 3").value()});
        b.observe();
        b.undo();
        QVERIFY(!b.simulator.isLinkCut(NodeId{1}, NodeId{2}) && !b.simulator.isFrozen(NodeId{3}));
        QVERIFY(!b.history.canUndo());
        QCOMPARE(b.lines.mid(2), (QStringList{u"thaw 3"_s, u"heal 1<->2"_s}));
    }

    void ignoresRejectedCommandsAndClientRequests() {
        Fixture b;
        b.submitAsUser("thaw 1");
        b.submitAsUser("client x at all");
        b.submitAsUser("client x: create /x");
        QVERIFY(!b.history.canUndo());
        b.submitAsUser("freeze 2");
        QCOMPARE(b.history.undoText(), u"freeze 2"_s);
    }

    /// Undo restores the faults that were active before a click, and redo restores those active after it. Clicks that
    /// changed no fault are skipped.
    void undoesAndRedoesRandomFaults() {
        for (std::uint64_t seed = 1; seed <= 60; ++seed) {
            Rng rng(seed);
            Fixture b;
            QStringList states{b.faults()};
            for (int click = 0; click < 30; ++click) {
                std::vector<command::Command> commands(1 + rng.uniformBelow(2));
                std::ranges::generate(commands, [&rng] { return randomFault(rng); });
                b.history.submitAll(commands);
                b.observe();
                if (b.faults() != states.last()) states << b.faults();
            }
            // Describes the faults that differ from the expected state, followed by the most recent commands.
            const auto mismatchText = [&](qsizetype at) {
                QStringList actual = b.faults().split(u'\n');
                QStringList expected = states[at].split(u'\n');
                const QStringList all = actual;
                actual.removeIf([&](const QString& each) { return expected.contains(each); });
                expected.removeIf([&](const QString& each) { return all.contains(each); });
                return (QStringList{u"seed %1: actual"_s.arg(seed)} + actual + QStringList{u"expected"_s} + expected +
                        b.lines.last(12))
                    .join(u'\n')
                    .toUtf8();
            };
            for (qsizetype at = states.size() - 2; at >= 0; --at) {
                b.undo();
                QVERIFY2(b.faults() == states[at], mismatchText(at).constData());
            }
            for (qsizetype at = 1; at < states.size(); ++at) {
                b.redo();
                QVERIFY2(b.faults() == states[at], mismatchText(at).constData());
            }
        }
    }

    void undoThawsFrozenClient() {
        Fixture b;
        b.submitAsUser("client x at all");
        b.submitAsUser("cut 1<->2");
        b.submitAsUser("freeze client x");
        b.undo();
        b.redo();
        QCOMPARE(b.lines.mid(3), (QStringList{u"thaw client x"_s, u"freeze client x"_s}));
        QVERIFY(b.simulator.isLinkCut(NodeId{1}, NodeId{2}));
    }

    /// A killed client cannot be restarted, so undo reverts the previous fault instead.
    void skipsKilledClient() {
        Fixture b;
        b.submitAsUser("client x at all");
        b.submitAsUser("freeze 2");
        b.submitAsUser("freeze client x");
        b.submitAsUser("kill client x");
        b.undo();
        QCOMPARE(b.lines.last(), u"thaw 2"_s);
        QVERIFY(!b.simulator.isFrozen(NodeId{2}) && !b.history.canUndo());
    }

    /// A full or failing disk crashes the process on its next write. Another fault may be injected before then.
    void undoOfDiskFaultRestartsCrashedNode_data() {
        QTest::addColumn<QByteArray>("fault");
        QTest::newRow("full") << QByteArray("disk 2 full");
        QTest::newRow("failing") << QByteArray("disk 2 failing");
    }
    void undoOfDiskFaultRestartsCrashedNode() {
        QFETCH(QByteArray, fault);
        Fixture b;
        b.submitAsUser(fault.constData());
        b.submitAsUser("delay 1->2 5ms");
        b.submitAsUser("client a at 1");
        b.submitAsUser("client a: create /a");
        b.runFor(3000);
        QVERIFY(!b.simulator.isAlive(NodeId{2}));
        b.undo();
        QCOMPARE(b.lines.last(), u"delay 1->2 ok"_s);
        b.undo();
        QCOMPARE(b.lines.mid(b.lines.size() - 2), (QStringList{u"disk 2 ok"_s, u"restart 2"_s}));
        QVERIFY(b.simulator.isAlive(NodeId{2}) && !b.index.node(NodeId{2}).diskFaults.hasAnyFault() &&
                !b.history.canUndo());
        b.redo();
        QVERIFY(!b.simulator.isAlive(NodeId{2}) && b.index.node(NodeId{2}).diskFaults.hasAnyFault());
    }

    /// Renaming a client is not a fault. The client's faults carry over to its new name.
    void renamedClientKeepsFaults() {
        Fixture b;
        b.submitAsUser("conn 51 open 1");
        b.submitAsUser("name conn 51 python3");
        b.submitAsUser("delay client python3 300ms");
        b.submitAsUser("cut client python3 at 2");
        b.submitAsUser("name conn 51 joe");
        QCOMPARE(b.history.undoText(), u"cut client python3 at 2"_s);
        b.undo();
        b.undo();
        QCOMPARE(b.lines.mid(5), (QStringList{u"heal client joe at 2"_s, u"delay client joe ok"_s}));
        QVERIFY(b.index.liveState().clientFaults().empty() && !b.history.canUndo());
        b.redo();
        QCOMPARE(b.index.liveState().clientFaults().at("joe").delay.ms(), 300);
        b.undo();
        b.submitAsUser("name conn 51 mary");
        b.redo();
        QCOMPARE(b.index.liveState().clientFaults().at("mary").delay.ms(), 300);
    }

    void followsRenameOnSecondConnection() {
        Fixture b;
        codec::ConnectRequest request;
        request.timeoutMs = 4000;
        const auto connect = [&](ConnectionId connection) {
            for (const command::Command& each : std::vector<command::Command>{
                     command::OpenClientConnection{connection, NodeId{1}}, command::NameClient{connection, "python3"},
                     command::SendClientBytes{connection, codec::encodeConnectRequest(request)}})
                QVERIFY(b.simulator.execute(each, trace::CommandSource::ExternalClient));
            b.runFor(500);
        };
        connect(ConnectionId{51});
        const auto response = codec::decodeConnectResponse(b.simulator.takeClientOutput().at(0).bytes.substr(4));
        request.session = response->session;
        request.password = response->password;
        b.submitAsUser("delay client python3 200ms");
        b.undo();
        b.submitAsUser("name conn 51 joe");
        b.submitAsUser("drop client joe");
        connect(ConnectionId{53});
        b.submitAsUser("name conn 53 mary");
        b.redo();
        QCOMPARE(b.lines.last(), u"delay client mary 200ms"_s);
    }

    void redoRepeatsPowerLossAsPowerLoss() {
        Fixture b;
        b.submitAsUser("poweroff 3");
        b.undo();
        b.redo();
        QCOMPARE(b.lines, (QStringList{u"poweroff 3"_s, u"restart 3"_s, u"poweroff 3"_s}));
    }

    void undoOfKillRestoresFrozenState() {
        Fixture b;
        b.submitAsUser("freeze 3");
        b.submitAsUser("kill 3");
        b.undo();
        QVERIFY(b.simulator.isAlive(NodeId{3}) && b.simulator.isFrozen(NodeId{3}));
    }

    /// Undo restores a clog with its remaining duration. A clog that has expired is no longer an entry.
    void undoRestoresRemainingClogDuration() {
        Fixture b;
        b.submitAsUser("freeze 2");
        b.submitAsUser("clog 1->3 5s");
        b.runFor(2000);
        b.submitAsUser("heal all");
        b.runFor(4000);
        b.undo();
        QCOMPARE((b.index.shownState().linkStalls().at({NodeId{1}, NodeId{3}}) - b.simulator.now()).ms() / 100, 30);
        b.runFor(4000);
        b.undo();
        QVERIFY(!b.simulator.isFrozen(NodeId{2}));
    }

    void diskCrashIsSeparateEntry() {
        Fixture b;
        b.submitAsUser("freeze 2");
        b.submitAsUser("disk 3 slow 4");
        b.submitAsUser("disk 3 crash 900");
        QCOMPARE(b.history.undoText(), u"disk 3 crash 900"_s);
        b.undo();
        QCOMPARE(b.lines.mid(3), (QStringList{u"disk 3 ok"_s, u"disk 3 slow 4"_s}));
        QVERIFY(b.simulator.isFrozen(NodeId{2}) && b.index.node(NodeId{3}).diskFaults.slowdownFactor() == 4);
        b.redo();
        QCOMPARE(b.lines.last(), u"disk 3 crash 900"_s);
    }

    void undoRestartsNodeThatCrashedDuringDiskIo() {
        Fixture b;
        b.submitAsUser("disk 3 crash 1");
        b.submitAsUser("client a at all");
        b.submitAsUser("client a: create /a");
        b.runFor(3000);
        QVERIFY(!b.simulator.isAlive(NodeId{3}));
        b.undo();
        QVERIFY(b.simulator.isAlive(NodeId{3}) && !b.history.canUndo());
    }

    void newCommandClearsRedoStack() {
        Fixture b;
        QSignalSpy changes(&b.history, &FaultHistory::changed);
        b.submitAsUser("freeze 2");
        b.undo();
        QVERIFY(b.history.canRedo());
        b.submitAsUser("freeze 1");
        QVERIFY(!b.history.canRedo());
        QVERIFY(changes.size() >= 4);
    }
};

QTEST_GUILESS_MAIN(TstFaultHistory)

}  // namespace tst_fault_history

#include "tst_fault_history.moc"
