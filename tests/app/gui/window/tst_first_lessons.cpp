// Tests the lessons with which the Learn tab begins.
#include <QTest>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/gui/views/znodes/browser/tree_page.h"
#include "tests/support/windows.h"

namespace tst_first_lessons {

using namespace qs;
using namespace Qt::StringLiterals;

class TestFirstLessons : public QObject {
    Q_OBJECT
private slots:
    /// On this page, a sequential znode that is also ephemeral ends with its session.
    void treeFollowsTheLesson() {
        test::LiveWindow app;
        const scenario::Scenario lesson = backend::readScenario(builtInScenarioFile(u"znode_tree"_s)).value();
        app.open(window::withScenario(app.options, {.scenario = lesson, .startPage = 4}));
        const auto isClickable = [&app](const QString& name) {
            const QWidget* button = app.find(name);
            return button && button->isVisibleTo(&app.window()) && button->isEnabled();
        };
        EVENTUALLY_VERIFY(isClickable(u"lessonChoice2"_s));

        const auto& tree = test::child<views::TreePage>(app.child<QWidget>("stageTree"));
        const auto hasZnode = [&tree](const char* path) { return tree.source().tree().find(path) != nullptr; };
        QVERIFY(tree.isVisibleTo(&app.window()));
        EVENTUALLY_VERIFY(hasZnode("/jobs/job-0000000002"));

        app.child<QAbstractButton>("lessonChoice2").click();
        EVENTUALLY_VERIFY(isClickable(u"lessonDoIt"_s));
        app.child<QAbstractButton>("lessonDoIt").click();
        EVENTUALLY_VERIFY(!hasZnode("/jobs/job-0000000002"));
        QVERIFY(hasZnode("/jobs/job-0000000001"));
    }
};

QTEST_MAIN(TestFirstLessons)

}  // namespace tst_first_lessons

#include "tst_first_lessons.moc"
