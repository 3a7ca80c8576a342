// Operates the page for a remote ensemble against the Apache servers that test_sasl.py starts. QS_SERVERS lists them.
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QTemporaryDir>
#include <QTest>

#include "app/client/remote_client.h"
#include "app/gui/tabs/clusters/remote/server_table.h"
#include "app/gui/views/topology/topology_view.h"
#include "app/gui/views/znodes/actions/acl_dialog.h"
#include "app/gui/views/znodes/actions/subtree_actions.h"
#include "tests/support/attach_driver.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/waiting.h"
#include "tests/support/widgets.h"

using namespace qs;
using namespace qs::client;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestRemoteWithSasl : public QObject, test::AttachDriver {
    Q_OBJECT

    QString state() const { return labelText("attachSummary"); }

    test::TemporarySettings m_settings;

private slots:
    void initTestCase() { open(SavedConnection{qEnvironmentVariable("QS_SERVERS")}); }
    void cleanupTestCase() { delete m_window; }

    void refusalIsExplainedAndFinal() {
        EVENTUALLY_VERIFY(state().contains(u"requires SASL"));
        signIn(u"bob"_s, u"wrong"_s);
        EVENTUALLY_VERIFY2(state().contains(u"rejected the SASL user name or password"), qPrintable(state()));
        const QString refused = state();

        // The closed client rejects further requests with the reason for the refusal.
        auto* remote = part<RemoteClient>();
        client::Request request;
        request.verb = client::Verb::Get;
        request.path = "/";
        std::optional<qs::tree::ErrorCode> error;
        QObject context;
        remote->sendRequest(request, &context, [&error](const client::Response& response) { error = response.error; });
        EVENTUALLY_VERIFY(error.has_value());
        QVERIFY(error == qs::tree::ErrorCode::AuthFailed);
        QCOMPARE(state(), refused);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

    void signsIn() {
        signIn(u"bob"_s, u"p\"ä ss"_s);
        EVENTUALLY_VERIFY2(childNamesOf("/").contains(u"app"_s), qPrintable(state()));
        goTo("/app/secret");
        EVENTUALLY_COMPARE(dataField()->toPlainText(), u"three"_s);
    }

    void drawsOneLeaderAndItsFollowers() {
        const auto* topology = part<TopologyView>();
        EVENTUALLY_COMPARE(topology->scene().links.size(), 2UZ);
        QCOMPARE(std::ranges::count(topology->scene().nodes, trace::Role::Leading, &NodeItem::role), 1);
        EVENTUALLY_COMPARE(columnOf("attachServers", ServerTableModel::Lag).count(u"0"_s), 2);
    }

    void listsWatchesOnRequest() {
        QCOMPARE(columnOf("attachWatches", 0), QStringList());
        clickButton("listWatches");
        EVENTUALLY_VERIFY(labelText("watchStatus").endsWith(u" listed."));
        // The page itself watches the znodes that have been selected.
        QStringList paths = columnOf("attachWatches", 0);
        paths.sort();
        QCOMPARE(paths, (QStringList{u"/"_s, u"/app/secret"_s}));
    }

    void exportsCopiesAndPastes() {
        goTo("/app");
        QVERIFY(!part<QAction>("znodePasteTree")->isEnabled());

        const QTemporaryDir folder;
        const QString file = folder.filePath(u"app.json"_s);
        auto* actions = part<SubtreeActions>();
        actions->exportTo(file);
        EVENTUALLY_VERIFY2(statusMessage().startsWith(u"3 znode(s) exported"), qPrintable(statusMessage()));

        triggerAction("znodeCopyTree");
        EVENTUALLY_VERIFY(statusMessage().startsWith(u"Copied 3 znode(s)"));

        allowChanges();
        for (const std::string parent : {"/copy", "/pasted"}) {
            goTo(parent);
            EVENTUALLY_VERIFY(part<QAction>("znodePasteTree")->isEnabled());
            triggerAction("znodePasteTree");
            EVENTUALLY_COMPARE(editor().path(), parent + "/app");
        }
    }

    void setsAclsRecursively() {
        goTo("/pasted");
        editAcl(u"world:anyone:r"_s);
        part<QAbstractButton>("aclBelow")->setChecked(true);
        clickButton("aclSave");

        const auto& question = test::child<QMessageBox>(*part<AclDialog>());
        for (QAbstractButton* button : question.buttons())
            if (question.buttonRole(button) != QMessageBox::RejectRole) button->click();
        EVENTUALLY_COMPARE(statusMessage(), u"Setting ACLs under /pasted: done."_s);
    }
};

QTEST_MAIN(TestRemoteWithSasl)

#include "remote_with_sasl.moc"
