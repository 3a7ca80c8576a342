// The work of the znode panel with 100,000 children of one znode: expanding that znode, scrolling, updates and memory.
// Then the time for which a key waits, among 300,000 children and in values of 900 KiB, while the ensemble writes.
// Allocations have a limit, because every run makes the same number; times are only printed.
#include <QElapsedTimer>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTest>
#include <QThread>
#include <QTreeView>
#include <algorithm>

#include "app/znodes/tree_diff.h"
#include "app/znodes/znode_panel.h"
#include "app/znodes/znode_tree_model.h"
#include "tests/support/allocations.h"
#include "tests/support/cpu_clock.h"
#include "tests/support/memory.h"
#include "tests/support/small_ensemble.h"

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

constexpr int Children = 100'000;
constexpr std::size_t ValueBytes = 900 * 1024;

struct Bench {
    test::SmallEnsemble ensemble;
    ViewState state;
    ClientFacts clients;
    ZnodePanel panel{ensemble.index, state, clients, ensemble};
    QTreeView* view = panel.findChild<QTreeView*>(u"znodeTree"_s);

    explicit Bench(int children = Children, const std::string& name = "child-") {
        ensemble.observer = [this](const trace::Batch& batch) { clients.observe(batch, ensemble.index.tables()); };
        ensemble.create("/folder");
        for (int i = 0; i < children; ++i)
            ensemble.create("/folder/" + name + std::to_string(1'000'000 + i), "value");
        ensemble.flush();
        panel.resize(300, 900);
        panel.show();
        if (!QTest::qWaitForWindowExposed(&panel)) qFatal("the window never appeared");
        panel.refreshNow();
        panel.expandTo("/folder");
        QCoreApplication::processEvents();
    }
    QModelIndex folder() const { return view->currentIndex(); }
};

/// Presses keys while the ensemble creates, changes and deletes children of /folder.
class Typist {
public:
    explicit Typist(Bench& bench) : m_bench(bench) {
        m_bench.panel.resize(400, 900);
        if (!QTest::qWaitForWindowActive(&m_bench.panel)) qFatal("the window never became active");
        wait(PauseMs);
    }

    /// Presses the keys one after the other, and prints the longest CPU time for one of them with its paint, and for
    /// one turn of the event loop in between. A key that is a character is typed.
    void press(const char* title, QWidget* widget, const std::vector<int>& keys) {
        widget->setFocus();
        m_key = m_between = m_trace = {};
        for (const int key : keys) {
            const QString text = key < Qt::Key_Escape ? QString(QChar(key)) : QString();
            measure(m_key, [&] {
                QKeyEvent event(QEvent::KeyPress, key, Qt::NoModifier, text);
                QCoreApplication::sendEvent(widget, &event);
                QCoreApplication::sendPostedEvents();
            });
            write();
            wait(KeyMs, false);
        }
        wait(PauseMs);
        qInfo("%-44s key %6.1f ms, %7llu allocations; in between %6.1f ms, %7llu allocations; new records %5.1f ms",
              title, m_key.ms, static_cast<unsigned long long>(m_key.blocks), m_between.ms,
              static_cast<unsigned long long>(m_between.blocks), m_trace.ms);
        m_mostBlocks = std::max({m_mostBlocks, m_key.blocks, m_between.blocks});
    }

    /// The most allocations of one key or one turn so far.
    std::uint64_t mostBlocks() const { return m_mostBlocks; }

    int writesPerKey = 10;  ///< number of creations, of changes and of deletions

private:
    static constexpr int KeyMs = 150;    ///< longer than the panel waits with an update
    static constexpr int PauseMs = 600;  ///< longer than the editor waits with a conversion
    struct Most {
        double ms = 0;
        std::uint64_t blocks = 0;
    };

    /// Returns the CPU time of `work` in milliseconds.
    static double measure(Most& most, const std::function<void()>& work) {
        const auto before = test::allocated;
        const double begin = test::cpuMs();
        work();
        const double ms = test::cpuMs() - begin;
        most = {std::max(most.ms, ms), std::max(most.blocks, (test::allocated - before).blocks)};
        return ms;
    }

