// Tests that the Jute encoding writes and reads every type and rejects invalid lengths and counts.
#include <QTest>

#include "engine/zookeeper/codec/jute.h"
#include "tests/engine/zookeeper/codec/captured.h"

namespace tst_jute {

using namespace qs;
using namespace qs::codec;

namespace {

const std::string Hostile = captured::bytes("fffffffe");
const std::string Huge = captured::bytes("7fffffff");
const std::string Null = captured::bytes("ffffffff");

}  // namespace

class TestJute : public QObject {
    Q_OBJECT

private slots:
    void encodesEveryType() {
        JuteWriter w;
        w.write(true);
        w.write(false);
        w.writeInt32(-2);
        w.writeInt64(0x0102030405060708);
        w.write(Zxid::of(Epoch{1}, 7));
        w.write("/a");
        w.write(tree::Data());
        w.write(tree::Data(""));
        w.write(tree::Data("d"));
        w.write(std::vector<std::string>{"x", ""});
        w.write(std::vector<tree::Acl>{{31, "world", "anyone"}});
        const std::string want = captured::bytes(
            "01 00 fffffffe 0102030405060708 0000000100000007 000000022f61 ffffffff 00000000 0000000164 "
            "00000002 0000000178 00000000 00000001 0000001f 00000005776f726c64 00000006616e796f6e65");
        QCOMPARE(captured::hex(w.bytes()), captured::hex(want));
        QCOMPARE(captured::hex(w.takeFrame()), captured::hex(captured::frame(want)));
    }

    void decodesEveryType() {
        const std::string in = captured::bytes(
            "02 00 fffffffe 0102030405060708 0000000100000007 000000022f61 ffffffff 00000000 0000000164 "
            "00000002 0000000178 00000000 00000001 0000001f 00000005776f726c64 00000006616e796f6e65");
        JuteReader r(in);
        QVERIFY(r.readBool());  // any nonzero byte is true
        QVERIFY(!r.readBool());
        QCOMPARE(r.readInt32(), -2);
        QCOMPARE(r.readInt64(), 0x0102030405060708);
        QVERIFY(r.readZxid() == Zxid::of(Epoch{1}, 7));
        QCOMPARE(r.readString(), std::string("/a"));
        QVERIFY(r.readBuffer() == nullptr);
        QVERIFY(r.readBuffer() == tree::Data(""));
        QVERIFY(r.readBuffer() == tree::Data("d"));
        QVERIFY((r.readStrings() == std::vector<std::string>{"x", ""}));
        QVERIFY((r.readAcl() == std::vector<tree::Acl>{{31, "world", "anyone"}}));
        QVERIFY(r.ok());
        QCOMPARE(r.remaining(), 0UZ);
    }

    void statIs68Bytes() {
        tree::Stat stat;
        stat.czxid = Zxid{1};
        stat.mzxid = Zxid{2};
        stat.ctimeMs = 3;
        stat.mtimeMs = 4;
        stat.version = 5;
        stat.cversion = 6;
        stat.aversion = 7;
        stat.ephemeralOwner = SessionId{8};
        stat.dataLength = 9;
        stat.numChildren = 10;
        stat.pzxid = Zxid{11};
        JuteWriter w;
        w.write(stat);
        QCOMPARE(captured::hex(w.bytes()),
                 captured::hex(captured::bytes("0000000000000001 0000000000000002 0000000000000003 0000000000000004 "
                                               "00000005 00000006 00000007 0000000000000008 00000009 0000000a "
                                               "000000000000000b")));
        JuteReader r(w.bytes());
        JuteWriter again;
        again.write(r.readStat());
        QCOMPARE(captured::hex(again.bytes()), captured::hex(w.bytes()));
    }

    void keepsFirstError() {
        const std::string in = captured::bytes("00000005 00000003 616263");
        JuteReader r(in);
        r.readInt32();
        QCOMPARE(r.readString(), std::string("abc"));
        QVERIFY(r.ok());
        QCOMPARE(r.readInt64(), 0);
        QVERIFY(!r.ok());
        QCOMPARE(r.readInt32(), 0);
        QVERIFY(r.readString().empty());
        QVERIFY(r.readBuffer() == nullptr);
        QCOMPARE(r.error("thing").location.english, std::string("byte 11"));
        QCOMPARE(r.error("thing").text.english, std::string("thing: unexpected end of record"));
    }

    void staysFailedAfterError() {
        const std::string in = captured::bytes("7fffffff 00000001");  // a bad length, then a good int
        JuteReader r(in);
        r.readString();
        QVERIFY(!r.ok());
        QCOMPARE(r.readInt32(), 0);
    }

    void rejectsInvalidLengths_data() {
        QTest::addColumn<QByteArray>("head");
        QTest::newRow("-2") << QByteArray::fromStdString(Hostile);
        QTest::newRow("0x7fffffff") << QByteArray::fromStdString(Huge);
        QTest::newRow("0x80000000") << QByteArray::fromHex("80000000");
        QTest::newRow("one past the end") << QByteArray::fromHex("00000005");
    }
    void rejectsInvalidLengths() {
        QFETCH(QByteArray, head);
        const std::string in = head.toStdString() + "abcd";
        const auto fails = [&](auto read) {
            JuteReader r(in);
            read(r);
            return !r.ok();
        };
        QVERIFY(fails([](JuteReader& r) { r.readString(); }));
        QVERIFY(fails([](JuteReader& r) { r.readBuffer(); }));
        QVERIFY(fails([](JuteReader& r) { r.readStrings(); }));
        QVERIFY(fails([](JuteReader& r) { r.readAcl(); }));
    }

    void nullStringIsAnError() {
        JuteReader r(Null);
        r.readString();
        QVERIFY(!r.ok());
        const std::string list = captured::bytes("00000001") + Null;
        JuteReader inVector(list);
        inVector.readStrings();
        QVERIFY(!inVector.ok());
    }

    void nullVectorIsDefinedForAclsOnly() {
        JuteReader acl(Null);
        QVERIFY(acl.readAcl().empty());
        QVERIFY(acl.ok());
        JuteReader strings(Null);
        QVERIFY(strings.readStrings().empty());
        QVERIFY(!strings.ok());
    }

    void rejectsAVectorOfTooManyElements() {
        const std::string bytes = captured::bytes("001e8481") + std::string(4UZ * 2'000'001, '\0');
        JuteReader reader(bytes);
        QVERIFY(reader.readStrings().empty());
        QVERIFY(!reader.ok());
    }

    void checksCountAgainstMinElementSize() {
        // 8 bytes can hold two empty strings, but not three, and not one ACL.
        const std::string three = captured::bytes("00000003 00000000 00000000");
        JuteReader strings(three);
        strings.readStrings();
        QVERIFY(!strings.ok());
        QCOMPARE(strings.error("x").location.english, std::string("byte 4"));
        const std::string one = captured::bytes("00000001 00000000 00000000");
        JuteReader acl(one);
        acl.readAcl();
        QVERIFY(!acl.ok());
        QCOMPARE(acl.error("x").location.english, std::string("byte 4"));
    }
};

QTEST_APPLESS_MAIN(TestJute)

}  // namespace tst_jute

#include "tst_jute.moc"
