// Tests the content of the comparison report, and that its embedded plan reproduces the run.
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include "app/workspaces/compare/compare_report.h"
#include "app/workspaces/compare/fault_preset.h"
#include "app/workspaces/compare/indexed_run.h"
#include "tests/support/results.h"

namespace tst_compare_report {

using namespace qs;
using namespace qs::workspaces;
using namespace Qt::StringLiterals;

namespace {

const QString BuiltInPath = QStringLiteral(QS_SOURCE_DIR "/resources/comparisons/%1.comparison");

QByteArray contentOf(const QString& name) {
    QFile file(name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Returns the content of the last `tag` element.
QString lastIn(const QString& html, const QString& tag) {
    const qsizetype from = html.indexOf(u'>', html.lastIndexOf(u"<%1"_s.arg(tag))) + 1;
    return html.mid(from, html.indexOf(u"</%1>"_s.arg(tag), from) - from);
}

}  // namespace

class TstCompareReport : public QObject {
    Q_OBJECT

private slots:
    void describesTradeOffs() {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"report.html"_s);
        QCOMPARE(QString::fromStdString(
                     test::messageOf(runAndWriteReport(BuiltInPath.arg(u"one_partition_two_outcomes"_s), file))),
                 QString());
        const QString html = QString::fromUtf8(contentOf(file));
        for (const QString& expected :
             {u"One partition, two outcomes"_s, u"What does each system give up during a network partition?"_s,
              u"ZAB failed some requests on nodes 1 and 2"_s, u"The AP store was fully available"_s,
              u"ZAB lost no acknowledged writes"_s, u"at 8s cut 1,2&lt;-&gt;3,4,5"_s})
            QVERIFY2(html.contains(expected), qPrintable(expected));
        QVERIFY(!html.contains(u"%3"_s));
        QVERIFY(!html.contains(u"http"_s));  // the page is self-contained
    }

    void reportsWritesAtRiskDuringPartition() {
        IndexedRun run(
            *compare::parsePlan(contentOf(BuiltInPath.arg(u"one_partition_two_outcomes"_s)).toStdString(), "f"));
        run.runFor(VirtualTime::ofMs(12'000));
        const ComparisonStatePtr moment = run.buildState();
        const QString html = reportHtml(*moment);
        const QString risk =
            u"The AP store has %1 acknowledged write(s) at risk."_s.arg(moment->systems[1].metrics.atRiskWriteCount);
        QVERIFY2(html.contains(risk), qPrintable(risk));
        QVERIFY(!html.contains(u"The AP store lost no acknowledged writes"_s));
        QVERIFY(html.contains(u"A fault was still active when the run ended: Partition 3 | 2."_s));
    }

    void eachPartitionHasConclusionAndRow() {
        IndexedRun run(*compare::parsePlan(contentOf(BuiltInPath.arg(u"interactive"_s)).toStdString(), "f"));
        std::vector<std::size_t> atRisk;
        for (const FaultPreset preset : {FaultPreset::LeaderInMajority, FaultPreset::NoMajority}) {
            run.runFor(VirtualTime::ofMs(6000));
            run.execute(faultPresetCommands(preset, *run.buildState()));
            run.runFor(VirtualTime::ofMs(10'100));
            atRisk.push_back(run.buildState()->systems[1].metrics.atRiskWriteCount);
            run.execute({{{}, "heal all"}});
        }
        run.runFor(VirtualTime::ofMs(4000));
        const QString html = reportHtml(*run.buildState());
        const QStringList sections = html.split(u"<h2>"_s);
        QCOMPARE(sections.at(1).count(u"ZAB gave up availability"_s), 2);
        QVERIFY(sections.at(2).contains(u"ZooKeeper's protocol"_s) && sections.at(2).contains(u"not linearizable"_s));
        const QStringList rows = sections.at(3).split(u"<tr>"_s).mid(2);
        QCOMPARE(rows.size(), 2);
        QVERIFY2(
            rows[0].contains(u"Partition 3 | 2"_s) && rows[0].contains(u"no writes acknowledged on nodes 1 and 2<"_s),
            qPrintable(rows[0]));
        QVERIFY2(rows[1].contains(u"Partition 2 | 2 | 1"_s) && rows[1].contains(u"nodes 1, 2, 3, 4 and 5"_s),
                 qPrintable(rows[1]));
        for (const int i : {0, 1}) {
            const QString store = rows[i].section(u"<td>"_s, -1);
            const QString lost = u"lost writes: %1<"_s.arg(atRisk[static_cast<std::size_t>(i)]);
            QVERIFY2(store.contains(u"100% available"_s) && store.contains(lost), qPrintable(store + lost));
        }
        QVERIFY(sections.at(4).contains(u"Yellow: "_s));
        QVERIFY(html.contains(u"ZAB (CP for writes only) is not linearizable"_s));
    }

    void embeddedPlanReproducesRun() {
        IndexedRun run(
            *compare::parsePlan(contentOf(BuiltInPath.arg(u"one_partition_two_outcomes"_s)).toStdString(), "f"));
        run.runFor(VirtualTime::ofMs(11'995));  // between two requests
        const QString html = reportHtml(*run.buildState());
        QString lines = lastIn(html, u"pre"_s);
        lines.replace(u"&lt;"_s, u"<"_s).replace(u"&gt;"_s, u">"_s).replace(u"&quot;"_s, u"\""_s);
        constexpr int MaxLineLength = 125;  // a longer line wraps in a PDF and no longer parses
        for (const QString& line : lines.split(u'\n'))
            QVERIFY2(line.size() <= MaxLineLength, qPrintable(line));
        const auto plan = compare::parsePlan(lines.toStdString(), "report");
        QVERIFY2(plan.ok(), qPrintable(lines));
        IndexedRun again(*plan);
        again.runFor(plan->endTime);
        QCOMPARE(reportHtml(*again.buildState()), html);
    }

    void theNameIsInsertedAsPlainText() {
        const auto plan = compare::parsePlan(
            "scenario \"{body} %3 </title><script>\\x1b\"\nsystem zab\nsystem eventual\nat 4s\n", "f");
        IndexedRun run(*plan);
        const QString html = reportHtml(*run.buildState());
        QCOMPARE(lastIn(html, u"title"_s), u"{body} %3 &lt;/title&gt;&lt;script&gt;\\x1b"_s);
        QCOMPARE(html.count(u"<h1>"_s), 1);
        QVERIFY(!html.contains(u"<script"_s) && !html.contains(u'\x1b'));
    }

    void aLongRunCanBeStopped() {
        const auto plan = compare::parsePlan("system zab\nsystem eventual\nload until=4s\nat 86400000s\n", "f");
        int slices = 0;
        IndexedRun run(*plan, [&slices](std::uint64_t) { return ++slices == 5; });
        run.fastForward(plan->endTime);
        QVERIFY(run.isStopped());
        QVERIFY(run.buildState()->liveTime == VirtualTime::ofMs(5000));
    }

    void writesPdf() {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"report.pdf"_s);
        QCOMPARE(QString::fromStdString(
                     test::messageOf(runAndWriteReport(BuiltInPath.arg(u"one_partition_two_outcomes"_s), file))),
                 QString());
        QVERIFY(contentOf(file).startsWith("%PDF"));
    }

    void reportsViolation() {
        const QTemporaryDir folder;
        QFile wiped(folder.filePath(u"wiped.comparison"_s));
        QVERIFY(wiped.open(QIODevice::WriteOnly));
        wiped.write(
            "scenario \"Wiped disks\"\nsystem zab replicas=3\nsystem raft replicas=3\n"
            "load rate=20/s reads=50% keys=4 deadline=1s from=3s until=8s\n"
            "at 5s kill all\nat 5100ms disk all wipe\nat 5200ms restart all\nat 10s\n");
        wiped.close();

        const QString report = folder.filePath(u"r.html"_s);
        QVERIFY(runAndWriteReport(wiped.fileName(), report).value());
        QVERIFY(!runAndWriteReport(BuiltInPath.arg(u"one_partition_two_outcomes"_s), report).value());
    }

    void reportsFileErrors() {
        const QTemporaryDir folder;
        QVERIFY(QString::fromStdString(
                    test::messageOf(runAndWriteReport(folder.filePath(u"none"_s), folder.filePath(u"r.html"_s))))
                    .contains(u"none"_s));
        QCOMPARE(
            QString::fromStdString(test::messageOf(runAndWriteReport(u"/dev/null"_s, folder.filePath(u"r.html"_s)))),
            u"/dev/null: not a regular file"_s);
        const QString good = BuiltInPath.arg(u"one_partition_two_outcomes"_s);
        QVERIFY(
            !QString::fromStdString(test::messageOf(runAndWriteReport(good, folder.filePath(u"no/folder/r.html"_s))))
                 .isEmpty());
    }
};

QTEST_MAIN(TstCompareReport)

}  // namespace tst_compare_report

#include "tst_compare_report.moc"