    /// `isIdle`: the time counts from the last work of the panel.
    void wait(int millis, bool isIdle = true) {
        constexpr double BusyMs = 3;
        const auto* model = static_cast<const ZnodeTreeModel*>(m_bench.view->model());
        for (QDeadlineTimer end(millis); !end.hasExpired(); QThread::msleep(1)) {
            const double ms = measure(m_between, [] { QCoreApplication::processEvents(); });
            if (isIdle && (ms > BusyMs || model->isListing())) end.setRemainingTime(millis);
        }
    }

    void write() {
        const auto path = [](int number) { return "/folder/新-" + std::to_string(number * 7919 % 100'000); };
        for (int i = 0; i < writesPerKey; ++i) {
            m_bench.ensemble.create(path(++m_written), "新");
            if (m_written > 20) m_bench.ensemble.set(path(m_written - 10), "旧");
            if (m_written > 20) m_bench.ensemble.remove(path(m_written - 20));
        }
        measure(m_trace, [this] { m_bench.ensemble.flush(); });
    }

    Bench& m_bench;
    Most m_key;
    Most m_between;
    Most m_trace;  ///< the index takes the new records; that is no work of the panel
    std::uint64_t m_mostBlocks = 0;
    int m_written = 0;
};

/// `begin`, then `item` as often as there is room in a value, then `end`.
std::string valueOf(std::string begin, const std::string& item, const std::string& end = {}) {
    while (begin.size() + item.size() + end.size() <= ValueBytes)
        begin += item;
    return begin + end;
}

}  // namespace

class BenchZnodes : public QObject {
    Q_OBJECT
private slots:
    void aHundredThousandChildren() {
        Bench b;
        const double closedMb = test::residentMb();
        QElapsedTimer timer;
        timer.start();
        const auto closed = test::allocated;
        b.view->expand(b.folder());
        b.panel.grab();
        const qint64 openMs = timer.elapsed();
        while (static_cast<const ZnodeTreeModel*>(b.view->model())->isListing())
            QCoreApplication::processEvents();
        const qint64 allMs = timer.elapsed();
        const auto opening = test::allocated - closed;
        QCOMPARE(b.view->model()->rowCount(b.folder()), Children);
        const double opened = test::residentMb() - closedMb;

        std::vector<double> frames;
        std::uint64_t mostPerFrame = 0;
        for (int i = 0; i < 200; ++i) {
            const int row = static_cast<int>((static_cast<qint64>(i) * 7919) % Children);
            timer.start();
            const auto before = test::allocated;
            b.view->scrollTo(b.view->model()->index(row, 0, b.folder()), QAbstractItemView::PositionAtCenter);
            b.view->grab();
            mostPerFrame = std::max(mostPerFrame, (test::allocated - before).blocks);
            frames.push_back(static_cast<double>(timer.nsecsElapsed()) / 1e6);
        }
        std::sort(frames.begin(), frames.end());

        b.ensemble.create("/folder/child-1050000a");
        b.ensemble.flush();
        timer.start();
        const auto stale = test::allocated;
        b.panel.refreshNow();
        const qint64 updateMs = timer.elapsed();
        const auto updating = test::allocated - stale;

        b.view->collapse(b.folder());
        qInfo(
            "%d children: rows on screen %lld ms, all listed %lld ms, %llu allocations; scroll anywhere median %.1f "
            "ms, longest %.1f ms, "
            "%llu allocations; update %lld ms, %llu allocations; %.1f MB more open than closed",
            Children, openMs, allMs, static_cast<unsigned long long>(opening.blocks), frames[frames.size() / 2],
            frames.back(), static_cast<unsigned long long>(mostPerFrame), updateMs,
            static_cast<unsigned long long>(updating.blocks), opened);
        QVERIFY2(opening.blocks <= Children * 3 / 2, "opening may allocate once for each child");
        QVERIFY2(mostPerFrame <= 6000, "scrolling may cost only what is visible");
        QVERIFY2(updating.blocks <= 200, "an update may cost only what has changed");
        QVERIFY2(opened < 30, "an open folder may cost 30 MB");
    }

