// Drives the real window as a newcomer would, with only the pointer and its left button, and checks what it draws.
#include <QAbstractButton>
#include <QAbstractItemView>
#include <QMenu>
#include <QProcess>
#include <QTest>
#include <QThread>
#include <atomic>

#include "app/cluster/directory/cluster.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/playback/quick_write_controller.h"
#include "app/gui/views/topology/topology_canvas.h"
#include "app/gui/views/znodes/browser/watch_model.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/session_switcher.h"
#include "app/model/store/replay.h"
#include "tests/bench/servers/client.h"
#include "tests/support/failure_pictures.h"
#include "tests/support/playback_log.h"
#include "tests/support/ports.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/timers.h"
#include "tests/support/waiting.h"
#include "tests/support/widgets.h"

using namespace qs;
using namespace qs::backend;
using namespace qs::cluster;
using namespace qs::model;
using namespace qs::window;
using namespace qs::views;
using namespace Qt::StringLiterals;

/// The timeout only catches a hang. An election in slow motion takes up to half a minute.
#define AWAIT(condition) QVERIFY2(QTest::qWaitFor([&] { return static_cast<bool>(condition); }, 120'000), #condition)
/// Ends the test if the step has failed.
#define STEP(call)                              \
    do {                                        \
        call;                                   \
        if (QTest::currentTestFailed()) return; \
    } while (false)

namespace {

struct DrawnMessage {
    NodeId from;
    trace::MessageSent message;
    int firstFrame = 0;
    int lastFrame = 0;

    /// Raft announces a commit with an AppendEntries or a heartbeat that has no entries.
    MessagePurpose purpose() const {
        const bool isEmptyAppend = message.kind == MessageKind::AppendEntries && message.slot()->count == 0;
        if (isEmptyAppend || message.kind == MessageKind::Heartbeat) return MessagePurpose::Commit;
        return typeOf(message.kind).purpose;
    }
};

/// Records the messages in each frame that a canvas paints.
class FrameLog : public QObject {
public:
    FrameLog(TopologyCanvas& canvas, const TraceIndex& index) : m_canvas(canvas), m_index(index) {
        canvas.installEventFilter(this);
    }

    std::vector<DrawnMessage> drawn(MessagePurpose purpose) const {
        std::vector<DrawnMessage> out;
        for (const auto& [seq, each] : m_messages)
            if (each.purpose() == purpose) out.push_back(each);
        return out;
    }

    std::function<bool()> isRecording = [] { return true; };

private:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() != QEvent::Paint || !isRecording()) return false;

        watched->event(event);
        ++m_frame;
        for (const auto& label : m_canvas.messageLabels()) {
            const InFlightMessage& flight = m_index.inFlightMessages().at(label.sentSeq);
            const DrawnMessage first{flight.from, flight.message, m_frame};
            m_messages.try_emplace(label.sentSeq, first).first->second.lastFrame = m_frame;
        }
        return true;
    }

    TopologyCanvas& m_canvas;
    const TraceIndex& m_index;
    std::map<std::uint64_t, DrawnMessage> m_messages;
    int m_frame = 0;
};

/// Another program, which writes at a steady rate from its own thread.
class OutsideLoad {
public:
    OutsideLoad(quint16 port, std::chrono::milliseconds interval, int writesPerInterval)
        : m_thread(QThread::create([=, this] { run(port, interval, writesPerInterval); })) {
        m_thread->start();
    }
    ~OutsideLoad() {
        m_thread->quit();
        m_thread->wait();
    }

    std::atomic<int> writeCount = 0;

private:
    void run(quint16 port, std::chrono::milliseconds interval, int writesPerInterval) {
        constexpr int MaxPipelined = 200;
        bench::Client client;
        client.connect(port, std::chrono::seconds(30));
        client.call(bench::createRequest("/load", 10));

        QElapsedTimer clock;
        clock.start();
        QTimer timer;
        timer.callOnTimeout([&] {
            const qint64 intervals = std::max<qint64>(1, clock.restart() / interval.count());
            const int due = std::min(MaxPipelined, writesPerInterval * static_cast<int>(intervals));
            for (int i = 0; i < due; ++i)
                client.send(bench::setRequest("/load", 10));
            for (int i = 0; i < due; ++i)
                if (client.receiveReply() == tree::ErrorCode::Ok) ++writeCount;
        });
        timer.start(interval);
        QEventLoop().exec();
    }

    std::unique_ptr<QThread> m_thread;
};

}  // namespace

