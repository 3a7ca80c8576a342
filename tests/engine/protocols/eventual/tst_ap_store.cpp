// Tests AP store servers on a minimal simulated network, disk and clock. Despite lost, duplicated or delayed messages
// and restarts, the servers must converge once they can communicate. An acknowledged write may be lost only by being
// overwritten.
#include <QTest>
#include <algorithm>
#include <map>
#include <set>

#include "engine/base/overload.h"
#include "engine/base/rng.h"
#include "engine/protocols/common/outbox.h"
#include "engine/protocols/eventual/store.h"
#include "tests/support/durations.h"
#include "tests/support/weighted_draw.h"

namespace tst_ap_store {

using namespace qs;
using namespace qs::eventual;

constexpr int Servers = 3;
constexpr ConnectionId Client{1};

class Ensemble {
public:
    explicit Ensemble(const Config& baseConfig) : m_baseConfig(baseConfig) {
        for (std::uint16_t n = 1; n <= Servers; ++n)
            m_baseConfig.servers.insert(NodeId{n});
        for (const NodeId node : m_baseConfig.servers.nodes())
            start(node);
    }

    void start(NodeId node) {
        Server& server = m_servers[node];
        Config config = m_baseConfig;
        config.self = node;
        config.clockOriginMs += 700 * node.value;
        server = {Store(config, server.disk, m_now), std::move(server.disk), {}, {}, {}, 0};
        Effects out;
        server.store->start(out);
        execute(node, out);
        step(node, ClientOpened{Client});
        step(node, ClientReceived{Client, codec::encodeConnectRequest({{}, 6000, {}, {}, false, true})});
    }

    /// Restarts the server with a different disk.
    void start(NodeId node, const Durable& disk) {
        m_servers[node].disk = disk;
        start(node);
    }

    /// Sends a client request to the server. The response follows the next sync().
    void sendRequest(NodeId node, const codec::Request& request) {
        step(node, ClientReceived{Client, codec::encodeRequest(++m_servers[node].xid, request)});
    }

    /// Makes all of the server's pending disk writes durable.
    void sync(NodeId node) {
        Server& server = m_servers[node];
        if (server.saving.empty()) return;
        for (const Persist& persist : server.saving) {
            eventual::apply(persist.op, server.disk);
            if (const auto* kept = std::get_if<SaveVersions>(&persist.op))
                m_written.insert({node, kept->versionSet.newest()->session, kept->versionSet.newest()->cxid});
        }
        const std::uint64_t last = server.saving.back().id;
        server.saving.clear();
        server.outbox.onPersisted(last, [&](Send& send) { m_flights.push_back({node, send.to, send.message}); });
        step(node, Persisted{last});
    }

    std::size_t inFlight() const { return m_flights.size(); }
    void deliver(std::size_t which, bool duplicate = false) {
        const InFlightMessage flight = m_flights[which];
        if (!duplicate) drop(which);
        step(flight.to, Received{flight.from, 0, flight.message});
    }
    void drop(std::size_t which) { m_flights.erase(m_flights.begin() + static_cast<std::ptrdiff_t>(which)); }

    /// Lets time pass while disks complete their writes and messages arrive.
    void settle(test::Time span) {
        const VirtualTime end = m_now + span;
        while (m_now < end) {
            pass(10ms);
            for (const NodeId node : m_baseConfig.servers.nodes())
                sync(node);
            for (std::size_t i = m_flights.size(); i > 0 && !m_flights.empty(); --i)
                deliver(0);
        }
    }
    /// Lets time pass. Only timers fire.
    void pass(test::Time span) {
        m_now = m_now + span;
        for (auto& [node, server] : m_servers) {
            const std::map<TimerKind, VirtualTime> timers = server.timers;
            for (const auto& [timer, due] : timers) {
                if (due > m_now) continue;
                server.timers.erase(timer);
                step(node, TimerFired{timer});
            }
        }
    }

    const Store& store(NodeId node) { return *m_servers[node].store; }
    /// Returns the number of writes that were acknowledged before they were durable.
    int unwritten() const { return m_unwritten; }
    /// Returns the highest timestamp of any acknowledged write to the path.
    Timestamp acknowledged(const std::string& path) { return m_acknowledged[path]; }

private:
    struct Server {
        std::optional<Store> store;
        Durable disk;
        std::vector<Persist> saving;
        protocols::Outbox<Message> outbox;
        std::map<TimerKind, VirtualTime> timers;
        std::int32_t xid = 0;
    };
    struct InFlightMessage {
        NodeId from;
        NodeId to;
        Message message;
    };