    void keysAmongThreeHundredThousandChildren() {
        using enum Qt::Key;
        Bench b(300'000, "订单-");
        Typist typist(b);
        const QPersistentModelIndex folder = b.folder();
        typist.press("opening the folder", b.view, {Key_Right});
        QVERIFY(b.view->model()->rowCount(folder) >= 300'000);
        typist.press("arrows and pages", b.view,
                     {Key_Down, Key_PageDown, Key_End, Key_PageUp, Key_Up, Key_Home, Key_Down, Key_Down});
        QTest::keyClick(b.view, Key_F, Qt::ControlModifier);
        auto* filter = b.panel.findChild<QLineEdit*>(u"znodeFind"_s);
        typist.press("typing in the filter", filter, {u'单', '-', '1', '2', '3', '4'});
        QCOMPARE(b.view->model()->rowCount(folder), 1000);
        typist.press("emptying the filter", filter, std::vector<int>(6, Key_Backspace));
        typist.press("a filter that leaves scattered rows", filter, {'7', '7', Key_Backspace, Key_Escape});
        typist.writesPerKey = 300;
        typist.press("arrows during 900 writes a key", b.view, {Key_Down, Key_Down, Key_Down});
        QVERIFY2(typist.mostBlocks() <= 40'000, "no step may cost what all children cost");
    }

    void keysInLargeValues_data() {
        QTest::addColumn<QByteArray>("value");
        const auto add = [](const char* name, const std::string& value) {
            QTest::newRow(name) << QByteArray::fromStdString(value);
        };
        add("JSON on one line", valueOf("[", R"({"名称":"订单","port":5432,"on":true},)", "0]"));
        add("formatted JSON", valueOf("[\n", "  {\n    \"名称\": \"订单\",\n    \"port\": 5432\n  },\n", "  0\n]"));
        add("plain text", valueOf("", "订单 of the day, with a few more words in its line\n"));
        add("hex", valueOf("", "\x01\xff\x10 bytes"));
    }
    void keysInLargeValues() {
        using enum Qt::Key;
        QFETCH(QByteArray, value);
        Bench b(1000, "订单-");
        for (const char* path : {"/值0", "/值1", "/值2"})
            b.ensemble.create(path, value.toStdString());
        b.ensemble.flush();
        b.panel.refreshNow();
        Typist typist(b);
        b.view->setFocus();
        b.panel.expandTo("/值0");
        typist.press("arrows from value to value", b.view, {Key_Down, Key_Down, Key_Up});
        QVERIFY2(typist.mostBlocks() <= 40'000, "an arrow may not cost what a whole value costs");
        auto* text = b.panel.findChild<QPlainTextEdit*>(u"znodeData"_s);
        const double begin = test::cpuMs();
        b.panel.findChild<QWidget*>(u"znodePrettyData"_s)->setFocus();
        QCoreApplication::sendPostedEvents();
        qInfo("%-44s     %6.1f ms", "entering the value, which loads it", test::cpuMs() - begin);
        QVERIFY(text->hasFocus());
        typist.press("typing in the editor", text, {Key_PageDown, '1', '2', Key_Return, Key_Backspace, Key_Down});
        QVERIFY2(typist.mostBlocks() <= 40'000, "typing may not cost what the whole value costs");
        QVERIFY(!b.panel.unsavedTexts().isEmpty());
        typist.press("leaving the typed text", b.view, {Key_Down});
        typist.press("coming back to it", b.view, {Key_Up});
        QVERIFY2(typist.mostBlocks() <= 40'000, "an arrow may not cost what a whole text costs");
    }

    void comparingTwoReplicas() {
        Bench b;
        tree::Tree other = b.ensemble.tree();
        tree::Txn txn;
        txn.zxid = Zxid::of(Epoch{2}, 1);
        txn.body = tree::SetDataTxn{"/folder/child-1050000", tree::Data("other"), 1};
        other.apply(txn);
        QElapsedTimer timer;
        timer.start();
        const auto before = test::allocated;
        const TreeDiff diff(b.ensemble.tree(), other);
        const auto comparing = test::allocated - before;
        QCOMPARE(diff.all().size(), std::size_t{1});
        qInfo("comparing two trees of %d znodes: %lld ms, %llu allocations", Children, timer.elapsed(),
              static_cast<unsigned long long>(comparing.blocks));
        QVERIFY2(comparing.blocks <= Children * 3 / 2, "a comparison may allocate once for each child");
    }
};

QTEST_MAIN(BenchZnodes)
#include "bench_znodes.moc"
