// Tests that every event type round-trips through the trace stream. For a corrupt or truncated stream, the reader
// returns only a prefix of what was written, and its errors include a byte offset.
#include <QTest>

#include "engine/base/phrases.h"
#include "engine/trace/record/fields.h"
#include "engine/trace/stream/encoding.h"
#include "engine/trace/stream/stream_reader.h"
#include "engine/trace/stream/stream_writer.h"

namespace tst_stream_reader {

using namespace qs;
using namespace qs::trace;

namespace {

EnsembleSettings makeSetting() {
    EnsembleSettings out{Membership::ofSize(3, 1)};
    out.membership.weights[NodeId{2}] = 3;
    out.membership.groups = {out.membership.voters};
    out.timeLimits.tick = VirtualTime::ofMs(200);
    out.timeLimits.initLimit = 7;
    out.initialZxidCounter = 12;
    out.firstSequenceNumber = 7;
    return out;
}
const EnsembleSettings Given = makeSetting();
constexpr std::size_t HeaderBytes =
    8 + 8 + 8 + (4 + 5) + (4 + 8) + (8 + 4 + 4 + 24 + 1) + 4 + 4 + 1 + 1 + 8 + 8 + 3 + 4;

/// Sets each field to a valid, non-default value.
struct Fill {
    void operator()(const char*, bool& v) const { v = true; }
    void operator()(const char*, TextRef& v) const { v.index = 1; }
    void operator()(const char*, TxnRef& v) const { v.index = 2; }
    void operator()(const char*, VirtualTime& v) const { v.us = -5; }
    void operator()(const char*, NodeId& v) const { v.value = 2; }
    template <class T>
    void operator()(const char*, T& v) const {
        if constexpr (std::is_enum_v<T>) {
            v = static_cast<T>(1);
        } else if constexpr (std::is_integral_v<T>) {
            v = std::numeric_limits<T>::max();
        } else {
            v.value = std::numeric_limits<decltype(v.value)>::max() - 3;
        }
    }
};

template <std::size_t I = 0>
void addEveryEvent(std::vector<Record>& records) {
    if constexpr (I < std::variant_size_v<Event>) {
        Record r;
        r.seq = records.size() + 1;
        r.at = VirtualTime{static_cast<std::int64_t>(r.seq) * 1000};
        r.cause = r.seq - 1;
        r.node = NodeId{4};
        r.event.emplace<I>();
        visitFields(r.event, Fill{});
        if (as<FaultChanged>(r)) r.event = FaultChanged{FaultKind::Slow, true, r.node, {}, 5, 6, TextRef{1}};
        if (as<ConfigurationChanged>(r))
            r.event = ConfigurationChanged{0b1110, 0b10000, Zxid{7}, 0b110, 0b1000, Zxid{9}};
        records.push_back(r);
        addEveryEvent<I + 1>(records);
    }
}

TxnEntry txn(std::uint32_t previous, tree::TxnBody body) {
    tree::Txn t;
    t.session = SessionId{-7};
    t.cxid = 3;
    t.zxid = Zxid::of(Epoch{1}, previous + 1);
    t.timeMs = 1767225600000;
    t.treeDigest = 99 + previous;  // an ErrorTxn has a digest too, but not in its log record
    t.body = std::move(body);
    return {std::make_shared<const tree::Txn>(t), TxnRef{previous}};
}

Batch everything() {
    Batch batch;
    batch.texts = {std::string("a\0b", 3),
                   makeText<Phrase::MalformedRequest>(makeText<Phrase::FourLetterWord>("ruok"))};
    batch.txns = {txn(0, tree::CreateTxn{"/a", tree::Data("x"), tree::openAcl(), tree::ZnodeKind::Ttl, 4, 500}),
                  txn(1, tree::ErrorTxn{tree::ErrorCode::NoNode}),
                  txn(2, tree::MultiTxn{{tree::DeleteTxn{"/a", true}, tree::CheckTxn{"/", 5}}})};
    addEveryEvent(batch.records);
    MessageSent vote{};  // addEveryEvent() adds a packet
    vote.content = SentVote{Zxid{9}, Epoch{2}, 3, Role::Leading, NodeId{1}};
    batch.records.push_back(batch.records.back());
    ++batch.records.back().seq;
    vote.to = NodeId{2};
    batch.records.back().event = vote;
    MessageSent promise{};
    promise.kind = MessageKind::Promise;
    promise.to = NodeId{2};
    promise.content = SentBallot{Ballot::of(2, NodeId{2}), Ballot::of(1, NodeId{1}), {1}, true, false};
    batch.records.push_back(batch.records.back());
    ++batch.records.back().seq;
    batch.records.back().event = promise;
    MessageSent write{};
    write.kind = MessageKind::Write;
    write.to = NodeId{2};
    write.content = SentVersion{Zxid{9}, {1}, {1}};
    batch.records.push_back(batch.records.back());
    ++batch.records.back().seq;
    batch.records.back().event = write;
    batch.endTime = batch.records.back().at;
    return batch;
}

/// Returns a trace that started after its ensemble. The first transaction has no predecessor and carries the resulting
/// tree.
Batch lateTrace() {
    tree::Tree state;
    Batch batch;
    batch.txns = {txn(0, tree::CreateTxn{"/a", tree::Data("x"), tree::openAcl(), tree::ZnodeKind::Persistent, 4})};
    state.apply(*batch.txns[0].txn);
    batch.txns[0].treeAfterTxn = std::make_shared<const tree::Tree>(state);
    batch.records = {{1, VirtualTime{7}, 0, NodeId{1}, TreeReset{{1}, batch.txns[0].txn->zxid}}};
    return batch;
}

std::string written(const Batch& batch) {
    std::string out;
    StreamWriter(out, Given).write(batch);
    return out;
}

struct Read {
    Batch batch;
    std::optional<Error> error;
};
Read readAll(std::string_view stream, std::size_t atOnce = 1000) {
    Read out;
    auto opened = StreamReader::open(stream);
    if (!opened) return {{}, opened.error()};
    StreamReader reader = std::move(opened).value();
    for (;;) {
        const auto next = reader.next(atOnce);
        if (!next) {
            out.error = next.error();
            return out;
        }
        if (next->records.empty()) return out;
        const auto add = [](auto& to, const auto& from) { to.insert(to.end(), from.begin(), from.end()); };
        add(out.batch.records, next->records);
        add(out.batch.texts, next->texts);
        add(out.batch.txns, next->txns);
        out.batch.endTime = next->endTime;
    }
}

QString problem(std::string_view stream) {
    const Read read = readAll(stream);
    return read.error ? QString::fromStdString(read.error->message()) : QString("none");
}

/// Replaces the bytes at offset `at` and recomputes the section's checksum, so that only the content is invalid.
std::string patched(std::string stream, std::size_t sectionBegin, std::size_t sectionEnd, std::size_t at,
                    std::string_view bytes) {
    stream.replace(at, bytes.size(), bytes);
    const std::uint32_t checksum =
        sectionChecksum(std::string_view(stream).substr(sectionBegin, sectionEnd - sectionBegin));
    for (std::size_t i = 0; i < 4; ++i)
        stream[sectionEnd + i] = static_cast<char>(checksum >> (8 * i));
    return stream;
}

/// Returns a stream with one record: a CommandIssued without a node, with the fields u8 source and u32 text.
std::string oneRecord() {
    Batch batch;
    batch.texts = {"kill 1"};
    batch.records = {{1, VirtualTime{7}, 0, {}, CommandIssued{CommandSource::User, {1}}}};
    return written(batch);
}
constexpr std::size_t OneText = HeaderBytes;
constexpr std::size_t OneRecord = OneText + 1 + 4 + 6 + 4;
constexpr std::size_t OneEnd = OneRecord + 1 + 8 + 8 + 8 + 1 + 1 + 1 + 4;

}  // namespace

class TestStreamReader : public QObject {
    Q_OBJECT

private slots:
    void everyEventRoundTrips() {
        const std::string stream = written(everything());
        for (const std::size_t atOnce : {1U, 7U, 1000U}) {
            const Read read = readAll(stream, atOnce);
            QVERIFY2(!read.error, read.error ? read.error->message().c_str() : "");
            QCOMPARE(written(read.batch), stream);
            QCOMPARE(read.batch.endTime.us, everything().endTime.us);
        }
    }

