// Tests for Stream, Dialer and Listener. Bytes are sent only when flushed. Injected faults delay or hold incoming bytes
// but never reorder them.
#include <poll.h>

#include <QTest>
#include <array>
#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/write.hpp>
#include <optional>
#include <vector>

#include "engine/server/net/stream.h"
#include "tests/support/results.h"

namespace tst_stream {

using namespace qs::server;
using namespace std::chrono_literals;
using asio::ip::tcp;

namespace {

/// Blocks until the kernel has delivered bytes to the socket.
void waitUntilReadable(int descriptor) {
    pollfd wanted{.fd = descriptor, .events = POLLIN, .revents = 0};
    QCOMPARE(::poll(&wanted, 1, 10'000), 1);
}

/// Two streams on one event loop. When the loop runs, both have a byte to read.
struct TwoStreams {
    asio::io_context loop;
    tcp::acceptor acceptor{loop, tcp::endpoint(asio::ip::address_v4::loopback(), 0)};
    std::array<tcp::socket, 2> others{tcp::socket(loop), tcp::socket(loop)};
    std::array<StreamPtr, 2> streams;
    std::string received;

    explicit TwoStreams(const std::function<void(std::size_t)>& onReceived) {
        for (std::size_t i = 0; i < 2; ++i) {
            tcp::socket own(loop);
            own.connect(acceptor.local_endpoint());
            acceptor.accept(others.at(i));
            const int descriptor = own.native_handle();
            streams.at(i) = std::make_shared<Stream>(std::move(own));
            streams.at(i)->start(
                [this, onReceived, i](std::string_view bytes) {
                    received += bytes;
                    onReceived(i);
                },
                [](const std::string&) {});
            asio::write(others.at(i), asio::buffer("x", 1));
            waitUntilReadable(descriptor);
        }
    }
};

struct Pair {
    asio::io_context loop;
    asio::executor_work_guard<asio::io_context::executor_type> runs{loop.get_executor()};
    tcp::socket other{loop};
    StreamPtr stream;
    int descriptor = -1;  ///< the stream's socket
    std::string received;
    std::string ended;

    Pair() {
        tcp::acceptor acceptor(loop, tcp::endpoint(asio::ip::address_v4::loopback(), 0));
        tcp::socket own(loop);
        own.connect(acceptor.local_endpoint());
        acceptor.accept(other);
        own.set_option(tcp::socket::send_buffer_size(1 << 20));  // A tuned kernel could buffer a whole large write.
        descriptor = own.native_handle();
        stream = std::make_shared<Stream>(std::move(own));
        stream->start([this](std::string_view bytes) { received += bytes; },
                      [this](const std::string& why) { ended = why; });
    }
    ~Pair() {
        if (stream) stream->close();
    }

    /// Returns once the stream's socket is readable, so that loop.poll() lets the stream read.
    void sendFromPeer(const std::string& bytes) {
        asio::write(other, asio::buffer(bytes));
        waitUntilReadable(descriptor);
    }
    /// Reads `count` bytes sent by the stream. Returns fewer if they do not arrive within ten seconds.
    std::string readAtPeer(std::size_t count) {
        std::string out(count, '\0');
        std::size_t taken = 0;
        other.non_blocking(true);
        until([&] {
            asio::error_code error;
            taken += other.read_some(asio::buffer(out.data() + taken, count - taken), error);
            return taken == count || (error && error != asio::error::would_block);
        });
        return out.substr(0, taken);
    }
    /// Runs the loop until `happened` returns true. Returns false if that takes more than ten seconds.
    template <class F>
    bool until(F happened) {
        const auto last = std::chrono::steady_clock::now() + 10s;
        while (!happened() && std::chrono::steady_clock::now() < last)
            loop.run_one_for(50ms);
        return happened();
    }
    bool receives(const std::string& all) {
        return until([&] { return received == all; });
    }
};

}  // namespace

class TestStream : public QObject {
    Q_OBJECT
private slots:
    void prefersFirstIpv4Address() {
        const tcp::endpoint six(asio::ip::address_v6::loopback(), 1);
        const tcp::endpoint four(asio::ip::address_v4::loopback(), 1);
        const auto chosen = [](std::vector<tcp::endpoint> all) {
            return preferredEndpoint(tcp::resolver::results_type::create(all.begin(), all.end(), "localhost", "1"));
        };
        QVERIFY(chosen({six, four}) == four);
        QVERIFY(chosen({four, six}) == four);
        QVERIFY(chosen({six}) == six);
    }

    /// A new leader may start listening shortly after its followers have dialed it.
    void retriesRefusedConnection_data() {
        QTest::addColumn<int>("again");
        QTest::addColumn<bool>("connects");
        QTest::newRow("with retries") << 10'000 << true;
        QTest::newRow("without retries") << 0 << false;
    }
    void retriesRefusedConnection() {
        QFETCH(int, again);
        QFETCH(bool, connects);
        asio::io_context loop;
        tcp::acceptor acceptor(loop, tcp::endpoint(asio::ip::address_v4::loopback(), 0));
        const tcp::endpoint at = acceptor.local_endpoint();
        acceptor.close();
        std::optional<bool> connected;
        const Dialer dialer(
            loop, "127.0.0.1", at.port(), PeerPolicy::CurrentUser, 20s,
            [&](const StreamPtr& stream) { connected = stream != nullptr; }, std::chrono::milliseconds(again));
        constexpr int Handlers = 10;  // The lookup takes one handler, and each refused attempt takes two.
        for (int i = 0; i < Handlers && !connected; ++i)
            loop.run_one();
        QCOMPARE(connected.has_value(), !connects);
        acceptor.open(at.protocol());
        acceptor.set_option(tcp::acceptor::reuse_address(true));
        acceptor.bind(at);
        acceptor.listen();
        loop.restart();
        while (!connected && loop.run_one_for(10s) > 0) {
        }
        QCOMPARE(connected, std::optional(connects));
    }

    /// A listener on the wildcard address of either family accepts both IPv4 and IPv6, as in ZooKeeper.
    void wildcardAddressIsDualStack_data() {
        QTest::addColumn<QString>("any");
        QTest::newRow("0.0.0.0") << "0.0.0.0";
        QTest::newRow("::") << "::";
    }
    void wildcardAddressIsDualStack() {
        QFETCH(const QString, any);
        asio::io_context loop;
        asio::error_code error;
        tcp::acceptor probe(loop);
        probe.open(tcp::v6(), error);
        if (!error) probe.bind(tcp::endpoint(asio::ip::address_v6::loopback(), 0), error);
        if (error) QSKIP("IPv6 is not available");
        const std::uint16_t port = probe.local_endpoint().port();
        probe.close();
        std::vector<StreamPtr> received;
        std::unique_ptr<Listener> listener;
        const tcp::endpoint at(asio::ip::make_address(any.toStdString()), port);
        QCOMPARE(qs::test::messageOf(Listener::open(
                     loop, at, [&](const StreamPtr& stream) { received.push_back(stream); }, listener)),
                 std::string());
        std::vector<std::string> addresses;
        for (const char* from : {"127.0.0.1", "::1"}) {
            tcp::socket client(loop);
            client.connect(tcp::endpoint(asio::ip::make_address(from), port));
            while (received.empty() && loop.run_one_for(10s) > 0) {
            }
            QCOMPARE(received.size(), 1UZ);
            QCOMPARE(received[0]->peerPort(), client.local_endpoint().port());
            addresses.push_back(received[0]->peerAddress());
            received.clear();
        }
        QCOMPARE(addresses, (std::vector<std::string>{"127.0.0.1", "0:0:0:0:0:0:0:1"}));
    }

    /// Unflushed bytes are held back even while flushed bytes are still being written.
    void sendsNothingBeforeFlush() {
        Pair pair;
        const std::string large(16UZ << 20U, 'm');
        pair.stream->write(large);
        pair.stream->flush();
        pair.loop.poll();
        QVERIFY(pair.stream->unsentBytes() > 0);
        pair.stream->write("released");
        pair.stream->flush();
        pair.stream->write("not yet");
        pair.stream->closeGracefully();
        QVERIFY(pair.readAtPeer(large.size() + 8).ends_with("mreleased"));
        pair.loop.poll();
        QCOMPARE(pair.other.available(), 0UZ);
        pair.stream->flush();
        QCOMPARE(pair.readAtPeer(7), std::string("not yet"));
    }

    void delaysIncomingBytes() {
        Pair pair;
        pair.stream->setReadDelay(30ms);
        const auto begin = std::chrono::steady_clock::now();
        pair.sendFromPeer("late");
        QVERIFY(pair.receives("late"));
        QVERIFY(std::chrono::steady_clock::now() - begin >= 30ms);
    }

    /// End of stream is also delayed. Removing the delay releases the queued bytes, and later bytes do not overtake
    /// them.
    void delayPreservesOrder() {
        Pair pair;
        pair.stream->setReadDelay(1h);
        pair.sendFromPeer("a");
        pair.loop.poll();
        pair.stream->setReadDelay(0ms);
        pair.sendFromPeer("b");
        pair.other.shutdown(tcp::socket::shutdown_send);
        QVERIFY(pair.until([&] { return !pair.ended.empty(); }));
        QCOMPARE(pair.received, std::string("ab"));
    }

    /// setReadPaused() also holds bytes that have arrived and are still delayed.
    void holdsDelayedBytes() {
        Pair pair;
        pair.stream->setReadDelay(1h);
        pair.sendFromPeer("a");
        pair.loop.poll();
        pair.stream->setReadPaused(true);
        pair.sendFromPeer("b");
        pair.stream->setReadDelay(0ms);  // The delayed bytes are now due.
        pair.loop.poll();
        QCOMPARE(pair.received, std::string());
        pair.stream->setReadPaused(false);
        QVERIFY(pair.receives("ab"));
    }

    void delaysOutgoingBytesInOrder() {
        Pair pair;
        pair.stream->setWriteDelay(60ms);
        const auto begin = std::chrono::steady_clock::now();
        pair.stream->write("a");
        pair.stream->flush();
        QCOMPARE(pair.readAtPeer(1), std::string("a"));
        QVERIFY(std::chrono::steady_clock::now() - begin >= 60ms);
        pair.stream->setWriteDelay(1h);
        pair.stream->write("b");
        pair.stream->flush();
        pair.stream->setWriteDelay(0ms);
        pair.stream->write("c");
        pair.stream->flush();
        QCOMPARE(pair.readAtPeer(2), std::string("bc"));
    }

    /// A cut holds data in both directions, as well as end of stream.
    void cutIsSilent() {
        Pair pair;
        pair.stream->setLinkCut(true);
        pair.sendFromPeer("a");
        pair.stream->write("b");
        pair.stream->flush();
        pair.loop.poll();
        QCOMPARE(pair.received, std::string());
        pair.other.non_blocking(true);
        asio::error_code error;
        std::array<char, 8> buffer{};
        pair.other.read_some(asio::buffer(buffer), error);
        QVERIFY(error == asio::error::would_block);
        pair.stream->closeGracefully();
        pair.loop.poll();
        pair.other.read_some(asio::buffer(buffer), error);
        QVERIFY(error == asio::error::would_block);
        pair.stream->setLinkCut(false);
        QCOMPARE(pair.readAtPeer(1), std::string("b"));
    }

    /// hold(false) delivers nothing itself, because its caller may be iterating over its connections. The event loop
    /// delivers the bytes and end of stream later.
    void eventLoopDeliversHeldBytes() {
        Pair pair;
        pair.stream->setReadDelay(1h);
        pair.sendFromPeer("a");
        pair.other.shutdown(tcp::socket::shutdown_send);
        pair.loop.poll();
        pair.stream->setReadPaused(true);
        pair.stream->setReadDelay(0ms);  // The delayed bytes are now due.
        pair.loop.poll();
        const std::string before = pair.received + pair.ended;
        pair.stream->setReadPaused(false);
        QCOMPARE(pair.received + pair.ended, before);
        QVERIFY(pair.until([&] { return !pair.ended.empty(); }));
        QCOMPARE(pair.received, std::string("a"));
    }

    /// A stream's callbacks may own the stream. Closing it destroys the callbacks, which breaks the cycle.
    void freesClosedConnection_data() {
        QTest::addColumn<QString>("end");
        for (const char* end : {"closed", "finished", "closed by the peer", "ended late"})
            QTest::newRow(end) << end;
    }
    void freesClosedConnection() {
        QFETCH(const QString, end);
        Pair pair;
        pair.stream->start([own = pair.stream](std::string_view) { own->close(); },
                           [own = pair.stream](const std::string&) { own->close(); });
        const std::weak_ptr<Stream> watched = pair.stream;
        if (end == "ended late") pair.stream->setReadDelay(10ms);
        if (end == "closed") {
            pair.stream->close();
        } else if (end == "finished") {
            pair.stream->closeGracefully();
            pair.stream->flush();
        } else {
            pair.other.shutdown(tcp::socket::shutdown_send);
        }
        pair.stream.reset();
        QVERIFY(pair.until([&] { return watched.expired(); }));
    }

    /// Both streams become readable in the same round of the loop. The stream that reads first closes the other one,
    /// which must then report no bytes.
    void streamClosedInSameRoundDeliversNothing() {
        TwoStreams* both = nullptr;
        TwoStreams two([&both](std::size_t i) { both->streams.at(1 - i)->close(); });
        both = &two;
        two.loop.poll();
        QCOMPARE(two.received, std::string("x"));
    }

    void afterRoundRunsOnceAllStreamsAreServed() {
        std::vector<std::string> receivedAfterRound;
        TwoStreams* both = nullptr;
        TwoStreams two([&](std::size_t) {
            const bool inRound = ReadPoller::of(both->loop.get_executor()).runAfterPollRound([&] {
                receivedAfterRound.push_back(both->received);
            });
            QVERIFY(inRound);
        });
        both = &two;
        QVERIFY(!ReadPoller::of(two.loop.get_executor()).runAfterPollRound([] { QFAIL("there was no round"); }));
        two.loop.poll();
        QCOMPARE(receivedAfterRound, (std::vector<std::string>{"xx", "xx"}));
    }
};

QTEST_APPLESS_MAIN(TestStream)

}  // namespace tst_stream

#include "tst_stream.moc"
