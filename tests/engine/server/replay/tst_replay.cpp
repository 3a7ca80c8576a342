// Tests for input logs. A replica that replays the logged inputs behaves identically at every step, and every input
// type round-trips. Replay reports corruption and the first step at which the replica diverges from the log.
#include <QTest>

#include "engine/server/replay/input_log.h"
#include "engine/server/replay/replay.h"
#include "engine/zookeeper/codec/jute.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace tst_replay {

using namespace qs;

namespace {

constexpr ConnectionId Client{5};
constexpr std::int64_t WallMs = 1'700'000'000'000;

/// A standalone server with a driver that logs its inputs.
class Standalone {
public:
    Standalone() : m_begin(beginning()), m_replica(m_begin.config, m_begin.durableState, VirtualTime{}) {
        node::Effects effects;
        m_replica.start(effects);
        m_begin.effectsFingerprint = replay::fingerprintOf(effects, m_begin.config.peer);
        log = replay::encode(m_begin);
        execute(effects);
    }

    void feed(const node::Input& input) {
        node::Effects effects;
        m_now = m_now + VirtualTime::ofMs(1);
        m_replica.setClockOrigin(WallMs);
        m_replica.step(input, m_now, effects);
        log += replay::encode(
            replay::InputLogStep{m_now, WallMs, input, replay::fingerprintOf(effects, m_begin.config.peer)});
        ++steps;
        execute(effects);
    }
    void send(const std::string& bytes) { feed(node::ClientReceived{Client, bytes}); }
    /// Simulates a client that opens a session, writes and reads.
    void serve() {
        QVERIFY(m_replica.serving());
        feed(node::ClientOpened{Client, true, "127.0.0.1", 4000});
        send(codec::encodeConnectRequest({{}, 4000, {}, {}, false, true}));
        send(codec::encodeRequest(1, tree::CreateRequest{"/a", tree::Data("first"), *tree::openAcl()}));
        send(codec::encodeRequest(2, codec::GetDataRequest{"/a", true}));
        send(codec::encodeRequest(3, tree::SetDataRequest{"/a", tree::Data("second"), 0}));
        feed(zab::Input{zab::TimerFired{TimerKind::SessionTick}});
        feed(node::ClientClosed{Client});
    }

    std::string log;
    std::uint64_t steps = 0;

private:
    static replay::InputLogHeader beginning() {
        replay::InputLogHeader out;
        out.config.peer.self = NodeId{1};
        out.config.peer.membership = Membership::ofSize(1, 0);
        out.config.peer.finalizeWait = {};
        out.config.traceLevel = trace::TraceLevel::Off;
        out.config.isStandalone = true;
        return out;
    }
    /// Immediately completes each persist and fires each timer that has no delay.
    void execute(const node::Effects& effects) {
        for (const node::Effect& effect : effects) {
            if (const auto* persist = std::get_if<zab::Persist>(&effect)) feed(zab::Input{zab::Persisted{persist->id}});
            const auto* set = std::get_if<zab::SetTimer>(&effect);
            if (set && set->delay == VirtualTime{}) feed(zab::Input{zab::TimerFired{set->timer}});
        }
    }

    replay::InputLogHeader m_begin;
    node::Replica m_replica;
    VirtualTime m_now;
};

tree::TxnPtr txn() {
    tree::Txn out;
    out.session = SessionId{7};
    out.zxid = Zxid::of(Epoch{2}, 1);
    out.body = tree::CreateTxn{"/a", tree::Data("1"), tree::openAcl(), tree::ZnodeKind::Persistent, 1, 0};
    return std::make_shared<const tree::Txn>(std::move(out));
}

std::string framed(const std::string& payload) {
    codec::JuteWriter w;
    w.writeRaw(payload);
    return w.takeFrame();
}

}  // namespace

class TestReplay : public QObject {
    Q_OBJECT
private slots:
    void replaysRecordedRun() {
        Standalone server;
        server.serve();
        const auto outcome = replay::replay(server.log);
        QVERIFY2(outcome.ok(), outcome.ok() ? "" : outcome.error().message().c_str());
        QVERIFY2(!outcome->divergence, outcome->divergence.value_or("").c_str());
        QCOMPARE(outcome->matchedStepCount, server.steps);
        QVERIFY(outcome->serverId == NodeId{1});
        QCOMPARE(outcome->endTime.ms(), static_cast<std::int64_t>(server.steps));
    }

    /// A killed process may leave half a frame at the end of its log.
    void replaysTruncatedLogToLastFrame() {
        Standalone server;
        server.serve();
        const auto outcome = replay::replay(std::string_view(server.log).substr(0, server.log.size() - 3));
        QVERIFY(outcome.ok() && !outcome->divergence);
        QCOMPARE(outcome->matchedStepCount, server.steps - 1);
    }