class PointerTour : public QObject {
    Q_OBJECT

    test::TemporarySettings m_settings;
    UiSettings m_ui{u"en"_s, u"light"_s};
    std::optional<SessionSwitcher> m_sessions;

    MainWindow& window() { return m_sessions->window(); }
    const TraceIndex& index() { return window().context().run.index; }
    const Replay* replay() { return window().context().run.viewState.replay(); }
    TopologyCanvas& canvas() { return *find<TopologyCanvas>("picture"); }

    /// Returns the visible and enabled widget with this name, or null.
    template <class Widget>
    Widget* find(const char* name) {
        for (Widget* each : window().findChildren<Widget*>(QString::fromLatin1(name)))
            if (each->isVisible() && each->isEnabled()) return each;
        return nullptr;
    }

    /// The events go to the window, so a widget that is covered does not receive them.
    static void pointAt(QWidget& widget, QPoint point) {
        QTest::mouseMove(widget.window()->windowHandle(), widget.mapTo(widget.window(), point));
    }
    static void clickAt(QWidget& widget, QPoint point) {
        const QPoint inWindow = widget.mapTo(widget.window(), point);
        QWindow* const target = widget.window()->windowHandle();
        QTest::mouseMove(target, inWindow);
        QTest::mouseClick(target, Qt::LeftButton, {}, inWindow);
    }

    void click(const char* name) {
        QVERIFY2(test::eventually([&] { return find<QAbstractButton>(name) != nullptr; }), name);
        QAbstractButton& button = *find<QAbstractButton>(name);
        clickAt(button, button.rect().center());
    }

    void clickOnNode(NodeId node, const char* name) {
        pointAt(canvas(), canvas().nodePosition(node).toPoint());
        click(name);
    }

    void chooseFromMenuOf(NodeId node, const QString& text) {
        STEP(clickOnNode(node, "itemMenu"));
        AWAIT(QApplication::activePopupWidget());
        auto& menu = *qobject_cast<QMenu*>(QApplication::activePopupWidget());
        const QList<QAction*> actions = menu.actions();
        const auto action = std::ranges::find(actions, text, &QAction::text);
        QVERIFY2(action != actions.end(), qPrintable(text));
        clickAt(menu, menu.actionGeometry(*action).center());
    }

    /// Returns whether the window shows the present, in which `count` nodes lead or follow and nothing is in flight.
    bool isAtRest(int count) {
        const auto follows = [&](const auto& each) {
            return each.second.isServing && each.second.leader == index().leader();
        };
        const auto isQuiet = [](const auto& each) {
            return each.second.isBlocked || trace::isHeartbeat(each.second.message.kind);
        };
        return index().isLive() && index().leader() && std::ranges::count_if(index().nodes(), follows) == count &&
               std::ranges::all_of(index().inFlightMessages(), isQuiet);
    }

    /// Selects an item from the menu of a button in the header, and waits for the views of the new ensemble.
    void switchEnsemble(const char* button, const QString& item) {
        STEP(click(button));
        AWAIT(QApplication::activePopupWidget());
        auto& menu = *qobject_cast<QMenu*>(QApplication::activePopupWidget());
        const QPointer<RunViews> before = &window().runViews();
        clickAt(menu, menu.actionGeometry(menu.findChild<QAction*>(item)).center());
        AWAIT(!before);
    }

    void chooseEnsemble(const QString& protocol, int nodeCount, bool hasProcesses) {
        if (index().membership().voters.size() != nodeCount)
            STEP(switchEnsemble("nodeCount", u"nodes-%1"_s.arg(nodeCount)));

        const bool isApache = protocol == u"apache";
        if (protocol != u"zab" && !isApache) STEP(switchEnsemble("protocolChooser", u"protocol-"_s + protocol));
        if (hasProcesses) STEP(click("realProcesses"));
        AWAIT(window().info().capabilities.hasTimeControl != hasProcesses && isAtRest(nodeCount));
        if (isApache) STEP(switchEnsemble("protocolChooser", u"protocol-"_s + protocol));
        AWAIT(isAtRest(nodeCount));
    }

