// Tests log and snapshot files against captured bytes and with corruption at every byte. Corruption must be
// distinguished from a torn tail left by a crash.
#include <QTest>

#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_log.h"
#include "tests/engine/zookeeper/codec/captured.h"

namespace tst_txn_log {

using namespace qs;

namespace {

constexpr std::string_view Record =
    "00000000d19c0a88 00000030 0100001c61ed0000 00000000 000000010000000a 000001a2065fece9 fffffff6 00002710 00000002 "
    "00000002c776b613 42";

/// A znode in a snapshot, captured from Apache ZooKeeper except for its ACL key. The captured key was 2, an index into
/// that server's ACL table. Here the key is -1, which means world:anyone.
constexpr std::string_view SnapNode =
    "000000092f736e61706e6f6465 0000000153 ffffffffffffffff 0000000100000005 0000000100000005 00000000000003e8 "
    "00000000000003e8 00000000 00000000 00000000 0000000000000000 0000000100000005";

tree::Txn numbered(std::uint32_t counter) {
    return {SessionId{1}, 0, Zxid::of(Epoch{1}, counter), 5, tree::SetDataTxn{"/a", tree::Data("data"), 1}, 99};
}

/// Returns a log file with three records, and appends the end offset of each to `ends`.
std::string threeRecords(std::vector<std::size_t>& ends) {
    std::string file = codec::encodeLogHeader();
    for (std::uint32_t i = 1; i <= 3; ++i) {
        file += codec::encodeLogRecord(numbered(i));
        ends.push_back(file.size());
    }
    return file;
}

Result<codec::LogContent> readInChunks(std::string_view file, bool last, std::size_t maxChunk) {
    return codec::readLog([all = codec::memorySource(file),
                           maxChunk](std::span<char> into) { return all(into.first(std::min(maxChunk, into.size()))); },
                          last);
}

}  // namespace

class TestTxnLog : public QObject {
    Q_OBJECT

private slots:
    void capturedHeaderAndRecord() {
        QCOMPARE(captured::hex(codec::encodeLogHeader()), std::string("5a4b4c47000000020000000000000000"));
        const std::string file = codec::encodeLogHeader() + captured::bytes(Record);
        const auto log = codec::readLog(file, false);
        QVERIFY(log.ok());
        QCOMPARE(log->records.size(), 1UZ);
        QCOMPARE(captured::hex(codec::encodeLogRecord(*log->records[0].txn)), captured::hex(captured::bytes(Record)));
    }

    void paddingIsACleanEnd() {
        std::vector<std::size_t> ends;
        const std::string file = threeRecords(ends) + std::string(5000, '\0');
        const auto log = codec::readLog(file, false);
        QVERIFY(log.ok());
        QVERIFY(!log->hasTornTail);
        QCOMPARE(log->records.size(), 3UZ);
        QCOMPARE(log->validBytes, ends[2]);
    }

    void truncationIsTornTailOnlyInLastFile() {
        std::vector<std::size_t> ends;
        const std::string file = threeRecords(ends);
        for (std::size_t n = 0; n <= file.size(); ++n) {
            const std::string cut = file.substr(0, n);
            const bool boundary = n == 16 || n == ends[0] || n == ends[1] || n == ends[2];
            // A record starts with four zero bytes, so truncation within them looks like padding.
            const bool visible = !boundary && (n < 16 || (n - 16) % (ends[0] - 16) > 4);
            const auto log = codec::readLog(cut, true);
            QVERIFY(log.ok());
            QCOMPARE(log->hasTornTail, visible);
            QCOMPARE(log->records.size(),
                     static_cast<std::size_t>(std::ranges::count_if(ends, [n](std::size_t end) { return end <= n; })));
            QVERIFY(codec::readLog(cut + std::string(100, '\0'), true).ok());
            if (visible) QVERIFY(!codec::readLog(cut, false).ok());
        }
    }

    void reportsOffsetOfCorruptRecord() {
        std::vector<std::size_t> ends;
        const std::string file = threeRecords(ends);
        for (std::size_t at = ends[0]; at < ends[1]; ++at) {
            std::string bad = file;
            bad[at] = static_cast<char>(bad[at] ^ 0x41);
            for (const bool last : {true, false}) {
                const auto log = codec::readLog(bad, last);
                QVERIFY2(!log.ok(), std::to_string(at).c_str());
                QCOMPARE(log.error().location.english, "byte " + std::to_string(ends[0]));
            }
        }
    }

    void rejectsZeroLengthAndMissingEndMarker() {
        std::vector<std::size_t> ends;
        const std::string file = threeRecords(ends);
        std::string zeroLength = file;
        zeroLength.replace(ends[0] + 8, 4, 4, '\0');
        std::string zeroHead = file;
        zeroHead.replace(ends[0], 12, 12, '\0');
        std::string noB = file;
        noB[ends[1] - 1] = 'b';
        for (const std::string& bad : {zeroLength, zeroHead, noB}) {
            const auto log = codec::readLog(bad, true);
            QVERIFY(!log.ok());
            QCOMPARE(log.error().location.english, "byte " + std::to_string(ends[0]));
        }
        std::string lastNoB = file;
        lastNoB.back() = 'b';
        QVERIFY(codec::readLog(lastNoB, true)->hasTornTail);
        QVERIFY(!codec::readLog(lastNoB, false).ok());
    }