    void reportsDivergence() {
        Standalone server;
        server.serve();
        std::string other = server.log;
        other.replace(other.find("first"), 5, "other");
        const auto outcome = replay::replay(other);
        QVERIFY(outcome.ok() && outcome->divergence);
        QVERIFY2(
            outcome->divergence->find(" bytes on client connection 5, the replica now persists ") != std::string::npos,
            outcome->divergence->c_str());
        QVERIFY(outcome->matchedStepCount < server.steps);
    }

    void reportsCorruption() {
        Standalone server;
        const std::size_t begun = server.log.size();
        QCOMPARE(QByteArray(replay::replay("").error().message().c_str()), QByteArray("byte 0: not an input log"));
        QCOMPARE(QByteArray(replay::replay(framed("no such thing")).error().message().c_str()),
                 QByteArray("byte 4: not an input log"));
        const auto outcome = replay::replay(server.log + framed(std::string(24, '\x7f')));
        QVERIFY(!outcome.ok());
        QCOMPARE(QByteArray(outcome.error().message().c_str()),
                 QByteArray::fromStdString("byte " + std::to_string(begun + 4) + ": unknown input type"));
    }

    void everyInputRoundTrips() {
        auto snapshot = std::make_shared<zab::Snapshot>();
        snapshot->lastTxn = tree::placeholderTxn(Zxid::of(Epoch{1}, 3));
        const tree::WriteRequest create{tree::CreateRequest{"/a", tree::Data("x"), *tree::openAcl()}};
        const tree::WriteRequest longWrite{tree::SetDataRequest{"/a", tree::Data(std::string(2000, 'x'))}};
        const std::vector<zab::QuorumPacket> packets{zab::LearnerInfo{Epoch{1}, true},
                                                     zab::LeaderInfo{Epoch{2}},
                                                     zab::AckEpoch{Zxid{1}, std::nullopt},
                                                     zab::Diff{Zxid{1}},
                                                     zab::Trunc{Zxid{1}},
                                                     zab::Snap{snapshot, 1},
                                                     zab::SnapData{Zxid{1}, 1},
                                                     zab::NewLeader{Epoch{2}},
                                                     zab::Ack{Zxid{1}},
                                                     zab::UpToDate{},
                                                     zab::Proposal{txn()},
                                                     zab::Commit{Zxid{1}},
                                                     zab::Inform{txn()},
                                                     zab::Request{SessionId{7}, 1, create, {{"ip", "127.0.0.1"}}},
                                                     zab::Request{SessionId{7}, 2, longWrite, {}},
                                                     zab::Ping{Zxid{4}, {}},
                                                     zab::Ping{{}, {{SessionId{7}, 4000}}},
                                                     zab::Revalidate{SessionId{7}, 4000, std::nullopt},
                                                     zab::Revalidate{SessionId{7}, 0, false},
                                                     zab::Sync{}};
        std::vector<node::Input> inputs{
            zab::Input{zab::ConnectionUp{NodeId{2}, 8}},
            zab::Input{zab::ConnectionDown{NodeId{3}, 0}},
            zab::Input{zab::PeerUnreachable{NodeId{2}}},
            zab::Input{zab::Received{NodeId{2}, 0,
                                     zab::Notification{trace::Role::Leading, {NodeId{1}, Zxid{1}, Epoch{1}}, 4}}},
            zab::Input{zab::Received{NodeId{2}, 0, zab::Notification{}}},
            zab::Input{zab::TimerFired{TimerKind::Redial}},
            zab::Input{zab::Persisted{(std::uint64_t{1} << 33U) + 5}},
            node::ClientOpened{Client, true, "10.0.0.1", 65535},
            node::ClientReceived{Client, std::string("\0\1", 2)},
            node::ClientClosed{Client},
            node::ClientSlice{Client}};
        for (const zab::QuorumPacket& packet : packets)
            inputs.emplace_back(zab::Input{zab::Received{NodeId{3}, 9, packet}});
        for (const node::Input& input : inputs) {
            const std::string bytes =
                replay::encode(replay::InputLogStep{VirtualTime{12}, -5, input, ~std::uint64_t{0}});
            const auto read = replay::decodeStep(std::string_view(bytes).substr(4));
            QVERIFY2(read.ok(), read.ok() ? "" : read.error().message().c_str());
            QCOMPARE(replay::encode(*read), bytes);
            QCOMPARE(read->input.index(), input.index());
        }
    }
};

QTEST_APPLESS_MAIN(TestReplay)

}  // namespace tst_replay

#include "tst_replay.moc"
