// Tests the window that connects to an external ZooKeeper ensemble. A simulator with open client ports plays that
// ensemble.
#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTest>
#include <QTimer>
#include <QToolButton>
#include <QTreeView>

#include "app/backend/api/backend_handle.h"
#include "app/backend/simulator/simulator_backend.h"
#include "app/client/four_letter_word.h"
#include "app/client/subtree_walk.h"
#include "app/gui/tabs/clusters/remote/connect_dialog.h"
#include "app/gui/tabs/clusters/remote/remote_ensemble_page.h"
#include "app/gui/tabs/clusters/remote/session_table.h"
#include "app/gui/views/znodes/actions/acl_dialog.h"
#include "app/gui/views/znodes/actions/delete_dialog.h"
#include "app/gui/views/znodes/browser/znode_browser.h"
#include "app/gui/views/znodes/editor/znode_editor.h"
#include "tests/support/attach_driver.h"
#include "tests/support/dialogs.h"
#include "tests/support/fake_zookeeper_server.h"
#include "tests/support/ports.h"
#include "tests/support/temporary_settings.h"

namespace tst_attach_window {

using namespace qs;
using namespace qs::backend;
using namespace qs::client;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

SimulatorBackendOptions simulatorOptions() {
    SimulatorBackendOptions out;
    out.clientPort = test::firstOwnPort();
    out.speed = SpeedSettings{false, false, 5.0};
    return out;
}

}  // namespace

class TstAttachWindow : public QObject, test::AttachDriver {
    Q_OBJECT

private slots:
    void init() {
        m_simulator = std::make_unique<BackendHandle>(std::make_unique<SimulatorBackend>(simulatorOptions()));
        connect(&m_simulator->backend(), &Backend::batchReady, this, [this] { m_simulator->backend().acknowledge(); });
        connect(&m_simulator->backend(), &Backend::endpointsChanged, this,
                [this](const QList<ReplicaEndpoint>& now) { m_endpoints = now; });
        m_simulator->start();
        execute("client ada at 1,2,3");
        execute("client ada: create /app \"one\"");
        execute("client ada: create /app/child \"two\"");
        execute("client ada: create /secret \"three\"");
        execute("client ada: setacl /secret digest:bob:x:cdrwa");
        QTRY_VERIFY_WITH_TIMEOUT(m_endpoints.size() == 3 && m_endpoints[0].port != 0, WaitTimeoutMs);
        QStringList addresses;
        for (const ReplicaEndpoint& each : std::as_const(m_endpoints))
            addresses << u"127.0.0.1:%1"_s.arg(each.port);
        open(SavedConnection{addresses.join(u',')});
        QTRY_VERIFY_WITH_TIMEOUT(childNamesOf("/").contains(u"secret"_s), WaitTimeoutMs);
    }
    void cleanup() {
        delete m_window;
        m_simulator.reset();
    }

    void loadsChildrenOnExpand() {
        QCOMPARE(childNamesOf("/app"), QStringList());
        m_tree->expand(rowOf("/app"));
        QTRY_COMPARE_WITH_TIMEOUT(childNamesOf("/app"), QStringList{u"child"_s}, WaitTimeoutMs);
        execute("client ada: create /app/second \"\"");
        QTRY_COMPARE_WITH_TIMEOUT(childNamesOf("/app"), (QStringList{u"child"_s, u"second"_s}), WaitTimeoutMs);
        execute("client ada: delete /app/child");
        QTRY_COMPARE_WITH_TIMEOUT(childNamesOf("/app"), QStringList{u"second"_s}, WaitTimeoutMs);
    }

    void recreatedZnodeIsListedAgain() {
        m_tree->expand(rowOf("/app"));
        QTRY_COMPARE_WITH_TIMEOUT(childNamesOf("/app"), QStringList{u"child"_s}, WaitTimeoutMs);
        execute("client ada: delete /app/child");
        execute("client ada: delete /app");
        QTRY_VERIFY_WITH_TIMEOUT(!rowOf("/app").isValid(), WaitTimeoutMs);
        execute("client ada: create /app \"\"");
        execute("client ada: create /app/other \"\"");
        QTRY_VERIFY_WITH_TIMEOUT(rowOf("/app").isValid(), WaitTimeoutMs);
        QCOMPARE(rowOf("/app").siblingAtColumn(1).data().toString(), QString());
        m_tree->expand(rowOf("/app"));
        QTRY_COMPARE_WITH_TIMEOUT(childNamesOf("/app"), QStringList{u"other"_s}, WaitTimeoutMs);
    }

