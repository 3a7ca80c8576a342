// Tests that a moment of a run looks the same however the user reaches it, and that its caption is true.
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTest>
#include <QXmlStreamReader>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/export/export_job.h"
#include "app/gui/views/playback/history_player.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "engine/simulation/simulator/simulator.h"

namespace tst_moments {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

/// A simulator and the run that shows it.
struct Fixture {
    explicit Fixture(Protocol protocol = Protocol::Zab, int voters = 3, std::uint64_t seed = 1)
        : simulator([=] {
              simulator::SimulatorConfig config;
              config.protocol = protocol;
              config.voterCount = voters;
              config.seed = seed;
              return config;
          }()) {
        QObject::connect(&run.viewState, &ViewState::cursorChanged, &run.index, [this] { run.seekToCursor(); });
        live.setSpeed({0, {}, 0});
    }

    /// Executes a command, unless the simulator refuses it, and then runs for `ms` event by event.
    void play(
        const std::string& text, int ms, const std::function<void()>& afterStep = [] {}) {
        if (!text.empty()) (void)simulator.execute(command::parse(text).value(), trace::CommandSource::User);
        const VirtualTime end = simulator.now() + VirtualTime::ofMs(ms);
        do {
            run.append(simulator.takeBatch());
            live.setDisplayTime(simulator.now());
            afterStep();
        } while (simulator.nextEventAt().value_or(end) < end && simulator.step());
        simulator.runUntil(end);
        run.append(simulator.takeBatch());
    }

    QString caption() {
        const CaptionController captions(context);
        return captions.captionText().title + u' ' + captions.captionText().description;
    }

    TopologyScene scene() { return buildScene(run.index, run.viewState, {}, run.clients.requests); }

    QImage picture() {
        Slide slide(context);
        if (!slide.isReady() && !QTest::qWaitFor([&] { return slide.isReady(); })) qFatal("the slide is not ready");
        const qreal ratio = 1920.0 / slide.size().width();
        QImage out(slide.size() * ratio, QImage::Format_RGB32);
        out.fill(Qt::white);
        QPainter p(&out);
        p.scale(ratio, ratio);
        slide.paint(p);
        return out;
    }

    QByteArray exported(ExportFormat format, bool isSequenceDiagram = false) {
        Slide slide(context);
        const ExportJob job(context, slide, {format, isSequenceDiagram, {}, simulator.now()}, {});
        QSignalSpy finished(&job, &ExportJob::finished);
        if (!finished.wait() || job.bytes().isEmpty()) qFatal("the export has failed");
        return job.bytes();
    }

    simulator::Simulator simulator;
    Run run{simulator.ensembleSettings()};
    LiveStatus live;
    ReadOnlySink sink;
    const ViewContext context{run, sink, live};
};

void playAtRandom(Fixture& f, quint32 seed, const std::function<void()>& afterStep) {
    constexpr std::array Faults{"kill leader", "kill 2", "cut 3<->all", "freeze 2"};
    QRandomGenerator random(seed);
    for (const char* text : {"", "client amy at 1", "client amy: create /hello a", Faults.at(random.bounded(4U)),
                             "client amy: set /hello b", "restart all", "heal all"})
        f.play(text, 500 + random.bounded(1500), afterStep);
}

}  // namespace

