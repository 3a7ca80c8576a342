// Tests the log viewer: appended lines, filters, a truncated log and a long log.
#include <QComboBox>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QTest>

#include "app/gui/tabs/clusters/cluster_log_view.h"

namespace tst_cluster_log_view {

using namespace qs;
using namespace qs::cluster;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

namespace {

struct Fixture {
    QTemporaryDir folder;
    ClusterLogReader reader{Cluster(folder.path())};
    ClusterLogView view;

    Fixture() {
        view.reset(folder.path());
        view.resize(800, 300);
        view.show();
    }
    void write(int server, const QByteArray& line, QIODevice::OpenMode mode = QIODevice::Append) {
        QVERIFY(QDir(folder.path()).mkpath(QString::number(server)));
        QFile file(folder.filePath(u"%1/log"_s.arg(server)));
        QVERIFY(file.open(mode));
        file.write("2026-01-01 00:00:00,000 " + line + '\n');
        file.close();
        view.append(reader.read());
    }
    QStringList messages() const {
        QStringList out;
        for (const QString& line : view.findChild<QPlainTextEdit*>()->toPlainText().split(u'\n'))
            out << line.section(u"  "_s, -1);
        return out;
    }
};

}  // namespace

class TestClusterLogView : public QObject {
    Q_OBJECT
private slots:
    void filtersAppendedLines() {
        Fixture b;
        b.write(1, "INFO leads");
        b.write(2, "WARN late");
        QTRY_COMPARE(b.messages(), (QStringList{u"leads"_s, u"late"_s}));
        b.view.findChild<QComboBox*>(u"logSource"_s)->setCurrentIndex(2);
        QCOMPARE(b.messages(), QStringList{u"late"_s});
        b.view.findChild<QComboBox*>(u"logSource"_s)->setCurrentIndex(0);
        b.view.findChild<QLineEdit*>(u"logSearch"_s)->setText(u"info"_s);
        b.write(1, "WARN again");
        b.write(1, "INFO ends");
        QTRY_COMPARE(b.messages(), (QStringList{u"leads"_s, u"ends"_s}));
    }

    void continuesAfterTruncation() {
        Fixture b;
        b.write(1, "INFO before");
        QTRY_COMPARE(b.messages(), QStringList{u"before"_s});
        b.write(1, "INFO after", QIODevice::WriteOnly);
        QTRY_COMPARE(b.messages(), (QStringList{u"before"_s, u"after"_s}));
    }

    void showsOnlyTailOfLongLog() {
        Fixture b;
        QList<LogEntry> entries;
        for (int i = 0; i < 20'000; ++i)
            entries.append({{}, {}, LogEntry::Level::Info, QString::number(i)});
        b.view.append(entries);
        b.view.append(entries.first(1));
        QCOMPARE(b.messages().size(), ClusterLogView::MaxEntries);
        QCOMPARE(b.messages().first(), u"15001"_s);
        b.view.resize(800, 200);
        const QScrollBar* bar = b.view.findChild<QPlainTextEdit*>()->verticalScrollBar();
        QTRY_COMPARE(bar->value(), bar->maximum());
    }
};

QTEST_MAIN(TestClusterLogView)

}  // namespace tst_cluster_log_view

#include "tst_cluster_log_view.moc"
