// Tests parsing of the znode names that lock recipes create: which znodes are in the lock queue, and at what position.
#include <QTest>

#include "engine/client/recipes/lock_contender.h"

namespace tst_contender {

using namespace qs::recipes;

class TestContender : public QObject {
    Q_OBJECT

private slots:
    void parsesSequenceNumberAndKind_data() {
        QTest::addColumn<QString>("name");
        QTest::addColumn<qint64>("number");
        QTest::addColumn<int>("kind");
        using enum LockContender::Kind;
        const auto row = [](const char* name, qint64 number, LockContender::Kind kind) {
            QTest::newRow(name) << QString(name) << number << static_cast<int>(kind);
        };
        row("ada__lock__0000000017", 17, Writer);
        row("6dbd3c0a9f1d4f6c8b6f0c7f9f6f1b2a__lock__0000000003", 3, Writer);
        row("6dbd3c0a9f1d4f6c8b6f0c7f9f6f1b2a__rlock__0000000004", 4, Reader);
        row("_c_6dbd3c0a-9f1d-4f6c-8b6f-0c7f9f6f1b2a-lock-0000000005", 5, Writer);
        row("_c_6dbd3c0a-9f1d-4f6c-8b6f-0c7f9f6f1b2a-__READ__0000000006", 6, Reader);
        row("_c_6dbd3c0a-9f1d-4f6c-8b6f-0c7f9f6f1b2a-__WRIT__0000000007", 7, Writer);
        row("_c_6dbd3c0a-9f1d-4f6c-8b6f-0c7f9f6f1b2a-latch-0000000002", 2, Writer);
        row("member_0000000008", 8, Unknown);
        row("member9999999999990000000008", 8, Unknown);
        row("-lock-2147483647", 2147483647, Writer);
        row("-lock--2147483648", -2147483648LL, Writer);
        row("x__lock__-2147483647", -2147483647LL, Writer);
        row("x__lock__-1000000000", -1000000000LL, Writer);
        row("member--2147483647", -2147483647LL, Unknown);
        row("member_-000000005", -5, Unknown);
        row("member-2147483647", 2147483647LL, Unknown);
        row("__lock__-000000005", -5, Writer);
    }
    void parsesSequenceNumberAndKind() {
        QFETCH(QString, name);
        QFETCH(qint64, number);
        QFETCH(int, kind);
        const auto found = parseContender(name.toStdString());
        QVERIFY(found.has_value());
        QCOMPARE(found->sequenceNumber, number);
        QCOMPARE(static_cast<int>(found->kind), kind);
    }

    void detectsClientLibrary() {
        using enum LockContender::Library;
        QVERIFY(parseContender("6dbd__rlock__0000000004")->library == Kazoo);
        QVERIFY(parseContender("_c_6dbd-lock-0000000005")->library == Curator);
        QVERIFY(parseContender("_c_6dbd-__WRIT__0000000007")->library == Curator);
        QVERIFY(parseContender("member_0000000008")->library == Other);
    }

    void rejectsOtherNames() {
        for (const char* name : {"", "lock", "lock-12", "lock-000000001x", "0000000001-lock"})
            QVERIFY2(!parseContender(name), name);
    }
};

QTEST_GUILESS_MAIN(TestContender)

}  // namespace tst_contender

#include "tst_contender.moc"