class TestMoments : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { applyTheme(lightTheme()); }

    void seekingSteppingAndExportingGiveOnePicture_data() {
        QTest::addColumn<int>("protocol");
        QTest::addColumn<quint32>("seed");
        quint32 seed = 0;
        for (const Protocol protocol : {Protocol::Zab, Protocol::Zab, Protocol::Zab, Protocol::MultiPaxos,
                                        Protocol::MultiPaxos, Protocol::Eventual, Protocol::Raft, Protocol::Raft}) {
            ++seed;
            QTest::addRow("%u", seed) << static_cast<int>(protocol) << seed;
        }
    }

    void seekingSteppingAndExportingGiveOnePicture() {
        QFETCH(int, protocol);
        QFETCH(quint32, seed);
        Fixture recorded(static_cast<Protocol>(protocol), seed % 2 == 0 ? 5 : 3, seed);
        Fixture stepped(static_cast<Protocol>(protocol), seed % 2 == 0 ? 5 : 3, seed);
        playAtRandom(recorded, seed, [] {});
        CaptionController captions(recorded.context);
        const TraceIndex& index = recorded.run.index;
        recorded.run.viewState.setCursor(Cursor{VirtualTime{1}});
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
            recorded.run.viewState.selectNode(NodeId{1});
            QCOMPARE(QImage::fromData(recorded.exported(ExportFormat::Png)), sought);
            recorded.run.viewState.selectNode({});
            captions.forwardAction()->trigger();
        });
        QVERIFY(index.isLive());
    }

    void everyStepOfWriteHasItsOwnCaption() {
        Fixture f;
        f.play("", 1000);
        f.play("client amy at 1", 1000);
        const VirtualTime start = f.simulator.now();
        f.play("client amy: create /hello a", 100);
        f.run.viewState.setCursor(Cursor{start});
        HistoryPlayer player(f.run.index, f.run.viewState, f.live, nullptr);
        QStringList seen;
        for (player.step(); !f.run.index.isLive(); player.step()) {
            QVERIFY2(!seen.contains(f.caption()), qPrintable(f.caption()));
            seen << f.caption();
            QCOMPARE(f.scene().cards.at(0).responseText == u"written",
                     seen.contains(u"The client receives the response. "));
        }
        QVERIFY(seen.size() > 8);
    }

    /// Node 3 misses epoch 2, which has no writes. Its zxid equals that of node 1, and its ID is higher.
    void captionNamesEpochThatDecidesElection() {
        Fixture f;
        for (const char* text : {"", "client amy at 1", "client amy: create /hello a", "kill 3", "kill 2"})
            f.play(text, 1000);
        bool isExplained = false;
        f.play("restart 3", 2000, [&] {
            if (f.caption() != u"Node 1 is elected. Node 1 beats node 3 by epoch: 2 > 1." ||
                std::exchange(isExplained, true))
                return;
            const TopologyScene scene = f.scene();
            for (const std::size_t node : {0U, 2U})
                QVERIFY(scene.nodes[node].candidacy.value().decidingField == 0U);
            QCOMPARE(std::ranges::count(scene.election.value().voters, true, &TallyVoter::isAcknowledged), 2);
            QCOMPARE(zabPresenter().cardOf(f.run.index.node(NodeId{3}), "/hello", f.run.index).fields[1].value,
                     NoFieldValue);
        });
        QVERIFY(isExplained);
    }

    void apStoreReportsOnlyConcurrentWritesAsLost() {
        Fixture f(Protocol::Eventual);
        for (const char* text : {"client amy at 1", "client ben at 2", "client amy: create /hello a", "cut 1<->all",
                                 "client ben: set /hello b", "heal all"})
            f.play(text, 2000);
        QCOMPARE(std::ranges::count(f.run.index.captions().captions(), CaptionKind::WriteLost, &Caption::kind), 0);
        for (const char* text : {"cut 1<->all", "client amy: set /hello c", "client ben: set /hello d", "heal all"})
            f.play(text, 2000);
        QCOMPARE(f.caption(), u"An acknowledged write is lost. Node 1 replaces /hello = \"c\" with /hello = \"d\"."_s);
    }

    void oldRefusalDoesNotReturn() {
        Fixture f;
        for (const char* text : {"", "cut 1<->all", "client amy at 1 send-timeout 1s", "client amy: create /hello a"})
            f.play(text, 3000);
        QCOMPARE(f.scene().cards.at(0).responseText, u"refused: no quorum"_s);
        f.play("heal all", 15000);
        f.play("cut leader<->all", 5000, [&] { QVERIFY(f.scene().cards.empty()); });
    }

    void svgIsWellFormedWithAnyData() {
        Fixture f;
        for (const char* text : {"", "client amy at 1", "client amy: create /<a>& \"\\xef\\xbf\\xbe]]>\"",
                                 "client amy: create /b \"\\x01\\x0b<\"", "client amy: get /b"})
            f.play(text, 1000);
        for (const bool isSequenceDiagram : {false, true}) {
            QXmlStreamReader reader(f.exported(ExportFormat::Svg, isSequenceDiagram));
            while (!reader.atEnd())
                reader.readNext();
            QVERIFY2(!reader.hasError(), qPrintable(reader.errorString()));
        }
    }
};

QTEST_MAIN(TestMoments)

}  // namespace tst_moments

#include "tst_moments.moc"