    void navigatesToTypedPath() {
        type(u"/app/child"_s);
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), std::string("/app/child"), WaitTimeoutMs);
        type(u"/app/none"_s);
        QTRY_VERIFY_WITH_TIMEOUT(statusMessage().contains(u"/app/none"_s), WaitTimeoutMs);
        QCOMPARE(editor().path(), std::string("/app/child"));
        QCOMPARE(m_window->findChild<QLineEdit*>(u"attachPath"_s)->text(), u"/app/none"_s);
    }

    void navigatesToPathWhileChildrenAreLoading() {
        test::FakeZooKeeperServer server;
        std::vector<std::string> names;
        for (int i = 60'000; i > 10'000; --i)
            names.push_back(std::to_string(i));
        server.setNames(names);
        delete m_window;
        open(SavedConnection{server.address()});
        QTRY_VERIFY_WITH_TIMEOUT(rowOf("/folder").isValid(), WaitTimeoutMs);
        connect(
            m_tree->model(), &QAbstractItemModel::rowsInserted, this,
            [this] {
                QVERIFY(!rowOf("/folder/60000").isValid());
                type(u"/folder/60000"_s);
            },
            Qt::SingleShotConnection);
        m_tree->expand(rowOf("/folder"));
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), std::string("/folder/60000"), WaitTimeoutMs);
        QCOMPARE(m_tree->model()->rowCount(rowOf("/folder")), 50'000);
    }

    void isReadOnlyUntilChangesAreAllowed() {
        selectZnode("/app");
        auto* create = m_window->findChild<QAction*>(u"attachCreate"_s);
        QVERIFY(!create->isEnabled());
        auto* text = editor().findChild<QPlainTextEdit*>(u"znodeData"_s);
        QTest::keyClicks(text, u"new"_s);
        QVERIFY(!editor().canSave());
        allowChanges();
        QVERIFY(create->isEnabled());
        QTest::keyClicks(text, u"new"_s);
        QVERIFY(editor().canSave());
        editor().save();
        QTRY_VERIFY_WITH_TIMEOUT(editor().unsavedPaths().empty(), WaitTimeoutMs);
    }

    void shortcutsSaveOrExplainReadOnly() {
        QVERIFY(QTest::qWaitForWindowActive(m_window));
        selectZnode("/app");
        auto* text = part<QPlainTextEdit>("znodeData");
        text->setFocus();
        QTest::keyClick(text, Qt::Key_A);
        QVERIFY(part<QLabel>("znodeNotice")->text().contains(u"Allow changes"_s));
        QTest::keyClick(text, Qt::Key_S, Qt::ControlModifier);
        QVERIFY(statusMessage().contains(u"Allow changes"_s));
        allowChanges();
        QVERIFY(!part<QLabel>("znodeNotice")->isVisible());
        QVERIFY(part<QLabel>("attachLock")->isVisible());
        QTest::keyClick(text, Qt::Key_A);
        QTest::keyClick(text, Qt::Key_S, Qt::ControlModifier);
        QTRY_VERIFY_WITH_TIMEOUT(editor().unsavedPaths().empty(), WaitTimeoutMs);
        QTest::keyClick(text, Qt::Key_F, Qt::ControlModifier);
        QVERIFY(editor().findChild<QLineEdit*>(u"znodeFind"_s)->hasFocus());
        m_tree->setFocus();
        QTest::keyClick(m_tree, Qt::Key_F, Qt::ControlModifier);
        QVERIFY(inSearch<QLineEdit>("znodeFind")->hasFocus());
    }

    void searchesNamesAndDataInSelectedSubtree() {
        execute("client ada: create /twofold \"\"");
        QTRY_VERIFY_WITH_TIMEOUT(childNamesOf("/").contains(u"twofold"_s), WaitTimeoutMs);
        auto* hits = part<QTreeView>("znodeResults");
        search(u"TWO"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!isSearching(), WaitTimeoutMs);
        QCOMPARE(test::textsOf(*hits->model()), QStringList{u"/twofold"_s});
        inSearch<QCheckBox>("znodeFindData")->click();
        inSearch<QToolButton>("znodeFindStart")->click();
        QTRY_VERIFY_WITH_TIMEOUT(!isSearching(), WaitTimeoutMs);
        QCOMPARE(test::textsOf(*hits->model()), (QStringList{u"/twofold"_s, u"/app/child"_s}));
        QVERIFY(inSearch<QLabel>("znodeFindState")->text().contains(u"1 skipped (access denied)"_s));  // /secret
        hits->setCurrentIndex(hits->model()->index(1, 0));
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), std::string("/app/child"), WaitTimeoutMs);
        QCOMPARE(part<QPlainTextEdit>("znodeData")->textCursor().selectedText(), u"two"_s);
        QVERIFY(hits->isVisible());
        QTest::keyClick(inSearch<QLineEdit>("znodeFind"), Qt::Key_Escape);
        QTRY_VERIFY_WITH_TIMEOUT(m_tree->currentIndex().isValid(), WaitTimeoutMs);
        QVERIFY(m_tree->isVisible() && m_tree->currentIndex() == rowOf("/app/child"));
        selectZnode("/app");
        search(u"two"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!isSearching(), WaitTimeoutMs);
        QCOMPARE(test::textsOf(*hits->model()), QStringList{u"/app/child"_s});
    }

    /// The request that closes the session is sent last, so the count is final once it arrives.
    void searchStartsOnEnterAndLimitsRequestsInFlight_data() {
        QTest::addColumn<bool>("isAsked");
        QTest::newRow("typed without Enter") << false;
        QTest::newRow("stalled server") << true;
    }
    void searchStartsOnEnterAndLimitsRequestsInFlight() {
        QFETCH(bool, isAsked);
        test::FakeZooKeeperServer server;
        server.stallsChildRequests = true;
        openFolder(server);
        part<QAction>("attachSearch")->trigger();
        QTest::keyClicks(inSearch<QLineEdit>("znodeFind"), u"7"_s);
        if (isAsked) QTest::keyClick(inSearch<QLineEdit>("znodeFind"), Qt::Key_Return);
        QCOMPARE(isSearching(), isAsked);
        if (isAsked) QTRY_VERIFY_WITH_TIMEOUT(server.childRequests > 0, WaitTimeoutMs);
        delete std::exchange(m_window, nullptr);
        QTRY_COMPARE_WITH_TIMEOUT(server.closedSessions.load(), 1, WaitTimeoutMs);
        QCOMPARE(server.childRequests.load(), isAsked ? SubtreeWalk::MaxInFlight : 0);
    }

    void stoppedSearchKeepsResultsAndSendsNoRequests() {
        test::FakeZooKeeperServer server;
        openFolder(server);
        search(u"1"_s);
        connect(m_window->findChild<SubtreeWalk*>(), &SubtreeWalk::znodeVisited, this, [this](const std::string& path) {
            if (path == "/folder/1099") inSearch<QToolButton>("znodeFindStop")->click();
        });
        QTRY_VERIFY_WITH_TIMEOUT(!isSearching(), WaitTimeoutMs);
        QCOMPARE(inSearch<QLabel>("znodeFindState")->text(), u"Stopped: 100 found, 101 searched."_s);
        delete std::exchange(m_window, nullptr);
        QTRY_COMPARE_WITH_TIMEOUT(server.closedSessions.load(), 1, WaitTimeoutMs);
        QVERIFY(server.childRequests < 100 + SubtreeWalk::MaxInFlight);
    }

    void anOversizedFourLetterResponseIsDiscarded() {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        connect(&server, &QTcpServer::newConnection, this,
                [&server] { server.nextPendingConnection()->write(QByteArray(16 * MaxSrvrResponseBytes, '\n')); });
        std::optional<QString> result;
        sendFourLetterWord({u"127.0.0.1"_s, server.serverPort()}, {}, "srvr", MaxSrvrResponseBytes, &server,
                           [&result](const QByteArray& response, const QString& problem) {
                               result = QString::fromLatin1(response) + problem;
                           });
        QTRY_VERIFY_WITH_TIMEOUT(result, WaitTimeoutMs);
        QCOMPARE(*result, u"the response exceeds the limit of 64 KiB"_s);
    }

    void invalidAndDuplicateChildrenAreIgnored() {
        test::FakeZooKeeperServer server;
        openFolder(server);
        server.setNames({"b", "", "a", "b", "..", "x/y"});
        m_tree->expand(rowOf("/folder"));
        QTRY_VERIFY_WITH_TIMEOUT(!childNamesOf("/folder").isEmpty(), WaitTimeoutMs);
        QCOMPARE(childNamesOf("/folder"), (QStringList{u"a"_s, u"b"_s}));
    }

    void aWatchFiresOnlyOnce() {
        test::FakeZooKeeperServer server;
        server.setNames({"a"});
        RemoteClient remote(client::parseConnectString(server.address().toStdString()).value(), {});
        int events = 0;
        int responses = 0;
        connect(&remote, &RemoteClient::watchFired, this, [&events] { ++events; });
        client::Request list;
        list.verb = client::Verb::List;
        list.path = "/folder";
        // The server fires after every listing, although only the first one sets a watch.
        for (int round = 1; round <= 4; ++round) {
            list.watch = round == 1;
            remote.sendRequest(list, this, [&responses](const client::Response&) { ++responses; });
            QTRY_COMPARE_WITH_TIMEOUT(responses, round, WaitTimeoutMs);
            server.setNames({"a"});
        }
        QCOMPARE(events, 1);
    }

    void aWalkOfAnEndlessTreeStops() {
        test::FakeZooKeeperServer server;
        server.isEndless = true;
        std::vector<std::string> names;
        for (int i = 0; i < 1000; ++i)
            names.push_back(std::to_string(i));
        server.setNames(names);
        RemoteClient remote(client::parseConnectString(server.address().toStdString()).value(), {});
        SubtreeWalk walk(remote, "/" + std::string(10'000, 'x'), {});
        QString problem;
        connect(&walk, &SubtreeWalk::finished, this, [&problem](const QString& text) { problem = text; });
        QTRY_VERIFY_WITH_TIMEOUT(!problem.isEmpty(), WaitTimeoutMs);
        QCOMPARE(problem, u"The subtree is too large. The total size of its paths exceeds the limit of 256 MiB."_s);
    }

    void closingTheWindowEndsItsSession() {
        test::FakeZooKeeperServer server;
        openFolder(server);
        std::exchange(m_window, nullptr)->close();
        QTRY_COMPARE_WITH_TIMEOUT(server.closedSessions.load(), 1, WaitTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(qApp->findChildren<QThread*>().isEmpty(), WaitTimeoutMs);
    }

    /// The application quits only if this window accepts the first close request.
    void discardedTextLetsTheWindowCloseAtOnce() {
        allowChanges();
        selectZnode("/app");
        QTest::keyClick(part<QPlainTextEdit>("znodeData"), Qt::Key_A);
        m_window->setAttribute(Qt::WA_DeleteOnClose, false);
        bool isClosed = false;
        m_window->confirmClose([&isClosed] { isClosed = true; });
        QVERIFY(!isClosed);
        test::answerMessageBox(QMessageBox::DestructiveRole);
        QVERIFY(isClosed);
    }

    /// A recreated znode can have the same version as the deleted one.
    void saveDoesNotOverwriteRecreatedZnode() {
        allowChanges();
        selectZnode("/app");
        emit editor().saveRequested("/app/child", "mine", 0, Zxid{});
        QTRY_VERIFY_WITH_TIMEOUT(statusMessage().contains(u"/app/child"_s), WaitTimeoutMs);
        type(u"/app/child"_s);
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), std::string("/app/child"), WaitTimeoutMs);
        QCOMPARE(editor().findChild<QPlainTextEdit*>(u"znodeData"_s)->toPlainText(), u"two"_s);
    }

    void keepsUnsavedTextOfDeletedZnode() {
        allowChanges();
        type(u"/app/child"_s);
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), std::string("/app/child"), WaitTimeoutMs);
        auto* text = editor().findChild<QPlainTextEdit*>(u"znodeData"_s);
        QTest::keyClicks(text, u"my "_s);
        execute("client ada: delete /app/child");
        QTRY_COMPARE_WITH_TIMEOUT(childNamesOf("/app"), QStringList(), WaitTimeoutMs);
        selectZnode("/app");
        auto* unsaved = m_window->findChild<QLabel*>(u"znodeUnsaved"_s);
        QVERIFY(unsaved->isVisible());
        emit unsaved->linkActivated(u"/app/child"_s);
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), std::string("/app/child"), WaitTimeoutMs);
        QCOMPARE(text->toPlainText(), u"my two"_s);
        QVERIFY(text->isVisible() && !unsaved->isVisible());
    }

    void disallowingChangesCancelsDelete() {
        allowChanges();
        selectZnode("/app");
        m_window->findChild<QAction*>(u"attachDelete"_s)->trigger();
        QVERIFY(m_window->findChild<SubtreeWalk*>());
        allowChanges();  // toggles it off again
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->findChild<SubtreeWalk*>(), WaitTimeoutMs);
        QVERIFY(!m_window->findChild<DeleteDialog*>());
    }

    /// Requests that are queued in the meantime are canceled after ten seconds.
    void loadsEnsembleThatStartsLate() {
        SimulatorBackendOptions options = simulatorOptions();
        options.clientPort = static_cast<quint16>(test::firstOwnPort() + test::OwnPortCount / 2);
        RemoteEnsemblePage window(SavedConnection{u"127.0.0.1:%1"_s.arg(options.clientPort)});
        window.setAttribute(Qt::WA_DeleteOnClose, false);
        window.show();
        const QAbstractItemModel& tree = *window.findChild<QTreeView*>(u"attachTree"_s)->model();
        window.findChild<QAction*>(u"attachAllow"_s)->trigger();
        window.findChild<QAction*>(u"attachCreate"_s)->trigger();
        auto* name = window.findChild<QLineEdit*>(u"newZnodeName"_s);
        name->setText(u"new"_s);
        QTest::keyClick(name, Qt::Key_Return);
        window.confirmClose([] { QFAIL("the create request is still pending"); });
        QVERIFY(window.findChild<QMessageBox*>()->text().contains(u"/new"_s));
        test::answerMessageBox(QMessageBox::RejectRole);
        const QModelIndex top = tree.index(0, 1);
        QTRY_VERIFY_WITH_TIMEOUT(top.data().toString().contains(u"no server"_s), WaitTimeoutMs);
        BackendHandle late(std::make_unique<SimulatorBackend>(options));
        connect(&late.backend(), &Backend::batchReady, &window, [&late] { late.backend().acknowledge(); });
        late.start();
        QTRY_VERIFY_WITH_TIMEOUT(test::textsOf(tree, tree.index(0, 0)).contains(u"zookeeper"_s), WaitTimeoutMs);
    }

    void deletesRecursivelyAndShowsCount() {
        execute("client ada: create /app/child/leaf \"\"");
        execute("client ada: create /later \"\"");
        // Ensures that the connected server has the leaf.
        QTRY_VERIFY_WITH_TIMEOUT(childNamesOf("/").contains(u"later"_s), WaitTimeoutMs);
        allowChanges();
        selectZnode("/app");
        m_window->findChild<QAction*>(u"attachDelete"_s)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(m_window->findChild<DeleteDialog*>(), WaitTimeoutMs);
        const QString question = m_window->findChild<QLabel*>(u"deleteQuestion"_s)->text();
        QVERIFY2(question.contains(u"/app"_s) && question.contains(u'2'), qPrintable(question));
        m_window->findChild<QPushButton*>(u"deleteConfirm"_s)->click();
        QTRY_VERIFY_WITH_TIMEOUT(!childNamesOf("/").contains(u"app"_s), WaitTimeoutMs);
    }

    void selectsCreatedZnode() {
        allowChanges();
        selectZnode("/app");
        m_window->findChild<QAction*>(u"attachCreate"_s)->trigger();
        auto* name = m_window->findChild<QLineEdit*>(u"newZnodeName"_s);
        name->setText(u"new"_s);
        QTest::keyClick(name, Qt::Key_Return);
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), std::string("/app/new"), WaitTimeoutMs);
    }

    void changesAcl() {
        allowChanges();
        selectZnode("/app");
        auto* change = m_window->findChild<QAction*>(u"attachChangeAcl"_s);
        QTRY_VERIFY_WITH_TIMEOUT(change->isEnabled(), WaitTimeoutMs);
        change->trigger();
        auto* dialog = m_window->findChild<AclDialog*>();
        part<QPlainTextEdit>("aclText")->setPlainText(u"world:anyone:r"_s);
        dialog->findChild<QPushButton*>(u"aclSave"_s)->click();
        auto* label = m_window->findChild<QLabel*>(u"attachAcl"_s);
        QTRY_COMPARE_WITH_TIMEOUT(label->text(), u"world:anyone:r"_s, WaitTimeoutMs);
        QCOMPARE(part<QLabel>("stat4")->text(), u"world:anyone:r, version 1"_s);
    }

    void lateCreateDoesNotInterruptEditing() {
        allowChanges();
        selectZnode("/app");
        m_tree->expand(rowOf("/app"));
        part<QAction>("attachCreate")->trigger();
        QTest::keyClicks(part<QLineEdit>("newZnodeName"), u"late\r"_s);
        QTest::keyClicks(part<QPlainTextEdit>("znodeData"), u"the quick"_s);
        QTRY_VERIFY_WITH_TIMEOUT(statusMessage().contains(u"/app/late"_s), WaitTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(childNamesOf("/app").contains(u"late"_s), WaitTimeoutMs);
        QCOMPARE(part<QLineEdit>("attachPath")->text(), u"/app"_s);
    }

    void showsUnsavedTextWhileDisconnected() {
        allowChanges();
        type(u"/app/child"_s);
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), std::string("/app/child"), WaitTimeoutMs);
        QTest::keyClicks(part<QPlainTextEdit>("znodeData"), u"mine "_s);
        selectZnode("/app");
        execute("kill all");
        emit part<QLabel>("znodeUnsaved")->linkActivated(u"/app/child"_s);
        QVERIFY(editor().isVisible());
        QVERIFY(part<QPlainTextEdit>("znodeData")->toPlainText().contains(u"mine "_s));
    }

    void reopensAclDialogAfterRejection() {
        allowChanges();
        selectZnode("/app");
        QTRY_VERIFY_WITH_TIMEOUT(part<QAction>("attachChangeAcl")->isEnabled(), WaitTimeoutMs);
        part<QAction>("attachChangeAcl")->trigger();
        auto* dialog = m_window->findChild<AclDialog*>();
        part<QPlainTextEdit>("aclText")->setPlainText(u"world:anyone:r"_s);
        execute("client ada: setacl /app world:anyone:cdra");
        execute("client ada: create /done \"\"");
        QTRY_VERIFY_WITH_TIMEOUT(childNamesOf("/").contains(u"done"_s), WaitTimeoutMs);
        part<QPushButton>("aclSave")->click();
        QTRY_VERIFY_WITH_TIMEOUT(dialog->isVisible(), WaitTimeoutMs);
        QVERIFY(part<QLabel>("aclRefusal")->text().endsWith(u"world:anyone:cdra"_s));
        part<QPushButton>("aclSave")->click();
        QTRY_COMPARE_WITH_TIMEOUT(part<QLabel>("attachAcl")->text(), u"world:anyone:r"_s, WaitTimeoutMs);
    }

    /// A protected znode is readable only while its user is signed in.
    void aUserSignsInAndOut() {
        execute("client ada: create /closed \"hidden\"");
        execute("client ada: setacl /closed digest:bob:fyVmFCwVbTJYrznoSu1koqYEYF0=:cdrwa");  // bob:secret
        QTRY_VERIFY_WITH_TIMEOUT(childNamesOf("/").contains(u"closed"_s), WaitTimeoutMs);
        m_tree->setCurrentIndex(rowOf("/closed"));
        auto* label = m_window->findChild<QLabel*>(u"attachUnread"_s);
        QTRY_VERIFY_WITH_TIMEOUT(label->text().startsWith(u"Cannot read /closed"_s), WaitTimeoutMs);
        auto* who = m_window->findChild<QAction*>(u"attachWho"_s);
        signIn(u"bob"_s, u"secret"_s);
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), std::string("/closed"), WaitTimeoutMs);
        QVERIFY(who->text().contains(u"bob"_s));
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);  // deletes the dialog
        who->trigger();
        m_window->findChild<QPushButton*>(u"signOut"_s)->click();
        QVERIFY(!who->text().contains(u"bob"_s));
        QTRY_VERIFY_WITH_TIMEOUT(m_window->findChild<QLabel*>(u"attachAcl"_s)->text().contains(u"denies access"_s),
                                 WaitTimeoutMs);
    }

    void sessionLeadsToItsEphemeral() {
        execute("client ada: create -e /app/mine \"\"");
        showSessions();
        const auto rowOfOwner = [this] {
            return columnOf("attachSessions", views::SessionRow::EphemeralsColumn).indexOf(u"/app/mine"_s);
        };
        QTRY_VERIFY_WITH_TIMEOUT(rowOfOwner() >= 0, WaitTimeoutMs);

        auto* sessions = part<QTreeView>("attachSessions");
        sessions->setCurrentIndex(sessions->model()->index(static_cast<int>(rowOfOwner()), 0));
        QTest::keyClick(sessions, Qt::Key_Return);
        QVERIFY(m_tree->isVisible());
        QTRY_COMPARE_WITH_TIMEOUT(m_tree->currentIndex().data().toString(), u"mine"_s, WaitTimeoutMs);
    }

    void unreadableZnodeShowsReason() {
        m_tree->setCurrentIndex(rowOf("/secret"));
        auto* label = m_window->findChild<QLabel*>(u"attachUnread"_s);
        QTRY_VERIFY_WITH_TIMEOUT(label->text().startsWith(u"Cannot read /secret"_s), WaitTimeoutMs);
    }

