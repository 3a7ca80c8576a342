// Tests that a moment of a run looks the same however the user reaches it, and that its caption is true.
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTest>
#include <QXmlStreamReader>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/export/export_job.h"
#include "app/gui/views/playback/history_player.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "tests/support/runs.h"
#include "tests/support/waiting.h"

namespace tst_moments {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// A paused run that can be inspected after each event of its simulator.
struct SteppedRun : test::SimulatedRun {
    explicit SteppedRun(const simulator::SimulatorConfig& config = {}) : SimulatedRun(config, 0s) {
        live.setSpeed({0, {}, 0});
    }

    /// Executes a command, unless it is empty or the simulator refuses it. Then lets `span` pass event by event.
    void play(
        const std::string& text, test::Time span, const std::function<void()>& afterStep = [] {}) {
        if (!text.empty()) (void)tryExecute(text);

        const VirtualTime end = simulator.now() + span;
        do {
            flush();
            live.setDisplayTime(simulator.now());
            afterStep();
        } while (simulator.nextEventAt().value_or(end) < end && simulator.step());
        pass(end - simulator.now());
    }

    QString caption() {
        const CaptionController captions(context);
        return captions.captionText().title + u' ' + captions.captionText().description;
    }

    TopologyScene scene() { return buildScene(index, viewState, {}, run.clients.requests); }

    QImage picture() {
        Slide slide(context);
        if (!test::eventually([&] { return slide.isReady(); })) qFatal("the slide is not ready");
        const qreal ratio = 1920.0 / slide.size().width();
        QImage out(slide.size() * ratio, QImage::Format_RGB32);
        out.fill(Qt::white);
        QPainter painter(&out);
        painter.scale(ratio, ratio);
        slide.paint(painter);
        return out;
    }

    QByteArray exported(ExportFormat format, bool isSequenceDiagram = false) {
        Slide slide(context);
        const ExportJob job(context, slide, {format, isSequenceDiagram, {}, simulator.now()}, {});
        QSignalSpy finished(&job, &ExportJob::finished);
        if (!finished.wait() || job.bytes().isEmpty()) qFatal("the export has failed");
        return job.bytes();
    }
};

void playAtRandom(SteppedRun& ensemble, quint32 seed, const std::function<void()>& afterStep) {
    constexpr std::array Faults{"kill leader", "kill 2", "cut 3<->all", "freeze 2"};
    QRandomGenerator random(seed);
    for (const char* text : {"", "client amy at 1", "client amy: create /hello a", Faults.at(random.bounded(4U)),
                             "client amy: set /hello b", "restart all", "heal all"})
        ensemble.play(text, 500ms + 1ms * random.bounded(1500), afterStep);
}

}  // namespace

