// Tests ElectionConnectionManager over real sockets. Two servers that dial each other must settle on one connection.
#include <QDeadlineTimer>
#include <QTest>
#include <asio/io_context.hpp>
#include <memory>

#include "engine/server/net/election_connection_manager.h"
#include "engine/server/net/socket_transport.h"
#include "tests/support/durations.h"
#include "tests/support/results.h"

namespace tst_election_connection_manager {

using namespace qs;
using namespace qs::server;

namespace {

/// The maximum number of connections that two servers may open before settling on one. One or two is typical, but a
/// busy machine may need more.
constexpr int MaxConnections = 4;

std::uint16_t freePort(asio::io_context& loop, const std::string& address) {
    return asio::ip::tcp::acceptor(loop, {asio::ip::make_address(address), 0}).local_endpoint().port();
}

config::ZooConfig twoServers(asio::io_context& loop) {
    config::ZooConfig out;
    for (const NodeId server : {NodeId{1}, NodeId{2}}) {
        config::ServerLine line;
        line.id = server;
        // Use a separate address, so that neither the other server nor a client on this machine takes the port first.
        const std::string address = "127.0.0." + std::to_string(server.value + 1);
        line.electionAddress = {address, freePort(loop, address)};
        out.ensemble.servers[server] = line;
    }
    return out;
}

/// Runs the loops until `condition` returns true. Returns false on timeout.
bool runUntil(std::initializer_list<asio::io_context*> loops, const std::function<bool()>& condition) {
    const QDeadlineTimer deadline(60'000);
    while (!condition() && !deadline.hasExpired()) {
        for (asio::io_context* loop : loops)
            loop->run_one_for(std::chrono::milliseconds(1));
    }
    return condition();
}

/// Real sockets with a manual clock, so that a connection's age does not depend on the machine's load.
struct ManualClockTransport : SocketTransport {
    using SocketTransport::SocketTransport;
    std::chrono::microseconds now() const override { return time; }

    std::chrono::microseconds time{0};
};

/// A server that already has a leader and replies to every vote from a LOOKING peer.
class Voter {
public:
    Voter(asio::io_context& loop, NodeId self, const config::ZooConfig& config)
        : m_transport(loop), m_config(config), m_speaker{self, {}}, m_members(self, m_config.ensemble) {
        ElectionConnectionManager::Callbacks reports;
        reports.onVoteReceived = [this](NodeId from, const codec::ElectionNotification& n) {
            ++received;
            lastConfig = n.configText;
            const auto vote = wire::decodeVote(n);
            if (vote && vote->state == trace::Role::Looking) links->send(from, settled());
        };
        reports.onPeerUnreachable = [](NodeId) {};
        reports.onConnected = [this](NodeId, control::LinkName) { ++connections; };
        reports.onVoteSent = [](NodeId, const zab::Notification&, bool) { return std::uint64_t{0}; };
        reports.onVoteReleased = [](std::uint64_t) {};
        reports.onVoteDropped = [](std::uint64_t, trace::DropReason) {};
        links = std::make_unique<ElectionConnectionManager>(m_transport, m_config, m_speaker, m_members, m_faults,
                                                            std::move(reports));
    }
    void pass(std::chrono::microseconds span) { m_transport.time += span; }

    int received = 0;
    int connections = 0;
    std::string lastConfig;  ///< configuration in the last vote received
    std::unique_ptr<ElectionConnectionManager> links;

    static zab::Notification settled() {
        zab::Notification out;
        out.state = trace::Role::Following;
        out.vote.leader = NodeId{2};
        return out;
    }

private:
    ManualClockTransport m_transport;
    config::ZooConfig m_config;
    wire::SenderInfo m_speaker;
    PeerAddressBook m_members;
    LinkFaults m_faults;
};

}  // namespace

class TestElectionConnectionManager : public QObject {
    Q_OBJECT
private slots:
    /// The server with the lower ID is an observer, which the other server never contacts first.
    void repliesToObserverWithLowerId() {
        asio::io_context loop;
        const config::ZooConfig config = twoServers(loop);
        Voter observer(loop, NodeId{1}, config);
        Voter voter(loop, NodeId{2}, config);
        QVERIFY(test::messageOf(observer.links->listen()).empty());
        QVERIFY(test::messageOf(voter.links->listen()).empty());

        observer.links->send(NodeId{2}, {});
        QVERIFY2(runUntil({&loop}, [&] { return observer.received > 0; }), "the observer received no reply");
    }

