// Tests the Events panel on a real simulator with real clicks and keys. Unavailable actions are disabled with a
// reason, and a delivered message arrives immediately.
#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTreeView>
#include <algorithm>

#include "app/gui/views/messages/inbox_panel.h"
#include "tests/support/run_fixture.h"
#include "tests/support/simulator_fixture.h"

namespace tst_inbox_panel {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

struct Fixture : SimulatorFixture {
    LiveStatus live;
    InboxPanel panel{index, view, *this, live};
    QTreeView* tree = panel.findChild<QTreeView*>(u"inbox"_s);
    QCheckBox* manualDelivery = panel.findChild<QCheckBox*>(u"inboxByHand"_s);
    QCheckBox* allowOutOfModel = panel.findChild<QCheckBox*>(u"inboxOutside"_s);

    Fixture() {
        panel.resize(900, 400);
        panel.show();
    }
    QPushButton* button(const QString& name) { return panel.findChild<QPushButton*>(name); }
    const InboxModel& model() { return static_cast<const InboxModel&>(*tree->model()); }
    static void click(QCheckBox* box) { QTest::mouseClick(box, Qt::LeftButton, {}, {6, box->height() / 2}); }

    /// Selects and returns the first item that satisfies `wanted`. Returns null if there is none.
    template <class Wanted>
    const InboxItem* select(Wanted wanted) {
        panel.refreshNow();
        for (int row = 0; row < model().rowCount(); ++row) {
            if (!wanted(*model().rowAt(model().index(row, 0)))) continue;
            tree->setCurrentIndex(model().index(row, 0));
            return model().rowAt(tree->currentIndex());
        }
        return nullptr;
    }
    const InboxItem* select(InboxItem::State state) {
        return select([state](const InboxItem& item) { return item.state == state; });
    }
    std::size_t waiting() const { return index.inFlightMessages().size(); }
};

}  // namespace

class TstInboxPanel : public QObject {
    Q_OBJECT

private slots:
    void followsMessageSelectedInTopologyView() {
        Fixture b;
        b.executeCommand("hold all->all");
        b.pass(3000);
        b.panel.refreshNow();
        const quint64 sent = b.index.inFlightMessages().begin()->first;
        b.view.selectRecord(sent);
        const InboxItem* item = b.model().rowAt(b.tree->currentIndex());
        QVERIFY(item && item->sentSeq == sent);
        QVERIFY(!b.view.selectedNode());
    }

    void selectionStaysOnItsItemAsMessagesChange() {
        Fixture b;
        const QAbstractItemModelTester tester(b.tree->model(), QAbstractItemModelTester::FailureReportingMode::QtTest);
        b.executeCommand("client x at all");
        b.executeCommand("hold PROPOSAL all->all");
        const auto key =
            b.select([](const InboxItem& item) { return item.timerKind == TimerKind::LeaderTimeout; })->key();
        const int firstRow = b.tree->currentIndex().row();

        for (int i = 0; i < 10; ++i) {
            b.executeCommand("client x: create -s /n");
            b.pass(37);
            b.panel.refreshNow();
            QVERIFY(b.model().rowAt(b.tree->currentIndex())->key() == key);
        }
        QVERIFY(b.tree->currentIndex().row() > firstRow);
    }

    void heartbeatsOnOneLinkShareRow() {
        Fixture b;
        b.executeCommand("hold PING all->all");
        b.pass(1600);
        const int count = b.select(InboxItem::State::Held)->repeatCount;
        QVERIFY(count > 2);
        QCOMPARE(b.tree->currentIndex().siblingAtColumn(InboxModel::ItemColumn).data().toString().section(u'×', 1),
                 QString::number(count));

        const std::uint64_t newest = b.index.inFlightMessages().rbegin()->first;
        QVERIFY(!b.model().indexOf(newest).isValid());
        b.view.selectRecord(newest);
        QCOMPARE(b.model().rowAt(b.tree->currentIndex())->sentSeq, newest);
    }