    /// Checks that the frames show one write on its way to each follower, and every cause before its effect.
    static void verifyWrite(const FrameLog& frames, Zxid zxid, int nodeCount) {
        const auto firstOnEachLink = [&](MessagePurpose purpose) {
            std::map<NodeId, DrawnMessage> byFollower;
            for (const DrawnMessage& each : frames.drawn(purpose))
                if (each.message.zxid() >= zxid)
                    byFollower.emplace(purpose == MessagePurpose::Ack ? each.from : each.message.to, each);
            return byFollower;
        };
        const auto proposals = firstOnEachLink(MessagePurpose::Proposal);
        const auto acks = firstOnEachLink(MessagePurpose::Ack);
        auto commits = firstOnEachLink(MessagePurpose::Commit);
        // Raft's commits name no entry. The last one on each link follows that of the client's session.
        for (const DrawnMessage& each : frames.drawn(MessagePurpose::Commit))
            if (each.message.zxid() == Zxid{}) commits.insert_or_assign(each.message.to, each);
        // Under load, Raft announces the commit together with later entries.
        for (const DrawnMessage& each : frames.drawn(MessagePurpose::Proposal)) {
            const bool isAppend = each.message.kind == MessageKind::AppendEntries;
            if (isAppend && each.message.slot()->slot - each.message.slot()->count >= zxid.value)
                commits.emplace(each.message.to, each);
        }

        QCOMPARE(std::ssize(proposals), nodeCount - 1);
        QCOMPARE(std::ssize(acks), nodeCount - 1);
        QVERIFY(!commits.empty());

        for (const auto& [follower, ack] : acks) {
            QVERIFY(proposals.at(follower).firstFrame < proposals.at(follower).lastFrame);
            QVERIFY(proposals.at(follower).lastFrame < ack.firstFrame);
        }
        for (const auto& commit : commits) {
            const auto hasArrived = [&](const auto& ack) { return ack.second.lastFrame < commit.second.firstFrame; };
            QVERIFY(std::ranges::count_if(acks, hasArrived) >= nodeCount / 2);
        }
    }

    Zxid lastWriteOn(NodeId node) {
        const tree::Znode* znode = index().node(node).tree.find("/hello");
        return znode ? znode->mzxid : Zxid{};
    }

    /// Returns what the list under the tree says about the watch of the client that Watch here starts on `node`.
    QString watchStatusOf(NodeId node) {
        const QAbstractItemModel& model = *find<QAbstractItemView>("watchList")->model();
        const QString client = QString::fromStdString(pinnedClientName(node, 1));
        for (int row = 0; row < model.rowCount(); ++row)
            if (model.index(row, views::WatchModel::Client).data().toString() == client)
                return model.index(row, views::WatchModel::Status).data().toString();
        return {};
    }

    void writeAndFireWatch(NodeId watcher) {
        STEP(chooseFromMenuOf(watcher, QuickWriteController::tr("Watch here")));
        AWAIT(!watchStatusOf(watcher).isEmpty() && isAtRest(5));
        QVERIFY(!watchStatusOf(watcher).startsWith(u"fired"));

        const FrameLog frames(canvas(), index());
        const Zxid before = lastWriteOn(watcher);
        STEP(click("largeWrite"));
        AWAIT(lastWriteOn(watcher) > before && watchStatusOf(watcher).startsWith(u"fired") && isAtRest(5));
        verifyWrite(frames, lastWriteOn(watcher), 5);
    }

    void cutAndHeal(NodeId one, NodeId other) {
        pointAt(canvas(), canvas().pointOnLink({one, other}, 0.5).toPoint());
        STEP(click("cutLink"));
        AWAIT(!index().cutLinks().empty());
        AWAIT(index().cutLinks() == std::set({std::pair(one, other), std::pair(other, one)}));

        STEP(click("healLink"));
        AWAIT(index().cutLinks().empty() && isAtRest(5));
    }

    void crash(NodeId node) {
        STEP(clickOnNode(node, "crashNode"));
        AWAIT(!index().node(node).isAlive && isAtRest(4));
    }

    void restart(NodeId node) {
        STEP(clickOnNode(node, "restartNode"));
        AWAIT(isAtRest(5));
    }

    /// Supplies the frames of the player until `isDone`, so that the playback time is counted, and not measured.
    test::PlaybackLog countFrames(const std::function<bool(const test::PlaybackLog&)>& isDone) {
        auto& player = test::child<Player>(window());
        const QSignalBlocker ownFrames(test::timerOf(player, "playerTimer"));

        test::PlaybackLog log(window().context(), player, window().runViews().captionController());
        bool hasEnded = false;
        QTimer frames;
        frames.callOnTimeout([&] {
            player.advance(test::PlaybackLog::FrameTime.us);
            log.addFrame();
            hasEnded = isDone(log);
            if (hasEnded) frames.stop();
        });
        frames.start(static_cast<int>(test::PlaybackLog::FrameTime.ms()));
        QTest::qVerify(test::eventually([&] { return hasEnded; }), "the playback ends", log.describe(), __FILE__,
                       __LINE__);
        return log;
    }

