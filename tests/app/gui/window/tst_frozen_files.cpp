// Opens the files in tests/frozen that the window of an earlier build has written.
#include <QDir>
#include <QFile>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

#include "app/backend/simulator/scenario_file.h"
#include "app/client/saved_connection.h"
#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/window/preferences.h"
#include "app/gui/window/recent_files.h"
#include "app/gui/window/run_link.h"
#include "app/gui/window/session_switcher.h"
#include "app/gui/window/settings_file.h"

namespace tst_frozen_files {

using namespace qs;
using namespace qs::window;
using namespace Qt::StringLiterals;

namespace {

QString frozen(const QString& name) {
    return QStringLiteral(QS_SOURCE_DIR "/tests/frozen/eb675e7ad/") + name;
}

/// Plays each branch, and returns the commands that the user has issued in it.
QList<QStringList> userCommandsIn(const scenario::Scenario& run) {
    QList<QStringList> out;
    for (const scenario::Scenario& branch : scenario::expandBranches(run)) {
        const auto played = backend::playScenario(branch, VirtualTime::never()).value();
        QStringList& commands = out.emplace_back();
        if (played.failure) commands << QString::fromStdString(played.failure->message());

        trace::Tables tables;
        tables.append(played.batch);
        for (const trace::Record& record : played.batch.records) {
            const auto* issued = trace::as<trace::CommandIssued>(record);
            if (issued && issued->source == trace::CommandSource::User)
                commands << QString::fromStdString(tables.text(issued->text));
        }
    }
    return out;
}

void verifyRun(const scenario::Scenario& run) {
    const QList<QStringList> expected{{u"client you at all"_s, u"client you: set /hello \"b\""_s, u"kill leader"_s},
                                      {u"cut minority<->majority"_s}};
    QCOMPARE(userCommandsIn(run), expected);
    QCOMPARE(run.view.value().branch, 1UZ);
}

}  // namespace

class TestFrozenFiles : public QObject {
    Q_OBJECT
private slots:
    void savedRunHasItsBranches() { verifyRun(backend::readScenario(frozen(u"saved_run.scenario"_s)).value()); }

    void linkHasItsBranches() {
        QFile file(frozen(u"link.txt"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QString fragment = QString::fromUtf8(file.readAll()).trimmed().section(u'#', 1);
        verifyRun(decodeLink(fragment, m_directory.path()).value().scenario);
    }

    void settingsApply() {
        QCoreApplication::setOrganizationName(u"quorumscope-test"_s);
        useJsonSettings();
        QSettings::setPath(QSettings::defaultFormat(), QSettings::UserScope, m_directory.path());
        const QString file = QSettings().fileName();
        QVERIFY(QDir().mkpath(QFileInfo(file).path()));
        QVERIFY(QFile::copy(frozen(u"settings.json"_s), file));

        const Preferences preferences;
        QVERIFY(preferences.reducedMotion());
        QVERIFY(!preferences.confirmBeforeStoppingCluster());
        QCOMPARE(preferences.clientPort(), 3181);
        QCOMPARE(preferences.historyLimits().memoryMiB, 400);
        QCOMPARE(UiSettings({}, {}).theme.themeName(), u"dark"_s);

        QCOMPARE(client::savedConnections().value(0).address, u"localhost:3181/app"_s);
        const RecentFile saved{.path = u"/tmp/student/saved_run.scenario"_s, .isSavedRun = true, .durationSeconds = 26};
        QVERIFY(RecentFiles().files() == QList{saved});

        const QString lesson = tabs::lastOpenedLesson();
        QVERIFY(backend::readScenario(lesson).ok());
        QCOMPARE(tabs::completedPageCount(lesson), 1);
        QCOMPARE(tabs::correctAnswerCount(lesson), 1);
    }

private:
    QTemporaryDir m_directory;
};

QTEST_MAIN(TestFrozenFiles)

}  // namespace tst_frozen_files

#include "tst_frozen_files.moc"