    void menuClosesWhenItsMessageArrives() {
        RunFixture b(3, Protocol::Paxos);
        InboxPanel panel(b.run.index, b.run.viewState, b, b.live);
        panel.show();
        b.executeCommand("hold all->all");
        b.executeCommand("propose P1 tea");
        b.pass(50);
        panel.refreshNow();

        auto* list = panel.findChild<QTreeView*>(u"inbox"_s);
        list->setCurrentIndex(list->model()->index(0, 0));
        emit list->customContextMenuRequested(list->visualRect(list->currentIndex()).center());
        const QMenu* menu = panel.findChild<QMenu*>();
        QVERIFY(menu->isVisible());

        QTest::keyClick(list, Qt::Key_Return);
        b.pass(0);
        panel.refreshNow();
        QVERIFY(!menu->isVisible());
    }

    void repeatedEnterDeliversMessagesButFiresNoTimer_data() {
        QTest::addColumn<Protocol>("protocol");
        QTest::addColumn<QString>("action");
        QTest::newRow("paxos") << Protocol::Paxos << u"propose P1 tea"_s;
        QTest::newRow("zab") << Protocol::Zab << u"client x: create /a"_s;
        QTest::newRow("multipaxos") << Protocol::MultiPaxos << u"client x: create /a"_s;
        QTest::newRow("raft") << Protocol::Raft << u"client x: create /a"_s;
        QTest::newRow("eventual") << Protocol::Eventual << u"client x: create /a"_s;
    }
    void repeatedEnterDeliversMessagesButFiresNoTimer() {
        QFETCH(Protocol, protocol);
        QFETCH(QString, action);
        RunFixture b(3, protocol);
        InboxPanel panel(b.run.index, b.run.viewState, b, b.live);
        panel.show();
        auto* list = panel.findChild<QTreeView*>(u"inbox"_s);

        if (action.startsWith(u"client")) b.executeCommand("client x at 1");
        b.pass(1000);
        b.executeCommand("hold all->all");
        b.executeCommand(action.toStdString());
        b.pass(50);
        panel.refreshNow();
        list->setCurrentIndex(list->model()->index(0, 0));

        for (int i = 0; i < 100; ++i) {
            QTest::keyClick(list, Qt::Key_Return);
            b.pass(0);
            panel.refreshNow();
        }
        QVERIFY(b.lines.size() > 1);
        QCOMPARE(b.lines.filter(u"deliver "_s), b.lines);
        QVERIFY(b.run.index.inFlightMessages().empty());
    }

    /// The trace does not record that the election timers were canceled. The panel omits them based on the node's role.
    void listsOnlyTimersOfCurrentRole() {
        Fixture b;
        const NodeId leader = b.index.leader();
        QVERIFY(leader);
        QVERIFY(b.index.node(leader).timers.contains(TimerKind::Notification));
        for (const auto& [id, node] : b.index.nodes()) {
            std::vector<TimerKind> kinds;
            for (const InboxItem& item : inboxOf(b.index, b.view))
                if (item.isTimer() && item.node == id) kinds.push_back(item.timerKind);
            if (id != leader) QCOMPARE(kinds, std::vector{TimerKind::LeaderTimeout});
            QVERIFY(!kinds.empty());
            QCOMPARE(std::count(kinds.begin(), kinds.end(), TimerKind::Notification), std::ptrdiff_t{0});
        }
    }

    void buttonsAskForSelectionWhenNothingIsSelected() {
        Fixture b;
        for (const auto& name :
             {u"inboxDeliver"_s, u"inboxHold"_s, u"inboxRelease"_s, u"inboxDrop"_s, u"inboxDuplicate"_s}) {
            QVERIFY(!b.button(name)->isEnabled());
            QVERIFY(b.button(name)->toolTip().contains(u"Select"_s));
        }
    }

