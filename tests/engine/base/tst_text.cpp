// Tests for Text, phrases and the escaping of unprintable characters.
#include <QTest>
#include <set>
#include <sstream>

#include "engine/base/ids.h"
#include "engine/base/phrases.h"
#include "engine/base/printable.h"

namespace tst_text {

using namespace qs;

class TestText : public QObject {
    Q_OBJECT

private slots:
    void printableEscapesControlsAndInvalidUtf8() {
        const std::string valid = "a \\ \xc2\xa0 \xe4\xbd\xa0 \xef\xbf\xbd \xf0\x9f\x98\x80";
        QCOMPARE(toPrintable(valid), valid);
        QCOMPARE(toPrintable(std::string("\0\t\n\r\x1b\x7f", 6)), std::string(R"(\x00\x09\x0a\x0d\x1b\x7f)"));
        QCOMPARE(toPrintable("\xc2\x9b \xef\xbf\xbf"), std::string(R"(\xc2\x9b \xef\xbf\xbf)"));
        QCOMPARE(toPrintable("\xff \xc0\xaf \xed\xa0\x80 \xe4\xbd"),
                 std::string(R"(\xff \xc0\xaf \xed\xa0\x80 \xe4\xbd)"));
        QCOMPARE(toPrintableLines("\xe4\n\r"), std::string("\\xe4\n\\x0d"));
    }
    void filterEscapesAStreamAndKeepsItsErrorState() {
        std::ostringstream out;
        {
            const PrintableStreamFilter filter(out);
            out << "a\x1b" << 7;
            out.put('\a').put('\n');
            out.setstate(std::ios::badbit);
        }
        QCOMPARE(out.str(), std::string("a\\x1b7\\x07\n"));
        QVERIFY(out.bad());
    }
    void substitutesPlaceholders() {
        const Text text = makeText<Phrase::DiskMisdirected>("log.1%2", 512);
        QCOMPARE(text.english, std::string("misdirected write in log.1%2 at byte 512"));
        QCOMPARE(makeText<Phrase::ClientIsAhead>(Zxid::of(Epoch{1}, 7)).english,
                 std::string("the client has seen zxid 1:7, which is newer than this server's last zxid"));
    }
    void phraseDiffersFromEqualLiteralText() {
        const Text closed = makeText<Phrase::ClientClosed>();
        QVERIFY(closed == makeText<Phrase::ClientClosed>());
        QVERIFY(!(closed == Text(closed.english)));
        QVERIFY(Text(closed.english) < closed);
        QVERIFY(!(closed < Text(closed.english)));
    }
    void looksUpPhrasesByName() {
        for (std::size_t i = 1; i < std::size(PhraseTable); ++i)
            QVERIFY2(phraseFromName(PhraseTable[i].name) == static_cast<Phrase>(i), PhraseTable[i].name);
        QVERIFY(!phraseFromName(""));
        QVERIFY(!phraseFromName("clientclosed"));
    }
    void phraseTextsAreUnique() {
        std::set<std::string_view> seen;
        for (const PhraseEntry& each : PhraseTable)
            QVERIFY2(seen.insert(each.english).second, each.name);
    }
};

QTEST_APPLESS_MAIN(TestText)

}  // namespace tst_text

#include "tst_text.moc"
