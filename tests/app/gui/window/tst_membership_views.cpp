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

class TestMembershipViews : public QObject {
    Q_OBJECT
private slots:
    void init() {
        auto opened = SnapshotWindow::open({u"" QS_SOURCE_DIR "/resources/scenarios/changing_the_membership.scenario"_s,
                                            VirtualTime::ofMs(60'000),
                                            {},
                                            u"en"_s,
                                            {1280, 720}});
        QVERIFY(opened);
        m_scene = std::move(opened).value();
        m_scene->window().frame().open(u"explore"_s);
    }
    void cleanup() { m_scene.reset(); }

    void captionsDescribeEachStep() {
        Run& run = m_scene->run();
        QStringList titles;
        for (const Caption& caption : run.index.captions().captions()) {
            if (caption.kind != CaptionKind::MembershipStep) continue;
            run.index.seekTo(run.index.captions().cursorFor(caption));
            titles << captionText(caption, run.index, run.clients.requests).title;
        }
        QCOMPARE(titles.join(u"; "),
                 u"Node 4 was started; New configuration proposed; Node 4 joined the ensemble; "
                 "New configuration proposed; Node 1 left the ensemble; Node 1 was removed"_s);
    }

    void everyPageShowsTheNodesAtTheCursor() {
        Run& run = m_scene->run();
        std::vector<std::uint64_t> positions;
        for (const Caption& caption : run.index.captions().captions())
            if (caption.kind == CaptionKind::MembershipStep)
                positions.insert(positions.end(), {caption.record.seq, caption.record.seq - 1});
        positions.push_back(run.index.records().lastSeq());
        std::set<std::uint64_t> seen;
        const auto visit = [&] {
            for (const std::uint64_t seq : positions) {
                for (const NodeId selected : {NodeId{1}, NodeId{4}}) {
                    run.viewState.selectNode(selected);
                    run.index.seekToRecord(seq);
                    m_scene->window().grab();
                }
                seen.insert(run.index.membership().allMembers().bits());
            }
        };
        test::eachPage(*m_scene, visit);
        for (const QString& tab : {u"recipes"_s, u"debug"_s, u"learn"_s}) {
            m_scene->window().openPage(tab);
            if (tab == u"debug") test::openDebugPage(m_scene->window(), "showPrograms");
            m_scene->waitForStableLayout();
            visit();
        }
        QCOMPARE(seen.size(), std::size_t{3});  // nodes 1 to 3, 1 to 4, and 2 to 4
    }

private:
    std::unique_ptr<SnapshotWindow> m_scene;
};

QTEST_MAIN(TestMembershipViews)

}  // namespace tst_membership_views

#include "tst_membership_views.moc"
