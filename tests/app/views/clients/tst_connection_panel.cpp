// Tests the connection panel: the connect string lists the open ports, the Copy buttons work, and connected clients are
// listed with their node and session.
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QTest>
#include <QTextBlock>
#include <QTreeWidget>

#include "app/views/clients/external_client_panel.h"

namespace tst_connection_panel {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

struct Fixture {
    ExternalClientPanel panel{u"127.0.0.1"_s};
    QPlainTextEdit* connect = panel.findChild<QPlainTextEdit*>(u"connectString"_s);
    QPlainTextEdit* line = panel.findChild<QPlainTextEdit*>(u"clientLine"_s);
    QPushButton* copy = panel.findChild<QPushButton*>(u"connectStringCopy"_s);
    QTreeWidget* clients = panel.findChild<QTreeWidget*>(u"clientList"_s);
    QLabel* none = panel.findChild<QLabel*>(u"noClients"_s);

    Fixture() { panel.show(); }
    void listen() { panel.setEndpoints({{NodeId{2}, 2182}, {NodeId{1}, 2181}, {NodeId{3}, 0}}); }
};

}  // namespace

class TstConnectionPanel : public QObject {
    Q_OBJECT

private slots:
    void disablesCopyBeforeListening() {
        Fixture b;
        QVERIFY(b.connect->toPlainText().isEmpty());
        QVERIFY(!b.copy->isEnabled());
    }

    void copiesConnectStringInNodeOrder() {
        Fixture b;
        b.listen();
        QCOMPARE(b.connect->toPlainText(), u"127.0.0.1:2181,127.0.0.1:2182"_s);
        QTest::mouseClick(b.copy, Qt::LeftButton);
        QCOMPARE(QGuiApplication::clipboard()->text(), b.connect->toPlainText());
        QCOMPARE(b.copy->text(), u"Copied"_s);
    }

    /// A client that starts while a node is down must be able to use that node after it restarts.
    void keepsCrashedNodeInConnectString() {
        Fixture b;
        b.listen();
        b.panel.setEndpoints({{NodeId{1}, 0}, {NodeId{2}, 2182}, {NodeId{3}, 2183}});
        QCOMPARE(b.connect->toPlainText(), u"127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183"_s);
    }

    void usesListenAddressInConnectString() {
        ExternalClientPanel panel(u"192.168.1.7"_s);
        panel.setEndpoints({{NodeId{1}, 2181}});
        QCOMPARE(panel.findChild<QPlainTextEdit*>(u"connectString"_s)->toPlainText(), u"192.168.1.7:2181"_s);
    }

    void everySnippetContainsConnectString() {
        Fixture b;
        b.listen();
        auto* library = b.panel.findChild<QComboBox*>(u"clientLibrary"_s);
        auto* copy = b.panel.findChild<QPushButton*>(u"clientLineCopy"_s);
        QCOMPARE(b.line->toPlainText(), u"zkCli.sh -server 127.0.0.1:2181,127.0.0.1:2182"_s);
        QStringList lines;
        for (int i = 0; i < library->count(); ++i) {
            QVERIFY(b.line->toPlainText().contains(b.connect->toPlainText()));
            QTest::mouseClick(copy, Qt::LeftButton);
            QCOMPARE(QGuiApplication::clipboard()->text(), b.line->toPlainText());
            lines << b.line->toPlainText();
            QTest::keyClick(library, Qt::Key_Down);
        }
        QCOMPARE(lines.size(), 5);
        QCOMPARE(lines.removeDuplicates(), 0);
    }

    /// A line break inside an address would be misleading.
    void scrollsLongLinesInsteadOfWrapping() {
        Fixture b;
        b.panel.resize(280, 600);
        b.panel.setEndpoints({{NodeId{1}, 2181}, {NodeId{2}, 2182}, {NodeId{3}, 2183}, {NodeId{4}, 2184}});
        auto* library = b.panel.findChild<QComboBox*>(u"clientLibrary"_s);
        for (int i = 0; i < library->count(); ++i) {
            library->setCurrentIndex(i);
            QApplication::processEvents();
            for (const QPlainTextEdit* text : {b.connect, b.line}) {
                QCOMPARE(text->document()->lineCount(), text->blockCount());
                QCOMPARE(text->verticalScrollBar()->maximum(), 0);
                QVERIFY(text->horizontalScrollBar()->maximum() > 0);
            }
        }
    }

    void listsClientsWithNodeAndSession() {
        Fixture b;
        QVERIFY(b.none->isVisible());
        const QList<ExternalClient> clients{{ConnectionId{7}, NodeId{2}, u"127.0.0.1:51034"_s}};
        b.panel.setClients(clients);
        QVERIFY(!b.none->isVisible());
        QTreeWidgetItem* row = b.clients->topLevelItem(0);
        QCOMPARE(row->text(0), u"127.0.0.1:51034"_s);
        QCOMPARE(row->text(1), u"2"_s);
        QCOMPARE(row->text(2), u"no session yet"_s);
        b.panel.setClients(clients, {{ConnectionId{7}, SessionId{0x1234}}});
        QCOMPARE(b.clients->topLevelItem(0)->text(2), u"0x1234"_s);
        b.panel.setClients({});
        QVERIFY(b.none->isVisible());
    }
};

QTEST_MAIN(TstConnectionPanel)

}  // namespace tst_connection_panel

#include "tst_connection_panel.moc"