    void deliversOnlyHeadOfQueue() {
        Fixture b;
        b.executeCommand("hold PING all->all");
        b.pass(1200);
        const InboxItem* first = b.select(InboxItem::State::Held);
        QVERIFY(first);
        const std::uint64_t sent = first->sentSeq;
        QVERIFY(b.button(u"inboxDeliver"_s)->isEnabled());
        QVERIFY(b.button(u"inboxDeliver"_s)->toolTip().startsWith(u"deliver PING "_s));
        b.view.selectRecord(b.index.inFlightMessages().rbegin()->first);
        const InboxItem* behind = b.select(InboxItem::State::QueuedBehindHeld);
        QVERIFY(behind);
        QVERIFY(!b.button(u"inboxDeliver"_s)->isEnabled());
        QVERIFY(b.button(u"inboxDeliver"_s)->toolTip().contains(u"Connections are FIFO"_s));
        b.select([&](const InboxItem& item) { return item.sentSeq == sent; });
        QTest::mouseClick(b.button(u"inboxDeliver"_s), Qt::LeftButton);
        b.pass(0);
        QVERIFY(b.rejections.isEmpty());
        QVERIFY(!b.index.inFlightMessages().contains(sent));
    }

    void holdsAndReleasesInFlightMessage() {
        Fixture b;
        b.executeCommand("client x at all");
        b.pass(100);
        b.executeCommand("client x: create /a");
        const auto inFlight = [](const InboxItem& item) {
            return item.state == InboxItem::State::InFlight && item.message.kind == MessageKind::Proposal;
        };
        for (int i = 0; i < 200 && !b.select(inFlight); ++i)
            b.simulator.step(), b.observe();
        const InboxItem* item = b.select(inFlight);
        QVERIFY(item);
        const std::uint64_t sent = item->sentSeq;
        QVERIFY(b.button(u"inboxDeliver"_s)->isEnabled());
        QVERIFY(b.button(u"inboxHold"_s)->toolTip().contains(u"zxid=1:"_s));
        QTest::mouseClick(b.button(u"inboxHold"_s), Qt::LeftButton);
        b.pass(500);
        QVERIFY(b.index.inFlightMessages().at(sent).isBlocked);
        b.select([&](const InboxItem& each) { return each.sentSeq == sent; });
        QCOMPARE(b.view.selectedRecord(), quint64{sent});
        QTest::mouseClick(b.button(u"inboxRelease"_s), Qt::LeftButton);
        b.pass(500);
        QVERIFY(!b.index.inFlightMessages().contains(sent));
        QVERIFY(b.rejections.isEmpty());
    }

    void deliversInFlightMessageImmediately() {
        Fixture b;
        b.executeCommand("client x at leader");
        b.executeCommand("client x: create /a");
        const auto isProposal = [](const InboxItem& item) { return item.message.kind == MessageKind::Proposal; };
        const InboxItem* proposal = nullptr;
        for (int i = 0; !proposal && i < 500 && b.simulator.step(); ++i) {
            b.observe();
            proposal = b.select(
                [&](const InboxItem& item) { return isProposal(item) && item.state == InboxItem::State::InFlight; });
        }
        QVERIFY(proposal);
        const std::uint64_t sent = proposal->sentSeq;
        const VirtualTime then = b.simulator.now();
        QTest::mouseClick(b.button(u"inboxDeliver"_s), Qt::LeftButton);
        QVERIFY2(b.rejections.isEmpty(), qPrintable(b.rejections.join(u'\n')));
        b.pass(0);
        QVERIFY(!b.index.inFlightMessages().contains(sent));
        QCOMPARE(b.simulator.now().us, then.us);
    }

    void requestsAndShowsManualDelivery() {
        Fixture b;
        QSignalSpy asked(&b.live, &LiveStatus::manualDeliveryRequested);
        b.click(b.manualDelivery);
        QCOMPARE(asked.size(), 1);
        QVERIFY(asked.first().first().toBool());
        b.live.setSpeedSetting({true, true, 1, true});
        QVERIFY(b.manualDelivery->isChecked());
        b.live.setSpeedSetting({});
        QVERIFY(!b.manualDelivery->isChecked());
    }

