// Measures the Znodes panel with 100,000 children of one znode: expanding, scrolling, updates and memory. Also measures
// input latency under write load, with 300,000 children and with 900 KiB values, and with 300,000 children on an
// external ensemble. Allocation counts are deterministic, so they have a limit. Times are only printed.
#include <QApplication>
#include <QComboBox>
#include <QElapsedTimer>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTemporaryDir>
#include <QTest>
#include <QThread>
#include <QToolButton>
#include <QTreeView>
#include <algorithm>

#include "app/gui/tabs/clusters/remote/remote_znodes.h"
#include "app/gui/views/znodes/actions/znode_actions.h"
#include "app/gui/views/znodes/browser/replica_bar.h"
#include "app/gui/views/znodes/browser/tree_page.h"
#include "app/gui/views/znodes/browser/znode_panel.h"
#include "app/gui/views/znodes/editor/side_by_side.h"
#include "app/gui/views/znodes/editor/znode_editor.h"
#include "tests/support/allocations.h"
#include "tests/support/cpu_clock.h"
#include "tests/support/fake_zookeeper_server.h"
#include "tests/support/memory.h"
#include "tests/support/scripted_run.h"
#include "tests/support/widgets.h"

using namespace qs;
using namespace qs::client;
using namespace qs::model;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;
using test::child;

namespace {

constexpr int Children = 100'000;
constexpr std::size_t ValueBytes = 900 * 1024;

/// The panel on an ensemble in which /folder has many children.
struct LargeFolder : test::ScriptedRun {
    ZnodePanel panel{index, viewState, run.clients, *this};
    QTreeView* view = &child<QTreeView>(panel, "znodeTree");

    explicit LargeFolder(int children = Children, const std::string& name = "child-") {
        create("/folder");
        for (int i = 0; i < children; ++i) {
            create("/folder/" + name + std::to_string(1'000'000 + i), "value");
            if (i % 1000 == 0) deliver(2s);
        }
        deliver(2s);

        child<QToolButton>(panel, "znodeEdit").click();
        test::showWindow(panel, {300, 900});
        panel.refreshNow();
        panel.revealZnode("/folder");
        QCoreApplication::processEvents();
    }
    QModelIndex folder() const { return view->currentIndex(); }

    /// Bypasses the Run's event list, whose time-sliced work would distort the measurements.
    void flush() {
        index.append(takeBatch());
        run.clients.finishBatch();
    }
    /// Commits the new writes, lets `span` pass and delivers the records to the GUI. Uncommitted proposals would
    /// accumulate in the cluster state, which does not happen in a real ensemble.
    void deliver(test::Time span) {
        while (committed.index < head().index) {
            ++committed.index;
            add(Leader, trace::Committed{committed, tables().zxid(committed), 0});
        }
        pass(span);
        flush();
    }
    trace::TxnRef committed;
};

void send(QWidget* widget, int key, Qt::KeyboardModifiers modifiers = {}) {
    const QString text = key < Qt::Key_Escape && !modifiers ? QString(QChar(key)) : QString();
    QKeyEvent event(QEvent::KeyPress, key, modifiers, text);
    QCoreApplication::sendEvent(widget, &event);
}

/// Drives a window and prints one row per action: the longest time for the action including its repaint, and the
/// longest event loop iteration after it. Times are milliseconds of thread CPU time, with wall time in parentheses.
class Typist {
public:
    /// If `writer` is not null, it creates, updates and deletes children of /folder after each action.
    explicit Typist(QWidget& window, LargeFolder* writer = nullptr) : m_writer(writer) {
        test::showWindow(window, {writer ? 400 : 1100, 900});
        wait(pauseMs);
    }