private:
    void execute(const char* text) { m_simulator->execute(command::parse(text).value(), trace::CommandSource::User); }
    /// Reopens the window on `server`, whose /folder gets the children 1000 to 1999.
    void openFolder(test::FakeZooKeeperServer& server) {
        std::vector<std::string> names;
        for (int i = 1000; i < 2000; ++i)
            names.push_back(std::to_string(i));
        server.setNames(names);
        delete m_window;
        open(SavedConnection{server.address()});
        QTRY_VERIFY_WITH_TIMEOUT(rowOf("/folder").isValid(), WaitTimeoutMs);
    }
    template <class Part>
    Part* inSearch(const char* name) const {
        return m_window->findChild<ZnodeBrowser*>()->findChild<Part*>(QLatin1String(name));
    }
    void search(const QString& query) {
        part<QAction>("attachSearch")->trigger();
        QTest::keyClicks(inSearch<QLineEdit>("znodeFind"), query);
        QTest::keyClick(inSearch<QLineEdit>("znodeFind"), Qt::Key_Return);
    }
    bool isSearching() const { return m_window->findChild<ZnodeSearch*>()->isRunning(); }

    test::TemporarySettings m_settings;
    std::unique_ptr<BackendHandle> m_simulator;
    QList<ReplicaEndpoint> m_endpoints;
};

QTEST_MAIN(TstAttachWindow)

}  // namespace tst_attach_window

#include "tst_attach_window.moc"
