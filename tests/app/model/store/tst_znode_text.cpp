// Tests displaying znode data as text and as hex. A round trip must preserve every byte.
#include <QTest>

#include "app/model/store/znode_text.h"

namespace tst_znode_text {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

class TestZnodeText : public QObject {
    Q_OBJECT

private slots:
    void detectsPlainText_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<bool>("plain");
        QTest::newRow("ascii") << QByteArray("hello\n\tworld") << true;
        QTest::newRow("empty") << QByteArray() << true;
        QTest::newRow("utf-8") << QByteArray("\xe9\xaa\x8c") << true;
        QTest::newRow("broken utf-8") << QByteArray("\xe9\xaa") << false;
        QTest::newRow("zero byte") << QByteArray("a\0b", 3) << false;
        QTest::newRow("carriage return, which an editor drops") << QByteArray("a\r\nb") << false;
        QTest::newRow("paragraph separator") << QByteArray("a\xe2\x80\xa9") << false;
        QTest::newRow("no-break space") << QByteArray("a\xc2\xa0") << false;
        QTest::newRow("byte order mark") << QByteArray("\xef\xbb\xbfx") << false;
    }
    void detectsPlainText() {
        QFETCH(QByteArray, bytes);
        QFETCH(bool, plain);
        QCOMPARE(isPlainText(bytes.toStdString()), plain);
    }

    void hexRoundTripsEveryByte() {
        std::string all;
        for (int i = 0; i < 256; ++i)
            all.push_back(static_cast<char>(i));
        const auto back = fromHexText(toHexText(all));
        QVERIFY(back);
        QVERIFY(*back == all);
    }

    void hexParserIgnoresWhitespaceAndRejectsInvalidDigits() {
        QCOMPARE(fromHexText(u"DE ad\n be\tEF"_s).value_or("?"), std::string("\xde\xad\xbe\xef"));
        QCOMPARE(fromHexText(QString()).value_or("?"), std::string());
        QVERIFY(!fromHexText(u"abc"_s));
        QVERIFY(!fromHexText(u"zz"_s));
        QVERIFY(!fromHexText(u"0x12"_s));
    }

    void formatsContentPreview() {
        QCOMPARE(contentPreview(nullptr), QString());
        QCOMPARE(contentPreview(tree::Data("two\nlines")), u"two lines"_s);
        QCOMPARE(contentPreview(tree::Data("hello\n")), u"hello"_s);
        QCOMPARE(contentPreview(tree::Data("a  b")), u"a b"_s);
        QCOMPARE(contentPreview(tree::Data(std::string(60, 'x'))), QString(60, u'x'));
        QCOMPARE(contentPreview(tree::Data(std::string(61, 'x'))), QString(60, u'x') + u'…');
        QVERIFY(contentPreview(tree::Data(std::string(500, 'x'))).endsWith(u'…'));
        QVERIFY(contentPreview(tree::Data(std::string(3, '\0'))).contains(u'3'));
    }

    void statLinksZxidsAndOwner() {
        tree::Znode znode;
        znode.acl = tree::openAcl();
        znode.owner = SessionId{0x1234};
        znode.kind = tree::ZnodeKind::Ephemeral;
        znode.mzxid = Zxid::of(Epoch{2}, 7);
        znode.mtimeMs = 1'700'000'000'000;
        const auto all = [&znode](bool epoch) {
            QString text;
            for (const StatLine& line : statLines(znode, epoch))
                text += line.label + u' ' + line.text + u'\n';
            return text;
        };
        QVERIFY2(all(false).contains(u"session:0x1234"_s), qPrintable(all(false)));
        QVERIFY2(all(false).contains(u"zxid:2:7"_s), qPrintable(all(false)));
        QVERIFY2(all(false).contains(u"2023-11-14"_s), qPrintable(all(false)));
        QVERIFY2(all(true).contains(u"1700000000000"_s), qPrintable(all(true)));
        znode.childCount = 2;
        QVERIFY2(all(true).contains(u"Children 2"_s), qPrintable(all(true)));
    }
};

QTEST_MAIN(TestZnodeText)

}  // namespace tst_znode_text

#include "tst_znode_text.moc"