    /// Presses the keys in order. Character keys also enter their text.
    void press(const char* title, QWidget* widget, const std::vector<int>& keys, Qt::KeyboardModifiers modifiers = {}) {
        widget->setFocus();
        m_action = m_between = {};
        for (const int key : keys)
            step([&] { send(widget, key, modifiers); });
        finish(title);
    }
    /// Performs the action and waits until `isDone` returns true.
    void act(const char* title, const std::function<void()>& action, const std::function<bool()>& isDone = {}) {
        m_action = m_between = {};
        step(action);
        for (const QDeadlineTimer end(120'000); isDone && !isDone(); wait(KeyMs, false)) {
            if (end.hasExpired()) qFatal("timed out: %s", title);
            if (m_writer) write();
        }
        finish(title);
    }

    /// Returns the highest allocation count of any action or iteration since the last call.
    std::uint64_t takeMaxBlocks() { return std::exchange(m_maxBlocks, 0); }

    /// Prints the longest time that the index needed to process the writes after one action.
    void printRecords() const { qInfo("indexing the writes: %.1f (%.1f) ms", m_records.ms, m_records.wallMs); }

    int pauseMs = 50;       ///< idle time after which an action counts as finished
    int writesPerKey = 10;  ///< number of creates, updates and deletes (each)

private:
    static constexpr int KeyMs = 150;  ///< longer than the panel's update delay
    struct Peak {
        double ms = 0;
        double wallMs = 0;
        std::uint64_t blocks = 0;
    };

    /// Returns the CPU time of `work` in milliseconds.
    static double measure(Peak& peak, const std::function<void()>& work) {
        const auto before = test::allocated;
        QElapsedTimer wall;
        wall.start();
        const double begin = test::cpuMs();
        work();
        const double ms = test::cpuMs() - begin;
        peak = {std::max(peak.ms, ms), std::max(peak.wallMs, static_cast<double>(wall.nsecsElapsed()) / 1e6),
                std::max(peak.blocks, (test::allocated - before).blocks)};
        return ms;
    }

    void step(const std::function<void()>& action) {
        measure(m_action, [&] {
            action();
            QCoreApplication::sendPostedEvents();
        });
        if (m_writer) write();
        wait(KeyMs, false);
    }

    void finish(const char* title) {
        wait(pauseMs);
        qInfo("%-38s action %6.1f (%6.1f) ms, %7llu allocations; afterward %6.1f (%6.1f) ms, %7llu allocations", title,
              m_action.ms, m_action.wallMs, static_cast<unsigned long long>(m_action.blocks), m_between.ms,
              m_between.wallMs, static_cast<unsigned long long>(m_between.blocks));
        m_maxBlocks = std::max({m_maxBlocks, m_action.blocks, m_between.blocks});
    }

    /// If `isIdle` is set, waits until the window has been idle for `millis`.
    void wait(int millis, bool isIdle = true) {
        constexpr double BusyMs = 3;
        const auto* model = m_writer ? static_cast<const ZnodeTreeModel*>(m_writer->view->model()) : nullptr;
        for (QDeadlineTimer end(millis); !end.hasExpired(); QThread::msleep(1)) {
            const double ms = measure(m_between, [] { QCoreApplication::processEvents(); });
            if (isIdle && (ms > BusyMs || (model && model->isLoadingPages()))) end.setRemainingTime(millis);
        }
    }

    void write() {
        const auto path = [](int number) { return "/folder/新-" + std::to_string(number * 7919 % 100'000); };
        for (int i = 0; i < writesPerKey; ++i) {
            m_writer->create(path(++m_written), "新");
            if (m_written > 20) m_writer->set(path(m_written - 10), "旧");
            if (m_written > 20) m_writer->remove(path(m_written - 20));
        }
        measure(m_records, [this] { m_writer->deliver(KeyMs * 1ms); });
    }

    LargeFolder* m_writer;
    Peak m_action;
    Peak m_between;
    Peak m_records;
    std::uint64_t m_maxBlocks = 0;
    int m_written = 0;
};

/// Returns 300,000 unsorted child names, as a server would list them. One in `every` names is replaced by a new name.
std::vector<std::string> childNames(int every) {
    constexpr int Count = 300'000;
    std::vector<std::string> out;
    for (std::int64_t i = 0; i < Count; ++i)
        out.push_back("订单-" + std::to_string(1'000'000'000 + i * 7919 % Count) + (i % every == 1 ? "新" : ""));
    return out;
}

/// Returns `begin`, then as many copies of `item` as fit in a value, then `end`.
std::string valueOf(std::string begin, const std::string& item, const std::string& end = {}) {
    while (begin.size() + item.size() + end.size() <= ValueBytes)
        begin += item;
    return begin + end;
}

}  // namespace

class BenchZnodes : public QObject {
    Q_OBJECT
private slots:
    void expandingAndScrollingManyChildren() {
        LargeFolder znodes;
        const double closedMb = test::residentMb();
        QElapsedTimer timer;
        timer.start();
        const auto closed = test::allocated;
        znodes.view->expand(znodes.folder());
        znodes.panel.grab();
        const qint64 openMs = timer.elapsed();
        while (static_cast<const ZnodeTreeModel*>(znodes.view->model())->isLoadingPages())
            QCoreApplication::processEvents();
        const qint64 allMs = timer.elapsed();
        const auto opening = test::allocated - closed;
        QCOMPARE(znodes.view->model()->rowCount(znodes.folder()), Children);
        const double opened = test::residentMb() - closedMb;

        std::vector<double> frames;
        std::uint64_t maxPerFrame = 0;
        for (int i = 0; i < 200; ++i) {
            const int row = static_cast<int>((static_cast<qint64>(i) * 7919) % Children);
            timer.start();
            const auto before = test::allocated;
            znodes.view->scrollTo(znodes.view->model()->index(row, 0, znodes.folder()),
                                  QAbstractItemView::PositionAtCenter);
            znodes.view->grab();
            maxPerFrame = std::max(maxPerFrame, (test::allocated - before).blocks);
            frames.push_back(static_cast<double>(timer.nsecsElapsed()) / 1e6);
        }
        std::sort(frames.begin(), frames.end());

        znodes.create("/folder/child-1050000a");
        znodes.flush();
        timer.start();
        const auto stale = test::allocated;
        znodes.panel.refreshNow();
        const qint64 updateMs = timer.elapsed();
        const auto updating = test::allocated - stale;

        znodes.view->collapse(znodes.folder());
        qInfo(
            "%d children: rows on screen %lld ms, all listed %lld ms, %llu allocations; scroll anywhere median %.1f "
            "ms, longest %.1f ms, %llu allocations; update %lld ms, %llu allocations; %.1f MB more when expanded",
            Children, openMs, allMs, static_cast<unsigned long long>(opening.blocks), frames[frames.size() / 2],
            frames.back(), static_cast<unsigned long long>(maxPerFrame), updateMs,
            static_cast<unsigned long long>(updating.blocks), opened);
        QVERIFY2(opening.blocks <= Children * 3 / 2, "expanding must allocate only about once per child");
        QVERIFY2(maxPerFrame <= 6000, "scrolling cost must depend only on the visible rows");
        QVERIFY2(updating.blocks <= 200, "update cost must depend only on what changed");
        QVERIFY2(opened < 30, "an expanded znode must use less than 30 MB");
    }

    void navigatingManyChildren() {
        using enum Qt::Key;
        LargeFolder znodes(300'000, "订单-");
        Typist typist(znodes.panel, &znodes);
        const QPersistentModelIndex folder = znodes.folder();
        typist.press("expanding the znode", znodes.view, {Key_Right});
        QVERIFY(znodes.view->model()->rowCount(folder) >= 300'000);
        typist.press("arrows and pages", znodes.view,
                     {Key_Down, Key_PageDown, Key_End, Key_PageUp, Key_Up, Key_Home, Key_Down, Key_Down});
        typist.press("selecting all", znodes.view, {Key_A}, Qt::ControlModifier);
        typist.press("selecting pages, and the rest", znodes.view, {Key_PageDown, Key_PageDown, Key_End, Key_Home},
                     Qt::ShiftModifier);
        typist.press("back into the folder", znodes.view, {Key_Down, Key_Down});
        QTest::keyClick(znodes.view, Key_F, Qt::ControlModifier);
        auto* filter = &child<QLineEdit>(znodes.panel, "znodeFind");
        typist.press("typing in the filter", filter, {u'单', '-', '1', '2', '3', '4'});
        QCOMPARE(znodes.view->model()->rowCount(folder), 1000);
        typist.press("emptying the filter", filter, std::vector<int>(6, Key_Backspace));
        typist.press("a filter that leaves scattered rows", filter, {'7', '7', Key_Backspace, Key_Escape});
        typist.writesPerKey = 300;
        typist.press("arrows during 900 writes per key", znodes.view, std::vector<int>(12, Key_Down));
        typist.printRecords();
        QVERIFY2(typist.takeMaxBlocks() <= 40'000, "step cost must not grow with the number of children");
    }

    void navigatingManyChildrenOfExternalEnsemble() {
        using enum Qt::Key;
        test::FakeZooKeeperServer server;
        RemoteClient client(client::parseConnectString(server.address().toStdString()).value());
        RemoteZnodePanel znodes(client, {});
        Typist typist(znodes);
        auto* view = znodes.findChild<QTreeView*>(u"attachTree"_s);
        const auto* model = static_cast<const ZnodeTreeModel*>(view->model());
        EVENTUALLY_VERIFY(model->indexOf("/folder").isValid());
        const QPersistentModelIndex folder = model->indexOf("/folder");
        view->setCurrentIndex(folder);
        const auto list = [&](const char* title, std::vector<std::string> names, const std::function<void()>& action) {
            bool isRead = false;
            const QObject scope;
            connect(model, &ZnodeTreeModel::fetchFinished, &scope, [&isRead] { isRead = true; });
            server.setNames(names);
            typist.act(title, action, [&isRead] { return isRead; });
            std::ranges::sort(names);
            QCOMPARE(model->rowCount(folder), static_cast<int>(names.size()));
            for (int row = 0; const std::string& name : names)
                QCOMPARE(model->index(row++, 0, folder).data().toString().toStdString(), name);
        };
        list("expanding the znode", childNames(1), [&] { send(view, Key_Right); });
        typist.press("arrows and pages", view, {Key_Down, Key_PageDown, Key_End, Key_PageUp, Key_Up});
        const QPersistentModelIndex chosen = view->currentIndex();
        list("3 children are replaced", childNames(100'000), [] {});
        list("3,000 children are replaced", childNames(100), [] {});
        QVERIFY(chosen.isValid() && chosen == view->currentIndex());
        auto* search = znodes.findChild<ZnodeSearch*>();
        auto* query = znodes.findChild<ZnodeBrowser*>()->findChild<QLineEdit*>();
        znodes.findChild<ZnodeBrowser*>()->setSearchRoot("/folder", u"/folder"_s);
        znodes.findChild<ZnodeBrowser*>()->openSearch();
        query->setText(u"订单"_s);
        typist.act(
            "searching", [query] { send(query, Key_Return); }, [search] { return !search->isRunning(); });
        QCOMPARE(search->rowCount(), ZnodeSearch::MaxMatches);
        list("all but two are deleted", {"a", "订单"}, [] {});
        QVERIFY2(typist.takeMaxBlocks() <= 40'000, "step cost must not grow with the number of children");
    }

    void readingLargeValues_data() {
        QTest::addColumn<QByteArray>("value");
        const auto add = [](const char* name, const std::string& value) {
            QTest::newRow(name) << QByteArray::fromStdString(value);
        };
        add("JSON on one line", valueOf("[", R"({"名称":"订单","port":5432,"on":true},)", "0]"));
        add("formatted JSON", valueOf("[\n", "  {\n    \"名称\": \"订单\",\n    \"port\": 5432\n  },\n", "  0\n]"));
        add("plain text", valueOf("", "订单 of the day, with a port and more in its line\n"));
        add("DOS text", valueOf("", "订单.port=5432\r\n"));
        add("base64", valueOf("port", "IG9mIHRoZSBkYXkK"));
        add("hex", valueOf("", "\x01\xff\x10 port"));
    }
    void readingLargeValues() {
        using enum Qt::Key;
        QFETCH(QByteArray, value);
        LargeFolder znodes(1000, "订单-");
        for (const char* path : {"/值0", "/值1", "/值2"})
            znodes.create(path, value.toStdString());
        znodes.deliver(0ms);
        znodes.panel.refreshNow();
        Typist typist(znodes.panel, &znodes);
        znodes.view->setFocus();
        znodes.panel.revealZnode("/值0");
        typist.press("arrows between values", znodes.view, {Key_Down, Key_Down, Key_Up});
        QVERIFY2(typist.takeMaxBlocks() <= 40'000, "arrow key cost must not grow with the number of lines");
        auto* text = &child<ZnodeDataEdit>(znodes.panel, "znodeData");
        auto* editor = &child<ZnodeEditor>(znodes.panel);
        QVERIFY(text->isReadOnly());
        std::string theirs = value.toStdString();
        theirs.replace(theirs.find("port"), 4, "PORT");
        typist.act(
            "a concurrent write", [&] { znodes.set("/值1", theirs); }, [&] { return text->bytes() == theirs; });
        typist.press("paging", text, {Key_PageDown, Key_End, Key_PageUp, Key_Home});
        typist.act("restoring an old value", [&] { editor->editBytes(value.toStdString()); });
        typist.act(
            "saving it", [editor] { editor->save(); }, [editor] { return editor->unsavedPaths().empty(); });
        QTest::keyClick(text, Key_F, Qt::ControlModifier);
        typist.press("finding in it", editor->findChild<QLineEdit*>(), {'0', '~', Key_Escape});
        auto* format = &child<QComboBox>(znodes.panel, "znodeFormat");
        const int first = format->currentIndex();
        for (const QString& name : {u"Hex"_s, u"Text"_s, u"JSON"_s})
            typist.act(qPrintable(u"showing it as "_s + name), [&] { format->setCurrentText(name); });
        format->setCurrentIndex(first);
        if (auto* pretty = &child<QToolButton>(znodes.panel, "znodePretty"); pretty->isVisible()) {
            typist.act("Pretty", [pretty] { pretty->click(); });
            typist.act("Pretty again", [pretty] { pretty->click(); });
        }
        typist.act("comparing with an old value", [&] {
            showSideBySide("/值1", {{}, value.toStdString()}, {{}, theirs}, &znodes.panel);
        });
        QVERIFY2(typist.takeMaxBlocks() <= 40'000, "action cost must not grow with the number of lines");
    }

    /// Each action opens dialogs that run nested event loops, so a timer measures the iterations.
    void subtreeActionsOnManyChildren() {
        LargeFolder znodes(300'000, "订单-");
        const auto measure = [&](const char* title, const char* field, const std::function<void()>& action) {
            double last = test::cpuMs();
            double longest = 0;
            auto blocks = test::allocated;
            std::uint64_t peak = 0;
            int keys = 0;
            const auto note = [&] {
                longest = std::max(longest, test::cpuMs() - std::exchange(last, test::cpuMs()));
                peak = std::max(peak, (test::allocated - blocks).blocks);
                blocks = test::allocated;
            };
            QTimer probe;
            connect(&probe, &QTimer::timeout, [&] {
                note();
                QWidget* dialog = QApplication::activeModalWidget();
                auto* edit = dialog ? dialog->findChild<QLineEdit*>(QLatin1String(field)) : nullptr;
                if (!edit || edit->objectName().isEmpty()) return;
                if (++keys <= 3) return send(edit, '1');
                const auto isWorking = [](const QLabel* label) { return label->text().startsWith(u"Scanning"_s); };
                if (std::ranges::none_of(dialog->findChildren<QLabel*>(), isWorking)) dialog->close();
            });
            probe.start(1);
            action();
            QTRY_VERIFY_WITH_TIMEOUT(!QApplication::activeModalWidget(), 600'000);
            note();
            qInfo("%-12s longest iteration %.1f ms, %llu allocations", title, longest,
                  static_cast<unsigned long long>(peak));
            QVERIFY2(peak <= 40'000, "iteration cost must not grow with the number of children");
            QVERIFY(keys > 3 || *field == 0);
        };
        const auto trigger = [&](const char* name) {
            return [action = &child<QAction>(znodes.panel, name)] { action->trigger(); };
        };
        auto* actions = &child<ZnodeActions>(znodes.panel);
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"all.json"_s);
        measure("delete", "deleteCount", trigger("znodeDelete"));
        measure("copy", "", trigger("znodeCopyTree"));
        measure("paste", "", trigger("znodePasteTree"));
        measure("export", "", [&] { actions->exportTo(file); });
    }

    void navigatingWhileComparingReplicas() {
        using enum Qt::Key;
        LargeFolder znodes(300'000, "订单-");
        znodes.followed = false;
        Typist typist(znodes.panel, &znodes);
        const TraceZnodeSource* source = &child<TreePage>(znodes.panel).source();
        ReplicaBar* replicas = &child<ReplicaBar>(znodes.panel);
        const auto choose = [&](const char* title, void (ReplicaBar::*select)(NodeId), std::uint8_t node) {
            const auto action = [=] { (replicas->*select)(NodeId::fromByte(node)); };
            typist.act(title, action, [source] { return !source->isComparing() || source->comparison().hasResult(); });
        };
        typist.press("expanding the znode", znodes.view, {Key_Right});
        choose("comparing with a lagging node", &ReplicaBar::compareWith, 2);
        // The writes continue while the comparison runs, and leave between 10 and 20 new znodes at any time.
        const auto differences = source->comparison().diff().differenceCountBelow("/folder");
        QVERIFY2(differences >= 10 && differences <= 20, QByteArray::number(static_cast<qint64>(differences)));
        typist.press("stepping through differences", znodes.view, {Key_F8, Key_F8, Key_End, Key_F8});
        choose("comparing with an empty node", &ReplicaBar::compareWith, 3);
        QVERIFY(source->comparison().diff().differenceCountBelow("/folder") >= 300'000);
        typist.press("stepping through differences", znodes.view, {Key_F8, Key_F8, Key_End, Key_F8});
        choose("ending the comparison", &ReplicaBar::compareWith, 0);
        choose("showing another node", &ReplicaBar::selectReplica, 2);
        choose("showing the empty node", &ReplicaBar::selectReplica, 3);
        QVERIFY2(typist.takeMaxBlocks() <= 40'000, "step cost must not grow with the number of children");
    }
};

QTEST_MAIN(BenchZnodes)
#include "bench_znodes.moc"