    void initialStateRoundTrips() {
        const std::string stream = written(lateTrace());
        const Read read = readAll(stream);
        QVERIFY2(!read.error, read.error ? read.error->message().c_str() : "");
        QCOMPARE(written(read.batch), stream);
        const auto& state = read.batch.txns.at(0).treeAfterTxn;
        QVERIFY(state);
        QCOMPARE(state->digest(), lateTrace().txns[0].treeAfterTxn->digest());
        QVERIFY(state->lastZxid() == lateTrace().txns[0].txn->zxid);
        // A state may follow only a transaction without a predecessor, and only once.
        const std::size_t at = stream.find('S', HeaderBytes);
        const std::size_t end = stream.size() - (1 + 8 + 8 + 8 + 1 + 1 + 4 + 8 + 4);
        const std::string section = stream.substr(at, end - at);
        QCOMPARE(problem(stream.substr(0, end) + section),
                 QStringLiteral("byte %1: state section does not follow an initial transaction").arg(end));
        QCOMPARE(problem(stream.substr(0, HeaderBytes) + section),
                 QStringLiteral("byte %1: state section does not follow an initial transaction").arg(HeaderBytes));
    }

    /// A process sends its stream in chunks that consist of whole sections.
    void continuesAcrossChunks() {
        Batch second;
        second.texts = {"third"};
        second.records = {{everything().records.size() + 1, everything().endTime, 1, NodeId{1}, Notice{{3}}}};
        std::string stream;
        StreamWriter writer(stream, Given);
        writer.write(everything());
        const std::string first = std::exchange(stream, {});
        writer.write(second);
        auto opened = StreamReader::open(first);
        QVERIFY(opened.ok());
        StreamReader reader = std::move(opened).value();
        while (!reader.next(7)->records.empty()) {
        }
        reader.continueWith(stream);
        const auto next = reader.next(7);
        QVERIFY2(next.ok(), next.ok() ? "" : next.error().message().c_str());
        QCOMPARE(next->texts, (std::vector<Text>{"third"}));
        QCOMPARE(next->records.size(), 1UZ);
        QCOMPARE(next->records[0].seq, second.records[0].seq);
    }

