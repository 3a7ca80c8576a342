// Tests the window that connects to an external ZooKeeper ensemble. A simulator with open client ports plays that
// ensemble.
#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QProgressDialog>
#include <QTest>
#include <QToolButton>
#include <QTreeView>

#include "app/backend/api/backend_handle.h"
#include "app/backend/simulator/simulator_backend.h"
#include "app/client/four_letter_word.h"
#include "app/client/subtree_walk.h"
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
#include "tests/support/waiting.h"
#include "tests/support/widgets.h"

namespace tst_attach_window {

using namespace qs;
using namespace qs::backend;
using namespace qs::client;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

/// Returns the numbers from `first` up to `end`, which is excluded, as names of znodes.
std::vector<std::string> numberedNames(int first, int end) {
    std::vector<std::string> names;
    for (int number = first; number < end; ++number)
        names.push_back(std::to_string(number));
    return names;
}

}  // namespace

class TestAttachWindow : public QObject, test::AttachDriver {
    Q_OBJECT

private slots:
    void init() {
        startSimulator(test::firstOwnPort());

        execute("client ada at 1,2,3");
        execute("client ada: create /app \"one\"");
        execute("client ada: create /app/child \"two\"");
        execute("client ada: create /secret \"three\"");
        execute("client ada: setacl /secret digest:bob:x:cdrwa");

        EVENTUALLY_VERIFY(m_endpoints.size() == 3 && m_endpoints[0].port != 0);
        QStringList addresses;
        for (const ReplicaEndpoint& each : std::as_const(m_endpoints))
            addresses << u"127.0.0.1:%1"_s.arg(each.port);
        open(SavedConnection{addresses.join(u',')});
        EVENTUALLY_VERIFY(childNamesOf("/").contains(u"secret"_s));
    }
    void cleanup() {
        delete m_window;
        m_simulator.reset();
    }

    void loadsChildrenOnExpand() {
        QCOMPARE(childNamesOf("/app"), QStringList());
        m_tree->expand(rowOf("/app"));
        EVENTUALLY_COMPARE(childNamesOf("/app"), QStringList{u"child"_s});

        execute("client ada: create /app/second \"\"");
        EVENTUALLY_COMPARE(childNamesOf("/app"), (QStringList{u"child"_s, u"second"_s}));

        execute("client ada: delete /app/child");
        EVENTUALLY_COMPARE(childNamesOf("/app"), QStringList{u"second"_s});
    }

    void recreatedZnodeIsListedAgain() {
        m_tree->expand(rowOf("/app"));
        EVENTUALLY_COMPARE(childNamesOf("/app"), QStringList{u"child"_s});

        execute("client ada: delete /app/child");
        execute("client ada: delete /app");
        EVENTUALLY_VERIFY(!rowOf("/app").isValid());

        execute("client ada: create /app \"\"");
        execute("client ada: create /app/other \"\"");
        EVENTUALLY_VERIFY(rowOf("/app").isValid());
        QCOMPARE(rowOf("/app").siblingAtColumn(1).data().toString(), QString());
        m_tree->expand(rowOf("/app"));
        EVENTUALLY_COMPARE(childNamesOf("/app"), QStringList{u"other"_s});
    }

    void navigatesToTypedPath() {
        goTo("/app/child");

        enterPath(u"/app/none"_s);
        EVENTUALLY_VERIFY(statusMessage().contains(u"/app/none"_s));
        QCOMPARE(editor().path(), "/app/child");
        QCOMPARE(part<QLineEdit>("attachPath")->text(), u"/app/none"_s);
    }

