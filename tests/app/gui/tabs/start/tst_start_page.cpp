// Tests the Start tab: its simulation, the signals that its controls emit, and its size with long names.
#include <QApplication>
#include <QTest>

#include "app/gui/tabs/start/start_page.h"
#include "app/gui/tabs/start/start_simulation.h"
#include "app/gui/ui/widgets/enter_key_filter.h"
#include "app/gui/ui/widgets/page_button.h"
#include "tests/support/durations.h"
#include "tests/support/widgets.h"

namespace tst_start_page {

using namespace qs;
using namespace qs::model;
using namespace qs::ui;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestStartPage : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_page = std::make_unique<StartPage>();
        test::showWindow(*m_page, {1024, 568});
        m_simulation = &test::child<StartSimulation>(*m_page);
    }
    void cleanup() { m_page.reset(); }

    void eachButtonEmitsItsRequest() {
        QStringList requests;
        const auto note = [&](const QString& what) { return [&requests, what] { requests << what; }; };
        connect(m_page.get(), &StartPage::ensembleRequested, this,
                [&](Protocol protocol) { requests << QString::fromUtf8(toString(protocol)); });
        connect(m_page.get(), &StartPage::lessonRequested, this, note(u"lesson"_s));
        connect(m_page.get(), &StartPage::lessonListRequested, this, note(u"list"_s));
        connect(m_page.get(), &StartPage::localClusterRequested, this, note(u"local"_s));
        connect(m_page.get(), &StartPage::faultTestRequested, this, note(u"test"_s));
        connect(m_page.get(), &StartPage::connectRequested, this, note(u"connect"_s));
        connect(m_page.get(), &StartPage::openFileRequested, this, note(u"open"_s));
        m_page->setContinueEntries({{Icon::File, u"a & b"_s, u"run"_s, note(u"file"_s)}});

        const EnterKeyFilter filter(nullptr);
        const QStringList expected =
            u"lesson list zab multipaxos raft paxos eventual local test connect file open"_s.split(u' ');
        m_page->setFocus();
        for (qsizetype i = 0; i < expected.size(); ++i) {
            QTest::keyClick(m_page->focusWidget(), Qt::Key_Return);
            QTest::keyClick(m_page->focusWidget(), Qt::Key_Tab);
        }
        QCOMPARE(requests, expected);
    }

    void longNamesDoNotWidenPage() {
        const int minimum = m_page->minimumSizeHint().width();
        m_page->setContinueEntries(QList<ContinueEntry>(9, {Icon::File, QString(255, u'W'), u"run"_s, [] {}}));
        QCOMPARE(m_page->minimumSizeHint().width(), minimum);
        QVERIFY(test::child<PageButton>(*m_page, "startContinue2").isVisible());
        for (const PageButton* each : m_page->findChildren<PageButton*>())
            QVERIFY(each->isHidden() || each->parentWidget()->rect().contains(each->geometry()));
    }

    void drawsNodesAsCards() {
        m_simulation->grab();
        const QRectF node = m_simulation->nodeBounds(NodeId{1});
        QVERIFY(node.width() > 1.5 * node.height());
    }

    void writesAgainAfterAnOutage() {
        clickNode(3);
        clickNode(2);
        play(120s);
        QVERIFY(!m_simulation->index().leader());

        clickNode(3);
        play(40s);
        const auto leaderCard = [this] { return buildScene(m_simulation->index(), ViewState(), {}).nodes.back().data; };
        QVERIFY(m_simulation->index().leader());
        const NodeCardData before = leaderCard();
        play(10s);
        QVERIFY(leaderCard() != before);
    }

    void restsWhenNobodyWatches() {
        QVERIFY(m_simulation->isRunning());

        for (qint64 us = 0; us < StartSimulation::MaxIdleUs * 11 / 10; us += FrameUs)
            m_simulation->advance(FrameUs);
        QVERIFY(!m_simulation->isRunning());

        QTest::keyClick(m_page.get(), Qt::Key_Shift);
        QVERIFY(m_simulation->isRunning());

        m_page->hide();
        QVERIFY(!m_simulation->isRunning());
    }

    void showsOnlyTheOutcomeWithReducedMotion() {
        m_page->setReducedMotion(true);
        clickNode(2);
        QVERIFY(!m_simulation->isRunning());
        QVERIFY(m_simulation->index().leader() == NodeId{3});
    }

    void startsOverToBoundItsMemory() {
        for (std::uint64_t before = 0; m_simulation->index().records().lastSeq() > before; play(10s)) {
            before = m_simulation->index().records().lastSeq();
            QVERIFY(before < 2 * StartSimulation::MaxRecords);
        }
        QVERIFY(m_simulation->index().records().lastSeq() < StartSimulation::MaxRecords / 2);
    }

private:
    static constexpr qint64 FrameUs = 50'000;

    void clickNode(std::uint8_t node) {
        m_simulation->grab();
        test::click(*m_simulation, m_simulation->nodeBounds(NodeId{node}).center().toPoint());
    }

    /// Plays the simulation for a user who keeps it awake.
    void play(std::chrono::seconds span) {
        for (auto played = 0s; played < span; ++played) {
            QKeyEvent input(QEvent::KeyRelease, Qt::Key_Shift, {});
            QCoreApplication::sendEvent(m_page.get(), &input);
            for (qint64 us = 0; us < 1'000'000; us += FrameUs)
                m_simulation->advance(FrameUs);
        }
    }

    std::unique_ptr<StartPage> m_page;
    StartSimulation* m_simulation = nullptr;
};

QTEST_MAIN(TestStartPage)

}  // namespace tst_start_page

#include "tst_start_page.moc"