    void transactionsRoundTrip() {
        const Batch before = everything();
        const Batch after = readAll(written(before)).batch;
        QCOMPARE(after.txns.size(), before.txns.size());
        for (std::size_t i = 0; i < before.txns.size(); ++i) {
            QCOMPARE(tree::contentHash(*after.txns[i].txn), tree::contentHash(*before.txns[i].txn));
            QCOMPARE(after.txns[i].previous.index, before.txns[i].previous.index);
        }
    }

    void textsRoundTrip() { QVERIFY(readAll(written(everything())).batch.texts == everything().texts); }

    void rejectsInvalidPhrase_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("error");
        const auto phrase = [](const char* name) {
            return QByteArray("P").append(static_cast<char>(qstrlen(name))).append(3, '\0').append(name);
        };
        QTest::newRow("unknown name") << phrase("Sunset") << "byte 120: unknown phrase";
        QTest::newRow("empty name") << phrase("") << "byte 120: unknown phrase";
        QTest::newRow("missing argument") << phrase("DiskSwappedWith") << "byte 139: unexpected end of stream";
        QTest::newRow("invalid argument")
            << QByteArray(phrase("DiskSwappedWith") + "X") << "byte 139: expected literal text (T) or a phrase (P)";
        QByteArray deep;
        for (int i = 0; i < 1000; ++i)
            deep += phrase("MalformedRequest");
        QTest::newRow("too deep") << deep << "byte 204: phrases are nested too deeply";
    }
    void rejectsInvalidPhrase() {
        QFETCH(QByteArray, text);
        QFETCH(QString, error);
        QCOMPARE(problem(written({}) + text.toStdString()), error);
    }