    void navigatesToPathWhileChildrenAreLoading() {
        test::FakeZooKeeperServer server;
        std::vector<std::string> names = numberedNames(10'001, 60'001);
        std::ranges::reverse(names);
        openFolder(server, names);

        connect(
            m_tree->model(), &QAbstractItemModel::rowsInserted, this,
            [this] {
                QVERIFY(!rowOf("/folder/60000").isValid());
                enterPath(u"/folder/60000"_s);
            },
            Qt::SingleShotConnection);
        m_tree->expand(rowOf("/folder"));
        EVENTUALLY_COMPARE(editor().path(), "/folder/60000");
        QCOMPARE(m_tree->model()->rowCount(rowOf("/folder")), 50'000);
    }

    void isReadOnlyUntilChangesAreAllowed() {
        selectZnode("/app");
        auto* create = part<QAction>("attachCreate");
        QVERIFY(!create->isEnabled());
        QTest::keyClicks(dataField(), u"new"_s);
        QVERIFY(!editor().canSave());

        allowChanges();
        QVERIFY(create->isEnabled());
        QTest::keyClicks(dataField(), u"new"_s);
        QVERIFY(editor().canSave());
        editor().save();
        EVENTUALLY_VERIFY(editor().unsavedPaths().empty());
    }

    void shortcutsSaveOrExplainReadOnly() {
        selectZnode("/app");
        dataField()->setFocus();

        QTest::keyClick(dataField(), Qt::Key_A);
        QVERIFY(labelText("znodeNotice").contains(u"Allow changes"_s));
        QTest::keyClick(dataField(), Qt::Key_S, Qt::ControlModifier);
        QVERIFY(statusMessage().contains(u"Allow changes"_s));

        allowChanges();
        QVERIFY(!part<QLabel>("znodeNotice")->isVisible());
        QVERIFY(part<QLabel>("attachState")->isVisible());
        QTest::keyClick(dataField(), Qt::Key_A);
        QTest::keyClick(dataField(), Qt::Key_S, Qt::ControlModifier);
        EVENTUALLY_VERIFY(editor().unsavedPaths().empty());

        QTest::keyClick(dataField(), Qt::Key_F, Qt::ControlModifier);
        QVERIFY(test::child(editor(), "znodeFind").hasFocus());

        m_tree->setFocus();
        QTest::keyClick(m_tree, Qt::Key_F, Qt::ControlModifier);
        QVERIFY(inSearch<QLineEdit>("znodeFind")->hasFocus());
    }

    void searchesNamesAndDataInSelectedSubtree() {
        execute("client ada: create /twofold \"\"");
        EVENTUALLY_VERIFY(childNamesOf("/").contains(u"twofold"_s));
        auto* hits = part<QTreeView>("znodeResults");

        search(u"TWO"_s);
        EVENTUALLY_VERIFY(!isSearching());
        QCOMPARE(test::textsOf(*hits->model()), QStringList{u"/twofold"_s});

        inSearch<QCheckBox>("znodeFindData")->click();
        inSearch<QToolButton>("znodeFindStart")->click();
        EVENTUALLY_VERIFY(!isSearching());
        QCOMPARE(test::textsOf(*hits->model()), (QStringList{u"/twofold"_s, u"/app/child"_s}));
        QVERIFY(inSearch<QLabel>("znodeFindState")->text().contains(u"1 skipped (access denied)"_s));  // /secret

        hits->setCurrentIndex(hits->model()->index(1, 0));
        EVENTUALLY_COMPARE(editor().path(), "/app/child");
        QCOMPARE(dataField()->textCursor().selectedText(), u"two"_s);
        QVERIFY(hits->isVisible());

        QTest::keyClick(inSearch<QLineEdit>("znodeFind"), Qt::Key_Escape);
        EVENTUALLY_VERIFY(m_tree->currentIndex().isValid());
        QVERIFY(m_tree->isVisible());
        QVERIFY(m_tree->currentIndex() == rowOf("/app/child"));

        selectZnode("/app");
        search(u"two"_s);
        EVENTUALLY_VERIFY(!isSearching());
        QCOMPARE(test::textsOf(*hits->model()), QStringList{u"/app/child"_s});
    }

    /// The request that closes the session is sent last, so the count is final once it arrives.
    void searchStartsOnEnterAndLimitsRequestsInFlight_data() {
        QTest::addColumn<bool>("pressesEnter");
        QTest::newRow("typed without Enter") << false;
        QTest::newRow("stalled server") << true;
    }
    void searchStartsOnEnterAndLimitsRequestsInFlight() {
        QFETCH(bool, pressesEnter);
        test::FakeZooKeeperServer server;
        server.stallsChildRequests = true;
        openFolder(server);

        triggerAction("attachSearch");
        QTest::keyClicks(inSearch<QLineEdit>("znodeFind"), u"7"_s);
        if (pressesEnter) QTest::keyClick(inSearch<QLineEdit>("znodeFind"), Qt::Key_Return);
        QCOMPARE(isSearching(), pressesEnter);
        if (pressesEnter) EVENTUALLY_VERIFY(server.childRequests > 0);

        delete m_window;
        EVENTUALLY_COMPARE(server.closedSessions.load(), 1);
        QCOMPARE(server.childRequests.load(), pressesEnter ? SubtreeWalk::MaxInFlight : 0);
    }

    void stoppedSearchKeepsResultsAndSendsNoRequests() {
        test::FakeZooKeeperServer server;
        openFolder(server);
        search(u"1"_s);
        connect(part<SubtreeWalk>(), &SubtreeWalk::znodeVisited, this, [this](const std::string& path) {
            if (path == "/folder/1099") inSearch<QToolButton>("znodeFindStop")->click();
        });
        EVENTUALLY_VERIFY(!isSearching());
        QCOMPARE(inSearch<QLabel>("znodeFindState")->text(), u"Stopped: 100 found, 101 searched."_s);

        delete m_window;
        EVENTUALLY_COMPARE(server.closedSessions.load(), 1);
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
        EVENTUALLY_VERIFY(result);
        QCOMPARE(*result, u"the response exceeds the limit of 64 KiB"_s);
    }

    void invalidAndDuplicateChildrenAreIgnored() {
        test::FakeZooKeeperServer server;
        openFolder(server);
        server.setNames({"b", "", "a", "b", "..", "x/y"});
        m_tree->expand(rowOf("/folder"));
        EVENTUALLY_VERIFY(!childNamesOf("/folder").isEmpty());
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
            EVENTUALLY_COMPARE(responses, round);
            server.setNames({"a"});
        }
        QCOMPARE(events, 1);
    }

