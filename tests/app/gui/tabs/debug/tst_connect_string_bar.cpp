// Tests the connect string of the Debug tab, and the code that it offers for each client library.
#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTest>
#include <QToolButton>

#include "app/gui/tabs/debug/connect_string_bar.h"
#include "tests/support/run_fixture.h"

namespace tst_connect_string_bar {

using namespace qs;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

struct Fixture {
    RunFixture ensemble;
    ConnectStringBar bar{{ensemble.run, ensemble, ensemble.live}, u"10.0.0.7"_s};
    QPlainTextEdit* connect = bar.findChild<QPlainTextEdit*>(u"debugAddress"_s);
    QPushButton* copy = bar.findChild<QPushButton*>(u"debugAddressCopy"_s);
    QToolButton* code = bar.findChild<QToolButton*>(u"copyClientCode"_s);

    Fixture() { bar.show(); }
    void listen(const QList<ReplicaEndpoint>& endpoints = {{NodeId{2}, 2182}, {NodeId{1}, 2181}, {NodeId{3}, 0}}) {
        ensemble.live.setEndpoints(endpoints);
    }
};

}  // namespace

class TstConnectStringBar : public QObject {
    Q_OBJECT

private slots:
    void disablesCopyBeforeListening() {
        Fixture b;
        QVERIFY(b.connect->toPlainText().isEmpty());
        QVERIFY(!b.copy->isEnabled() && !b.code->isEnabled());
    }

    void copiesConnectStringInNodeOrder() {
        Fixture b;
        b.listen();
        QCOMPARE(b.connect->toPlainText(), u"10.0.0.7:2181,10.0.0.7:2182"_s);
        QTest::mouseClick(b.copy, Qt::LeftButton);
        QCOMPARE(QGuiApplication::clipboard()->text(), b.connect->toPlainText());
        QCOMPARE(b.copy->text(), u"Copied"_s);
    }

    /// A client that starts while a node is down must be able to use that node after it restarts.
    void keepsCrashedNodeInConnectString() {
        Fixture b;
        b.listen();
        b.listen({{NodeId{1}, 0}, {NodeId{2}, 2182}, {NodeId{3}, 2183}});
        QCOMPARE(b.connect->toPlainText(), u"10.0.0.7:2181,10.0.0.7:2182,10.0.0.7:2183"_s);
    }

    void everySnippetContainsConnectString() {
        Fixture b;
        b.listen();
        QStringList lines;
        for (QAction* action : b.code->menu()->actions()) {
            action->trigger();
            lines << QGuiApplication::clipboard()->text();
            QVERIFY(lines.last().contains(b.connect->toPlainText()));
        }
        QCOMPARE(lines.size(), 5);
        QCOMPARE(lines.removeDuplicates(), 0);
    }
};

QTEST_MAIN(TstConnectStringBar)

}  // namespace tst_connect_string_bar

#include "tst_connect_string_bar.moc"
