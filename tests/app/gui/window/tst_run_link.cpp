#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include "app/backend/simulator/scenario_file.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/window/run_link.h"
#include "tests/support/temporary_settings.h"

namespace tst_run_link {

using namespace qs;
using namespace qs::backend;
using namespace qs::window;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

const QString SavedRun = u"ensemble zab replicas=5\nat 1s\nkill leader\nsay \"好\"\nat 3s\nview at 1500ms\n"_s;

class TestRunLink : public QObject {
    Q_OBJECT
private slots:
    void keepsRunAndMoment() {
        const ScenarioFile file = decode(encodeLink(SavedRun).value()).value();
        QVERIFY(file.shouldReplay);
        QVERIFY(file.scenario.view->time == VirtualTime::ofMs(1500));
        QCOMPARE(scenario::format(file.scenario),
                 scenario::format(scenario::parse(SavedRun.toStdString(), {}).value()));
    }

    void everyBuiltInScenarioHasShortAddress() {
        for (const BuiltInScenario& each : listBuiltInScenarios()) {
            const ScenarioFile file = decode(builtInNameOf(each.file)).value();
            QCOMPARE(file.scenario.file, each.file.toStdString());
            QVERIFY(!file.shouldReplay);
        }
    }

    void lessonResumesUnlessLinkNamesPage() {
        saveCompletedPageCount(u"two_of_three.scenario"_s, 3);
        QCOMPARE(decode(u"two_of_three"_s)->startPage, 4U);
        QCOMPARE(decode(u"two_of_three/2"_s)->startPage, 2U);
    }

    void linkContainsOwnLesson() {
        for (const BuiltInScenario& each : listBuiltInScenarios()) {
            if (each.pageCount == 0) continue;
            const QString own = m_folder.filePath(u"own.scenario"_s);
            QVERIFY(QFile::copy(each.file, own));
            const QString link = encodeLessonLink(own, each.pageCount).value();
            QVERIFY(QFile::remove(own));
            const ScenarioFile file = decode(link).value();
            QCOMPARE(file.startPage, each.pageCount);
            QCOMPARE(traceHashesOf(QString::fromStdString(file.scenario.file)), traceHashesOf(each.file));
            QVERIFY(file.scenario.recap.terms == each.terms);
            std::size_t pageCount = 0;
            QVERIFY(playLessonQuestions(file.scenario, SIZE_MAX, [&](const trace::Batch&) { ++pageCount; }).ok());
            QCOMPARE(pageCount, each.pageCount);
        }
    }

    void rejectsEveryTruncation() {
        for (QString link = encodeLink(SavedRun).value().chopped(1); link.size() >= 3; link.chop(1))
            QVERIFY2(errorOf(link).contains(u"damaged"), qPrintable(link));
    }

    void explainsBadLinks() {
        const QByteArray bomb = qCompress(QByteArray(20'000'000, '#')).mid(4).toBase64(QByteArray::Base64UrlEncoding);
        QVERIFY(bomb.size() < MaxLinkChars);
        QVERIFY(errorOf(u"run/0/"_s + QLatin1String(bomb)).contains(u"too large"));
        QVERIFY(errorOf(u"run/0/"_s + QString(2'000'000, u'A')).contains(u"too large"));
        QVERIFY(errorOf(u"run/99.1/AAAA"_s).contains(u"needs Quorumscope 99.1"));
        QVERIFY(errorOf(encodeLink(u"\nnonsense\n"_s).value()).contains(u"2:1"));
        QVERIFY(errorOf(u"two_of_three/7"_s).contains(u"no step"));
        QVERIFY(errorOf(u"../scenarios/herd"_s).contains(u"no lesson"));
        QVERIFY(errorOf(QString(5000, u'x')).size() < 300);
    }

    void refusesRunThatIsTooLong() {
        QRandomGenerator random(1);
        QString noise;
        while (noise.size() < 3 * MaxLinkChars)
            noise += QString::number(random.generate());
        QVERIFY(!encodeLink(noise));
        QVERIFY(!encodeLink(QString(2'000'000, u'#')));
    }

private:
    Result<ScenarioFile> decode(const QString& link) const { return decodeLink(link, m_folder.path()); }
    QString errorOf(const QString& link) const {
        const auto file = decode(link);
        return file ? QString() : QString::fromStdString(file.error().message());
    }

    test::TemporarySettings m_settings;
    QTemporaryDir m_folder;
};

QTEST_MAIN(TestRunLink)

}  // namespace tst_run_link

#include "tst_run_link.moc"