    void step(NodeId node, const Input& input) {
        Effects out;
        m_servers[node].store->step(input, m_now, out);
        execute(node, out);
    }
    void execute(NodeId node, Effects& effects) {
        Server& server = m_servers[node];
        for (Effect& effect : effects) {
            std::visit(overload{
                           [&](Send& e) {
                               server.outbox.send(std::move(e), [&](Send& send) {
                                   m_flights.push_back({node, send.to, send.message});
                               });
                           },
                           [&](Persist& e) { server.saving.push_back(e); },
                           [&](SetTimer& e) { server.timers[e.timer] = m_now + e.delay; },
                           [&](CancelTimer& e) { server.timers.erase(e.timer); },
                           [&](Emit& e) { observe(node, e.event); },
                           [](ClientSend&) {},
                           [](ClientClose&) {},
                       },
                       effect);
        }
    }
    /// Checks that an acknowledged write is on its server's disk, with its own timestamp or a later one.
    void observe(NodeId node, const trace::EmittedEvent& event) {
        const auto* response = std::get_if<trace::ClientReturn>(&event.event);
        const bool isWrite =
            response && codec::isWriteOpcode(response->opcode) && response->error == tree::ErrorCode::Ok;
        if (!isWrite) return;
        if (m_written.erase({node, response->session, response->xid}) == 0) ++m_unwritten;
        m_servers[node].disk.versions.forEach([&](const VersionSet& known) {
            Timestamp& latest = m_acknowledged[std::string(tree::pathOf(known.newest()->body))];
            for (const tree::TxnPtr& version : known.versions)
                if (version->session == response->session && version->cxid == response->xid)
                    latest = std::max(latest, timestampOf(*version));
        });
    }

    Config m_baseConfig;
    VirtualTime m_now;
    std::map<NodeId, Server> m_servers;
    std::vector<InFlightMessage> m_flights;
    std::map<std::string, Timestamp> m_acknowledged;
    /// Durable writes that are not acknowledged yet.
    std::set<std::tuple<NodeId, SessionId, std::int32_t>> m_written;
    int m_unwritten = 0;
};

class TestStore : public QObject {
    Q_OBJECT

    static codec::Request create(const std::string& path, const std::string& value) {
        return tree::CreateRequest{path, tree::Data(value), *tree::openAcl()};
    }
    static codec::Request anyRequest(Rng& rng, int number) {
        static constexpr const char* Paths[] = {"/a", "/b", "/c"};
        const std::string path = Paths[rng.uniformBelow(3)];
        if (number % 3 == 0) return codec::GetDataRequest{path, false};
        switch (rng.uniformBelow(4)) {
            case 0:
                return tree::DeleteRequest{path};
            case 1:
                return tree::SetDataRequest{path, tree::Data(std::to_string(number))};
            default:
                return create(path, std::to_string(number));
        }
    }
    static std::string dataAt(Ensemble& ensemble, std::uint16_t node, const char* path) {
        const tree::Znode* znode = ensemble.store(NodeId{node}).versions().tree().find(path);
        return !znode ? "none" : znode->data ? std::string(*znode->data) : "null";
    }

private slots:
    void replicatesWriteToAllServers() {
        Ensemble ensemble{Config{}};
        ensemble.sendRequest(NodeId{2}, create("/a", "x"));
        QCOMPARE(dataAt(ensemble, 2, "/a"), std::string("none"));  // not on disk yet

        ensemble.sync(NodeId{2});
        QCOMPARE(dataAt(ensemble, 2, "/a"), std::string("x"));

        ensemble.settle(50ms);
        for (std::uint16_t n = 1; n <= Servers; ++n)
            QCOMPARE(dataAt(ensemble, n, "/a"), std::string("x"));
    }

    /// With a write quorum of two, the local disk is not sufficient.
    void writeWaitsForQuorum() {
        Config config;
        config.rules = {2, 2};
        Ensemble ensemble(config);
        ensemble.sendRequest(NodeId{2}, create("/a", "x"));
        ensemble.sync(NodeId{2});
        QCOMPARE(dataAt(ensemble, 2, "/a"), std::string("x"));
        QVERIFY(!ensemble.acknowledged("/a").node);

        ensemble.settle(50ms);
        QVERIFY(ensemble.acknowledged("/a").node);
    }

    /// The latest timestamp need not have the highest counter. A restarted server must continue after both, so that no
    /// two writes share a zxid.
    void neverReusesZxid() {
        Config config;
        config.self = NodeId{1};
        config.servers.insert(NodeId{1});
        Durable disk;
        const auto keep = [&](std::int64_t ms, std::uint32_t counter, const char* path) {
            eventual::apply(
                SaveVersions{std::make_shared<const tree::Txn>(tree::Txn{
                    {}, 0, Zxid::of(Epoch{counter == 8 ? 1U : 2U}, counter), ms, tree::SetDataTxn{path, {}, 0}})},
                disk);
        };
        keep(1000, 8, "/a");
        keep(2000, 7, "/b");
        Store store(config, disk, {});
        Effects out;
        store.step(ClientOpened{Client}, {}, out);
        store.step(ClientReceived{Client, codec::encodeConnectRequest({{}, 6000, {}, {}, false, true})}, {}, out);
        store.step(ClientReceived{Client, codec::encodeRequest(1, create("/c", "x"))}, {}, out);
        const auto saved =
            std::ranges::find_if(out, [](const Effect& e) { return std::holds_alternative<Persist>(e); });
        QVERIFY(saved != out.end());
        const auto& version = *std::get<SaveVersions>(std::get<Persist>(*saved).op).versionSet.newest();
        QCOMPARE(version.zxid.counter(), 9U);
        QVERIFY(version.timeMs >= 2000);
    }

