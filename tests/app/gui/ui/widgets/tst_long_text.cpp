// Tests that splitting a text into chunks bounds Qt's work and loses nothing.
#include <QTest>

#include "app/gui/ui/widgets/long_text.h"

namespace tst_long_text {

using namespace qs::ui;
using namespace Qt::StringLiterals;

class TestLongText : public QObject {
    Q_OBJECT

private slots:
    void keepsShortText() { QCOMPARE(splitIntoChunks(u"\na\n\nb\n"_s), u"\na\n\nb\n"_s); }

    void makesFewShortBlocks_data() {
        QTest::addColumn<QString>("text");
        QTest::newRow("one line") << QString(100'000, u'x');
        QTest::newRow("empty lines") << QString(100'000, u'\n');
        QTest::newRow("surrogate pairs") << u"x"_s + u"😀"_s.repeated(50'000);
    }
    void makesFewShortBlocks() {
        QFETCH(QString, text);
        QString chunks = splitIntoChunks(text);

        // Each text makes about 100 chunks of at most 1,000 characters, and a chunk may end with the mark of
        // ChunkBreak.
        const QStringList blocks = chunks.split(u'\n');
        QVERIFY(blocks.size() < 110);
        for (const QString& block : blocks) {
            QVERIFY(block.size() <= 1001);
            QVERIFY(block.isValidUtf16());
        }
        QVERIFY(chunks.remove(ChunkBreak.toString()).replace(QChar::LineSeparator, u'\n') == text);
    }
};

QTEST_MAIN(TestLongText)

}  // namespace tst_long_text

#include "tst_long_text.moc"