    void chunkSizeDoesNotAffectResult() {
        std::vector<std::size_t> ends;
        const std::string whole = threeRecords(ends);
        std::string corrupt = whole;
        corrupt[ends[0] + 20] = 'x';
        std::string wide = codec::encodeLogHeader();  // a record that is larger than one read
        tree::Txn large = numbered(1);
        large.body = tree::SetDataTxn{"/a", tree::Data(std::string(300'000, 'x')), 1};
        wide += codec::encodeLogRecord(large) + codec::encodeLogRecord(numbered(2));
        for (const std::string& file : {whole, whole.substr(0, ends[1] + 9), whole.substr(0, 11), corrupt, wide,
                                        whole + std::string(100, '\0'), whole + std::string(100, '\0') + "x"}) {
            for (const bool last : {true, false}) {
                const auto expected = codec::readLog(file, last);
                for (const std::size_t maxChunk : {1U, 7U, 64U, 100'000U}) {
                    const auto found = readInChunks(file, last, maxChunk);
                    QCOMPARE(found.ok(), expected.ok());
                    if (!found) {
                        QCOMPARE(found.error().message(), expected.error().message());
                        continue;
                    }
                    QCOMPARE(found->records.size(), expected->records.size());
                    QCOMPARE(found->hasTornTail, expected->hasTornTail);
                    QCOMPARE(found->validBytes, expected->validBytes);
                }
            }
        }
    }

    void reportsReadError() {
        std::vector<std::size_t> ends;
        const std::string file = threeRecords(ends);
        codec::ByteSource some = codec::memorySource(std::string_view(file).substr(0, ends[1] + 3));
        codec::LogReader log(
            [&some](std::span<char> into) -> Result<std::size_t> {
                auto count = some(into);
                return *count > 0 ? count : Error{"disk", "no"};
            },
            true);
        QVERIFY(log.next());
        QVERIFY(log.next());
        QVERIFY(!log.next());
        QCOMPARE(log.error()->message(), std::string("disk: no"));
        QVERIFY(!log.tornTailError());
    }

    void snapshotMatchesCapturedBytes() {
        tree::Tree tree;
        tree::Znode node = *tree.find("/zookeeper");
        node.data = tree::Data("S");
        node.ctimeMs = node.mtimeMs = 1000;
        node.czxid = node.mzxid = node.pzxid = Zxid{0x100000005};
        const auto root = *tree.find("/");
        tree::Tree::Builder parts;
        parts.add("/", root);
        parts.add("/snapnode", node);
        parts.addSession(SessionId{0x0100000000000001}, {4000});
        const std::string file = codec::encodeSnapshot(std::move(parts).build(Zxid{5}).value());
        QVERIFY(captured::hex(file).starts_with("5a4b534e00000002ffffffffffffffff00000001010000000000000100000fa0"));
        QVERIFY(file.contains(captured::bytes(SnapNode)));
        QVERIFY(captured::hex(file).ends_with("000000012f"));
        QVERIFY(codec::decodeSnapshot(file, Zxid{5}).ok());
    }

    void snapshotRoundTrips() {
        tree::Tree tree;
        const auto acl = tree::makeAcl({{1, "ip", "1.2.3.4"}});
        tree.apply({SessionId{7}, 1, Zxid{0x100000001}, 3, tree::CreateSessionTxn{4000}, 0});
        tree.apply({SessionId{7}, 1, Zxid{0x100000002}, 3, tree::CreateTxn{"/a", nullptr, acl, {}, 1}, 0});
        tree.apply({SessionId{7}, 1, Zxid{0x100000003}, 4,
                    tree::CreateTxn{"/a/b", tree::Data("x"), tree::openAcl(), {}, 1}, 0});
        const std::string file = codec::encodeSnapshot(tree);
        const auto again = codec::decodeSnapshot(file, tree.lastZxid());
        QVERIFY(again.ok());
        QCOMPARE(again->digest(), tree.digest());
        QCOMPARE(again->size(), tree.size());
        QCOMPARE(again->approximateDataSize(), tree.approximateDataSize());
        QCOMPARE(again->find("/a")->childCount, 1);
        QVERIFY(!again->find("/a")->data);
        QVERIFY(*again->find("/a")->acl == *acl);
        QCOMPARE(captured::hex(codec::encodeSnapshot(*again)), captured::hex(file));
        for (std::size_t at = 0; at < file.size(); ++at) {
            std::string bad = file;
            bad[at] = static_cast<char>(bad[at] ^ 0x10);
            QVERIFY2(!codec::decodeSnapshot(bad, tree.lastZxid()).ok(), std::to_string(at).c_str());
            QVERIFY(!codec::decodeSnapshot(std::string_view(file).substr(0, at), tree.lastZxid()).ok() ||
                    at == file.size() - 33);  // a snapshot without the digest is also complete
        }
    }

    /// The last field of a create was added in ZooKeeper 3.4.
    void readsCreateFromZooKeeper33() {
        const std::string record = captured::bytes(
            "00000000d3100ca3 00000049 0132f0c5e4c60000 00000001 0000000000000002 0000013313e756c0 00000001 "
            "000000042f6f6c64 0000000178 00000001 0000001f 00000005776f726c64 00000006616e796f6e65 00 42");
        const auto log = codec::readLog(codec::encodeLogHeader() + record, false);
        QVERIFY2(log.ok(), log ? "" : log.error().message().c_str());
        tree::Tree tree;
        tree.apply(*log->records.at(0).txn);
        QCOMPARE(tree.find("/old")->data.size(), 1UZ);
        QCOMPARE(tree.find("/")->cversion, 1);
        QVERIFY(tree.find("/")->pzxid == Zxid{2});
    }
};

QTEST_APPLESS_MAIN(TestTxnLog)

}  // namespace tst_txn_log

#include "tst_txn_log.moc"