    void dropIsOutsideFaultModelExceptForVotes() {
        Fixture b;
        b.executeCommand("hold PING all->all");
        b.pass(1200);
        QVERIFY(b.select(InboxItem::State::Held));
        QVERIFY(!b.button(u"inboxDrop"_s)->isEnabled());
        QVERIFY(b.button(u"inboxDuplicate"_s)->toolTip().startsWith(u"Outside the fault model"_s));
        b.click(b.allowOutOfModel);
        QVERIFY(!b.button(u"inboxDrop"_s)->icon().isNull());
        QVERIFY(b.button(u"inboxDrop"_s)->toolTip().startsWith(u"drop PING "_s));
        const std::size_t before = b.waiting();
        QTest::mouseClick(b.button(u"inboxDuplicate"_s), Qt::LeftButton);
        QCOMPARE(b.waiting(), before + 1);
        b.tree->setFocus();
        QTest::keyClick(b.tree, Qt::Key_Delete);
        QCOMPARE(b.waiting(), before);  // only one message was dropped
        b.click(b.allowOutOfModel);
        b.executeCommand("release all");
        b.executeCommand("hold NOTIFICATION all->all");
        b.executeCommand("kill leader");
        b.pass(300);
        QVERIFY(b.select([](const InboxItem& item) { return item.message.kind == MessageKind::Notification; }));
        QVERIFY(b.button(u"inboxDrop"_s)->isEnabled());
        QVERIFY(!b.button(u"inboxDrop"_s)->text().contains(u"outside"_s));
    }

    /// Votes are resent repeatedly, so the drop command identifies the vote by its record.
    void dropTargetsSelectedVote() {
        Fixture b;
        b.executeCommand("client x at all");
        b.executeCommand("client x: create /a");
        b.pass(500);  // votes carry a zxid now
        b.executeCommand("kill leader");
        const auto isVote = [](const InboxItem& item) {
            return !item.isTimer() && item.message.kind == MessageKind::Notification;
        };
        for (int i = 0; i < 2000 && !b.select(isVote); ++i)
            b.simulator.step(), b.observe();
        const InboxItem* vote = b.select(isVote);
        QVERIFY(vote);
        const QString drop = b.button(u"inboxDrop"_s)->toolTip();
        QVERIFY2(drop.contains(u"sent=%1"_s.arg(vote->sentSeq)), qPrintable(drop));
    }

    void cutLinkOffersHealInsteadOfDeliver() {
        Fixture b;
        b.executeCommand("cut 1<->2");
        b.executeCommand("cut 1<->3");
        b.executeCommand("cut 2<->3");
        b.pass(700);
        const InboxItem* item = b.select(InboxItem::State::OnCutLink);
        QVERIFY(item);
        QVERIFY(!b.button(u"inboxDeliver"_s)->isEnabled());
        QVERIFY(b.button(u"inboxRelease"_s)->toolTip().startsWith(u"heal "_s));
    }

    /// The sink decides whether an action in history starts a branch.
    void offersActionsWhileViewingHistory() {
        Fixture b;
        b.executeCommand("hold PING all->all");
        b.pass(1200);
        b.index.seekToTime(b.simulator.now() - VirtualTime::ofMs(100));
        QVERIFY(b.select(InboxItem::State::Held));
        QVERIFY(b.button(u"inboxDeliver"_s)->isEnabled());
    }

    /// A message of a hidden kind, such as PING, is listed only while it is blocked by a hold or a cut link.
    void listsHiddenKindsWhileBlocked() {
        Fixture b;
        const auto isPing = [](const InboxItem& item) {
            return !item.isTimer() && item.message.kind == MessageKind::Ping;
        };
        QVERIFY(!b.view.isMessageKindShown(MessageKind::Ping));
        const auto inFlight = [&b] {
            const auto& flights = b.index.inFlightMessages();
            return std::any_of(flights.begin(), flights.end(),
                               [](const auto& f) { return f.second.message.kind == MessageKind::Ping; });
        };
        while (!inFlight())
            b.simulator.step(), b.observe();
        QVERIFY(!b.select(isPing));
        b.view.setPingsShown(true);
        QVERIFY(b.select(isPing));
        b.view.setPingsShown(false);
        b.executeCommand("hold PING all->all");
        QVERIFY(b.select(isPing));
    }
};

QTEST_MAIN(TstInboxPanel)

}  // namespace tst_inbox_panel

#include "tst_inbox_panel.moc"