    /// Clicks the button, and watches until the present shows a result that has been read.
    void verifyStory(const char* button, int servingCount, VirtualTime maxTime, int headlineCount) {
        const Tempo& tempo = test::child<Player>(window()).tempo();
        AWAIT(index().isLive() && tempo.isRead());
        const auto leaderTerm = [this] { return static_cast<std::int64_t>(index().node(index().leader()).term); };
        const std::int64_t firstTerm = leaderTerm();
        STEP(click(button));

        const test::PlaybackLog log = countFrames([&](const test::PlaybackLog& sofar) {
            const bool hasResult = sofar.headlineCount() >= 2 && !tempo.openFaultTime();
            const auto isServing = [](const auto& each) { return each.second.isServing; };
            return hasResult && tempo.isRead() && index().isLive() &&
                   std::ranges::count_if(index().nodes(), isServing) >= servingCount;
        });
        qInfo("%s", log.describe().constData());

        // Real timeouts can split a vote. The story then has a further election, with a headline of its own.
        const std::int64_t splitVotes = std::max<std::int64_t>(leaderTerm() - firstTerm - 1, 0);
        QVERIFY(log.playbackTime() > VirtualTime::ofMs(2000));
        QVERIFY(log.playbackTime() <= maxTime + VirtualTime::ofMs(3000 * splitVotes));
        QVERIFY(log.headlineCount() >= headlineCount);
        QVERIFY(log.shortestHeadlineTime() >= VirtualTime::ofMs(2000));
    }

    static void addBackends() {
        QTest::addColumn<QString>("protocol");
        for (const char* protocol : {"zab", "multipaxos", "raft", "apache"})
            QTest::newRow(protocol) << protocol;
    }

private slots:
    void init() {
        SimulatorBackendOptions options;
        options.clientPort = test::firstOwnPort();
        m_sessions.emplace(m_ui, options, options.clientPort);
        m_sessions->start(options, LiveSession::StartMode::Immediately);
        m_sessions->window().resize(1280, 720);
        QVERIFY(QTest::qWaitForWindowExposed(&m_sessions->window()));
    }

    void cleanup() {
        if (QTest::currentTestFailed())
            test::saveFailurePicture(window().grab().toImage(),
                                     u"tour-%1"_s.arg(QLatin1String(QTest::currentDataTag())));
        m_sessions.reset();
        for (const QString& name : Cluster::names())
            QProcess::execute(QStringLiteral(QS_BIN_DIR "/quorumscope"), {u"cluster"_s, u"remove"_s, name});
    }

