// Tests the guide beside the window: its contents, its search, its pictures and its layout.
#include <QDir>
#include <QLineEdit>
#include <QScrollBar>
#include <QTest>
#include <QTextBrowser>

#include "app/gui/ui/widgets/master_list.h"
#include "app/gui/window/guide_panel.h"
#include "tests/support/windows.h"

namespace tst_guide {

using namespace qs;
using namespace qs::window;
using namespace Qt::StringLiterals;

namespace {

struct Reader : test::LiveWindow {
    explicit Reader(const QString& language = u"en"_s) : LiveWindow({}, language) {
        start();
        window().resize(1280, 720);
        window().showGuide();
        test::finishLayout();
    }

    GuidePanel& guide() { return child<GuidePanel>(); }
    QTextBrowser& page() { return child<QTextBrowser>("guidePage"); }
    const ui::MasterList& list() { return static_cast<ui::MasterList&>(child<QListWidget>("guideList")); }
};

void addLanguages() {
    QTest::addColumn<QString>("language");
    QTest::newRow("en") << u"en"_s;
    QTest::newRow("zh_CN") << u"zh_CN"_s;
}

}  // namespace

class TestGuide : public QObject {
    Q_OBJECT
private slots:
    void everyPageIsListedAndFits_data() { addLanguages(); }
    void everyPageIsListedAndFits() {
        QFETCH(QString, language);
        Reader reader(language);
        QStringList tooWide;
        for (const QString& name : QDir(GuidePanel::directory()).entryList()) {
            reader.guide().showSection(u'/' + name);
            QCOMPARE(reader.list().selectedKey(), u'/' + name);
            test::finishLayout();
            const int excess = reader.page().horizontalScrollBar()->maximum();
            if (excess >= reader.page().document()->documentMargin()) tooWide << u"%1 by %2 px"_s.arg(name).arg(excess);
        }
        QVERIFY2(tooWide.isEmpty(), qPrintable(tooWide.join(u' ')));
    }

    void showsPictures() {
        Reader reader;
        reader.guide().showSection(u"/getting-started.md"_s);
        const QTextDocument& document = *reader.page().document();
        const QString name =
            document.find(QString(QChar::ObjectReplacementCharacter)).charFormat().toImageFormat().name();
        const auto picture = document.resource(QTextDocument::ImageResource, name).value<QImage>();
        QVERIFY(picture.width() > reader.page().width() / 2);
    }

    void searchOpensSection_data() { addLanguages(); }
    void searchOpensSection() {
        QFETCH(QString, language);
        Reader reader(language);
        auto& search = test::child<QLineEdit>(reader.guide());
        search.setText(u"junit"_s);
        QVERIFY(reader.list().isVisible());

        QTest::keyClick(&search, Qt::Key_Return);
        QVERIFY(reader.page().isVisible());
        QVERIFY(reader.page().toPlainText().contains(u"JUnit"));
        QCOMPARE(reader.page().extraSelections().value(0).cursor.selectedText().toLower(), u"junit"_s);
        QVERIFY(reader.page().viewport()->rect().intersects(reader.page().cursorRect()));
    }

    void searchUnderstandsPlainWords() {
        Reader reader;
        for (const auto& [question, page] : {std::pair(u"add lag between nodes"_s, u"/faults.md"_s),
                                             {u"make the text bigger"_s, u"/teaching.md"_s},
                                             {u"screenshot for my slides"_s, u"/saving.md"_s}}) {
            test::child<QLineEdit>(reader.guide()).setText(question);
            QStringList best;
            for (const ui::MasterList::Entry& entry : reader.list().entries().mid(1, 3))
                best << entry.key;
            QVERIFY2(!best.filter(page).isEmpty(), qPrintable(question + u": "_s + best.join(u", ")));
        }
    }

    void staysBesideTheNextRun() {
        Reader reader;
        reader.guide().showSection(u"/raft.md"_s);
        const int width = reader.guide().width();
        reader.start();
        test::finishLayout();
        QCOMPARE(reader.guide().width(), width);
        QVERIFY(reader.frame().geometry().right() < reader.guide().x());

        QVERIFY(reader.page().source().path().endsWith(u"en/raft.md"));

        QTest::keyClick(&reader.page(), Qt::Key_Escape);
        QVERIFY(!reader.guide().isVisible());
    }
};

QTEST_MAIN(TestGuide)

}  // namespace tst_guide

#include "tst_guide.moc"
