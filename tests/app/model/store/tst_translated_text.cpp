// Tests that the GUI translates a text by its phrase ID, never by its English wording.
#include <QTest>
#include <QTranslator>

#include "app/common/strings/translation.h"
#include "engine/base/phrases.h"

namespace tst_translated_text {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

namespace {

/// Translates each phrase by wrapping it in angle brackets.
class Brackets : public QTranslator {
public:
    QString translate(const char* context, const char* source, const char*, int) const override {
        if (QByteArray(context) != "Phrases") return {};
        return u"<%1>"_s.arg(QString::fromUtf8(source));
    }
    bool isEmpty() const override { return false; }
};

}  // namespace

class TestTranslatedText : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(QCoreApplication::installTranslator(&m_brackets)); }

    void translatesNestedPhrases() {
        const Text lost = makeText<Phrase::FaultAtNode>(makeText<Phrase::DiskLostSynced>(), NodeId{3});
        QCOMPARE(translated(lost), u"<<outside the fault model: a disk lost synced data>, node 3>"_s);
    }
    void doesNotTranslateArguments() {
        QCOMPARE(translated(makeText<Phrase::WatchFiresAgain>("/a%1%2")),
                 u"<the watch on /a%1%2 fired a second time without being re-registered>"_s);
        QCOMPARE(translated(makeText<Phrase::SequenceNotNext>("the client closed the connection", 7)),
                 u"<the sequence number of the client closed the connection does not follow 7>"_s);
    }
    void placeholdersCanBeReordered() {
        QCOMPARE(substituteArgs(u"%2 before %1, 5 %"_s, {u"%2"_s, u"b"_s}), u"b before %2, 5 %"_s);
    }

private:
    Brackets m_brackets;
};

QTEST_GUILESS_MAIN(TestTranslatedText)

}  // namespace tst_translated_text

#include "tst_translated_text.moc"
