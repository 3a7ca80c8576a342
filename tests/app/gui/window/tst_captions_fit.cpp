// Tests that every caption fits beside the tally at a width of 1280 pixels, in both languages. Covers all built-in
// scenarios and the faults that none of them uses.
#include <QAction>
#include <QDir>
#include <QTest>
#include <QTranslator>

#include "app/gui/ui/frame/caption_bar.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/views/tally/tally_view.h"
#include "app/model/text/caption_text.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "tests/support/painted_text.h"
#include "tests/support/runs.h"

namespace tst_captions_fit {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace Qt::StringLiterals;

namespace {

constexpr int Width = 1280;

/// Returns the text width in pixels. A Chinese character counts as one em, even if no installed font contains it.
int widthOf(const QString& text, const QFont& font) {
    QString latin = text;
    latin.removeIf([](QChar c) { return c.unicode() >= 0x2e80; });
    return QFontMetrics(font).horizontalAdvance(latin) + int(text.size() - latin.size()) * font.pixelSize();
}

struct CaptionArea {
    int width = 0;      ///< width of each of the two lines, in pixels
    int linkWidth = 0;  ///< the part of the second line that the link takes

    /// Returns the text that does not fit, or an empty string. The summary may continue on the second line.
    QString tooLong(const CaptionText& text) const {
        const QFont font = uiFont(FontSize::Caption);
        const int title = widthOf(text.title + u'.', uiFont(FontSize::Caption, true)) + scaled(8);
        const QString firstLine = firstLineOf(text.summary, width - title, font);
        const QString secondLine = text.summary.sliced(firstLine.size());
        if (title + widthOf(firstLine, font) > width || widthOf(secondLine, font) > width - linkWidth)
            return text.title + u". "_s + text.summary;
        return widthOf(text.explanation, uiFont(FontSize::Body)) > width - linkWidth ? text.explanation : QString();
    }
};

/// Returns the space that the tally of this run leaves.
CaptionArea captionAreaOf(const ViewContext& context) {
    QAction why(QCoreApplication::translate("qs::views::CaptionController", "Why?"));
    CaptionBar bar(&why);
    views::addTally(bar, context);
    bar.resize(Width, CaptionBar::Height);
    bar.show();
    return {.width = bar.textRect().width(), .linkWidth = widthOf(why.text(), uiFont(FontSize::Caption)) + scaled(8)};
}

}  // namespace

class TestCaptionsFit : public QObject {
    Q_OBJECT

private:
    QStringList m_tooLong;

    void measure(test::ViewedRun& viewed) {
        const CaptionArea area = captionAreaOf(viewed.context);
        QVERIFY(area.width > Width / 2);

        Run& run = viewed.run;
        for (const Caption& caption : run.index.captions().captions()) {
            run.index.seekToRecord(caption.record.seq);
            const QString line = area.tooLong(captionText(caption, run.index, run.clients.requests));
            if (!line.isEmpty()) m_tooLong << line;
        }
    }

private slots:
    /// A slide is narrower than the window.
    void explanationShrinksBeforeItIsCut() {
        const QString explanation = u"Every future leader will have the write unless these disks lose data."_s;
        CaptionBar bar;
        bar.resize(widthOf(explanation, uiFont(FontSize::Body)), CaptionBar::Height);
        bar.show();
        bar.setCaption({u"Committed."_s, {}, explanation});
        QCOMPARE(test::TextRecorder(bar).texts.last().text, explanation);
    }

    void everyCaptionFits_data() {
        QTest::addColumn<QString>("language");
        QTest::newRow("English") << u"en"_s;
        QTest::newRow("Chinese") << u"zh_CN"_s;
    }
    void everyCaptionFits() {
        QFETCH(QString, language);
        QTranslator translator;
        QVERIFY(translator.load(u":/translations/quorumscope_%1.qm"_s.arg(language)));

        QCoreApplication::installTranslator(&translator);
        m_tooLong.clear();

        const QString folder = QStringLiteral(QS_SOURCE_DIR) + u"/resources/scenarios"_s;
        for (const QString& name : QDir(folder).entryList({u"*.scenario"_s})) {
            QFile in(folder + u'/' + name);
            QVERIFY(in.open(QIODevice::ReadOnly));
            const auto parsed = scenario::parse(in.readAll().toStdString(), name.toStdString());
            QVERIFY(parsed.ok());
            scenario::ScenarioRunner runner(scenario::expandBranches(*parsed).front());
            runner.run();
            test::ViewedRun viewed(runner.simulator().ensembleSettings());
            viewed.run.append(runner.takeBatch());
            measure(viewed);
        }

        measureFaults(Protocol::Zab);
        measureFaults(Protocol::Eventual);
        QVERIFY2(m_tooLong.isEmpty(), qPrintable(m_tooLong.join(u'\n')));
    }

private:
    /// Measures the captions of a seven-node ensemble under every fault that has a dedicated caption.
    void measureFaults(Protocol protocol) {
        test::SimulatedRun ensemble({.protocol = protocol, .voterCount = 7}, 0s);
        for (const char* text : {"client you at all",
                                 "client you: create /services/payments/primary \"10.0.0.17:8080\"",
                                 "client you: get /services/payments/primary",
                                 "client you: delete /services/payments/primary",
                                 "client you: delete /none",
                                 "cut minority<->majority",
                                 "heal all",
                                 "cut 1->2",
                                 "cut 1->3",
                                 "heal all",
                                 "delay 1->2 50ms",
                                 "delay 1->2 0ms",
                                 "slow 1 20ms",
                                 "slow leader 20ms",
                                 "slow 1,2,3,4 20ms",
                                 "slow all ok",
                                 "skew 1 5s",
                                 "skew 1 0ms",
                                 "hold timers 1",
                                 "release timers 1",
                                 "cut client you at 1,2,3,4,5,6",
                                 "cut client you",
                                 "heal client you",
                                 "delay client you 300ms",
                                 "delay client you ok",
                                 "freeze client you",
                                 "thaw client you",
                                 "drift 1 1100",
                                 "hold 1->2",
                                 "cut 1<->2",
                                 "heal 1<->2",
                                 "release all",
                                 "disk 1 full",
                                 "disk 1 failing",
                                 "disk 2 lying",
                                 "disk 2 slow 10ms",
                                 "disk 2 hold",
                                 "disk 2 ok",
                                 "disk 3 nofiles",
                                 "disk 3 ok",
                                 "freeze leader",
                                 "thaw all",
                                 "kill leader",
                                 "poweroff 2",
                                 "restart all",
                                 "disk 3 wipe",
                                 "kill 1,2,3,4,5",
                                 "restart all"}) {
            (void)ensemble.tryExecute(text);  // Some faults do not apply to every protocol.
            ensemble.pass(4s);
        }
        measure(ensemble);
    }
};

QTEST_MAIN(TestCaptionsFit)

}  // namespace tst_captions_fit

#include "tst_captions_fit.moc"