    void ensembleSettingsRoundTrip() {
        const auto reader = StreamReader::open(written({}));
        QVERIFY(reader.ok());
        const EnsembleSettings& read = reader->settings();
        QCOMPARE(read.membership.voters.bits(), Given.membership.voters.bits());
        QCOMPARE(read.membership.observers.bits(), Given.membership.observers.bits());
        QVERIFY(read.membership.weights == Given.membership.weights);
        QVERIFY(read.membership.groups == Given.membership.groups);
        QCOMPARE(read.timeLimits.maxElectionTime().us, Given.timeLimits.maxElectionTime().us);
        QCOMPARE(read.timeLimits.syncTimeout().us, Given.timeLimits.syncTimeout().us);
        QCOMPARE(read.initialZxidCounter, Given.initialZxidCounter);
        QCOMPARE(read.firstSequenceNumber, Given.firstSequenceNumber);
        QVERIFY(read.protocol == Given.protocol);
    }

    void variantRoundTrips() {
        const auto roundTrip = [](const EnsembleSettings& settings) {
            std::string bytes;
            Encoder(bytes).settings(settings);
            Decoder decoder(bytes, 0);
            const EnsembleSettings read = decoder.settings(false);
            return decoder.ok() && read.variant == settings.variant;
        };
        EnsembleSettings settings = Given;
        settings.protocol = Protocol::Raft;
        settings.variant = ProtocolVariant::without({Rule::RaftOneVote, Rule::RaftCurrentTerm});
        settings.variant.setBasic(true);
        QVERIFY(roundTrip(settings));

        settings.variant.setOff(Rule::ZabDurableAck);
        QVERIFY(!roundTrip(settings));
    }

    void detectsCorruptionAtEveryByte() {
        const std::string whole = written(everything());
        for (std::size_t at = 0; at < whole.size(); ++at) {
            for (const char change : {'\x01', '\x80', '\xff'}) {
                std::string stream = whole;
                stream[at] = static_cast<char>(stream[at] ^ change);
                const Read read = readAll(stream);
                QVERIFY2(read.error, qPrintable(QString("corruption at byte %1 was not detected").arg(at)));
                QVERIFY2(read.error->location.english.starts_with("byte "), read.error->message().c_str());
                QVERIFY(whole.starts_with(written(read.batch)));
            }
        }
    }

    void truncationYieldsErrorOrPrefix() {
        const std::string whole = written(everything());
        std::size_t prefixes = 0;
        for (std::size_t n = 0; n < whole.size(); ++n) {
            const Read read = readAll(std::string_view(whole).substr(0, n));
            QVERIFY(read.error || whole.starts_with(written(read.batch)));
            prefixes += read.error ? 0 : 1;
        }
        const Batch batch = everything();
        // Truncation at a section boundary is undetectable.
        QCOMPARE(prefixes, batch.texts.size() + batch.txns.size() + batch.records.size());
    }

    /// The views could not describe these records.
    void impossibleEventsAreRejected() {
        const auto problemWith = [](Protocol protocol, Event event, NodeId node) {
            EnsembleSettings settings{Membership::ofSize(3, 0)};
            settings.protocol = protocol;
            Batch batch;
            batch.records.push_back({1, {}, 0, node, event});
            std::string stream;
            StreamWriter(stream, settings).write(batch);
            return problem(stream);
        };
        const NodeId one{1};
        QCOMPARE(problemWith(Protocol::Zab, RoleChanged{}, one), QString("none"));
        QVERIFY(problemWith(Protocol::Eventual, RoleChanged{}, one).endsWith(u"this protocol has no leader"));
        QVERIFY(problemWith(Protocol::Zab, FaultChanged{FaultKind::Skew, true, one}, one).endsWith(u"invalid fault"));
        const FaultChanged negativeDelay{FaultKind::ClientLink, true, {}, {}, 0, INT64_MIN};
        QVERIFY(problemWith(Protocol::Zab, negativeDelay, {}).endsWith(u"invalid fault"));
    }

