// Tests the Server logs panel: appended lines, filtering, selecting a server, a truncated log, and a long log.
#include <QComboBox>
#include <QDir>
#include <QFile>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTemporaryDir>
#include <QTest>

#include "app/views/history/events/server_log_panel.h"

namespace tst_server_log_panel {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

class TestServerLogPanel : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_folder = std::make_unique<QTemporaryDir>();
        m_state = std::make_unique<ViewState>();
        m_panel = std::make_unique<ServerLogPanel>(std::map{std::pair{NodeId{1}, log(1)}, std::pair{NodeId{2}, log(2)}},
                                                   *m_state);
        m_panel->resize(600, 300);
        m_panel->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_panel.get()));
    }

    void showsAppendedLines() {
        QVERIFY(view()->placeholderText().contains(QDir::toNativeSeparators(m_folder->filePath(u"1/log"_s))));
        append(1, "first\nsec");
        QCOMPARE(read(), u"first"_s);
        append(1, "ond\n");
        QCOMPARE(read(), u"first\nsecond"_s);
        append(1, "third\n");
        QTRY_COMPARE(view()->toPlainText(),
                     u"first\nsecond\nthird"_s);  // the panel also reads without readNewLogOutput()
    }

    void filtersLines() {
        append(1, "INFO leads\nWARN late\nINFO ends\n");
        read();
        auto* filter = m_panel->findChild<QLineEdit*>(u"serverLogFilter"_s);
        QTest::keyClicks(filter, u"info"_s);
        QCOMPARE(view()->toPlainText(), u"INFO leads\nINFO ends"_s);
        append(1, "WARN again\nINFO at last\n");
        QCOMPARE(read(), u"INFO leads\nINFO ends\nINFO at last"_s);
        filter->clear();
        QCOMPARE(view()->toPlainText().count(u'\n'), 4);
    }

    void followsSelectedNode() {
        append(1, "from one\n");
        append(2, "from two\n");
        QCOMPARE(read(), u"from one"_s);
        m_state->selectNode(NodeId{2});
        QCOMPARE(view()->toPlainText(), u"from two"_s);
        auto* server = m_panel->findChild<QComboBox*>(u"serverLogServer"_s);
        server->setCurrentIndex(0);
        m_state->selectZnode(u"/a"_s);  // does not change the selected node, so the panel keeps its server
        QCOMPARE(view()->toPlainText(), u"from one"_s);
    }

    void continuesAfterTruncation() {
        append(1, "before\nand more\n");
        read();
        QVERIFY(QFile::resize(log(1), 0));
        append(1, "after\n");
        QCOMPARE(read(), u"before\nand more\nafter"_s);
    }

    void showsOnlyTailOfLongLog() {
        QByteArray longLog;
        for (int i = 0; i < 100'000; ++i)
            longLog += "line " + QByteArray::number(i) + '\n';
        append(1, longLog);
        const QStringList lines = read().split(u'\n');
        QCOMPARE(lines.last(), u"line 99999"_s);
        QCOMPARE(lines.size(), static_cast<qsizetype>(ServerLogPanel::MaxLines));
        QCOMPARE(lines.first(), u"line 95000"_s);
    }

private:
    QString log(int server) const { return m_folder->filePath(u"%1/log"_s.arg(server)); }
    QPlainTextEdit* view() { return m_panel->findChild<QPlainTextEdit*>(u"serverLogView"_s); }
    QString read() {
        m_panel->readNewLogOutput();
        return view()->toPlainText();
    }
    void append(int server, const QByteArray& bytes) {
        const QString path = log(server);
        QVERIFY(QDir().mkpath(QFileInfo(path).path()));
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Append));
        file.write(bytes);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ViewState> m_state;
    std::unique_ptr<ServerLogPanel> m_panel;
};

QTEST_MAIN(TestServerLogPanel)

}  // namespace tst_server_log_panel

#include "tst_server_log_panel.moc"