    void aWalkOfAnEndlessTreeStops() {
        test::FakeZooKeeperServer server;
        server.isEndless = true;
        server.setNames(numberedNames(0, 1000));

        RemoteClient remote(client::parseConnectString(server.address().toStdString()).value(), {});
        SubtreeWalk walk(remote, "/" + std::string(10'000, 'x'), {});
        QString problem;
        connect(&walk, &SubtreeWalk::finished, this, [&problem](const QString& text) { problem = text; });
        EVENTUALLY_VERIFY(!problem.isEmpty());
        QCOMPARE(problem, u"The subtree is too large. The total size of its paths exceeds the limit of 256 MiB."_s);
    }

    void closingTheWindowEndsItsSession() {
        test::FakeZooKeeperServer server;
        openFolder(server);
        m_window->close();
        EVENTUALLY_COMPARE(server.closedSessions.load(), 1);
        EVENTUALLY_VERIFY(qApp->findChildren<QThread*>().isEmpty());
    }

    /// The application quits only if this window accepts the first close request.
    void discardedTextLetsTheWindowCloseAtOnce() {
        allowChanges();
        selectZnode("/app");
        QTest::keyClick(dataField(), Qt::Key_A);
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
        EVENTUALLY_VERIFY(statusMessage().contains(u"/app/child"_s));

        goTo("/app/child");
        QCOMPARE(dataField()->toPlainText(), u"two"_s);
    }

    void keepsUnsavedTextOfDeletedZnode() {
        allowChanges();
        goTo("/app/child");
        QTest::keyClicks(dataField(), u"my "_s);

        execute("client ada: delete /app/child");
        EVENTUALLY_COMPARE(childNamesOf("/app"), QStringList());
        selectZnode("/app");
        auto* unsaved = part<QLabel>("znodeUnsaved");
        QVERIFY(unsaved->isVisible());

        emit unsaved->linkActivated(u"/app/child"_s);
        EVENTUALLY_COMPARE(editor().path(), "/app/child");
        QCOMPARE(dataField()->toPlainText(), u"my two"_s);
        QVERIFY(dataField()->isVisible());
        QVERIFY(!unsaved->isVisible());
    }

    void disallowingChangesCancelsDelete() {
        allowChanges();
        selectZnode("/app");
        triggerAction("attachDelete");
        QVERIFY(m_window->findChild<QProgressDialog*>());
        allowChanges();  // toggles it off again
        EVENTUALLY_VERIFY(!m_window->findChild<QProgressDialog*>());
        QVERIFY(!m_window->findChild<DeleteDialog*>());
    }

    /// Requests that are queued in the meantime are canceled after ten seconds.
    void loadsEnsembleThatStartsLate() {
        const auto port = static_cast<quint16>(test::firstOwnPort() + test::OwnPortCount / 2);
        open(SavedConnection{u"127.0.0.1:%1"_s.arg(port)});
        allowChanges();
        createChild(u"new"_s);

        m_window->confirmClose([] { QFAIL("the create request is still pending"); });
        QVERIFY(part<QMessageBox>()->text().contains(u"/new"_s));
        test::answerMessageBox(QMessageBox::RejectRole);
        EVENTUALLY_VERIFY(m_tree->model()->index(0, 1).data().toString().contains(u"no server"_s));

        startSimulator(port);
        EVENTUALLY_VERIFY(childNamesOf("/").contains(u"zookeeper"_s));
    }

    void deletesRecursivelyAndShowsCount() {
        execute("client ada: create /app/child/leaf \"\"");
        execute("client ada: create /later \"\"");
        // Ensures that the connected server has the leaf.
        EVENTUALLY_VERIFY(childNamesOf("/").contains(u"later"_s));

        allowChanges();
        selectZnode("/app");
        triggerAction("attachDelete");
        EVENTUALLY_VERIFY(m_window->findChild<DeleteDialog*>());
        const QString question = labelText("deleteQuestion");
        QVERIFY2(question.contains(u"/app"_s) && question.contains(u'2'), qPrintable(question));

        clickButton("deleteConfirm");
        EVENTUALLY_VERIFY(!childNamesOf("/").contains(u"app"_s));
    }

    void selectsCreatedZnode() {
        allowChanges();
        selectZnode("/app");
        createChild(u"new"_s);
        EVENTUALLY_COMPARE(editor().path(), "/app/new");
    }

    void changesAcl() {
        allowChanges();
        selectZnode("/app");
        editAcl(u"world:anyone:r"_s);
        clickButton("aclSave");
        EVENTUALLY_COMPARE(firstAclEntry(), u"world:anyone:r"_s);
        QCOMPARE(labelText("stat4"), u"world:anyone:r, version 1"_s);
    }

    void neverSavesMaskedPasswordHash() {
        const QString bob = u"digest:bob:ikIaKsbtGweaHnb/jKn7OHqbunM=:cdrwa"_s;
        execute(qPrintable(u"client ada: setacl /app %1,world:anyone:r"_s.arg(bob)));
        execute("client ada: create /done \"\"");
        EVENTUALLY_VERIFY(childNamesOf("/").contains(u"done"_s));

        allowChanges();
        selectZnode("/app");
        EVENTUALLY_COMPARE(firstAclEntry(), u"digest:bob:x:cdrwa"_s);
        triggerAction("attachChangeAcl");
        test::removeAclEntry(*part<AclDialog>(), 1);
        QVERIFY(!part<QAbstractButton>("aclSave")->isEnabled());

        clickButton("aclSignIn");
        part<QLineEdit>("signInUser")->setText(u"bob"_s);
        test::enter(*part<QLineEdit>("signInPassword"), u"pw"_s);
        EVENTUALLY_VERIFY(part<QAbstractButton>("aclSave")->isEnabled());
        QCOMPARE(part<AclDialog>()->acl(), bob.toStdString());
    }

    void neverRecreatesZnodeWithMaskedPasswordHash() {
        execute("client ada: setacl /app/child digest:bob:ikIaKsbtGweaHnb/jKn7OHqbunM=:cdrwa,world:anyone:rw");
        execute("client ada: create /done \"\"");
        EVENTUALLY_VERIFY(childNamesOf("/").contains(u"done"_s));

        allowChanges();
        goTo("/app/child");
        EVENTUALLY_COMPARE(firstAclEntry(), u"digest:bob:x:cdrwa"_s);
        QTest::keyClicks(dataField(), u"my "_s);

        execute("client ada: delete /app/child");
        EVENTUALLY_VERIFY(part<QAbstractButton>("znodeDiscard")->isVisible());
        QVERIFY(!part<QAbstractButton>("znodeCreateAgain")->isVisible());
        QCOMPARE(dataField()->toPlainText(), u"my two"_s);
    }

    void showsAndRecreatesAclWithCommasInId() {
        const QString acl = u"digest:CN=kafka,OU=eng:ikIaKsbtGweaHnb/jKn7OHqbunM=:cdrwa"_s;
        allowChanges();
        selectZnode("/app");
        editAcl(acl + u", ip:127.0.0.1:cdrwa"_s);
        QCOMPARE(part<AclDialog>()->acl(), acl.toStdString() + ",ip:127.0.0.1:cdrwa");
        part<AclDialog>()->done(QDialog::Rejected);

        execute(qPrintable(u"client ada: setacl /app/child %1,ip:127.0.0.1:cdrwa,world:anyone:ra"_s.arg(acl)));
        execute("client ada: create /done \"\"");
        EVENTUALLY_VERIFY(childNamesOf("/").contains(u"done"_s));
        goTo("/app/child");
        EVENTUALLY_COMPARE(firstAclEntry(), acl);
        QTest::keyClicks(dataField(), u"my "_s);

        execute("client ada: delete /app/child");
        EVENTUALLY_VERIFY(part<QAbstractButton>("znodeCreateAgain")->isVisible());
        clickButton("znodeCreateAgain");
        EVENTUALLY_VERIFY(labelText("stat4").endsWith(u"version 0"));  // The deleted znode had ACL version 1.
        EVENTUALLY_COMPARE(firstAclEntry(), acl);
    }

    void lateCreateDoesNotInterruptEditing() {
        allowChanges();
        selectZnode("/app");
        m_tree->expand(rowOf("/app"));

        createChild(u"late"_s);
        QTest::keyClicks(dataField(), u"the quick"_s);

        EVENTUALLY_VERIFY(statusMessage().contains(u"/app/late"_s));
        EVENTUALLY_VERIFY(childNamesOf("/app").contains(u"late"_s));
        QCOMPARE(part<QLineEdit>("attachPath")->text(), u"/app"_s);
    }

    void showsUnsavedTextWhileDisconnected() {
        allowChanges();
        goTo("/app/child");
        QTest::keyClicks(dataField(), u"mine "_s);
        selectZnode("/app");

        execute("kill all");
        emit part<QLabel>("znodeUnsaved")->linkActivated(u"/app/child"_s);
        QVERIFY(editor().isVisible());
        QVERIFY(dataField()->toPlainText().contains(u"mine "_s));
    }

    void reopensAclDialogAfterRejection() {
        allowChanges();
        selectZnode("/app");
        editAcl(u"world:anyone:r"_s);

        execute("client ada: setacl /app world:anyone:cdra");
        execute("client ada: create /done \"\"");
        EVENTUALLY_VERIFY(childNamesOf("/").contains(u"done"_s));

        clickButton("aclSave");
        EVENTUALLY_VERIFY(part<AclDialog>()->isVisible());
        QVERIFY(labelText("dialogError").endsWith(u"world:anyone:cdra"_s));

        clickButton("aclSave");
        EVENTUALLY_COMPARE(firstAclEntry(), u"world:anyone:r"_s);
    }

    /// A protected znode is readable only while its user is signed in.
    void aUserSignsInAndOut() {
        execute("client ada: create /closed \"hidden\"");
        execute("client ada: setacl /closed digest:bob:fyVmFCwVbTJYrznoSu1koqYEYF0=:cdrwa");  // bob:secret
        EVENTUALLY_VERIFY(childNamesOf("/").contains(u"closed"_s));

        m_tree->setCurrentIndex(rowOf("/closed"));
        EVENTUALLY_VERIFY(labelText("attachUnread").startsWith(u"Cannot read /closed"_s));

        auto* who = part<QAction>("attachWho");
        signIn(u"bob"_s, u"secret"_s);
        EVENTUALLY_COMPARE(editor().path(), "/closed");
        QVERIFY(labelText("attachSummary").contains(u"bob"_s));

        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);  // deletes the dialog
        who->trigger();
        clickButton("signOut");
        QVERIFY(!labelText("attachSummary").contains(u"bob"_s));
        EVENTUALLY_VERIFY(labelText("attachAcl").contains(u"denies access"_s));
    }

    void sessionLeadsToItsEphemeral() {
        execute("client ada: create -e /app/mine \"\"");
        showSessions();
        const auto rowOfOwner = [this] {
            return columnOf("attachSessions", views::SessionRow::EphemeralsColumn).indexOf(u"/app/mine"_s);
        };
        EVENTUALLY_VERIFY(rowOfOwner() >= 0);

        auto* sessions = part<QTreeView>("attachSessions");
        sessions->setCurrentIndex(sessions->model()->index(static_cast<int>(rowOfOwner()), 0));
        QTest::keyClick(sessions, Qt::Key_Return);
        QVERIFY(m_tree->isVisible());
        EVENTUALLY_COMPARE(m_tree->currentIndex().data().toString(), u"mine"_s);
    }

    void unreadableZnodeShowsReason() {
        m_tree->setCurrentIndex(rowOf("/secret"));
        EVENTUALLY_VERIFY(labelText("attachUnread").startsWith(u"Cannot read /secret"_s));
    }

private:
    void execute(const char* text) { m_simulator->execute(command::parse(text).value(), trace::CommandSource::User); }
    void startSimulator(quint16 clientPort) {
        m_endpoints.clear();
        const SimulatorBackendOptions options{
            .config = {}, .clientPort = clientPort, .speed = {.pace = Pace::Fixed, .factor = 5}};
        m_simulator = std::make_unique<BackendHandle>(std::make_unique<SimulatorBackend>(options));

        Backend* backend = &m_simulator->backend();
        connect(backend, &Backend::batchReady, backend, &Backend::acknowledge);
        connect(backend, &Backend::endpointsChanged, this,
                [this](const QList<ReplicaEndpoint>& now) { m_endpoints = now; });
        m_simulator->start();
    }
    /// Reopens the window on `server`, whose /folder gets these children.
    void openFolder(test::FakeZooKeeperServer& server,
                    const std::vector<std::string>& names = numberedNames(1000, 2000)) {
        server.setNames(names);
        open(SavedConnection{server.address()});
        EVENTUALLY_VERIFY(rowOf("/folder").isValid());
    }
    void createChild(const QString& name) {
        triggerAction("attachCreate");
        test::enter(*part<QLineEdit>("newZnodeName"), name);
    }
    /// The editor has a find bar too, whose parts have the same names.
    template <class Part>
    Part* inSearch(const char* name) const {
        return &test::child<Part>(*part<ZnodeBrowser>(), name);
    }
    void search(const QString& query) {
        triggerAction("attachSearch");
        test::enter(*inSearch<QLineEdit>("znodeFind"), query);
    }
    bool isSearching() const { return part<ZnodeSearch>()->isRunning(); }

    test::TemporarySettings m_settings;
    std::unique_ptr<BackendHandle> m_simulator;
    QList<ReplicaEndpoint> m_endpoints;
};

QTEST_MAIN(TestAttachWindow)

}  // namespace tst_attach_window

#include "tst_attach_window.moc"
