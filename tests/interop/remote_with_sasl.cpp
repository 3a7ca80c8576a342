// Operates the page for a remote ensemble against the Apache servers that test_sasl.py starts. QS_SERVERS lists them.
#include <QComboBox>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTemporaryDir>

#include "app/client/remote_client.h"
#include "app/gui/tabs/clusters/remote/server_table.h"
#include "app/gui/views/topology/topology_view.h"
#include "app/gui/views/znodes/actions/acl_dialog.h"
#include "app/gui/views/znodes/actions/subtree_actions.h"
#include "tests/support/attach_driver.h"
#include "tests/support/temporary_settings.h"

using namespace qs;
using namespace qs::client;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestRemoteWithSasl : public QObject, test::AttachDriver {
    Q_OBJECT

    QString state() const { return part<QLabel>("attachState")->text(); }
    void goTo(const QString& path) {
        type(path);
        QTRY_COMPARE_WITH_TIMEOUT(editor().path(), path.toStdString(), WaitTimeoutMs);
    }

    test::TemporarySettings m_settings;

private slots:
    void initTestCase() { open(SavedConnection{qEnvironmentVariable("QS_SERVERS")}); }
    void cleanupTestCase() { delete m_window; }

    void refusalIsExplainedAndFinal() {
        QTRY_VERIFY_WITH_TIMEOUT(state().contains(u"requires SASL"), WaitTimeoutMs);
        signIn(u"bob"_s, u"wrong"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(state().contains(u"rejected the SASL user name or password"), qPrintable(state()),
                                  WaitTimeoutMs);
        const QString refused = state();

        // The closed client rejects further requests with the reason for the refusal.
        auto* remote = m_window->findChild<RemoteClient*>();
        client::Request request;
        request.verb = client::Verb::Get;
        request.path = "/";
        std::optional<qs::tree::ErrorCode> error;
        QObject context;
        remote->sendRequest(request, &context, [&error](const client::Response& response) { error = response.error; });
        QTRY_VERIFY_WITH_TIMEOUT(error.has_value(), WaitTimeoutMs);
        QVERIFY(error == qs::tree::ErrorCode::AuthFailed);
        QCOMPARE(state(), refused);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

    void signsIn() {
        signIn(u"bob"_s, u"p\"ä ss"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(childNamesOf("/").contains(u"app"_s), qPrintable(state()), WaitTimeoutMs);
        goTo(u"/app/secret"_s);
        QTRY_COMPARE_WITH_TIMEOUT(part<QPlainTextEdit>("znodeData")->toPlainText(), u"three"_s, WaitTimeoutMs);
    }

    void drawsOneLeaderAndItsFollowers() {
        const auto* topology = m_window->findChild<TopologyView*>();
        QTRY_COMPARE_WITH_TIMEOUT(topology->scene().links.size(), std::size_t{2}, WaitTimeoutMs);
        QCOMPARE(std::ranges::count(topology->scene().nodes, trace::Role::Leading, &NodeItem::role), 1);
        QTRY_COMPARE_WITH_TIMEOUT(columnOf("attachServers", ServerTableModel::Lag).count(u"0"_s), 2, WaitTimeoutMs);
    }

    void listsWatchesOnRequest() {
        QCOMPARE(columnOf("attachWatches", 0), QStringList());
        part<QPushButton>("listWatches")->click();
        QTRY_VERIFY_WITH_TIMEOUT(part<QLabel>("watchStatus")->text().endsWith(u" listed."), WaitTimeoutMs);
        // The page itself watches the znodes that have been selected.
        QStringList paths = columnOf("attachWatches", 0);
        paths.sort();
        QCOMPARE(paths, (QStringList{u"/"_s, u"/app/secret"_s}));
    }

    void exportsCopiesAndPastes() {
        goTo(u"/app"_s);
        QVERIFY(!part<QAction>("znodePasteTree")->isEnabled());
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"app.json"_s);
        auto* actions = m_window->findChild<SubtreeActions*>();
        actions->exportTo(file);
        QTRY_VERIFY2_WITH_TIMEOUT(statusMessage().startsWith(u"3 znode(s) exported"), qPrintable(statusMessage()),
                                  WaitTimeoutMs);

        part<QAction>("znodeCopyTree")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(statusMessage().startsWith(u"Copied 3 znode(s)"), WaitTimeoutMs);
        allowChanges();
        for (const QString& parent : {u"/copy"_s, u"/pasted"_s}) {
            goTo(parent);
            QTRY_VERIFY_WITH_TIMEOUT(part<QAction>("znodePasteTree")->isEnabled(), WaitTimeoutMs);
            part<QAction>("znodePasteTree")->trigger();
            QTRY_COMPARE_WITH_TIMEOUT(editor().path(), parent.toStdString() + "/app", WaitTimeoutMs);
        }
    }

    void setsAclsRecursively() {
        goTo(u"/pasted"_s);
        QTRY_VERIFY_WITH_TIMEOUT(part<QAction>("attachChangeAcl")->isEnabled(), WaitTimeoutMs);
        part<QAction>("attachChangeAcl")->trigger();
        auto* dialog = m_window->findChild<AclDialog*>();
        part<QPlainTextEdit>("aclText")->setPlainText(u"world:anyone:r"_s);
        part<QAbstractButton>("aclBelow")->setChecked(true);
        part<QPushButton>("aclSave")->click();
        auto* question = dialog->findChild<QMessageBox*>();
        QVERIFY(question);
        for (QAbstractButton* button : question->buttons())
            if (question->buttonRole(button) != QMessageBox::RejectRole) button->click();
        QTRY_COMPARE_WITH_TIMEOUT(statusMessage(), u"Setting ACLs under /pasted: done."_s, WaitTimeoutMs);
    }
};

QTEST_MAIN(TestRemoteWithSasl)

#include "remote_with_sasl.moc"
