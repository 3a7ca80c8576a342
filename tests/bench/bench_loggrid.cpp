// Measures the log grid (1200x300 pixels, five replicas, one million transactions): a full redraw at every column
// width, scrolling, and redrawing history. Allocation counts are deterministic, so they have a limit. Times are only
// printed.
#include <QImage>
#include <QScrollBar>
#include <QTest>
#include <algorithm>

#include "app/gui/views/txn_log/log_grid.h"
#include "engine/trace/record/batch.h"
#include "tests/support/allocations.h"
#include "tests/support/cpu_clock.h"
#include "tests/support/widgets.h"

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using qs::test::cpuMs;
using trace::TxnRef;

namespace {

constexpr std::uint32_t Transactions = 1'000'000;
/// Final transactions, recorded individually; the rest are in a snapshot.
constexpr std::uint32_t Detailed = 10'000;
constexpr int Replicas = 5;

class LongRun {
public:
    LongRun() {
        for (std::uint32_t i = 1; i <= Transactions; ++i) {
            auto txn = std::make_shared<tree::Txn>();
            txn->zxid = zxid(i);
            txn->body = tree::ErrorTxn{};
            m_batch.txns.push_back({std::move(txn), {i - 1}});
        }
        const std::uint32_t snapshot = Transactions - Detailed;
        for (int n = 1; n <= Replicas; ++n) {
            add(n, trace::NodeStarted{1});
            add(n, trace::Persisted{trace::PersistedKind::Snapshot, {}, {snapshot}, zxid(snapshot)});
            add(n, trace::TreeReset{{snapshot}, zxid(snapshot)});
        }
        add(1, trace::EpochEstablished{zxid(snapshot).epoch(), {snapshot}, 0});
        for (std::uint32_t i = snapshot + 1; i <= Transactions; ++i)
            write({i});
    }
    trace::Batch take() { return std::move(m_batch); }

private:
    static Zxid zxid(std::uint32_t i) { return Zxid::of(Epoch{1 + i / 5000}, i % 5000); }

    void add(int node, const trace::Event& event) {
        m_batch.records.push_back({++m_seq, VirtualTime::ofMs(static_cast<std::int64_t>(m_seq)), 0,
                                   NodeId{static_cast<std::uint8_t>(node)}, event});
        m_batch.endTime = m_batch.records.back().at;
    }
    void write(TxnRef t) {
        const Zxid z = zxid(t.index);
        add(1, trace::Proposed{t, z});
        for (int n = 1; n <= Replicas; ++n) {
            add(n, trace::TxnLogged{t, z});
            add(n, trace::Persisted{trace::PersistedKind::Txn, {}, t, z});
            add(1, trace::ProposalAcked{NodeId{static_cast<std::uint8_t>(n)}, z});
        }
        add(1, trace::Committed{t, z, 0});
        for (int n = 1; n <= Replicas; ++n)
            add(n, trace::Applied{t, z});
    }

    trace::Batch m_batch;
    std::uint64_t m_seq = 0;
};

/// Per-frame measurements for one kind of frame.
struct Frames {
    std::vector<double> ms;
    std::vector<std::uint64_t> allocations;
};

}  // namespace

class BenchLogGrid : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        m_grid.resize(1200, 300);
        m_grid.setPalette(QPalette(darkTheme().raisedSurface, darkTheme().background));
        test::showWindow(m_grid);
        const trace::Batch run = LongRun().take();
        const double begin = cpuMs();
        m_index.append(run);
        EVENTUALLY_COMPARE(m_grid.content().columnCount(), std::size_t{Transactions});
        EVENTUALLY_COMPARE(m_grid.content().lastActivitySeq(), m_index.records().lastSeq());
        qInfo("loading the run into the index and the grid: %.0f ms", cpuMs() - begin);
    }

    void redraw_data() {
        QTest::addColumn<int>("narrower");
        for (int zoom = -3; zoom <= 0; ++zoom)
            QTest::addRow("zoom %d", zoom) << zoom;
    }
    void redraw() {
        QFETCH(int, narrower);
        m_grid.zoomBy(-9, 600);
        m_grid.zoomBy(3 + narrower, 600);
        QScrollBar* bar = m_grid.horizontalScrollBar();
        Frames redraws;
        for (int i = 0; i <= 100; ++i) {
            bar->setValue(static_cast<int>(static_cast<qint64>(bar->maximum()) * i / 100));
            paint(redraws);
        }
        Frames scrolls;
        for (int i = 0; i < 300; ++i) {
            bar->setValue(bar->maximum() - i * 7);
            paint(scrolls);
        }
        report("redraw anywhere", redraws);
        report("scroll at the end", scrolls);
    }

    void redrawHistory() {
        Frames frames;
        const std::uint64_t size = m_index.records().lastSeq();
        for (std::uint64_t i = 1; i <= 20; ++i) {
            m_index.seekToRecord(size - i * 50);
            paint(frames);
        }
        report("redraw history", frames);
        m_index.goLive();
    }

private:
    static constexpr std::uint64_t MaxAllocations = 4000;

    void paint(Frames& frames) {
        const auto before = test::allocated;
        const double begin = cpuMs();
        m_grid.viewport()->render(&m_frame);
        frames.ms.push_back(cpuMs() - begin);
        frames.allocations.push_back((test::allocated - before).blocks);
    }
    static void report(const char* what, Frames frames) {
        std::sort(frames.ms.begin(), frames.ms.end());
        const std::uint64_t worst = *std::max_element(frames.allocations.begin(), frames.allocations.end());
        qInfo(
            "log grid 1200x300, 5 replicas, 1,000,000 transactions, %s: median %.2f ms, worst %.2f ms; allocations "
            "%llu",
            what, frames.ms[frames.ms.size() / 2], frames.ms.back(), static_cast<unsigned long long>(worst));
        QVERIFY2(worst <= MaxAllocations, what);
    }

    TraceIndex m_index{trace::EnsembleSettings{Membership::ofSize(Replicas, 0)}};
    ViewState m_state;
    LogGrid m_grid{m_index, m_state};
    QImage m_frame{1200, 300, QImage::Format_ARGB32_Premultiplied};
};

QTEST_MAIN(BenchLogGrid)
#include "bench_loggrid.moc"