    /// One server still has many tombstones that the others have purged, and it lacks a znode whose path sorts after
    /// them.
    void purgedTombstonesDoNotBlockAntiEntropy() {
        Durable old;
        for (std::uint32_t i = 1; i <= 200; ++i)
            eventual::apply(SaveVersions{std::make_shared<const tree::Txn>(tree::Txn{
                                {}, 0, Zxid::of(Epoch{1}, i), 1000, tree::DeleteTxn{"/t" + std::to_string(1000 + i)}})},
                            old);
        Durable fresh = old;
        eventual::apply(PurgeTombstones{old.newestTimestamp}, fresh);
        eventual::apply(
            SaveVersions{std::make_shared<const tree::Txn>(tree::Txn{
                {}, 0, Zxid::of(Epoch{1}, 900), 2000, tree::CreateTxn{"/z", tree::Data("x"), tree::openAcl()}})},
            fresh);
        Ensemble ensemble{Config{}};
        ensemble.start(NodeId{1}, fresh);
        ensemble.start(NodeId{2}, old);
        ensemble.start(NodeId{3}, fresh);
        ensemble.settle(20s);
        QCOMPARE(dataAt(ensemble, 2, "/z"), std::string("x"));
        for (std::uint16_t n = 1; n <= Servers; ++n)
            QCOMPARE(ensemble.store(NodeId{n}).versions().size(), 1U);
    }

    void convergesUnderAnySchedule_data() {
        QTest::addColumn<bool>("handoff");
        QTest::addColumn<int>("servers");
        QTest::addColumn<bool>("siblings");
        QTest::newRow("with handoff") << true << 1 << false;
        QTest::newRow("without handoff") << false << 1 << false;
        QTest::newRow("quorum of two") << true << 2 << false;
        QTest::newRow("siblings") << true << 1 << true;
        QTest::newRow("siblings without handoff") << false << 2 << true;
    }
    void convergesUnderAnySchedule() {
        QFETCH(bool, handoff);
        QFETCH(int, servers);
        QFETCH(bool, siblings);
        enum Action { Start, Wait, Send, Sync, Drop, Duplicate, Deliver };
        for (std::uint64_t seed = 1; seed <= 300; ++seed) {
            Rng rng(seed);
            Config config;
            config.hintedHandoff = handoff;
            config.rules = {servers, servers, siblings};
            Ensemble ensemble(config);
            for (int i = 0; i < 300; ++i) {
                ensemble.pass(rng.uniformBetween(0, 2) * 1ms);
                const NodeId node{static_cast<std::uint16_t>(rng.uniformBetween(1, Servers))};
                const std::size_t flights = ensemble.inFlight();
                const auto action = test::draw<Action>(
                    rng, {{Start, 1}, {Wait, 1}, {Send, 4}, {Sync, 4}, {Drop, 3}, {Duplicate, 1}, {Deliver, 6}});
                if (action == Start) ensemble.start(node);
                if (action == Wait) ensemble.pass(rng.uniformBetween(1, 400) * 1ms);
                if (action == Send) ensemble.sendRequest(node, anyRequest(rng, i));
                if (action == Sync) ensemble.sync(node);
                if (flights == 0) continue;

                if (action == Drop) ensemble.drop(rng.uniformBelow(flights));
                if (action == Duplicate || action == Deliver)
                    ensemble.deliver(rng.uniformBelow(flights), action == Duplicate);
            }

            ensemble.settle(12s);
            QVERIFY2(ensemble.unwritten() == 0, qPrintable(QString::number(seed)));
            const Versions& first = ensemble.store(NodeId{1}).versions();
            for (std::uint16_t n = 1; n <= Servers; ++n) {
                const Versions& own = ensemble.store(NodeId{n}).versions();
                QVERIFY2(own.digest() == first.digest(), qPrintable(QString::number(seed)));
                QVERIFY2(!own.oldestTombstoneTimestamp().node, "tombstones that every server has should be purged");
            }
            if (siblings) continue;  // an older write may outlive a later concurrent one
            for (const char* path : {"/a", "/b", "/c"}) {
                const Timestamp last = first.timestampAt(path);
                QVERIFY2(!last.node || last >= ensemble.acknowledged(path), qPrintable(QString::number(seed)));
            }
        }
    }
};

QTEST_APPLESS_MAIN(TestStore)

}  // namespace tst_ap_store

#include "tst_ap_store.moc"