    void tour_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<bool>("hasProcesses");
        for (const char* protocol : {"zab", "multipaxos", "raft"}) {
            QTest::addRow("%s_simulated", protocol) << protocol << false;
            QTest::addRow("%s_processes", protocol) << protocol << true;
        }
        QTest::newRow("apache_processes") << "apache" << true;
    }

    void tour() {
        QFETCH(QString, protocol);
        QFETCH(bool, hasProcesses);
        STEP(chooseEnsemble(protocol, 5, hasProcesses));
        std::vector<NodeId> followers = index().membership().voters.nodes();
        std::erase(followers, index().leader());

        STEP(writeAndFireWatch(followers.back()));
        STEP(cutAndHeal(followers[0], followers[1]));
        STEP(crash(followers[0]));
        STEP(restart(followers[0]));

        const NodeId leader = index().leader();
        const FrameLog frames(canvas(), index());
        STEP(crash(leader));

        // The first frames may still show acknowledgments to the old leader, for a client that has reconnected.
        const auto acksToNewLeader = [&] {
            std::vector<DrawnMessage> out = frames.drawn(MessagePurpose::Ack);
            std::erase_if(out, [&](const DrawnMessage& ack) { return ack.message.to == leader; });
            return out;
        };
        // Nothing is in flight while the followers write the new leader's first entry to their disks.
        AWAIT(!acksToNewLeader().empty() && isAtRest(4));
        const std::vector<DrawnMessage> votes = frames.drawn(MessagePurpose::Vote);
        const std::vector<DrawnMessage> acks = acksToNewLeader();

        // A new leader hears from two other voters before any follower acknowledges it.
        NodeSet voters;
        for (const DrawnMessage& vote : votes)
            if (vote.message.to == acks.front().message.to && vote.lastFrame < acks.front().firstFrame)
                voters.insert(vote.from);
        QVERIFY(voters.size() >= 2);
        STEP(restart(leader));
    }

    void healsLiveClusterDuringReplayOfEarlierWrite() {
        STEP(chooseEnsemble(u"zab"_s, 3, true));
        STEP(click("largeWrite"));
        AWAIT(replay());
        const std::uint64_t write = replay()->callSeq;
        STEP(click("largeSplit"));
        AWAIT(!index().liveState().cutLinks().empty());

        emit window().context().run.viewState.replayRequested(write);
        QVERIFY(index().cutLinks().empty() && find<QAbstractButton>("largeHeal"));
        STEP(click("largeHeal"));
        AWAIT(index().liveState().cutLinks().empty());
    }

    void actionsAreQuickToWatch_data() { addBackends(); }
    void actionsAreQuickToWatch() {
        QFETCH(QString, protocol);
        STEP(chooseEnsemble(protocol, 5, true));
        STEP(verifyStory("largeWrite", 5, VirtualTime::ofMs(5000), 2));
        STEP(verifyStory("largeSplit", 3, VirtualTime::ofMs(8000), 3));
        STEP(click("largeHeal"));
        AWAIT(index().cutLinks().empty() && isAtRest(5));
        STEP(verifyStory("largeCrash", 4, VirtualTime::ofMs(8000), 3));
    }

    void animatesOutsideWrites_data() { addBackends(); }
    void animatesOutsideWrites() {
        QFETCH(QString, protocol);
        constexpr int WriteCount = 8;
        STEP(chooseEnsemble(protocol, 3, true));
        const FrameLog frames(canvas(), index());
        const OutsideLoad load(window().context().live.endpoints().first().port, std::chrono::seconds(3), 1);

        // When a replay begins, no later write has arrived, so the stage is never more than that replay behind.
        std::set<std::uint64_t> calls;
        std::vector<Zxid> sampled;
        countFrames([&](const test::PlaybackLog&) {
            const bool isNew = replay() && replay()->zxid != Zxid{} && calls.insert(replay()->callSeq).second;
            if (isNew) {
                sampled.push_back(replay()->zxid);
                const tree::Znode* newest = index().liveState().node(index().leader()).tree.find("/load");
                QTest::qVerify(!newest || newest->mzxid.value <= sampled.back().value + 1,
                               "the sample is the newest write", "", __FILE__, __LINE__);
            }
            return load.writeCount > WriteCount && isNew;
        });

        sampled.pop_back();  // It has only begun.
        QVERIFY(std::ssize(sampled) > WriteCount / 2);
        for (const Zxid zxid : sampled)
            STEP(verifyWrite(frames, zxid, 3));
    }

    void replaysWriteUnderLoad_data() { addBackends(); }
    void replaysWriteUnderLoad() {
        QFETCH(QString, protocol);
        STEP(chooseEnsemble(protocol, 3, true));
        const OutsideLoad load(window().context().live.endpoints().first().port, std::chrono::milliseconds(1), 2);
        AWAIT(load.writeCount > 4000);

        const auto verifyReplayOf = [this](Replay::Occasion occasion) {
            const auto isShown = [this, occasion] { return replay() && replay()->occasion == occasion; };
            const std::uint64_t earlier = isShown() ? replay()->callSeq : 0;
            FrameLog frames(canvas(), index());
            Zxid zxid;
            std::uint64_t call = 0;
            frames.isRecording = [&] {
                if (call == 0 && isShown() && replay()->callSeq != earlier) call = replay()->callSeq;
                const bool isIt = call != 0 && isShown() && replay()->callSeq == call;
                if (isIt) zxid = replay()->zxid;
                return isIt;
            };

            if (occasion == Replay::Occasion::Action) STEP(click("largeWrite"));
            AWAIT(call != 0 && !frames.isRecording());
            STEP(verifyWrite(frames, zxid, 3));
            QCOMPARE(frames.drawn(MessagePurpose::Ack).size(), 2U);
        };
        STEP(verifyReplayOf(Replay::Occasion::Sample));
        STEP(verifyReplayOf(Replay::Occasion::Action));

        AWAIT(replay() && replay()->occasion == Replay::Occasion::Sample && replay()->otherRequestCount > 1000);
    }
};

QTEST_MAIN(PointerTour)

#include "pointer_tour.moc"