    void errorsIncludeByteOffset_data() {
        QTest::addColumn<int>("section");
        QTest::addColumn<int>("at");
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("error");
        const int text = static_cast<int>(OneText);
        const int record = static_cast<int>(OneRecord);
        QTest::newRow("kind of section")
            << record << record << QByteArray("Z")
            << "byte 134: expected a text (T or P), a transaction (X), a state (S) or a record (R)";
        QTest::newRow("length") << text << text + 1 << QByteArray("\xff\xff\xff\xff")
                                << "byte 120: length extends past the end of the stream";
        QTest::newRow("number") << record << record + 1 << QByteArray("\x02")
                                << "byte 135: record numbers are not consecutive";
        QTest::newRow("time") << record << record + 9 << QByteArray("\xff\xff\xff\xff\xff\xff\xff\xff")
                              << "byte 143: invalid timestamp";
        QTest::newRow("time beyond that of a recording")
            << record << record + 9 << QByteArray(8, '\x01') << "byte 143: invalid timestamp";
        QTest::newRow("cause") << record << record + 17 << QByteArray("\x01")
                               << "byte 151: cause does not precede its effect";
        QTest::newRow("node") << record << record + 25 << QByteArray("\x05")
                              << "byte 159: node is not a member of the ensemble";
        QTest::newRow("node out of range")
            << record << record + 25 << QByteArray("\xff") << "byte 159: node is not a member of the ensemble";
        QTest::newRow("event") << record << record + 26 << QByteArray("\xf0") << "byte 160: unknown event type";
        QTest::newRow("event without its node")
            << record << record + 26 << QByteArray("\x01") << "byte 159: this event type requires a node";
        QTest::newRow("enumerator") << record << record + 27 << QByteArray("\x04") << "byte 161: invalid enum value";
        QTest::newRow("text") << record << record + 28 << QByteArray("\x02")
                              << "byte 162: reference to an undefined text";
        QTest::newRow("checksum") << text << text + 5 << QByteArray() << "byte 119: checksum mismatch";
        QTest::newRow("magic") << 0 << 0 << QByteArray("P") << "byte 0: not a trace file: missing QSTRACE signature";
        QTest::newRow("version") << 0 << 7 << QByteArray("1")
                                 << "byte 7: unsupported trace version; this build reads versions 8 and 9";
        QTest::newRow("node 0") << 0 << 8 << QByteArray("\x03") << "byte 8: node 0 cannot be a member";
        QTest::newRow("no voters") << 0 << 8 << QByteArray(1, '\0') << "byte 16: the ensemble has no voters";
    }
    void errorsIncludeByteOffset() {
        QFETCH(int, section);
        QFETCH(int, at);
        QFETCH(QByteArray, bytes);
        QFETCH(QString, error);
        const auto begin = static_cast<std::size_t>(section);
        const std::size_t checksum = begin == 0 ? HeaderBytes - 4 : begin == OneText ? OneRecord - 4 : OneEnd;
        std::string stream = oneRecord();
        QCOMPARE(stream.size(), OneEnd + 4);
        stream = patched(stream, begin, checksum, static_cast<std::size_t>(at), bytes.toStdString());
        if (bytes.isEmpty()) stream[static_cast<std::size_t>(at)] ^= 1;
        QCOMPARE(problem(stream), error);
    }

    void rejectsTimeThatGoesBackward() {
        Batch batch = everything();
        --batch.records.back().at.us;
        QVERIFY(problem(written(batch)).endsWith(u"timestamp is earlier than that of the previous record"));
    }

    void returnsRecordsBeforeCorruption() {
        std::string stream = written(everything());
        stream.back() = static_cast<char>(stream.back() ^ 1);
        const Read read = readAll(stream);
        QVERIFY(read.error);
        QCOMPARE(read.batch.records.size(), everything().records.size() - 1);
    }
};

QTEST_APPLESS_MAIN(TestStreamReader)

}  // namespace tst_stream_reader

#include "tst_stream_reader.moc"