    /// A vote that is resent on a new connection carries the currently active configuration.
    void resentVoteCarriesCurrentConfig() {
        asio::io_context loop;
        const config::ZooConfig config = twoServers(loop);
        Voter large(loop, NodeId{2}, config);
        QVERIFY(test::messageOf(large.links->listen()).empty());
        const auto before = std::make_shared<const zab::Ensemble>(config.ensemble);
        const auto after = std::make_shared<const zab::Ensemble>(before->withVersion(7));
        {
            asio::io_context first;  // destroying it closes the connection
            Voter small(first, NodeId{1}, config);
            QVERIFY(test::messageOf(small.links->listen()).empty());

            zab::Notification vote = Voter::settled();
            vote.ensemble = before;
            large.links->send(NodeId{1}, vote);
            QVERIFY(runUntil({&loop, &first}, [&] { return small.lastConfig == before->text; }));
        }
        large.pass(1s);  // a more recent connection would not be replaced
        large.links->updateEnsemble(after);
        asio::io_context second;
        Voter restarted(second, NodeId{1}, config);
        QVERIFY(test::messageOf(restarted.links->listen()).empty());

        restarted.links->send(NodeId{2}, Voter::settled());
        QVERIFY(runUntil({&loop, &second}, [&] { return restarted.received > 0; }));
        QCOMPARE(restarted.lastConfig, after->text);
    }

    void simultaneousDialsSettleOnOneConnection_data() {
        QTest::addColumn<int>("later");
        for (const int later : {0, 50, 200, 500, 1000})
            QTest::addRow("lower ID dials %d us later", later) << later;
    }
    void simultaneousDialsSettleOnOneConnection() {
        QFETCH(int, later);
        for (int round = 0; round < 20; ++round) {
            asio::io_context loop;
            const config::ZooConfig config = twoServers(loop);
            Voter small(loop, NodeId{1}, config);
            Voter large(loop, NodeId{2}, config);
            QVERIFY(test::messageOf(small.links->listen()).empty());
            QVERIFY(test::messageOf(large.links->listen()).empty());
            zab::Notification looking;
            looking.vote.leader = NodeId{2};
            large.links->send(NodeId{1}, looking);
            asio::steady_timer timer(loop, std::chrono::microseconds(later));
            bool haveBothSent = false;
            timer.async_wait([&](const asio::error_code&) {
                small.links->send(NodeId{2}, looking);
                haveBothSent = true;
            });
            QVERIFY2(runUntil({&loop}, [&] { return haveBothSent && small.received > 0 && large.received > 0; }),
                     "the servers did not exchange votes");

            // Servers that keep replacing their connections exceed the limit during these round trips.
            for (int trip = 0; trip < 25 * MaxConnections; ++trip) {
                const int before = small.received;
                small.links->send(NodeId{2}, looking);
                QVERIFY(runUntil({&loop}, [&] { return small.received > before; }));
            }
            QVERIFY2(small.connections <= MaxConnections, qPrintable(QString::number(small.connections)));
            QVERIFY2(large.connections <= MaxConnections, qPrintable(QString::number(large.connections)));
        }
    }
};

QTEST_APPLESS_MAIN(TestElectionConnectionManager)

}  // namespace tst_election_connection_manager

#include "tst_election_connection_manager.moc"
