// Renders every tab with every panel, and every captioned moment of a run with faults. Covers the normal window and
// presenter mode, a projector and a large screen, both languages, and 3, 5 and 9 nodes.
#include <QDirIterator>
#include <QMenuBar>
#include <QTemporaryFile>
#include <QTest>

#include "app/shell/presenter_mode.h"
#include "app/ui/style/fonts.h"
#include "app/ui/widgets/label.h"
#include "app/views/history/txn_log/log_grid.h"
#include "app/views/topology/topology_canvas.h"
#include "tests/support/clipped_text.h"
#include "tests/support/painted_text.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/window_pages.h"

namespace tst_window_layout {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

/// Returns the words of all texts of the application.
QSet<QString> readVocabulary() {
    QSet<QString> out{u"amy"_s, u"bob"_s, u"cem"_s};
    const QRegularExpression word(u"[A-Za-z]{2,}|\\ba\\b"_s);
    QDirIterator files(QStringLiteral(QS_SOURCE_DIR "/resources"), {u"*.ts"_s, u"*.scenario"_s}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (files.hasNext()) {
        QFile file(files.next());
        if (!file.open(QIODevice::ReadOnly)) qFatal("%s", qPrintable(file.fileName()));
        const QString text = QString::fromUtf8(file.readAll()).remove(u"&amp;"_s).replace(u"(s)"_s, u"s"_s);
        for (const QRegularExpressionMatch& match : word.globalMatch(text))
            out << match.captured();
    }
    return out;
}

std::unique_ptr<SnapshotWindow> openRun(int nodes, const QString& language = u"en"_s, QSize size = {1280, 720}) {
    QTemporaryFile file;
    if (!file.open()) qFatal("no temporary file");
    file.write(
        uR"(ensemble zab replicas=%1
at 1s client amy at 1
client amy: create /hello "a"
at 2s kill leader
at 3s restart all
at 4s client amy: set /hello "b"
at 5s cut leader<->all
at 9s heal all
at 11s recipe lock /lock clients=3
at 13s
)"_s.arg(nodes)
            .toUtf8());
    file.flush();
    auto opened = SnapshotWindow::open({file.fileName(), VirtualTime::ofMs(13'000), {}, language, size});
    if (!opened) qFatal("%s", opened.error().message().c_str());
    return std::move(opened).value();
}

int countItems(const QList<QAction*>& actions) {
    int out = 0;
    for (const QAction* action : actions)
        if (action->isVisible() && !action->isSeparator())
            out += 1 + (action->menu() ? countItems(action->menu()->actions()) : 0);
    return out;
}

}  // namespace

class TestWindowLayout : public QObject {
    Q_OBJECT

    const test::TemporarySettings m_settings;
    const QSet<QString> m_vocabulary = readVocabulary();

private slots:
    void nothingIsClipped_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<int>("height");
        QTest::addColumn<int>("nodes");
        QTest::addColumn<bool>("presents");
        for (const char* language : {"en", "zh_CN"})
            for (const int height : {720, 1080})
                for (const int nodes : {3, 5, 9})
                    for (const bool presents : {false, true})
                        QTest::addRow("%s-%d-%d%s", language, height, nodes, presents ? "-presenter" : "")
                            << QString::fromLatin1(language) << height << nodes << presents;
    }

    void nothingIsClipped() {
        QFETCH(QString, language);
        QFETCH(int, height);
        QFETCH(int, nodes);
        QFETCH(bool, presents);
        const QSize size(height * 16 / 9, height);
        const auto scene = openRun(nodes, language, size);
        MainWindow& window = scene->window();
        window.presenterMode().setPresenting(presents);
        // Presenter mode scales the font for the screen, which is small in a test.
        const ScopedFontScale screenScale(presents && height == 1080 ? 1.17 : 1);
        window.setWindowState(Qt::WindowNoState);
        window.resize(size);

        QStringList problems;
        const auto inspect = [&] {
            scene->waitForStableLayout();
            const qsizetype known = problems.size();
            problems << test::clippedTexts(window) << test::paintedTextFaults(window, m_vocabulary)
                     << test::misplacedWidgets(presents ? window.frame().body() : static_cast<QWidget&>(window));
            problems.removeDuplicates();
            if (problems.size() > known)
                window.grab().save(u"clipped-%1-%2.png"_s.arg(QLatin1String(QTest::currentDataTag())).arg(known));
        };

        Run& run = scene->run();
        auto* canvas = window.findChild<TopologyCanvas*>(u"picture"_s);
        const auto* log = window.findChild<LogGrid*>();
        for (auto stop = run.index.captions().nextCaptionCursor(0); stop;
             stop = run.index.captions().nextCaptionCursor(stop->recordSeq)) {
            run.viewState.setCursor(stop);
            inspect();
            QVERIFY2(canvas->height() >= (presents ? 480 : 350), qPrintable(QString::number(canvas->height())));
            if (presents)
                for (const test::PaintedText& each : QList(test::TextRecorder(*canvas).texts))
                    QVERIFY2(each.pixelSize >= 17.99, qPrintable(each.text));
            for (std::size_t row = 0; row < log->rows().size(); ++row)
                if (log->content().replicas()[log->rows()[row].front()] == run.index.leader())
                    QVERIFY(log->gridGeometry().cellRect({row, 0}).bottom() < log->viewport()->height());
        }
        run.viewState.setCursor({});
        run.viewState.setSequenceDiagramShown(true);
        inspect();
        run.viewState.setSequenceDiagramShown(false);
        for (const Workspace& workspace : window.frame().workspaces()) {
            window.frame().open(workspace.name);
            window.frame().revealBars();
            inspect();
            if (workspace.hasRail && !presents) test::eachPage(*scene, inspect);
            window.frame().panelColumn().closeAll();
        }
        window.openPage(u"recipes"_s);
        inspect();
        if (!presents) test::eachPage(*scene, inspect);
        QCOMPARE(window.size(), size);
        for (const QString& problem : problems)
            qWarning().noquote() << problem;
        QVERIFY(problems.isEmpty());
    }

    void detectsFaultsInPaintedText() {
        struct Faulty : QWidget {
            using QWidget::QWidget;
            void paintEvent(QPaintEvent*) override {
                QPainter p(this);
                p.drawText(10, 20, u"first"_s);
                p.drawText(20, 22, u"second"_s);
                p.drawText(190, 20, u"outside"_s);
                p.drawText(10, 50, u"Open in Expl…"_s);
                p.drawText(10, 80, u"Open in…"_s);
            }
        };
        QWidget window;
        (new Faulty(&window))->resize(200, 100);
        window.show();
        QCOMPARE(test::paintedTextFaults(window, m_vocabulary).size(), 3);
    }

    void changingPanelsMovesNothing() {
        const auto scene = openRun(5);
        QSet<int> widths;
        test::eachPage(*scene, [&] { widths << scene->window().frame().currentView()->width(); });
        QCOMPARE(widths.size(), 1);
    }

    void tabAlwaysReturnsToItsStart() {
        const auto scene = openRun(3);
        MainWindow& window = scene->window();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        auto* start = window.findChild<QWidget*>(u"timePause"_s);
        test::eachPage(*scene, [&] {
            for (const Qt::Key key : {Qt::Key_Tab, Qt::Key_Backtab}) {
                start->setFocus();
                QSet<QWidget*> visited;
                for (int i = 0; i < 100 && (i == 0 || window.focusWidget() != start); ++i) {
                    visited << window.focusWidget();
                    QTest::keyClick(window.focusWidget(), key);
                }
                QCOMPARE(window.focusWidget(), start);
                QVERIFY(visited.contains(window.findChild<QWidget*>(u"picture"_s)));
            }
        });
    }

    void menusHaveAtMost55Items() {
        const auto scene = openRun(3);
        const QList<QAction*> menus = scene->window().menuBar()->actions();
        const qsizetype count = countItems(menus) - menus.size();
        QVERIFY2(count <= 55, qPrintable(QString::number(count)));
    }
};

QTEST_MAIN(TestWindowLayout)

}  // namespace tst_window_layout

#include "tst_window_layout.moc"
