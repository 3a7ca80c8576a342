// Tests the wire format between Multi-Paxos servers.
#include <QTest>

#include "engine/protocols/common/record_log.h"
#include "engine/protocols/multipaxos/files.h"
#include "engine/protocols/multipaxos/wire.h"
#include "engine/zookeeper/codec/election_message.h"
#include "tests/engine/protocols/multipaxos/samples.h"

namespace tst_multipaxos_wire {

using namespace qs;
using namespace qs::multipaxos;
using namespace qs::multipaxos::samples;

std::string greeting(NodeId sender = One) {
    return std::string(MultiPaxosFormats.wireMagic) + encodeHello(Hello{sender, "voters 1,2,3", 9}, MultiPaxosFormats);
}

/// Feeds the stream in pieces of `pieceSize` bytes, and returns its messages.
Result<std::vector<Message>> decode(std::string_view stream, std::size_t pieceSize = 1) {
    WireDecoder decoder(MultiPaxosFormats);
    std::vector<Message> out;
    for (std::size_t at = 0; at < stream.size(); at += pieceSize) {
        decoder.feed(stream.substr(at, pieceSize));
        for (;;) {
            const auto item = decoder.next();
            if (!item) return item.error();
            if (!*item) break;
            if (const auto* snapshot = std::get_if<Snapshot>(&**item)) out.emplace_back(*snapshot);
            if (const auto* frame = std::get_if<MessageFrame>(&**item)) {
                const auto message = decodeMessage(*frame);
                QS_TRY(message);
                out.push_back(*message);
            }
        }
    }
    return out;
}

QString errorOf(std::string_view stream) {
    const auto decoded = decode(stream);
    return decoded ? QString() : QString::fromStdString(decoded.error().message());
}

class TestMultiPaxosWire : public QObject {
    Q_OBJECT

private slots:
    void everyMessageRoundTrips() {
        QCOMPARE(messages().size(), std::variant_size_v<Message::variant> - 1);
        for (const Message& message : messages()) {
            const std::vector<Message> read = decode(greeting() + encodeFrame(message)).value();
            QCOMPARE(read.size(), 1UZ);
            QCOMPARE(read.front().index(), message.index());
            QCOMPARE(encodeFrame(read.front()), encodeFrame(message));
        }
    }

    /// If this fails, the format has changed, and the rules version must be increased.
    void formatIsStable() {
        const std::string frame = encodeFrame(Message{Accepted{Ballot{0x0102}, 5}});
        QCOMPARE(QByteArray::fromStdString(frame).toHex(' '),
                 "14 00 00 00 f1 50 19 9e 91 a8 02 43 00 00 00 07 00 00 00 00 00 00 01 02 00 00 00 00 00 00 00 05");
    }

    void otherFramesCanInterruptSnapshot() {
        ReplicatedState state = withSession();
        for (std::uint64_t number = 2; number < 5000; ++number)
            execute(state, write({One, 1, number}, create("/n", tree::CreateMode::PersistentSequential)));
        execute(state, resume({Two, 1, 1}));
        std::string stream = greeting();
        std::size_t frames = 0;
        for (SnapshotEncoder encoder({std::make_shared<const ReplicatedState>(state)}); !encoder.isDone(); ++frames)
            stream += encodeFrame(Message{Ask{1}}) + encoder.nextFrame();
        QVERIFY(frames > 2);
        const std::vector<Message> read = decode(stream, 1000).value();
        QCOMPARE(read.size(), frames + 1);
        const ReplicatedState& received = *std::get<Snapshot>(read.back()).state;
        QCOMPARE(received.tree.digest(), state.tree.digest());
        QCOMPARE(received.firstOpenSlot(), state.firstOpenSlot());
        QCOMPARE(received.ensembleId, state.ensembleId);
        QVERIFY(received.leader == First);
        QVERIFY(received.lastRequests == state.lastRequests);
        QVERIFY(received.sessionOwners.find(Session));
        QCOMPARE(*received.lastResumptions.find(Session), state.firstOpenSlot() - 1);
    }

    void flippedBitNeverYieldsMessage() {
        const std::string stream = greeting() + encodeFrame(messages().at(5));
        for (std::size_t bit = 0; bit < 8 * stream.size(); ++bit) {
            std::string corrupt = stream;
            corrupt[bit / 8] = static_cast<char>(corrupt[bit / 8] ^ (1 << bit % 8));
            const auto read = decode(corrupt, stream.size());
            QVERIFY2(!read || read->empty(), qPrintable(QString::number(bit)));
        }
    }

    void refusesForeignStreamsWithReason() {
        QVERIFY(errorOf("GET / HTTP/1.1\r\n").contains(u"not a Multi-Paxos server"));
        QVERIFY(errorOf(codec::encodeElectionHandshake({3, "127.0.0.1:2888"})).contains(u"runs ZAB"));
        QVERIFY(errorOf(std::string(MultiPaxosFormats.wireMagic) + encodeFrame(Message{Ask{1}}))
                    .contains(u"expected a hello"));
        QVERIFY(errorOf(greeting(Two) + encodeFrame(Message{Prepare{First, 1}})).contains(u"another server"));
        std::string newer = encodeHello(Hello{One, "voters 1"}, MultiPaxosFormats).substr(protocols::BatchHeaderBytes);
        ++newer.at(7);  // the last byte of the version
        QVERIFY(errorOf(std::string(MultiPaxosFormats.wireMagic) + protocols::encodeRecordBatch(newer))
                    .contains(u"rules version"));
    }
};

QTEST_APPLESS_MAIN(TestMultiPaxosWire)

}  // namespace tst_multipaxos_wire

#include "tst_multipaxos_wire.moc"