class TestMoments : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { applyTheme(lightTheme()); }

    void seekingSteppingAndExportingGiveOnePicture_data() {
        QTest::addColumn<Protocol>("protocol");
        QTest::addColumn<quint32>("seed");
        quint32 seed = 0;
        for (const Protocol protocol : {Protocol::Zab, Protocol::Zab, Protocol::Zab, Protocol::MultiPaxos,
                                        Protocol::MultiPaxos, Protocol::Eventual, Protocol::Raft, Protocol::Raft}) {
            ++seed;
            QTest::addRow("%u", seed) << protocol << seed;
        }
    }

    void seekingSteppingAndExportingGiveOnePicture() {
        QFETCH(Protocol, protocol);
        QFETCH(quint32, seed);
        const simulator::SimulatorConfig config{
            .protocol = protocol, .voterCount = seed % 2 == 0 ? 5 : 3, .seed = seed};
        SteppedRun recorded(config);
        SteppedRun stepped(config);
        playAtRandom(recorded, seed, [] {});
        CaptionController captions(recorded.context);
        const TraceIndex& index = recorded.index;
        recorded.viewState.setCursor(Cursor{VirtualTime{1}});
        captions.forwardAction()->trigger();

        playAtRandom(stepped, seed, [&] {
            if (index.isLive() || QTest::currentTestFailed() || stepped.run.newestSeq() < index.shownState().seq())
                return;
            // The simulator stops only between two steps.
            QCOMPARE(stepped.run.newestSeq(), index.shownState().seq());
            const QImage sought = recorded.picture();
            if (const QImage live = stepped.picture(); live != sought) {
                live.save(u"moment-%1-stepped.png"_s.arg(seed));
                sought.save(u"moment-%1-sought.png"_s.arg(seed));
                QFAIL(qPrintable(recorded.caption()));
            }
            recorded.viewState.selectNode(NodeId{1});
            QCOMPARE(QImage::fromData(recorded.exported(ExportFormat::Png)), sought);
            recorded.viewState.selectNode({});
            captions.forwardAction()->trigger();
        });
        QVERIFY(index.isLive());
    }

    void everyStepOfWriteHasItsOwnCaption() {
        SteppedRun ensemble;
        ensemble.play("", 1s);
        ensemble.play("client amy at 1", 1s);
        const VirtualTime start = ensemble.simulator.now();
        ensemble.play("client amy: create /hello a", 100ms);
        ensemble.viewState.setCursor(Cursor{start});
        HistoryPlayer player(ensemble.index, ensemble.viewState, ensemble.live, nullptr);
        QStringList seen;
        for (player.step(); !ensemble.index.isLive(); player.step()) {
            QVERIFY2(!seen.contains(ensemble.caption()), qPrintable(ensemble.caption()));
            seen << ensemble.caption();
            QCOMPARE(ensemble.scene().cards.at(0).responseText == u"written",
                     seen.contains(u"The client receives the response. "));
        }
        QVERIFY(seen.size() > 8);
    }

    /// Node 3 misses epoch 2, which has no writes. Its zxid equals that of node 1, and its ID is higher.
    void captionNamesEpochThatDecidesElection() {
        SteppedRun ensemble;
        for (const char* text : {"", "client amy at 1", "client amy: create /hello a", "kill 3", "kill 2"})
            ensemble.play(text, 1s);
        bool isExplained = false;
        ensemble.play("restart 3", 2s, [&] {
            if (ensemble.caption() != u"Node 1 is elected. Node 1 beats node 3 by epoch: 2 > 1." ||
                std::exchange(isExplained, true))
                return;
            const TopologyScene scene = ensemble.scene();
            for (const std::size_t node : {0U, 2U})
                QVERIFY(scene.nodes[node].candidacy.value().decidingField == 0U);
            QCOMPARE(std::ranges::count(scene.election.value().voters, true, &TallyVoter::isAcknowledged), 2);
            QCOMPARE(zabPresenter().cardOf(ensemble.index.node(NodeId{3}), "/hello", ensemble.index).fields[1].value,
                     NoFieldValue);
        });
        QVERIFY(isExplained);
    }

    void apStoreReportsOnlyConcurrentWritesAsLost() {
        SteppedRun ensemble({.protocol = Protocol::Eventual});
        for (const char* text : {"client amy at 1", "client ben at 2", "client amy: create /hello a", "cut 1<->all",
                                 "client ben: set /hello b", "heal all"})
            ensemble.play(text, 2s);
        QCOMPARE(std::ranges::count_if(ensemble.index.captions().captions(), &Caption::is<caption::WriteLost>), 0);
        for (const char* text : {"cut 1<->all", "client amy: set /hello c", "client ben: set /hello d", "heal all"})
            ensemble.play(text, 2s);
        QCOMPARE(ensemble.caption(),
                 u"An acknowledged write is lost. Node 1 replaces /hello = \"c\" with /hello = \"d\"."_s);
    }

    void oldRefusalDoesNotReturn() {
        SteppedRun ensemble;
        for (const char* text : {"", "cut 1<->all", "client amy at 1 send-timeout 1s", "client amy: create /hello a"})
            ensemble.play(text, 3s);
        QCOMPARE(ensemble.scene().cards.at(0).responseText, u"refused: no quorum"_s);
        ensemble.play("heal all", 15s);
        ensemble.play("cut leader<->all", 5s, [&] { QVERIFY(ensemble.scene().cards.empty()); });
    }

    void svgIsWellFormedWithAnyData() {
        SteppedRun ensemble;
        for (const char* text : {"", "client amy at 1", "client amy: create /<a>& \"\\xef\\xbf\\xbe]]>\"",
                                 "client amy: create /b \"\\x01\\x0b<\"", "client amy: get /b"})
            ensemble.play(text, 1s);
        for (const bool isSequenceDiagram : {false, true}) {
            QXmlStreamReader reader(ensemble.exported(ExportFormat::Svg, isSequenceDiagram));
            while (!reader.atEnd())
                reader.readNext();
            QVERIFY2(!reader.hasError(), qPrintable(reader.errorString()));
        }
    }
};

QTEST_MAIN(TestMoments)

}  // namespace tst_moments

#include "tst_moments.moc"
