// Tests each read-only data format with valid and invalid input.
#include <QTest>

#include "app/views/znodes/editor/read_only_format.h"

namespace tst_read_only_format {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

class TstReadOnlyFormat : public QObject {
    Q_OBJECT

    static std::string bytes(const char* hex) { return QByteArray::fromHex(hex).toStdString(); }

private slots:

    void readsNumbersInBothByteOrders() {
        QCOMPARE(formatReadOnly(bytes("0000002a"), ReadOnlyFormat::Numbers).value(),
                 u"32-bit big-endian: 42\n32-bit little-endian: 704643072"_s);
        const QString time = formatReadOnly(bytes("0000019b4e3ddaa4"), ReadOnlyFormat::Numbers).value();
        QVERIFY2(time.contains(u"64-bit big-endian: 1766"_s) && time.contains(u"Unix time (ms): 2025-12-"_s),
                 qPrintable(time));
        QVERIFY(formatReadOnly(bytes("ffffffff"), ReadOnlyFormat::Numbers)->contains(u"unsigned: 4294967295"_s));
        QVERIFY(formatReadOnly("1766611234567\n", ReadOnlyFormat::Numbers)->contains(u"2025-12-24 21:20:34.567 UTC"_s));
        QVERIFY(!formatReadOnly("12345 apples", ReadOnlyFormat::Numbers));
    }

    void showsOtherEncodingsAndLineEndingsAsPlainText() {
        QVERIFY(formatReadOnly("caf\xe9", ReadOnlyFormat::Plain));
        QCOMPARE(formatReadOnly("one\rtwo\r\nthree", ReadOnlyFormat::Plain).value(), u"one↵\ntwo\nthree"_s);
        QVERIFY(!formatReadOnly("café", ReadOnlyFormat::Plain));               // editable as is
        QVERIFY(!formatReadOnly(bytes("cafe00babe"), ReadOnlyFormat::Plain));  // not text
    }

    void truncatesLongHexDump() {
        QCOMPARE(formatReadOnly("hello\nworld", ReadOnlyFormat::HexDump).value(),
                 u"00000  68 65 6c 6c 6f 0a 77 6f  hello·wo\n00008  72 6c 64                 rld"_s);
        const QString all = formatReadOnly(std::string(100'000, 'x'), ReadOnlyFormat::HexDump).value();
        QVERIFY(all.endsWith(u"… 34464 more bytes"_s) || all.endsWith(u"… 34464 more byte(s)"_s));
    }
};

QTEST_MAIN(TstReadOnlyFormat)

}  // namespace tst_read_only_format

#include "tst_read_only_format.moc"
