// Tests that every view follows the cursor across membership changes, even if the selected node does not exist there.
#include <QTest>

#include "app/gui/views/topology/topology_canvas.h"
#include "app/model/text/caption_text.h"
#include "tests/support/debug_pages.h"
#include "tests/support/window_pages.h"

namespace tst_membership_views {

using namespace qs;
using namespace qs::model;
using namespace qs::window;
using namespace Qt::StringLiterals;

std::unique_ptr<SnapshotWindow> openMembershipChanges() {
    auto scene = test::openSnapshot(u"changing_the_membership"_s, 60s, u"en"_s, {1280, 720});
    scene->window().frame().open(u"explore"_s);
    return scene;
}

class TestMembershipViews : public QObject {
    Q_OBJECT
private slots:
    void captionsDescribeEachStep() {
        const auto scene = openMembershipChanges();
        Run& run = scene->run();
        QStringList titles;
        for (const Caption& caption : run.index.captions().captions()) {
            if (!caption.is<caption::MembershipStep>()) continue;
            run.index.seekTo(run.index.captions().cursorFor(caption));
            titles << captionText(caption, run.index, run.clients.requests).title;
        }
        QCOMPARE(titles.join(u"; "),
                 u"Node 4 was started; New configuration proposed; Node 4 joined the ensemble; "
                 "New configuration proposed; Node 1 left the ensemble; Node 1 was removed"_s);
    }

    void everyPageShowsTheNodesAtTheCursor() {
        const auto scene = openMembershipChanges();
        Run& run = scene->run();
        std::vector<std::uint64_t> positions;
        for (const Caption& caption : run.index.captions().captions())
            if (caption.is<caption::MembershipStep>())
                positions.insert(positions.end(), {caption.record.seq, caption.record.seq - 1});
        positions.push_back(run.index.records().lastSeq());
        std::set<std::uint64_t> seen;
        const auto visit = [&] {
            for (const std::uint64_t seq : positions) {
                for (const NodeId selected : {NodeId{1}, NodeId{4}}) {
                    run.viewState.selectNode(selected);
                    run.index.seekToRecord(seq);
                    scene->window().grab();
                }
                seen.insert(run.index.membership().allMembers().bits());
            }
        };

        test::eachPage(*scene, visit);
        for (const QString& tab : {u"recipes"_s, u"debug"_s, u"learn"_s}) {
            scene->window().openPage(tab);
            if (tab == u"debug") test::openDebugPage(scene->window(), "showPrograms");
            scene->waitForStableLayout();
            visit();
        }
        QCOMPARE(seen.size(), 3UZ);  // nodes 1 to 3, 1 to 4, and 2 to 4
    }
};

QTEST_MAIN(TestMembershipViews)

}  // namespace tst_membership_views

#include "tst_membership_views.moc"
